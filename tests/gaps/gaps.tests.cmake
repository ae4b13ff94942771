add_executable(gap_meeter gaps/gap_meeter.c)
target_compile_definitions(gap_meeter PRIVATE _GNU_SOURCE)
target_link_libraries(gap_meeter PRIVATE libclusapi Threads::Threads)
add_executable(gap_suite gaps/gap_suite.c)
target_link_libraries(gap_suite PRIVATE libclusapi PkgConfig::CRITERION)
target_include_directories(gap_meeter PRIVATE ${PROJECT_SOURCE_DIR})
target_include_directories(gap_suite PRIVATE ${PROJECT_SOURCE_DIR})
only_for(program gap_meeter gap_suite)
add_test(NAME gaps_of_programs
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/programs.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/gaps_of_programs)
set_tests_properties(gaps_of_programs PROPERTIES LABELS "program")
add_test(NAME reasons_of_programs
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/reasons_of_programs.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/reasons_of_programs)
set_tests_properties(reasons_of_programs PROPERTIES LABELS "program")
