# cpack runs this first.  It would otherwise miss its own tools only after the build.
cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH root)
if(CPACK_GENERATOR STREQUAL "DEB")
  execute_process(COMMAND sh -c [[root=$0 && . "$root/tools/build/prerequisites.sh" && need package]] "${root}"
    COMMAND_ERROR_IS_FATAL ANY)
endif()
