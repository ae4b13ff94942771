cmake_minimum_required(VERSION 3.25)
project(wsfcsim VERSION 0.13.0 LANGUAGES C DESCRIPTION "Simulator and reference model of Windows failover clusters")

option(WSFCSIM_TESTS "Build all tests (needs Criterion); without it, ctest runs only the scenarios" OFF)
option(WSFCSIM_FUZZ "Build the fuzz entries for libFuzzer (needs clang)" OFF)
option(WSFCSIM_PGO "Optimise the model and the engine with a profile (gcc on Linux)" OFF)
option(WSFCSIM_QUICK_BUILD "Optimise fully only the code that users wait for; WSFCSIM_PGO overrides it" OFF)
set(WSFCSIM_UNOPTIMISED "" CACHE STRING "What a quick build leaves unoptimised: all, front-ends, or nothing; tools/wsfcsim sets it")
option(WSFCSIM_UNITS "Compile the sources of each folder as one unit, which is faster" OFF)

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
if(WIN32)
  set(CMAKE_C_EXTENSIONS ON) # Windows' own headers want gnu11
endif()
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
if(CMAKE_C_COMPILER_ID STREQUAL GNU)
  # Nobody replaces a function of ours in a running program: then the compiler may inline it.
  add_compile_options(-fno-semantic-interposition)
endif()
# Assertions stay on in every build: a wrong simulation is worth less than none.
set(CMAKE_C_FLAGS_RELEASE "-O2")
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

add_compile_options(-Wall -Wextra -Wpedantic -Wshadow)
include_directories(${PROJECT_SOURCE_DIR})

if(CMAKE_SYSTEM_PROCESSOR STREQUAL wasm32)
  include(packaging/web_engine.cmake)
  return()
endif()

if(WIN32)
  include(packaging/windows.cmake)
