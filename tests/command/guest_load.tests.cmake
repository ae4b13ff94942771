add_test(NAME guest_load
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/guest_load.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR}
    ${PROJECT_BINARY_DIR}/guest_load)
set_tests_properties(guest_load PROPERTIES LABELS "program" TIMEOUT 300)
