/* Takes a request through its steps: the records, the ledger, and the queue. */
#include "request.h"

#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/findings.h"
#include "customer/copies.h"
#include "messages/asks.h"
#include "messages/journal.h"
#include "records/links.h"
#include "reporting/table.h"
#include "workspace/inside.h"

#include "tl/agency.h"
#include "tl/asks.h"
#include "tl/clock.h"
#include "tl/file.h"

#define NAME_LETTERS   13u
#define CLAIM_TRIES    100u
#define CLAIM_PAUSE_MS 100u

/* What a person has to do, by kind.  A kind without a task needs nobody, as long as all goes well.
 */
static const struct {
    const char *topic;
    enum tl_urgency urgency;
    const char *task;
} duties[TL_REQUEST_KINDS] = {
    [TL_REQUEST_DISPUTE] = {"dispute", TL_URGENCY_NEXT_DAY, "Look into the dispute and answer it."},
    [TL_REQUEST_EVIDENCE] = {"more evidence", TL_URGENCY_NEXT_DAY,
                             "Read it with the documents of the case."},
    [TL_REQUEST_CREDITOR] = {"original creditor", TL_URGENCY_NEXT_DAY,
                             "Send the original creditor's name and address in writing."},
    [TL_REQUEST_PAUSE] = {"hardship", TL_URGENCY_NEXT_DAY, NULL},
    [TL_REQUEST_HOLD] = {"hold for review", TL_URGENCY_TODAY,
                         "Record what the debtor reported, then release the hold."},
    [TL_REQUEST_LAWYER] = {"lawyer", TL_URGENCY_TODAY, "From now on, write to the lawyer."},
    [TL_REQUEST_BANKRUPTCY] = {"bankruptcy", TL_URGENCY_TODAY,
                               "Check the filing and record it, then release the hold."},
    [TL_REQUEST_DEATH] = {"death", TL_URGENCY_TODAY,
                          "Check the report and record the death, then release the hold."},
    [TL_REQUEST_IDENTITY_THEFT] = {"identity theft", TL_URGENCY_TODAY,
                                   "Look into the report, and answer the dispute."},
    [TL_REQUEST_MILITARY] = {"military service", TL_URGENCY_TODAY,
                             "Check the service and record it, then release the hold."},
    [TL_REQUEST_CEASE] = {"stop all contact", TL_URGENCY_TODAY, NULL},
    [TL_REQUEST_HOURS] = {"hours for contact", TL_URGENCY_TODAY, NULL},
    [TL_REQUEST_CHANNELS] = {"channels for contact", TL_URGENCY_TODAY, NULL},
    [TL_REQUEST_LANGUAGE] = {"language", TL_URGENCY_NEXT_DAY, NULL},
    [TL_REQUEST_ADDRESS] = {"new address", TL_URGENCY_NEXT_DAY, NULL},
    [TL_REQUEST_EMAIL] = {"new email address", TL_URGENCY_NEXT_DAY, NULL},
    [TL_REQUEST_PHONE] = {"new phone number", TL_URGENCY_NEXT_DAY, NULL},
    [TL_REQUEST_TEXTS] = {"consent to texts", TL_URGENCY_TODAY, NULL},
    [TL_REQUEST_ESIGN] = {"consent to electronic notices", TL_URGENCY_NEXT_DAY, NULL},
    [TL_REQUEST_COMPLAINT] = {"complaint", TL_URGENCY_NEXT_DAY,
                              "Answer the complaint, and record the answer."},
    [TL_REQUEST_PERSON] = {"wants a person", TL_URGENCY_NEXT_DAY, "Get in touch with the debtor."},
    [TL_REQUEST_PRIVACY] = {"privacy request", TL_URGENCY_NEXT_DAY,
                            "Answer it by its deadline, which is under Compliance."}};

/* Consonants spell no word and no number, so the ledger learns nothing from the reference. */
static void set_name(struct tl_request_run *r, const struct tl_records *records)
{
    static const char letters[] = "bcdfghjkmnpqrstvwxz";
    char code[NAME_LETTERS + 1u] = "";
    struct tl_hash hash;

    tl_hex(r->hex, tl_bytes(r->request->case_id.b, TL_ID_BYTES));
    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), r->hex,
                      tl_bytes_str(r->request->ref));
    for (size_t i = 0; i < NAME_LETTERS; i++)
        code[i] = letters[hash.b[i] % (sizeof letters - 1u)];
    TL_FORMAT(r->name, "%s-%s", r->request->oral ? "heard" : "asked", code);
}

