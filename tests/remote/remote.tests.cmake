set(line_sources ${PROJECT_SOURCE_DIR}/tools/command/remote/cmd_syntax.c ${PROJECT_SOURCE_DIR}/tools/command/common/pwsh_arguments.c)
add_executable(cmd_line_test remote/cmd_line_test.c ${line_sources})
target_link_libraries(cmd_line_test PRIVATE wsfcsim-scenario PkgConfig::CRITERION)
add_test(NAME cmd_line_test COMMAND cmd_line_test)
add_executable(cmd_line_fuzz_replay fuzz/cmd_line_fuzz.c fuzz/replay.c ${line_sources})
target_link_libraries(cmd_line_fuzz_replay PRIVATE wsfcsim-scenario)
file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/cmd_line_fuzz/*)
add_test(NAME cmd_line_fuzz_replay COMMAND cmd_line_fuzz_replay ${corpus})
set_tests_properties(cmd_line_test cmd_line_fuzz_replay PROPERTIES LABELS "quick")
only_for(unit cmd_line_test cmd_line_fuzz_replay)

add_test(NAME remote_commands
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/commands.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/remote_commands)
set_tests_properties(remote_commands PROPERTIES LABELS "program" TIMEOUT 300 SKIP_RETURN_CODE 77)
