/* message_files.h -- the files that came with a reply, or go with a draft, encrypted.
 *
 * `owner` is the id of either.  The names are among the owner's words, in the same order.  Failures
 * stay in records->db, where no status is returned. */
#ifndef TL_RECORDS_MESSAGE_FILES_H
#define TL_RECORDS_MESSAGE_FILES_H

#include "records.h"

/* In a transaction.  `place` counts from 0. */
void tl_message_file_put(struct tl_records *records, const char *owner, size_t place,
                         struct tl_bytes bytes);
/* The caller frees out->ptr with tl_mem_free.  False: there is none. */
bool tl_message_file_get(struct tl_records *records, const char *owner, size_t place,
                         struct tl_bytes *out);

#endif
