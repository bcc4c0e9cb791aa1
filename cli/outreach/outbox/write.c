/* Stores a message of staff's own: to a customer, or in answer to a reply. */
#include "survey.h"

#include "actions/act.h"
#include "actions/booked.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/today.h"
#include "messages/enclosures.h"
#include "messages/on_request.h"
#include "messages/reply_intents.h"
#include "pipeline/jobs.h"
#include "records/message_files.h"
#include "result/emit.h"
#include "workspace/find_case.h"

#include "tl/attachments.h"

#include <strings.h>

#define FILE_NAME_MAX 200u
#define CASES_MAX     30u /* whose documents are offered */

struct outbox_writer {
    struct tl_workspace *ws;
    const struct tl_own_message *asked;
    struct tl_stored_draft draft;
    struct tl_bytes file[TL_OUTBOX_FILES_MAX];
    char *read[TL_OUTBOX_FILES_MAX]; /* of documents; free */
    struct tl_id from[TL_OUTBOX_FILES_MAX];
    size_t files;
    size_t bytes;
};

/* ---- whom it is for ---- */

/* A message is recorded on one debt: the oldest that is open, if possible an undisputed one. */
static enum tl_status find_debt(struct outbox_writer *w, bool of_jobs, struct tl_why *why)
{
    struct tl_action_session a;
    int best = -1;

    tl_act_open(&a, w->ws, &w->asked->target, why);
    if (of_jobs)
        tl_act_find_payer(&a);
    else
        tl_act_find(&a, TL_TARGET_EITHER);
    for (size_t i = 0; i < a.debts && a.status == TL_OK; i++) {
        const struct tl_case *c = &a.debt[i].c;
        const int fit = c->holder != a.self        ? 0
                        : !tl_act_owes(&a.debt[i]) ? 1
                                                   : 2 + (c->disputes.count == 0);

        if (of_jobs && !tl_job_is_at_parent(&w->ws->records, &c->id))
            continue;
        if (fit > best || (fit == 1 && best == 1)) {
            best = fit;
            w->draft.case_id = c->id;
        }
    }
    if (best < 0)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, "name", "the customer has no invoice to write about");
    return tl_act_free(&a);
}

/* A parent without an invoice of its own is reached through a job at its address. */
static enum tl_status find_customer(struct outbox_writer *w, struct tl_why *why)
{
    const enum tl_status status = find_debt(w, false, why);

    if (status != TL_ERR_NOT_FOUND)
        return status;
    *why = (struct tl_why){0};
    return find_debt(w, true, why);
}

void tl_outbox_set_thread(struct tl_json *body, const struct tl_json *words)
{
    const char *theirs = tl_json_get_str(words, "subject");
    char subject[TL_INBOUND_TEXT_MAX / 16u];

    TL_SHORTEN(subject, "%s%s", strncasecmp(theirs, "re:", 3) != 0 ? "Re: " : "", theirs);
    if (theirs[0] != '\0')
        tl_json_set_str(body, "subject", subject);
    TL_SET(body, TL_STR("to", tl_json_get_str(words, "address")),
           TL_STR("thread", tl_json_get_str(words, "thread")), TL_SHARED("references", words));
}

static const char *unanswerable(const struct tl_stored_reply *reply)
{
    if (reply->way != TL_WAY_EMAIL)
        return "it did not come by email, so answer it by phone";
    if (reply->words == NULL)
        return "its words were erased";
    if (!reply->ask.has_case)
        return "it matches no customer, so answer it from your own mail program";
    return tl_json_get_str(reply->words, "address")[0] == '\0' ? "it has no address to answer to"
                                                               : NULL;
}

static enum tl_status find_reply(struct outbox_writer *w, bool *portal, struct tl_why *why)
{
    struct tl_reply_reader reader = {.records = &w->ws->records};
    struct tl_stored_reply reply;
    bool is_reply = false;
    enum tl_status status =
        tl_journal_name(reader.records, w->asked->reply, w->draft.reply, &is_reply, why);

