if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux)
  return()
endif()

add_executable(tree_sight_test sandbox/tree_sight_test.c ${PROJECT_SOURCE_DIR}/tools/command/sandbox/tree_sight.c
  ${PROJECT_SOURCE_DIR}/tools/command/common/path_names.c)
target_compile_definitions(tree_sight_test PRIVATE _GNU_SOURCE)
target_link_libraries(tree_sight_test PRIVATE wsfcsim-scenario PkgConfig::CRITERION)
add_test(NAME tree_sight_test COMMAND tree_sight_test)
set_tests_properties(tree_sight_test PROPERTIES LABELS "quick" TIMEOUT 60)
only_for(unit tree_sight_test)

add_library(failing_calls MODULE sandbox/failing_calls.c)
target_compile_definitions(failing_calls PRIVATE _GNU_SOURCE)
only_for(program failing_calls)

foreach(name keeping ways_in databases mounts crowded_folder random_changes)
  add_test(NAME sandbox_${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
  set_tests_properties(sandbox_${name} PROPERTIES LABELS "program" TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
# A sanitizer's library must come first, so this test cannot preload its own.
add_test(NAME sandbox_interruptions
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/interruptions.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} $<TARGET_FILE:failing_calls>)
set_tests_properties(sandbox_interruptions PROPERTIES LABELS "optimised" TIMEOUT 600 SKIP_RETURN_CODE 77)
