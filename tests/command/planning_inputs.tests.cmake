set(planning_inputs faults fault_studies)
if(CSV_LIBRARY)
  list(APPEND planning_inputs calibration)
endif()
foreach(name IN LISTS planning_inputs)
  add_test(NAME generated_${name}
    COMMAND sh -c [[command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }; exec python3 -B "$@"]] sh
      ${CMAKE_CURRENT_LIST_DIR}/planning_inputs.py $<TARGET_FILE:wsfcsim> ${name})
  set_tests_properties(generated_${name} PROPERTIES LABELS "program" TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
