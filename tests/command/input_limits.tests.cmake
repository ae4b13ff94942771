add_test(NAME input_limits COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/input_limits
  python3 ${CMAKE_CURRENT_LIST_DIR}/input_limits.py $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} small)
set_tests_properties(input_limits PROPERTIES LABELS "program" TIMEOUT 300 SKIP_RETURN_CODE 77)
