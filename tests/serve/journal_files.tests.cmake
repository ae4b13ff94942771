if(JANSSON_FOUND)
  add_test(NAME journal_files
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/journal_files.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/journal_files)
  set_tests_properties(journal_files PROPERTIES LABELS "program" TIMEOUT 120)
endif()
