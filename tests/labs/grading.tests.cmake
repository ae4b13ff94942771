add_executable(attempt_test labs/attempt_test.c)
target_link_libraries(attempt_test PRIVATE wsfcsim-labs test_support PkgConfig::CRITERION)
add_test(NAME attempt_test COMMAND attempt_test)
set_tests_properties(attempt_test PROPERTIES LABELS "program" TIMEOUT 600) # it copies many worlds
only_for(program attempt_test)

add_executable(submission_fuzz_replay fuzz/submission_fuzz.c fuzz/replay.c)
target_link_libraries(submission_fuzz_replay PRIVATE wsfcsim-labs)
file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/submission_fuzz/*)
add_test(NAME submission_fuzz_replay COMMAND submission_fuzz_replay ${corpus})

set_tests_properties(submission_fuzz_replay PROPERTIES LABELS "quick" TIMEOUT 600)
only_for(unit submission_fuzz_replay)

add_test(NAME lab_command
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/lab_command.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/lab_command)
set_tests_properties(lab_command PROPERTIES LABELS "program" TIMEOUT 300)

add_executable(same_grade labs/same_grade.c)
target_link_libraries(same_grade PRIVATE browser)
file(GLOB all_labs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/labs/*.scn)
add_test(NAME same_grade COMMAND same_grade ${all_labs})
set_tests_properties(same_grade PROPERTIES LABELS "optimised" TIMEOUT 600)
only_for(program same_grade)
