# The statements of MS-CMRP, in a program's own cluster and through a server.
set(specification python3 ${CMAKE_CURRENT_LIST_DIR}/run.py $<TARGET_FILE:libclusapi>)
add_test(NAME specification COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/specification
  ${specification} --counts ${PROJECT_SOURCE_DIR}/docs/generated/evidence.md)
add_test(NAME specification_served COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/specification_served
  ${specification} --server $<TARGET_FILE:wsfcsim>)
set_tests_properties(specification specification_served PROPERTIES LABELS "optimised" TIMEOUT 600 SKIP_RETURN_CODE 77)
