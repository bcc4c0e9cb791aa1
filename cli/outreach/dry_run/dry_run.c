/* Runs the sender's dry run with the routine's copy of the settings. */
#include "tl/dry_run.h"

#include "rehearsal.h"
#include "rules.h"

#include "base/mem.h"
#include "base/today.h"
#include "messages/sample.h"
#include "office_settings/checks.h"
#include "pipeline/ways.h"
#include "records/books_reading.h"
#include "records/messages.h"
#include "workspace/inside.h"

#define EVERY_DAY 0x7fu

/* ---- the first steps ---- */

static bool has(const struct tl_json *object, const char *key)
{
    return tl_json_get_str(object, key)[0] != '\0';
}

static void times_set(struct tl_json *steps, const struct tl_send_rules *rules)
{
    const uint32_t weekday = (uint32_t)(tl_today() + 3) % 7u;

    TL_SET(steps, TL_INT("weekdays", rules->weekdays),
           TL_BOOL("sends_today", (rules->weekdays >> weekday & 1u) != 0),
           TL_INT("from_min", rules->from_min), TL_INT("to_min", rules->to_min),
           TL_INT("list_days", rules->max_age[TL_SOURCE_LIST].days),
           TL_INT("bank_days", rules->max_age[TL_SOURCE_BANK].days));
}

enum tl_status tl_first_steps(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_send_rules rules;
    struct tl_json *steps = NULL;
    struct tl_json *copy;
    bool debts = false;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK) {
        debts = tl_db_any(book->db, "next_step");
        status = tl_casebook_status(book, why);
    }
    if (status == TL_OK)
        status = tl_settings_show(ws, &steps, why);
    if (status != TL_OK)
        return status;
    copy = tl_settings_copy(&ws->records, TL_COPY_SENDING);
    if (tl_send_rules_take(&rules, tl_json_get(copy, "rules")))
        times_set(steps, &rules);
    tl_json_set_bool(steps, "has_sender", has(steps, "name") && has(steps, "address"));
    TL_SET(steps, TL_BOOL("connected", tl_books_are_connected(&ws->records, false)),
           TL_BOOL("has_debts", debts), TL_BOOL("has_channel", rules.reminder_count > 0));
    tl_json_set_bool(steps, "paused", tl_sender_number(&ws->records, "stopped") != 0);
    tl_json_free(copy);
    return tl_settings_result(&ws->records, steps, out, why);
}

/* ---- the words ---- */

struct rehearsal {
    struct tl_sink sink;
    struct tl_rehearsal words;
    struct tl_id written; /* the case of the last message */
    struct tl_json *result;
    struct tl_json *messages;
    struct tl_json *skipped;
    int64_t steps_skipped;
};

static void rehearsal_close(struct rehearsal *r)
{
    tl_rehearsal_close(&r->words);
    tl_json_free(r->result);
}

/* ---- the day ---- */

static enum tl_status write_words(void *host, const struct tl_outbound *message,
                                  struct tl_written *out, struct tl_why *why)
{
    struct rehearsal *r = host;
    const enum tl_status status = tl_rehearsal_compose(&r->words, message->facts, why);

    r->written = message->case_id;
    *out =
        (struct tl_written){.subject = r->words.composed.subject, .text = r->words.composed.text};
    return status;
}

/* A list hands nothing over. */
static void hand(void *host, const struct tl_outbound *message, struct tl_handoff *out)
{
    (void)host;
    (void)message;
    out->kind = TL_HANDOFF_DOWN;
}

static void skip(void *host, const struct tl_id *case_id, const char *reason)
{
    struct rehearsal *r = host;
    struct tl_json *row = NULL;
    int64_t steps = 0;

    r->steps_skipped++;
    for (size_t i = 0; i < tl_json_count(r->skipped) && row == NULL; i++)
        if (strcmp(tl_json_get_str(tl_json_at(r->skipped, i), "reason"), reason) == 0)
            row = tl_json_keep(tl_json_at(r->skipped, i));
    if (row == NULL && tl_json_count(r->skipped) == TL_REHEARSAL_REASONS)
        return;
    if (row == NULL) {
        row = TL_OBJECT(TL_STR("reason", reason),
                        TL_TREE("case", tl_json_hex(tl_bytes(case_id->b, TL_ID_BYTES))));
        tl_json_add(r->skipped, tl_json_keep(row));
    }
    (void)tl_json_number(tl_json_get(row, "steps"), &steps);
    tl_json_set_int(row, "steps", steps + 1);
    tl_json_free(row);
}

