if(CSV_LIBRARY)
  add_test(NAME planner_routes COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/planner_routes
    python3 ${CMAKE_CURRENT_LIST_DIR}/routes.py ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
  set_tests_properties(planner_routes PROPERTIES LABELS "program" TIMEOUT 3600 SKIP_RETURN_CODE 77)
endif()

foreach(name troubled_clusters kept_cautions database_cautions open_doubts ignored_settings counted_trials)
  add_test(NAME ${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/${name}.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" SKIP_RETURN_CODE 77)
endforeach()
