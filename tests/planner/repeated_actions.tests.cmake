add_executable(repeated_actions_test ${CMAKE_CURRENT_LIST_DIR}/repeated_actions_test.c)
target_link_libraries(repeated_actions_test PRIVATE wsfcsim-planner PkgConfig::CRITERION m)
add_test(NAME repeated_actions_test COMMAND repeated_actions_test)
set_tests_properties(repeated_actions_test PROPERTIES LABELS "optimised" TIMEOUT 120)
