add_test(NAME disk_view
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/disk_view.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/disk_view)
set_tests_properties(disk_view PROPERTIES LABELS "program" TIMEOUT 300)
