/* guest_file.h -- the file of receipts that a guest keeps (docs/reference/guest-files.md).
 *
 * A guest has no copy of the ledger.  Each of its files ends with a signed checkpoint, and proves
 * that this extends the blocks of its receipts and the checkpoints of earlier files.  So a host
 * that rewrites its history cannot make a later file that fits an earlier one. */
#ifndef TL_RECEIPT_GUEST_FILE_H
#define TL_RECEIPT_GUEST_FILE_H

#include "client/genesis_file.h"

#include "tl/hash.h"
#include "tl/result.h"
#include "tl/workspace.h"

#define TL_GUEST_FILE_FORMAT "tallystick-guest-file/1"

/* The host's key signs a hash of the lines that no receipt proves: the first, and each row.  Both
 * sides add a line to it as they have it in memory. */
#define TL_GUEST_FILE_DOMAIN "tallystick/guest-file/v1"
void tl_guest_file_hash(struct tl_hasher *stated, const struct tl_json *line);

/* The name of the routine's copy (office_settings/changes.h) of each witness's last checkpoint. */
#define TL_WITNESSED_COPY "witnessed"

/* A log, as a block's header or a checkpoint has it. */
struct tl_log_point {
    uint64_t size;
    struct tl_hash root;
};
/* Verifies a receipt.  *row is the caller's, and has the record's leaf, type, case, date, ref and
 * body. */
TL_MUST_USE enum tl_status tl_guest_receipt_read(struct tl_bytes receipt,
                                                 const struct tl_genesis_file *genesis,
                                                 struct tl_json **row, struct tl_log_point *point,
                                                 struct tl_why *why);

/* ---- guest_file_write.c ---- */

/* It borrows a connected workspace and the stream.  It takes `scope`, whose members go into the
 * first line: `guest`, and perhaps `month`, or `from` and `until`. */
struct tl_guest_file;
struct tl_guest_file *tl_guest_file_begin(struct tl_workspace *ws, struct tl_json *scope, FILE *to);
/* Adds a line {kind: row}. */
void tl_guest_file_row(struct tl_guest_file *file, const char *kind, const struct tl_json *row);
/* Adds a record with its receipt.  The caller has decided that the guest may have every byte. */
TL_MUST_USE enum tl_status tl_guest_file_record(struct tl_guest_file *file, uint64_t leaf,
                                                struct tl_why *why);
/* Adds the proof of a case's state, and the hashes of its records from `from` on.  The caller has
 * decided that the guest may have the state. */
TL_MUST_USE enum tl_status tl_guest_file_chain(struct tl_guest_file *file, const struct tl_id *id,
                                               uint64_t from, struct tl_why *why);
/* Adds a checkpoint that a witness has cosigned. */
void tl_guest_file_witnessed(struct tl_guest_file *file, const char *note);
/* The checkpoint must be shown to extend the log of this size, if the ledger is that long. */
void tl_guest_file_since(struct tl_guest_file *file, uint64_t size);
/* Adds the proofs and the checkpoint, whose size it gives, and flushes the stream. */
TL_MUST_USE enum tl_status tl_guest_file_end(struct tl_guest_file *file, uint64_t *size,
                                             struct tl_why *why);
void tl_guest_file_free(struct tl_guest_file *file);

/* ---- guest_file_check.c ---- */

/* Whether the file begins like one. */
bool tl_is_guest_file(const char *path);

struct tl_guest_file_trust {
    /* NULL: the one in the file.  The result has its id, for the guest to compare. */
    const struct tl_genesis_file *genesis;
    FILE *earlier;             /* a file whose checkpoint this one must extend; optional */
    struct tl_log_point since; /* the same, without the file; size 0: none */
    /* Optional.  It sees each line after the first once it is checked, but the file is valid only
     * in the end.  A `chain` then has the proven `history` and `ended`, and the last line its
     * `root`. */
    void (*see)(void *host, const struct tl_json *line);
    void *host;
};
/* It needs no node.  *row, with these columns, is the caller's.  TL_ERR_FORK: the histories differ,
 * or the proof is missing.  TL_ERR_ENCODING, TL_ERR_PROOF and the like: a file is not valid. */
extern const struct tl_column tl_guest_file_columns[];
TL_MUST_USE enum tl_status tl_guest_file_check(FILE *from, const struct tl_guest_file_trust *trust,
                                               struct tl_json **row, struct tl_why *why);

#endif
