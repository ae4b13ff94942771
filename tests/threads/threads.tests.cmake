# Programs with threads, global objects and agents.  tools/test --release runs each shape 200 times (queue/parts.cmake).
if(APPLE) # the shapes rely on the order in which glibc ends libraries
  return()
endif()
set(threads ${CMAKE_CURRENT_LIST_DIR})
separate_arguments(flags UNIX_COMMAND "${CMAKE_C_FLAGS}") # the library's sanitizers, in C++ too

add_library(wrapper_library SHARED ${threads}/global_object.cpp)
target_compile_definitions(wrapper_library PRIVATE SETTER=at_end_of_wrapper WRAPS_CLUSAPI)
target_link_libraries(wrapper_library PRIVATE libclusapi)
add_library(later_library SHARED ${threads}/global_object.cpp)
target_compile_definitions(later_library PRIVATE SETTER=at_end_of_later_library)
add_executable(agent_test ${threads}/agent_test.c ${threads}/global_object.cpp)
target_compile_definitions(agent_test PRIVATE SETTER=at_end_of_program _GNU_SOURCE)
# Libraries that do not depend on each other end in the order in which they were loaded.
target_link_libraries(agent_test PRIVATE wrapper_library libclusapi later_library Threads::Threads)
foreach(target wrapper_library later_library agent_test)
  target_compile_options(${target} PRIVATE ${flags})
  target_link_options(${target} PRIVATE ${flags})
endforeach()
only_for(program wrapper_library later_library agent_test)

add_test(NAME agent_shapes COMMAND sh ${threads}/shapes.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/agent_shapes 2)
add_test(NAME agent_endings
  COMMAND sh ${threads}/shapes.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/agent_endings 1 "^linked listener|process return|thread cancel")
set_tests_properties(agent_shapes agent_endings PROPERTIES LABELS "program" TIMEOUT 900)

add_executable(late_writes ${threads}/late_writes.c)
target_compile_definitions(late_writes PRIVATE _GNU_SOURCE)
target_link_libraries(late_writes PRIVATE libclusapi later_library Threads::Threads)
only_for(program late_writes)
add_test(NAME late_writes COMMAND sh ${threads}/late_writes.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/late_writes)
set_tests_properties(late_writes PROPERTIES LABELS "program" TIMEOUT 300)

add_executable(turns ${threads}/turns.c)
target_compile_definitions(turns PRIVATE _GNU_SOURCE)
target_link_libraries(turns PRIVATE libclusapi Threads::Threads)
only_for(program turns)
if(JANSSON_FOUND) # it replays journals
  add_test(NAME await_turns COMMAND sh ${threads}/turns.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/await_turns)
  set_tests_properties(await_turns PROPERTIES LABELS "program" TIMEOUT 900)
endif()

if(TARGET clusapi-win32)
  add_executable(clocks ${threads}/clocks.c)
  target_compile_definitions(clocks PRIVATE _GNU_SOURCE)
  target_link_libraries(clocks PRIVATE clusapi-win32)
  only_for(program clocks)
  if(JANSSON_FOUND) # it replays journals; the slow cases are a part of queue/parts.cmake
    add_test(NAME clocks COMMAND sh ${threads}/clocks.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/clock_cases quick)
    set_tests_properties(clocks PROPERTIES LABELS "program" TIMEOUT 300)
  endif()
endif()

if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT has_sanitizers) # it reads the figures of glibc's heap
  add_executable(guest ${threads}/guest.c)
  target_include_directories(guest PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(guest PRIVATE Threads::Threads ${CMAKE_DL_LIBS})
  add_dependencies(guest libclusapi)
  only_for(program guest)
  add_test(NAME library_guest COMMAND sh ${threads}/guest.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/library_guest)
  set_tests_properties(library_guest PROPERTIES LABELS "optimised" TIMEOUT 300)
endif()

if(NOT has_sanitizers) # their allocators are not safe in the child of a program with threads
  add_executable(fork_handlers ${threads}/fork_handlers.c)
  target_compile_definitions(fork_handlers PRIVATE _GNU_SOURCE)
  target_link_libraries(fork_handlers PRIVATE Threads::Threads ${CMAKE_DL_LIBS})
  add_dependencies(fork_handlers libclusapi)
  only_for(program fork_handlers)
  add_test(NAME fork_handlers COMMAND sh ${threads}/fork_handlers.sh ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/fork_handlers)
  set_tests_properties(fork_handlers PROPERTIES LABELS "optimised" TIMEOUT 400)
endif()

add_executable(separate_worlds ${threads}/separate_worlds.c)
target_link_libraries(separate_worlds PRIVATE wsfcsim-requests Threads::Threads)
only_for(program separate_worlds)
add_test(NAME separate_worlds COMMAND separate_worlds)
set_tests_properties(separate_worlds PROPERTIES LABELS "program" TIMEOUT 300)
