# Who may include whom (docs/development/architecture.md).  Usage: cmake -DROOT=folder -P check_layers.cmake
#
# Every source, header and .def file below the listed folders is read.  Fails, naming file and
# header, where a folder includes what its row does not allow, where a header of the outside has
# another door, where includes go round in a circle, or where two files share a base name.
cmake_minimum_required(VERSION 3.25)

# The rooms of a folder, each above the one before it; then a folder for whoever may use all of them.
set(state "model/state")
set(properties "${state},model/properties")
set(quorum "${properties},model/quorum")
set(rules "${quorum},model/nodes,model/groups,model/resources,model/machines,model/hardware,model/placement,model/storage,model/updating")
set(control "${rules},model/control")
set(reports "${control},model/reports")
set(model "${reports},model,model/views")

set(clusapi "sim/clusapi/sdk,sim/clusapi")
set(below_scenario "${model},sim/requests,sim/backends")
set(language "sim/text,sim/scenario/language")
set(reading "${language},sim/scenario/reading")
set(machinery "${reading},sim/scenario/cmdlets,sim/scenario/cmdlets/pipeline")
set(cmdlets "${machinery},sim/scenario/cmdlets/cluster,sim/scenario/cmdlets/hyperv,sim/scenario/cmdlets/storage,sim/scenario/cmdlets/updating")
set(commands "${cmdlets},sim/scenario/commands")
set(real_cluster "${commands},sim/scenario/real_cluster")
set(scenario "${real_cluster},sim/scenario")
set(console "sim/training/console/language,sim/training/console")
set(estate "sim/planning/import,sim/planning/import/inventory")
set(whatif "sim/planning/whatif,sim/planning/whatif/questions")

