# How far a Release build is optimised (docs/development/contributing.md).  Sets wsfcsim_build to "quick", "profiled",
# or the build type.
set(wsfcsim_build ${CMAKE_BUILD_TYPE})

if(WSFCSIM_PGO AND CMAKE_C_COMPILER_ID STREQUAL GNU AND LINUX AND NOT CMAKE_CROSSCOMPILING)
  set(wsfcsim_build profiled)
  set(profiled ${PROJECT_BINARY_DIR}/profiled)
  # The static libraries keep one object for each source, so that a program links only what it calls.
  set(profiled_objects "")
  foreach(library wsfcsim-model wsfcsim-engine)
    get_target_property(objects ${library} SOURCES)
    string(REPLACE ${PROJECT_SOURCE_DIR}/ ${profiled}/parts/ objects "${objects}")
    list(TRANSFORM objects APPEND .o)
    set_target_properties(${library} PROPERTIES SOURCES "${objects}" LINKER_LANGUAGE C)
    list(APPEND profiled_objects ${objects})
  endforeach()
  file(GLOB_RECURSE profiled_inputs CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/model/* ${PROJECT_SOURCE_DIR}/sim/engine/*)
  separate_arguments(given_flags UNIX_COMMAND "${CMAKE_C_FLAGS}")
  add_custom_command(OUTPUT ${profiled}/simulation.o ${profiled_objects}
    COMMAND sh ${PROJECT_SOURCE_DIR}/tools/build/profiled_simulation.sh ${PROJECT_SOURCE_DIR} ${profiled} ${CMAKE_C_COMPILER} ${given_flags}
    DEPENDS ${profiled_inputs} tools/build/profiled_simulation.sh tools/build/profile_training.c
    COMMENT "Optimising the model and the engine with a profile" VERBATIM)
  target_sources(wsfcsim PRIVATE ${profiled}/simulation.o)
  target_sources(libclusapi PRIVATE ${profiled}/simulation.o)
elseif(WSFCSIM_QUICK_BUILD AND NOT WSFCSIM_PGO AND CMAKE_BUILD_TYPE STREQUAL Release)
  set(wsfcsim_build quick)
  set(CMAKE_C_FLAGS_RELEASE -Og) # it compiles in half the time of -O2
  # tools/wsfcsim goes from "all" to "front-ends", which compiles only the libraries below again.
  if(WSFCSIM_UNOPTIMISED)
    set(CMAKE_C_FLAGS_RELEASE -O0)
  endif()
  if(NOT WSFCSIM_UNOPTIMISED STREQUAL all)
    foreach(library model engine) # simulations spend nearly all their time here
      target_compile_options(wsfcsim-${library} PRIVATE -O2)
    endforeach()
    # Databases, ClusAPI calls, imports, fits, searches and studies.
    foreach(library store requests clusapi tables calibrate explore whatif)
      target_compile_options(wsfcsim-${library} PRIVATE -O1)
    endforeach()
  endif()
else()
  foreach(library model engine)
    target_compile_options(wsfcsim-${library} PRIVATE $<$<CONFIG:Release>:-O3>)
  endforeach()
endif()

set_property(SOURCE tools/command/bench/bench_command.c APPEND PROPERTY COMPILE_DEFINITIONS WSFCSIM_BUILD="${wsfcsim_build}")
