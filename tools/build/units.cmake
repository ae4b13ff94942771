# WSFCSIM_UNITS: the sources of each folder are compiled as one unit, because most sources are much shorter
# than the headers that they read (docs/development/contributing.md).  unit.awk writes the units.
#
# Each target with units gets a twin, TARGET-parts, that compiles the same sources one by one.  The twins put
# every source into compile_commands.json.  Only those of the installed libraries are built.

# These sources join no unit.
set(wsfcsim_sources_apart
  # They define a macro for the headers that they include, or have a pragma.
  sim/testing/library/exported_functions.c sim/testing/library/unmodelled_functions.c sim/store/store_names.c
  sim/store/store_hold.c sim/planning/tables/inventory_file.c sim/engine/sparse_memory.c
  # Only the programs that use patterns need PCRE2.
  sim/text/regex.c
  # Tests replace their functions with --wrap, which does not reach calls inside an object.
  model/quorum/votes.c sim/planning/whatif/arm_world.c
  # They share a name with another source of their folder, and both are in tools/lint_exempt.txt.
  model/control/control_objects.c model/groups/group_set.c model/groups/group_work.c model/groups/move_queue.c
  model/groups/regrouping.c model/placement/fault_domain.c model/placement/preemption.c model/reports/notification.c
  model/resources/resource_restart.c model/resources/shared_volume.c model/resources/storage.c
  sim/clusapi/notify_ports.c sim/clusapi/simulated_notify_ports.c sim/engine/event_queue.c sim/engine/provider_calls.c
  sim/engine/resource_timers.c sim/engine/transfer.c sim/scenario/cmdlets/cluster/fault_domain_cmdlets.c
  sim/scenario/cmdlets/cluster/property_cmdlets.c sim/scenario/cmdlets/cluster/shared_volume_cmdlets.c
  sim/scenario/commands/move_command.c sim/scenario/reading/real_cluster_property.c
  sim/scenario/real_cluster/capture_groups.c sim/scenario/session.c tools/command/capabilities_command.c
  tools/command/capture_command.c tools/command/code_command.c tools/command/shell/line_editor.c
  # Its state table uses the same names as that of vm_migration.c.
  model/machines/vm_move.c
  # On Windows, uv.h defines PS_NULL, which is also a name of the console.
  tools/command/shell/session_journal.c tools/command/shell/shell_command.c tools/command/shell/typed_text.c
  tools/command/common/stand_in_file.c
)

function(wsfcsim_add_parts target)
  get_target_property(sources ${target} SOURCES)
  set(parts ${target}-parts)
  if(target IN_LIST wsfcsim_installed_libraries)
    # A program links only the objects that it calls, and may use the other names itself.
    add_library(${parts} STATIC ${sources})
    set_target_properties(${parts} PROPERTIES OUTPUT_NAME ${target})
    set_target_properties(${target} PROPERTIES ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/units)
  else()
    add_library(${parts} OBJECT EXCLUDE_FROM_ALL ${ARGN})
  endif()
  list(JOIN wsfcsim_installed_libraries "|" installed)
  foreach(property COMPILE_DEFINITIONS COMPILE_OPTIONS EXPORT_NAME INCLUDE_DIRECTORIES INTERFACE_INCLUDE_DIRECTORIES
      INTERFACE_LINK_LIBRARIES LINK_LIBRARIES)
    get_property(value TARGET ${target} PROPERTY ${property})
    if(property MATCHES LINK_LIBRARIES AND target IN_LIST wsfcsim_installed_libraries)
      list(TRANSFORM value REPLACE "^(${installed})$" "\\1-parts")
    endif()
    set_property(TARGET ${parts} PROPERTY ${property} ${value})
  endforeach()
endfunction()

# Replaces the sources of a target by units.  Sources with definitions of their own get a unit of their own.
function(wsfcsim_use_units target)
  get_target_property(sources ${target} SOURCES)
  set(units "")
  set(joined "")
  foreach(source IN LISTS sources)
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" name "${source}")
    if(name IN_LIST wsfcsim_sources_apart OR NOT name MATCHES "^((model|sim|tools)(/.+)?)/[^/]+\\.c$")
      continue()
    endif()
    string(REPLACE / - unit ${CMAKE_MATCH_1})
    get_source_file_property(definitions ${source} COMPILE_DEFINITIONS)
    if(definitions)
      string(REGEX REPLACE "=[^;]*" "" names "${definitions}")
      string(MAKE_C_IDENTIFIER "${names}" names)
      string(APPEND unit -${names})
      set_source_files_properties(${PROJECT_BINARY_DIR}/units/${unit}.c PROPERTIES COMPILE_DEFINITIONS "${definitions}")
    endif()
    list(APPEND units ${unit})
    list(APPEND members_${unit} ${name})
    list(APPEND joined ${source})
  endforeach()
  if(NOT joined)
    return()
  endif()
  wsfcsim_add_parts(${target} ${joined})
  list(REMOVE_ITEM sources ${joined})
  list(REMOVE_DUPLICATES units)
  foreach(unit IN LISTS units)
    set(file ${PROJECT_BINARY_DIR}/units/${unit}.c)
    add_custom_command(OUTPUT ${file} COMMAND awk -v out=${file} -f tools/build/unit.awk ${members_${unit}}
      DEPENDS tools/build/unit.awk ${members_${unit}} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} VERBATIM)
    # A local variable may have the name of a static one in another source.
    set_source_files_properties(${file} PROPERTIES COMPILE_OPTIONS -Wno-shadow)
    list(APPEND sources ${file})
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${sources}")
endfunction()

# The target "programs" is "all" without the twins and wsfcsim-real, which only installing and slow tests need.
function(wsfcsim_add_programs_target)
  add_custom_target(programs)
  get_directory_property(folders SUBDIRECTORIES)
  foreach(folder ${PROJECT_SOURCE_DIR} ${folders})
    get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
    foreach(target IN LISTS targets)
      get_target_property(excluded ${target} EXCLUDE_FROM_ALL)
      if(NOT excluded AND NOT target MATCHES "-parts$|^wsfcsim-real$")
        add_dependencies(programs ${target})
      endif()
    endforeach()
  endforeach()
endfunction()

if(WSFCSIM_UNITS)
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/units)
  get_property(libraries GLOBAL PROPERTY WSFCSIM_LIBRARIES)
  foreach(target IN LISTS libraries ITEMS wsfcsim libclusapi)
    wsfcsim_use_units(${target})
  endforeach()
endif()