else()
  find_package(PkgConfig REQUIRED)
  if(APPLE) # Homebrew keeps its libedit and SQLite out of the search paths, because macOS has older ones
    execute_process(COMMAND brew --prefix OUTPUT_VARIABLE homebrew OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
    if(homebrew)
      list(APPEND CMAKE_PREFIX_PATH ${homebrew}/opt/libedit ${homebrew}/opt/sqlite ${homebrew})
    endif()
  endif()
  pkg_check_modules(SQLITE3 REQUIRED IMPORTED_TARGET sqlite3)
  pkg_check_modules(LIBUV REQUIRED IMPORTED_TARGET libuv)
  pkg_check_modules(PCRE2 REQUIRED IMPORTED_TARGET libpcre2-8)
  pkg_check_modules(LIBEDIT REQUIRED IMPORTED_TARGET libedit>=3.1) # Apple's 3.0 has no el_cursor()
  # What the program can do without is looked for again when it has been installed.
  foreach(prefix /usr ${homebrew})
    foreach(header jansson.h csv.h zip.h expat.h microhttpd.h gnutls/x509.h)
      file(GLOB optional_header CONFIGURE_DEPENDS ${prefix}/include/${header})
    endforeach()
  endforeach()
  pkg_check_modules(JANSSON IMPORTED_TARGET jansson)
  pkg_check_modules(MICROHTTPD libmicrohttpd>=0.9.71)
  pkg_check_modules(GNUTLS gnutls>=3.6)
  pkg_check_modules(LIBZIP IMPORTED_TARGET libzip)
  pkg_check_modules(EXPAT IMPORTED_TARGET expat)
endif()

# wsfcsim_library(NAME FOLDER [DEPENDENCY...]) defines the static library wsfcsim-NAME and its alias
# wsfcsim::NAME.  The prefix avoids clashes with the targets of a project that includes this one.
function(wsfcsim_library name folder)
  set(target wsfcsim-${name})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${folder}/*.c)
  add_library(${target} STATIC ${sources})
  add_library(wsfcsim::${name} ALIAS ${target})
  set_property(GLOBAL APPEND PROPERTY WSFCSIM_LIBRARIES ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  target_include_directories(${target} INTERFACE $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  target_compile_options(${target} PRIVATE -Wconversion)
  list(TRANSFORM ARGN PREPEND wsfcsim- OUTPUT_VARIABLE dependencies)
  target_link_libraries(${target} PUBLIC ${dependencies})
endfunction()

# In dependency order: a library includes headers only of those before it (tools/checks/check_layers.cmake).
wsfcsim_library(model model)
wsfcsim_library(engine sim/engine model)
wsfcsim_library(store sim/store engine)
target_link_libraries(wsfcsim-store PRIVATE PkgConfig::SQLITE3)
wsfcsim_library(pace sim/pace engine)
target_link_libraries(wsfcsim-pace PRIVATE PkgConfig::LIBUV)
target_compile_definitions(wsfcsim-pace PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
wsfcsim_library(requests sim/requests store pace)
wsfcsim_library(clusapi sim/clusapi requests)
wsfcsim_library(backends sim/backends clusapi)
target_link_libraries(wsfcsim-backends PRIVATE PkgConfig::LIBUV)
target_compile_definitions(wsfcsim-backends PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
wsfcsim_library(scenario sim/scenario backends)
include(tools/build/catalog_tables.cmake)
target_sources(wsfcsim-scenario PRIVATE ${catalog_tables})
# The results of a scenario are texts, so programs get sim/text with libwsfcsim-scenario.a.
file(GLOB text_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/text/*.c)
target_sources(wsfcsim-scenario PRIVATE ${text_sources})
set_source_files_properties(${text_sources} PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE) # for uv.h
target_link_libraries(wsfcsim-scenario PRIVATE PkgConfig::LIBUV PkgConfig::PCRE2 $<$<PLATFORM_ID:Darwin>:iconv>)
set_property(SOURCE sim/scenario/language/program_version.c APPEND PROPERTY COMPILE_DEFINITIONS
  WSFCSIM_VERSION="${PROJECT_VERSION}" WSFCSIM_RELEASE="${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR}")

# CSV files need libcsv, workbooks libzip and expat.  A build without them says so when it is asked to read one.
wsfcsim_library(tables sim/planning/tables scenario)
if(NOT WIN32) # packaging/windows.cmake sets these
  find_library(CSV_LIBRARY csv)
  find_path(CSV_INCLUDE csv.h)
endif()
get_target_property(table_sources wsfcsim-tables SOURCES)
if(CSV_LIBRARY AND CSV_INCLUDE)
  list(FILTER table_sources EXCLUDE REGEX "/no_sheets\\.c$")
  target_link_libraries(wsfcsim-tables PRIVATE ${CSV_LIBRARY})
  target_include_directories(wsfcsim-tables PRIVATE ${CSV_INCLUDE})
else()
  list(FILTER table_sources EXCLUDE REGEX "/sheet\\.c$")
endif()
if(LIBZIP_FOUND AND EXPAT_FOUND)
  list(FILTER table_sources EXCLUDE REGEX "/no_workbooks\\.c$")
  target_link_libraries(wsfcsim-tables PRIVATE PkgConfig::EXPAT)
  if(WIN32)
    target_link_libraries(wsfcsim-tables PRIVATE PkgConfig::LIBZIP)
  else() # see zip_library.h
    target_include_directories(wsfcsim-tables SYSTEM PRIVATE ${LIBZIP_INCLUDE_DIRS})
    target_compile_definitions(wsfcsim-tables PRIVATE WSFCSIM_LIBZIP_FOLDER="${LIBZIP_LIBDIR}")
  endif()
else()
  list(FILTER table_sources EXCLUDE REGEX "/sim/planning/tables/xlsx/")
endif()
set_target_properties(wsfcsim-tables PROPERTIES SOURCES "${table_sources}")
wsfcsim_library(calibrate sim/planning/calibrate tables)
if(NOT WIN32)
  target_link_libraries(wsfcsim-calibrate PRIVATE m)
endif()
wsfcsim_library(dashboard sim/training/dashboard scenario)
wsfcsim_library(labs sim/training/labs scenario)
wsfcsim_library(console sim/training/console labs)
include(tools/build/module_tables.cmake)
target_sources(wsfcsim-console PRIVATE ${module_tables})
if(NOT WIN32)
  target_link_libraries(wsfcsim-console PRIVATE m)
endif()
wsfcsim_library(explore sim/testing/explore scenario)
wsfcsim_library(verify sim/testing/verify scenario)
wsfcsim_library(whatif sim/planning/whatif scenario)
target_link_libraries(wsfcsim-whatif PRIVATE PkgConfig::SQLITE3)
if(NOT WIN32)
  target_link_libraries(wsfcsim-whatif PRIVATE m)
endif()

# `wsfcsim serve` and its clients.  Without jansson the program says that it cannot replay a journal.
wsfcsim_library(remote sim/testing/protocol labs)
wsfcsim_library(story sim/testing/story remote dashboard)
wsfcsim_library(server sim/testing/server story)
foreach(target wsfcsim-remote wsfcsim-server)
  target_link_libraries(${target} PRIVATE PkgConfig::LIBUV)
  target_compile_definitions(${target} PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
endforeach()
if(JANSSON_FOUND)
  target_link_libraries(wsfcsim-server PRIVATE PkgConfig::JANSSON)
  target_compile_definitions(wsfcsim-server PRIVATE WSFCSIM_JANSSON)
endif()

wsfcsim_library(http sim/testing/http server)
get_target_property(http_sources wsfcsim-http SOURCES)
if(MICROHTTPD_FOUND AND JANSSON_FOUND)
  list(FILTER http_sources EXCLUDE REGEX "/no_http\\.c$")
  target_link_libraries(wsfcsim-http PRIVATE PkgConfig::JANSSON PkgConfig::LIBUV)
  target_include_directories(wsfcsim-http SYSTEM PRIVATE ${MICROHTTPD_INCLUDE_DIRS})
  target_compile_definitions(wsfcsim-http PRIVATE WSFCSIM_MICROHTTPD_FOLDER="${MICROHTTPD_LIBDIR}") # see http_library.h
  target_compile_definitions(wsfcsim-http PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
else()
  list(FILTER http_sources EXCLUDE REGEX "/http_(library|listener|request|translation)\\.c$")
endif()
set_target_properties(wsfcsim-http PROPERTIES SOURCES "${http_sources}")

include(packaging/clusapi_library.cmake)

file(GLOB_RECURSE command_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tools/command/*.c)
if(WIN32)
  list(FILTER command_sources EXCLUDE REGEX "/line_editor\\.c$")
  list(APPEND command_sources ${wsfcsim_manifest}) # arguments and names of files are UTF-8
else()
  list(FILTER command_sources EXCLUDE REGEX "/plain_line_editor\\.c$")
endif()
add_executable(wsfcsim ${command_sources})
target_compile_definitions(wsfcsim PRIVATE WSFCSIM_VERSION="${PROJECT_VERSION}")
target_compile_definitions(wsfcsim PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
# Which scenario sends which control code, for `wsfcsim conformance`.
file(GLOB scenario_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*/*.scn)
set(generated ${PROJECT_BINARY_DIR}/generated)
file(MAKE_DIRECTORY ${generated}/tools/command)
add_custom_command(OUTPUT ${generated}/tools/command/scenario_of_code.def
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DOUT=${generated}/tools/command/scenario_of_code.def -P ${PROJECT_SOURCE_DIR}/tools/build/scenarios_of_codes.cmake
  DEPENDS tools/build/scenarios_of_codes.cmake ${scenario_files} VERBATIM)
