# The judges of downtime; see docs/development/simulation-testing.md.
add_executable(downtime_witness ${CMAKE_CURRENT_LIST_DIR}/downtime_witness.c)
target_link_libraries(downtime_witness PRIVATE wsfcsim-scenario)
only_for(program downtime_witness)

add_test(NAME downtime_histories COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/run.sh ${PROJECT_BINARY_DIR} --histories 10 --fixed)
set_tests_properties(downtime_histories PROPERTIES LABELS "program" TIMEOUT 900 SKIP_RETURN_CODE 77)

add_test(NAME downtime_cases
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/cases.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/downtime_cases)
set_tests_properties(downtime_cases PROPERTIES LABELS "program" TIMEOUT 600)
