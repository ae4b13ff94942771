# Sequences of ClusAPI calls; see docs/development/simulation-testing.md.
set(calls ${CMAKE_CURRENT_LIST_DIR})

# libclusapi.so with the functions of probe.c.
add_library(probed_clusapi MODULE ${calls}/probe.c $<TARGET_OBJECTS:libclusapi>)
get_target_property(libraries libclusapi LINK_LIBRARIES)
target_link_libraries(probed_clusapi PRIVATE ${libraries})
if(NOT APPLE)
  file(READ ${PROJECT_BINARY_DIR}/clusapi.map exports)
  file(CONFIGURE OUTPUT probed_clusapi.map CONTENT "${exports}PROBE { global: probe_*; };\n")
  target_link_options(probed_clusapi PRIVATE -Wl,--version-script=${CMAKE_CURRENT_BINARY_DIR}/probed_clusapi.map)
endif()
only_for(program probed_clusapi)

add_test(NAME random_calls COMMAND sh ${calls}/run.sh ${PROJECT_BINARY_DIR} --sequences 20)
add_test(NAME known_calls COMMAND sh ${calls}/run.sh ${PROJECT_BINARY_DIR} --replay ${calls}/sequences.txt)
set_tests_properties(random_calls known_calls PROPERTIES LABELS "program" TIMEOUT 900 SKIP_RETURN_CODE 77)

add_executable(polling ${calls}/polling.c)
target_link_libraries(polling PRIVATE libclusapi)
add_test(NAME polling COMMAND wsfcsim serve --clock virtual -- $<TARGET_FILE:polling>)
set_tests_properties(polling PROPERTIES LABELS "program" TIMEOUT 300)
only_for(program polling)

add_executable(last_handle ${calls}/last_handle.c)
target_link_libraries(last_handle PRIVATE libclusapi)
add_test(NAME last_handle COMMAND last_handle)
set_tests_properties(last_handle PROPERTIES LABELS "program" TIMEOUT 300)
only_for(program last_handle)

add_executable(property_sweep_test ${calls}/property_sweep_test.c)
target_link_libraries(property_sweep_test PRIVATE wsfcsim-scenario PkgConfig::CRITERION)
add_test(NAME property_sweep_test COMMAND property_sweep_test)
set_tests_properties(property_sweep_test PROPERTIES LABELS "program" TIMEOUT 900)
only_for(program property_sweep_test)
