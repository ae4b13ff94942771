# The functions with which parts.cmake fills the queue of tools/test.  CTest itself reads both files.
# tools/test sets root, work, level, sample, deadline, cores and changed_files.
cmake_policy(VERSION 3.25)
set(levels quick thorough full release)

# part(NAME LEVEL [OPTION...] RUN COMMAND...) adds a part that runs at LEVEL and at the higher levels.
# It exits with 77 if it cannot run here, and its last line says why.
#   SAMPLE N/OF    It is a rotating sample, which runs if the sample number modulo OF is N.  The level
#                  "release" runs all of them.  Samples start after the fixed checks, and not after the deadline.
#   COST SECONDS   Its approximate duration.  Long parts start first, so that none runs alone at the end.
#   NEEDS PART...  These run before it, also with --only.  If one fails, it does not run.
#   LOCK NAME      Parts with the same lock never run at the same time.
function(part name lowest)
  cmake_parse_arguments(PARSE_ARGV 2 part "" "SAMPLE;COST;LOCK" "NEEDS;RUN")
  list(FIND levels ${level} run_rank)
  list(FIND levels ${lowest} part_rank)
  if(part_rank EQUAL -1 OR part_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "${name}: expected a level, options and RUN")
  endif()
  set(is_in_sample TRUE)
  set(part_deadline 0)
  math(EXPR priority "100000 + 0${part_COST}")
  if(part_SAMPLE)
    is_sampled(is_in_sample ${part_SAMPLE})
    set(part_deadline ${deadline})
    math(EXPR priority "1 + 0${part_COST}")
  endif()
  set(labels "")
  if(part_rank LESS_EQUAL run_rank AND is_in_sample)
    list(APPEND labels in-this-run)
  elseif(lowest STREQUAL "thorough" AND name MATCHES "^(${changed_parts})$")
    list(APPEND labels in-this-run for-changed-files)
  endif()
  if(lowest STREQUAL "thorough")
    list(APPEND labels thorough)
  elseif(lowest STREQUAL "full" AND is_in_sample)
    list(APPEND labels full)
  endif()
  if(lowest MATCHES "full|release")
    list(APPEND labels needs-all-packages)
  endif()
  add_test(${name} sh ${root}/tests/queue/part.sh ${work} ${name} ${part_deadline} ${part_RUN})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" COST ${priority} SKIP_RETURN_CODE 77
    WORKING_DIRECTORY ${root} FIXTURES_SETUP ${name} FIXTURES_REQUIRED "${part_NEEDS}" RESOURCE_LOCK "${part_LOCK}")
  limit_time(${name} 1800)
endfunction()

# subject(PATHS [PARTS NAME...] [PESTER NAME...]) adds these parts of the level "thorough", and these Pester files, to a
# quick run in which a changed file begins with PATHS.  All arguments are regular expressions.
set(changed_parts none)
set(changed_pester_files none)
function(subject paths)
  cmake_parse_arguments(PARSE_ARGV 1 subject "" "" "PARTS;PESTER")
  if("\n${changed_files}" MATCHES "\n(${paths})")
    string(JOIN | parts ${changed_parts} ${subject_PARTS})
    string(JOIN | files ${changed_pester_files} ${subject_PESTER})
    set(changed_parts ${parts} PARENT_SCOPE)
    set(changed_pester_files ${files} PARENT_SCOPE)
  endif()
endfunction()

function(is_sampled result fraction)
  string(REGEX MATCH "^([0-9]+)/([0-9]+)$" fraction ${fraction})
  math(EXPR distance "${sample} % ${CMAKE_MATCH_2} - ${CMAKE_MATCH_1} % ${CMAKE_MATCH_2}")
  if(distance EQUAL 0 OR level STREQUAL "release")
    set(${result} TRUE PARENT_SCOPE)
  else()
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

# Without samples a part can take forty times as long.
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

# read_tests(PRESET) sets `tests` to the names of the tests that this build folder registers.  CTest does not
# tell the command of a test whose program is not built yet, so its file is evaluated with two other functions.
macro(read_tests preset)
  set(tests "")
  set(tests_folder ${root}/build/${preset}/tests)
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
  if(NOT "SAMPLE" IN_LIST ARGN) # the test's own properties say whether it may be skipped
    set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE -1)
  endif()
  # ASan marks all the memory that a world reserves, which takes half as long in huge pages.
  set_tests_properties(${name} PROPERTIES WORKING_DIRECTORY ${tests_folder} ${${test}_properties}
    ENVIRONMENT "ASAN_OPTIONS=no_huge_pages_for_shadow=0:$ENV{ASAN_OPTIONS}")
  if(${test}_TIMEOUT)
    limit_time(${name} ${${test}_TIMEOUT})
  endif()
endfunction()
