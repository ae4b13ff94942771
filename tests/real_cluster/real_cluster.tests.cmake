# Runs on a cluster that is already there, which the simulator's library plays.
add_library(deviant_clusapi MODULE real_cluster/deviant_clusapi.c)
target_link_libraries(deviant_clusapi PRIVATE libclusapi wsfcsim-model)
only_for(program deviant_clusapi)
foreach(name safe_runs conformance_kit restore_files other_clusters shared_cluster)
  add_test(NAME ${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh
    ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 900)
endforeach()

add_test(NAME random_colleague
  COMMAND sh -c [[command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }; exec python3 -B "$@"]] sh
    ${CMAKE_CURRENT_LIST_DIR}/random_colleague.py ${PROJECT_BINARY_DIR})
set_tests_properties(random_colleague PROPERTIES LABELS "program" TIMEOUT 900 SKIP_RETURN_CODE 77)

add_executable(restore_file_fuzz_replay fuzz/restore_file_fuzz.c fuzz/replay.c)
target_link_libraries(restore_file_fuzz_replay PRIVATE wsfcsim-scenario)
file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/restore_file_fuzz/*)
add_test(NAME restore_file_fuzz_replay COMMAND restore_file_fuzz_replay ${corpus})
set_tests_properties(restore_file_fuzz_replay PROPERTIES LABELS "quick" TIMEOUT 600)
only_for(unit restore_file_fuzz_replay)
