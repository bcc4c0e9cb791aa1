/* restores.h -- when the member's records last came back from a backup.
 *
 * They lack the exports made after that backup, so an export cannot rule out that it repeats one.
 */
#ifndef TL_RECORDS_RESTORES_H
#define TL_RECORDS_RESTORES_H

#include "records.h"

/* Notes the present time in a records file that was just restored. */
TL_MUST_USE enum tl_status tl_restores_note(const char *path, struct tl_why *why);
/* The same in open records that have lost something. */
TL_MUST_USE enum tl_status tl_restores_add(struct tl_records *records, struct tl_why *why);
/* *time_s is Unix time, or 0: never. */
TL_MUST_USE enum tl_status tl_restores_last(struct tl_records *records, int64_t *time_s,
                                            struct tl_why *why);
/* Unlike the time, it does not depend on a clock being right.  Failures stay in records->db. */
int64_t tl_restores_count(struct tl_records *records);
/* From when to read replies, for records that came back without knowing of any reading: a month
 * before that.  0: they never came back.  Failures stay in records->db. */
int64_t tl_restores_unknown_since(struct tl_records *records);

#endif
