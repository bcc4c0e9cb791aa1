/* tradeline_store.h -- the Metro 2 records that a furnisher has sent, or a bureau has received.
 *
 * Each record is encrypted by itself, so that an erasure takes one person out of every file.  The
 * terms for a search are keyed hashes.  Failures stay in records->db.  Write in a transaction. */
#ifndef TL_RECORDS_TRADELINE_STORE_H
#define TL_RECORDS_TRADELINE_STORE_H

#include "records.h"

#include "tl/metro2.h"

/* A file without its records.  The header names the furnisher, and no debtor. */
struct tl_stored_file {
    struct tl_id id;
    char furnisher[TL_MEMBER_ID_MAX + 1u];
    uint32_t cycle;   /* yyyymm */
    uint32_t number;  /* among the furnisher's files of that cycle, from 1 */
    bool own;         /* this member is the furnisher */
    bool correction;  /* it is outside the cycle (AUD) */
    uint32_t bureaus; /* of an own file: those that it is for, one bit each */
    bool pending;     /* an own file is not sent yet; a received one is not in the folder yet */
    int64_t refused;  /* records that came with it, and that the ledger does not vouch for */
    int64_t made_s;
    size_t header_bytes; /* 0: what came was no Metro 2 file */
    uint8_t header[TL_METRO2_MAIN_BYTES + 16u];
};

/* One record, as its bytes are in the file. */
struct tl_stored_record {
    struct tl_id case_id;
    struct tl_hash salt;
    struct tl_hash hash; /* the ledger's: SHA-256 of the salt and the bytes */
    int64_t leaf;        /* of a received record: the report that has this hash; else 0 */
    uint32_t cycle;      /* set by reading */
    size_t len;
    uint8_t bytes[TL_METRO2_RECORD_MAX + 16u];
};

/* A file that is there already only becomes pending again. */
void tl_stored_file_put(struct tl_records *records, const struct tl_stored_file *file);
void tl_stored_file_done(struct tl_records *records, const struct tl_id *file);
/* `place` orders a file's records.  Of an erased case only the place is kept. */
void tl_stored_record_put(struct tl_records *records, const struct tl_id *file, int64_t place,
                          const struct tl_stored_record *record);

/* Every file, oldest first.  The caller frees the array with tl_mem_free. */
struct tl_stored_file *tl_stored_files(struct tl_records *records, size_t *count);
/* The number of a file's records that are not erased. */
int64_t tl_stored_file_count(struct tl_records *records, const struct tl_id *file);

/* These loop over records that are not erased, as TL_EACH_ROW does over rows: those of a file, in
 * order; a furnisher's newest of a case; and the one that has a hash. */
#define TL_RECORDS_OF_FILE(record, records, file)                                                  \
    TL_STORED(record, records, TL_ROWS_ALL, "r.file = ? ORDER BY r.place",                         \
              TL_VALUES(TL_ID_TEXT(file)))
#define TL_NEWEST_RECORD(record, records, id, furnisher)                                           \
    TL_STORED(record, records, TL_ROWS_FIRST,                                                      \
              "r.case_id = ? AND f.furnisher = ? ORDER BY f.cycle DESC, f.number DESC LIMIT 1",    \
              TL_VALUES(TL_ID_TEXT(id), furnisher))
#define TL_RECORD_HASHED(record, records, id, hash)                                                \
    TL_STORED(record, records, TL_ROWS_FIRST, "r.case_id = ? AND r.hash = ? LIMIT 1",              \
              TL_VALUES(TL_ID_TEXT(id), tl_cell_blob(tl_bytes((hash)->b, TL_HASH_BYTES))))
#define TL_STORED(record, records, extent, condition, ...)                                         \
    TL_RECORDS(struct tl_stored_record, record, tl_stored_record_reader, records, extent,          \
               (records)->db,                                                                      \
               "SELECT r.case_id, r.hash, r.leaf, r.sealed, f.cycle FROM tradeline_record r JOIN"  \
               " tradeline_file f ON f.file = r.file WHERE r.sealed IS NOT NULL AND " condition,   \
               __VA_ARGS__)
extern const struct tl_row_reader tl_stored_record_reader;

/* The leaves of the reports whose record was received, in order: those of one case, or all if
 * `only` is NULL.  The caller frees the array. */
int64_t *tl_stored_leaves(struct tl_records *records, const struct tl_id *only, size_t *count);

/* The secret from which the salts of a cycle's own records follow, so that the same record has the
 * same hash in a second export.  Those of earlier cycles are destroyed, because they would let
 * somebody test a guess about an erased person. */
void tl_stored_seed(struct tl_records *records, uint32_t cycle, struct tl_hash *out);

/* ---- searching ---- */

/* What a tradeline is found by: "account", "born" or "ssn", and its text in the record. */
struct tl_stored_term {
    const char *kind;
    struct tl_bytes text;
};
void tl_stored_term_put(struct tl_records *records, struct tl_stored_term term,
                        const struct tl_id *id, const char *furnisher);
/* The caller gets {case, furnisher} for each tradeline that has ever had the term. */
struct tl_json *tl_stored_term_find(struct tl_records *records, struct tl_stored_term term);

#endif
