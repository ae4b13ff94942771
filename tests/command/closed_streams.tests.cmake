add_test(NAME closed_streams
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/closed_streams.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:libclusapi> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/closed_streams)
set_tests_properties(closed_streams PROPERTIES LABELS "program;linux")
