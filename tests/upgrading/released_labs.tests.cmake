# A test for each folder of tests/vectors that has lab work.
file(GLOB lab_folders CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}/tests/vectors ${PROJECT_SOURCE_DIR}/tests/vectors/*/labs)
list(SORT lab_folders COMPARE NATURAL)
set(releases_since_0_11 "")
foreach(folder IN LISTS lab_folders)
  get_filename_component(folder ${folder} DIRECTORY)
  string(MAKE_C_IDENTIFIER labs_${folder} name)
  add_test(NAME ${name} COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/released_labs.sh
    $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/${name} ${folder})
  set_tests_properties(${name} PROPERTIES LABELS "program" TIMEOUT 900)
  if(folder MATCHES "^release-(.*)" AND CMAKE_MATCH_1 VERSION_GREATER_EQUAL 0.11.0)
    list(APPEND releases_since_0_11 ${CMAKE_MATCH_1})
  endif()
endforeach()

add_test(NAME browser_work_before_0_12
  COMMAND browser_work ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/released_labs before-0.12.0 ${releases_since_0_11})
set_tests_properties(browser_work_before_0_12 PROPERTIES LABELS "program" TIMEOUT 300)

add_test(NAME one_grader COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/one_grader.sh
  $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/one_grader)
set_tests_properties(one_grader PROPERTIES LABELS "program" TIMEOUT 300)
