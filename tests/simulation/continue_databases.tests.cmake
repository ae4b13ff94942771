add_executable(continue_databases simulation/continue_databases.c)
target_compile_definitions(continue_databases PRIVATE _DEFAULT_SOURCE) # for uv.h
target_link_libraries(continue_databases PRIVATE session_generator PkgConfig::LIBUV)
only_for(program continue_databases)
file(GLOB earlier_databases CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/vectors/earlier-rules/*.db)
add_test(NAME continue_databases COMMAND continue_databases ${earlier_databases})
set_tests_properties(continue_databases PROPERTIES LABELS "program")
