# Runs on a cluster that is already there, which the simulator's library plays.
add_library(deviant_clusapi MODULE real_cluster/deviant_clusapi.c)
target_link_libraries(deviant_clusapi PRIVATE libclusapi wsfcsim-model)
only_for(program deviant_clusapi)
foreach(name safe_runs conformance_kit)
  add_test(NAME ${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh
    ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 300)
endforeach()
