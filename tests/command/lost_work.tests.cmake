# Neither a failed trial nor a misdirected output loses work.  Both tests run a copy of the program
# in which trials and renames can be made to fail.
add_executable(failing_wsfcsim command/injected_failures.c $<TARGET_OBJECTS:wsfcsim>)
get_target_property(program_libraries wsfcsim LINK_LIBRARIES)
target_link_libraries(failing_wsfcsim PRIVATE ${program_libraries})
target_compile_definitions(failing_wsfcsim PRIVATE _GNU_SOURCE)
target_link_options(failing_wsfcsim PRIVATE -Wl,--wrap=arm_world_try,--wrap=arm_world_lose,--wrap=uv_fs_rename
  -Wl,--wrap=uv_fs_link,--wrap=uv_fs_scandir_next)
only_for(program failing_wsfcsim)
foreach(name failed_trials output_files)
  add_test(NAME ${name}
    COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/${name}.sh $<TARGET_FILE:failing_wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 300)
endforeach()
