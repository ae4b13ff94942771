add_test(NAME storage_migration
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/storage_migration.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR})
set_tests_properties(storage_migration PROPERTIES LABELS "program" TIMEOUT 120 SKIP_RETURN_CODE 77)
