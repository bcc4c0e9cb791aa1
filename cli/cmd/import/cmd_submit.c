/* One entry, out of flags or a JSON file. */
#include "base/mem.h"
#include "base/moment.h"
#include "base/personal_lint.h"
#include "call/connect.h"
#include "call/old.h"
#include "client/names.h"
#include "client/submit.h"
#include "commands.h"
#include "mapping/entry_needs.h"
#include "show/case_law.h"
#include "show/entry_text.h"
#include "show/show.h"

#include "tl/input_limits.h"

#include <string.h>

static const struct tl_opt options[] = {
    {"case", "ID", "the case it is about: your own number for it, or 32 hex digits"},
    {"map", "FILE", "a mapping that says how the case's id is made of its number"},
    {"date", "DATE", "the day it happened (default: that of --at)"},
    {"at", "MOMENT", "when, on the clock there: 2026-09-01T10:00-05:00"},
    {"time", "SECONDS", "the same as seconds since 1970 UTC, beside --date"},
    {"ref", "TEXT", "your own reference: repeats of it are recognised"},
    {"set", "FIELD=VALUE", "a field of the body (may be given several times)"},
    {"not-personal", NULL, "its words look like a person's data, and are nobody's"},
    {"promises", "DIR", "keep the member's signed promise of inclusion there"},
    {"file", "JSON", "{type, case, date, at, ref, body: {...}} instead of flags"},
    TL_OPT_TO,
    TL_OPT_END};

struct head {
    const char *id;
    const struct tl_args *args;
    const char *date;
    const char *ref;
    struct tl_moment moment;
};

static enum tl_status head_set(struct tl_entry_text *text, const struct head *head,
                               struct tl_why *why)
{
    const char *date = head->date;
    enum tl_status status =
        head->id == NULL ? TL_OK : tl_own_case(&text->entry.case_id, head->id, head->args, why);

    if (status != TL_OK)
        return status;
    if (text->type->about_case && head->id == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "%s is about a case: give --case ID",
                          text->type->name);
    if (date == NULL ? head->moment.date == TL_DATE_NONE
                     : !tl_date_parse(tl_bytes_str(date), &text->entry.value_date))
        return tl_why_set(why, TL_ERR_USAGE, "an entry needs a date like 2012-05-30");
    if (head->ref != NULL)
        text->entry.ext_ref = tl_bytes_str(head->ref);
    return tl_moment_set(&text->entry, &head->moment, why);
}

static enum tl_status from_flags(struct tl_entry_text *text, const struct tl_args *args,
                                 const struct tl_moment *moment, struct tl_why *why)
{
    const char *pair;
    enum tl_status status = tl_entry_text_init(text, args->word[0], why);

    if (status == TL_OK)
        status =
            head_set(text,
                     &(struct head){tl_opt_value(args, "case"), args, tl_opt_value(args, "date"),
                                    tl_opt_value(args, "ref"), *moment},
                     why);
    for (size_t i = 0; status == TL_OK && (pair = tl_opt_nth(args, "set", i)) != NULL; i++) {
        const char *equals = strchr(pair, '=');

        if (equals == NULL)
            return tl_why_set(why, TL_ERR_USAGE, "\"%s\" is not FIELD=VALUE", pair);
        status = tl_entry_text_set(text, tl_bytes(pair, (size_t)(equals - pair)),
                                   tl_bytes_str(equals + 1), why);
    }
    return status;
}

/* A field that was forgotten would be zero for ever. */
static enum tl_status whole(const struct tl_entry_text *text, struct tl_why *why)
{
    const char *lacks = tl_entry_lacks(text->type, text->given);

    return lacks == NULL ? TL_OK
                         : tl_why_set(why, TL_ERR_USAGE, "%s needs \"%s\": give --set %s=...",
                                      text->type->name, lacks, lacks);
}

/* What an entry says stays for ever, in clear. */
static enum tl_status people_lint(const struct tl_entry_text *text, const struct tl_args *args,
                                  struct tl_why *why)
{
    const struct tl_record *record = text->type->body;
    bool declared = tl_opt_given(args, "not-personal");
    const char *name = "ref";
    const char *what = tl_lint_typed(NULL, text->entry.ext_ref, declared);

    for (size_t i = 0; what == NULL && i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];
        struct tl_bytes value;

        if (field->kind != TL_FIELD_STR)
            continue;
        memcpy(&value, (const uint8_t *)&text->body + field->offset, sizeof value);
        name = field->name;
        what = tl_lint_typed(field, value, declared);
    }
    return what == NULL ? TL_OK
                        : tl_why_set(why, TL_ERR_REFUSED,
                                     "%s is %s, and the ledger keeps it for ever in clear: put it "
                                     "into the vault (tally vault put), or say --not-personal",
                                     name, what);
}

