/* Writes a request down for staff, and attaches that and the debtor's files to the case. */
#include "request.h"

#include "base/date_read.h"
#include "base/mem.h"

#include "tl/attachments.h"

#include <stdarg.h>

#define HEAD_BYTES    2048u
#define DOCUMENTS_MAX 64u /* half of what a case can have */

struct text {
    char *at;
    size_t cap;
};

static void put(struct text *t, const char *format, ...) TL_PRINTF(2, 3);
static void put(struct text *t, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    TL_SCOPED char *more = tl_text_print_list(format, args);
    va_end(args);
    TL_FORMAT_MORE(t->at, t->cap, "%s", more);
}

static void put_text(struct text *t, const char *label, const char *value)
{
    if (value != NULL && value[0] != '\0')
        put(t, "%s%s\n", label, value);
}

static void put_day(struct text *t, const char *label, struct tl_day day)
{
    put_text(t, label, day.given ? TL_DATE(day.days) : NULL);
}

static void put_channels(struct text *t, const char *label, uint32_t channels)
{
    for (uint32_t i = 0; i < TL_CHANNELS; i++)
        if ((channels >> i & 1u) != 0)
            put_text(t, label, tl_name_of(&tl_channel_names, i));
}

static const char *title_of(const struct tl_debtor_request *q)
{
    static const char *const titles[TL_REQUEST_KINDS] = {"Written dispute",
                                                         "More evidence",
                                                         "Request for the original creditor",
                                                         "Request for a pause",
                                                         "Hold for review",
                                                         "Report of a lawyer",
                                                         "Report of a bankruptcy",
                                                         "Report of a death",
                                                         "Report of identity theft",
                                                         "Report of military service",
                                                         "Request to stop all contact",
                                                         "Hours for contact",
                                                         "Channels for contact",
                                                         "Language",
                                                         "New address",
                                                         "New email address",
                                                         "New phone number",
                                                         "Consent to texts",
                                                         "Consent to electronic notices",
                                                         "Complaint",
                                                         "Request to talk to a person",
                                                         "Privacy request"};

    return q->oral && q->kind == TL_REQUEST_DISPUTE ? "Dispute" : titles[q->kind];
}

static void put_choices(struct text *t, const struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;
    char money[TL_MONEY_TEXT];

    if (q->kind == TL_REQUEST_DISPUTE)
        put_text(t, "Reason: ", tl_name_of(&tl_dispute_reason_names, q->reason));
    if (q->amount_minor != 0 && r->a.currency != 0)
        put_text(t, "Disputed part: ", tl_act_money(money, &r->a, q->amount_minor));
    if (q->days != 0 && q->days != TL_REQUEST_LONGER)
        put(t, "Days: %u\n", (unsigned)q->days);
    if (q->kind == TL_REQUEST_BANKRUPTCY && q->chapter == 0)
        put(t, "Chapter: not known\n");
    if (q->chapter != 0)
        put(t, "Chapter: %u\n", (unsigned)q->chapter);
    put_day(t, q->kind == TL_REQUEST_DEATH ? "Date of death: " : "First day: ", q->since);
    put_day(t, "Last day: ", q->until);
    if (q->from_min != q->to_min)
        put(t, "Only from %02u:%02u to %02u:%02u\n", (unsigned)q->from_min / 60u,
            (unsigned)q->from_min % 60u, (unsigned)q->to_min / 60u, (unsigned)q->to_min % 60u);
    for (uint32_t day = 0; day < 7; day++)
        put_text(t, "Not on ", (q->quiet_days >> day & 1u) != 0 ? tl_weekday_name(day) : NULL);
    put_channels(t, "Stop: ", q->stop);
    put_channels(t, "Allow: ", q->allow);
    put_text(t, "", q->not_at_work ? "No contact at work" : NULL);
}

