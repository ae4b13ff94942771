add_test(NAME allow_sandbox
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/allow_sandbox.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/allow_sandbox)
set_tests_properties(allow_sandbox PROPERTIES LABELS "optimised;linux")
