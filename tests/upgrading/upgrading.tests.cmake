set(upgrading ${CMAKE_CURRENT_LIST_DIR})

add_executable(baseline upgrading/baseline.c)
target_link_libraries(baseline PRIVATE wsfcsim-store)
add_test(NAME baseline COMMAND sh ${upgrading}/baseline.sh $<TARGET_FILE:baseline> ${PROJECT_SOURCE_DIR})
set_tests_properties(baseline PROPERTIES LABELS "quick")
only_for(unit baseline)

add_executable(browser_work upgrading/released_browser_work.c)
target_link_libraries(browser_work PRIVATE browser)
add_dependencies(browser_work wsfcsim) # its build writes the earlier labs
only_for(program browser_work)

add_executable(record_labs upgrading/record_labs.c) # for docs/development/releasing.md
target_link_libraries(record_labs PRIVATE browser)
only_for(program record_labs)

add_executable(abbreviations upgrading/abbreviations.c)
target_link_libraries(abbreviations PRIVATE wsfcsim-scenario)
add_test(NAME abbreviations COMMAND abbreviations check ${PROJECT_SOURCE_DIR}/tests/vectors/release-0.12.0/abbreviations.txt)
set_tests_properties(abbreviations PROPERTIES LABELS "quick")
only_for(unit abbreviations)

# The releases whose folders in tests/vectors have all kinds of data.
set(tests_of_releases labs_release_0_2_0 files_release_0_2_0) # they get the label "slow"
set(later_releases 0.3.0 0.4.0 0.5.0 0.6.0 0.7.0 0.8.0 0.9.0 0.10.0 0.11.0 0.12.0)
while(later_releases)
  list(POP_FRONT later_releases release)
  string(REGEX REPLACE "^([0-9]+)[.]([0-9]+).*" "\\1_\\2" suffix ${release})
  add_test(NAME browser_work_${suffix}
    COMMAND browser_work ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/released_labs ${release} ${later_releases})
  set_tests_properties(browser_work_${suffix} PROPERTIES LABELS "program" TIMEOUT 300)
  add_test(NAME databases_${suffix} COMMAND sh ${upgrading}/released_databases.sh
    ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/databases_${suffix} ${release})
  set_tests_properties(databases_${suffix} PROPERTIES LABELS "program" TIMEOUT 900)
  list(APPEND tests_of_releases browser_work_${suffix} databases_${suffix} labs_release_${suffix}_0 files_release_${suffix}_0)
endwhile()

foreach(name conversion pools_of_nodes shown_databases written_scenarios)
  add_test(NAME ${name}
    COMMAND sh ${upgrading}/${name}.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 300)
endforeach()

if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  add_test(NAME released_marks COMMAND sh ${upgrading}/released_marks.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR})
  set_tests_properties(released_marks PROPERTIES LABELS "program" TIMEOUT 300 SKIP_RETURN_CODE 77)
endif()
