add_executable(run_lines ${CMAKE_CURRENT_LIST_DIR}/run_lines.c)
target_link_libraries(run_lines PRIVATE libclusapi)
only_for(program run_lines)
foreach(name assertions every_interface false_on_real_cluster history_cases settled)
  add_test(NAME ${name}
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 600)
endforeach()

add_executable(library_history ${CMAKE_CURRENT_LIST_DIR}/history_test.c)
target_link_libraries(library_history PRIVATE libclusapi PkgConfig::CRITERION)
add_test(NAME library_history COMMAND library_history)
set_tests_properties(library_history PROPERTIES LABELS "program" TIMEOUT 300)
only_for(program library_history)

add_test(NAME several_objects COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/several_objects
  python3 ${CMAKE_CURRENT_LIST_DIR}/several_objects.py ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
set_tests_properties(several_objects PROPERTIES LABELS "program" TIMEOUT 1800 SKIP_RETURN_CODE 77)

add_test(NAME many_objects
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/many_objects.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/many_objects)
set_tests_properties(many_objects PROPERTIES LABELS "optimised" TIMEOUT 600)