/* ---- the ledger ---- */

static void complain(struct tl_request_run *r)
{
    struct tl_action_session *a = &r->a;
    const struct tl_complaint_request request = {
        .target = r->target,
        .from = r->request->kind == TL_REQUEST_PRIVACY ? TL_FROM_PRIVACY : TL_FROM_CONSUMER};
    struct tl_sink *sink = tl_sink_tree();

    a->status = tl_complaint(a->ws, &request, sink, a->why);
    if (a->status == TL_OK)
        r->out->until_on = tl_book_date(
            tl_book_word(tl_json_at(tl_sink_tree_value(sink), 0), "deadline_on"), TL_DATE_NONE);
    tl_sink_free(sink);
    if (a->status == TL_OK)
        a->status = tl_workspace_book(a->ws, &a->book, a->why);
}

static void add_leaves(struct tl_request_run *r, size_t debt)
{
    char like[TL_REQUEST_NAME + 1u];

    TL_FORMAT(like, "%s%%", r->name);
    TL_FEW_ROWS (row, r->a.book->db,
                 "SELECT leaf FROM leaf WHERE case_id = ? AND ref LIKE ? AND kind = 'entry' AND"
                 " void = 0 ORDER BY leaf",
                 TL_VALUES(TL_ID_TEXT(&r->a.debt[debt].c.id), like))
        tl_request_add_leaf(r->out, (uint64_t)tl_row_int(row, "leaf"));
}

/* The contract may have ended an opt-out here already, along with that of another debt. */
static bool has_failed(const struct tl_act_step *step)
{
    return step->outcome == TL_STEP_DENIED &&
           (step->type != TL_ENTRY_PROTECTION_ENDED ||
            !tl_contract_says(step->reason, TL_SAYS_NO_PROTECTION));
}

static void take_results(struct tl_request_run *r)
{
    const struct tl_request_outcome documents = *r->out;

    for (size_t i = 0; i < r->a.steps; i++) {
        if (!has_failed(&r->a.step[i]))
            continue;
        r->referred = true;
        r->note = "The contract denied an entry for this request. See the case, and record it.";
    }
    r->out->leaves = 0;
    add_leaves(r, r->own);
    for (size_t i = 0; i < documents.leaves; i++)
        tl_request_add_leaf(r->out, documents.leaf[i]);
    for (size_t i = 0; i < r->a.debts; i++)
        add_leaves(r, i);
    r->a.status = tl_casebook_status(r->a.book, r->a.why);
}

/* The debtor sees the debts that are found from the message's first one, which may have another
 * customer number than the request's. */
static enum tl_status find_from_message(struct tl_workspace *ws, struct tl_debtor_visitor *who,
                                        struct tl_why *why)
{
    struct tl_journal_row message;
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    if (!tl_journal_find(records, TL_JOURNAL_SELECT "id = ?", who->message, &message))
        return tl_db_status(records->db, why);
    for (uint32_t i = 1; i < who->debts; i++) {
        if (memcmp(who->debt[i].b, message.case_id.b, TL_ID_BYTES) != 0)
            continue;
        who->case_id = message.case_id;
        return tl_debtor_find(ws, who, why);
    }
    return TL_OK;
}

