# The symbol check must refuse a call upwards and one to the outside, and say who calls what; it must
# let pass what is allowed.  Usage: cmake -DROOT=source -DWORK=scratch -P symbols_must_fail.cmake
cmake_minimum_required(VERSION 3.25)

# The caller @ the file that has the function @ the function @ what the refusal says; empty: none
set(cases
  "model/state/asking.c@model/groups/answering.c@group_moves@asking.o: group_moves"
  "model/properties/asking.c@model/nodes/answering.c@node_usable@asking.o: node_usable"
  "model/placement/asking.c@model/control/answering.c@property_number@asking.o: property_number"
  "model/nodes/asking.c@model/answering.c@model_step@asking.o: model_step"
  "model/asking.c@@malloc@asking.o: malloc"
  "sim/engine/asking.c@@fopen@asking.o: fopen"
  "model/placement/asking.c@model/nodes/answering.c@node_usable@"
  "sim/engine/asking.c@model/answering.c@model_step@"
  "sim/engine/asking.c@@malloc@")

foreach(case IN LISTS cases)
  string(REGEX MATCH "^(.*)@(.*)@(.*)@(.*)$" parts "${case}")
  set(caller "${CMAKE_MATCH_1}")
  set(callee "${CMAKE_MATCH_2}")
  set(function "${CMAKE_MATCH_3}")
  set(expected "${CMAKE_MATCH_4}")
  set(tree "${WORK}/symbols")
  file(REMOVE_RECURSE "${tree}")
  file(WRITE "${tree}/${caller}" "extern int ${function}(int);\nint asking(int a) { return 1 + ${function}(a); }\n")
  if(callee)
    file(WRITE "${tree}/${callee}" "int ${function}(int a) { return a; }\n")
  endif()
  execute_process(COMMAND ${CMAKE_COMMAND} -DROOT=${tree} -DWORK=${tree}/objects -P ${ROOT}/tools/checks/check_symbols.cmake
    RESULT_VARIABLE result ERROR_VARIABLE output OUTPUT_QUIET)
  string(REGEX REPLACE "[ \n]+" " " output "${output}")
  string(FIND "${output}" "${expected}" place)
  if(expected STREQUAL "" AND NOT result EQUAL 0)
    message(FATAL_ERROR "${caller} may call ${function}() of ${callee}, and was refused:\n${output}")
  elseif(NOT expected STREQUAL "" AND (result EQUAL 0 OR place EQUAL -1))
    message(FATAL_ERROR "${caller}: its call of ${function}() was let pass, or refused for another reason:\n${output}")
  endif()
endforeach()
