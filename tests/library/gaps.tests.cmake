add_executable(gap_program library/gap_program.c)
target_link_libraries(gap_program PRIVATE libclusapi)
add_test(NAME gaps COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/gaps.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:gap_program>)
set_tests_properties(gaps PROPERTIES LABELS "program")
only_for(program gap_program)

add_test(NAME migration_note
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/migration_note.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:move_vm>)
set_tests_properties(migration_note PROPERTIES LABELS "program")
