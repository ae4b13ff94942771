add_test(NAME every_subcommand
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/every_subcommand.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/every_subcommand)
set_tests_properties(every_subcommand PROPERTIES LABELS "optimised" TIMEOUT 900)
add_test(NAME legal_clusters
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/legal_clusters.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/legal_clusters)
set_tests_properties(legal_clusters PROPERTIES LABELS "program" TIMEOUT 300)
