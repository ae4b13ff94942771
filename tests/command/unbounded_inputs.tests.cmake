add_test(NAME unbounded_inputs
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/unbounded_inputs.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/unbounded_inputs)
set_tests_properties(unbounded_inputs PROPERTIES LABELS "program" TIMEOUT 300)
