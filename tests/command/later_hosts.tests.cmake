add_test(NAME later_hosts
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/later_hosts.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/later_hosts)
set_tests_properties(later_hosts PROPERTIES LABELS "program" TIMEOUT 300)