#define DECISIONS_SHOWN 32u

static void fault_note(const struct tl_json *leaf, const char *type, enum tl_status *status)
{
    const char *why = tl_json_chars(tl_json_get(tl_json_get(leaf, "body"), "why"));

    if (strcmp(type, "DENIED") == 0)
        *status = TL_ERR_REFUSED;
    else if (*status == TL_OK && (strcmp(type, "VIOLATION") == 0 || strcmp(type, "DEFERRED") == 0))
        *status = TL_ERR_PARTIAL;
    if (strcmp(type, "DENIED") == 0 || strcmp(type, "VIOLATION") == 0 ||
        strcmp(type, "DEFERRED") == 0)
        tl_note("%s: %s",
                strcmp(type, "DENIED") == 0      ? "denied"
                : strcmp(type, "VIOLATION") == 0 ? "recorded as a violation"
                                                 : "deferred, without effect",
                why != NULL ? why : "");
}

struct body {
    struct tl_entry_text *text;
    struct tl_why *why;
    enum tl_status status;
};

/* The words of a value; NULL: neither text, number nor truth.  The entry borrows its
 * texts; a number's must live until it is written. */
static const char *scalar_text(const struct tl_json *value)
{
    const char *chars = tl_json_chars(value);
    char *number;
    int64_t whole;
    bool truth;

    if (chars != NULL)
        return chars;
    if (tl_json_number(value, &whole)) {
        number = tl_mem_new(24, 1);
        (void)snprintf(number, 24, "%lld", (long long)whole);
        return number;
    }
    return !tl_json_truth(value, &truth) ? NULL : truth ? "true" : "false";
}

/* A list as entry_text.h writes one; NULL: an element lacks a field. */
static const char *list_text(const struct tl_record *element, const struct tl_json *list)
{
    size_t room = tl_json_count(list) * element->count * 72u + 1u;
    char *text = tl_mem_new(room, 1);
    size_t at = 0;

    for (size_t i = 0; i < tl_json_count(list); i++) {
        for (size_t k = 0; k < element->count; k++) {
            const struct tl_json *one = tl_json_get(tl_json_at(list, i), element->fields[k].name);
            const char *chars = one == NULL ? NULL : scalar_text(one);

            if (chars == NULL || strlen(chars) > 70)
                return NULL;
            at += (size_t)snprintf(text + at, room - at, "%s%s",
                                   k > 0   ? ","
                                   : i > 0 ? ";"
                                           : "",
                                   chars);
        }
    }
    return text;
}

static void body_member(void *context, const char *key, const struct tl_json *value)
{
    struct body *body = context;
    const struct tl_field *field = tl_record_field(body->text->type->body, tl_bytes_str(key));
    const char *chars;

    if (body->status != TL_OK)
        return;
    chars = tl_json_is_array(value) && field != NULL && field->kind == TL_FIELD_LIST
                ? list_text(field->aux, value)
                : scalar_text(value);
    body->status =
        chars == NULL
            ? tl_why_set(body->why, TL_ERR_USAGE,
                         "field \"%s\" should be text, a number or a whole list", key)
            : tl_entry_text_set(body->text, tl_bytes_str(key), tl_bytes_str(chars), body->why);
}

/* "at" of the document; the options say it for flags. */
static enum tl_status moment_of(const struct tl_json *document, struct tl_moment *out,
                                struct tl_why *why)
{
    const char *at = tl_json_chars(tl_json_get(document, "at"));

    *out = (struct tl_moment){.date = TL_DATE_NONE};
    if (at == NULL || tl_moment_read(tl_bytes_str(at), out) == TL_OK)
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE,
                      "\"at\" is a moment like 2026-09-01T10:00-05:00, not \"%s\"", at);
}

static enum tl_status from_json(struct tl_entry_text *text, const struct tl_args *args,
                                struct tl_json **document, struct tl_why *why)
{
    const char *path = tl_opt_value(args, "file");
    struct tl_file_bytes file;
    char reason[256] = "";
    struct body body = {text, why, TL_OK};
    const char *type;
    struct tl_moment moment;
    enum tl_status status = tl_file_read(path, TL_JSON_BYTES_MAX, &file, why);

