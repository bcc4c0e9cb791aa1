/* waiting_rows.h -- the stored operations of waiting.h, as the files of this folder share them.
 *
 * Failures stay in records->db, where no status is returned. */
#ifndef TL_POST_WAITING_ROWS_H
#define TL_POST_WAITING_ROWS_H

#include "write.h"

#include "records/records.h"

#define TL_WAITING_ID 33u

/* A batch of writes, between tl_waiting_begin and tl_waiting_end. */
struct tl_waiting_batch {
    struct tl_workspace *ws;
    struct tl_records *records; /* NULL: nothing is stored */
    struct tl_write *const *writes;
    size_t count;
    int64_t mark;
};
/* Each is one transaction, and neither fails a write.  The writes are encoded, and keep their
 * order.  tl_waiting_end drops what is final or refused, and tells the rest that it is stored. */
void tl_waiting_begin(struct tl_waiting_batch *batch, struct tl_workspace *ws,
                      struct tl_write *const *writes, size_t count);
void tl_waiting_end(const struct tl_waiting_batch *batch);

/* Fails the encoded writes of one operation with TL_ERR_NO_QUORUM, and sends nothing.  If they
 * protect, they are stored, so that tl_waiting_entries_resend compares them with what came first.
 */
void tl_writes_postpone(struct tl_workspace *ws, struct tl_write *writes, size_t count);

/* Of a stored operation, such an entry holds its debt until it is final: it protects, or it is a
 * share of a plan. */
bool tl_type_is_awaited(uint16_t type);
/* NULL: the member's records are out of reach. */
struct tl_records *tl_waiting_records(struct tl_workspace *ws);
/* A later try may succeed, and this one may still. */
bool tl_failure_passes(enum tl_status status);
/* Whether the workspace's key has the right to send it. */
bool tl_key_may_send(struct tl_workspace *ws, struct tl_bytes entry);

/* The ids of all, oldest first, as the caller's array. */
struct tl_json *tl_waiting_ids(struct tl_records *records);

struct tl_waiting_row {
    char id[TL_WAITING_ID];
    uint32_t guest;
    uint64_t from_leaf; /* the size of the log when it was stored; 0: not known */
    bool busy;          /* the program that stored it may still wait for its answer */
    bool for_person;
    struct tl_write *write; /* with their entries */
    size_t count;
};
/* False: it is gone, or cannot be read.  Free it either way. */
bool tl_waiting_row_load(struct tl_waiting_row *row, struct tl_records *records, const char *id);
void tl_waiting_row_free(struct tl_waiting_row *row);
/* Each in a transaction. */
void tl_waiting_row_drop(struct tl_records *records, const char *id);
void tl_waiting_row_refer(struct tl_records *records, const struct tl_waiting_row *row,
                          const char *reason);

#endif
