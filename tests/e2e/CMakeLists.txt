# Process-level tests: real tallyd processes, real disks, real signals.

# A test is in `make check` unless a list or a label here says otherwise.  `make check` has a shorter test of the
# feature of each test in these three lists, often in tests/member.  `make long` runs them all.
# `make more`, and every run of CI:
set(more access api_rights api_rivals auditor auditor_guide bureau_pages default_backups demo_story everyday_pages forecast_pages founders
    guests joining migrations operations pages_customers pages_guards pages_money pages_settings pages_setup payment_races
    phone_line portal_budget portal_cards portal_debits portal_rights portal_statement portal_whole_plan
    portfolio_page released released_links
    response reviews risk rotate run_files sale send_faults shipping whatsapp)
# `make core`, and CI when the core has changed:
set(core censor chaos damaged fines flip follow fork governance history joined liars lostledger minority moves newkeys
    policydiff powercuts pruned publishers rejoin removed replay rolling rules_alone rules_by_plan skeleton strangers tripwire
    many_payments scrub_limits snapshots twofaced unmounted upgrade vaultkeys versions)
# Only `make long`, in its parts features-N:
set(features abandoned api_limits assistant_answers assistant_collector assistant_guesses bank_crash better_hour
    book_bulk bookkill books_growth bureau_disputes card_payouts case_story censorepochs consent_histories crm day_end debit_crash
    demo_loop destination dropped_relay everyday failed_payments followepochs growth guest_walls health hold_gaps hosts images
    joint_debtor large_ledger later_debts letter_facts limits list_crash lost_listed lost_people meant_debts
    figures_agree message_links metro2 metro2_vault metro2_words money_on_way month_end_page newcomer next_steps oauth one_person
    office_tutorials opinions options owner owner_pages ownreports pages_every_setting pages_help pages_oauth pages_successor pages_words
    paid_twice plan_notices portal_autopay portal_card_charges portal_card_returns portal_contact portal_links
    portal_reach portal_recall portal_user portal_validation portfolio procedures pruned_backup prunekill push
    records_long_file reimport remittances repeated report_figures report_options restore_machine restored_links
    result_debts reused_numbers run_consumers run_days run_stops second_words segments send_batches send_crash
    send_crossings shared_envelopes shared_mailbox split_names state_rules tradelines trials turns two_creditors
    undone_figures work_between)

# tl_e2e([LARGE] [COST seconds] [LABELS label...] TESTS name...)
# CTest starts tests with a higher COST first. LARGE adds e2e_NAME_large, which runs with --large in `make long`.
# A label part-NAME puts a long test into that part (tests/tools/long.sh); the parts large-N share the others.
function(tl_e2e)
    cmake_parse_arguments(E2E "LARGE" "COST" "LABELS;TESTS" ${ARGN})
    foreach(name IN LISTS E2E_TESTS)
        set(test e2e_${name})
        set(size "")
        set(labels ${E2E_LABELS})
        if(E2E_LARGE)
            set(test e2e_${name}_large)
            set(size --large)
            list(APPEND labels long)
        elseif(name IN_LIST more)
            list(APPEND labels long more)
        elseif(name IN_LIST core)
            list(APPEND labels long part-core)
        elseif(name IN_LIST features)
            list(APPEND labels long part-features)
        endif()
        add_test(NAME ${test} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/run.py
                 --build ${CMAKE_BINARY_DIR} ${size} ${name})
        set_tests_properties(${test} PROPERTIES LABELS "e2e;${labels}" TIMEOUT 1800 SKIP_RETURN_CODE 77
            COST ${E2E_COST}
            ENVIRONMENT "TALLY_SOURCE=${CMAKE_SOURCE_DIR};TALLY_BUILD=${CMAKE_BINARY_DIR};PYTHONPYCACHEPREFIX=${CMAKE_BINARY_DIR}/pycache")
    endforeach()
endfunction()

tl_e2e(COST 40 TESTS upgrade snapshots governance versions removed fork)
tl_e2e(COST 30 LABELS slow TESTS chaos procedures)
tl_e2e(COST 15 TESTS released crash powercuts tripwire minority followepochs censorepochs censor newkeys pruned
       remittances access book letters privacy strangers)
tl_e2e(COST 8 TESTS tour life portfolio reports metro2 metro2_vault acdv feed bookkill follow repeated rejoin restore
       newcomer prunekill unmounted lostledger witness twofaced skeleton opinions archive joined turns)
