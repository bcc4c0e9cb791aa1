# Tools of others must accept what we write; skipped where Go or its packages are not to be had.
add_executable(foreign_data foreign_data.c)
target_link_libraries(foreign_data PRIVATE tl_flags tl_test_support)
add_test(NAME foreign_go COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh $<TARGET_FILE:foreign_data>
         ${CMAKE_CURRENT_BINARY_DIR}/data)
set_tests_properties(foreign_go PROPERTIES LABELS "foreign;long;part-core" SKIP_RETURN_CODE 77 TIMEOUT 900 COST 50)

add_test(NAME foreign_debit_files COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/debit_files.py
         ${CMAKE_BINARY_DIR})
set_tests_properties(foreign_debit_files PROPERTIES LABELS "foreign;long" SKIP_RETURN_CODE 77 TIMEOUT 900 COST 50
    ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_executable(stripe_requests stripe_requests.c)
target_link_libraries(stripe_requests PRIVATE tl_flags tl_payments tl_panic)
add_test(NAME foreign_stripe COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/stripe_mock.py
         $<TARGET_FILE:stripe_requests>)
set_tests_properties(foreign_stripe PROPERTIES LABELS "foreign;long" SKIP_RETURN_CODE 77 TIMEOUT 120)
