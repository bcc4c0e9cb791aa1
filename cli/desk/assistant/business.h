/* business.h -- a business's email while the assistant deals with it (ADR 123).
 *
 *   business.c          who wrote, what it says, and the order of the steps
 *   business_notes.c    what the steps tell staff and the customer
 *   business_money.c    promises, and payments that the customer reports
 *   business_papers.c   invoices, the W-9 and PO numbers
 *   business_contact.c  a new address
 *   business_answer.c   the answer, as a draft in the outbox
 *
 * After a failure the reply is read again, so each step can be repeated.  A step that cannot be
 * taken tells staff why, and leaves the reply to them. */
#ifndef TL_ASSISTANT_BUSINESS_H
#define TL_ASSISTANT_BUSINESS_H

#include "reply_analysis.h"

#include "intents/business.h"
#include "wording/phrases.h"

#include "tl/outbox.h"

struct tl_business_email {
    struct tl_reply_analysis *h;
    struct tl_pass *pass;
    int32_t today; /* on which it came */
    struct tl_json *debts;
    struct tl_open_debt debt[TL_MENTIONS_DEBTS_MAX]; /* the same, for the reader */
    struct tl_business_reply said;
    struct tl_json *contacts; /* the customer's */
    const char *writer;
    bool verified; /* it answers our email, and our server vouches for the writer's domain */
    bool stuck;    /* a person must finish it */
    /* The answer. */
    struct tl_json *view; /* BUSINESS_ANSWER of names.def; empty: it needs none */
    enum tl_language language;
    const char *to;
    struct tl_json *file_names;
    struct tl_bytes file[TL_OUTBOX_FILES_MAX];
};

/* business_notes.c.  Notes a sentence for staff, once. */
void tl_business_tell(struct tl_reply_analysis *h, const char *format, ...) TL_PRINTF(2, 3);
/* Leaves the reply to staff, with that sentence. */
#define TL_BUSINESS_STUCK(b, ...) ((b)->stuck = true, tl_business_tell((b)->h, __VA_ARGS__))
/* "INV-1, INV-2" as a new text; NULL if the set is empty. */
struct tl_json *tl_business_numbers(const struct tl_business_email *b,
                                    const struct tl_invoice_set *set);
/* Adds an item to a list of the view. */
void tl_business_list(struct tl_business_email *b, const char *list, struct tl_json *take);
/* Whether a failure is of this request alone, so that trying again would not help. */
bool tl_business_is_refused(enum tl_status status);

TL_MUST_USE enum tl_status tl_business_pay(struct tl_business_email *b, struct tl_why *why);
/* For a reply that waits for staff. */
void tl_business_suggest_promises(struct tl_business_email *b);
TL_MUST_USE enum tl_status tl_business_papers(struct tl_business_email *b, struct tl_why *why);

/* business_contact.c */
TL_MUST_USE enum tl_status tl_business_contacts_read(struct tl_reply_analysis *h,
                                                     struct tl_json **out, struct tl_why *why);
bool tl_business_is_contact(const struct tl_business_email *b, const char *address);
/* It is in the domain of one of the contacts, and that is not a public provider's. */
bool tl_business_is_colleague(const struct tl_business_email *b, const char *address);
/* Adds the address if the writer may ask for that, and otherwise suggests it to staff. */
TL_MUST_USE enum tl_status tl_business_contact(struct tl_business_email *b, bool trusted,
                                               struct tl_why *why);

TL_MUST_USE enum tl_status tl_business_answer(struct tl_business_email *b, struct tl_why *why);

#endif
