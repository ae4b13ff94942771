# install.sh builds the same source against the installed files.
if(TARGET clusapi-win32)
  add_executable(documented_headers package/documented_headers.c)
  target_link_libraries(documented_headers PRIVATE wsfcsim-scenario clusapi-win32)
  add_test(NAME documented_headers COMMAND documented_headers)
  set_tests_properties(documented_headers PROPERTIES LABELS "quick")
  only_for(unit documented_headers)
endif()
