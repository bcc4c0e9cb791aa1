/* decide.h -- a person's decision about one entry (tl/bank.h).
 *
 * The first failure stays in `status`, and later calls do nothing. */
#ifndef TL_BANK_DECIDE_H
#define TL_BANK_DECIDE_H

#include "bank_session.h"

struct tl_bank_key {
    char id[TL_ITEM_ID + 1u];
    int32_t booked_on;
    uint32_t currency;
};

struct tl_bank_decision_session {
    struct tl_bank_session b;
    struct tl_why *why;
    enum tl_status status;
    struct tl_bank_key key;
    struct tl_bank_item *item; /* after tl_deciding_begin */
    bool retry_later;
};

/* Connects and finds the entry. */
void tl_deciding_open(struct tl_bank_decision_session *d, struct tl_workspace *ws,
                      const char *entry, struct tl_why *why);
/* The number of entries whose id begins so; `key` is one of them. */
size_t tl_deciding_find(struct tl_bank_decision_session *d, const char *entry,
                        struct tl_bank_key *key);
/* `waiting`: the entry must be in the inbox. */
void tl_deciding_begin(struct tl_bank_decision_session *d, bool waiting);
void tl_deciding_fail(struct tl_bank_decision_session *d, enum tl_status status, const char *field,
                      const char *format, ...) TL_PRINTF(4, 5);
/* Records the decision, reports it, tries the inbox again unless `retry_later`, and frees all. */
enum tl_status tl_deciding_end(struct tl_bank_decision_session *d, struct tl_sink *sink);

/* Fails with the question whether a list has shown the payment. */
void tl_deciding_ask_about_list(struct tl_bank_decision_session *d, int32_t list_on);

/* Whose payment a person names for a return: an entry's, or one on some debts. */
struct tl_bank_debtor {
    const char *name;
    const char *entry; /* or "" */
    const struct tl_id *id;
    size_t count;
    int64_t minor; /* 0: not stated */
};
/* assign_out.c: decides money out by a candidate, or else by the request's targets. */
void tl_deciding_take_back(struct tl_bank_decision_session *d,
                           const struct tl_bank_assign_request *request,
                           const struct tl_choice *candidate, const struct tl_bank_debtor *targets,
                           int64_t fee_minor);

#endif
