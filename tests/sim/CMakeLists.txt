# Whole consortiums on one seed.  The node is the real one; the simulator takes
# the place of what it stands on (sim.h says which doors), so its objects come
# before the archives on the link line.
set(JOURNAL ${CMAKE_SOURCE_DIR}/node/signer/journal_file.c)
set_source_files_properties(${JOURNAL} PROPERTIES COMPILE_OPTIONS
    "-U_FORTIFY_SOURCE;-Dopen=sim_open;-Dread=sim_read;-Dpwrite=sim_pwrite;-Dfsync=sim_fsync;-Dfdatasync=sim_fdatasync;-Dftruncate=sim_ftruncate;-Dfstat=sim_fstat;-Dclose=sim_close")
set(SNAPSHOT ${CMAKE_SOURCE_DIR}/node/state/snapshot_file.c)
set_source_files_properties(${SNAPSHOT} PROPERTIES COMPILE_OPTIONS
    "-U_FORTIFY_SOURCE;-Dopen=snap_open;-Dunlink=snap_unlink;-Dpread=snap_pread;-Dclose=snap_close")
add_library(tl_sim OBJECT chance.c checkers.c clients.c disk.c epochs.c flaws.c hosts.c lies.c machine.c moves.c net.c
            options.c rot.c snapshots.c toy_sign.c workload.c world.c ${JOURNAL} ${SNAPSHOT})
target_include_directories(tl_sim PRIVATE ${CMAKE_SOURCE_DIR}/node ${CMAKE_SOURCE_DIR}/node/signer
    ${CMAKE_SOURCE_DIR}/node/consensus)
target_link_libraries(tl_sim PUBLIC tl_flags tl_test_support tl_node)
foreach(name tl_bft_init tl_sign_guard tl_core_standstill_go_on tl_core_fetch_missing
        tl_core_block_fit tl_core_on_block tl_signer_votes tl_block_apply tl_bft_wants_vote
        tl_core_on_vote tl_core_on_tip tl_core_on_not_built tl_core_propose_try tl_header_encode
        tl_epoch_voters tl_core_enter tl_core_on_tick tl_core_evidence_of_vote tl_sign_below tl_core_nullify)
    target_link_options(tl_sim INTERFACE LINKER:--wrap=${name})
endforeach()
add_executable(tallysim tallysim.c)
target_include_directories(tallysim PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_libraries(tallysim PRIVATE tl_sim)
add_executable(test_flaws test_flaws.c)
target_include_directories(test_flaws PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_libraries(test_flaws PRIVATE tl_sim)
add_executable(test_bound test_bound.c)
target_include_directories(test_bound PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_libraries(test_bound PRIVATE tl_sim)
add_executable(test_backlog test_backlog.c)
target_include_directories(test_backlog PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_libraries(test_backlog PRIVATE tl_sim)
add_executable(test_far test_far.c)
target_include_directories(test_far PRIVATE ${CMAKE_SOURCE_DIR}/node)
target_link_libraries(test_far PRIVATE tl_sim)
add_test(NAME sim_one_member_away COMMAND test_far 1)
set_tests_properties(sim_one_member_away PROPERTIES TIMEOUT 900)
add_test(NAME sim_backlog_becomes_final COMMAND test_backlog 5)
set_tests_properties(sim_backlog_becomes_final PROPERTIES TIMEOUT 900)
add_test(NAME sim_bound_of_safety COMMAND test_bound 3)
set_tests_properties(sim_bound_of_safety PROPERTIES TIMEOUT 900)
add_test(NAME sim_flaws_are_caught COMMAND test_flaws 80)
add_test(NAME sim_flaws_are_listed COMMAND Python3::Interpreter
    ${CMAKE_SOURCE_DIR}/tests/tools/flaws_table.py)
set_tests_properties(sim_flaws_are_listed PROPERTIES LABELS "lint;docs")
add_test(NAME sim_kept_seeds COMMAND tallysim -f ${CMAKE_CURRENT_SOURCE_DIR}/seeds.txt)
add_test(NAME sim_few_seeds COMMAND tallysim 1000 8)
add_test(NAME sim_same_history_twice COMMAND tallysim -r 2000 2)
set_tests_properties(sim_kept_seeds sim_few_seeds sim_same_history_twice PROPERTIES TIMEOUT 900)
# The other short runs stay in `make check`.
set_tests_properties(sim_one_member_away sim_bound_of_safety PROPERTIES LABELS "long;part-core")
# It tests the simulator, not a feature, and takes longer than any test of `make check`.
set_tests_properties(sim_flaws_are_caught PROPERTIES COST 100 TIMEOUT 1800 LABELS long)
# As in run_sim.sh: simulated machines boot all the time, and memory that goes back to the system is cleared again.
set_tests_properties(sim_one_member_away sim_backlog_becomes_final sim_bound_of_safety sim_flaws_are_caught
    sim_kept_seeds sim_few_seeds sim_same_history_twice
    PROPERTIES ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.mmap_max=0:glibc.malloc.trim_threshold=2000000000)

# The same with more seeds, for `make long`.
add_test(NAME sim_one_member_away_large COMMAND test_far 3)
add_test(NAME sim_backlog_becomes_final_large COMMAND test_backlog 10)
add_test(NAME sim_bound_of_safety_large COMMAND test_bound 10)
add_test(NAME sim_same_history_twice_large COMMAND tallysim -r 2000 8)
set_tests_properties(sim_one_member_away_large sim_backlog_becomes_final_large sim_bound_of_safety_large
    sim_same_history_twice_large PROPERTIES TIMEOUT 1800 LABELS long)

# Every schedule of a few cores; a short walk in CTest, the whole by hand.
add_executable(exhaustive exhaustive.c)
target_include_directories(exhaustive PRIVATE ${CMAKE_SOURCE_DIR}/node/consensus)
target_link_libraries(exhaustive PRIVATE tl_flags tl_test_support tl_bft)
add_test(NAME exhaustive_small_worlds COMMAND exhaustive 12000)
set_tests_properties(exhaustive_small_worlds PROPERTIES TIMEOUT 900 LABELS "long;part-core")
