# What both programs need of the machine: files, keys, certificates, YAML, the
# RocksDB store, packing, log lines, clocks, the records of the API and the answers that a ledger alone gives.
# One foreign library per file.
tl_room(tl_host
    SOURCES
            address.c api_records.c api_request.c authors.c program.c clock.c clock_mark.c config.c file.c file_stream.c read_around.c keyfile.c logline.c
            member_rotate.c memberdir.c memberfile.c outbound.c packing.c pages.c records_place.c records_witness.c rotation_move.c shared_library.c successor.c text_lines.c tls_pin.c tlscert.c vault_box.c watchers.c why.c yaml.c yaml_get.c
            store/rocksdb_library.c store/store_ahead.c store/store_behind.c store/store_buckets.c store/store_cache.c store/store_gathered.c
            store/store_land.c store/store_open.c store/store_overflow.c store/store_pairs.c store/store_rocksdb.c store/store_seen.c store/store_spill.c
            store/store_scrub.c store/store_tail.c store/store_tree.c
            read/answer.c read/bureau_view.c read/erasures.c read/feed_page.c read/parties.c read/policies.c read/recoveries.c read/statements.c
            backup/backup_box.c backup/backup_read.c backup/backup_stage.c backup/backup_write.c
            vault/access_log.c vault/blob_pack.c vault/blob_sync.c vault/vault_blobs.c vault/vault_keys.c
            vault/vault_inspect.c
            vault/vault_parts.c vault/vault_record.c vault/vault_seals.c vault/vault_store.c
            vault/document_box.c vault/document_store.c
    HEADERS include/tl/why.h include/tl/file.h include/tl/keyfile.h include/tl/memberdir.h include/tl/address.h include/tl/config.h
            include/tl/tlscert.h include/tl/tls_pin.h include/tl/yaml.h include/tl/packing.h include/tl/store_rocksdb.h include/tl/logline.h
            include/tl/program.h include/tl/clock.h include/tl/clock_mark.h include/tl/api.h include/tl/authors.h include/tl/records_place.h include/tl/records_witness.h include/tl/vault_box.h include/tl/vault_record.h include/tl/vault_keys.h
            include/tl/vault_parts.h include/tl/watchers.h include/tl/vault_store.h include/tl/access_log.h
            include/tl/backup_file.h include/tl/backup_stage.h include/tl/input_limits.h
            include/tl/file_stream.h include/tl/mix.h include/tl/read_around.h include/tl/why_catch.h
            include/tl/rotation.h include/tl/link_fault.h include/tl/nng_text.h include/tl/outbound_rules.h
            include/tl/api_shared_documents.h include/tl/bureau_view.h
            include/tl/api_batch.h include/tl/api_trial.h include/tl/api_recoveries.h include/tl/api_documents.h include/tl/document_box.h include/tl/document_store.h
            include/tl/api_damage.h include/tl/api_health.h include/tl/store_scrub.h include/tl/pages.h include/tl/readable.h include/tl/shared_library.h
    LINK tl_ledger
    PRIVATE_LINK tl_contracts tl_rocksdb PkgConfig::YAML PkgConfig::CRYPTO PkgConfig::LZ4 nng::nng Threads::Threads)

# Apart from tl_host, because test programs say goodbye in their own way.
add_library(tl_panic STATIC panic.c)
target_link_libraries(tl_panic PUBLIC tl_ledger PRIVATE tl_flags)
# GNU ld reads an archive once, and this one may come before the archives that call it.
target_link_options(tl_panic INTERFACE LINKER:--undefined=tl_panic)
