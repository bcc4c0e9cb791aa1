# ledger: bytes, hashes, codec, entries, blocks, log, state, proofs, audit.
tl_room(tl_ledger PURE
    SOURCES
            # bytes, hashes, signatures, records; trees of hashes
            bytes/base64.c bytes/bytes.c bytes/codec_read.c bytes/codec_write.c bytes/date.c bytes/hash.c
            bytes/hash_batch.c bytes/lines.c bytes/merkle.c bytes/record.c bytes/sign.c bytes/sign_selftest.c
            bytes/status.c bytes/utf8.c
            # what is stored: writes that are not on disk yet, the tree over all keys
            state/overlay.c state/statediff.c state/statemap.c state/store.c state/store_mem.c
            # what members sign: entries, envelopes, votes, blocks, the genesis file, epochs
            block/blame.c block/block.c block/entry.c block/entry_types.c block/entry_words.c
            block/envelope.c block/epoch.c block/genesis.c block/law_entries.c block/party.c block/succession.c
            block/vote.c
            # the log, and what shows it to others: tiles, notes, checkpoints, witnesses
            log/checkpoint.c log/log.c log/note.c log/tiles.c log/tlog_policy.c log/witness.c
            # blocks executed, made final, read back, pruned, begun at a snapshot
            chain/chain.c chain/chain_exec.c chain/chain_final.c chain/chain_read.c chain/chain_slots.c
            chain/leaf_reader.c chain/notes.c chain/prune.c chain/replay.c chain/snapshot.c chain/twigs.c
            # receipts, exports, audits
            evidence/audit.c evidence/audit_store.c evidence/export.c evidence/position.c
            evidence/receipt.c evidence/receipt_final.c evidence/receipt_state.c
    HEADERS include/tl/attributes.h include/tl/check.h include/tl/status.h include/tl/limits.h
            include/tl/bytes.h include/tl/hash.h include/tl/hash_batch.h include/tl/sign.h include/tl/codec.h
            include/tl/record.h include/tl/record_unrolled.h
            include/tl/envelope.h include/tl/vote.h include/tl/block.h
            include/tl/genesis.h include/tl/genesis_schema.h include/tl/epoch.h include/tl/succession.h include/tl/blame.h include/tl/merkle.h include/tl/store.h include/tl/overlay.h
            include/tl/overlay_rewrite.h
            include/tl/base64.h include/tl/note.h include/tl/tiles.h
            include/tl/tlog_policy.h include/tl/witness.h
            include/tl/statemap.h include/tl/replay.h include/tl/keys.h
            include/tl/store_mem.h include/tl/log.h include/tl/chain.h include/tl/receipt.h
            include/tl/export.h include/tl/audit.h include/tl/entry.h include/tl/entry_words.h
            include/tl/party.h include/tl/entry_privacy.h include/tl/law_entries.h include/tl/person_entries.h include/tl/learning_entries.h
            include/tl/leaf_reader.h include/tl/notes.h include/tl/snapshot.h include/tl/prune.h include/tl/position.h include/tl/statediff.h
    PRIVATE_LINK PkgConfig::SODIUM PkgConfig::CRYPTO tl_msgpack)
# Its own files name each other's headers by folder: "chain/twigs.h".
target_include_directories(tl_ledger PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
