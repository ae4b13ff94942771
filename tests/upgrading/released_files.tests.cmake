if(NOT JANSSON_FOUND) # both scripts replay journals
  return()
endif()

add_test(NAME other_release
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/other_release.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/other_release)
set_tests_properties(other_release PROPERTIES LABELS "program" TIMEOUT 300)

file(GLOB journals CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/vectors/*/server.journal)
foreach(journal IN LISTS journals)
  get_filename_component(folder ${journal} DIRECTORY)
  get_filename_component(name ${folder} NAME)
  string(MAKE_C_IDENTIFIER files_${name} name)
  add_test(NAME ${name}
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/released_files.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name} ${folder})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 300)
endforeach()
