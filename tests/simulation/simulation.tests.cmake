# Random sessions: docs/simulation-testing.md
add_library(session_generator STATIC simulation/generator.c simulation/isolation.c simulation/liveness.c
  simulation/reopening.c simulation/run.c simulation/shrink.c simulation/template.c)
target_compile_definitions(session_generator PRIVATE _DEFAULT_SOURCE _DARWIN_C_SOURCE) # MAP_ANONYMOUS
target_link_libraries(session_generator PUBLIC wsfcsim-scenario)

add_executable(random_sessions simulation/random_sessions.c)
target_link_libraries(random_sessions PRIVATE session_generator)
only_for(program session_generator random_sessions)