    if (status != TL_OK)
        return status;
    if (!tl_stored_reply_find(&reply, &reader, w->draft.reply))
        status = tl_why_field(why, TL_ERR_USAGE, "id", "that is a message, and not a reply");
    *portal = status == TL_OK && reply.way == TL_WAY_PORTAL;
    if (status == TL_OK && !*portal && unanswerable(&reply) != NULL)
        status = tl_why_field(why, TL_ERR_REFUSED, "id", "%s", unanswerable(&reply));
    if (status == TL_OK) {
        w->draft.case_id = reply.ask.case_id;
        tl_json_set_int(w->draft.body, "debtor", reply.ask.debtor);
        tl_outbox_set_thread(w->draft.body, reply.words);
    }
    tl_stored_reply_fini(&reply);
    tl_recognizer_free(reader.recognizer);
    return status;
}

/* ---- files ---- */

static enum tl_status add_file(struct outbox_writer *w, const struct tl_message_file *file,
                               const struct tl_id *from, struct tl_why *why)
{
    struct tl_json *names;

    if (file->name[0] == '\0' || strlen(file->name) > FILE_NAME_MAX ||
        !tl_utf8_ok(tl_bytes_str(file->name)))
        return tl_why_field(why, TL_ERR_USAGE, "files",
                            "a file's name is one line of 1 to %u bytes", FILE_NAME_MAX);
    if (file->bytes.len == 0)
        return tl_why_field(why, TL_ERR_USAGE, "files", "a file is empty");
    w->bytes += file->bytes.len;
    if (w->bytes > TL_OUTBOX_BYTES_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "files", "the files can have 10 MiB together");
    w->from[w->files] = *from;
    w->file[w->files++] = file->bytes;
    names = tl_json_keep(tl_json_get(w->draft.body, "files"));
    tl_json_add(names, tl_json_str(file->name));
    tl_json_free(names);
    return TL_OK;
}

static bool is_same_customer(struct tl_workspace *ws, struct tl_casebook *book,
                             const struct tl_id *a, const struct tl_id *b)
{
    struct tl_due_list list = {.outlook = NULL};
    bool same;

    (void)tl_due_add_case(&list, book, a);
    (void)tl_due_add_case(&list, book, b);
    same = list.count == 2 && strcmp(tl_customer_alias(&ws->records, &list.item[0]).text,
                                     tl_customer_alias(&ws->records, &list.item[1]).text) == 0;
    tl_due_free(&list);
    return same;
}

/* The person who mails a letter gets its documents from their cases. */
static void note_document(struct outbox_writer *w, const char *hex, uint32_t number,
                          const char *name)
{
    struct tl_json *all = tl_json_keep(tl_json_get(w->draft.body, "documents"));
    struct tl_json *one = tl_json_object();

    if (all == NULL)
        all = tl_json_array();
    TL_SET(one, TL_STR("case", hex), TL_INT("document", number), TL_STR("name", name));
    tl_json_add(all, one);
    tl_json_set(w->draft.body, "documents", all);
}

static enum tl_status read_document(struct outbox_writer *w, const struct tl_id *id,
                                    uint32_t number, struct tl_why *why)
{
    char hex[TL_ACT_HEX];
    char **bytes = &w->read[w->files];
    size_t len = 0;
    FILE *to = tl_mem_stream(bytes, &len);
    struct tl_sink *about = tl_sink_tree();
    enum tl_status status;

    tl_hex(hex, tl_bytes(id->b, TL_ID_BYTES));
    status = tl_attachment_get(
        w->ws,
        &(struct tl_attachment_request){
            .case_name.name = hex,
            .number = number,
            .purpose = tl_draft_way(&w->draft) == TL_WAY_LETTERS ? "letter" : "email",
            .to = to},
        about, why);
    if (fclose(to) != 0)
        tl_mem_out();
    if (status == TL_OK)
        status = add_file(
            w,
            &(struct tl_message_file){.name = tl_json_get_str(tl_sink_tree_value(about), "name"),
                                      .bytes = tl_bytes(*bytes, len)},
            id, why);
    if (status == TL_OK)
        note_document(w, hex, number, tl_json_get_str(tl_sink_tree_value(about), "name"));
    tl_sink_free(about);
    return status;
}