    if (status != TL_OK)
        return status;
    *document = tl_json_parse(tl_bytes(file.text, file.len), reason, sizeof reason);
    tl_file_bytes_free(&file);
    if (*document == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "\"%s\" should hold JSON: %s", path, reason);
    type = tl_json_chars(tl_json_get(*document, "type"));
    status = tl_entry_text_init(text, type != NULL ? type : "", why);
    if (status == TL_OK)
        status = moment_of(*document, &moment, why);
    if (status == TL_OK)
        status = head_set(text,
                          &(struct head){tl_json_chars(tl_json_get(*document, "case")), args,
                                         tl_json_chars(tl_json_get(*document, "date")),
                                         tl_json_chars(tl_json_get(*document, "ref")), moment},
                          why);
    if (status != TL_OK)
        return status;
    if (tl_json_is_object(tl_json_get(*document, "body")))
        tl_json_each(tl_json_get(*document, "body"), body_member, &body);
    return body.status;
}

/* What the contract made of it.  An act that was denied is recorded, and refused
 * all the same; a key that may not read is told nothing. */
static enum tl_status consequences(struct tl_client *client, const struct tl_submitted_counts *done,
                                   struct tl_json *row)
{
    const struct tl_genesis *names = tl_names(client);
    struct tl_json *decisions = tl_json_array();
    char did[256] = "";
    enum tl_status status = TL_OK;

    for (uint64_t i = 1; i < done->leaves && i <= DECISIONS_SHOWN; i++) {
        struct tl_leaf_query query = {done->first_leaf + i};
        struct tl_leaf_item item;
        struct tl_exchange exchange = {TL_METHOD_LEAF, &tl_leaf_query_record, &query,
                                       &tl_leaf_item_record, &item};
        struct tl_why why = {0};
        struct tl_json *leaf = NULL;
        const char *type;
        size_t at = strlen(did);

        if (tl_client_call(client, &exchange, &why) == TL_OK)
            leaf = tl_show_leaf(names, item.index, item.leaf);
        type = tl_json_chars(tl_json_get(leaf, "type"));
        if (type == NULL)
            continue;
        (void)snprintf(did + at, sizeof did - at, "%s%s", at > 0 ? ", " : "", type);
        fault_note(leaf, type, &status);
        tl_json_add(decisions, leaf);
    }
    if (did[0] != '\0')
        tl_json_set_str(row, "did", did);
    tl_json_set(row, "decisions", decisions);
    return status;
}

/* What the rules that were broken saw of the case, for a contact. */
static void say_figures(struct tl_client *client, struct tl_bytes bytes, struct tl_json *row)
{
    const struct tl_json *decisions = tl_json_get(row, "decisions");
    struct tl_json *findings = tl_json_array();
    struct tl_case_law *law = NULL;
    struct tl_entry entry;
    union tl_body body;

    if (tl_entry_decode(&entry, &body, NULL, bytes) == TL_OK &&
        entry.type == TL_ENTRY_CONTACT_ATTEMPT)
        law = tl_case_law_ask(client, &entry.case_id);
    for (size_t i = 0; law != NULL && i < tl_json_count(decisions); i++) {
        const char *rule = tl_json_chars(tl_json_get(tl_json_at(decisions, i), "rule"));
        char words[TL_FINDING_WORDS] = "";
        struct tl_json *finding;

        if (rule != NULL)
            tl_case_law_words(words, law, tl_bytes_str(rule), TL_BROKEN, &entry, &body);
        if (words[0] == '\0')
            continue;
        tl_note("%s: %s", rule, words);
        finding = tl_json_object();
        tl_json_set_str(finding, "rule", rule);
        tl_json_set_str(finding, "found", words);
        tl_json_add(findings, finding);
    }
    tl_case_law_free(law);
    tl_json_set(row, "findings", findings);
}

/* Older rules would take a zone's name for an impossible offset, and allow no hour there. */
static enum tl_status zones_known(struct tl_client *client, struct tl_bytes bytes,
                                  struct tl_why *why)
{
    uint32_t rules = tl_names(client)->rules;
    struct tl_entry entry;
    union tl_body body;

    if ((tl_law_fixes(rules) & TL_LAW_FIX_TIME) != 0 ||
        tl_entry_decode(&entry, &body, NULL, bytes) != TL_OK || entry.type != TL_ENTRY_PREFERENCES)
        return TL_OK;
    for (uint32_t i = 0; i < body.preferences.zones.len / 2; i++)
        if (tl_zone_code(body.preferences.zones, i) >= TL_ZONE_CODE)
            return tl_why_set(why, TL_ERR_USAGE,
                              "rules %u of this ledger know no names of time zones: give what the "
                              "clock is off UTC, like -05:00",
                              (unsigned)rules);
    return TL_OK;
}

