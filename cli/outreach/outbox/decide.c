/* Stores what staff decide about a message of the outbox, and which messages need approval. */
#include "survey.h"

#include "base/card_numbers.h"
#include "base/tell.h"
#include "base/today.h"
#include "messages/thanks.h"
#include "office_settings/changes.h"
#include "result/emit.h"
#include "tables/stored_numbers.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

static const char *const approval_words[] = {"none", "demands", "all"};
const struct tl_names tl_outbox_approval_words = {approval_words, 3};

/* ---- drafts ---- */

static bool is_blank(const char *text)
{
    return text[strspn(text, " \t\r\n")] == '\0';
}

enum tl_status tl_outbox_set_words(struct tl_json *body, const char *subject, const char *text,
                                   struct tl_why *why)
{
    if (text != NULL && is_blank(text))
        return tl_why_field(why, TL_ERR_USAGE, "text", "write the message");
    if (text != NULL && strlen(text) > TL_OUTBOX_TEXT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "text", "a message can have %u bytes",
                            TL_OUTBOX_TEXT_MAX);
    if (subject != NULL && (is_blank(subject) || strlen(subject) > TL_OUTBOX_SUBJECT_MAX ||
                            !tl_utf8_ok(tl_bytes_str(subject))))
        return tl_why_field(why, TL_ERR_USAGE, "subject", "a subject is one line of 1 to %u bytes",
                            TL_OUTBOX_SUBJECT_MAX);
    if (text != NULL && tl_card_number_is_in(text))
        return tl_why_field(why, TL_ERR_USAGE, "text", TL_NO_CARD_NUMBERS);
    tl_json_set_given(body, "text", text);
    tl_json_set_given(body, "subject", subject);
    return TL_OK;
}

static void wake_steps(struct tl_records *records, const struct tl_outbox_item *item)
{
    for (size_t i = 0; i < item->steps; i++)
        tl_db_put(records->db, "UPDATE message_wait SET stamp = -1 WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&item->step[i].case_id)));
}

bool tl_outbox_keep(struct tl_workspace *ws, const struct tl_wording *wording,
                    struct tl_outbox_item *item)
{
    struct tl_stored_draft *draft = &item->judged.draft;

    if (tl_json_get_bool(draft->body, "approved") && item->facts != NULL)
        tl_row_draft_seal(&item->judged, &ws->records, wording, item->facts);
    TL_SET(draft->body, TL_STR("about", item->judged.about), TL_STR("seal", item->judged.seal),
           TL_INT("total_minor", item->judged.total_minor),
           TL_STR("meant_on", tl_json_get_str(item->row, "on")));
    if (!tl_drafts_keep(&ws->records, draft, &ws->key.pub))
        return false;
    for (size_t i = 0; i < item->steps; i++)
        tl_drafts_add_step(&ws->records, draft->id, &item->step[i]);
    for (size_t i = 0; i < item->names; i++)
        tl_drafts_add_case(&ws->records, draft->id, &item->named[i]);
    wake_steps(&ws->records, item);
    return true;
}

enum tl_status tl_outbox_commit(struct tl_workspace *ws, bool kept, struct tl_why *why)
{
    struct tl_records *records = &ws->records;
    enum tl_status status;

    tl_sender_set(records, TL_SENDER_CHANGES, tl_sender_number(records, TL_SENDER_CHANGES) + 1, "");
    status = tl_records_commit(records->db, why);
    if (status == TL_OK && !kept)
        return tl_why_set(why, TL_ERR_CONFLICT, "the message has just gone out, or was changed");
    if (status == TL_OK)
        tl_changes_ring(ws);
    return status;
}

/* ---- decisions ---- */

struct outbox_decision {
    struct tl_workspace *ws;
    const struct tl_outbox_decision *asked;
    struct tl_rehearsal r;
    struct tl_outbox_item item;
    struct tl_stored_draft *draft; /* the item's */
    int32_t today;
};

static void begin_draft(struct outbox_decision *d)
{
    if (d->draft->id[0] != '\0')
        return;
    tl_draft_name(d->draft, &d->ws->records, NULL);
    d->draft->case_id = d->item.step[0].case_id;
    d->draft->body = tl_json_object();
}

static enum tl_status keep(struct outbox_decision *d, struct tl_why *why)
{
    tl_db_begin(d->ws->records.db);
    return tl_outbox_commit(d->ws, tl_outbox_keep(d->ws, d->r.wording, &d->item), why);
}

static enum tl_status drop(struct outbox_decision *d, struct tl_why *why)
{
    tl_db_begin(d->ws->records.db);
    wake_steps(&d->ws->records, &d->item);
    return tl_outbox_commit(d->ws, tl_drafts_drop(&d->ws->records, d->draft), why);
}

static void warn_of_demand(struct tl_workspace *ws, const struct tl_step_name *step)
{
    if (step->kind == TL_DUE_DEMAND)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the steps after a demand still follow, although the customer gets no letter; a "
                "hold stops them");
}

