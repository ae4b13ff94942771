set(upgrading ${CMAKE_CURRENT_LIST_DIR})

add_executable(baseline upgrading/baseline.c)
target_link_libraries(baseline PRIVATE wsfcsim-store)
add_test(NAME baseline COMMAND sh ${upgrading}/baseline.sh $<TARGET_FILE:baseline> ${PROJECT_SOURCE_DIR})
set_tests_properties(baseline PROPERTIES LABELS "quick")
only_for(unit baseline)