# folder @ project folders it may include @ headers of the outside, as regular expressions; a row
# holds for the folders below it that have none of their own
set(freestanding "(stdint|stdbool|stddef|string|assert|limits)\\.h")
set(libc "(assert|errno|inttypes|limits|signal|stdarg|stdbool|stddef|stdint|stdio|stdlib|string|time|uchar)\\.h")
set(rows
  "model/state@${state}@${freestanding}"
  "model/properties@${properties}@${freestanding}"
  "model/quorum@${quorum}@${freestanding}"
  "model/nodes@${rules}@${freestanding}"
  "model/groups@${rules}@${freestanding}"
  "model/resources@${rules}@${freestanding}"
  "model/machines@${rules}@${freestanding}"
  "model/hardware@${rules}@${freestanding}"
  "model/placement@${rules}@${freestanding}"
  "model/updating@${rules}@${freestanding}"
  "model/storage@${rules}@${freestanding}"
  "model/control@${control}@${freestanding}"
  "model/reports@${reports}@${freestanding}"
  "model@${model}@${freestanding}"
  "sim/text@${state},sim/text@${libc}@(uv|iconv|pcre2)\\.h"
  "sim/engine@${model},sim/engine@${freestanding}@(stdatomic|stdlib)\\.h|sys/mman\\.h"
  "sim/store@${model},sim/engine,sim/store@${libc}@sqlite3\\.h@(dirent|fcntl|pthread|sys/stat|unistd)\\.h"
  "sim/pace@${model},sim/engine,sim/pace@${libc}@uv\\.h"
  "sim/requests@${model},sim/engine,sim/store,sim/pace,sim/requests@${libc}"
  "sim/clusapi@${model},sim/requests,${clusapi}@${libc}@(windows|windef|winbase|winreg|winsvc)\\.h"
  "sim/backends@${model},${clusapi},sim/requests,sim/backends@${libc}@(uv|dlfcn)\\.h"
  "sim/scenario/language@${below_scenario},${language}@${libc}"
  "sim/scenario/reading@${below_scenario},${reading}@${libc}"
  "sim/scenario/cmdlets@${below_scenario},${machinery}@${libc}"
  "sim/scenario/cmdlets/pipeline@${below_scenario},${machinery}@${libc}"
  "sim/scenario/cmdlets/cluster@${below_scenario},${machinery},sim/scenario/cmdlets/cluster@${libc}"
  "sim/scenario/cmdlets/storage@${below_scenario},${machinery},sim/scenario/cmdlets/storage@${libc}"
  "sim/scenario/cmdlets/hyperv@${below_scenario},${machinery},sim/scenario/cmdlets/hyperv@${libc}"
  "sim/scenario/cmdlets/updating@${below_scenario},${machinery},sim/scenario/cmdlets/updating@${libc}"
  "sim/scenario/commands@${below_scenario},${commands}@${libc}"
  "sim/scenario/real_cluster@${below_scenario},${real_cluster}@${libc}"
  "sim/scenario@${below_scenario},${scenario}@${libc}"
  "sim/training/dashboard@${model},sim/engine,sim/requests,${scenario},sim/training/dashboard@${libc}"
  "sim/training/labs@${below_scenario},${scenario},sim/training/labs@${libc}"
  "sim/training/console/language@${state},${language},sim/training/console/language@${libc}@math\\.h"
  "sim/training/console@${below_scenario},${scenario},sim/training/labs,${console}@${libc}"
  "sim/planning/tables@${state},${language},sim/planning/tables@${libc}@(csv|jansson)\\.h"
  "sim/planning/tables/xlsx@${state},sim/text,sim/planning/tables,sim/planning/tables/xlsx@${libc}@(zip|expat)\\.h"
  "sim/planning/calibrate@${model},sim/engine,sim/requests,${scenario},sim/planning/tables,sim/planning/calibrate@${libc}@(ctype|math)\\.h"
  "sim/planning/import@${below_scenario},${scenario},sim/planning/tables,${estate}@${libc}@jansson\\.h"
  "sim/testing/explore@${model},sim/engine,sim/requests,${scenario},sim/testing/explore@${libc}@setjmp\\.h"
  "sim/testing/verify@${below_scenario},sim/clusapi,${scenario},sim/testing/verify@${libc}"
  "sim/planning/whatif@${model},sim/engine,sim/requests,sim/backends,${scenario},${whatif}@${libc}@(math|sqlite3)\\.h"
  "sim/planning/planner@${below_scenario},${scenario},sim/planning/tables,${estate},${whatif},sim/planning/planner@${libc}@math\\.h"
  "sim/testing/rehearsal@${below_scenario},${scenario},sim/planning/whatif,sim/testing/rehearsal@${libc}"
  "sim/browser@${below_scenario},${scenario},sim/training/dashboard,sim/training/labs,${console},sim/browser@${libc}"
  "sim/browser/wasm@${below_scenario},sim/text,sim/store,sim/pace,sim/browser,sim/browser/wasm@${libc}@locale\\.h"
  "sim/browser/planner@${below_scenario},${scenario},sim/store,sim/planning/planner,sim/browser,sim/browser/wasm,sim/browser/planner@${libc}"
  "sim/testing/protocol@${model},${clusapi},${scenario},sim/training/labs,sim/testing/protocol@${libc}@stdatomic\\.h@uv\\.h@(poll|pthread|unistd|sys/single_threaded|sys/un|valgrind/memcheck)\\.h"
  "sim/testing/story@${model},sim/engine,sim/requests,${clusapi},${scenario},sim/training/dashboard,sim/testing/protocol,sim/testing/story@${libc}"
  "sim/testing/server@${model},sim/requests,${clusapi},${scenario},sim/training/labs,sim/training/dashboard,sim/testing/protocol,sim/testing/story,sim/testing/server@${libc}@(uv|jansson)\\.h"
  "sim/testing/http@${model},sim/requests,${scenario},sim/training/labs,sim/training/dashboard,sim/testing/protocol,sim/testing/server,sim/testing/http@${libc}@(uv|jansson|microhttpd)\\.h"
  "sim/testing/winrm@sim/text,sim/testing/protocol,sim/testing/http,sim/testing/winrm@${libc}@(uv|expat|gnutls/x509|poll|strings)\\.h"
  "sim/testing/library@${model},sim/requests,${clusapi},${scenario},sim/training/labs,sim/testing/protocol,sim/testing/story,sim/testing/library@${libc}@stdatomic\\.h@uv\\.h@(unistd|pthread|sys/eventfd|sys/event)\\.h"
  "sim/testing/real_library@${below_scenario},${scenario},sim/testing/library,sim/testing/real_library@${libc}@uv\\.h"
  "sim/testing/resutils@${model},${clusapi},sim/testing/resutils@${libc}"
  "sim/testing/resource_host@${model},${clusapi},sim/text,sim/testing/protocol,sim/testing/library,sim/testing/resutils,sim/testing/resource_host@${libc}@(uv|dlfcn|fcntl|io|unistd)\\.h"
  "sim/testing/windows_shim@${clusapi},sim/testing/windows_shim@${libc}@(strings|wchar|wctype|poll|pthread|unistd|dlfcn|termios|sys/eventfd)\\.h@(string|iomanip|iostream|sstream)"
  "tools/page_grader@sim/text,sim/requests,sim/browser,sim/browser/wasm,sim/browser/planner,tools/command/lab@${libc}")