static struct text facts_of(const struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;
    const size_t cap = HEAD_BYTES + 2u * TL_REQUEST_WORDS_MAX;
    struct text t = {tl_mem_new(cap, 1), cap};

    put(&t, "%s%s\n", title_of(q), q->withdraw ? ", withdrawn" : "");
    put_day(&t, "Received: ", (struct tl_day){.given = true, .days = r->out->received_on});
    put_text(&t, "Reference: ", r->name);
    put_text(&t, "", q->oral ? "By phone, from the number on file, with a second fact" : NULL);
    put_choices(&t, r);
    put_text(&t, "Language: ", q->language);
    put_text(&t, "Street: ", q->street);
    put_text(&t, "Unit: ", q->street2);
    put_text(&t, "City: ", q->city);
    put_text(&t, "State: ", q->state);
    put_text(&t, "ZIP code: ", q->postcode);
    put_text(&t, "Email: ", q->email);
    put_text(&t, "Phone: ", q->phone);
    put_text(&t, "\nThe debtor agreed to this wording:\n", q->wording);
    return t;
}

static char *statement_of(const struct tl_request_run *r)
{
    struct text t = facts_of(r);

    put_text(&t, "\nThe debtor wrote:\n", r->request->words);
    return t.at;
}

char *tl_request_staff_note(const struct tl_request_run *r, const char *task)
{
    struct text t = facts_of(r);

    if (r->out->files > 0)
        put(&t, "Files attached to the case: %u\n", (unsigned)r->out->files);
    if (!r->referred && r->out->leaves > 0)
        put(&t, TL_REQUEST_IS_RECORDED "\n");
    put_text(&t, "\n", r->note);
    put_text(&t, "\n", task);
    if (r->out->must_stop && !r->referred)
        put(&t, "Collection must stay stopped until you have sent that answer.\n");
    return t.at;
}

/* False: the case does not take it.  That must not keep the request itself from the ledger. */
static bool attach(struct tl_request_run *r, const char *name, struct tl_bytes content, bool first)
{
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why cause = {0};
    const enum tl_status status =
        tl_attach(r->a.ws,
                  &(struct tl_attach_request){.case_name.name = r->hex,
                                              .kind = first ? "letter" : "other",
                                              .files = &name,
                                              .file_count = 1,
                                              .contents = &content},
                  sink, &cause);
    const struct tl_json *row = status == TL_OK ? tl_json_at(tl_sink_tree_value(sink), 0) : NULL;
    const char *commitment = tl_json_get_chars(row, "commitment");
    int64_t leaf;

    if (tl_json_number(tl_json_get(row, "leaf"), &leaf)) {
        tl_request_add_leaf(r->out, (uint64_t)leaf);
        r->documents++;
    }
    if (first && commitment != NULL)
        r->a.has_doc_hash = tl_unhex(r->a.doc_hash.b, TL_HASH_BYTES, commitment);
    if (tl_status_fault(status) == TL_FAULT_ENV)
        tl_act_fail(&r->a, status, NULL, "%s", cause.text);
    tl_sink_free(sink);
    return status == TL_OK;
}

/* Documents go to every member with custody, so words about hardship stay in the queue. */
static bool has_statement(const struct tl_debtor_request *q)
{
    if (q->kind == TL_REQUEST_PAUSE || q->kind == TL_REQUEST_HOLD || q->kind == TL_REQUEST_PERSON)
        return false;
    return q->kind == TL_REQUEST_DISPUTE || (q->words != NULL && q->words[0] != '\0') ||
           (q->wording != NULL && q->wording[0] != '\0');
}

void tl_request_attach(struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;
    const char *kind = tl_name_of(&tl_request_kind_names, q->kind);
    const bool room = tl_request_documents(r->a.records, r->hex) < DOCUMENTS_MAX;
    const size_t files_left = room ? tl_request_stands(r).files_left : 0;
    TL_EMPTY_TEXT(name);
    char day[11];

    tl_date_text(day, r->a.on);
    if (has_statement(q)) {
        char *statement = statement_of(r);

        tl_text_set(&name, "debtor-%s-%s.txt", kind, day);
        if (!room || !attach(r, name, tl_bytes_str(statement), true)) {
            r->for_person = true;
            r->note = "This text could not be attached to the case. Keep a copy.";
        }
        tl_mem_free_secret(statement);
    }
    for (size_t i = 0; i < q->file_count && i < files_left && r->a.status == TL_OK; i++) {
        tl_text_set(&name, "debtor-%s-%s-%zu.%s", kind, day, i + 1u,
                    tl_request_file_type(q->files[i]));
        r->out->files += attach(r, name, q->files[i], false);
    }
}
