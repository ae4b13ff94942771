add_test(NAME switches COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/switches.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR})
set_tests_properties(switches PROPERTIES LABELS "optimised" TIMEOUT 300)
