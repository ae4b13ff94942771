add_executable(rehearsal_test rehearsal/rehearsal_test.c)
target_link_libraries(rehearsal_test PRIVATE wsfcsim-rehearsal test_support PkgConfig::CRITERION)
add_test(NAME rehearsal_test COMMAND rehearsal_test)
set_tests_properties(rehearsal_test PROPERTIES LABELS "quick" TIMEOUT 600)
only_for(unit rehearsal_test)

add_test(NAME rehearse
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/rehearse.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/rehearse)
set_tests_properties(rehearse PROPERTIES LABELS "program" TIMEOUT 600)

add_executable(mover rehearsal/mover.c)
target_include_directories(mover PRIVATE ${PROJECT_BINARY_DIR}/include)
target_compile_definitions(mover PRIVATE _GNU_SOURCE)
target_link_libraries(mover PRIVATE libclusapi libresutils Threads::Threads)
only_for(program mover)
add_test(NAME rehearse_movers COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/movers.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:mover>
  ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/rehearse_movers quick)
set_tests_properties(rehearse_movers PROPERTIES LABELS "program" TIMEOUT 600)

add_executable(maintainer rehearsal/maintainer.c)
target_include_directories(maintainer PRIVATE ${PROJECT_BINARY_DIR}/include)
target_link_libraries(maintainer PRIVATE libclusapi)
only_for(program maintainer)

add_executable(script_facts_fuzz_replay fuzz/script_facts_fuzz.c fuzz/replay.c)
target_link_libraries(script_facts_fuzz_replay PRIVATE wsfcsim-rehearsal)
file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/script_facts_fuzz/*)
add_test(NAME script_facts_fuzz_replay COMMAND script_facts_fuzz_replay ${corpus})
set_tests_properties(script_facts_fuzz_replay PROPERTIES LABELS "quick")
only_for(unit script_facts_fuzz_replay)
