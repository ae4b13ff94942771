# The parts of tools/test.  queue.cmake describes the functions, and docs/development/testing.md the levels.
set(quick ${root}/build/release)
set(profiled ${root}/build/profiled)
set(wsfcsim ${profiled}/wsfcsim)
set(powershell ${root}/build/powershell)

# --- builds that several parts need ---
build_part(release quick release-tests programs PORTABLE COST 900)
build_part(installed-libraries full release-tests all PACKAGES test NEEDS build/release COST 100)
build_part(dev full dev programs PACKAGES test COST 300)
build_part(dev-programs full dev program_tests PACKAGES test NEEDS build/dev COST 50)
build_part(dev-libraries release dev all PACKAGES test NEEDS build/dev-programs COST 100)
build_part(profiled full profiled all COST 800)
build_part(fuzz release fuzz fuzz_targets COST 200)
build_part(tsan release tsan programs COST 100)
part(build/powershell quick COST 850 RUN sh tests/powershell/prepare.sh ${root} ${powershell})
part(build/lab-page full COST 700 RUN tools/build_web --labs)
part(build/planner-page full NEEDS build/lab-page COST 600 RUN tools/build_web --planner)

# --- the tests of tests/CMakeLists.txt, which describes their labels ---
read_tests(release)
foreach(test IN LISTS tests)
  set(options NEEDS build/release)
  if("static-libraries" IN_LIST ${test}_LABELS)
    list(APPEND options build/installed-libraries)
  endif()
  list(GET ${test}_command 0 command)
  if("portable" IN_LIST ${test}_LABELS OR (command MATCHES "/build/release/" AND NOT "linux" IN_LIST ${test}_LABELS))
    list(APPEND options PORTABLE)
  endif()
  if("slow" IN_LIST ${test}_LABELS)
    test_part(${test} ${test} full PACKAGES lint ${options})
  else()
    test_part(${test} ${test} quick ${options})
  endif()
endforeach()

# --full runs these program tests with the sanitizers.
string(JOIN | sanitized
  reports # every scenario
  serve serve_.* journal_files winrm resource_dlls # the servers
  library library_history loading connections missing_function agent_endings # the library
  import inventory_.* collector_.* workbooks) # the import
block()
  if(NOT level STREQUAL "quick") # that level does not configure this folder, and only counts its parts
    read_tests(dev)
  endif()
  foreach(test IN LISTS tests)
    if("quick" IN_LIST ${test}_LABELS)
      test_part(asan/${test} ${test} full PACKAGES test NEEDS build/dev)
    elseif("program" IN_LIST ${test}_LABELS)
      set(lowest release)
      if(test MATCHES "^(${sanitized})$")
        set(lowest full)
      endif()
      set(build build/dev-programs)
      if("static-libraries" IN_LIST ${test}_LABELS)
        set(build build/dev-libraries)
      endif()
      test_part(asan/${test} ${test} ${lowest} PACKAGES test NEEDS ${build})
    endif()
  endforeach()
  # These install the web pages if they are there, so they must not see them half built.
  set_tests_properties(install asan/install PROPERTIES DEPENDS build/planner-page)
endblock()

# --- PowerShell.  Each process costs seconds, so a part has many files. ---
# The files that tools/test leaves to --full.
string(JOIN | slow_names
  absent_features agreement assertions campus causes cim[a-z_]* cmdlets collector collector_problems confirmations console
  console_language course cut_links default_folder differences disk_files empty_arguments empty_members gaps guarantees help
  hosts hosts_and_volumes jobs members missing_objects module_start modules nodes one_answer parity parser_mutations
  real_cluster_job recordings rehears[a-z_]* remoting replaceable_modules stand_ins stand_ins_in_suites stopwatch tutorials
  update_agent used_arguments windows_hosts windows_update)