/* A step that is due is recorded at once, under the key of the person who skips it. */
static enum tl_status skip(struct outbox_decision *d, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (d->draft->kind == TL_DRAFT_OWN && !tl_draft_is_ahead(d->draft))
        return drop(d, why);
    if (d->draft->kind == TL_DRAFT_OWN) { /* it stays, or the agenda would make it again */
        tl_json_set_bool(d->draft->body, "skipped", true);
        return keep(d, why);
    }
    if (d->draft->kind == TL_DRAFT_EARLY)
        return tl_why_set(why, TL_ERR_REFUSED, "first take back that it goes out now");
    warn_of_demand(d->ws, &d->item.step[0]);
    if (d->item.coming > 0) {
        begin_draft(d);
        d->draft->kind = TL_DRAFT_SKIP;
        return keep(d, why);
    }
    for (size_t i = 0; i < d->item.steps && status == TL_OK; i++)
        status = tl_skip_post(d->ws, &d->item.step[i], false, why);
    return status == TL_OK ? drop(d, why) : status;
}

/* Words that are the wording's own are no edit, so they need no second look after a payment. */
static enum tl_status edit(struct outbox_decision *d, struct tl_why *why)
{
    const char *subject = d->asked->subject;
    const char *text = d->asked->text;
    const bool own = tl_draft_is_written(d->draft);
    struct tl_why cause = {0};
    const bool written = tl_outbox_compose(&d->r, &d->item, &cause) == TL_OK;
    const struct tl_composed *was = &d->r.composed;
    enum tl_status status;

    if (subject == NULL && text == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "text", "give a text or a subject");
    if (written && !own && was->own_text == NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "only emails and letters can be edited");
    if (subject != NULL && d->item.way != TL_WAY_EMAIL)
        return tl_why_field(why, TL_ERR_USAGE, "subject", "only an email has a subject");
    if (written && subject != NULL && strcmp(subject, was->subject) == 0)
        subject = NULL;
    if (written && !own && text != NULL && tl_json_get(d->draft->body, "text") == NULL &&
        strcmp(text, was->own_text) == 0)
        text = NULL;
    status = tl_outbox_set_words(d->draft->body, subject, text, why);
    tl_json_set_bool(d->draft->body, "approved", d->asked->approve);
    return status == TL_OK ? tl_outbox_compose(&d->r, &d->item, why) : status;
}

/* Today's wording may differ from that of its own day, so the draft is about that. */
static enum tl_status bring_forward(struct outbox_decision *d, struct tl_why *why)
{
    struct tl_outbox_item early;
    enum tl_status status;

    if (!d->item.reminds || d->item.way != TL_WAY_EMAIL)
        return tl_why_set(why, TL_ERR_REFUSED, "only a reminder by email can go before its day");
    d->draft->kind = TL_DRAFT_EARLY;
    status = keep(d, why);
    if (status != TL_OK)
        return status;
    status = tl_outbox_own(d->ws, &d->r, d->draft, &early, why);
    tl_outbox_item_free(&d->item);
    d->item = early;
    if (status == TL_OK && tl_json_get_bool(d->draft->body, "approved") &&
        early.judged.verdict != TL_VERDICT_GOES)
        tl_warn(tl_workspace_listener(d->ws), NULL,
                "sent today, the reminder reads differently; read it, and approve it again");
    return status;
}

static enum tl_status change(struct outbox_decision *d, struct tl_why *why)
{
    const enum tl_outbox_act act = d->asked->act;
    enum tl_status status = TL_OK;

