# Writes sim/planning/planner/report.css as a C array, and sets report_style to that source.
set(report_style ${PROJECT_BINARY_DIR}/generated/report_style.c)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/planning/planner/report.css)
file(READ ${PROJECT_SOURCE_DIR}/sim/planning/planner/report.css style_bytes HEX)
string(REGEX REPLACE "(..)" "0x\\1,\n" style_bytes "${style_bytes}")
file(CONFIGURE OUTPUT ${report_style} CONTENT "const unsigned char report_style[] = {\n${style_bytes}0};\n")
