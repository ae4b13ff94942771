if(JANSSON_FOUND AND CSV_LIBRARY)
  add_test(NAME messages
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/messages.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/messages)
  set_tests_properties(messages PROPERTIES LABELS "program" TIMEOUT 300)
endif()
