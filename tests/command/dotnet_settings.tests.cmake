add_test(NAME dotnet_settings
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/dotnet_settings.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR}
    ${PROJECT_BINARY_DIR}/dotnet_settings)
set_tests_properties(dotnet_settings PROPERTIES LABELS "program" TIMEOUT 300)
