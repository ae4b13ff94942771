# What differs on Windows: the libraries are those that windows_libraries.sh built into
# WSFCSIM_WINDOWS_LIBRARIES, there is no libedit, and printf is C11's.
set(WSFCSIM_WINDOWS_LIBRARIES ${PROJECT_SOURCE_DIR}/build/windows-libraries CACHE PATH "The libraries for Windows")
function(wsfcsim_windows_library name archive)
  add_library(${name} STATIC IMPORTED GLOBAL)
  set_target_properties(${name} PROPERTIES IMPORTED_LOCATION ${WSFCSIM_WINDOWS_LIBRARIES}/lib/${archive}
    INTERFACE_INCLUDE_DIRECTORIES ${WSFCSIM_WINDOWS_LIBRARIES}/include INTERFACE_LINK_LIBRARIES "${ARGN}")
endfunction()
wsfcsim_windows_library(PkgConfig::SQLITE3 libsqlite3.a)
wsfcsim_windows_library(PkgConfig::LIBUV libuv_a.a psapi user32 advapi32 iphlpapi userenv ws2_32 dbghelp ole32 uuid)
wsfcsim_windows_library(PkgConfig::JANSSON libjansson.a advapi32)
wsfcsim_windows_library(PkgConfig::LIBZIP libzip.a ${WSFCSIM_WINDOWS_LIBRARIES}/lib/libz.a advapi32)
wsfcsim_windows_library(PkgConfig::EXPAT libexpat.a)
set_property(TARGET PkgConfig::LIBZIP PROPERTY INTERFACE_COMPILE_DEFINITIONS ZIP_STATIC)
set_property(TARGET PkgConfig::EXPAT PROPERTY INTERFACE_COMPILE_DEFINITIONS XML_STATIC)
set(JANSSON_FOUND TRUE)
set(LIBZIP_FOUND TRUE)
set(EXPAT_FOUND TRUE)
wsfcsim_windows_library(wsfcsim-libcsv libcsv.dll.a)
set(CSV_LIBRARY wsfcsim-libcsv)
set(CSV_INCLUDE ${WSFCSIM_WINDOWS_LIBRARIES}/include)
configure_file(${WSFCSIM_WINDOWS_LIBRARIES}/lib/libcsv.dll ${PROJECT_BINARY_DIR}/libcsv.dll COPYONLY)
add_compile_definitions(__USE_MINGW_ANSI_STDIO=1 _WIN32_WINNT=0x0A00)
add_compile_options(-Wno-format) # the attribute means Microsoft's printf there
add_compile_options(-Wno-array-bounds) # an assertion that fails returns, as far as the compiler knows there
add_link_options(-static -static-libgcc)
enable_language(RC)
set(wsfcsim_manifest ${PROJECT_SOURCE_DIR}/packaging/wsfcsim.rc)
