foreach(name set_up earlier_history)
  add_test(NAME ${name}
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 300)
endforeach()

add_executable(set_up_program ${CMAKE_CURRENT_LIST_DIR}/set_up_program.c)
target_link_libraries(set_up_program PRIVATE libclusapi)
only_for(program set_up_program)
