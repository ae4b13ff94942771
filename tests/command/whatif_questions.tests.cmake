set(question_tests whatif_questions whatif_causes whatif_moves whatif_fault_matrix)
if(CSV_LIBRARY)
  list(APPEND question_tests whatif_balancing whatif_cases whatif_storage whatif_safety whatif_guesses whatif_conversion
    whatif_refuted damaged_utf8)
endif()
foreach(name IN LISTS question_tests)
  add_test(NAME ${name}
    COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/${name}.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 900)
endforeach()
# Its 220 studies take too long with sanitizers.
set_tests_properties(whatif_fault_matrix PROPERTIES LABELS "optimised")
