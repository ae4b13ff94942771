# What `cmake --install` puts where (FHS), and the Debian packages made of it: wsfcsim, the program
# with its manual and scenarios, and wsfcsim-dev, the libraries and headers.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# --- the program ---
install(TARGETS wsfcsim COMPONENT wsfcsim)
find_program(GZIP gzip REQUIRED)
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/wsfcsim.1.gz
  COMMAND wsfcsim help man > wsfcsim.1 COMMAND ${GZIP} -9nf wsfcsim.1
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR} DEPENDS wsfcsim VERBATIM)
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/changelog.gz
  COMMAND ${GZIP} -9nc ${PROJECT_SOURCE_DIR}/packaging/changelog > changelog.gz
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR} DEPENDS packaging/changelog VERBATIM)
add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/completion.bash
  COMMAND wsfcsim help completion > completion.bash
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR} DEPENDS wsfcsim VERBATIM)
install(FILES ${PROJECT_BINARY_DIR}/completion.bash RENAME wsfcsim
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT wsfcsim)
add_custom_target(manual ALL DEPENDS ${PROJECT_BINARY_DIR}/completion.bash ${PROJECT_BINARY_DIR}/wsfcsim.1.gz ${PROJECT_BINARY_DIR}/changelog.gz)
install(FILES ${PROJECT_BINARY_DIR}/wsfcsim.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT wsfcsim)
install(FILES README.md CHANGELOG.md LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT wsfcsim)
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT wsfcsim)
# The files in source folders that the manual links to.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS packaging/linked_files.txt)
file(STRINGS ${PROJECT_SOURCE_DIR}/packaging/linked_files.txt linked_files)
foreach(file IN LISTS linked_files)
  cmake_path(GET file PARENT_PATH folder)
  install(FILES ${file} DESTINATION ${CMAKE_INSTALL_DOCDIR}/${folder} COMPONENT wsfcsim)
endforeach()
install(FILES packaging/copyright ${PROJECT_BINARY_DIR}/changelog.gz DESTINATION ${CMAKE_INSTALL_DOCDIR}
  COMPONENT wsfcsim)
install(DIRECTORY scenarios studies DESTINATION ${CMAKE_INSTALL_DATADIR}/wsfcsim COMPONENT wsfcsim)
install(PROGRAMS packaging/allow_sandbox.sh DESTINATION ${CMAKE_INSTALL_DATADIR}/wsfcsim COMPONENT wsfcsim)
install(FILES clients/collector/Export-WsfcsimInventory.ps1 DESTINATION ${CMAKE_INSTALL_DATADIR}/wsfcsim COMPONENT wsfcsim)
# The lab page's parts.  They need tools of their own, so only a package builds them by itself.
install(CODE "
  include(\"${PROJECT_SOURCE_DIR}/packaging/install_web.cmake\")
  wsfcsim_install_web(\"${PROJECT_SOURCE_DIR}\" \"${CMAKE_INSTALL_DATADIR}/wsfcsim/web\")" COMPONENT wsfcsim)
# Symbolic links beside the README: the folders that the manual links to.
file(RELATIVE_PATH data_from_docs ${CMAKE_INSTALL_FULL_DOCDIR} ${CMAKE_INSTALL_FULL_DATADIR}/wsfcsim)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/doc_links)
foreach(target ${data_from_docs}/scenarios ${data_from_docs}/studies)
  cmake_path(GET target FILENAME name)
  file(CREATE_LINK ${target} ${PROJECT_BINARY_DIR}/doc_links/${name} SYMBOLIC)
endforeach()
install(DIRECTORY ${PROJECT_BINARY_DIR}/doc_links/ DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT wsfcsim)
# The READMEs of the scenarios and studies link to ../docs.
file(RELATIVE_PATH docs_from_data ${CMAKE_INSTALL_FULL_DATADIR}/wsfcsim ${CMAKE_INSTALL_FULL_DOCDIR}/docs)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/data_links)
file(CREATE_LINK ${docs_from_data} ${PROJECT_BINARY_DIR}/data_links/docs SYMBOLIC)
install(DIRECTORY ${PROJECT_BINARY_DIR}/data_links/ DESTINATION ${CMAKE_INSTALL_DATADIR}/wsfcsim COMPONENT wsfcsim)

# --- libraries and headers, for programs that use the model or the simulated cluster ---
if(APPLE) # elsewhere, the C library has iconv()
  set(pc_iconv " -liconv")
endif()

