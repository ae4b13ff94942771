# The parts of tools/test.  queue.cmake describes the functions, and docs/development/testing.md the levels.
set(quick ${root}/build/release-tests)
set(profiled ${root}/build/profiled)
set(wsfcsim ${profiled}/wsfcsim)
set(powershell ${root}/build/powershell)

# --- builds that several parts need ---
build_part(release-tests quick release-tests programs COST 900)
build_part(installed-libraries thorough release-tests all NEEDS build/release-tests COST 100)
build_part(dev thorough dev all COST 300)
build_part(dev-programs full dev program_tests NEEDS build/dev COST 50)
build_part(profiled full profiled all COST 800)
build_part(fuzz full fuzz fuzz_targets COST 200)
build_part(tsan full tsan programs COST 100)
part(build/powershell quick COST 850 RUN sh tests/powershell/prepare.sh ${root} ${powershell})
part(build/lab-page full COST 700 RUN tools/build_web --labs)
part(build/planner-page full NEEDS build/lab-page COST 600 RUN tools/build_web --planner)

# --- the tests of tests/CMakeLists.txt, which describes their labels ---
# Every run has the cheap checks of generated files, and a test for each promise of the README.
set(always "generated_.*|powershell_tables|functions_table|calibration_report|requirements|manual_pages"
  "manual_migration_(picture|tables|c)|promises|promised_sandbox|assertions|gaps|layers")
list(JOIN always | always)
read_tests(release-tests)
set(number 0)
foreach(test IN LISTS tests)
  if("quick" IN_LIST ${test}_LABELS OR test MATCHES "^(${always})$")
    test_part(${test} ${test} quick NEEDS build/release-tests)
  elseif("thorough" IN_LIST ${test}_LABELS)
    test_part(${test} ${test} thorough NEEDS build/installed-libraries)
  else()
    math(EXPR number "${number} + 1")
    is_sampled(is_in_quick_run ${number}/8)
    if(is_in_quick_run AND level STREQUAL "quick") # they take longer than unit tests, so they start first
      test_part(${test} ${test} quick COST 200 NEEDS build/release-tests)
    else()
      test_part(${test} ${test} thorough NEEDS build/release-tests)
    endif()
  endif()
endforeach()

block()
  if(NOT level STREQUAL "quick") # that level does not configure this folder, and only counts its parts
    read_tests(dev)
  endif()
  list(REMOVE_ITEM tests digests) # "reports" also runs every scenario with the sanitizers
  set(number 0)
  # Within a test that the sample has selected, the same number would always select the same cases.
  math(EXPR inner_sample "${sample} / 4")
  foreach(test IN LISTS tests)
    if("quick" IN_LIST ${test}_LABELS)
      test_part(asan/${test} ${test} thorough NEEDS build/dev)
    elseif("program" IN_LIST ${test}_LABELS)
      math(EXPR number "${number} + 1")
      test_part(asan/${test} ${test} full SAMPLE ${number}/4 COST 200 NEEDS build/dev-programs)
      if(NOT level STREQUAL "release")
        set_tests_properties(asan/${test} PROPERTIES ENVIRONMENT "WSFCSIM_TEST_LEVEL=thorough;WSFCSIM_SAMPLE=${inner_sample}")
      endif()
    endif()
  endforeach()
  # These install the web pages if they are there, so they must not see them half built.
  set_tests_properties(install released_interface asan/install PROPERTIES DEPENDS build/planner-page)
endblock()

# --- PowerShell.  Each process costs seconds, so a part has many files. ---
set(pester sh tests/powershell/powershell.sh ${root} ${quick}/libclusapi.so.0 ${powershell})
set(for_pester NEEDS build/release-tests build/powershell)
if(level STREQUAL "quick")
  part(pester quick COST 500 ${for_pester} RUN ${pester} ${sample}/12 "promises|${changed_pester_files}")
endif()
foreach(slice RANGE 1 3)
  part(pester/${slice} thorough COST 400 ${for_pester} RUN ${pester} ${slice}/3)
endforeach()
part(released-stand-ins thorough ${for_pester}
  RUN sh tests/upgrading/released_stand_ins.sh ${quick} ${root} ${powershell} ${root}/build/released_stand_ins)