    if (d->item.facts == NULL)
        return tl_why_set(why, TL_ERR_REFUSED, "it cannot go out: %s",
                          tl_json_get_str(d->item.row, "waits"));
    begin_draft(d);
    tl_json_set_bool(d->draft->body, "approved",
                     act == TL_OUTBOX_APPROVE || d->asked->approve || d->item.judged.approved);
    if (act == TL_OUTBOX_EDIT)
        status = edit(d, why);
    if (act == TL_OUTBOX_NOW ||
        (d->draft->kind == TL_DRAFT_OWN && !tl_draft_is_automatic(d->draft)))
        d->draft->now_on = d->today;
    if (act == TL_OUTBOX_NOW) {
        tl_json_set_int(d->draft->body, "from_on", 0);
        tl_json_set_str(d->item.row, "on", TL_DATE(d->today));
    }
    if (status != TL_OK)
        return status;
    return act == TL_OUTBOX_NOW && tl_outbox_is_coming(&d->item) ? bring_forward(d, why)
                                                                 : keep(d, why);
}

static enum tl_status reset(struct outbox_decision *d, struct tl_why *why)
{
    if (d->draft->kind != TL_DRAFT_OWN)
        return drop(d, why);
    if (!tl_json_get_bool(d->draft->body, "skipped"))
        return tl_why_set(why, TL_ERR_REFUSED, "edit or skip a message of your own");
    tl_json_set_bool(d->draft->body, "skipped", false);
    return keep(d, why);
}

static enum tl_status decide(struct outbox_decision *d, struct tl_why *why)
{
    const struct tl_outbox_decision *asked = d->asked;

    if (asked->seen != NULL && !tl_json_has_str(d->item.row, "version", asked->seen))
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "the message has changed since you saw it; read it again");
    if (d->item.required)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the law or an agreement asks for this notice, so it goes out as it is");
    if (!d->item.judged.approved && d->draft->body != NULL) /* or keeping it would seal it anew */
        tl_json_set_bool(d->draft->body, "approved", false);
    if (asked->act == TL_OUTBOX_RESET)
        return reset(d, why);
    if (asked->act == TL_OUTBOX_SKIP)
        return skip(d, why);
    if (d->item.judged.verdict == TL_VERDICT_SKIPPED)
        return tl_why_set(why, TL_ERR_REFUSED, "the message is skipped; first take that back");
    return change(d, why);
}

/* The message as it is now, or as it was if it has left the outbox. */
static enum tl_status report(struct outbox_decision *d, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_outbox_item now;
    struct tl_why cause = {0};
    enum tl_status status =
        tl_outbox_find(d->ws, &d->r, tl_json_get_str(d->item.row, "id"), &now, &cause);

    if (d->asked->act == TL_OUTBOX_SKIP) {
        tl_json_set_str(d->item.row, "state", "skipped");
        d->item.judged.verdict = TL_VERDICT_SKIPPED;
    }
    status = tl_outbox_emit(&d->r, status == TL_OK ? &now : &d->item, sink, why);
    tl_outbox_item_free(&now);
    return status;
}

enum tl_status tl_outbox_decide(struct tl_workspace *ws, const struct tl_outbox_decision *decision,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct outbox_decision d = {.ws = ws, .asked = decision, .today = tl_today()};
    enum tl_status status = tl_rehearsal_open(&d.r, ws, why);

    d.draft = &d.item.judged.draft;
    if (status == TL_OK)
        status = tl_outbox_find(ws, &d.r, decision->id, &d.item, why);
    if (status == TL_OK)
        status = decide(&d, why);
    if (status == TL_OK)
        status = report(&d, sink, why);
    tl_outbox_item_free(&d.item);
    tl_rehearsal_close(&d.r);
    return status;
}

/* ---- one debt's step ---- */

static const struct tl_column skip_columns[] = {
    TL_COLUMN("step", "skipped", WORD, .rank = 1), TL_COLUMN("due_on", "due", DATE, .rank = 2),
    TL_COLUMN("recorded", "recorded now", FLAG, .rank = 3), TL_COLUMN_END};
const struct tl_shape tl_step_skip_shape = {
    "skip", "Skipped steps", {{.list = true, .columns = skip_columns}}};

#define SKIPPABLE                                                                                  \
    (TL_WORK_KIND(TL_DUE_REMINDER) | TL_WORK_KIND(TL_DUE_PREDUE_REMINDER) |                        \
     TL_WORK_KIND(TL_DUE_DEMAND) | TL_WORK_KIND(TL_DUE_SETTLEMENT_OFFER) |                         \
     TL_WORK_KIND(TL_DUE_CALL) | TL_WORK_KIND(TL_DUE_CAMPAIGN))

static void add_skipped(struct tl_workspace *ws, struct tl_json *rows,
                        const struct tl_step_name *step, bool recorded)
{
    struct tl_json *row = tl_json_object();

    warn_of_demand(ws, step);
    TL_SET(row, TL_STR("step", tl_name_of(&tl_action_kind_names, step->kind)),
           TL_STR("due_on", TL_DATE(step->on)), TL_BOOL("recorded", recorded));
    tl_json_add(rows, row);
}

