# cpack runs this in a quick build before it installs.  The package is made from the preset `profiled`,
# which gets the settings of the quick build (install.cmake).
cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH root)
set(ENV{CC} "${CPACK_WSFCSIM_COMPILER}")
execute_process(COMMAND "${CMAKE_COMMAND}" --preset profiled ${CPACK_WSFCSIM_SETTINGS}
  WORKING_DIRECTORY "${root}" OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND "${CMAKE_COMMAND}" --build --preset profiled
  WORKING_DIRECTORY "${root}" COMMAND_ERROR_IS_FATAL ANY)
