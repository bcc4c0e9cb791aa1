add_subdirectory(host)
add_subdirectory(consensus)
add_subdirectory(signer)

# node: how a node is run.  Everything here may block or fail; what must not is
# in the rooms below.
tl_room(tl_node
    SOURCES
            work/backpressure.c work/known.c work/mailbox.c work/mempool.c work/together.c work/turns.c
            work/workers.c
            net/addresses.c net/announcement.c net/doors.c
            net/answer.c net/api_socket.c net/dial.c net/earshot.c net/frames.c net/guests.c net/hangup.c
            net/hello.c net/listen.c net/neighbours.c net/net.c net/ping.c net/resolve.c net/stream.c net/wire.c
            state/bodies.c state/clock_guard.c state/compare.c state/damage.c state/disk_full.c state/disk_room.c state/disk_write.c state/fail.c state/stop_reasons.c state/snapshot_progress.c
            state/notes_past.c state/own_events.c state/replace.c state/replace_inside.c state/serve.c state/snapshot_file.c state/tripwire.c
            agree/accuse.c agree/agree.c agree/author_rights.c agree/behind.c agree/checkpoint.c agree/evidence.c
            agree/execute.c agree/finality.c agree/places.c agree/identity.c agree/late.c agree/outbox.c agree/propose.c
            agree/verify.c agree/disk_written.c agree/closing.c agree/own_entries.c agree/stranded.c
            sync/catchup.c sync/snapshot_fetch.c sync/level.c sync/rejoin.c sync/standing.c sync/repair.c sync/repair_replay.c
            vault/vault.c vault/vault_ask.c vault/vault_deliver.c vault/vault_follow.c vault/vault_jobs.c vault/vault_backup.c
            vault/vault_past.c vault/vault_reads.c vault/vault_scrub.c vault/vault_turn.c
            vault/document_asks.c vault/document_case.c vault/document_fetch.c vault/document_serve.c vault/documents.c
            api/access.c api/feed.c api/health.c api/leaf_access.c api/query.c api/records.c api/report.c api/requests.c api/watching.c
            api/submit.c api/trial.c
            checks.c epoch.c loop.c scrub.c start.c
    HEADERS include/tl/backpressure.h include/tl/mailbox.h include/tl/workers.h include/tl/together.h include/tl/mempool.h include/tl/net.h
            include/tl/known.h include/tl/api_socket.h include/tl/version.h
    LINK tl_ledger tl_contracts tl_bft tl_host tl_signer
    PRIVATE_LINK nng::nng Threads::Threads)
# Its own files name each other's headers by folder: "net/dial.h".
target_include_directories(tl_node PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(tl_node PRIVATE TL_VERSION="${PROJECT_VERSION}")

add_executable(tallyd tallyd.c)
target_include_directories(tallyd PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tallyd PRIVATE tl_flags tl_node tl_panic Threads::Threads)
target_compile_definitions(tallyd PRIVATE TL_VERSION="${PROJECT_VERSION}")
install(TARGETS tallyd RUNTIME)
