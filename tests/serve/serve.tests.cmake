add_executable(server_core_test serve/server_core_test.c serve/watched_clock_test.c serve/forgetting_test.c
  serve/story_tracks_test.c)
target_link_libraries(server_core_test PRIVATE wsfcsim-server PkgConfig::CRITERION)
if(JANSSON_FOUND)
  target_compile_definitions(server_core_test PRIVATE WSFCSIM_JANSSON)
endif()
add_test(NAME server_core_test COMMAND server_core_test)
set_tests_properties(server_core_test PROPERTIES LABELS "quick" TIMEOUT 600)
only_for(unit server_core_test)

set(decoders server_link_fuzz remote_answer_fuzz journal_fuzz shared_submission_fuzz)
if(MICROHTTPD_FOUND AND JANSSON_FOUND)
  list(APPEND decoders http_request_fuzz)
endif()
foreach(name IN LISTS decoders)
  add_executable(${name}_replay fuzz/${name}.c fuzz/replay.c)
  target_link_libraries(${name}_replay PRIVATE wsfcsim-http)
  file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/${name}/*)
  add_test(NAME ${name}_replay COMMAND ${name}_replay ${corpus})
  set_tests_properties(${name}_replay PROPERTIES LABELS "quick")
  only_for(unit ${name}_replay)
endforeach()

foreach(name survivor attached_fork)
  add_executable(${name} serve/${name}.c)
  target_link_libraries(${name} PRIVATE libclusapi)
  target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
endforeach()
add_executable(print_version serve/print_version.c)
target_link_libraries(print_version PRIVATE wsfcsim-remote)
only_for(program survivor attached_fork print_version)
# The library's tests run through a server too.
add_dependencies(survivor wrong_calls documented_refusals property_tables database_values notify_event batch_notifications eight_threads failed_calls)

add_test(NAME serve COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/serve.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/serve)
add_test(NAME serve_bad_frames COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/with_python.sh ${PROJECT_BINARY_DIR}/serve_bad_frames
  $<TARGET_FILE:wsfcsim> serve --clock virtual --listen 127.0.0.1:0 --allow-gap "* more than 2048 bytes in a value" --
  python3 ${CMAKE_CURRENT_LIST_DIR}/bad_frames.py $<TARGET_FILE:print_version>)
add_test(NAME serve_http COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/with_python.sh ${PROJECT_BINARY_DIR}/serve_http
  python3 ${CMAKE_CURRENT_LIST_DIR}/http_routes.py $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR})
add_test(NAME serve_tutorial COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/tutorial.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
set_tests_properties(serve serve_bad_frames serve_http serve_tutorial PROPERTIES LABELS "program" TIMEOUT 600 SKIP_RETURN_CODE 77)