static enum tl_status add_document(struct outbox_writer *w, const char *text, struct tl_why *why)
{
    const char *colon = strrchr(text, ':');
    char *end = NULL;
    const unsigned long number = colon != NULL ? strtoul(colon + 1, &end, 10) : 0;
    struct tl_casebook *book;
    struct tl_id id;
    enum tl_status status;
    char *name;

    if (number == 0 || number > UINT32_MAX || *end != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "documents",
                            "name a document by its case and its number, as in INV-1001:2");
    name = tl_mem_copy(text, (size_t)(colon - text));
    status = tl_workspace_case(w->ws, &(struct tl_case_name){.name = name}, &id, why);
    tl_mem_free(name);
    if (status == TL_OK)
        status = tl_workspace_book(w->ws, &book, why);
    if (status == TL_OK && !is_same_customer(w->ws, book, &id, &w->draft.case_id))
        return tl_why_field(why, TL_ERR_REFUSED, "documents",
                            "that document is another customer's");
    return status == TL_OK ? read_document(w, &id, (uint32_t)number, why) : status;
}

static enum tl_status add_files(struct outbox_writer *w, struct tl_why *why)
{
    const struct tl_own_message *asked = w->asked;
    enum tl_status status = TL_OK;

    if (asked->file_count + tl_json_count(asked->documents) > TL_OUTBOX_FILES_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "files", "a message can have %u files",
                            TL_OUTBOX_FILES_MAX);
    tl_json_set(w->draft.body, "files", tl_json_array());
    for (size_t i = 0; i < asked->file_count && status == TL_OK; i++)
        status = add_file(w, &asked->files[i], &w->draft.case_id, why);
    for (size_t i = 0; i < tl_json_count(asked->documents) && status == TL_OK; i++)
        status = add_document(w, tl_json_chars(tl_json_at(asked->documents, i)), why);
    return status;
}

/* ---- the draft ---- */

static enum tl_status store(struct outbox_writer *w, const struct tl_rehearsal *r,
                            struct tl_outbox_item *item, struct tl_why *why)
{
    struct tl_records *records = &w->ws->records;
    bool kept;

    tl_db_begin(records->db);
    kept = tl_outbox_keep(w->ws, r->wording, item);
    for (size_t i = 0; i < w->files && kept; i++) {
        tl_message_file_put(records, w->draft.id, i, w->file[i]);
        tl_drafts_add_case(records, w->draft.id, &w->from[i]);
    }
    return tl_outbox_commit(w->ws, kept, why);
}

/* The sender would say so only after its next pass. */
static enum tl_status emit_written(const struct outbox_writer *w, struct tl_rehearsal *r,
                                   struct tl_outbox_item *item, struct tl_sink *sink,
                                   struct tl_why *why)
{
    if (tl_draft_way(&w->draft) == TL_WAY_LETTERS && w->files > 0 &&
        tl_json_get_bool(r->copy, "no_enclosures"))
        tl_json_set_str(item->row, "waits", TL_NO_ENCLOSURES);
    return tl_outbox_emit(r, item, sink, why);
}