tl_e2e(COST 8 LABELS slow TESTS reimport)
tl_e2e(COST 4 TESTS demo fines policydiff outcome understood openitems begin owner alone busy ownreports accounts rivals
       allowance heartbeat inventory segments flip replay work approvals collector booktables vault vaultkeys states
       join liars damaged auditor deferred closed)
# These need a PostgreSQL server.
tl_e2e(COST 60 LABELS long part-servers TESTS postgres bank_postgres webhooks_postgres send_postgres staff_postgres
       machines_postgres machines_month payment_races_postgres)
# These start from releases before the last, whose programs take minutes to build.
tl_e2e(COST 60 LABELS long part-upgrades TESTS feedpast health_released payments_released rules_released)

# A file test_NAME.py is the test NAME, and needs no line above.
file(GLOB found CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} test_*.py)
list(TRANSFORM found REPLACE "^test_(.*)\\.py$" "\\1")
list(REMOVE_ITEM found health_released bank_postgres webhooks_postgres send_postgres staff_postgres machines_postgres machines_month options growth lost_people
    payments_released rules_released payment_races_postgres)
# These run only at the large size.  agency_day, furnisher, month_end, and the tests of the bank and the routine cover their features.
list(REMOVE_ITEM found half_year quarter portal_half_year bank_quarter run_quarter)
# It walks every page on two ledgers.
list(REMOVE_ITEM found page_work)
tl_e2e(COST 60 LABELS long TESTS page_work)
# Too slow for CI, which has shorter tests of their features.
set(walks assistant_talks assistant_recall ten_steps)
list(REMOVE_ITEM found ${walks})
tl_e2e(COST 60 LABELS long part-walks TESTS ${walks})
# These need other people's tools, which `make api` installs.
set(with_tools api_nginx api_schema https real_sign_on)
list(REMOVE_ITEM found ${with_tools})
tl_e2e(COST 60 LABELS long tools part-servers TESTS ${with_tools})
# These need Dovecot, which `make dovecot` installs.
set(with_dovecot real_imap dovecot_oauth)
list(REMOVE_ITEM found ${with_dovecot})
tl_e2e(COST 30 LABELS long dovecot part-servers TESTS ${with_dovecot})
# These need Chromium, which `make browser` installs.
set(with_browser browser portal_browser office_browser agency_browser guest_browser explorer_browser eight_weeks)
list(REMOVE_ITEM found ${with_browser})
tl_e2e(COST 60 LABELS long browser part-servers TESTS ${with_browser})
# These need Tryton or BottleCRM servers, which `make connections` installs.
set(with_tryton bottlecrm tryton_connector tryton_connection tryton_quarter)
list(REMOVE_ITEM found ${with_tryton})
tl_e2e(COST 60 LABELS long connections part-servers TESTS ${with_tryton})
# The acceptance cases, against the imitations.
set(with_imitations quickbooks_connection xero_connection stripe_connection)
list(REMOVE_ITEM found ${with_imitations})
tl_e2e(COST 60 LABELS long connections part-walks TESTS ${with_imitations})
# These need the vendors' specifications in TALLY_SPECS.
list(REMOVE_ITEM found xero_spec quickbooks_schemas simplefin_spec)
tl_e2e(COST 10 LABELS long connections TESTS xero_spec quickbooks_schemas simplefin_spec)
# This needs stripe-mock, which `make connections` installs.
list(REMOVE_ITEM found stripe_specification)
tl_e2e(COST 10 LABELS long connections TESTS stripe_specification)
# The bank feeds.  The first two need an OpenSSH server, which `make connections` unpacks.
list(REMOVE_ITEM found credit_routine sftp_feed simplefin_feed)
tl_e2e(COST 30 LABELS long connections part-servers TESTS sftp_feed credit_routine)
tl_e2e(COST 30 LABELS long connections part-features TESTS simplefin_feed)
# This needs Debian 13's RocksDB, which `make connections` fetches.
list(REMOVE_ITEM found other_rocksdb)
tl_e2e(COST 10 LABELS long connections part-servers TESTS other_rocksdb)
# These use such tools where they are installed.
list(REMOVE_ITEM found webhooks metrics)
tl_e2e(COST 30 LABELS tools TESTS webhooks metrics)
tl_e2e(COST 30 TESTS options growth lost_people)
tl_e2e(COST 5 TESTS ${found})

