# wsfcsim with the course of next_release, in which labs have been reworded, changed, renamed and removed.
set(next_course ${CMAKE_CURRENT_LIST_DIR}/next_release)
file(GLOB_RECURSE next_course_files CONFIGURE_DEPENDS ${next_course}/*)
add_custom_command(OUTPUT next_course.c
  COMMAND ${CMAKE_COMMAND} -DCOURSE=${next_course} -DEARLIER=${next_course}/earlier -DOUT=next_course.c -P ${PROJECT_SOURCE_DIR}/tools/build/built_in_labs.cmake
  DEPENDS ${PROJECT_SOURCE_DIR}/tools/build/built_in_labs.cmake ${next_course_files} VERBATIM)
add_executable(wsfcsim_next_course next_course.c)
get_target_property(wsfcsim_libraries wsfcsim LINK_LIBRARIES)
target_link_libraries(wsfcsim_next_course PRIVATE "$<FILTER:$<TARGET_OBJECTS:wsfcsim>,EXCLUDE,/built_in_labs\\.c>" ${wsfcsim_libraries})
add_dependencies(wsfcsim_next_course wsfcsim)
only_for(program wsfcsim_next_course)

add_test(NAME earlier_labs
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/earlier_labs.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:wsfcsim_next_course> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/earlier_labs)
set_tests_properties(earlier_labs PROPERTIES LABELS "program" TIMEOUT 300)
