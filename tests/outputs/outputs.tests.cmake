add_executable(note_gap ${CMAKE_CURRENT_LIST_DIR}/note_gap.c)
target_link_libraries(note_gap PRIVATE libclusapi)
only_for(program note_gap)

file(GLOB transcripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*.txt)
foreach(transcript IN LISTS transcripts)
  get_filename_component(name ${transcript} NAME_WE)
  add_test(NAME outputs_${name}
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/compare.sh $<TARGET_FILE:wsfcsim> ${PROJECT_BINARY_DIR}/outputs ${transcript})
  set_tests_properties(outputs_${name} PROPERTIES LABELS "program" TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
