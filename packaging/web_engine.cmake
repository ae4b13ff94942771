# The preset `web`: engine.wasm, the simulator of the lab page, and planner.wasm (sim/browser/README.md).
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)
add_compile_definitions(WSFCSIM_VERSION="${PROJECT_VERSION}" WSFCSIM_RELEASE="${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR}")
# Inlining across files makes up for WebAssembly's slow calls.
add_compile_options(-Wconversion -flto -msign-ext)
# The stack comes first, so that an overflow traps instead of overwriting data.
add_link_options(-flto -mexec-model=reactor LINKER:--stack-first,-z,stack-size=2097152,--strip-all,--wrap=calloc)
set(CMAKE_EXECUTABLE_SUFFIX_C .wasm)

# wsfcsim_sources(VARIABLE FOLDER...).  What runs once for a line or a file is kept small.
function(wsfcsim_sources variable)
  list(TRANSFORM ARGN REPLACE ".+" "${PROJECT_SOURCE_DIR}/\\0/*.c" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE found CONFIGURE_DEPENDS ${patterns})
  set(${variable} ${found} PARENT_SCOPE)
  list(FILTER found INCLUDE REGEX "/sim/(scenario/(cmdlets|commands|real_cluster)|training/(console|labs)|browser|planning/(import|planner))/")
  set_source_files_properties(${found} PROPERTIES COMPILE_OPTIONS -Os)
endfunction()

wsfcsim_sources(sources model sim/engine sim/requests sim/clusapi sim/scenario sim/text sim/browser/wasm)
# sim/browser/wasm takes the place of what needs a file system.
list(FILTER sources EXCLUDE REGEX "/sim/text/(file_identity|numbered_backup|output_file|output_guard|shared_library|used_files|whole_file)\\.c$")
list(FILTER sources EXCLUDE REGEX "/sim/browser/wasm/exports\\.c$")
include(tools/build/catalog_tables.cmake)
add_library(simulator OBJECT ${sources} ${catalog_tables} sim/backends/sim_backend.c)
set(pcre2 ${PROJECT_SOURCE_DIR}/build/web-pcre2) # tools/build_web builds it first
target_include_directories(simulator SYSTEM PRIVATE ${pcre2}/include)
target_link_libraries(simulator PUBLIC ${pcre2}/lib/libpcre2-8.a)

wsfcsim_sources(sources sim/training/console sim/training/dashboard sim/training/labs sim/browser)
list(FILTER sources EXCLUDE REGEX "/sim/browser/(wasm|planner)/")
include(tools/build/module_tables.cmake)
# The page grades a class with the sources of `wsfcsim lab grade`, and reads files as the planner does.
file(GLOB grader CONFIGURE_DEPENDS tools/page_grader/*.c tools/command/lab/class_*.c)
list(APPEND grader tools/command/lab/lab_course.c tools/command/common/path_names.c sim/browser/planner/page_files.c)
set_source_files_properties(${grader} PROPERTIES COMPILE_OPTIONS -Os COMPILE_DEFINITIONS _GNU_SOURCE)
add_executable(engine ${sources} ${module_tables} ${grader} sim/text/whole_file.c sim/browser/wasm/exports.c)
target_link_options(engine PRIVATE LINKER:--wrap=fopen)
target_link_libraries(engine PRIVATE simulator)

# tools/build_web --planner builds it, after web_libraries.sh.
set(libraries ${PROJECT_SOURCE_DIR}/build/web-libraries)
include(tools/build/report_style.cmake)
wsfcsim_sources(sources sim/planning/tables sim/planning/import sim/planning/whatif sim/planning/planner sim/browser/planner)
list(FILTER sources EXCLUDE REGEX "/(no_sheets|no_workbooks|results_database|shard)\\.c$")
add_executable(planner EXCLUDE_FROM_ALL ${sources} sim/text/whole_file.c ${report_style})
target_compile_definitions(planner PRIVATE WSFCSIM_JANSSON _GNU_SOURCE) # for fopencookie()
target_include_directories(planner SYSTEM PRIVATE ${libraries}/include)
target_link_libraries(planner PRIVATE simulator)
foreach(name jansson expat zip z)
  target_link_libraries(planner PRIVATE ${libraries}/lib/lib${name}.a)
endforeach()
# libcsv is a module of its own (libcsv_module.sh).  sim/browser/planner has the wrappers.
target_link_options(planner PRIVATE LINKER:--export-table,--allow-undefined-file=${libraries}/lib/libcsv.imports
  LINKER:--wrap=fopen,--wrap=world_create,--wrap=scenario_execute)
