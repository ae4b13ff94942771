# Writes the labs of COURSE/course.txt and those in EARLIER/RELEASE as C arrays, with their includes resolved.
# An earlier lab is NAME.diff, its difference from the next text of that name, or NAME.scn if there is none.
# With TEXTS, the earlier labs are also written to TEXTS/RELEASE/NAME.scn.
# Usage: cmake -DROOT=source [-DCOURSE=folder -DEARLIER=folder] [-DTEXTS=folder] -DOUT=built_in_labs.c -P built_in_labs.cmake
cmake_minimum_required(VERSION 3.25)
include(${CMAKE_CURRENT_LIST_DIR}/c_string.cmake)
if(NOT COURSE)
  set(COURSE ${ROOT}/scenarios/labs)
  set(EARLIER ${ROOT}/tools/command/lab/earlier)
endif()

function(read_resolved path result)
  file(READ "${path}" text)
  cmake_path(GET path PARENT_PATH folder)
  string(PREPEND text "\n")
  while(text MATCHES "\n[ \t]*include[ \t]+\"?([^\"\r\n]*[^\"\r\n \t])\"?[ \t\r]*\n")
    set(line "${CMAKE_MATCH_0}")
    read_resolved("${folder}/${CMAKE_MATCH_1}" included)
    string(REPLACE "${line}" "\n${included}\n\n" text "${text}")
  endwhile()
  string(SUBSTRING "${text}" 1 -1 text)
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# Leaves out expected output, comments and empty lines, so that a difference does not depend on them.
# The text begins and ends with a line end.
function(read_commands path result)
  read_resolved(${path} text)
  string(REGEX REPLACE "\n----(\n[^\n]+)*" "" text "\n${text}\n")
  string(REGEX REPLACE "\n#[^\n]*" "" text "${text}")
  string(REGEX REPLACE "\n+" "\n" text "${text}")
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# Moves what precedes `separator` in the variable `from` to `head`.  The separator's last character stays.
function(take_until from separator head)
  string(FIND "${${from}}" "${separator}" at)
  if(at LESS 0)
    get_filename_component(name ${path} NAME_WLE)
    message(FATAL_ERROR "${path} does not fit the next text of its lab. Run: tools/keep_labs ${name}")
  endif()
  string(LENGTH "${separator}" length)
  math(EXPR end "${at} + ${length} - 1")
  string(SUBSTRING "${${from}}" 0 ${at} ${head})
  string(SUBSTRING "${${from}}" ${end} -1 ${from})
  return(PROPAGATE ${from} ${head})
endfunction()

# Each part of a difference begins with "@@".  It replaces the next lines that equal those with " " and
# "-" by those with " " and "+".
function(apply_difference path next result)
  file(READ ${path} parts)
  string(REGEX REPLACE "^@@" "" parts "${parts}@@\n")
  set(text "")
  while(NOT parts STREQUAL "\n")
    take_until(parts "\n@@\n" part)
    string(REGEX REPLACE "\n[+][^\n]*" "" old "${part}")
    string(REGEX REPLACE "\n-[^\n]*" "" new "${part}")
    string(REGEX REPLACE "\n." "\n" old "${old}")
    string(REGEX REPLACE "\n." "\n" new "${new}")
    take_until(next "${old}\n" unchanged)
    string(APPEND text "${unchanged}${new}")
  endwhile()
  set(${result} "${text}${next}" PARENT_SCOPE)
endfunction()

# Appends the text of a lab to `arrays`, and its row to the variable named `rows`.
function(add_lab name release text rows)
  c_string("${text}" literal)
  string(MAKE_C_IDENTIFIER "text_of_${name}${release}" array)
  string(APPEND arrays "static const unsigned char ${array}[] =\n${literal};\n")
  string(APPEND ${rows} "{\"${name}\", ${array}, sizeof ${array} - 1},\n")
  return(PROPAGATE arrays ${rows})
endfunction()

file(STRINGS ${COURSE}/course.txt names REGEX "^[^#]")
foreach(lab IN LISTS names)
  read_resolved(${COURSE}/${lab}.scn text)
  add_lab(${lab} "" "${text}" course_rows)
  read_commands(${COURSE}/${lab}.scn next_${lab})
endforeach()

file(GLOB kept RELATIVE ${EARLIER} ${EARLIER}/*/*.scn ${EARLIER}/*/*.diff)
list(SORT kept COMPARE NATURAL ORDER DESCENDING)
foreach(lab IN LISTS kept)
  cmake_path(GET lab PARENT_PATH folder)
  get_filename_component(name ${lab} NAME_WLE)
  if(lab MATCHES "[.]diff$")
    apply_difference(${EARLIER}/${lab} "${next_${name}}" next_${name})
  else()
    read_commands(${EARLIER}/${lab} next_${name})
  endif()
  add_lab(${name} _${folder} "${next_${name}}" earlier_rows)
  if(TEXTS)
    file(WRITE ${TEXTS}/${folder}/${name}.scn "${next_${name}}")
  endif()
endforeach()

file(WRITE ${OUT} "#include \"tools/command/lab/built_in_labs.h\"\n${allow_long_strings}${arrays}"
  "const struct built_in_lab built_in_labs[] = {\n${course_rows}};\n"
  "const size_t built_in_lab_count = sizeof built_in_labs / sizeof built_in_labs[0];\n"
  "const struct built_in_lab earlier_labs[] = {\n${earlier_rows}{NULL, NULL, 0}};\n")
