add_test(NAME released_interface
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/released_interface.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/released_interface)
set_tests_properties(released_interface PROPERTIES LABELS "optimised" TIMEOUT 300)

# The script builds this source against the installed files.  The target tells tools/lint how to compile it.
add_library(released_calls OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_LIST_DIR}/released_calls.c)
target_include_directories(released_calls PRIVATE ${PROJECT_BINARY_DIR}/include)

add_test(NAME released_declarations
  COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/released_declarations.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/released_declarations)
set_tests_properties(released_declarations PROPERTIES LABELS "optimised" TIMEOUT 300)
