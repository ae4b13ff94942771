add_test(NAME promises
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/promises.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/promises)
add_test(NAME promised_sandbox
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/sandbox.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/promised_sandbox)
set_tests_properties(promises promised_sandbox PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)