/* Without personal data, nothing shows that another debt is the same person's. */
static enum tl_status begin(struct tl_request_run *r, struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_debtor_request *q = r->request;
    struct tl_debtor_visitor who = {.case_id = q->case_id, .debtor = q->debtor};
    enum tl_status status;

    TL_COPY(who.message, q->message != NULL ? q->message : "");
    status = tl_debtor_find(ws, &who, why);
    if (status == TL_OK)
        status = find_from_message(ws, &who, why);
    if (status == TL_ERR_NOT_FOUND) {
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    if (status == TL_OK)
        tl_request_begin(r, ws, &who, why);
    tl_wipe(&who, sizeof who);
    return status;
}

/* The contract itself brings an opt-out or an identity theft to later debts. */
static const uint32_t carries[TL_REQUEST_KINDS] = {
    [TL_REQUEST_PAUSE] = TL_CARRIES_PAUSE,     [TL_REQUEST_HOLD] = TL_CARRIES_REPORTS,
    [TL_REQUEST_LAWYER] = TL_CARRIES_ATTORNEY, [TL_REQUEST_BANKRUPTCY] = TL_CARRIES_REPORTS,
    [TL_REQUEST_DEATH] = TL_CARRIES_REPORTS,   [TL_REQUEST_MILITARY] = TL_CARRIES_REPORTS,
    [TL_REQUEST_CEASE] = TL_CARRIES_CEASE,     [TL_REQUEST_HOURS] = TL_CARRIES_HOURS,
    [TL_REQUEST_CHANNELS] = TL_CARRIES_HOURS /* not at work */};

/* The customer number is the first debtor's. */
static void cover_later_debts(struct tl_request_run *r)
{
    if (carries[r->request->kind] == 0 || r->request->debtor != 0)
        return;
    for (size_t i = 0; i < r->a.debts && r->a.status == TL_OK; i++)
        TL_FIRST_ROW (row, r->a.book->db,
                      "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL",
                      TL_VALUES(TL_ID_TEXT(&r->a.debt[i].c.id)))
            r->a.status =
                tl_customer_holds_add(r->a.records, (const char *)tl_row_bytes(row, "customer").ptr,
                                      carries[r->request->kind], r->a.why);
}

/* New contact details reach later debts through the customer's record, which an imported debt may
 * not have yet.  The debts have the details in any case, and the routine makes what is missing. */
static void keep_for_later_debts(const struct tl_request_run *r)
{
    const enum tl_request_kind kind = r->request->kind;
    struct tl_case_ids debts = {0};
    struct tl_customer_work w;
    struct tl_why why = {0};
    enum tl_status status;

    if (kind != TL_REQUEST_ADDRESS && kind != TL_REQUEST_EMAIL && kind != TL_REQUEST_PHONE &&
        kind != TL_REQUEST_LANGUAGE)
        return;
    for (size_t i = 0; i < r->a.debts; i++)
        tl_case_ids_add(&debts, &r->a.debt[i].c.id);
    status = tl_customer_work_open(&w, r->a.ws, &why);
    if (status == TL_OK)
        status = tl_customer_read_back(&w, &debts, &why);
    tl_mem_free(debts.at);
    if (status == TL_OK)
        return;
    tl_warn(tl_workspace_listener(r->a.ws), NULL, "cannot update the customer's record: %s",
            why.text);
    tl_db_reset(r->a.records->db);
}

static enum tl_status record(struct tl_request_run *r, struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = begin(r, ws, why);

    if (status != TL_OK)
        return status;
    if (r->a.status == TL_OK) {
        r->a.currency = r->a.debt[r->own].c.currency;
        tl_request_attach(r);
        tl_request_plan(r);
        cover_later_debts(r);
        tl_act_send(&r->a);
    }
    if (r->a.status == TL_OK &&
        (r->request->kind == TL_REQUEST_COMPLAINT || r->request->kind == TL_REQUEST_PRIVACY))
        complain(r);
    tl_request_lift_stops(r);
    if (r->a.status == TL_OK)
        take_results(r);
    if (r->a.status == TL_OK)
        keep_for_later_debts(r);
    return tl_request_end(r);
}

/* ---- the queue ---- */

static enum tl_status ask(struct tl_request_run *r, struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_debtor_request *q = r->request;
    const char *task = r->referred ? NULL : duties[q->kind].task;
    const bool has_words = q->words != NULL && q->words[0] != '\0';
    char *note;
    enum tl_status status;

    r->out->answer_by = TL_DATE_NONE;
    if (!r->referred && (q->queued || (task == NULL && !r->for_person && !has_words)))
        return TL_OK;
    note = tl_request_staff_note(r, task);
    status = (q->oral ? tl_ask_store_spoken
                      : tl_debtor_asks)(ws,
                                        &(struct tl_ask){.case_id = q->case_id,
                                                         .debtor = q->debtor,
                                                         .message = q->message,
                                                         .key = r->name,
                                                         .topic = duties[q->kind].topic,
                                                         .text = q->words,
                                                         .note = note,
                                                         .urgency = duties[q->kind].urgency},
                                        &r->out->answer_by, why);
    tl_mem_free_secret(note);
    return status;
}

/* ---- all steps ---- */

static bool passes(enum tl_status status)
{
    return tl_status_fault(status) != TL_FAULT_CALLER;
}

/* A failure that will pass leaves the request waiting.  Any other one is a person's to mend. */
static enum tl_status carry_out(struct tl_request_run *r, struct tl_workspace *ws,
                                struct tl_why *why)
{
    struct tl_records *records;
    TL_EMPTY_TEXT(cause);
    enum tl_status status = tl_workspace_reach(ws, why);

    if (status != TL_OK)
        return status;
    status = record(r, ws, why);
    if (status != TL_OK && passes(status))
        return status;
    if (status != TL_OK) {
        tl_text_set(&cause, "It is not recorded, so do that yourself: %s.", why->text);
        *why = (struct tl_why){0};
        r->referred = true;
        r->note = cause;
    }
    status = ask(r, ws, why);
    r->note = NULL;
    /* The debt has left the member, whose queue therefore has no place for it. */
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        return status;
    r->out->result = r->referred ? TL_REQUEST_REFERRED : TL_REQUEST_RECORDED;
    if (r->referred) {
        r->out->must_stop = false;
        r->out->until_on = TL_DATE_NONE;
    }
    *why = (struct tl_why){0};
    status = tl_workspace_records(ws, &records, why);
    return status == TL_OK ? tl_request_store_outcome(records, r, why) : status;
}

/* *stored: the records have it, whatever the status. */
static enum tl_status run(struct tl_workspace *ws, const struct tl_debtor_request *request,
                          struct tl_request_outcome *out, bool *stored, struct tl_why *why)
{
    struct tl_request_run r = {.request = request, .out = out};
    const int64_t now_s = tl_now_s();
    int64_t time_s = request->time_s > 0 && request->time_s < now_s ? request->time_s : now_s;
    struct tl_request_outcome waiting;
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    set_name(&r, records);
    for (uint32_t tries = 0;; tries++) {
        status = tl_request_store(records, &r, &time_s, why);
        *stored = status == TL_OK;
        if (status != TL_OK || out->result != TL_REQUEST_WAITS)
            return status;
        if (tl_request_claim(records, r.name, tl_now_s()))
            break;
        if (tries == CLAIM_TRIES)
            return tl_why_set(why, TL_ERR_FULL, "another program is recording it");
        tl_clock_sleep_ms(CLAIM_PAUSE_MS);
    }
    waiting = *out;
    status = carry_out(&r, ws, why);
    if (status != TL_OK) {
        *out = waiting;
        tl_request_unclaim(records, r.name);
    }
    return status;
}

enum tl_status tl_request_make(struct tl_workspace *ws, const struct tl_debtor_request *request,
                               struct tl_request_outcome *out, struct tl_why *why)
{
    struct tl_debtor_request masked = *request;
    char *words = NULL;
    bool stored = false;
    enum tl_status status = tl_request_check(request, why);

    if (status != TL_OK)
        return status;
    if (request->words != NULL) {
        masked.words = words = tl_mem_copy(request->words, strlen(request->words));
        tl_card_numbers_mask(words);
    }
    status = run(ws, &masked, out, &stored, why);
    tl_mem_free_secret(words);
    if (status == TL_OK || !stored)
        return status;
    tl_warn(tl_workspace_listener(ws), NULL, "a debtor's request waits for the ledger: %s",
            tl_status_text(status));
    *why = (struct tl_why){0};
    return TL_OK;
}

enum tl_status tl_requests_catch_up(struct tl_workspace *ws, struct tl_why *why)
{
    for (;;) {
        struct tl_request_outcome outcome;
        struct tl_debtor_request request;
        struct tl_records *records;
        struct tl_json *tree = NULL;
        bool stored;
        enum tl_status status = tl_workspace_records(ws, &records, why);

        if (status != TL_OK)
            return status;
        tree = tl_request_waiting(records, &request);
        if (tree == NULL)
            return tl_db_status(records->db, why);
        status = run(ws, &request, &outcome, &stored, why);
        tl_json_free(tree);
        if (status != TL_OK)
            return tl_why_wrap(why, status, "cannot record a debtor's request");
    }
}