target_sources(wsfcsim PRIVATE ${generated}/tools/command/scenario_of_code.def)
# The course of `wsfcsim lab`, and the earlier versions of its labs.
file(GLOB earlier_labs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tools/command/lab/earlier/*/*)
add_custom_command(OUTPUT ${generated}/tools/command/built_in_labs.c
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DTEXTS=${PROJECT_BINARY_DIR}/released_labs -DOUT=${generated}/tools/command/built_in_labs.c -P ${PROJECT_SOURCE_DIR}/tools/build/built_in_labs.cmake
  DEPENDS tools/build/built_in_labs.cmake tools/build/c_string.cmake scenarios/labs/course.txt ${scenario_files} ${earlier_labs} VERBATIM)
target_sources(wsfcsim PRIVATE ${generated}/tools/command/built_in_labs.c)
target_link_libraries(wsfcsim PRIVATE wsfcsim-console wsfcsim-labs)
# The report page of studies; its pictures are drawn by Vega, which is looked for again, too.
set(WSFCSIM_VEGA "" CACHE PATH "Folder with vega.min.js of npm's package vega, or Debian's libjs-vega")
file(GLOB vega CONFIGURE_DEPENDS /usr/share/javascript/vega/vega-view.min.js)
if(WSFCSIM_VEGA)
  set(vega ${WSFCSIM_VEGA})
elseif(vega)
  cmake_path(GET vega PARENT_PATH vega)
endif()
file(GLOB page_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tools/command/whatif/study_page/*)
add_custom_command(OUTPUT ${generated}/tools/command/study_page.c
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DVEGA=${vega} -DOUT=${generated}/tools/command/study_page.c -P ${PROJECT_SOURCE_DIR}/tools/build/study_page.cmake
  DEPENDS tools/build/study_page.cmake tools/build/c_string.cmake sim/planning/planner/report.css ${page_files} VERBATIM)
target_sources(wsfcsim PRIVATE ${generated}/tools/command/study_page.c)
target_link_libraries(wsfcsim PRIVATE wsfcsim-calibrate wsfcsim-dashboard wsfcsim-explore wsfcsim-verify wsfcsim-whatif PkgConfig::LIBUV PkgConfig::SQLITE3)
if(NOT WIN32)
  target_link_libraries(wsfcsim PRIVATE PkgConfig::LIBEDIT)
endif()

# Planners' files as scenarios; without jansson the program says so when it is asked to read JSON.
wsfcsim_library(estate sim/planning/import tables)
if(JANSSON_FOUND)
  target_compile_definitions(wsfcsim PRIVATE WSFCSIM_JANSSON)
  foreach(reader wsfcsim-estate wsfcsim-tables)
    target_link_libraries(${reader} PRIVATE PkgConfig::JANSSON)
    target_compile_definitions(${reader} PRIVATE WSFCSIM_JANSSON)
  endforeach()
endif()
wsfcsim_library(planner sim/planning/planner estate whatif)
include(tools/build/report_style.cmake)
target_sources(wsfcsim-planner PRIVATE ${report_style})
wsfcsim_library(rehearsal sim/testing/rehearsal whatif)
target_link_libraries(wsfcsim PRIVATE wsfcsim-planner wsfcsim-rehearsal wsfcsim-http)

# Without its libraries, `wsfcsim winrm` says what the build lacks.
if(CMAKE_SYSTEM_NAME STREQUAL Linux AND MICROHTTPD_FOUND AND JANSSON_FOUND AND GNUTLS_FOUND AND EXPAT_FOUND)
  wsfcsim_library(winrm sim/testing/winrm http)
  target_link_libraries(wsfcsim-winrm PRIVATE PkgConfig::EXPAT PkgConfig::LIBUV)
  target_include_directories(wsfcsim-winrm SYSTEM PRIVATE ${MICROHTTPD_INCLUDE_DIRS} ${GNUTLS_INCLUDE_DIRS})
  target_compile_definitions(wsfcsim-winrm PRIVATE _GNU_SOURCE WSFCSIM_GNUTLS_FOLDER="${GNUTLS_LIBDIR}") # see tls_library.h
  target_link_libraries(wsfcsim PRIVATE wsfcsim-winrm)
  set_property(SOURCE tools/command/remote/winrm_command.c tools/command/remote/winrm_files.c APPEND PROPERTY COMPILE_DEFINITIONS WSFCSIM_WINRM)
endif()

set(wsfcsim_installed_libraries model engine store pace requests clusapi backends scenario)
list(TRANSFORM wsfcsim_installed_libraries PREPEND wsfcsim-)
include(tools/build/optimisation.cmake)
include(tools/build/units.cmake)

if(NOT PROJECT_IS_TOP_LEVEL)
  return() # another project's add_subdirectory or FetchContent: it installs and tests its own
endif()
if(NOT WIN32)
  include(packaging/install.cmake)
endif()

enable_testing()
if(WSFCSIM_TESTS)
  add_subdirectory(tests)
else() # the scenarios need nothing but the program
  add_test(NAME scenarios COMMAND wsfcsim run scenarios WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
endif()
if(WSFCSIM_FUZZ)
  add_subdirectory(tests/fuzz)
endif()
wsfcsim_add_programs_target()
