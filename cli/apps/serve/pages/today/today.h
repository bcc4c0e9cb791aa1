/* today.h -- what the pages of the area Today share, and their handlers.
 *
 * A function that returns false or NULL has put the cause on the page. */
#ifndef TL_PAGES_TODAY_H
#define TL_PAGES_TODAY_H

#include "web/operations.h"
#include "web/words.h"

#include "tl/messages.h"
#include "tl/today.h"

/* ---- rows.c ---- */

void tl_desk_date(struct tl_json *to, const struct tl_json *from, const char *key);
/* NULL for 0, so that a template can leave it out. */
struct tl_json *tl_desk_count(int64_t number, const char *one, const char *many);
/* A cause that the library gives, without rule numbers and in the staff's words. */
struct tl_json *tl_desk_cause(const char *text);
/* The same with a capital only if it `begins` a sentence. */
struct tl_json *tl_desk_cause_within(const char *text, bool begins);

const struct tl_json *tl_desk_survey(struct tl_page *page);
/* Marks the tab, and shows today/NAME. */
void tl_desk_show(struct tl_page *page, const char *tab, const char *name, const char *title);

/* tl_desk_rows gives a row for each of `rows`: `who` for parts/who, and what `fill` adds.  It reads
 * and logs the names if the person may see them. */
typedef void tl_desk_fill(struct tl_page *page, struct tl_json *to, const struct tl_json *row);
struct tl_json *tl_desk_rows(struct tl_page *page, const struct tl_json *rows, tl_desk_fill *fill);
/* The same for a page about one row.  It takes the row, and gives a list of one. */
struct tl_json *tl_desk_row(struct tl_page *page, struct tl_json *take_row, tl_desk_fill *fill);

/* ---- kinds.c ---- */

struct tl_desk_kind {
    const char *kind;
    const char *one;
    const char *many;
    const char *tone; /* of its tag */
    const char *task;
};
/* Never NULL. */
const struct tl_desk_kind *tl_desk_kind(const char *kind);
struct tl_desk_about {
    const char *title;
    bool safety;
    bool legal; /* it may limit or end collection */
};
struct tl_desk_about tl_desk_about(const struct tl_json *reply);
/* Sets `when` and `late`. */
void tl_desk_deadline(struct tl_json *to, const struct tl_json *reply, bool safety);
/* For a row of work, a complaint or a reply: label, tone, task, quote, when, since, owed, open. */
tl_desk_fill tl_desk_fill_work;
tl_desk_fill tl_desk_fill_reply;

/* ---- parts of Today, from their own pages ---- */

/* Sets `sender` for parts/sender, and `batches`. */
bool tl_desk_add_sender(struct tl_page *page);
/* Sets what parts/holds needs.  tl_desk_add_sender calls it. */
bool tl_desk_add_holds(struct tl_page *page);
/* Sets `out` and `blocked`. */
void tl_desk_add_outgoing(struct tl_page *page, const struct tl_json *survey);
/* Adds a row to Today's tasks, unless the text is NULL.  The next two call it. */
void tl_desk_task(struct tl_json *tasks, struct tl_json *take_text, const char *page,
                  const char *button);
bool tl_desk_add_outbox(struct tl_page *page, struct tl_json *tasks);
void tl_desk_add_callbacks(struct tl_page *page, struct tl_json *tasks);
/* Sets `documents` for parts/attach.  False: the member has no such case; it does not answer. */
bool tl_desk_add_documents(struct tl_page *page, const char *case_id);
/* What to tell of a message after a decision: `done`, unless something holds it. */
const char *tl_desk_outbox_news(const struct tl_json *message, const char *done);
/* Sets `claim` if the person has an account. */
bool tl_desk_add_claim(struct tl_page *page);

/* ---- handlers ---- */

void tl_desk_today(struct tl_page *page);
void tl_desk_next(struct tl_page *page);
void tl_desk_queue(struct tl_page *page);
void tl_desk_collectors(struct tl_page *page);
void tl_desk_next_take(struct tl_page *page);
void tl_desk_next_release(struct tl_page *page);
void tl_desk_work(struct tl_page *page);
void tl_desk_files(struct tl_page *page);
void tl_desk_export(struct tl_page *page);
void tl_desk_results(struct tl_page *page);
void tl_desk_scrub(struct tl_page *page);
void tl_desk_scrub_list(struct tl_page *page);
void tl_desk_scrub_answer(struct tl_page *page);
void tl_desk_replies(struct tl_page *page);
void tl_desk_reply(struct tl_page *page);
void tl_desk_reply_done(struct tl_page *page);
void tl_desk_reply_answer(struct tl_page *page);
TL_MUST_USE enum tl_status tl_desk_suggestion_accept(struct tl_page *page, struct tl_why *why);
void tl_desk_reply_accept(struct tl_page *page);
void tl_desk_reply_undo(struct tl_page *page);
void tl_desk_reply_stop(struct tl_page *page);
void tl_desk_requests(struct tl_page *page);
void tl_desk_request_seen(struct tl_page *page);
void tl_desk_reviews(struct tl_page *page);
void tl_desk_reviews_undone(struct tl_page *page);
void tl_desk_review_answer(struct tl_page *page);
void tl_desk_people_questions(struct tl_page *page);
void tl_desk_people_answer(struct tl_page *page);
void tl_desk_questions(struct tl_page *page);
void tl_desk_question_answer(struct tl_page *page);
void tl_desk_overpayments(struct tl_page *page);
void tl_desk_overpayment_refund(struct tl_page *page);
void tl_desk_approvals(struct tl_page *page);
void tl_desk_approval(struct tl_page *page);
void tl_desk_approval_answer(struct tl_page *page);
void tl_desk_offers_accept(struct tl_page *page);
void tl_desk_reply_file(struct tl_page *page);
void tl_desk_outbox(struct tl_page *page);
void tl_desk_outbox_approval(struct tl_page *page);
void tl_desk_outbox_thanks(struct tl_page *page);
void tl_desk_outbox_message(struct tl_page *page);
void tl_desk_outbox_look(struct tl_page *page);
void tl_desk_outbox_edit(struct tl_page *page);
void tl_desk_outbox_approve(struct tl_page *page);
void tl_desk_outbox_now(struct tl_page *page);
void tl_desk_outbox_skip(struct tl_page *page);
void tl_desk_outbox_reset(struct tl_page *page);
void tl_desk_write(struct tl_page *page);
void tl_desk_write_send(struct tl_page *page);
void tl_desk_sending(struct tl_page *page);
void tl_desk_automation(struct tl_page *page);
void tl_desk_automation_stop(struct tl_page *page);
void tl_desk_automation_start(struct tl_page *page);
void tl_desk_pause(struct tl_page *page);
void tl_desk_resume(struct tl_page *page);
void tl_desk_blocked(struct tl_page *page);
void tl_desk_message(struct tl_page *page);
void tl_desk_message_settle(struct tl_page *page);
void tl_desk_batch(struct tl_page *page);
void tl_desk_batch_file(struct tl_page *page);
void tl_desk_batch_pull(struct tl_page *page);
void tl_desk_batch_end(struct tl_page *page);

/* dropped_notices.c: adds "invoices" if the task is about a file. */
void tl_desk_describe_dropped(struct tl_page *page, struct tl_json *to,
                              const struct tl_json *problem);

#endif
