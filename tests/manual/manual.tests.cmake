add_test(NAME manual_pages COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/pages.sh ${PROJECT_SOURCE_DIR})
# Pages that need PowerShell are followed by tests/powershell/tutorials.Tests.ps1.
set(pages scenarios checks database output-files development/simulation-testing
  testing/assertions testing/real-cluster testing/serve
  training/console training/grading training/tutorial-terminal training/writing-labs
  model/hardware model/migration-failures model/rolling-upgrade model/spaces-direct model/storage-migration
  model/updating model/virtual-disks planning/recipes planning/studies)
if(CSV_LIBRARY)
  list(APPEND pages planning/calibrate planning/tutorial planning/what-if fidelity/planning)
endif()
list(TRANSFORM pages REPLACE ".+" "docs/\\0.md")
list(APPEND pages README.md)
list(TRANSFORM pages PREPEND ${PROJECT_SOURCE_DIR}/)
add_test(NAME manual_examples COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/examples.sh $<TARGET_FILE_DIR:wsfcsim>
  ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/manual_examples ${pages})
add_test(NAME manual_scenario_lines
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/scenario_lines.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR})
set_tests_properties(manual_pages manual_examples manual_scenario_lines PROPERTIES LABELS "optimised" TIMEOUT 300)

add_test(NAME manual_limits COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/manual_limits
  python3 ${CMAKE_CURRENT_LIST_DIR}/limits.py ${PROJECT_SOURCE_DIR})
set_tests_properties(manual_limits PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)

# docs/model/live-migration.md: its picture, statements, tables and examples.
set(with_python sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh)
add_test(NAME manual_migration_picture COMMAND ${with_python} ${PROJECT_BINARY_DIR}/manual_migration_picture
  python3 ${PROJECT_SOURCE_DIR}/tools/migration_picture.py --check)
add_test(NAME manual_migration_statements COMMAND ${with_python} ${PROJECT_BINARY_DIR}/manual_migration_statements
  python3 ${PROJECT_SOURCE_DIR}/tools/call_page.py --check)
add_test(NAME manual_migration_tables COMMAND ${with_python} ${PROJECT_BINARY_DIR}/manual_migration_tables
  python3 ${CMAKE_CURRENT_LIST_DIR}/migration_page.py $<TARGET_FILE:wsfcsim>)
add_executable(migration_call ${CMAKE_CURRENT_LIST_DIR}/migration_call.c)
target_link_libraries(migration_call PRIVATE libclusapi)
only_for(program migration_call)
add_test(NAME manual_migration_reasons COMMAND ${with_python} ${PROJECT_BINARY_DIR}/manual_migration_reasons
  python3 -B ${CMAKE_CURRENT_LIST_DIR}/migration_reasons.py $<TARGET_FILE:wsfcsim> $<TARGET_FILE:migration_call>)
foreach(language c csharp python)
  add_test(NAME manual_migration_${language} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/migration_examples.sh ${language}
    ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/manual_migration_${language})
endforeach()
foreach(part picture statements tables reasons c csharp python)
  set_tests_properties(manual_migration_${part} PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)
endforeach()

# docs/testing/tutorial-c.md.  Its project is also compiled here, for our warnings and the linter.
file(GLOB tutorial_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/examples/migration-test/*.c)
add_library(tutorial_sources OBJECT EXCLUDE_FROM_ALL ${tutorial_sources})
target_link_libraries(tutorial_sources PRIVATE libclusapi PkgConfig::CRITERION)
target_compile_definitions(tutorial_sources PRIVATE _GNU_SOURCE CLUSTER_FILE="cluster.scn" HAS_CODES=1)
if(TARGET clusapi-win32 AND NOT CMAKE_C_FLAGS MATCHES "sanitize|coverage") # other projects must be able to link
  add_test(NAME manual_c_tutorial COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/build_folder.sh ${PROJECT_BINARY_DIR}
    ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/manual_c_tutorial)
  set_tests_properties(manual_c_tutorial PROPERTIES LABELS "optimised" TIMEOUT 300)
endif()

add_test(NAME evidence_page COMMAND ${with_python} ${PROJECT_BINARY_DIR}/evidence_page python3 ${PROJECT_SOURCE_DIR}/tools/evidence_page.py --check)
set_tests_properties(evidence_page PROPERTIES LABELS "optimised" SKIP_RETURN_CODE 77)
add_test(NAME generated_pages COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/generated_pages.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR})
add_test(NAME fault_matrix COMMAND ${PROJECT_SOURCE_DIR}/tools/fault_matrix $<TARGET_FILE:wsfcsim>)
set_tests_properties(fault_matrix generated_pages PROPERTIES LABELS "optimised")
