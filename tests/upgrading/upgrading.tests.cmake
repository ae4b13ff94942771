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
only_for(unit abbreviations)

# The releases whose folders in tests/vectors have all kinds of data.  stored_work has those of 0.2.0.
set(later_releases 0.3.0 0.4.0 0.5.0 0.6.0 0.7.0 0.8.0 0.9.0 0.10.0 0.11.0)
while(later_releases)
  list(POP_FRONT later_releases release)
  string(REGEX REPLACE "^([0-9]+)[.]([0-9]+).*" "\\1_\\2" suffix ${release})
  add_test(NAME browser_work_${suffix}
    COMMAND browser_work ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/released_labs ${release} ${later_releases})
  set_tests_properties(browser_work_${suffix} PROPERTIES LABELS "program" TIMEOUT 300)
  add_test(NAME abbreviations_${suffix}
    COMMAND abbreviations check ${PROJECT_SOURCE_DIR}/tests/vectors/release-${release}/abbreviations.txt)
  set_tests_properties(abbreviations_${suffix} PROPERTIES LABELS "quick")
  if(JANSSON_FOUND)
    add_test(NAME release_${suffix} COMMAND sh ${upgrading}/released_data.sh
      ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/release_${suffix} ${release})
    set_tests_properties(release_${suffix} PROPERTIES LABELS "program" TIMEOUT 900)
  endif()
  list(APPEND tests_of_older_releases ${tests_of_last_release}) # they get the label "slow"
  set(tests_of_last_release browser_work_${suffix} release_${suffix})
endwhile()

add_test(NAME shown_databases
  COMMAND sh ${upgrading}/shown_databases.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/shown_databases)
set_tests_properties(shown_databases PROPERTIES LABELS "program" TIMEOUT 300)

if(NOT JANSSON_FOUND) # the other tests replay journals
  return()
endif()

# program_with_table(NAME TABLE TEXT SOURCE...) links the program again, with these sources compiled
# against another text of the table.  Their objects take the place of those in the libraries.
function(program_with_table name table text)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/${name}_tables)
  file(CONFIGURE OUTPUT ${folder}/${table} CONTENT "${text}" @ONLY)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${table})
  list(TRANSFORM ARGN PREPEND ${PROJECT_SOURCE_DIR}/)
  add_executable(${name} ${ARGN} $<TARGET_OBJECTS:wsfcsim>)
  target_include_directories(${name} BEFORE PRIVATE ${folder})
  get_target_property(libraries wsfcsim LINK_LIBRARIES)
  target_link_libraries(${name} PRIVATE ${libraries})
  only_for(program ${name})
endfunction()

file(READ ${PROJECT_SOURCE_DIR}/model/state/release_defaults.def table)
file(STRINGS ${upgrading}/next_defaults.def corrections REGEX "^DEFAULT_")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${upgrading}/next_defaults.def)
string(REGEX MATCHALL "\n(RELEASE|DEFAULT_[A-Z]+)\\(" rows "${table}")
list(LENGTH rows number)
foreach(row IN LISTS corrections)
  string(REPLACE "@" ${number} row "${row}")
  string(REPLACE "\n#undef RELEASE\n" "${row}\n\n#undef RELEASE\n" table "${table}")
  math(EXPR number "${number} + 1")
endforeach()
program_with_table(wsfcsim_next model/state/release_defaults.def "${table}" model/state/release_defaults.c
  model/properties/property_number.c sim/engine/engine_memory.c sim/requests/cluster_creation.c)

file(READ ${PROJECT_SOURCE_DIR}/sim/engine/timing.def table)
string(REPLACE "\"setup\", 3000000" "\"setup\", 3100000" table "${table}")
program_with_table(wsfcsim_slower sim/engine/timing.def "${table}" sim/engine/engine_memory.c)

foreach(name defaults stored_work)
  add_test(NAME ${name}
    COMMAND sh ${upgrading}/${name}.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
endforeach()
add_test(NAME changed_defaults
  COMMAND sh ${upgrading}/changed_defaults.sh $<TARGET_FILE:wsfcsim> $<TARGET_FILE:wsfcsim_next> $<TARGET_FILE:wsfcsim_slower>
    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/changed_defaults)
add_test(NAME written_scenarios
  COMMAND sh ${upgrading}/written_scenarios.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/written_scenarios)
set_tests_properties(defaults stored_work changed_defaults written_scenarios PROPERTIES LABELS "program" TIMEOUT 300)