static enum tl_status write_message(struct outbox_writer *w, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct tl_rehearsal r = {.copy = NULL};
    struct tl_outbox_item item = {.row = NULL};
    const enum tl_way way = tl_draft_way(&w->draft);
    enum tl_status status = tl_rehearsal_open(&r, w->ws, why);

    tl_json_set_bool(w->draft.body, "statement",
                     w->asked->statement ||
                         tl_json_has_str(w->draft.body, "standard", "statement"));
    tl_json_set_bool(w->draft.body, "approved", w->asked->approve);
    if (status == TL_OK && way == TL_WAY_EMAIL && tl_json_get_str(r.copy, "from")[0] == '\0')
        status = tl_why_set(why, TL_ERR_REFUSED, "email is not set up yet");
    if (status == TL_OK && tl_json_has_str(w->draft.body, "standard", TL_STEP_PAY_LINK) &&
        !r.rules.links && r.sender.pay_url == NULL)
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "your sending settings have neither a portal nor a payment link");
    if (status == TL_OK)
        status = tl_outbox_own(w->ws, &r, &w->draft, &item, why);
    if (status == TL_OK && tl_json_has_str(item.row, "state", "blocked"))
        status = tl_why_set(why, TL_ERR_REFUSED, "the %s cannot go out: %s", tl_ways[way].word,
                            tl_json_get_str(item.row, "waits"));
    if (status == TL_OK)
        status = tl_outbox_compose(&r, &item, why);
    if (status == TL_OK)
        status = store(w, &r, &item, why);
    w->draft.version = item.judged.draft.version;
    tl_outbox_item_free(&item);
    if (status == TL_OK)
        status = tl_outbox_own(w->ws, &r, &w->draft, &item, why);
    if (status == TL_OK)
        status = emit_written(w, &r, &item, sink, why);
    tl_outbox_item_free(&item);
    tl_rehearsal_close(&r);
    return status;
}

static enum tl_status emit_state(const char *id, const char *channel, const char *state,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *sections[] = {tl_json_object(), NULL};

    TL_SET(sections[0], TL_STR("id", id), TL_STR("channel", channel), TL_STR("state", state));
    return tl_emit(sink, &tl_outbox_message_shape, sections, why);
}

static enum tl_status answer_on_portal(const struct outbox_writer *w, struct tl_sink *sink,
                                       struct tl_why *why)
{
    const struct tl_own_message *asked = w->asked;
    enum tl_status status;

    if (asked->subject != NULL || asked->statement ||
        asked->file_count + tl_json_count(asked->documents) > 0)
        return tl_why_field(why, TL_ERR_USAGE, "files",
                            "an answer on the portal has no subject and no attachments");
    status = tl_ask_answer(w->ws, w->draft.reply, asked->text, why);
    return status == TL_OK ? emit_state(w->draft.reply, "portal", "sent", sink, why) : status;
}

static enum tl_status set_standard(struct outbox_writer *w, struct tl_why *why)
{
    const struct tl_own_message *asked = w->asked;

    if (strcmp(asked->standard, "statement") != 0 && strcmp(asked->standard, "reminder") != 0)
        return tl_why_field(why, TL_ERR_USAGE, "standard", "choose statement or reminder");
    if (asked->text != NULL || asked->reply != NULL || asked->statement ||
        asked->file_count + tl_json_count(asked->documents) > 0)
        return tl_why_field(why, TL_ERR_USAGE, "standard",
                            "a standard email has its own words and attachments");
    tl_json_set_str(w->draft.body, "standard", asked->standard);
    return tl_outbox_set_words(w->draft.body, asked->subject, NULL, why);
}

/* One form can write to many customers under one reference. */
static void name_draft(struct outbox_writer *w, const struct tl_records *records)
{
    const struct tl_own_message *asked = w->asked;
    struct tl_draft key = {0};

    if (asked->ref != NULL) {
        tl_draft_print(&key, "%s %s", asked->ref,
                       asked->target.name != NULL ? asked->target.name : "");
    }
    tl_draft_name(&w->draft, records, key.text);
    tl_mem_free(key.text);
}

static enum tl_status write_new(struct outbox_writer *w, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_own_message *asked = w->asked;
    bool portal = false;
    enum tl_status status =
        asked->reply != NULL ? find_reply(w, &portal, why) : find_customer(w, why);

    if (status == TL_OK && portal)
        return answer_on_portal(w, sink, why);
    if (status == TL_OK && asked->standard != NULL)
        status = set_standard(w, why);
    else if (status == TL_OK)
        status = tl_outbox_set_words(w->draft.body, asked->subject,
                                     asked->text != NULL ? asked->text : "", why);
    if (status == TL_OK)
        status = add_files(w, why);
    return status == TL_OK ? write_message(w, sink, why) : status;
}

static enum tl_status write_on_request(struct outbox_writer *w, struct tl_sink *sink,
                                       struct tl_why *why)
{
    enum tl_status status = tl_outbox_on_request(w->ws, w->asked, &w->draft, why);