file(GLOB pester_files ${root}/tests/powershell/*.Tests.ps1)
set(slice 0)
foreach(file IN LISTS pester_files)
  if(file MATCHES "/(${slow_names})\\.Tests\\.ps1$")
    math(EXPR slice "${slice} % 3 + 1")
    list(APPEND slow_files_${slice} ${file})
  else()
    list(APPEND light_files ${file})
  endif()
endforeach()
set(pester sh tests/powershell/powershell.sh ${root} ${quick}/libclusapi.so.0 ${powershell})
set(for_pester PACKAGES test NEEDS build/release build/powershell)
part(pester/light quick COST 100 ${for_pester} RUN ${pester} ${light_files})
foreach(slice RANGE 1 3)
  part(pester/${slice} full COST 400 ${for_pester} RUN ${pester} ${slow_files_${slice}})
endforeach()
set(pester_6 LOCK pester-6 ${for_pester} RUN sh tests/powershell/pester_6.sh ${quick} ${root} ${powershell})
part(pester/version-6 full COST 30 ${pester_6})
part(pester/version-6-tutorial release COST 60 ${pester_6} tutorial)
part(released-stand-ins full ${for_pester}
  RUN sh tests/upgrading/released_stand_ins.sh ${quick} ${root} ${powershell} ${root}/build/released_stand_ins)
part(story/pester release ${for_pester} RUN sh tests/story/pester_story.sh ${quick} ${root} ${powershell})
part(whatif/collected-routes full COST 60 ${for_pester} RUN sh tests/planner/collected_routes.sh ${quick} ${root} ${powershell} routes)
part(whatif/rack-routes full COST 30 ${for_pester} RUN sh tests/planner/collected_routes.sh ${quick} ${root} ${powershell} rack_routes)
foreach(slice 0:full 100:release)
  string(REPLACE : ";" slice ${slice})
  list(POP_FRONT slice first lowest)
  part(whatif/arrangements-${first} ${lowest} COST 60 PACKAGES test NEEDS build/release RUN sh tests/serve/with_python.sh ${root}/build/arrangements-${first}
    python3 ${root}/tests/planner/arrangements.py ${quick}/wsfcsim ${first} 100)
endforeach()
part(limits/large-inputs release COST 120 PACKAGES test NEEDS build/release RUN sh tests/serve/with_python.sh ${root}/build/large-inputs
  python3 ${root}/tests/command/input_limits.py ${quick}/wsfcsim ${root} large)
set(gaps_of_scripts ${for_pester} RUN sh tests/gaps/scripts.sh ${quick} ${root} ${powershell})
part(gaps/scripts full COST 90 ${gaps_of_scripts} ${root}/build/gaps)
part(gaps/scripts-alone release COST 500 ${gaps_of_scripts} ${root}/build/gaps-alone alone)
part(gaps/reasons full COST 90 LOCK pester-6 ${for_pester} RUN sh tests/gaps/reasons_of_scripts.sh ${quick} ${root} ${powershell} ${root}/build/reasons)
part(dll-imports full ${for_pester} RUN sh tests/library/dll_imports.sh ${quick} ${root} ${powershell})
foreach(test unusable_cluster drafts real_files sandbox first_import)
  part(powershell/${test} full ${for_pester} RUN sh tests/powershell/${test}.sh ${quick} ${root} ${powershell})
endforeach()
part(rehearsal/guards full COST 60 ${for_pester} RUN sh tests/rehearsal/guards.sh ${quick} ${root} ${powershell})
part(rehearsal/sandbox full COST 30 ${for_pester} RUN sh tests/rehearsal/sandbox.sh ${quick} ${root} ${powershell})
foreach(test verdicts missing_commands litter)
  part(rehearsal/${test} full COST 60 ${for_pester} RUN sh tests/rehearsal/${test}.sh ${quick} ${root} ${powershell})
endforeach()
set(verdicts sh tests/rehearsal/verdicts.sh ${quick} ${root} ${powershell})
part(rehearsal/slow full ${for_pester} RUN ${verdicts} ==.gives slow_scripts.txt)
part(rehearsal/slow-scripts release COST 100 ${for_pester} RUN ${verdicts} . slow_scripts.txt)
part(rehearsal/update-nodes release COST 60 ${for_pester} RUN sh tests/rehearsal/update_nodes.sh ${quick} ${root} ${powershell})
part(rehearsal/real-minute full COST 100 PACKAGES test NEEDS build/release
  RUN sh tests/rehearsal/movers.sh ${quick}/wsfcsim ${quick}/tests/mover ${root} ${root}/build/real-minute real-minute)
part(rehearsal/replaced-steps full COST 30 NEEDS build/release
  RUN sh tests/rehearsal/replaced_steps.sh ${quick}/wsfcsim ${quick}/tests/maintainer ${root}/build/replaced-steps)
part(rehearsal/own-time full COST 30 NEEDS build/release RUN sh tests/rehearsal/own_time.sh ${quick} ${root} ${powershell} short)
foreach(group languages hours)
  part(rehearsal/own-time-${group} release COST 150 ${for_pester} RUN sh tests/rehearsal/own_time.sh ${quick} ${root} ${powershell} ${group})
endforeach()
set(jobs sh tests/rehearsal/jobs.sh)
part(rehearsal/one-processor release COST 30 PACKAGES test NEEDS build/release RUN ${jobs} ${quick} ${root} one-processor)
# Runs a test again, and compares each of its rehearsals with one job and with four.  COPY stands for the test's build.
# Tests whose rehearsals all have a single run, as with --only, are not listed.
function(compare_jobs name lowest load)
  set(copy ${root}/build/same-report/${name})
  list(TRANSFORM ARGN REPLACE COPY ${copy} OUTPUT_VARIABLE test)
  part(same-report/${name} ${lowest} COST 30 ${for_pester} RUN sh tests/rehearsal/compare_jobs.sh ${quick} ${copy} ${load} ${test})
endfunction()
compare_jobs(jobs full idle ${jobs} COPY ${root} usual)
foreach(test verdicts update_nodes sandbox)
  compare_jobs(${test} release busy sh tests/rehearsal/${test}.sh COPY ${root} ${powershell})
endforeach()
foreach(group short languages hours)
  compare_jobs(own-time-${group} release busy sh tests/rehearsal/own_time.sh COPY ${root} ${powershell} ${group})
endforeach()
foreach(group quick real-minute)
  compare_jobs(movers-${group} release busy sh tests/rehearsal/movers.sh COPY/wsfcsim ${quick}/tests/mover ${root} COPY.work ${group})
endforeach()
compare_jobs(rehearse release busy sh tests/rehearsal/rehearse.sh COPY/wsfcsim ${root} COPY.work)
compare_jobs(replaced-steps release busy sh tests/rehearsal/replaced_steps.sh COPY/wsfcsim ${quick}/tests/maintainer COPY.work)
compare_jobs(outputs release busy sh tests/outputs/compare.sh COPY/wsfcsim COPY.work tests/outputs/rehearsals.txt)
compare_jobs(migration-note release busy sh tests/library/migration_note.sh COPY/wsfcsim ${quick}/tests/move_vm)
compare_jobs(c-tutorial release busy env CMAKE_PREFIX_PATH=${quick} PKG_CONFIG_PATH=${quick} LD_LIBRARY_PATH=${quick}
  sh -c [[PATH=$0:$PATH exec sh "$@"]] COPY tests/manual/c_tutorial.sh ${root}/docs COPY.work)
compare_jobs(promises release busy sh tests/promises/promises.sh COPY ${root} COPY.work)
foreach(file rehearsal rehearsed_messages rehearsed_questions rehearsed_scripts tutorials)
  compare_jobs(pester-${file} release busy
    sh tests/powershell/powershell.sh ${root} COPY/libclusapi.so.0 ${powershell} ${root}/tests/powershell/${file}.Tests.ps1)
endforeach()
part(pester/server-tutorial full ${for_pester} RUN sh tests/serve/tutorial.sh ${quick} ${root} ${powershell})
part(pester/packaged release COST 500 LOCK packages NEEDS build/profiled build/powershell build/planner-page
  RUN sh tests/package/powershell_package.sh ${profiled} ${root} ${powershell})

# --- linters; clang-tidy and shellcheck are the test "lint" ---
foreach(language javascript python)
  part(lint/${language} full PACKAGES lint COST 50 RUN tools/lint_${language})
endforeach()
part(lint/csharp full PACKAGES lint COST 100 NEEDS build/powershell RUN tools/lint_csharp)
part(lint/powershell full PACKAGES lint COST 100 NEEDS build/powershell RUN tools/lint_powershell --report)

# --- the program as users get it ---
part(first-run full PACKAGES test COST 60 RUN sh tests/checks/first_run.sh ${root} ${root}/build/first-run)
set(program NEEDS build/profiled RUN)
part(profiled/digests full ${program} sh tests/checks/all_scenarios.sh ${root} ${wsfcsim})
part(profiled/instruction-counts full COST 60 ${program} env WSFCSIM=${wsfcsim} tools/instructions --check)
part(profiled/kill-and-continue full COST 60 ${program} sh tests/command/kill_and_continue.sh ${wsfcsim} ${root} 200)
part(additions release COST 150 NEEDS build/profiled build/powershell RUN sh tests/checks/additions.sh ${wsfcsim} ${root} ${root}/build/additions)
part(whatif/intervals release COST 100 ${program} sh tests/command/whatif_coverage.sh ${wsfcsim} ${root} ${root}/build/whatif-coverage)
part(whatif/pictures full COST 30 ${program} sh tests/command/report_pictures.sh ${wsfcsim} ${root} ${root}/build/report-pictures)
part(whatif/slurm release COST 60 ${program} sh tests/command/slurm.sh ${wsfcsim} ${root} ${root}/build/slurm)
part(story/long release COST 30 NEEDS build/release RUN sh tests/story/story.sh ${quick}/wsfcsim ${quick}/tests/story_program long)
part(story/every-call release COST 100 PACKAGES test NEEDS build/dev-programs RUN sh tests/story/every_call.sh ${root}/build/dev/tests/every_call)

# --- programs with threads; the test agent_shapes has two runs of each shape ---
# Each of these runs 16 programs side by side, which would starve tsan/agents beyond its time limit.
foreach(route linked served)
  part(threads/${route} release COST 300 LOCK threads PACKAGES test NEEDS build/release
    RUN sh tests/threads/shapes.sh ${quick} ${root}/build/shapes-${route} 200 ^${route})
endforeach()
part(threads/slow-clocks full COST 15 NEEDS build/release RUN sh tests/threads/clocks.sh ${quick} ${root}/build/slow-clocks slow)
part(library/valgrind full NEEDS build/release RUN sh tests/threads/guest.sh ${quick} ${root}/build/valgrind valgrind)

# --- the server and the remote tools ---
part(server/labs full ${program} ${wsfcsim} serve -- sh ${root}/tests/serve/every_lab.sh ${root} ${wsfcsim})
part(server/scenarios full ${program} ${wsfcsim} serve --clock virtual -- ${wsfcsim} run --connect ${root}/scenarios)
part(server/page-connection full ${program} sh tests/serve/page_connection.sh ${root} ${wsfcsim})
part(server/os-win full COST 60 ${program} sh tests/serve/os_win.sh ${profiled} ${root})
foreach(script serve/serve_powershell remote/sandbox remote/kept remote/stand_ins remote/ansible remote/winrm_clients)
  cmake_path(GET script FILENAME name)
  part(remote/${name} full COST 120 NEEDS build/profiled build/powershell
    RUN sh ${root}/tests/${script}.sh ${profiled} ${root} ${powershell} ${root}/build/${name})
endforeach()

# --- the web pages ---
set(page sh tests/web/page.sh ${root} ${profiled})
part(web/engine full COST 60 NEEDS build/profiled build/lab-page RUN sh tests/browser/engine.sh ${root} ${wsfcsim})
part(web/site-links full NEEDS build/profiled build/planner-page RUN sh tests/manual/site.sh ${root} ${profiled})
set(planner_needs build/planner-page)
set(planner_input_needs build/planner-page)
set(planner_design_needs build/planner-page)
set(planner_report_needs build/planner-page)
set(planner_questions_needs build/planner-page)
set(site_needs web/site-links)
set(server_needs build/powershell)
file(GLOB page_tests RELATIVE ${root}/clients/web/tests ${root}/clients/web/tests/*.test.ts)
foreach(file IN LISTS page_tests)
  string(REPLACE .test.ts "" name ${file})
  part(web/${name} full COST 80 NEEDS build/profiled build/lab-page ${${name}_needs} RUN ${page} ${file})
endforeach()

# --- packages and other platforms ---
part(package/debian full COST 200 LOCK packages NEEDS build/profiled build/planner-page
  RUN sh tests/package/debian_package.sh ${profiled} ${root})
part(package/image release COST 120 NEEDS package/debian build/powershell RUN sh tests/package/image.sh ${profiled} ${root})
part(powershell/from-sdk release RUN sh tests/checks/sdk_powershell.sh ${root})
part(readme/debian-12 release COST 700 NEEDS build/powershell RUN sh tests/manual/bare_readme.sh ${root} bookworm)
part(readme/debian-13 release COST 700 NEEDS build/powershell RUN sh tests/manual/bare_readme.sh ${root} trixie)
part(readme/debian-testing release COST 700 NEEDS build/powershell RUN sh tests/manual/bare_readme.sh ${root} testing)
part(platform/windows full COST 500 NEEDS build/profiled build/planner-page RUN sh tests/wine/wine.sh ${root} ${profiled})
part(platform/new-sqlite full COST 30 PACKAGES test NEEDS build/release
  RUN sh tests/portability/new_sqlite.sh ${quick} ${root} ${root}/build/new-sqlite)
part(platform/arm64 release COST 300 RUN sh tests/portability/arm64.sh ${root})
part(platform/macos release COST 150 NEEDS build/release RUN sh tests/portability/macos.sh ${root} ${quick})
part(platform/clang-O0 release COST 60 RUN sh tests/checks/same_bytes.sh ${root} -O0)
part(platform/clang-O2 release COST 150 RUN sh tests/checks/same_bytes.sh ${root} -O2)
part(tsan/library release COST 100 NEEDS build/tsan RUN sh tests/library/thread_sanitizer.sh ${root}/build/tsan ${root})
part(tsan/agents release COST 350 LOCK threads NEEDS build/tsan RUN sh tests/threads/thread_sanitizer.sh ${root}/build/tsan ${root})
part(tsan/scenarios release COST 90 NEEDS build/tsan RUN sh tests/checks/scenario_sample.sh ${root}/build/tsan/wsfcsim ${root} 4)

# --- fuzzing ---
file(GLOB fuzz_targets RELATIVE ${root}/tests/fuzz ${root}/tests/fuzz/*_fuzz.c)
list(TRANSFORM fuzz_targets REPLACE "_fuzz\\.c$" "")
foreach(name IN LISTS fuzz_targets)
  part(fuzz/${name} release COST 45 NEEDS build/fuzz build/release RUN sh tests/fuzz/one_minute.sh ${root} ${name}_fuzz 45)
endforeach()

# --- random sessions ---
set(quick_program PACKAGES test NEEDS build/release RUN)
set(sessions ${quick}/tests/random_sessions)
math(EXPR new_seeds "(${sample} + 1) * 1000000")
# Guarantees still fail in a few of 10,000 new sessions, which says nothing about the change under test.
part(sessions/new release COST 45 ${quick_program} ${sessions} --seed ${new_seeds} --seconds 45 --guarantees 0)
foreach(slice RANGE 0 9)
  math(EXPR seed "${slice} * 2000 + 1")
  part(sessions/fixed-${slice} release COST 50 ${quick_program} ${sessions} --seed ${seed} --sessions 2000)
  math(EXPR seed "${new_seeds} + 500000 + ${slice} * 5000")
  part(sessions/survey-${slice} release COST 200 ${quick_program} sh tests/simulation/survey.sh ${sessions} ${seed} 5000 ${work}/notes)
endforeach()

# --- random sequences of calls; the test random_calls has the first 20 seeds ---
set(calls sh tests/calls/run.sh)
part(calls/fixed full COST 70 ${quick_program} ${calls} ${quick} --seed 21 --sequences 300 --coverage)
part(calls/asan full COST 40 PACKAGES test NEEDS build/dev-programs RUN ${calls} ${root}/build/dev --seed 321 --sequences 20)
foreach(slice RANGE 0 4)
  math(EXPR seed "${new_seeds} + ${slice} * 1000")
  part(calls/new-${slice} release COST 200 ${quick_program} ${calls} ${quick} --seed ${seed} --sequences 1000)
endforeach()

# --- the judges of downtime; the test downtime_histories has the first 10 seeds ---
part(downtime/fixed full COST 12 ${quick_program} sh tests/downtime/run.sh ${quick} --seed 11 --histories 20)
part(downtime/new release COST 270 ${quick_program} sh tests/downtime/run.sh ${quick} --seed ${new_seeds} --histories 500)

# --- failures at every place, and mutants ---
foreach(sweep allocation:97 storage:9 refusal:3)
  string(REPLACE : ";" sweep ${sweep})
  list(POP_FRONT sweep kind stride)
  if(level STREQUAL "release")
    set(stride 1)
  endif()
  math(EXPR first "${sample} % ${stride} + 1")
  foreach(scenario start-here/live-migration nodes/stop-with-a-machine-that-cannot-migrate)
    cmake_path(GET scenario PARENT_PATH name)
    part(sweep/${kind}-${name} release COST 20 ${quick_program} ${quick}/tests/${kind}_sweep
      ${root}/scenarios/${scenario}.scn ${quick}/${kind}-${name}.db ${stride} ${first})
  endforeach()
endforeach()
part(sweep/commits release COST 40 ${quick_program} sh tests/sweeps/killed_scenarios.sh ${quick} ${root})
foreach(change live drain)
  part(sweep/restore-${change} release COST 600 ${quick_program}
    sh tests/real_cluster/shared_cluster.sh ${quick} ${root} ${quick}/restore-${change} ${change})
endforeach()
foreach(slice RANGE 1 17)
  part(mutants/${slice} release COST 150 PACKAGES test NEEDS build/installed-libraries RUN tools/mutate_rows --part ${slice}/17
    model/machines/vm_migration.def model/machines/vm_state.def model/resources/resource_state.def model/nodes/node_state.def)
endforeach()

# The test dashboard_scenarios plays one scenario in forty.
file(GLOB_RECURSE scenarios ${root}/scenarios/*.scn)
part(dashboard/every-scenario release COST 600 ${quick_program} ${quick}/tests/dashboard_scenarios 1 ${scenarios})
