# The library wsfcsim-real.  The tests build their programs as a user does.
if(TARGET clusapi-win32 AND NOT CMAKE_C_FLAGS MATCHES "sanitize|coverage") # other projects must be able to link
  add_library(real_library_programs OBJECT EXCLUDE_FROM_ALL real_library/plain_suite.c real_library/real_lines.c) # for the linter
  target_link_libraries(real_library_programs PRIVATE libclusapi)
  add_library(real_library_win32_program OBJECT EXCLUDE_FROM_ALL real_library/time_limit.c)
  target_link_libraries(real_library_win32_program PRIVATE clusapi-win32)
  foreach(name linking lines tutorial)
    add_test(NAME real_library_${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh
      ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/real_library_${name})
    set_tests_properties(real_library_${name} PROPERTIES LABELS "optimised;slow;static-libraries" TIMEOUT 600)
  endforeach()
endif()