static void keys_copy(struct tl_json *to, const struct tl_json *from, const char *const *keys)
{
    for (; *keys != NULL; keys++)
        tl_json_set(to, *keys, tl_json_keep(tl_json_get(from, *keys)));
}

/* A message's row follows its words. */
static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    static const char *const counts[] = {"emails", "texts", "calls", "letters", "held", NULL};
    static const char *const keys[] = {"number",      "channel",  "step", "debts",
                                       "total_minor", "currency", NULL};
    struct rehearsal *r = (struct rehearsal *)sink;
    struct tl_json *message;

    (void)why;
    if (!sink->shape->section[section].list)
        keys_copy(r->result, row, counts);
    if (!sink->shape->section[section].list || tl_json_count(r->messages) == TL_REHEARSAL_ROWS)
        return TL_OK;
    message = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(r->written.b, TL_ID_BYTES))));
    keys_copy(message, row, keys);
    tl_json_add(r->messages, message);
    return TL_OK;
}

static enum tl_status rehearse(struct tl_workspace *ws, uint32_t sample, struct tl_json **out,
                               struct tl_why *why)
{
    struct rehearsal r = {.sink = {.row = take_row},
                          .result = tl_json_object(),
                          .messages = tl_json_array(),
                          .skipped = tl_json_array()};
    enum tl_status status = tl_rehearsal_open(&r.words, ws, why);

    tl_json_set(r.result, "messages", r.messages);
    tl_json_set(r.result, "skipped", r.skipped);
    r.words.rules.weekdays = EVERY_DAY;
    if (status == TL_OK)
        status = tl_messages_send(ws,
                                  &(struct tl_send_request){.mode = TL_SEND_LIST,
                                                            .rules = r.words.rules,
                                                            .dry_run = true,
                                                            .sample = sample,
                                                            .carrier = {.write = write_words,
                                                                        .hand = hand,
                                                                        .skip = skip,
                                                                        .wording = r.words.wording,
                                                                        .host = &r}},
                                  &r.sink, why);
    tl_json_set_int(r.result, "steps_skipped", r.steps_skipped);
    if (status == TL_OK)
        *out = tl_json_keep(r.result);
    rehearsal_close(&r);
    return status;
}

enum tl_status tl_dry_run(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    return rehearse(ws, 0, out, why);
}

enum tl_status tl_dry_run_sample(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    return rehearse(ws, TL_SAMPLE_CUSTOMERS, out, why);
}

bool tl_dry_run_is_long(struct tl_workspace *ws)
{
    struct tl_casebook *book;

    return tl_workspace_book(ws, &book, &(struct tl_why){0}) == TL_OK && tl_steps_are_many(book);
}

/* ---- one message ---- */

static struct tl_json *message_of(const struct rehearsal *r, const struct tl_json *facts,
                                  const char *to)
{
    static const char *const lines[] = {"street", "street2",  "city",
                                        "state",  "postcode", "country"};
    struct tl_json *message = TL_OBJECT(TL_STR("name", tl_json_get_str(facts, "name")),
                                        TL_STR("text", r->words.composed.text));
    struct tl_json *address = tl_json_array();

    tl_json_set_given(message, "subject", r->words.composed.subject);
    for (size_t i = 0; i < TL_COUNT(lines); i++)
        if (has(facts, lines[i]))
            tl_json_add(address, tl_json_str(tl_json_get_chars(facts, lines[i])));
    tl_json_set(message, to != NULL ? "to" : "address",
                to != NULL ? tl_json_str(to) : tl_json_keep(address));
    tl_json_free(address);
    return message;
}

enum tl_status tl_dry_run_message(struct tl_workspace *ws, const struct tl_dry_run_request *request,
                                  struct tl_json **out, struct tl_why *why)
{
    struct rehearsal r = {.result = NULL};
    struct tl_preview_request preview = {.case_name = {.name = request->case_id},
                                         .step = request->step};
    struct tl_json *facts = NULL;
    char *to = NULL;
    enum tl_status status;

    preview.way = tl_way_named(request->channel);
    if (preview.way == TL_ALL_WAYS)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "channel", "unknown channel");
    status = tl_rehearsal_open(&r.words, ws, why);
    preview.name = r.words.sender.name;
    if (status == TL_OK)
        status = tl_message_preview(ws, &preview, &to, &facts, why);
    if (status == TL_OK)
        status = tl_rehearsal_compose(&r.words, facts, why);
    if (status == TL_OK)
        *out = message_of(&r, facts, to);
    tl_json_free(facts);
    tl_mem_free(to);
    rehearsal_close(&r);
    return status;
}
