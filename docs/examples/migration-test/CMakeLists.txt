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

enable_testing()

# Builds migrate_test.c as the program NAME, and adds the tests for one cluster.
function(add_cluster_tests name scenario has_codes)
  set(cluster ${PROJECT_SOURCE_DIR}/${scenario})
  add_executable(${name} migrate_test.c)
  target_compile_definitions(${name} PRIVATE CLUSTER_FILE="${cluster}" HAS_CODES=${has_codes})
  target_link_libraries(${name} PRIVATE migration PkgConfig::CRITERION)

  add_test(NAME ${name}_cluster COMMAND ${WSFCSIM} run ${cluster}) # shows a failed line of the set-up
  add_test(NAME ${name} COMMAND ${name})
  # Criterion succeeds if it finds no test, as in a chroot without /proc.
  set_tests_properties(${name} PROPERTIES FAIL_REGULAR_EXPRESSION "Tested: 0 ")
  add_test(NAME ${name}_program COMMAND migrate SQL01 NODE2)
  set_tests_properties(${name}_program PROPERTIES ENVIRONMENT WSFCSIM_SCENARIO=${cluster})
endfunction()

add_cluster_tests(migrate_test cluster.scn 1)
add_cluster_tests(fallback_test no-codes.scn 0)

# The same tests for a real cluster.  They move a VM there, so ctest does not run them.
add_executable(real_test EXCLUDE_FROM_ALL migrate_test.c)
target_compile_definitions(real_test PRIVATE CLUSTER_FILE="" HAS_CODES=1)
target_link_libraries(real_test PRIVATE clusapi::real migration PkgConfig::CRITERION)
