/* tl/access_log.h -- who read what, and who was turned away.
 *
 * One record for every time a client asked for a person's data or for what of a
 * case is not everybody's, whatever became of it.  Each record holds the hash of
 * the one before, so that nothing can be taken out of the middle unnoticed.  It
 * says which key of which member asked, what for (a word, never text) and how it
 * ended; never a value that was read.
 *
 *   file = ( length u32be ‖ tl_access )*
 *
 * At a size the file is closed, as PATH.1, PATH.2 and so on, and another begun.  Its first
 * record has the purpose TL_ACCESS_CONTINUES and in `key` the hash of the last record
 * before.  Closed files may be taken away, the oldest first.
 *
 * The last record, if a crash cut it short, is cut off at the next start.  Nothing else is:
 * where the chain does not hold and more was written behind that place, the file is closed as
 * it is, with an alarm, for a person to look at.  One thread. */
#ifndef TL_ACCESS_LOG_H
#define TL_ACCESS_LOG_H

#include "tl/file.h"
#include "tl/record.h"

#define TL_ACCESS_PURPOSE_MAX 32u
#define TL_ACCESS_NOBODY      UINT8_MAX
#define TL_ACCESS_CONTINUES   "log-continues"
#define TL_ACCESS_DAMAGED     "log-damaged"
/* Some 400,000 reads. */
#define TL_ACCESS_LOG_BYTES ((uint64_t)64 << 20)

#define TL_ACCESS_FIELDS(FIELD, T)                                                                 \
    FIELD(T, U64, time_ms, UINT64_MAX, NULL) /* Unix time, the node's */                           \
    FIELD(T, KEY, key, 0, NULL)                                                                    \
    FIELD(T, U8, member, UINT8_MAX, NULL) /* whose key; 255: nobody's */                           \
    FIELD(T, U8, method, UINT8_MAX, NULL) /* enum tl_method */                                     \
    FIELD(T, ID, case_id, 0, NULL)        /* zero: not about one case */                           \
    FIELD(T, STR, purpose, TL_ACCESS_PURPOSE_MAX, NULL)                                            \
    FIELD(T, U8, status, UINT8_MAX, NULL) /* enum tl_status */                                     \
    FIELD(T, HASH, before, 0, NULL)       /* SHA-256("tallystick/access/v1\0" ‖ record before) */
TL_DECLARE_RECORD(tl_access, TL_ACCESS_FIELDS)

struct tl_access_log;

/* tl_access_log_open: a file that has `most` bytes is closed with the next read. */
TL_MUST_USE enum tl_status tl_access_log_open(struct tl_access_log **out, const char *path,
                                              uint64_t most, struct tl_why *why);
void tl_access_log_close(struct tl_access_log *log);
/* From now on, a new read removes a closed file whose reads are all older than that; 0: never. */
void tl_access_log_keep(struct tl_access_log *log, uint32_t days);
/* tl_access_log_add fills in `before`.  Durable after tl_access_log_sync. */
TL_MUST_USE enum tl_status tl_access_log_add(struct tl_access_log *log, struct tl_access *access);
/* The same in two steps, so that many reads share a write.  Only tl_access_log_gather may come
 * between them.  After a failure of either, the reads since the last write may be missing, and none
 * of them may be answered. */
TL_MUST_USE enum tl_status tl_access_log_gather(struct tl_access_log *log,
                                                struct tl_access *access);
TL_MUST_USE enum tl_status tl_access_log_write(struct tl_access_log *log);
TL_MUST_USE enum tl_status tl_access_log_sync(struct tl_access_log *log);
/* tl_access_log_next reads the record at *at, which moves behind it, through all files;
 * 0 is the first.  TL_ERR_NOT_FOUND: that was the last.  `room` holds its bytes.  In place
 * of a record that the chain does not confirm, it gives one with only the purpose
 * TL_ACCESS_DAMAGED. */
#define TL_ACCESS_BYTES_MAX 256u
TL_MUST_USE enum tl_status tl_access_log_next(struct tl_access_log *log, uint64_t *at,
                                              uint8_t room[TL_ACCESS_BYTES_MAX],
                                              struct tl_access *out);
bool tl_access_is_damaged(const struct tl_access *access);
/* A purpose is a word: 1 to 32 of a-z 0-9 - _, so that it cannot hold a name. */
bool tl_access_purpose_ok(struct tl_bytes purpose);

#endif
