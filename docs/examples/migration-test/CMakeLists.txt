cmake_minimum_required(VERSION 3.18)
project(migration_test C)

option(FIRST_VERSION "Use the first version of migrate(), which has a bug" OFF)

find_package(clusapi REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(CRITERION REQUIRED IMPORTED_TARGET criterion)
find_program(WSFCSIM wsfcsim REQUIRED)

# The code under test uses only ClusAPI.
add_library(migration STATIC vm.c $<IF:$<BOOL:${FIRST_VERSION}>,migrate_first.c,migrate.c>)
target_link_libraries(migration PUBLIC clusapi::clusapi clusapi::resutils)

add_executable(migrate main.c)
target_link_libraries(migrate PRIVATE migration)

set(cluster ${PROJECT_SOURCE_DIR}/cluster.scn)
add_executable(migrate_test migrate_test.c)
target_compile_definitions(migrate_test PRIVATE CLUSTER_FILE="${cluster}")
target_link_libraries(migrate_test PRIVATE migration PkgConfig::CRITERION)

enable_testing()
add_test(NAME cluster COMMAND ${WSFCSIM} run ${cluster}) # fails if a line of the set-up is refused
add_test(NAME migrate COMMAND migrate_test)
# Criterion also succeeds if it finds no test, as in a chroot without /proc.
set_tests_properties(migrate PROPERTIES FAIL_REGULAR_EXPRESSION "Tested: 0 ")
add_test(NAME program COMMAND migrate SQL01 NODE2)
set_tests_properties(program PROPERTIES ENVIRONMENT WSFCSIM_SCENARIO=${cluster})