static int send(struct tl_call *call, struct tl_bytes entry)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("leaf", "leaf", NUMBER), TL_COLUMN("height", "final at height", NUMBER),
        TL_COLUMN("did", "decisions", TEXT), TL_COLUMN("leaves", "leaves", NUMBER), TL_COLUMN_END};
    struct tl_connection connection;
    struct tl_submitted_counts done;
    struct tl_why why = {0};
    struct tl_json *row;
    enum tl_status status = tl_connect(&connection, &call->args);

    if (status != TL_OK)
        return tl_status_exit(status);
    status = zones_known(connection.client, entry, &why);
    if (status == TL_OK)
        status = tl_submit_one(connection.client, entry, tl_opt_value(&call->args, "promises"),
                               &done, &why);
    if (status != TL_OK) {
        tl_disconnect(&connection);
        return tl_fail(status, NULL, "cannot submit the entry: %s", why.text);
    }
    row = tl_json_object();
    status = consequences(connection.client, &done, row);
    if (status != TL_OK)
        say_figures(connection.client, entry, row);
    tl_disconnect(&connection);
    tl_json_set_int(row, "leaf", (int64_t)done.first_leaf);
    tl_json_set_int(row, "height", (int64_t)done.height);
    tl_json_set_int(row, "leaves", (int64_t)done.leaves);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return tl_status_exit(status);
}

/* The fields the type has, or where the types are. */
static const char *fields_of(const struct tl_entry_text *text, char *out, size_t cap)
{
    size_t at = 0;

    if (text->type == NULL)
        return "types and their fields are listed in docs/RECORDS.md";
    for (size_t i = 0; i < text->type->body->count && at < cap; i++)
        at += (size_t)snprintf(out + at, cap - at, "%s%s", i == 0 ? "fields: " : ", ",
                               text->type->body->fields[i].name);
    return at > 0 ? out : NULL;
}

static enum tl_status entry_make(struct tl_entry_text *text, const struct tl_call *call,
                                 const struct tl_moment *moment, struct tl_json **document,
                                 struct tl_buf *bytes, struct tl_why *why)
{
    enum tl_status status = tl_opt_value(&call->args, "file") != NULL
                                ? from_json(text, &call->args, document, why)
                                : from_flags(text, &call->args, moment, why);

    if (status == TL_OK)
        status = whole(text, why);
    if (status == TL_OK)
        status = people_lint(text, &call->args, why);
    return status == TL_OK ? tl_entry_text_write(text, bytes, why) : status;
}

static int run(struct tl_call *call)
{
    const char *file = tl_opt_value(&call->args, "file");
    struct tl_entry_text *text = tl_mem_new(1, sizeof *text);
    uint8_t *memory = tl_mem_new(TL_ENTRY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_ENTRY_BYTES_MAX);
    struct tl_json *document = NULL;
    struct tl_moment moment;
    struct tl_why why = {0};
    char hint[512];
    int code;
    enum tl_status status =
        tl_cmd_words(call, file != NULL ? 0 : 1, file != NULL ? 0 : 1, "the type of entry");

    if (status == TL_OK)
        status = tl_opt_moment(&call->args, &moment);
    if (status != TL_OK) {
        code = tl_status_exit(status);
    } else {
        status = entry_make(text, call, &moment, &document, &bytes, &why);
        if (status == TL_OK)
            code = send(call, tl_buf_bytes(&bytes));
        else
            code = tl_fail(status == TL_ERR_RANGE ? TL_ERR_USAGE : status,
                           status == TL_ERR_REFUSED ? NULL : fields_of(text, hint, sizeof hint),
                           "cannot make the entry: %s", why.text);
    }
    tl_json_free(document);
    tl_mem_free(memory);
    tl_mem_free(text);
    return code;
}

const struct tl_cmd tl_cmd_submit = {
    .name = "submit",
    .usage = "TYPE --case ID --date DATE [--at MOMENT] [--ref TEXT] [--set FIELD=VALUE]...",
    .summary = "write one entry and wait until it is final",
    .more = "TYPE is AGREEMENT, CHARGE, PAYMENT, NOTICE, DISPUTE_OPENED, ... (docs/RECORDS.md).\n"
            "A list has a semicolon between its elements and commas between an element's fields:\n"
            "  --set 'rows=2024-07-01,10000,150,0;2024-08-01,10000,125,0'\n"
            "A settlement in parts (SETTLEMENT_OFFER_PARTS) is for an amount or a share:\n"
            "  --set share_bp=6000 --set grace_days=5 --set 'days=2024-07-01;2024-08-01'\n"
            "A contact is judged by its hour: state it with --at, or it counts as one at night.\n"
            "The ledger forgets nothing, so words that may name a person are refused: they belong\n"
            "into the vault (tally vault put).  --not-personal says that they name nobody; e-mail\n"
            "addresses, phone and social security numbers are refused all the same.",
    .example = "tally submit PAYMENT --case 4711 --map portfolio.yaml --date 2026-03-31 \\\n"
               "  --ref bank/17 --set payment=17 --set amount_minor=2500 --set method=card",
    .options = options,
    .run = run};
