# tests of contracts
add_library(tl_test_rig STATIC rig.c rig_show.c)
target_include_directories(tl_test_rig PUBLIC .)
target_link_libraries(tl_test_rig PUBLIC tl_contracts PRIVATE tl_test_support tl_flags PkgConfig::CMOCKA)
# Helpers that several tests share, compiled once.
add_library(tl_test_shipped STATIC shipped.c people.c)
target_link_libraries(tl_test_shipped PUBLIC tl_test_rig tl_policy_yaml PRIVATE tl_test_support tl_flags PkgConfig::CMOCKA)
add_library(tl_test_script STATIC script.c naive_law.c naive_steps.c)
target_link_libraries(tl_test_script PUBLIC tl_test_rig PRIVATE tl_test_support tl_flags PkgConfig::CMOCKA)

# This test suspends and removes a member, which the rig cannot do from outside the contract.
set_property(SOURCE test_bureau_disputes.c PROPERTY INCLUDE_DIRECTORIES ${CMAKE_SOURCE_DIR}/contracts)

# A proof of claim for a debt that was reaffirmed, under a later stay.
add_test(NAME oracle_kept COMMAND contracts_tests test_oracle 20 239)
set_tests_properties(oracle_kept PROPERTIES LABELS contracts)
# An installment is paid ahead while a charge is past due.
add_test(NAME next_step_kept COMMAND contracts_tests test_next_step 400 101)
set_tests_properties(next_step_kept PROPERTIES LABELS contracts ENVIRONMENT TALLY_SOURCE=${CMAKE_SOURCE_DIR})
# A backdated entry on a recalled debt; a backdated payment between two returned ones.
add_test(NAME properties_kept_recall COMMAND contracts_tests test_properties 400 15 a_word_of_no_weight_changes_nothing)
add_test(NAME properties_kept_letters COMMAND contracts_tests test_properties 400 4 steps_keep_their_distance)
# A backdated entry on a debt that was placed before its due date; on one that was paid, then canceled.
add_test(NAME properties_kept_early COMMAND contracts_tests test_properties 400 119 a_word_of_no_weight_changes_nothing)
add_test(NAME properties_kept_canceled COMMAND contracts_tests test_properties 400 197 a_word_of_no_weight_changes_nothing)
set_tests_properties(properties_kept_recall properties_kept_letters properties_kept_early properties_kept_canceled
    PROPERTIES LABELS contracts)
# A late payment takes back a stage that was reached under a plan, and a hold stands by then.
add_test(NAME any_order_kept_stage COMMAND contracts_tests test_any_order 50 398)
# A charge opens a paid debt again, after a bankruptcy was reported on another one.
add_test(NAME any_order_kept_report COMMAND contracts_tests test_any_order 50 565)
set_tests_properties(any_order_kept_stage any_order_kept_report PROPERTIES LABELS contracts
    ENVIRONMENT TALLY_SOURCE=${CMAKE_SOURCE_DIR})
# A legal notice on the day that military service was reported on another debt.
add_test(NAME verdict_kept COMMAND contracts_tests test_verdict 10 1050)
set_tests_properties(verdict_kept PROPERTIES LABELS contracts ENVIRONMENT TALLY_SOURCE=${CMAKE_SOURCE_DIR})

# Golden rows of the shared domain vectors, read in place.
add_library(tl_test_vector STATIC vector.c)
target_include_directories(tl_test_vector PUBLIC .)
target_link_libraries(tl_test_vector PUBLIC tl_contracts tl_test_support PkgConfig::JANSSON PRIVATE tl_flags PkgConfig::CMOCKA)

add_library(tl_metro2_rig STATIC metro2_rig.c)
target_include_directories(tl_metro2_rig PUBLIC .)
target_link_libraries(tl_metro2_rig PUBLIC tl_contracts tl_test_support PRIVATE tl_flags PkgConfig::CMOCKA)

tl_suites(contracts_tests LABELS contracts
    HELPERS naive_money.c naive_parts.c naive_permit.c naive_person.c naive_reach.c valid_entries.c
    LINK tl_test_script tl_test_shipped tl_test_vector tl_metro2_rig tl_test_case_world tl_commands PkgConfig::ZLIB)

# docs/reference/rules.md is what the table, the policies and the tests say.
add_test(NAME rules_are_documented
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_rules.py --check ${CMAKE_SOURCE_DIR})
# docs/reference/lifecycle.md likewise: transitions, timers, holds and entries of the domain reference.
add_test(NAME lifecycle_is_documented
    COMMAND Python3::Interpreter ${CMAKE_SOURCE_DIR}/tests/tools/make_lifecycle.py --check ${CMAKE_SOURCE_DIR})
set_tests_properties(lifecycle_is_documented PROPERTIES LABELS "contracts;docs" ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
set_tests_properties(rules_are_documented PROPERTIES LABELS "contracts;docs" ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# tl_long_histories(SUITE COUNT PER_SEED PARTS...): COUNT random histories for `make long`, of which a seed gives PER_SEED.
# Each part runs two tests at once, and each test goes on from the last one's seeds.
function(tl_long_histories suite count per_seed)
    list(LENGTH ARGN parts)
    math(EXPR seeds "(${count} / ${per_seed} + 2 * ${parts} - 1) / (2 * ${parts})")
    math(EXPR share "${seeds} * ${per_seed}")
    set(seed 1)
    foreach(part IN LISTS ARGN ARGN)
        add_test(NAME ${suite}_large_from_${seed} COMMAND contracts_tests test_${suite} ${share} ${seed})
        set_tests_properties(${suite}_large_from_${seed} PROPERTIES TIMEOUT 3600 LABELS "long;part-${part}"
            ENVIRONMENT TALLY_SOURCE=${CMAKE_SOURCE_DIR})
        math(EXPR seed "${seed} + ${seeds}")
    endforeach()
endfunction()
tl_long_histories(protected 100000 50 histories)
tl_long_histories(rival_reports 10000 1 histories)
tl_long_histories(deadlines 10000 5000 histories)
tl_long_histories(started 10000 5000 histories)
tl_long_histories(strangers 100000 200 histories)
tl_long_histories(same_commission 20000 1 histories)
tl_long_histories(next_step 100000 200 histories)
tl_long_histories(tiers 200 1 histories)
tl_long_histories(verdict 100000 10 histories)
tl_long_histories(any_order 100000 50 any-order-1 any-order-2)
tl_long_histories(properties 100000 400 properties-1 properties-2)
tl_long_histories(oracle 5000 20 properties-1 properties-2)

# `make core` runs the longest suites, in place of `make check`.
set_property(TEST test_histories test_list_order test_oracle test_properties APPEND PROPERTY LABELS part-core)
