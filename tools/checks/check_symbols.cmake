# Who calls whom: each floor of the model only its own and the ones below it, the engine the model and
# memory besides.  No clock, no file, no environment, no locale.  The linker's own view, of optimised
# objects: those of a build, or else compiled by every compiler there is.
# Usage: cmake -DROOT=source (-DBUILT=build -DCOMPILERS=its-compiler | -DWORK=scratch) -P check_symbols.cmake
cmake_minimum_required(VERSION 3.25)
# With _FORTIFY_SOURCE, which Ubuntu turns on, the compiler calls __memcpy_chk for memcpy.
set(everyone "__mem(cpy|set|move)_chk|mem(cpy|set|cmp|move|chr)|bcmp|str(len|cmp|ncmp|chr|str)|__assert_fail|abort|__stack_chk_fail|_GLOBAL_OFFSET_TABLE_")

# The floors from the lowest up: folders, and what they may call of the outside.
set(floors
  "model/state@${everyone}"
  "model/properties@${everyone}"
  "model/quorum@${everyone}"
  "model/nodes,model/groups,model/resources,model/machines,model/hardware,model/placement,model/storage,model/updating@${everyone}"
  "model/control@${everyone}"
  "model/reports@${everyone}"
  "model,model/views@${everyone}"
  "sim/engine@${everyone}|malloc|calloc|realloc|free|madvise|__aarch64_swp1_acq")
set(checked "")
set(problems "")

# The symbols of a floor's objects that nm lists with one of the letters, each as "object: symbol".
function(symbols variable letters)
  execute_process(COMMAND nm --print-file-name --format=posix ${ARGN} OUTPUT_VARIABLE lines COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCHALL "[^/\n]+\\.o: [A-Za-z_][A-Za-z0-9_]* [${letters}] " found "${lines}")
  list(TRANSFORM found REPLACE " [${letters}] $" "")
  set(${variable} "${found}" PARENT_SCOPE)
endfunction()

if(NOT COMPILERS)
  set(COMPILERS gcc clang)
endif()
foreach(compiler IN LISTS COMPILERS)
  find_program(${compiler}_path ${compiler})
  if(NOT ${compiler}_path)
    continue()
  endif()
  list(APPEND checked ${compiler})
  set(defined "")
  foreach(floor IN LISTS floors)
    string(REGEX MATCH "^([^@]+)@(.+)$" parts "${floor}")
    string(REPLACE "," ";" folders "${CMAKE_MATCH_1}")
    set(may "${CMAKE_MATCH_2}")
    list(TRANSFORM folders REPLACE "(.+)" "${ROOT}/\\1/*.c" OUTPUT_VARIABLE patterns)
    file(GLOB sources ${patterns})
    if(NOT sources)
      continue()
    endif()
    list(GET folders 0 objects)
    set(objects "${WORK}/symbols-${compiler}/${objects}")
    if(BUILT)
      set(library model)
      if(floor MATCHES "^sim/engine")
        set(library engine)
      endif()
      load_cache(${BUILT} READ_WITH_PREFIX "" WSFCSIM_UNITS)
      if(WSFCSIM_UNITS)
        string(APPEND library -parts)
      endif()
      list(TRANSFORM sources REPLACE "^${ROOT}/(.+)" "${BUILT}/CMakeFiles/wsfcsim-${library}.dir/\\1.o" OUTPUT_VARIABLE objects)
    else()
      file(REMOVE_RECURSE "${objects}")
      file(MAKE_DIRECTORY "${objects}")
      execute_process(COMMAND ${${compiler}_path} -std=c11 -O1 -I${ROOT} -c ${sources}
        WORKING_DIRECTORY "${objects}" COMMAND_ERROR_IS_FATAL ANY)
      file(GLOB objects "${objects}/*.o")
    endif()
    symbols(own "TDBRVC" ${objects})
    list(TRANSFORM own REPLACE "^.*: " "")
    list(APPEND defined ${own})
    foreach(symbol IN LISTS own) # a variable each: searching the list for every call is slow
      set(${compiler}_defines_${symbol} TRUE)
    endforeach()
    symbols(called "U" ${objects})
    foreach(call IN LISTS called)
      string(REGEX REPLACE "^.*: " "" symbol "${call}")
      if(NOT ${compiler}_defines_${symbol} AND NOT symbol MATCHES "^(${may})$")
        list(APPEND problems "${folders} (${compiler}): ${call}")
      endif()
    endforeach()
  endforeach()
endforeach()

if(problems)
  list(JOIN problems "\n  " text)
  message(FATAL_ERROR "calls to a floor above, or to the outside:\n  ${text}")
endif()
if(NOT checked OR NOT defined)
  message(FATAL_ERROR "no compiler to check with, or nothing to check")
endif()
message(STATUS "symbols: nothing of the model calls upwards, and nothing of it or the engine calls out (${checked})")