# A folder of the program may include those before it in this list, and the table of subcommands in
# tools/command itself.
set(below_program "${model},sim/engine,sim/store,sim/pace,sim/requests,${clusapi},sim/backends,${scenario},sim/training/labs,${console},sim/planning/calibrate,sim/training/dashboard,${estate},sim/testing/explore,sim/testing/protocol,sim/testing/story,sim/testing/server,sim/testing/http,sim/testing/winrm,sim/testing/verify,${whatif},sim/planning/planner,sim/testing/rehearsal")
set(outside_program "${libc}@uv\\.h@(ctype|getopt|histedit|locale|setjmp|poll|unistd|wchar|fcntl|io|share|sqlite3|semaphore|linux/futex|sys/mman|sys/syscall|sys/uio|sys/resource|sys/stat|sys/prctl|sys/wait|sys/socket|sys/un|ftw|dirent|fnmatch|mntent|sched|sys/mount|sys/statvfs|sys/types|sys/xattr)\\.h")
set(program "tools/command")
foreach(name common sandbox whatif lab shell help run serve remote verify rehearse bench)
  string(APPEND program ",tools/command/${name}")
  list(APPEND rows "tools/command/${name}@${below_program},${program}@${outside_program}")
endforeach()
list(APPEND rows "tools/command@${below_program},${program}@${outside_program}"
  "tests@${model},sim/browser,sim/engine,sim/store,sim/pace,sim/requests,${clusapi},sim/backends,${scenario},sim/training/labs,${console},sim/planning/tables,sim/planning/calibrate,sim/training/dashboard,${estate},sim/testing/explore,sim/testing/protocol,sim/testing/story,sim/testing/server,sim/testing/http,sim/testing/winrm,${whatif},sim/planning/planner,sim/testing/rehearsal,sim/testing/resutils,sim/testing/resource_host,sim/testing/windows_shim,${program},tests@.*")

# A header of the outside that only these files may include.
set(door_winbase.h "sim/clusapi/sdk/win32_types\\.h")
set(door_io.h "(tools/command/common/file_lock|sim/testing/resource_host/server_pipe)\\.c")
set(door_share.h "tools/command/common/file_lock\\.c")
set(door_windef.h "sim/clusapi/sdk/win32_types\\.h")
set(door_windows.h "sim/clusapi/sdk/win32_types\\.h")
set(door_winreg.h "sim/clusapi/sdk/win32_types\\.h")
set(door_winsvc.h "sim/clusapi/sdk/win32_types\\.h")
set(door_histedit.h "tools/command/shell/line_editor\\.c")
set(door_iconv.h "sim/text/code_page\\.c")
set(door_jansson.h "sim/(planning/(import/planner_json|tables/inventory_file)|testing/(http/http_request|server/journal_replay))\\.c")
set(door_poll.h "(sim/testing/winrm/winrm_listener|tools/command/remote/(host_process|keeper)|tools/command/rehearse/rehearsed_process|tools/command/shell/line_editor|sim/testing/protocol/remote_socket|sim/testing/windows_shim/system_(threads|console))\\.c")
set(door_unistd.h "(tools/command/((remote|sandbox)/[a-z_]+|rehearse/(rehearsed_process|rehearsal_worker|rehearsal_jobs|faketime_bypass)|common/host_folders)|tools/command/shell/line_editor|sim/testing/library/notify_events|sim/store/store_hold|sim/testing/resource_host/server_pipe|sim/testing/protocol/remote_socket|sim/testing/windows_shim/system_(threads|console))\\.c")
set(door_sys/eventfd.h "(sim/testing/library/notify_events|sim/testing/windows_shim/system_(threads|console))\\.c")
set(door_sys/mman.h "(sim/engine/sparse_memory|tools/command/rehearse/rehearsal_fast_run)\\.c")
set(door_sys/event.h "sim/testing/library/notify_events\\.c")
set(door_pthread.h "(sim/(testing/protocol/process_forks|store/store_hold)\\.c|sim/testing/protocol/calling_thread\\.h|sim/testing/windows_shim/(system_threads\\.c|synchapi\\.h))")
set(door_microhttpd.h "sim/testing/http/http_library\\.h")
set(door_pcre2.h "sim/text/regex\\.c")
set(door_csv.h "sim/planning/tables/sheet\\.c")
set(door_zip.h "sim/planning/tables/xlsx/zip_library\\.h")
set(door_expat.h "sim/(planning/tables/xlsx/xml_package|testing/winrm/wsman_request)\\.c")
set(door_gnutls/x509.h "sim/testing/winrm/tls_library\\.h")
set(door_dirent.h "(sim/store/store_names|tools/command/sandbox/(kept_changes|overlay_root)|tools/command/common/host_folders)\\.c")
set(door_fcntl.h "(tools/command/(common/(file_lock|standard_streams)|(remote|sandbox)/[a-z_]+|rehearse/rehearsal_jobs|common/host_folders)|sim/testing/resource_host/server_pipe|sim/store/store_hold)\\.c")
set(door_sqlite3.h "(sim/store/store_state\\.h|sim/planning/whatif/results_database\\.c|tools/command/(bench/bench_store|sandbox/file_set)\\.c)")

