# Writes the cmdlets, classes, enumerations and views of clients/powershell/data as C arrays for the console
# (sim/training/console/module_catalog.h), and sets module_tables to that source.  Include catalog_tables.cmake first.
set(module_tables ${PROJECT_BINARY_DIR}/generated/module_tables.c)

function(write_module_tables)
  set(modules FailoverClusters Hyper-V ClusterAwareUpdating System)
  set(namespaces Microsoft.FailoverClusters.PowerShell Microsoft.HyperV.PowerShell Microsoft.ClusterAwareUpdating
    System.ServiceProcess)
  set(data ${PROJECT_SOURCE_DIR}/clients/powershell/data)
  set(cell "([^,]*)")
  foreach(module namespace IN ZIP_LISTS modules namespaces)
    catalog_rows(${data}/${module}/cmdlets.csv " ")
    list(TRANSFORM rows REPLACE "^${cell},${cell},${cell},[^,]*,${cell},${cell},.*$"
      [[{"\1", "\2", "\4", sizeof "\3" > 1, sizeof "\5" > 1},]])
    if(NOT module STREQUAL System) # its cmdlets are written by hand in the modules
      list(APPEND cmdlets ${rows})
    endif()

    catalog_rows(${data}/${module}/classes.csv " ")
    list(TRANSFORM rows REPLACE "^${cell},${cell},${cell},${cell}$" "{\"${namespace}\", \"\\1\", \"\\2\", \"\\3\", \"\\4\"},")
    list(APPEND properties ${rows})

    catalog_rows(${data}/${module}/enums.csv " ")
    foreach(row IN LISTS rows)
      string(REGEX MATCH "^${cell},[^,]*,${cell},${cell}$" row "${row}")
      list(APPEND types ${namespace}.${CMAKE_MATCH_1})
      list(APPEND names_of_${namespace}.${CMAKE_MATCH_1} ${CMAKE_MATCH_2}=${CMAKE_MATCH_3})
    endforeach()
  endforeach()
  foreach(module IN LISTS modules ITEMS Storage)
    set(path ${data}/${module}/views.csv)
    catalog_rows(${path} " ")
    foreach(row IN LISTS rows)
      if(NOT row MATCHES "^([A-Za-z_ ]+),[^,]*,(table|list),${cell}$")
        catalog_refuse("expected class,types,layout,columns, where layout is table or list")
      endif()
      string(REPLACE " " "," columns "${CMAKE_MATCH_3}")
      list(APPEND views "{\"${CMAKE_MATCH_1}\", \"${columns}\", VIEW_${CMAKE_MATCH_2}},")
    endforeach()
  endforeach()
  list(TRANSFORM views REPLACE VIEW_table false)
  list(TRANSFORM views REPLACE VIEW_list true)
  list(REMOVE_DUPLICATES types)
  foreach(type IN LISTS types)
    list(JOIN names_of_${type} "," names)
    list(APPEND enumerations "{\"${type}\", \"${names}\"},")
  endforeach()

  foreach(table cmdlets properties enumerations views)
    list(JOIN ${table} "\n" ${table})
  endforeach()
  file(CONFIGURE OUTPUT ${module_tables} @ONLY CONTENT [[#include "sim/training/console/module_catalog.h"
const struct module_cmdlet module_cmdlets[] = {
@cmdlets@
{.name = NULL}};
const struct module_property module_properties[] = {
@properties@
{.name = NULL}};
const struct ps_enumeration module_enumerations[] = {
@enumerations@
{.type_name = NULL}};
const struct module_view module_views[] = {
@views@
{.class_name = NULL}};
]])
endfunction()

write_module_tables()
