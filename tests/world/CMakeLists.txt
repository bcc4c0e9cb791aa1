# The simulated world: docs/internals/world.md.
include(web/web.cmake)

# It gets no include folder of the office, so the judge cannot share its code.
file(GLOB judge_sources CONFIGURE_DEPENDS truth/*.c judge/*.c)
add_library(tl_world_judge STATIC ${judge_sources})
target_include_directories(tl_world_judge PUBLIC truth judge)
target_link_libraries(tl_world_judge PRIVATE tl_flags)

file(GLOB sources CONFIGURE_DEPENDS actors/*.c events/*.c runner/*.c)
add_executable(world ${sources} ${WEB_SOURCES})
target_include_directories(world PRIVATE actors events web)
target_compile_definitions(world PRIVATE WORLD_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}"
    WORLD_BUILD="${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(world PRIVATE tl_flags tl_world_judge tl_test_member PkgConfig::CRYPTO ${WEB_LINK})
set(replaced ${WEB_WRAPS}
    tl_written_send tl_timing_hours tl_pages_send tl_tasks_of_ledger tl_entry_encode  # actors/flaws.c
    tl_connector_named  # actors/connector.c
    tl_db_number tl_job_summary tl_pubkey_valid crypto_pwhash_str_alg tl_job_learn  # actors/shortcuts.c
    tl_random_for node_thread_start pthread_create  # actors/randomness.c
    scratch_port nng_stream_dialer_alloc nng_stream_listener_alloc  # actors/seams.c
    tl_records_commit tl_smtp_attempt)
list(TRANSFORM replaced PREPEND "LINKER:--wrap=")
target_link_options(world PRIVATE ${replaced})

function(tl_world_test name labels)
    add_test(NAME ${name} COMMAND world ${ARGN})
    set_tests_properties(${name} PROPERTIES TIMEOUT 3000 LABELS "slow;${labels}" COST 60)
endfunction()

# A small world of each role, and one by two routes.
set(small --jobs 1 --people 20 --days 14)
tl_world_test(world_lender "" --seed 10 ${small})
tl_world_test(world_agency "" --seed 2 ${small})
tl_world_test(world_supplier "" --seed 3 ${small})
tl_world_test(world_routes "" --seed 12 ${small})

# A world with a partner's node gives the same trace twice, and the same money under another salt.
tl_world_test(world_repeats "" --seed 3 --twice --salts 2 --jobs 1 --people 10 --days 3)

# A tape guards a mended fault, or expects a known breach.
file(GLOB tapes CONFIGURE_DEPENDS tapes/*.tape)
foreach(tape IN LISTS tapes)
    cmake_path(GET tape STEM name)
    tl_world_test(world_tape_${name} "long;part-world-tapes" --jobs 1 --salts 3 ${tape})
endforeach()
foreach(flaw IN ITEMS no-write-back any-hour no-steps no-tasks)
    tl_world_test(world_flaw_${flaw} "long;part-world-tapes" --flaw ${flaw} --seed 3 --seeds 30 --people 20 --days 21)
endforeach()
foreach(flaw IN ITEMS fraud-unheld deletion-forgotten)
    tl_world_test(world_flaw_${flaw} "long;part-world-tapes" --flaw ${flaw} --seed 3 --seeds 40 --often disputes-at-bureau
        --with lender --part-time --people 6 --days 45)
endforeach()
