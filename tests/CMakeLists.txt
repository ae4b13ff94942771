enable_language(CXX) # public headers must compile as C++ too
pkg_check_modules(CRITERION REQUIRED IMPORTED_TARGET criterion)

# The default linker takes about as long to link the test programs as the compiler takes to compile them.
# mold is faster still, but for some inputs its version 1.10 hangs, or writes a program that cannot be loaded.
include(CheckLinkerFlag)
check_linker_flag(C -fuse-ld=gold WSFCSIM_HAS_GOLD)
if(WSFCSIM_HAS_GOLD)
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -fuse-ld=gold")
endif()

# The preset release-tests has every test.  One label says whether a test also runs in the preset dev, with the sanitizers:
#   quick      a unit test: yes, in tools/test --full
#   program    it starts programs over and over: in tools/test --release, and some in --full (queue/parts.cmake)
#   optimised  never: long walks, and checks of the sources
# Further labels are set at the end of this file:
#   slow              tools/test leaves it to --full
#   static-libraries  it needs the libraries as they are installed, with one object for each source
#   linux, portable   macOS runs the tests whose command is a program of this build; these labels mark the exceptions
# WSFCSIM_TESTS=UNIT builds the programs of the label "program" only for the target program_tests.
add_custom_target(unit_tests)
add_custom_target(program_tests)
function(only_for kind)
  add_dependencies(${kind}_tests ${ARGN})
  if(kind STREQUAL program AND WSFCSIM_TESTS STREQUAL UNIT)
    set_target_properties(${ARGN} PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endfunction()

string(COMPARE EQUAL ${WSFCSIM_TESTS} UNIT has_sanitizers) # they make tests slow, so some take smaller samples

# Tests find the checkout and their own folder by paths from that folder, in which CTest starts them.
# With absolute paths, two clones could not share objects in ccache.
file(REAL_PATH ${PROJECT_SOURCE_DIR} source_folder)
file(REAL_PATH ${CMAKE_CURRENT_BINARY_DIR} work_folder)
file(RELATIVE_PATH to_source ${work_folder} ${source_folder})
file(RELATIVE_PATH to_work ${source_folder} ${work_folder})
string(REGEX REPLACE "/$" "" to_source ${to_source})
add_compile_definitions(WSFCSIM_SOURCE="${to_source}" WSFCSIM_WORK="${to_source}/${to_work}")

if(APPLE) # there, _POSIX_C_SOURCE hides mkdtemp() and what uv.h needs
  add_compile_definitions(_DARWIN_C_SOURCE)
endif()

add_library(test_support STATIC support/explore.c support/explore_events.c
                                support/explore_world.c)
target_link_libraries(test_support PUBLIC wsfcsim-explore)

# --- Criterion, a file per subject ---
file(GLOB test_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/model/*_test.c ${CMAKE_CURRENT_SOURCE_DIR}/sim/*_test.c)
if(NOT CSV_LIBRARY)
  list(FILTER test_sources EXCLUDE REGEX "/(sheet|calibration)_test\\.c$")
endif()
foreach(source IN LISTS test_sources)
  get_filename_component(name ${source} NAME_WE)
  set(label quick)
  if(name STREQUAL "small_world_test")
    if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
      continue()
    endif()
    set(label optimised)
  elseif(name STREQUAL "course_test") # it sets up several hundred clusters
    set(label program)
  endif()
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE test_support wsfcsim-calibrate wsfcsim-whatif wsfcsim-labs PkgConfig::CRITERION m)
  add_test(NAME ${name} COMMAND ${name})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 600)
  if(label STREQUAL "optimised")
    set_tests_properties(${name} PROPERTIES COST 1000) # the longest first
  endif()
  if(label STREQUAL "quick")
    only_for(unit ${name})
  elseif(label STREQUAL "program")
    only_for(program ${name})
  endif()
endforeach()

target_link_libraries(course_test PRIVATE PkgConfig::LIBUV)
# A vote rule that is broken on purpose takes the place of the model's.
target_link_options(explore_test PRIVATE -Wl,--wrap=votes_assign,--wrap=votes_are_majority)

# --- scenarios: all of them, as expected, and each with the digest it always had ---
add_test(NAME scenarios
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/checks/scenario_sample.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR}
    $<IF:${has_sanitizers},4,1>)
set_tests_properties(scenarios PROPERTIES LABELS "quick")
add_test(NAME calibration_report
  COMMAND ${CMAKE_COMMAND} -E env WSFCSIM=$<TARGET_FILE:wsfcsim> sh ${PROJECT_SOURCE_DIR}/tools/calibration_report)
set_tests_properties(calibration_report PROPERTIES LABELS "program")
add_test(NAME digests_must_fail
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/checks/digests_must_fail.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/digests)
set_tests_properties(digests_must_fail PROPERTIES LABELS "program")

# --- every scenario beside its twins: rounds played one by one, heartbeats that tick ---
add_executable(scenario_twins twins/scenario_twins.c)
target_link_libraries(scenario_twins PRIVATE test_support wsfcsim-scenario)
file(GLOB_RECURSE twin_scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*.scn)
add_test(NAME scenario_twins COMMAND scenario_twins ${twin_scenarios})
set_tests_properties(scenario_twins PROPERTIES LABELS "program")
only_for(program scenario_twins)

# --- the command, as a user types it ---
set(command_tests command_line shell labs lab_page owner reports conformance formats quorum explore whatif)
if(CSV_LIBRARY)
  list(APPEND command_tests calibrate)
endif()
list(APPEND command_tests published_predictions whatif_sensitivity)
foreach(name IN LISTS command_tests)
  add_test(NAME ${name}
    COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/${name}.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 900)
endforeach()

add_test(NAME kill_and_continue
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/command/kill_and_continue.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} 20)
set_tests_properties(kill_and_continue PROPERTIES LABELS "program" TIMEOUT 300)

# --- planners' files, in a build that reads them ---
if(JANSSON_FOUND AND CSV_LIBRARY)
  add_executable(estate_test estate/estate_test.c)
  target_link_libraries(estate_test PRIVATE wsfcsim-estate PkgConfig::CRITERION)
  add_test(NAME estate_test COMMAND estate_test)
  set_tests_properties(estate_test PROPERTIES LABELS "quick")
  only_for(unit estate_test)
  add_test(NAME import
    COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/estate/import.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/import)
  set_tests_properties(import PROPERTIES LABELS "program")
endif()

# --- what is installed, and a project that uses it ---
add_test(NAME install
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/package/install.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/installed)
set_tests_properties(install PROPERTIES LABELS "program" TIMEOUT 300)

# --- sweeps: what fails, fails at every place; here with a stride, without one in tools/test --release ---
add_library(sweep_run STATIC sweeps/sweep_run.c)
target_link_libraries(sweep_run PUBLIC wsfcsim-scenario PkgConfig::SQLITE3)
add_executable(allocation_sweep sweeps/allocation_sweep.c)
target_link_libraries(allocation_sweep PRIVATE sweep_run)
target_link_options(allocation_sweep PRIVATE -Wl,--wrap=malloc,--wrap=calloc,--wrap=realloc)
add_executable(storage_sweep sweeps/storage_sweep.c sweeps/faulty_vfs.c)
target_link_libraries(storage_sweep PRIVATE sweep_run)
add_executable(commit_sweep sweeps/commit_sweep.c)
target_link_libraries(commit_sweep PRIVATE sweep_run)
add_executable(kept_rows sweeps/kept_rows.c)
target_link_libraries(kept_rows PRIVATE sweep_run)
add_executable(refusal_sweep sweeps/refusal_sweep.c sweeps/faulty_vfs.c)
target_link_libraries(refusal_sweep PRIVATE sweep_run)
only_for(program allocation_sweep storage_sweep refusal_sweep commit_sweep kept_rows)
foreach(row allocation_sweep:211 storage_sweep:41 refusal_sweep:7)
  string(REPLACE ":" ";" row ${row})
  list(POP_FRONT row name stride)
  add_test(NAME ${name}
    COMMAND ${name} ${PROJECT_SOURCE_DIR}/scenarios/start-here/live-migration.scn ${CMAKE_CURRENT_BINARY_DIR}/${name}.db ${stride})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 300)
endforeach()

add_test(NAME commit_sweep
  COMMAND commit_sweep ${CMAKE_CURRENT_BINARY_DIR}/commit_sweep.db
    ${PROJECT_SOURCE_DIR}/scenarios/faults/faults-that-come-again.scn
    ${PROJECT_SOURCE_DIR}/scenarios/faults/an-interface-that-flaps.scn
    ${PROJECT_SOURCE_DIR}/scenarios/spaces-direct/a-drain-waits-for-the-repair.scn
    ${PROJECT_SOURCE_DIR}/scenarios/partition/the-majority-returns-and-knows-of-no-force.scn
    ${PROJECT_SOURCE_DIR}/scenarios/nodes/an-eviction-that-is-refused-or-takes-a-dead-node.scn)
set_tests_properties(commit_sweep PROPERTIES LABELS "program" TIMEOUT 300)
add_executable(openable_states sweeps/openable_states.c)
target_link_libraries(openable_states PRIVATE sweep_run)
only_for(program openable_states)
add_test(NAME openable_states COMMAND openable_states ${twin_scenarios})
set_tests_properties(openable_states PROPERTIES LABELS "program" TIMEOUT 300)
if(CMAKE_BUILD_TYPE STREQUAL "Release") # every scenario, every instant
  add_test(NAME kept_rows COMMAND kept_rows ${CMAKE_CURRENT_BINARY_DIR}/kept_rows.db ${twin_scenarios})
  set_tests_properties(kept_rows PROPERTIES LABELS "optimised" TIMEOUT 900)
endif()

# --- fuzz corpus, replayed without libFuzzer ---
foreach(name scenario_fuzz control_buffer_fuzz dispatcher_fuzz hardware_edit_fuzz file_path_fuzz loss_sets_fuzz shard_fuzz database_fuzz
    inventory_fuzz workbook_fuzz name_map_fuzz collector_fuzz measured_fuzz gap_lines_fuzz)
  add_executable(${name}_replay fuzz/${name}.c fuzz/replay.c)
  target_link_libraries(${name}_replay PRIVATE wsfcsim-whatif wsfcsim-estate wsfcsim-calibrate)
  file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/${name}/*)
  if(name STREQUAL "database_fuzz")
    set(made ${PROJECT_BINARY_DIR}/database_corpus)
    add_test(NAME ${name}_replay COMMAND sh -c
      "sh ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/database_corpus.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${made} && $<TARGET_FILE:${name}_replay> ${made}/*")
  else()
    add_test(NAME ${name}_replay COMMAND ${name}_replay ${corpus})
  endif()
  set_tests_properties(${name}_replay PROPERTIES LABELS "quick")
  only_for(unit ${name}_replay)
endforeach()

# --- headers alone: everything as C11, the public ones as C++17 ---
file(GLOB_RECURSE headers RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/model/*.h ${PROJECT_SOURCE_DIR}/sim/*.h)
list(FILTER headers EXCLUDE REGEX "/http_library\\.h$") # it needs an optional library
list(FILTER headers EXCLUDE REGEX "^sim/testing/windows_shim/") # theirs is a shorter wchar_t
foreach(header IN LISTS headers)
  string(REGEX REPLACE "[/.]" "_" name ${header})
  set(languages c)
  # A source that begins with its header has checked it already, unless its folder is built with _GNU_SOURCE.
  string(REGEX REPLACE "h$" "c" source ${PROJECT_SOURCE_DIR}/${header})
  if(EXISTS ${source} AND NOT header MATCHES "^sim/(backends|pace|testing/(http|library|protocol|server)|text)/")
    file(STRINGS ${source} first_directive LIMIT_COUNT 1 REGEX "^#")
    if(first_directive STREQUAL "#include \"${header}\"")
      set(languages "")
    endif()
  endif()
  if(header MATCHES "^sim/(clusapi|backends)/"
     AND NOT header MATCHES "clusapi_session|registry_|notify_(ports|fields)|port_connection|earlier_state|unsent_")
    list(APPEND languages cpp)
  endif()
  foreach(language IN LISTS languages)
    set(unit ${CMAKE_CURRENT_BINARY_DIR}/headers/${name}.${language})
    if(NOT EXISTS ${unit})
      file(WRITE ${unit} "#include \"${header}\"\nextern int ${name}_${language};\n")
    endif()
    list(APPEND header_units ${unit})
    file(STRINGS ${PROJECT_SOURCE_DIR}/${header} includes_libuv REGEX "^#include <uv.h>")
    if(includes_libuv) # libuv's header does not compile without POSIX
      set_source_files_properties(${unit} PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE)
    endif()
  endforeach()
endforeach()
add_library(headers_alone OBJECT ${header_units})
set_target_properties(headers_alone PROPERTIES CXX_STANDARD 17 CXX_EXTENSIONS OFF)
target_include_directories(headers_alone PRIVATE ${SQLITE3_INCLUDE_DIRS})
if(NOT has_sanitizers) # the preset dev checks them
  set_target_properties(headers_alone PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

# --- the project's own rules ---
set(work ${CMAKE_CURRENT_BINARY_DIR}/checks)
file(MAKE_DIRECTORY ${work})
add_test(NAME layers COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -P ${PROJECT_SOURCE_DIR}/tools/checks/check_layers.cmake)
add_test(NAME layers_must_fail COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DWORK=${work} -P ${CMAKE_CURRENT_SOURCE_DIR}/checks/layers_must_fail.cmake)
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_C_COMPILER_ID STREQUAL "GNU" AND NOT WSFCSIM_PGO)
  set(built -DBUILT=${PROJECT_BINARY_DIR} -DCOMPILERS=gcc) # checks/same_bytes.sh checks clang's objects
endif()
add_test(NAME symbols COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DWORK=${work} ${built} -P ${PROJECT_SOURCE_DIR}/tools/checks/check_symbols.cmake)
add_test(NAME symbols_must_fail COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DWORK=${work} -P ${CMAKE_CURRENT_SOURCE_DIR}/checks/symbols_must_fail.cmake)
add_test(NAME style COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -P ${PROJECT_SOURCE_DIR}/tools/checks/check_style.cmake)
add_test(NAME format COMMAND sh ${PROJECT_SOURCE_DIR}/tools/checks/check_format.sh ${PROJECT_SOURCE_DIR})
add_test(NAME lint COMMAND ${CMAKE_COMMAND} -E env WSFCSIM_BUILD=${PROJECT_BINARY_DIR} sh ${PROJECT_SOURCE_DIR}/tools/lint)
add_test(NAME lint_must_fail COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/checks/lint_must_fail.sh ${PROJECT_SOURCE_DIR} ${work}/lint)
add_test(NAME requirements COMMAND sh ${PROJECT_SOURCE_DIR}/tools/requirements)
add_test(NAME requirements_must_fail COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/checks/requirements.sh ${PROJECT_SOURCE_DIR} ${work}/requirements)
set_tests_properties(layers layers_must_fail symbols symbols_must_fail style format lint lint_must_fail requirements requirements_must_fail PROPERTIES LABELS "optimised")
set_tests_properties(format lint lint_must_fail PROPERTIES SKIP_RETURN_CODE 77) # without the pinned version of LLVM

# --- libclusapi.so: programs that know nothing of this project ---
find_package(Threads REQUIRED)
foreach(source ${PROJECT_SOURCE_DIR}/docs/examples/move_vm.c library/wrong_calls.c library/documented_refusals.c library/find_properties.c library/property_tables.c library/parameter_blocks.c library/database_values.c library/notify_event.c library/batch_notifications.c library/eight_threads.c library/failed_calls.c library/scenario_lines.c library/full_disk.c library/forked.c library/never_sleeps.c library/listening_threads.c ${PROJECT_SOURCE_DIR}/docs/examples/cancel_migration.c)
  get_filename_component(name ${source} NAME_WE)
  add_executable(${name} ${source})
  target_include_directories(${name} PRIVATE ${PROJECT_BINARY_DIR}/include)
  target_link_libraries(${name} PRIVATE libclusapi libresutils Threads::Threads)
endforeach()
target_compile_definitions(eight_threads PRIVATE _GNU_SOURCE) # for setenv()
foreach(name wrong_calls documented_refusals find_properties property_tables parameter_blocks database_values notify_event batch_notifications eight_threads failed_calls scenario_lines)
  add_test(NAME library_${name} COMMAND ${name})
  set_tests_properties(library_${name} PROPERTIES LABELS "quick" TIMEOUT 120)
  only_for(unit ${name})
endforeach()
only_for(program move_vm full_disk forked never_sleeps listening_threads cancel_migration)
foreach(name listening_threads cancel_migration)
  target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
endforeach()

# Programs that read the cluster of the scenario beside them.
foreach(name disks paths_on_volumes)
  add_executable(${name} library/${name}.c)
  target_include_directories(${name} PRIVATE ${PROJECT_BINARY_DIR}/include)
  target_link_libraries(${name} PRIVATE libclusapi libresutils)
  add_test(NAME library_${name} COMMAND ${name})
  set_tests_properties(library_${name} PROPERTIES LABELS "quick" TIMEOUT 120
    ENVIRONMENT WSFCSIM_SCENARIO=${CMAKE_CURRENT_SOURCE_DIR}/library/${name}.scn)
  only_for(unit ${name})
endforeach()

# ClusAPI that fails now and then, for capture.
add_library(faulty_clusapi MODULE library/faulty_clusapi.c)
target_link_libraries(faulty_clusapi PRIVATE libclusapi wsfcsim-model)
only_for(program faulty_clusapi)

# Sources as they are written for Windows.
if(TARGET clusapi-win32)
  separate_arguments(flags UNIX_COMMAND "${CMAKE_C_FLAGS}") # the library's sanitizers, in C++ too
  foreach(source library/windows_program.c library/windows_program.cpp ${PROJECT_SOURCE_DIR}/docs/examples/take_offline.cpp)
    get_filename_component(name ${source} NAME)
    string(REPLACE . _ name ${name})
    add_executable(${name} ${source})
    target_include_directories(${name} BEFORE PRIVATE ${PROJECT_BINARY_DIR}/include/win32 ${PROJECT_BINARY_DIR}/include)
    target_link_libraries(${name} PRIVATE clusapi-win32)
    target_compile_options(${name} PRIVATE ${flags})
    target_link_options(${name} PRIVATE ${flags})
  endforeach()
  foreach(language c cpp)
    add_test(NAME windows_program_${language} COMMAND windows_program_${language})
    set_tests_properties(windows_program_${language} PROPERTIES LABELS "quick" TIMEOUT 120)
    only_for(unit windows_program_${language})
  endforeach()
  only_for(program take_offline_cpp)
  if(NOT CMAKE_C_FLAGS MATCHES "sanitize|coverage") # both compilers must be able to link the library
    add_test(NAME replaced_functions COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/library/replaced_functions.sh
      $<TARGET_FILE:clusapi-win32> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/replaced_functions)
    add_test(NAME wide_refusals COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/library/wide_refusals.sh
      $<TARGET_FILE:clusapi-win32> ${PROJECT_BINARY_DIR}/include ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/wide_refusals)
    set_tests_properties(replaced_functions wide_refusals PROPERTIES LABELS "optimised" TIMEOUT 300 SKIP_RETURN_CODE 77)
  endif()
endif()

# What the Windows SDK's headers declare, <clusapi.h> and <resapi.h> declare.
file(GLOB sdk_tables ${PROJECT_SOURCE_DIR}/sim/testing/*/unmodelled_*.def ${CMAKE_CURRENT_SOURCE_DIR}/vectors/sdk/*.csv)
set(sdk_program ${CMAKE_CURRENT_SOURCE_DIR}/library/sdk_declarations.awk)
add_custom_command(OUTPUT sdk_declarations.c COMMAND awk -f ${sdk_program} ${sdk_tables} > sdk_declarations.c
  DEPENDS ${sdk_program} ${sdk_tables} VERBATIM)
add_executable(sdk_declarations ${CMAKE_CURRENT_BINARY_DIR}/sdk_declarations.c)
target_include_directories(sdk_declarations PRIVATE ${PROJECT_BINARY_DIR}/include)
target_link_libraries(sdk_declarations PRIVATE libclusapi libresutils)
add_test(NAME sdk_declarations COMMAND sdk_declarations)
# It calls every function that is not modelled.
set_tests_properties(sdk_declarations PROPERTIES LABELS "quick" ENVIRONMENT "WSFCSIM_ALLOW_GAP=function *")
only_for(unit sdk_declarations)

add_test(NAME library
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/library/library.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/library)
add_test(NAME backend
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/library/backend.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/backend)
add_test(NAME capture
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/library/capture.sh ${PROJECT_BINARY_DIR} ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/capture group-sets dependency placement affinity shared-volumes)
set_tests_properties(library backend capture PROPERTIES LABELS "program" TIMEOUT 300)
add_test(NAME powershell_tables COMMAND sh ${PROJECT_SOURCE_DIR}/tools/powershell_tables)
set_tests_properties(powershell_tables PROPERTIES LABELS "optimised")
add_test(NAME functions_table COMMAND sh -c
  "${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DOUT=functions.md -P ${PROJECT_SOURCE_DIR}/tools/functions_table.cmake && cmp functions.md ${PROJECT_SOURCE_DIR}/docs/generated/clusapi-functions.md || ! echo 'tools/renew writes it again'")
set_tests_properties(functions_table PROPERTIES LABELS "optimised")

# --- subjects that register their own tests ---
file(GLOB registrations CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/*.tests.cmake)
foreach(registration IN LISTS registrations)
  include(${registration})
endforeach()

# These need --wrap or a version script, which Apple's linker does not have.
if(APPLE)
  set_target_properties(explore_test subset_test allocation_sweep failing_wsfcsim probed_clusapi
    PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

# A test of more than two processor seconds is slow.  The exceptions are the unit tests and scenarios, and the end-to-end
# tests promises (all three uses), library (C programs) and backend (the Win32 backend).
set(slow_tests
  # They compile programs, or are linters.
  install symbols replaced_functions wide_refusals manual_c_tutorial manual_migration_csharp format lint style
  # They have many cases.
  safe_runs conformance_kit restore_files shared_cluster random_colleague small_world_test random_sessions generator_test write_back_test formats
  fault_matrix allocation_sweep storage_sweep refusal_sweep commit_sweep migration_outcome every_subcommand known_calls
  generated_fault_studies several_objects agent_shapes planner_routes shown_databases conversion
  course_test planned_restart_test
  least_hosts designed_clusters drain_orders many_objects separate_worlds gaps_of_programs reasons_of_programs downtime_histories
  sandbox_keeping sandbox_ways_in sandbox_databases sandbox_random_changes sandbox_interruptions released_marks
  # They start the program many times.
  assertions capture class_files clocks command_line database_cautions designs differences_of_commands downtime_cases
  earlier_labs every_interface failed_trials false_on_real_cluster generated_calibration history_cases input_limits
  inventory_conflicts kill_and_continue lab_command lab_page labs_by_mouse list_rules manual_examples manual_migration_python
  manual_migration_reasons messages one_grader open_doubts options other_clusters other_release output_files outputs_rehearsals
  patch_window random_calls rehearse rehearse_movers remote_commands resource_dlls row_orders same_grade sandbox_crowded_folder
  serve serve_http shell specification stated_values story typed_scenarios unbounded_inputs whatif whatif_cases whatif_causes
  whatif_conversion whatif_fault_matrix whatif_guesses whatif_moves whatif_questions whatif_refuted whatif_safety
  whatif_sensitivity whatif_storage whatif_tables winrm
  # It asks a server what the test specification asks the library.
  specification_served
  # It waits in real time.
  await_turns
  # They play the scenarios once more.
  kept_rows dashboard_scenarios reports outage_view sliced_scenarios logged_changes touched_values
  # They test the tools.
  queue build_cache launcher fetch_powershell source_packages units
  digests_must_fail layers_must_fail lint_must_fail requirements_must_fail symbols_must_fail)

function(add_to_tests property value)
  foreach(name IN LISTS ARGN)
    if(TEST ${name}) # some tests exist only in some builds
      set_property(TEST ${name} APPEND PROPERTY ${property} ${value})
    endif()
  endforeach()
endfunction()
add_to_tests(LABELS slow ${slow_tests} ${tests_of_releases})
add_to_tests(LABELS static-libraries install symbols manual_c_tutorial)
add_to_tests(LABELS linux explore_test subset_test allocation_sweep
  windows_program_c windows_program_cpp windows_numbers dll_utilities wsman_request_fuzz_replay) # macOS does not have these
add_to_tests(LABELS portable scenarios layers layers_must_fail style)
# Long tests start first, so that none of them runs alone at the end.
add_to_tests(COST 100 lint reports whatif scenarios store_test study_test labs_by_mouse every_interface rehearse safe_runs)
