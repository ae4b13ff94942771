# Writes the labs of COURSE/course.txt and those in EARLIER/RELEASE as C arrays, with their includes resolved.
# Usage: cmake -DROOT=source [-DCOURSE=folder -DEARLIER=folder] -DOUT=built_in_labs.c -P built_in_labs.cmake
cmake_minimum_required(VERSION 3.25)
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

# Appends the text of a lab to `arrays`, and its row to the variable named `rows`.
function(add_lab path release rows)
  get_filename_component(name ${path} NAME_WLE)
  read_resolved(${path} text)
  string(HEX "${text}" hex)
  string(REGEX REPLACE "(................................)" "\\1\n" hex "${hex}")
  string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," hex "${hex}")
  string(MAKE_C_IDENTIFIER "text_of_${name}${release}" array)
  string(APPEND arrays "static const unsigned char ${array}[] = {\n${hex}};\n")
  string(APPEND ${rows} "{\"${name}\", ${array}, sizeof ${array}},\n")
  return(PROPAGATE arrays ${rows})
endfunction()

file(STRINGS ${COURSE}/course.txt names REGEX "^[^#]")
foreach(lab IN LISTS names)
  add_lab(${COURSE}/${lab}.scn "" course_rows)
endforeach()

file(GLOB kept RELATIVE ${EARLIER} ${EARLIER}/*/*.scn)
list(SORT kept COMPARE NATURAL ORDER DESCENDING)
foreach(lab IN LISTS kept)
  cmake_path(GET lab PARENT_PATH folder)
  add_lab(${EARLIER}/${lab} _${folder} earlier_rows)
endforeach()

file(WRITE ${OUT} "#include \"tools/command/lab/built_in_labs.h\"\n${arrays}"
  "const struct built_in_lab built_in_labs[] = {\n${course_rows}};\n"
  "const size_t built_in_lab_count = sizeof built_in_labs / sizeof built_in_labs[0];\n"
  "const struct built_in_lab earlier_labs[] = {\n${earlier_rows}{NULL, NULL, 0}};\n")