    if (status == TL_OK)
        status = add_files(w, why);
    return status == TL_OK ? write_message(w, sink, why) : status;
}

enum tl_status tl_outbox_write(struct tl_workspace *ws, const struct tl_own_message *message,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct outbox_writer w = {
        .ws = ws,
        .asked = message,
        .draft = {.kind = TL_DRAFT_OWN, .now_on = tl_today(), .changed_s = tl_now_s()}};
    struct tl_stored_draft known;
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    name_draft(&w, records);
    w.draft.body = tl_json_object();
    if (!tl_drafts_find(records, w.draft.id, &known))
        status = message->on_request != NULL ? write_on_request(&w, sink, why)
                                             : write_new(&w, sink, why);
    else if (known.message[0] != '\0')
        status = emit_state(known.id, tl_ways[tl_draft_way(&known)].word, "sent", sink, why);
    else
        status = tl_outbox_show(ws, known.id, sink, why);
    for (size_t i = 0; i < TL_OUTBOX_FILES_MAX; i++)
        free(w.read[i]);
    tl_json_free(known.body);
    tl_json_free(w.draft.body);
    return status;
}

/* ---- documents ---- */

static enum tl_status list_documents(struct tl_workspace *ws, const struct tl_due *due,
                                     struct tl_json *all, struct tl_why *why)
{
    char hex[TL_ACT_HEX];
    struct tl_sink *sink = tl_sink_tree();
    const struct tl_json *rows;
    enum tl_status status;

    tl_hex(hex, tl_bytes(due->case_id.b, TL_ID_BYTES));
    status = tl_attachments(ws, &(struct tl_attachment_request){.case_name.name = hex}, sink, why);
    rows = tl_sink_tree_value(sink);
    for (size_t i = 0; i < tl_json_count(rows); i++) {
        const struct tl_json *from = tl_json_at(rows, i);
        char document[TL_ACT_HEX + 24u];
        struct tl_json *row;

        if (!tl_json_has_str(from, "state", "here"))
            continue;
        row = tl_json_object();
        TL_FORMAT(document, "%s:%zu", hex, i + 1u);
        TL_SET(row, TL_STR("document", document), TL_STR("name", tl_json_get_str(from, "name")),
               TL_STR("number", due->number));
        tl_json_add(all, row);
    }
    tl_sink_free(sink);
    return status;
}

static bool has_documents(struct tl_casebook *book, const struct tl_due *due)
{
    return tl_db_number(book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND type LIKE 'DOCUMENT%' LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&due->case_id)), 0) != 0;
}

static bool is_ours(struct tl_casebook *book, const struct tl_id *id)
{
    return tl_db_number(book->db,
                        "SELECT 1 FROM case_now c CROSS JOIN progress p WHERE c.case_id = ? AND"
                        " c.party <> 0 AND p.member IN (c.owner, c.holder)",
                        TL_VALUES(TL_ID_TEXT(id)), 0) != 0;
}

enum tl_status tl_outbox_documents(struct tl_workspace *ws, const char *case_id,
                                   struct tl_json **out, struct tl_why *why)
{
    struct tl_due_list debts = {.outlook = NULL};
    struct tl_casebook *book;
    struct tl_id id;
    enum tl_status status =
        tl_workspace_case(ws, &(struct tl_case_name){.name = case_id}, &id, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK)
        return status;
    if (!is_ours(book, &id))
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name", "your member has no such case");
    *out = tl_json_array();
    (void)tl_due_add_case(&debts, book, &id);
    tl_customer_debts(&debts, book, &id);
    for (size_t i = 0, asked = 0; i < debts.count && asked < CASES_MAX && status == TL_OK; i++) {
        if ((i > 0 && memcmp(debts.item[i].case_id.b, id.b, TL_ID_BYTES) == 0) ||
            !has_documents(book, &debts.item[i]))
            continue;
        status = list_documents(ws, &debts.item[i], *out, why);
        asked++;
    }
    tl_due_free(&debts);
    if (status != TL_OK)
        tl_json_free(*out);
    return status;
}
