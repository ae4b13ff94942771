# Writes the report page of studies as C arrays, with Vega in it.
# Usage: cmake -DROOT=source -DVEGA=folder -DOUT=page.c -P study_page.cmake
#   VEGA: Debian's /usr/share/javascript/vega, or the folder with vega.min.js of npm's package vega;
#   empty: the page has tables only
cmake_minimum_required(VERSION 3.25)
include(${CMAKE_CURRENT_LIST_DIR}/c_string.cmake)
set(source ${ROOT}/tools/command/whatif/study_page)

# What the pictures use, in the order in which one needs the other.
set(parts util time format loader statistics expression event-selector canvas scale dataflow
  scenegraph selection functions runtime view parser transforms view-transforms encode)

function(add_text text)
  set(page "${page}${text}" PARENT_SCOPE)
endfunction()

function(add_file path)
  file(READ "${path}" text)
  set(page "${page}${text}" PARENT_SCOPE)
endfunction()

function(write_array name text)
  c_string("${text}" literal)
  file(APPEND ${OUT} "const unsigned char ${name}[] =\n${literal};\nconst size_t ${name}_size = sizeof ${name} - 1;\n")
endfunction()

file(WRITE ${OUT} "#include \"tools/command/whatif/study_page.h\"\n${allow_long_strings}")

set(page "")
add_file(${source}/page.html)
file(READ ${ROOT}/sim/planning/planner/report.css style)
string(REPLACE "@report_style@" "${style}" page "${page}")
if(EXISTS "${VEGA}/vega.min.js")
  set(names vega)
  set(files ${VEGA}/vega.min.js)
elseif(VEGA)
  foreach(part IN LISTS parts)
    list(APPEND files ${VEGA}/vega-${part}.min.js)
  endforeach()
  list(TRANSFORM parts PREPEND "vega-" OUTPUT_VARIABLE names)
  list(TRANSFORM names REPLACE "selection$" "selections") # as the others call it
endif()
if(files)
  list(JOIN names "', '" names)
  # Minimal systems have no /usr/share/doc, so the notices must not depend on an installed file.
  # The installed package's own notice follows if there is one: npm's, or else Debian's.
  add_text("<!--\n")
  add_file(${source}/notices.txt)
  foreach(licence "${VEGA}/../LICENSE" "${VEGA}/../../doc/libjs-vega/copyright")
    if(EXISTS "${licence}")
      add_text("\n")
      add_file("${licence}")
      break()
    endif()
  endforeach()
  add_text("-->\n")
  add_text("<script>\nconst vegaModules = ['${names}'];\n")
  add_file(${source}/modules.js)
  add_text("</script>\n")
  foreach(file IN LISTS files)
    add_text("<script>")
    add_file(${file})
    add_text("</script>\n")
  endforeach()
  add_text("<script>\n")
  add_file(${source}/vega.js)
  add_text("</script>\n")
else()
  add_text("<script>const vegaModules = null;</script>\n")
endif()
add_text("<script id=\"study\" type=\"application/json\">")
write_array(study_page_head "${page}")

set(page "")
add_text("</script>\n<script>\n")
foreach(script common pictures main)
  add_file(${source}/${script}.js)
endforeach()
add_text("</script>\n</html>\n")
write_array(study_page_tail "${page}")
