add_test(NAME outage_view
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/outage_view.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/outage_view)
set_tests_properties(outage_view PROPERTIES LABELS "program" TIMEOUT 900)
