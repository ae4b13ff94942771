add_executable(sliced_scenarios browser/sliced_scenarios.c)
target_link_libraries(sliced_scenarios PRIVATE wsfcsim-scenario)
file(GLOB_RECURSE all_scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*.scn)
add_test(NAME sliced_scenarios COMMAND sliced_scenarios ${all_scenarios})
set_tests_properties(sliced_scenarios PROPERTIES LABELS "optimised" TIMEOUT 600)
only_for(program sliced_scenarios)

# The preset `web` is the only user of sim/browser.  It is also built here, for the sanitizers and clang-tidy.
file(GLOB browser_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/browser/*.c)
file(GLOB wasm_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sim/browser/wasm/*.c ${PROJECT_SOURCE_DIR}/sim/browser/planner/*.c
  ${PROJECT_SOURCE_DIR}/tools/page_grader/*.c)
add_library(browser STATIC EXCLUDE_FROM_ALL ${browser_sources})
target_link_libraries(browser PUBLIC wsfcsim-console wsfcsim-labs wsfcsim-dashboard)
add_library(browser_wasm_parts OBJECT EXCLUDE_FROM_ALL ${wasm_sources})
target_compile_definitions(browser_wasm_parts PRIVATE _GNU_SOURCE WSFCSIM_VERSION="${PROJECT_VERSION}") # for fopencookie()

add_executable(browser_test browser/browser_test.c)
target_link_libraries(browser_test PRIVATE browser PkgConfig::CRITERION)
add_test(NAME browser_test COMMAND browser_test)

add_executable(browser_fuzz_replay fuzz/browser_fuzz.c fuzz/replay.c)
target_link_libraries(browser_fuzz_replay PRIVATE browser)
file(GLOB corpus CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/corpus/browser_fuzz/*)
add_test(NAME browser_fuzz_replay COMMAND browser_fuzz_replay ${corpus})
set_tests_properties(browser_test browser_fuzz_replay PROPERTIES LABELS "quick" TIMEOUT 600)
only_for(unit browser_test browser_fuzz_replay)
