# The libraries for programs written for ClusAPI: libclusapi.so and libresutils.so, clusapi.dll and
# resutils.dll on Windows.  They export the names they are given, and nothing else.

# exported_names(VARIABLE FILE PATTERN): the first part of PATTERN in every line of FILE that has it.
function(exported_names variable file pattern)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(STRINGS ${file} rows REGEX "${pattern}")
  set(names ${${variable}})
  foreach(row IN LISTS rows)
    string(REGEX MATCH "${pattern}" found "${row}")
    list(APPEND names ${CMAKE_MATCH_1})
  endforeach()
  set(${variable} ${names} PARENT_SCOPE)
endfunction()

# On Linux each name has a version: the first, or the second for those in NAME_second_version.
# A program finds a function only under the version that it was linked with.
function(windows_named_library target name folder)
  file(GLOB sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${folder}/*.c)
  add_library(${target} SHARED ${sources})
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name} VERSION ${PROJECT_VERSION} SOVERSION 0)
  if(WIN32)
    set(exports ${PROJECT_BINARY_DIR}/${name}.def)
    list(JOIN ARGN "\n  " names)
    file(CONFIGURE OUTPUT ${exports} CONTENT "LIBRARY ${name}.dll\nEXPORTS\n  ${names}\n" @ONLY)
    target_sources(${target} PRIVATE ${exports})
    set_target_properties(${target} PROPERTIES PREFIX "" IMPORT_PREFIX "lib")
  elseif(APPLE) # its linker has no version scripts
    set(exports ${PROJECT_BINARY_DIR}/${name}.exports)
    list(JOIN ARGN "\n_" names)
    file(CONFIGURE OUTPUT ${exports} CONTENT "_${names}\n" @ONLY)
    target_link_options(${target} PRIVATE -Wl,-exported_symbols_list,${exports})
  else()
    set(exports ${PROJECT_BINARY_DIR}/${name}.map)
    string(TOUPPER ${name} version)
    string(MAKE_C_IDENTIFIER ${version} version)
    set(second "")
    if(${name}_second_version)
      list(JOIN ${name}_second_version ";\n  " names)
      list(REMOVE_ITEM ARGN ${${name}_second_version})
      set(second "${version}_2 {\nglobal:\n  ${names};\n} ${version}_1;\n")
    endif()
    list(JOIN ARGN ";\n  " names)
    file(CONFIGURE OUTPUT ${exports} CONTENT "${version}_1 {\nglobal:\n  ${names};\nlocal:\n  *;\n};\n${second}" @ONLY)
    target_link_options(${target} PRIVATE -Wl,--version-script=${exports})
  endif()
  set_target_properties(${target} PROPERTIES LINK_DEPENDS ${exports})
  target_compile_options(${target} PRIVATE -Wconversion)
endfunction()

set(clusapi_names WsfcsimVersion WsfcsimStart WsfcsimComputerName WsfcsimCommand WsfcsimOpen WsfcsimFree
  WsfcsimWriteValidationReport WsfcsimIsAttached WsfcsimDriveClock WsfcsimActForModules WsfcsimGaps WsfcsimNoteGap
  WsfcsimFailTestsWith WsfcsimFindPlacesWith WsfcsimJudgeGapsBy WsfcsimObserveCalls WsfcsimCommandEx WsfcsimRefusesProgram
  WsfcsimRun WsfcsimReason WsfcsimCreateEventPort WsfcsimFailCalls WsfcsimCallCount WsfcsimWatchCommand
  WsfcsimTickCount WsfcsimClockLead WsfcsimJumpToEvent)
set(resutils_names "")
list(APPEND clusapi_names WsfcsimIsSimulated)
if(NOT WIN32)
  list(APPEND clusapi_names GetLastError SetLastError) # kernel32's on Windows
  list(APPEND resutils_names LocalFree)
endif()
set(unmodelled "^UNMODELLED\\(([A-Za-z0-9_]+)")
exported_names(clusapi_names ${PROJECT_SOURCE_DIR}/sim/clusapi/clusapi_functions.def "^FUNCTION\\([A-Z]+, [A-Z_]+, ([A-Za-z0-9_]+)")
exported_names(clusapi_names ${PROJECT_SOURCE_DIR}/sim/testing/library/functions_with_reasons.def "^WITH_REASON\\([A-Z_]+, ([A-Za-z0-9_]+)")
exported_names(clusapi_names ${PROJECT_SOURCE_DIR}/sim/testing/library/unmodelled_functions.def ${unmodelled})
foreach(source property_finding property_table parameter_block stored_parameters stored_values environment_texts resource_comparing
    table_properties provider_finding)
  exported_names(resutils_names ${PROJECT_SOURCE_DIR}/sim/testing/resutils/${source}.c "^[A-Za-z]+ WINAPI (ResUtil[A-Za-z]+)")
endforeach()
exported_names(resutils_names ${PROJECT_SOURCE_DIR}/sim/testing/resutils/unmodelled_utilities.def ${unmodelled})
set(clusapi_second_version CreateCluster)
windows_named_library(libclusapi clusapi sim/testing/library ${clusapi_names})
target_compile_definitions(libclusapi PRIVATE _GNU_SOURCE WSFCSIM_VERSION="wsfcsim ${PROJECT_VERSION}") # uv.h wants POSIX types
target_link_libraries(libclusapi PRIVATE wsfcsim-story wsfcsim-labs PkgConfig::LIBUV)
exported_names(resutils_names ${PROJECT_SOURCE_DIR}/sim/testing/resutils/shared_volume_paths.c "^[A-Z]+ WINAPI (Cluster[A-Za-z]+)")
exported_names(resutils_names ${PROJECT_SOURCE_DIR}/sim/testing/resutils/worker_threads.c "^[A-Za-z ]+ (ClusWorker[A-Za-z]+)")
windows_named_library(libresutils resutils sim/testing/resutils ${resutils_names})
target_link_libraries(libresutils PRIVATE wsfcsim-model libclusapi)
set_target_properties(libresutils PROPERTIES BUILD_RPATH_USE_ORIGIN ON)
add_custom_target(clusapi-libraries) # all that a client may load
add_dependencies(clusapi-libraries libresutils)

# wsfcsim-real has the functions of wsfcsim.h for a test on a real cluster.  It does not link ClusAPI, but finds the
# one of the process.  Its names have a version of their own, so they never replace those that libresutils calls.
exported_names(real_names ${PROJECT_SOURCE_DIR}/sim/testing/library/wsfcsim.h "^[A-Za-z][A-Za-z *]+WINAPI (Wsfcsim[A-Za-z0-9]+)")
windows_named_library(wsfcsim-real wsfcsim-real sim/testing/real_library ${real_names})
target_compile_definitions(wsfcsim-real PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
target_link_libraries(wsfcsim-real PRIVATE wsfcsim-scenario PkgConfig::LIBUV)
if(NOT WIN32) # libclusapi plays the real cluster.  It must come second, and stay even if the program never calls it.
  target_link_libraries(wsfcsim-real INTERFACE libclusapi libresutils)
  if(NOT APPLE)
    set(keep_libraries -Wl,--no-as-needed)
    target_link_options(wsfcsim-real INTERFACE ${keep_libraries})
  endif()
endif()

# The process in which `wsfcsim serve --resource-dll` runs the resource DLLs of a node.
file(GLOB sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/testing/resource_host/*.c)
add_executable(wsfcsim-resource-host ${sources} ${wsfcsim_manifest})
target_compile_definitions(wsfcsim-resource-host PRIVATE _GNU_SOURCE) # uv.h wants POSIX types
target_compile_options(wsfcsim-resource-host PRIVATE -Wconversion)
target_link_libraries(wsfcsim-resource-host PRIVATE wsfcsim-remote libresutils libclusapi PkgConfig::LIBUV)
if(NOT WIN32 AND NOT APPLE) # see sim/testing/resutils/waitable_handles.h
  foreach(user libresutils wsfcsim-resource-host)
    add_library(${user}-threads OBJECT ${PROJECT_SOURCE_DIR}/sim/testing/windows_shim/system_threads.c)
    target_compile_options(${user}-threads PRIVATE -fshort-wchar -fvisibility=hidden -U_FORTIFY_SOURCE)
    target_compile_definitions(${user}-threads PRIVATE _GNU_SOURCE)
    target_sources(${user} PRIVATE $<TARGET_OBJECTS:${user}-threads>)
    target_link_options(${user} PRIVATE -pthread)
  endforeach()
endif()

# The names of dll_names.cmake lead to empty stub libraries, which load the real ones.  A stub has no soname, so
# ldconfig lists every link to it.  The folder "dlls" has only these names, for the search path of any program.
if(NOT WIN32 AND NOT APPLE)
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/clusapi_dll.c CONTENT "typedef int nothing;\n" @ONLY)
  foreach(name clusapi resutils)
    add_library(${name}-dll MODULE ${PROJECT_BINARY_DIR}/clusapi_dll.c)
    set_target_properties(${name}-dll PROPERTIES OUTPUT_NAME ${name}-stub PREFIX ""
      LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/dlls)
    target_link_options(${name}-dll PRIVATE -Wl,--no-as-needed)
    target_link_libraries(${name}-dll PRIVATE lib${name})
    add_dependencies(clusapi-libraries ${name}-dll)
  endforeach()
  include(${CMAKE_CURRENT_LIST_DIR}/dll_names.cmake)
  wsfcsim_link_dll_names(${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/dlls)
  wsfcsim_link_dll_names(${PROJECT_BINARY_DIR}/dlls ${PROJECT_BINARY_DIR}/dlls)
endif()

# What their users include: <clusapi.h>, <resapi.h>, <wsfcsim.h>.
foreach(header clusapi:sim/clusapi/sdk/clusapi.h resapi:sim/testing/resutils/resapi.h wsfcsim:sim/testing/library/wsfcsim.h)
  string(REGEX MATCH "([a-z]+):(.*)" parts ${header})
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/${CMAKE_MATCH_1}.h CONTENT
    "/* ClusAPI on a simulated cluster: wsfcsim ${PROJECT_VERSION}. */\n#include \"${CMAKE_MATCH_2}\"\n" @ONLY)
endforeach()

# <windows.h> and what else sources for Windows include, as they spell it, in a folder of its own; and
# the library that goes with it.  On Windows they have their own; macOS has no functions for a
# wchar_t of 16 bits, and its headers forbid others.
if(NOT WIN32 AND NOT APPLE)
  file(GLOB sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/testing/windows_shim/*.c)
  add_library(clusapi-win32 STATIC ${sources})
  target_compile_options(clusapi-win32 PRIVATE -fshort-wchar -fvisibility=hidden -U_FORTIFY_SOURCE -Wconversion)
  target_compile_definitions(clusapi-win32 PRIVATE _GNU_SOURCE)
  target_link_libraries(clusapi-win32 PUBLIC libclusapi libresutils -pthread)
  set(win32_flags -fshort-wchar -U_FORTIFY_SOURCE)
  target_compile_options(clusapi-win32 INTERFACE ${win32_flags})
  target_compile_definitions(clusapi-win32 INTERFACE UNICODE _UNICODE)
  foreach(header windows.h:testing/windows_shim/windows.h Windows.h:testing/windows_shim/windows.h winerror.h:testing/windows_shim/winerror.h tchar.h:testing/windows_shim/tchar.h
      winbase.h:testing/windows_shim/windows.h winnt.h:testing/windows_shim/windows.h windef.h:testing/windows_shim/windef.h stringapiset.h:testing/windows_shim/stringapiset.h winreg.h:testing/windows_shim/windows.h sal.h:testing/windows_shim/sal.h
      conio.h:testing/windows_shim/conio.h io.h:testing/windows_shim/conio.h process.h:testing/windows_shim/windows.h synchapi.h:testing/windows_shim/synchapi.h
      sysinfoapi.h:testing/windows_shim/sysinfoapi.h libloaderapi.h:testing/windows_shim/libloaderapi.h
      strsafe.h:testing/windows_shim/strsafe.h StrSafe.h:testing/windows_shim/strsafe.h ClusApi.h:clusapi/sdk/clusapi.h ClusAPI.h:clusapi/sdk/clusapi.h
      ResApi.h:testing/resutils/resapi.h)
    string(REGEX MATCH "(.*):(.*)" parts ${header})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/include/win32/${CMAKE_MATCH_1} CONTENT
      "#ifdef _WIN32\n#include_next <${CMAKE_MATCH_1}>\n#else\n#include \"sim/${CMAKE_MATCH_2}\"\n#endif\n" @ONLY)
  endforeach()
  foreach(header inttypes.h wchar.h)
    configure_file(${CMAKE_CURRENT_LIST_DIR}/win32_${header} ${PROJECT_BINARY_DIR}/include/win32/${header} COPYONLY)
  endforeach()
endif()

# What find_package(clusapi) calls them, for projects that build this one with their own.
foreach(library clusapi:libclusapi resutils:libresutils real:wsfcsim-real win32:clusapi-win32)
  string(REGEX MATCH "(.*):(.*)" parts ${library})
  if(TARGET ${CMAKE_MATCH_2})
    add_library(clusapi::${CMAKE_MATCH_1} ALIAS ${CMAKE_MATCH_2})
  endif()
endforeach()
foreach(library libclusapi libresutils wsfcsim-real)
  target_include_directories(${library} INTERFACE
    $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include> $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
endforeach()
if(TARGET clusapi-win32)
  target_include_directories(clusapi-win32 BEFORE INTERFACE $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/include/win32>)
endif()
