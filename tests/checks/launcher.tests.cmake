add_test(NAME launcher COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/launcher.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/launcher)
set_tests_properties(launcher PROPERTIES LABELS "optimised" TIMEOUT 300)

add_test(NAME fetch_powershell
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/fetch_powershell.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/fetch_powershell)
set_tests_properties(fetch_powershell PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)

add_test(NAME source_packages
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/source_packages.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/source_packages)
set_tests_properties(source_packages PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)

add_test(NAME node_version
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/node_version.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/node_version)
set_tests_properties(node_version PROPERTIES LABELS "optimised")
