add_subdirectory(policy/yaml)

# tl_client: what tally is made of, apart from the commands, so that tests reach it.
add_library(tl_client STATIC)
target_sources(tl_client
    PRIVATE audit/audit_run.c import/batch.c receipt/breach.c client/business_date.c mapping/case_name.c client/client.c client/connect.c client/context.c client/node_child.c base/csv_rows.c base/decimal.c base/decision_counts.c
            client/decisions.c demo/demo_nodes.c demo/demo_report.c demo/demo_walk.c show/entry_text.c show/finding_words.c client/epochs.c replay/export_file.c client/faults.c audit/feed.c replay/fetch.c audit/follow.c audit/follow_dir.c
            client/genesis_file.c members/genesis_make.c base/gz.c import/import.c base/json.c base/date_read.c mapping/map_bind.c mapping/map_file.c mapping/map_row.c base/mem.c metro2/metro2_file.c base/opt.c base/out.c base/process_title.c client/outcome.c client/submit_today.c
            policy/policy_send.c client/promises.c replay/replica.c base/say.c import/scan.c show/show.c base/shown.c replay/stopped.c client/submit.c)
# People's files: what they are, as text, as tables.
target_sources(tl_client PRIVATE intake/book.c intake/book_number.c intake/book_parts.c intake/book_texts.c intake/column.c
    intake/format.c intake/member_file.c intake/table.c intake/table_book.c intake/table_rows.c intake/table_text.c intake/text.c intake/total.c intake/utf8.c
    intake/xml_part.c intake/yaml_file.c intake/zip_file.c)
# A mapping for a list nobody has mapped yet.
target_sources(tl_client PRIVATE mapping/case_find.c mapping/column_role.c mapping/column_values.c mapping/map_open.c mapping/suggest.c mapping/suggest_events.c mapping/suggest_write.c)
# What an auditor keeps and holds others to.
target_sources(tl_client PRIVATE audit/http_nng.c archive/publish.c archive/published.c replay/snapshot_load.c audit/witness_dir.c)
# The second readers travel in every archive.
foreach(reader tally-verify tally-verify-tiles)
    string(REPLACE "-" "_" array ${reader})
    add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c
        COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/verify/${reader}.c -DARRAY=${array}
                -DOUT=${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_embed.cmake
        DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/verify/${reader}.c ${CMAKE_SOURCE_DIR}/.cmake/tl_embed.cmake VERBATIM)
    target_sources(tl_client PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${reader}.embedded.c)
endforeach()
# A member's own cases in tables.
target_sources(tl_client PRIVATE book/casebook.c book/check.c book/count.c book/first.c book/open.c book/past.c book/policies.c book/rows.c book/schema.c)
# The day's work, and what a member calls its cases.
target_sources(tl_client PRIVATE names/folder.c names/on_ledger.c names/own_case.c names/own_names.c book/table_name.c import/batch_names.c work/work_words.c)
target_sources(tl_client PRIVATE work/due.c work/given.c work/leave.c work/outgoing.c work/person.c work/results.c work/same_person.c)
target_sources(tl_client PRIVATE work/result_columns.c work/result_when.c)
# Questions to the book.
target_sources(tl_client PRIVATE book/again.c book/made.c cases/query_book.c report/ask.c report/balances.c report/report_book.c)
target_sources(tl_client PRIVATE db/db.c db/db_open.c db/db_sqlite.c $<IF:$<BOOL:${PQ_FOUND}>,db/db_postgres.c,db/db_no_postgres.c>)
target_sources(tl_client PRIVATE book/values.c book/table_account.c book/table_action.c book/table_case.c book/table_charge.c book/table_contact.c book/table_day.c book/table_dispute.c
    book/table_leaf.c book/table_payment.c book/table_placement.c book/table_promise.c book/table_timer.c book/table_violation.c)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c
    COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql -DHEADER=book/schema.h -DNAME=tl_book_figures
            -DOUT=${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c -P ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/book/figures.sql ${CMAKE_SOURCE_DIR}/.cmake/tl_text.cmake VERBATIM)
target_sources(tl_client PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/figures.embedded.c)
# Personal data.
target_sources(tl_client PRIVATE client/person_zones.c client/vault_send.c import/batch_people.c mapping/map_lint.c)
# Evidence for one thing.
target_sources(tl_client PRIVATE receipt/receipt_check.c replay/rewind.c audit/blame.c)
# What is worked out from a whole ledger.
target_sources(tl_client PRIVATE cases/case_statement.c show/case_law.c cases/case_why.c import/interchange.c cases/inventory_list.c metro2/metro2_export.c metro2/metro2_people.c client/names.c metro2/metro2_side.c replay/past.c show/plain.c policy/policy_diff.c report/report_days.c report/report_books.c report/report_common.c
    report/report_remittances.c policy/scorecard_file.c replay/shadow.c base/sheet.c)
