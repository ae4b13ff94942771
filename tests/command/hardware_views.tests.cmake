add_test(NAME hardware_views COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/hardware_views.sh $<TARGET_FILE:wsfcsim>)
set_tests_properties(hardware_views PROPERTIES LABELS "program")
