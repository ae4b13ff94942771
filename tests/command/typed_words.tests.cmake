add_test(NAME typed_words
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/typed_words.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/typed_words)
set_tests_properties(typed_words PROPERTIES LABELS "program" TIMEOUT 300)
