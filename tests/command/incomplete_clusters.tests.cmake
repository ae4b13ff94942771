add_test(NAME incomplete_clusters
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/incomplete_clusters.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/incomplete_clusters)
set_tests_properties(incomplete_clusters PROPERTIES LABELS "program" TIMEOUT 300)
