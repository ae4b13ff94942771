# Writes the labs of scenarios/labs/course.txt as C arrays, with their includes resolved.
# Usage: cmake -DROOT=source -DOUT=built_in_labs.c -P built_in_labs.cmake
cmake_minimum_required(VERSION 3.25)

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

file(STRINGS ${ROOT}/scenarios/labs/course.txt names REGEX "^[^#]")
set(arrays "")
set(rows "")
foreach(name IN LISTS names)
  read_resolved(${ROOT}/scenarios/labs/${name}.scn text)
  string(HEX "${text}" hex)
  string(REGEX REPLACE "(................................)" "\\1\n" hex "${hex}")
  string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," hex "${hex}")
  string(MAKE_C_IDENTIFIER "text_of_${name}" array)
  string(APPEND arrays "static const unsigned char ${array}[] = {\n${hex}};\n")
  string(APPEND rows "{\"${name}\", ${array}, sizeof ${array}},\n")
endforeach()
file(WRITE ${OUT} "#include \"tools/command/lab/built_in_labs.h\"\n${arrays}"
  "const struct built_in_lab built_in_labs[] = {\n${rows}};\n"
  "const size_t built_in_lab_count = sizeof built_in_labs / sizeof built_in_labs[0];\n")
