# A whole member in one process: see member.h.  tests/world uses it too.
add_library(tl_test_member OBJECT member.c node_thread.c transport.c command.c rows.c placing.c sending.c
    debit_files.c ../node/scratch.c)
target_link_libraries(tl_test_member PRIVATE tl_flags
    PUBLIC tl_test_support tl_send tl_node PkgConfig::GMIME PkgConfig::CMOCKA Threads::Threads)
target_include_directories(tl_test_member PUBLIC . ${CMAKE_SOURCE_DIR}/tests/node)
set_property(SOURCE node_thread.c PROPERTY INCLUDE_DIRECTORIES ${CMAKE_SOURCE_DIR}/node)
target_compile_definitions(tl_test_member PUBLIC TL_TEST_EXAMPLES="${CMAKE_SOURCE_DIR}/docs/examples")
set(replaced
    tl_clock_wall_ms time  # member.c
    tl_call_open tl_call_close tl_child_run  # command.c
    nng_dialer_start nng_ctx_send nng_ctx_recv tl_api_answer  # transport.c
    tl_clock_mono_ms tl_clock_sleep_ms
    tl_request_seal tl_sign tl_sig_verify tl_sign_selftest)
list(TRANSFORM replaced PREPEND "LINKER:--wrap=")
target_link_options(tl_test_member INTERFACE ${replaced})

tl_suites(member_tests LABELS member LINK tl_test_member
    HELPERS receivables.c debiting.c carding.c story.c telling.c clerk.c fake_books.c hosting.c listing.c)
target_link_options(member_tests PRIVATE LINKER:--wrap=tl_connector_named)  # fake_books.c
target_link_options(member_tests PRIVATE LINKER:--wrap=tl_machines_copy_differs)  # test_gate_table.c

# Every cause against every act.  `make check` takes a sample of the causes.
add_test(NAME gate_table_whole COMMAND member_tests test_gate_table)
set_tests_properties(gate_table_whole PROPERTIES TIMEOUT 900 LABELS "long;more"
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_CASES=99")

# 10,000 histories for `make long`.  A seed is a firm with 20 of them.
foreach(seed 1 251)
    add_test(NAME true_stories_large_from_${seed} COMMAND member_tests test_true_stories)
    set_tests_properties(true_stories_large_from_${seed} PROPERTIES TIMEOUT 3600 LABELS "long;part-stories"
        ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_CASES=5000;TALLY_SEED=${seed}")
endforeach()

# Each shipped policy's whole course.  `make check` follows only its first days.
add_test(NAME due_steps_whole COMMAND member_tests test_due_steps)
set_tests_properties(due_steps_whole PROPERTIES TIMEOUT 1800 LABELS "long;part-features"
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_CASES=60")

# 200 debts by each path, and a dentist's 1,000.
add_test(NAME debt_intake_large COMMAND member_tests test_debt_intake)
set_tests_properties(debt_intake_large PROPERTIES TIMEOUT 1800 LABELS long
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_FULL_SIZE=1")

# Every history of two invoices and three more events.  `make check` goes up to two.
add_test(NAME list_reading_whole COMMAND member_tests test_list_reading)
set_tests_properties(list_reading_whole PROPERTIES TIMEOUT 3600 LABELS long
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_FULL_SIZE=1")

add_test(NAME departures_large COMMAND member_tests test_departures)
set_tests_properties(departures_large PROPERTIES TIMEOUT 900 LABELS long
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_FULL_SIZE=1")

add_test(NAME hosts_large COMMAND member_tests test_hosts)
set_tests_properties(hosts_large PROPERTIES TIMEOUT 3600 LABELS long
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_GUESTS=1000")

# The longest suites, which `make asan QUICK=1` leaves out.
set_property(TEST test_guest_work test_mirror test_outbox test_returns test_schedules test_sightings test_suggestions
    test_true_stories APPEND PROPERTY LABELS heavy)

# 200 generated policies and scenarios.  `make check` tries 10.
add_test(NAME trial_agrees_large COMMAND member_tests test_trial_agrees)
set_tests_properties(trial_agrees_large PROPERTIES TIMEOUT 1800 LABELS long
    ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_CONTEXT=;TALLY_CASES=200")
