add_test(NAME report_notices
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/report_notices.sh ${CMAKE_COMMAND} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/report_notices)
set_tests_properties(report_notices PROPERTIES LABELS "program")
