# The sanitizers reserve terabytes of address space.
add_test(NAME study_memory
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/study_memory.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/study_memory)
set_tests_properties(study_memory PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)