target_sources(tl_client PRIVATE metro2/metro2_words.c audit/http_chunks.c base/url.c archive/archive_sync.c)
# What rows of an import mean, and what it says of them.
target_sources(tl_client PRIVATE base/currency.c base/moment.c base/number_words.c base/owner.c base/grid.c base/screen.c base/spool.c base/today.c base/tree.c base/words.c base/zone_names.c import/ahead.c import/known.c import/understood.c
    mapping/entry_needs.c mapping/map_column.c mapping/day_form.c)
target_include_directories(tl_client PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tl_client PUBLIC tl_ledger tl_contracts tl_host tl_policy_yaml
    PRIVATE tl_flags tl_csv PkgConfig::JANSSON PkgConfig::UTF8PROC PkgConfig::ZLIB PkgConfig::ZIP PkgConfig::EXPAT PkgConfig::SQLITE $<$<BOOL:${PQ_FOUND}>:PkgConfig::PQ> m nng::nng)

# The commands, apart from main, so that tests can read their table.
add_library(tl_commands STATIC)
target_sources(tl_commands PRIVATE commands.c help.c show/cmd_words.c base/examples.c exit_codes.c
    audit/cmd_audit.c cases/cmd_case.c import/cmd_day.c cases/cmd_decisions.c cases/cmd_feed.c demo/cmd_demo.c archive/cmd_export.c members/cmd_genesis.c import/cmd_import.c import/import_suggest.c import/number_form.c members/cmd_keygen.c
    metro2/cmd_metro2.c import/cmd_payment.c cases/cmd_permit.c policy/cmd_policy.c receipt/cmd_promise.c cases/cmd_query.c receipt/cmd_receipt.c members/cmd_status.c members/cmd_members.c members/plan_make.c client/programs.c import/cmd_submit.c archive/cmd_tiles.c cases/cmd_totals.c members/cmd_version.c)
# The beginning: a member alone, contexts.
target_sources(tl_commands PRIVATE setup/alone.c setup/ask.c setup/cmd_context.c setup/cmd_init.c setup/first.c setup/machine.c)
target_sources(tl_commands PRIVATE work/cmd_work.c import/cmd_names.c work/cmd_work_done.c work/cmd_work_approvals.c)
target_sources(tl_commands PRIVATE audit/cmd_checkpoint.c book/cmd_book.c)
target_sources(tl_commands PRIVATE archive/cmd_backup.c archive/cmd_whole.c archive/cmd_resume.c archive/copy.c
    archive/afresh.c archive/whole_make.c archive/whole_old.c archive/whole_restore.c)
target_sources(tl_client PRIVATE client/epoch_walk.c client/epoch_policy.c client/checkpoint_ask.c)
target_sources(tl_client PRIVATE archive/prune_archive.c archive/prune_held.c archive/prune_run.c)
target_sources(tl_commands PRIVATE archive/cmd_prune.c)
target_sources(tl_commands PRIVATE audit/cmd_replay.c audit/cmd_witness.c audit/cmd_blame.c audit/cmd_evidence.c)
target_sources(tl_commands PRIVATE vault/cmd_vault.c vault/cmd_vault_heal.c vault/cmd_erasure.c members/cmd_key.c)
# Of a whole ledger.
target_sources(tl_commands PRIVATE
    cases/cmd_case_statement.c
    import/cmd_interchange.c
    cases/cmd_inventory.c
    metro2/cmd_metro2_acdv.c
    metro2/cmd_metro2_export.c
    policy/cmd_policy_diff.c
    policy/cmd_policy_adopt.c
    policy/cmd_law.c
    report/cmd_report.c
    policy/cmd_scorecard.c
)
target_link_libraries(tl_commands PUBLIC tl_client PRIVATE tl_flags)
target_compile_definitions(tl_commands PRIVATE TL_VERSION="${PROJECT_VERSION}"
    TL_EXAMPLES_SOURCE="${CMAKE_SOURCE_DIR}/docs/examples"
    TL_EXAMPLES_INSTALLED="${CMAKE_INSTALL_PREFIX}/share/tallystick/examples")
add_executable(tally $<TARGET_OBJECTS:tl_panic> main.c)
target_link_libraries(tally PRIVATE tl_flags tl_commands)
install(TARGETS tally RUNTIME)

# A case for a court or a debtor.
target_sources(tl_client PRIVATE cases/dossier.c cases/dossier_money.c cases/dossier_page.c cases/dossier_words.c)
target_sources(tl_commands PRIVATE cases/cmd_dossier.c)

# A second opinion: one file that shares nothing with the rest, libsodium apart.
add_executable(tally-verify verify/tally-verify.c)
target_link_libraries(tally-verify PRIVATE tl_flags PkgConfig::SODIUM)
add_executable(tally-verify-tiles verify/tally-verify-tiles.c)
target_link_libraries(tally-verify-tiles PRIVATE tl_flags PkgConfig::SODIUM)
install(TARGETS tally-verify tally-verify-tiles RUNTIME)
