/* survey.h -- reads the outbox from the agenda (messages/agenda.h). */
#ifndef TL_OUTBOX_SURVEY_H
#define TL_OUTBOX_SURVEY_H

#include "dry_run/rehearsal.h"
#include "messages/drafts.h"

#include "tl/outbox.h"

/* One message, with all that a decision about it needs. */
struct tl_outbox_item {
    struct tl_json *row;   /* as in tl_outbox_shape; NULL: there is none */
    struct tl_json *facts; /* without staff's words; NULL if it cannot be written */
    struct tl_row_draft judged;
    struct tl_step_name *step;
    size_t steps;
    struct tl_id *named;
    size_t names;
    enum tl_way way;
    bool required;
    size_t coming; /* so many of its steps are not due yet */
    bool reminds;
};
void tl_outbox_item_free(struct tl_outbox_item *item);
/* Whether none of its steps is due yet. */
static inline bool tl_outbox_is_coming(const struct tl_outbox_item *item)
{
    return item->coming > 0 && item->coming == item->steps;
}

/* Adds the rows to an array. */
TL_MUST_USE enum tl_status tl_outbox_survey(struct tl_workspace *ws, struct tl_rehearsal *r,
                                            struct tl_json *rows, struct tl_why *why);
/* Free the item after a failure too. */
TL_MUST_USE enum tl_status tl_outbox_find(struct tl_workspace *ws, struct tl_rehearsal *r,
                                          const char *id, struct tl_outbox_item *out,
                                          struct tl_why *why);
/* The same of an own or early draft, which need not be stored.  It ignores the payer's steps. */
TL_MUST_USE enum tl_status tl_outbox_own(struct tl_workspace *ws, struct tl_rehearsal *r,
                                         const struct tl_stored_draft *draft,
                                         struct tl_outbox_item *out, struct tl_why *why);

/* ---- show.c ---- */

/* Writes the message with its draft into r->composed.  TL_ERR_USAGE: staff's words do not fit. */
TL_MUST_USE enum tl_status tl_outbox_compose(struct tl_rehearsal *r,
                                             const struct tl_outbox_item *item, struct tl_why *why);
TL_MUST_USE enum tl_status tl_outbox_emit(struct tl_rehearsal *r, const struct tl_outbox_item *item,
                                          struct tl_sink *sink, struct tl_why *why);

/* ---- on_request.c ---- */

/* Checks such a message, and sets its draft's debt and body, apart from the documents. */
TL_MUST_USE enum tl_status tl_outbox_on_request(struct tl_workspace *ws,
                                                const struct tl_own_message *asked,
                                                struct tl_stored_draft *draft, struct tl_why *why);

/* ---- write.c ---- */

/* Makes a draft's body an answer to a reply with these words. */
void tl_outbox_set_thread(struct tl_json *body, const struct tl_json *words);

/* ---- decide.c ---- */

/* Checks them, and sets those that are not NULL in a draft's body. */
TL_MUST_USE enum tl_status tl_outbox_set_words(struct tl_json *body, const char *subject,
                                               const char *text, struct tl_why *why);
/* In a transaction, stores the item's draft as seen.  Staff's approval needs the `wording`.  False:
 * it was changed or sent meanwhile. */
bool tl_outbox_keep(struct tl_workspace *ws, const struct tl_wording *wording,
                    struct tl_outbox_item *item);
/* Ends that transaction, and wakes the routine. */
TL_MUST_USE enum tl_status tl_outbox_commit(struct tl_workspace *ws, bool kept, struct tl_why *why);

#endif
