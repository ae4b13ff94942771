# Random sessions: docs/development/simulation-testing.md
add_library(session_generator STATIC simulation/failure_watch.c simulation/generator.c
  simulation/full_cluster.c simulation/isolation.c simulation/liveness.c
  simulation/pool_check.c simulation/reopening.c simulation/run.c simulation/shrink.c simulation/template.c
  guarantees/accounts.c guarantees/conditions.c guarantees/drill.c guarantees/failure_drills.c guarantees/guarantee.c
  guarantees/history.c guarantees/maintenance_drills.c guarantees/recovery.c
  guarantees/memory_sums.c guarantees/memory_watch.c guarantees/start_drills.c guarantees/storage_watch.c guarantees/time_limits.c)
target_compile_definitions(session_generator PRIVATE _DEFAULT_SOURCE) # MAP_ANONYMOUS
target_compile_options(session_generator PRIVATE $<$<CONFIG:Release>:-O2>) # its checks run after every step
target_link_libraries(session_generator PUBLIC wsfcsim-scenario)
include(${CMAKE_CURRENT_LIST_DIR}/world_fields.cmake)

add_executable(random_sessions simulation/random_sessions.c)
target_link_libraries(random_sessions PRIVATE session_generator)
add_executable(generator_test simulation/generator_test.c)
target_link_libraries(generator_test PRIVATE session_generator PkgConfig::CRITERION)
add_executable(settling_test simulation/settling_test.c)
target_link_libraries(settling_test PRIVATE session_generator)
only_for(program session_generator random_sessions generator_test settling_test)

add_test(NAME random_sessions COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/fixed_sessions.sh $<TARGET_FILE:random_sessions>
  ${PROJECT_SOURCE_DIR} $<IF:${has_sanitizers},40,4>)
add_test(NAME generator_test COMMAND generator_test)
add_test(NAME settling_test COMMAND settling_test $<IF:${has_sanitizers},200,20>)
set_tests_properties(random_sessions generator_test settling_test PROPERTIES LABELS "program" TIMEOUT 600)
set_tests_properties(random_sessions PROPERTIES COST 100) # long tests start first
