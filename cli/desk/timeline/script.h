/* script.h -- what a collector must say, and may say, in a call of their own. */
#ifndef TL_TIMELINE_SCRIPT_H
#define TL_TIMELINE_SCRIPT_H

#include "people/person.h"
#include "records/records.h"
#include "work/due.h"

struct tl_call_context {
    struct tl_casebook *book;
    const char *member;
    const struct tl_due *due;
    const struct tl_work_person *person; /* optional, as is `creditor` */
    const char *creditor;
};

/* The caller gets an object with those of these keys that apply, or NULL if none does:
 *
 *   forbidden       why the consumer's state allows no call
 *   opening         that a debt collector is calling, and why
 *   state_words     what the consumer's state or city requires in a call
 *   voicemail       a collector's limited-content message
 *   no_voicemail    true: the business name reveals collection
 *   time_barred     true; with `disclosure`, if its words are known
 *   limit_unknown   true: it may be time-barred
 *   growth          that the balance grows
 *
 * Failures stay in records->db. */
struct tl_json *tl_call_script(struct tl_records *records, const struct tl_call_context *call);

#endif