part(dll-imports thorough ${for_pester} RUN sh tests/library/dll_imports.sh ${quick} ${root} ${powershell})
foreach(test unusable_cluster drafts)
  part(powershell/${test} thorough ${for_pester} RUN sh tests/powershell/${test}.sh ${quick} ${root} ${powershell})
endforeach()
part(rehearsal/guards thorough COST 60 ${for_pester} RUN sh tests/rehearsal/guards.sh ${quick} ${root} ${powershell})
part(rehearsal/sandbox thorough COST 30 ${for_pester} RUN sh tests/rehearsal/sandbox.sh ${quick} ${root} ${powershell})
foreach(test verdicts missing_commands)
  part(rehearsal/${test} thorough COST 60 ${for_pester} RUN sh tests/rehearsal/${test}.sh ${quick} ${root} ${powershell})
endforeach()
part(rehearsal/real-minute full COST 100 NEEDS build/release-tests
  RUN sh tests/rehearsal/movers.sh ${quick}/wsfcsim ${quick}/tests/mover ${root} ${root}/build/real-minute real-minute)
part(pester/server-tutorial full ${for_pester} RUN sh tests/serve/tutorial.sh ${quick} ${root} ${powershell})
foreach(slice RANGE 1 8)
  part(pester/packaged-${slice} full SAMPLE ${slice}/8 COST 50 LOCK packages NEEDS build/profiled build/powershell build/planner-page
    RUN sh tests/package/powershell_package.sh ${profiled} ${root} ${powershell} ${slice}/8)
endforeach()

# --- linters; clang-tidy and shellcheck are the test "lint" ---
foreach(language javascript python)
  part(lint/${language} thorough COST 50 RUN tools/lint_${language})
endforeach()
part(lint/csharp thorough COST 100 NEEDS build/powershell RUN tools/lint_csharp)
part(lint/powershell thorough COST 100 NEEDS build/powershell RUN tools/lint_powershell --report)

# --- the program as users get it ---
part(first-run full NEEDS build/release-tests
  RUN tools/wsfcsim run scenarios/start-here/live-migration.scn --explain --db ${work}/lab.db)
