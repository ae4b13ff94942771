add_executable(differences_test ${CMAKE_CURRENT_LIST_DIR}/differences_test.c ${CMAKE_CURRENT_LIST_DIR}/page_test.c)
target_link_libraries(differences_test PRIVATE wsfcsim-scenario PkgConfig::CRITERION)
add_test(NAME differences_test COMMAND differences_test)
set_tests_properties(differences_test PROPERTIES LABELS "optimised" TIMEOUT 600)

add_executable(differences_program ${CMAKE_CURRENT_LIST_DIR}/differences_program.c)
target_link_libraries(differences_program PRIVATE libclusapi)
add_test(NAME differences
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/differences.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:differences_program>)
set_tests_properties(differences PROPERTIES LABELS "program")
only_for(program differences_program)

add_executable(calls_program ${CMAKE_CURRENT_LIST_DIR}/calls_program.c)
target_link_libraries(calls_program PRIVATE libclusapi)
add_test(NAME differences_of_commands
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/commands.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:calls_program> $<TARGET_FILE:libclusapi>)
set_tests_properties(differences_of_commands PROPERTIES LABELS "program")
only_for(program calls_program)