set(folders ${rows})
list(TRANSFORM folders REPLACE "@.*" "")
set(problems "")
set(files "")

macro(problem text)
  list(APPEND problems "${text}")
endmacro()

foreach(row IN LISTS rows)
  string(REPLACE "@" ";" parts "${row}")
  list(POP_FRONT parts folder allowed)
  string(REPLACE "," ";" allowed "${allowed}")
  file(GLOB_RECURSE found RELATIVE "${ROOT}" "${ROOT}/${folder}/*.c" "${ROOT}/${folder}/*.h" "${ROOT}/${folder}/*.def")
  foreach(file IN LISTS found)
    if(file MATCHES "^tests/layers/" AND NOT ROOT MATCHES "tests/layers")
      continue()
    endif()
    cmake_path(GET file PARENT_PATH room)
    if(NOT room STREQUAL folder AND room IN_LIST folders)
      continue()
    endif()
    list(APPEND files "${file}")
    cmake_path(GET file FILENAME name)
    if(DEFINED taken_${name})
      problem("${file}: another file is called ${name}")
    endif()
    set(taken_${name} TRUE)
    if(name MATCHES "^(util|utils|common|misc|helper|helpers|manager|core|base|impl|types|globals|defs)\\.[a-z]+$")
      problem("${file}: a drawer, not a name of the field")
    endif()
    file(STRINGS "${ROOT}/${file}" lines REGEX "^[ \t]*#[ \t]*include")
    set(includes_${file} "")
    foreach(line IN LISTS lines)
      if(line MATCHES "include[ \t]*\"([^\"]+)\"")
        set(header "${CMAKE_MATCH_1}")
        cmake_path(GET header PARENT_PATH from)
        list(APPEND includes_${file} "${header}")
        if(folder STREQUAL "tests" AND from MATCHES "^tests")
          continue()
        endif()
        if(NOT from IN_LIST allowed)
          problem("${file}: ${folder} may not include \"${header}\"")
        elseif(folder STREQUAL "sim/backends" AND from STREQUAL "sim/requests" AND NOT file STREQUAL "sim/backends/sim_backend.c")
          problem("${file}: only sim_backend.c may include \"${header}\"")
        endif()
      elseif(line MATCHES "include[ \t]*<([^>]+)>")
        set(header "${CMAKE_MATCH_1}")
        set(fits FALSE)
        foreach(pattern IN LISTS parts)
          if(header MATCHES "^(${pattern})$")
            set(fits TRUE)
          endif()
        endforeach()
        if(NOT fits)
          problem("${file}: ${folder} may not include <${header}>")
        elseif(DEFINED door_${header} AND NOT folder STREQUAL "tests" AND NOT file MATCHES "^${door_${header}}$")
          problem("${file}: <${header}> has one door, and this is not it")
        endif()
      endif()
    endforeach()
  endforeach()
endforeach()

# Circles: take away what includes nothing that is left, until nothing is left.
set(left ${files})
while(left)
  set(rest "")
  foreach(file IN LISTS left)
    set(waits FALSE)
    foreach(header IN LISTS includes_${file})
      # A .def file is a part of the file that includes it, and may stand on both sides.
      if(DEFINED includes_${header} AND NOT header STREQUAL file AND header MATCHES "\\.h$")
        set(waits TRUE)
      endif()
    endforeach()
    if(waits)
      list(APPEND rest "${file}")
    else()
      unset(includes_${file})
    endif()
  endforeach()
  list(LENGTH rest now)
  list(LENGTH left before)
  if(now EQUAL before)
    problem("these include each other in a circle: ${rest}")
    break()
  endif()
  set(left ${rest})
endwhile()

if(problems)
  list(JOIN problems "\n  " text)
  message(FATAL_ERROR "layers:\n  ${text}")
endif()
list(LENGTH files count)
message(STATUS "layers: ${count} files")
