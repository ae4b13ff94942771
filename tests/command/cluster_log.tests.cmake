add_test(NAME cluster_log
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/cluster_log.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/cluster_log)
set_tests_properties(cluster_log PROPERTIES LABELS "program" TIMEOUT 300)
