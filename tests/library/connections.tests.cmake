add_executable(connections library/connections.c)
target_link_libraries(connections PRIVATE libclusapi)
add_test(NAME connections COMMAND connections)
set_tests_properties(connections PROPERTIES LABELS "program"
  ENVIRONMENT "WSFCSIM_SCENARIO=${CMAKE_CURRENT_LIST_DIR}/connections.scn"
  PASS_REGULAR_EXPRESSION "warning: AddClusterResourceNode was given handles from both[^\n]*\n0 failures"
  FAIL_REGULAR_EXPRESSION "was given.*was given;Sanitizer")

add_library(incomplete_clusapi MODULE library/incomplete_clusapi.c)
target_include_directories(incomplete_clusapi PRIVATE ${PROJECT_SOURCE_DIR})
add_executable(missing_function library/missing_function.c)
target_link_libraries(missing_function PRIVATE wsfcsim-backends)
add_test(NAME missing_function COMMAND missing_function $<TARGET_FILE:incomplete_clusapi>)
set_tests_properties(missing_function PROPERTIES LABELS "program")
only_for(program connections incomplete_clusapi missing_function)
