/* loading.h -- the note that a confirmed upload is not fully recorded.
 *
 * Such a file may hold payments, so nothing that states a balance goes out meanwhile.  The note
 * outlasts a crash.  Failures stay in records->db. */
#ifndef TL_RECORDS_LOADING_H
#define TL_RECORDS_LOADING_H

#include "records.h"

#define TL_LOADING_KINDS 3u
#define TL_LOADING_HOLD  "an uploaded file is being recorded, or its recording was interrupted"

/* All need the tables of messages (messages.h). */
void tl_loading_note(struct tl_records *records, uint32_t kind, bool loading);
void tl_loading_clear(struct tl_records *records);
bool tl_loading_holds(struct tl_records *records);
bool tl_loading_noted(struct tl_records *records, uint32_t kind);

#endif
