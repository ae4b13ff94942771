add_test(NAME network_views
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/network_views.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/network_views)
set_tests_properties(network_views PROPERTIES LABELS "program" TIMEOUT 300)
