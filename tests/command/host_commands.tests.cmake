add_test(NAME host_commands COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/host_commands.sh $<TARGET_FILE:wsfcsim>)
set_tests_properties(host_commands PROPERTIES LABELS "program")
