add_test(NAME options
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/options.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/options)
set_tests_properties(options PROPERTIES LABELS "program" TIMEOUT 300)
