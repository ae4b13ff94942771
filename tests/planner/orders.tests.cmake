add_test(NAME row_orders COMMAND sh ${CMAKE_CURRENT_LIST_DIR}/row_orders.sh $<TARGET_FILE:wsfcsim> ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/row_orders)
add_test(NAME drain_orders COMMAND sh ${PROJECT_SOURCE_DIR}/tests/serve/with_python.sh ${PROJECT_BINARY_DIR}/drain_orders
  python3 ${CMAKE_CURRENT_LIST_DIR}/drain_orders.py $<TARGET_FILE:wsfcsim>)
set_tests_properties(row_orders drain_orders PROPERTIES LABELS "program" TIMEOUT 900 SKIP_RETURN_CODE 77)
