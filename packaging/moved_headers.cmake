# Writes a forwarding header into the build's include folder for each row of moved_headers.txt.
# Sets forwarded_headers to the headers that they include.
set(moved ${PROJECT_SOURCE_DIR}/packaging/moved_headers.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${moved})
file(STRINGS ${moved} rows REGEX "^[a-z]")
set(forwarded_headers "")
foreach(row IN LISTS rows)
  string(REPLACE " " ";" headers "${row}")
  list(POP_FRONT headers old_name)
  list(APPEND forwarded_headers ${headers})
  list(TRANSFORM headers REPLACE ".+" "#include \"\\0\"\n")
  list(JOIN headers "" content)
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/${old_name} CONTENT "${content}" @ONLY)
endforeach()