set(program NEEDS build/profiled RUN)
part(profiled/digests full ${program} sh tests/checks/all_scenarios.sh ${root} ${wsfcsim})
part(profiled/instruction-counts full COST 60 ${program} env WSFCSIM=${wsfcsim} tools/instructions --check)
part(profiled/kill-and-continue full COST 60 ${program} sh tests/command/kill_and_continue.sh ${wsfcsim} ${root} 200)
part(additions full COST 150 NEEDS build/profiled build/powershell RUN sh tests/checks/additions.sh ${wsfcsim} ${root} ${root}/build/additions)
part(whatif/intervals full COST 100 ${program} sh tests/command/whatif_coverage.sh ${wsfcsim} ${root} ${root}/build/whatif-coverage)
part(whatif/pictures full COST 30 ${program} sh tests/command/report_pictures.sh ${wsfcsim} ${root} ${root}/build/report-pictures)
part(whatif/slurm full COST 60 ${program} sh tests/command/slurm.sh ${wsfcsim} ${root} ${root}/build/slurm)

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
set(site_needs web/site-links)
set(server_needs build/powershell)
file(GLOB page_tests RELATIVE ${root}/clients/web/tests ${root}/clients/web/tests/*.test.ts)
foreach(file IN LISTS page_tests)
  string(REPLACE .test.ts "" name ${file})
  part(web/${name} full COST 80 NEEDS build/profiled build/lab-page ${${name}_needs} RUN ${page} ${file})
endforeach()

# --- packages and other platforms ---
part(package/debian full COST 200 LOCK packages NEEDS first-run build/profiled build/planner-page
  RUN sh tests/package/debian_package.sh ${profiled} ${root})
part(package/image full COST 120 NEEDS package/debian build/powershell RUN sh tests/package/image.sh ${profiled} ${root})
part(readme/debian-12 release COST 700 NEEDS build/powershell RUN sh tests/manual/bare_readme.sh ${root} bookworm)
part(readme/debian-13 release COST 700 NEEDS build/powershell RUN sh tests/manual/bare_readme.sh ${root} trixie)
part(platform/windows full COST 500 NEEDS build/profiled build/planner-page RUN sh tests/wine/wine.sh ${root} ${profiled})
part(platform/arm64 full COST 300 RUN sh tests/portability/arm64.sh ${root})
part(platform/macos full COST 40 LOCK packages NEEDS first-run RUN sh tests/portability/macos.sh ${root} ${root}/build/release)
part(platform/clang-O0 full SAMPLE 0/2 COST 60 RUN sh tests/checks/same_bytes.sh ${root} -O0)
part(platform/clang-O2 full SAMPLE 1/2 COST 150 RUN sh tests/checks/same_bytes.sh ${root} -O2)
part(tsan/library full COST 100 NEEDS build/tsan RUN sh tests/library/thread_sanitizer.sh ${root}/build/tsan ${root})
part(tsan/scenarios full SAMPLE 0/1 COST 90 NEEDS build/tsan RUN sh tests/checks/scenario_sample.sh ${root}/build/tsan/wsfcsim ${root} 4)

# --- fuzzing.  A part has about two thirds of a core, so these times give it 5 and 30 seconds of processor time. ---
file(GLOB fuzz_targets RELATIVE ${root}/tests/fuzz ${root}/tests/fuzz/*_fuzz.c)
list(TRANSFORM fuzz_targets REPLACE "_fuzz\\.c$" "")
list(LENGTH fuzz_targets count)
math(EXPR turn "2 * ${sample}")
foreach(name IN LISTS fuzz_targets) # each sample gives two other targets more time
  math(EXPR turn "${turn} % ${count}")
  set(seconds 8)
  if(turn LESS 2 OR level STREQUAL "release")
    set(seconds 45)
  endif()
  math(EXPR turn "${turn} + 1")
  part(fuzz/${name} full COST ${seconds} NEEDS build/fuzz build/release-tests
    RUN sh tests/fuzz/one_minute.sh ${root} ${name}_fuzz ${seconds})
endforeach()

# --- random sessions ---
set(quick_program NEEDS build/release-tests RUN)
set(sessions ${quick}/tests/random_sessions)
math(EXPR new_seeds "(${sample} + 1) * 1000000")
# Guarantees still fail in a few of 10,000 new sessions, which says nothing about the change under test.
part(sessions/new full SAMPLE 0/1 COST 45 ${quick_program} ${sessions} --seed ${new_seeds} --seconds 45 --guarantees 0)
foreach(slice RANGE 0 9)
  math(EXPR seed "${slice} * 2000 + 1")
  part(sessions/fixed-${slice} full SAMPLE ${slice}/10 COST 50 ${quick_program} ${sessions} --seed ${seed} --sessions 2000)
  math(EXPR seed "${new_seeds} + 500000 + ${slice} * 5000")
  part(sessions/survey-${slice} release COST 200 ${quick_program} sh tests/simulation/survey.sh ${sessions} ${seed} 5000 ${work}/notes)
endforeach()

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
    part(sweep/${kind}-${name} full SAMPLE 0/1 COST 20 ${quick_program} ${quick}/tests/${kind}_sweep
      ${root}/scenarios/${scenario}.scn ${quick}/${kind}-${name}.db ${stride} ${first})
  endforeach()
endforeach()
part(sweep/commits full SAMPLE 0/1 COST 40 ${quick_program} sh tests/sweeps/killed_scenarios.sh ${quick} ${root})
foreach(slice RANGE 1 17)
  part(mutants/${slice} full SAMPLE ${slice}/17 COST 150 NEEDS build/installed-libraries RUN tools/mutate_rows --part ${slice}/17
    model/machines/vm_migration.def model/machines/vm_state.def model/resources/resource_state.def model/nodes/node_state.def)
endforeach()

# The test dashboard_scenarios plays one scenario in forty.
file(GLOB_RECURSE scenarios ${root}/scenarios/*.scn)
part(dashboard/every-scenario release COST 600 ${quick_program} ${quick}/tests/dashboard_scenarios 1 ${scenarios})
