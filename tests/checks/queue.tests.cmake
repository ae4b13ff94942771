foreach(name queue build_cache)
  add_test(NAME ${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
endforeach()
set_tests_properties(queue PROPERTIES LABELS "optimised" TIMEOUT 300)
set_tests_properties(build_cache PROPERTIES LABELS "optimised" SKIP_RETURN_CODE 77) # without ccache