# The tests that can show more at a large size: see sized() in consortium.py.
tl_e2e(LARGE COST 60 TESTS moves better_hour many_payments scrub trials images destination exports delivery)
tl_e2e(LARGE COST 60 TESTS api_nginx doctor books_growth documents month_end run_consumers options real_imap shared_mailbox)
tl_e2e(LARGE COST 60 TESTS sale demo demo_story tour life fines policydiff reimport metro2 metro2_vault acdv reports accounts segments
       portfolio states book booktables bookkill feed understood openitems begin turns crash powercuts chaos strangers
       flip replay archive opinions censor censorepochs join liars newcomer pruned prunekill remittances library
       quarter list_crash debit_crash send_crash debits bank_quarter run_quarter webhooks bank_crash shared_envelopes api_entries
       portal_cards rules_alone send_batches rules_by_plan guest_follow payment_races)
tl_e2e(LARGE COST 60 LABELS part-api-schema TESTS api_schema)
tl_e2e(LARGE COST 60 LABELS part-rolling TESTS rolling)
tl_e2e(LARGE COST 60 LABELS part-half-year TESTS half_year)
# Two half years, each with other debtors.
tl_e2e(LARGE COST 60 LABELS part-portal-half-year-1 part-portal-half-year-2 TESTS portal_half_year)
set_tests_properties(e2e_api_schema_large e2e_half_year_large e2e_portal_half_year_large e2e_rolling_large
    PROPERTIES TIMEOUT 5400)

# It links the library alone, so it can include only the public headers.
add_executable(library_user library_user.c)
target_link_libraries(library_user PRIVATE tl_flags tl_library tl_panic Threads::Threads)
add_executable(queue_user queue_user.c)
target_link_libraries(queue_user PRIVATE tl_flags tl_library tl_panic Threads::Threads)

add_executable(guests_load guests_load.c)
target_link_libraries(guests_load PRIVATE tl_flags tl_member tl_panic)

add_executable(books_driver books_driver.c)
target_link_libraries(books_driver PRIVATE tl_flags tl_formats tl_panic)

add_executable(provider_user provider_user.c $<TARGET_OBJECTS:tl_panic>)
target_link_libraries(provider_user PRIVATE tl_flags tl_send)

# A clock and a disk that go wrong, preloaded into nodes (chaos.py).
add_library(tally_faults SHARED faults.c faults_sectors.c)
target_compile_definitions(tally_faults PRIVATE _GNU_SOURCE)
target_link_libraries(tally_faults PRIVATE tl_flags ${CMAKE_DL_LIBS})
add_library(tally_killer SHARED killer.c)
target_compile_definitions(tally_killer PRIVATE _GNU_SOURCE)
target_link_libraries(tally_killer PRIVATE tl_flags ${CMAKE_DL_LIBS})
add_library(tally_meter SHARED meter.c)
target_compile_definitions(tally_meter PRIVATE _GNU_SOURCE)
target_link_libraries(tally_meter PRIVATE tl_flags ${CMAKE_DL_LIBS} PkgConfig::SQLITE Threads::Threads)
add_executable(tally_store_keys store_keys.c)
target_link_libraries(tally_store_keys PRIVATE tl_flags tl_host tl_panic)

# tallyd, but for the functions that NAME.c exchanges.
function(tl_faulty_node name)
    add_executable(tallyd_${name} ${CMAKE_SOURCE_DIR}/node/tallyd.c ${name}.c)
    target_link_libraries(tallyd_${name} PRIVATE tl_flags tl_node tl_panic Threads::Threads)
    target_include_directories(tallyd_${name} PRIVATE ${CMAKE_SOURCE_DIR}/node)
    target_compile_definitions(tallyd_${name} PRIVATE TL_VERSION="${PROJECT_VERSION}")
    list(TRANSFORM ARGN PREPEND "LINKER:--wrap=")
    target_link_options(tallyd_${name} PRIVATE ${ARGN})
endfunction()
tl_faulty_node(censor tl_mempool_put tl_mempool_pending tl_net_broadcast)
tl_faulty_node(diverge tl_overlay_put)
tl_faulty_node(liar tl_snapshot_file_read)
tl_faulty_node(forger tl_checkpoint_note)
tl_faulty_node(repeat tl_chain_check tl_chain_build tl_out_vote)
tl_faulty_node(twofaced tl_out_vote tl_rejoin_open)
tl_faulty_node(unheard tl_net_send)

# The stored office has fixed ports.
set_tests_properties(e2e_migrations e2e_released e2e_released_links PROPERTIES RESOURCE_LOCK released_office)