static enum tl_status skip_next(struct tl_workspace *ws, struct tl_casebook *book,
                                const struct tl_id *id, struct tl_json *rows, struct tl_why *why)
{
    struct tl_step_name step = {.case_id = *id, .on = TL_DATE_NONE};
    struct tl_outbox_item item = {
        .judged.draft = {.kind = TL_DRAFT_SKIP, .case_id = *id}, .step = &step, .steps = 1};
    enum tl_status status;

    TL_FIRST_ROW (
        row, book->db,
        "SELECT x.step, x.due_on FROM next_step x JOIN case_now c ON c.case_id = x.case_id"
        " CROSS JOIN progress p WHERE x.case_id = ? AND c.holder = p.member",
        TL_VALUES(TL_ID_TEXT(id)))
        if (!tl_name_find(&tl_action_kind_names, tl_row_bytes(row, "step"), &step.kind) ||
            (SKIPPABLE >> step.kind & 1u) == 0 ||
            !tl_date_parse(tl_row_bytes(row, "due_on"), &step.on))
            step.on = TL_DATE_NONE;
    if (step.on == TL_DATE_NONE)
        return tl_why_set(why, TL_ERR_REFUSED, "no reminder, demand, offer or call is next");
    tl_draft_name(&item.judged.draft, &ws->records, NULL);
    item.judged.draft.body = tl_json_object();
    tl_db_begin(ws->records.db);
    status = tl_outbox_commit(ws, tl_outbox_keep(ws, NULL, &item), why);
    tl_json_free(item.judged.draft.body);
    add_skipped(ws, rows, &step, false);
    return status;
}

enum tl_status tl_step_skip(struct tl_workspace *ws, const struct tl_case_name *name,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_due_list due = {.outlook = NULL};
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_json *rows;
    struct tl_id id;
    enum tl_status status = tl_workspace_case(ws, name, &id, why);

    if (status == TL_OK)
        status = tl_messages_open(ws, NULL, &records, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    tl_due_load_case(&due, book, TL_WAY_LETTERS, SKIPPABLE, &id);
    tl_due_load_case(&due, book, TL_WAY_CALLS, SKIPPABLE, &id);
    status = tl_db_status(book->db, why);
    for (size_t i = 0; i < due.count && status == TL_OK; i++) {
        const struct tl_step_name step = tl_step_of(&due.item[i]);

        status = tl_skip_post(ws, &step, false, why);
        add_skipped(ws, rows, &step, true);
    }
    if (status == TL_OK && due.count == 0)
        status = skip_next(ws, book, &id, rows, why);
    tl_due_free(&due);
    return tl_emit_if_ok(status, sink, &tl_step_skip_shape, &rows, why);
}

/* ---- approval ---- */

enum tl_status tl_outbox_approval_set(struct tl_workspace *ws, enum tl_outbox_approval approval,
                                      struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    if ((unsigned)approval > TL_APPROVE_ALL)
        return tl_why_field(why, TL_ERR_USAGE, "approval", "choose none, demands or all");
    tl_db_begin(records->db);
    tl_sender_set(records, TL_SENDER_APPROVAL, approval, "");
    tl_journal_wake(records, true);
    tl_db_script(records->db, "UPDATE draft SET retry_s = 0 WHERE retry_s <> 0");
    return tl_outbox_commit(ws, true, why);
}

enum tl_status tl_outbox_thanks_set(struct tl_workspace *ws, bool on, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_thanks_switch(records, book, on);
    return tl_outbox_commit(ws, true, why);
}

enum tl_status tl_outbox_standing(struct tl_workspace *ws, struct tl_outbox_standing *out,
                                  struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    out->approval = (enum tl_outbox_approval)tl_sender_number(records, TL_SENDER_APPROVAL);
    out->thanks = tl_thanks_are_on(records);
    out->changes = tl_sender_number(records, TL_SENDER_CHANGES);
    out->may_wait = out->approval != TL_APPROVE_NONE ||
                    tl_db_number(records->db,
                                 "SELECT 1 FROM draft d WHERE d.kind <> " SQL_DRAFT_SKIP
                                 " AND" TL_DRAFT_PENDING " LIMIT 1",
                                 NULL, 0, 0) != 0;
    return tl_db_status(records->db, why);
}
