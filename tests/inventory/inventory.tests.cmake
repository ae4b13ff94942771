# ClusAPI as an account with read access sees it, on a cluster that does not list its shared volumes.
add_library(strict_clusapi MODULE ${CMAKE_CURRENT_LIST_DIR}/strict_clusapi.c)
target_link_libraries(strict_clusapi PRIVATE libclusapi)
only_for(program strict_clusapi)
add_test(NAME capture_realistic
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/capture.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/capture_realistic)
set_tests_properties(capture_realistic PROPERTIES LABELS "program" TIMEOUT 300)

if(JANSSON_FOUND AND CSV_LIBRARY)
  add_test(NAME collector_inventory
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/inventory.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/collector_inventory)
  add_test(NAME stated_values
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/stated_values.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/stated_values)
  set_tests_properties(collector_inventory stated_values PROPERTIES LABELS "program" TIMEOUT 300)
endif()
