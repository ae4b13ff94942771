add_test(NAME launcher COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/launcher.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/launcher)
set_tests_properties(launcher PROPERTIES LABELS "optimised" TIMEOUT 300)
