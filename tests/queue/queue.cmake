# The functions with which parts.cmake fills the queue of tools/test.  CTest itself reads both files.
# tools/test sets root, work, level, sample, cores and portable_only.
cmake_policy(VERSION 3.25)
set(levels quick full release)

# part(NAME LEVEL [OPTION...] RUN COMMAND...) adds a part that runs at LEVEL and at the higher levels.
# It exits with 77 if it cannot run here, and its last line says why.
#   COST SECONDS   Its approximate duration.  Long parts start first, so that none runs alone at the end.
#   NEEDS PART...  These run before it, also with --only.  If one fails, it does not run.
#   LOCK NAME      Parts with the same lock never run at the same time.
#   PACKAGES RING  It needs fewer packages than its level installs: only those of the ring "test" or "lint" in
#                  prerequisites.sh.  This spares --only the installation of browsers and cross-compilers.
#   PORTABLE       It also runs on macOS, where all other parts are skipped.
function(part name lowest)
  cmake_parse_arguments(PARSE_ARGV 2 part PORTABLE "COST;LOCK;PACKAGES" "NEEDS;RUN")
  list(FIND levels ${level} run_rank)
  list(FIND levels ${lowest} part_rank)
  if(part_rank EQUAL -1 OR part_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "${name}: expected a level, options and RUN")
  endif()
  if(NOT part_PACKAGES)
    set(part_PACKAGES ${lowest})
  endif()
  set(labels ${lowest} needs-${part_PACKAGES})
  if(part_rank LESS_EQUAL run_rank)
    list(APPEND labels in-this-run)
  endif()
  if(portable_only AND NOT part_PORTABLE)
    list(APPEND labels not-portable)
    set(part_RUN sh -c "exit 77")
    set(part_NEEDS "")
  endif()
  math(EXPR priority "1 + 0${part_COST}")
  add_test(${name} sh ${root}/tests/queue/part.sh ${work} ${name} ${part_RUN})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" COST ${priority} SKIP_RETURN_CODE 77
    WORKING_DIRECTORY ${root} FIXTURES_SETUP ${name} FIXTURES_REQUIRED "${part_NEEDS}" RESOURCE_LOCK "${part_LOCK}")
  limit_time(${name} 1800)
endfunction()

# With every case a part can take forty times as long.
function(limit_time name seconds)
  if(level STREQUAL "release")
    math(EXPR seconds "${seconds} * 40")
  endif()
  set_tests_properties(${name} PROPERTIES TIMEOUT ${seconds})
endfunction()

# build_part(NAME LEVEL PRESET TARGET [OPTION...]) adds the part build/NAME.
function(build_part name lowest preset target)
  part(build/${name} ${lowest} ${ARGN} RUN sh -c [[root=$0 && . "$root/tools/build/prerequisites.sh" && build "$@"]]
    ${root} ${preset} ${target})
  math(EXPR slots "(${cores} + 1) / 2") # a build uses every core, so only a few run at a time
  set_tests_properties(build/${name} PROPERTIES PROCESSORS ${slots})
endfunction()

# read_tests(FOLDER) sets `tests` to the names of the tests that this build folder registers.  CTest does not
# tell the command of a test whose program is not built yet, so its file is evaluated with two other functions.
macro(read_tests folder)
  set(tests "")
  set(tests_folder ${root}/build/${folder}/tests)
  file(READ ${tests_folder}/CTestTestfile.cmake registrations)
  string(REGEX REPLACE "\n *(add_test|set_tests_properties)\\(" "\nread_\\1(" registrations "${registrations}")
  cmake_language(EVAL CODE "${registrations}")
  if(NOT tests)
    message(FATAL_ERROR "${tests_folder} has no tests")
  endif()
endmacro()

function(read_add_test test)
  cmake_parse_arguments(PARSE_ARGV 1 read "" "" "")
  set(${test}_command "${read_UNPARSED_ARGUMENTS}" PARENT_SCOPE)
  set(tests ${tests} ${test} PARENT_SCOPE)
endfunction()

# Sets TEST_LABELS, TEST_COST and TEST_TIMEOUT, and TEST_properties to the rest.
function(read_set_tests_properties test)
  cmake_parse_arguments(PARSE_ARGV 2 read "" "LABELS;COST;TIMEOUT;_BACKTRACE_TRIPLES" "")
  foreach(property LABELS COST TIMEOUT)
    set(${test}_${property} "${read_${property}}" PARENT_SCOPE)
  endforeach()
  set(${test}_properties "${read_UNPARSED_ARGUMENTS}" PARENT_SCOPE)
endfunction()

# test_part(NAME TEST LEVEL [OPTION...]) adds a test of the last read_tests() as a part.
function(test_part name test lowest)
  part(${name} ${lowest} COST 0${${test}_COST} ${ARGN} RUN ${${test}_command})
  if(portable_only AND NOT "PORTABLE" IN_LIST ARGN)
    return()
  endif()
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE -1) # the test's own properties say whether it may be skipped
  # ASan marks all the memory that a world reserves, which takes half as long in huge pages.
  set_tests_properties(${name} PROPERTIES WORKING_DIRECTORY ${tests_folder} ${${test}_properties}
    ENVIRONMENT "ASAN_OPTIONS=no_huge_pages_for_shadow=0:$ENV{ASAN_OPTIONS}")
  if(${test}_TIMEOUT)
    limit_time(${name} ${${test}_TIMEOUT})
  endif()
endfunction()
