if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT has_sanitizers) # they do not support dlmopen()
  add_executable(own_database library/own_database.c)
  target_compile_definitions(own_database PRIVATE _GNU_SOURCE)
  target_link_libraries(own_database PRIVATE libclusapi PkgConfig::SQLITE3 ${CMAKE_DL_LIBS})
  only_for(program own_database)
  add_test(NAME own_database
    COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/own_database.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/own_database)
  set_tests_properties(own_database PROPERTIES LABELS "optimised" TIMEOUT 300)
endif()