# Writes NAME.pc twice: for the build folder itself, and for an installation, which may be moved.
function(wsfcsim_pkg_config name)
  set(pc_prefix ${PROJECT_BINARY_DIR})
  set(pc_headers include)
  set(pc_compile_flags " -I${PROJECT_SOURCE_DIR}")
  set(pc_link_flags " -Wl,-rpath,\${libdir}")
  configure_file(packaging/${name}.pc.in ${PROJECT_BINARY_DIR}/${name}.pc @ONLY)
  file(RELATIVE_PATH to_prefix /prefix/${CMAKE_INSTALL_LIBDIR}/pkgconfig /prefix)
  set(pc_prefix "\${pcfiledir}/${to_prefix}")
  set(pc_libraries /${CMAKE_INSTALL_LIBDIR})
  set(pc_headers ${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim)
  set(pc_compile_flags "")
  set(pc_link_flags "")
  configure_file(packaging/${name}.pc.in ${to_install}/${name}.pc @ONLY)
  install(FILES ${to_install}/${name}.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig COMPONENT wsfcsim-dev)
endfunction()
set(to_install ${PROJECT_BINARY_DIR}/to_install) # files that work only once they are installed

set(libraries ${wsfcsim_installed_libraries})
if(WSFCSIM_UNITS)
  list(TRANSFORM libraries APPEND -parts) # one object for each source
endif()
foreach(library IN LISTS libraries)
  target_include_directories(${library} INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim>)
endforeach()
install(TARGETS ${libraries} EXPORT wsfcsim ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT wsfcsim-dev)
install(CODE "
  include(\"${PROJECT_SOURCE_DIR}/packaging/install_headers.cmake\")
  wsfcsim_install_headers(\"${PROJECT_SOURCE_DIR}\" \"${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim\")"
  COMPONENT wsfcsim-dev)
set(package ${CMAKE_INSTALL_LIBDIR}/cmake/wsfcsim)
install(EXPORT wsfcsim NAMESPACE wsfcsim:: FILE wsfcsim-targets.cmake DESTINATION ${package} COMPONENT wsfcsim-dev)
configure_package_config_file(packaging/wsfcsim-config.cmake.in ${to_install}/wsfcsim-config.cmake
  INSTALL_DESTINATION ${package})
write_basic_package_version_file(${to_install}/wsfcsim-config-version.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${to_install}/wsfcsim-config.cmake ${to_install}/wsfcsim-config-version.cmake
  DESTINATION ${package} COMPONENT wsfcsim-dev)
wsfcsim_pkg_config(wsfcsim)
install(FILES packaging/copyright ${PROJECT_BINARY_DIR}/changelog.gz
  DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/wsfcsim-dev COMPONENT wsfcsim-dev)

# --- ClusAPI for programs that know nothing of this project: find_package(clusapi), pkg-config clusapi ---
set_target_properties(libclusapi PROPERTIES EXPORT_NAME clusapi)
set_target_properties(libresutils PROPERTIES EXPORT_NAME resutils)
set_target_properties(wsfcsim-real PROPERTIES EXPORT_NAME real)
foreach(library libclusapi libresutils)
  target_include_directories(${library} INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim>)
endforeach()
install(TARGETS libclusapi libresutils wsfcsim-real EXPORT clusapi LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}
  COMPONENT wsfcsim NAMELINK_COMPONENT wsfcsim-dev)
# `wsfcsim serve` looks for it beside itself.  It must find the libraries below any prefix.
file(RELATIVE_PATH lib_from_bin ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
set(origin $ORIGIN)
if(APPLE)
  set(origin @loader_path)
endif()
set_target_properties(wsfcsim-resource-host PROPERTIES INSTALL_RPATH ${origin}/${lib_from_bin})
set_target_properties(libresutils PROPERTIES INSTALL_RPATH ${origin})
install(TARGETS wsfcsim-resource-host COMPONENT wsfcsim)
if(TARGET clusapi-dll) # $ORIGIN is the folder of the link through which a stub was loaded
  set(stubs lib/wsfcsim)
  file(RELATIVE_PATH lib_from_stubs ${CMAKE_INSTALL_FULL_BINDIR}/../${stubs} ${CMAKE_INSTALL_FULL_LIBDIR})
  set_target_properties(clusapi-dll resutils-dll PROPERTIES INSTALL_RPATH "$ORIGIN;$ORIGIN/${lib_from_stubs}")
  install(TARGETS clusapi-dll resutils-dll LIBRARY DESTINATION ${stubs} COMPONENT wsfcsim)
  install(CODE "
    include(\"${PROJECT_SOURCE_DIR}/packaging/dll_names.cmake\")
    wsfcsim_install_dll_names(\"${CMAKE_INSTALL_LIBDIR}\" ${stubs})" COMPONENT wsfcsim)
endif()
install(FILES ${PROJECT_BINARY_DIR}/include/clusapi.h ${PROJECT_BINARY_DIR}/include/resapi.h ${PROJECT_BINARY_DIR}/include/wsfcsim.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim COMPONENT wsfcsim-dev)
# Sources for Windows: target clusapi::win32, pkg-config clusapi-win32.
if(TARGET clusapi-win32)
  set_target_properties(clusapi-win32 PROPERTIES EXPORT_NAME win32)
  target_include_directories(clusapi-win32 INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim/win32>)
  install(TARGETS clusapi-win32 EXPORT clusapi ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT wsfcsim-dev)
  install(DIRECTORY ${PROJECT_BINARY_DIR}/include/win32 DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/wsfcsim COMPONENT wsfcsim-dev)
  list(JOIN win32_flags " " win32_flags)
  wsfcsim_pkg_config(clusapi-win32)
endif()
install(EXPORT clusapi NAMESPACE clusapi:: FILE clusapi-config.cmake
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/clusapi COMPONENT wsfcsim-dev)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/clusapi-config-version.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/clusapi-config-version.cmake
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/clusapi COMPONENT wsfcsim-dev)
wsfcsim_pkg_config(clusapi)
wsfcsim_pkg_config(wsfcsim-real)
# tools/environment builds this target, and points other projects at the build folder.
export(EXPORT clusapi NAMESPACE clusapi:: FILE ${PROJECT_BINARY_DIR}/clusapi-config.cmake)
add_custom_target(developer-libraries)
add_dependencies(developer-libraries clusapi-libraries wsfcsim-resource-host wsfcsim-real)
if(TARGET clusapi-win32)
  add_dependencies(developer-libraries clusapi-win32)
endif()
install(DIRECTORY docs/examples DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT wsfcsim-dev)

# --- PowerShell modules: the package brings their assembly, or the first import compiles it ---
set(modules ${CMAKE_INSTALL_DATADIR}/wsfcsim/powershell)
install(DIRECTORY clients/powershell/ DESTINATION ${modules} COMPONENT wsfcsim-powershell PATTERN programs EXCLUDE
  PATTERN *.csproj EXCLUDE PATTERN README.md EXCLUDE)
install(DIRECTORY clients/powershell/programs DESTINATION ${modules} COMPONENT wsfcsim-powershell
  FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
install(CODE "
  if(CMAKE_INSTALL_COMPONENT STREQUAL \"wsfcsim-powershell\") # it takes a minute, and may need a network
    execute_process(COMMAND sh \"${PROJECT_SOURCE_DIR}/packaging/powershell_assembly.sh\" \"${PROJECT_SOURCE_DIR}\"
      \"${PROJECT_BINARY_DIR}/powershell_assembly\" RESULT_VARIABLE status OUTPUT_VARIABLE reason)
    if(status EQUAL 0)
      file(INSTALL DESTINATION \"\${CMAKE_INSTALL_PREFIX}/${modules}\" TYPE FILE
        FILES \"${PROJECT_BINARY_DIR}/powershell_assembly/Wsfcsim.PowerShell.dll\")
    else()
      message(WARNING \"The package wsfcsim-powershell has no assembly: \${reason}\")
    endif()
  endif()" COMPONENT wsfcsim-powershell)
foreach(program wsfcsim-ssh wsfcsim-pwsh) # each runs the wsfcsim beside it
  configure_file(tools/${program} ${PROJECT_BINARY_DIR}/${program} COPYONLY)
  install(PROGRAMS tools/${program} TYPE BIN COMPONENT wsfcsim-powershell)
endforeach()
install(FILES model/state/status.def DESTINATION ${modules}/data COMPONENT wsfcsim-powershell)
install(FILES packaging/copyright ${PROJECT_BINARY_DIR}/changelog.gz packaging/powershell.md
  DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/wsfcsim-powershell COMPONENT wsfcsim-powershell)

# --- Debian packages ---
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME wsfcsim)
set(CPACK_PACKAGE_CONTACT "the wsfcsim project <wsfcsim@example.org>")
set(CPACK_COMPONENTS_ALL wsfcsim wsfcsim-dev wsfcsim-powershell)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION misc)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_WSFCSIM_PACKAGE_NAME wsfcsim)
set(CPACK_DEBIAN_WSFCSIM_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_WSFCSIM_PACKAGE_RECOMMENDS libmicrohttpd12) # `serve --http` and `winrm` load it; it brings GnuTLS
set(CPACK_DEBIAN_WSFCSIM_PACKAGE_DEPENDS bubblewrap) # without the sandbox, no script runs by default
if(LIBZIP_FOUND AND EXPAT_FOUND) # libzip is loaded, not linked, so dpkg-shlibdeps does not find it
  string(APPEND CPACK_DEBIAN_WSFCSIM_PACKAGE_DEPENDS ", libzip4 | libzip4t64 | libzip5")
endif()
set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS ON)
set(CPACK_DEBIAN_WSFCSIM_PACKAGE_CONTROL_EXTRA ${PROJECT_SOURCE_DIR}/packaging/triggers # ldconfig
  ${PROJECT_SOURCE_DIR}/packaging/postinst ${PROJECT_SOURCE_DIR}/packaging/prerm) # AppArmor
set(CPACK_DEBIAN_WSFCSIM_PACKAGE_CONTROL_STRICT_PERMISSION ON) # whatever the umask of the checkout
set(CPACK_DEBIAN_WSFCSIM_DESCRIPTION "Simulates nodes, groups, resources and the live migration of virtual
machines, controlled by PowerShell cmdlets or through ClusAPI. The
cluster database is a SQLite file. Training labs run in the terminal, or
in a browser from a single HTML file.")
set(CPACK_DEBIAN_WSFCSIM-DEV_PACKAGE_NAME wsfcsim-dev)
set(CPACK_DEBIAN_WSFCSIM-DEV_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_WSFCSIM-DEV_PACKAGE_DEPENDS "wsfcsim (= ${PROJECT_VERSION}), libpcre2-dev, libsqlite3-dev, libuv1-dev")
set(CPACK_DEBIAN_WSFCSIM-DEV_DESCRIPTION "This package contains the reference model and the simulated cluster as static
libraries, with headers, a CMake package and a pkg-config file.")
set(CPACK_DEBIAN_WSFCSIM-POWERSHELL_PACKAGE_NAME wsfcsim-powershell)
set(CPACK_DEBIAN_WSFCSIM-POWERSHELL_PACKAGE_ARCHITECTURE all)
set(CPACK_DEBIAN_WSFCSIM-POWERSHELL_PACKAGE_DEPENDS "wsfcsim (>= ${PROJECT_VERSION})")
set(CPACK_DEBIAN_WSFCSIM-POWERSHELL_PACKAGE_RECOMMENDS libfaketime) # the fast clock of a rehearsed program
set(CPACK_DEBIAN_WSFCSIM-POWERSHELL_DESCRIPTION "This package contains the modules FailoverClusters, Hyper-V and
ClusterAwareUpdating for PowerShell 7.6 and later, which is not in Debian.
The command 'wsfcsim powershell' starts a session with them. wsfcsim-ssh and wsfcsim-pwsh
let Ansible and other remote tools run commands on simulated hosts.")
set(CPACK_INSTALL_SCRIPTS ${PROJECT_SOURCE_DIR}/packaging/package_tools.cmake ${PROJECT_SOURCE_DIR}/packaging/package_web.cmake)
if(wsfcsim_build STREQUAL quick) # packages are always fully optimised
  list(APPEND CPACK_INSTALL_SCRIPTS ${PROJECT_SOURCE_DIR}/packaging/package_profiled.cmake)
  set(CPACK_INSTALL_CMAKE_PROJECTS ${PROJECT_SOURCE_DIR}/build/profiled ${PROJECT_NAME} ALL /)
  set(CPACK_WSFCSIM_COMPILER ${CMAKE_C_COMPILER})
  foreach(setting WSFCSIM_VEGA CMAKE_C_FLAGS CMAKE_EXE_LINKER_FLAGS CMAKE_SHARED_LINKER_FLAGS CMAKE_INSTALL_PREFIX
      CMAKE_INSTALL_LIBDIR)
    list(APPEND CPACK_WSFCSIM_SETTINGS "-D${setting}=${${setting}}")
  endforeach()
  set(CPACK_VERBATIM_VARIABLES ON) # flags may contain quotes
endif()
include(CPack)
