/* exported_step.h -- whether an exported row was written for a step that is due now. */
#ifndef TL_WORK_EXPORTED_STEP_H
#define TL_WORK_EXPORTED_STEP_H

#include "due.h"

#include "records/records.h"

/* A failure stays in records->db. */
bool tl_given_is_for(struct tl_records *records, const char *reference, const struct tl_due *due);

#endif
