/* Makes JSON of records, entries, decisions and cases, by the tables of records. */
#include "show.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/money_text.h"
#include "base/number_words.h"
#include "base/zone_names.h"
#include "tl/books.h"

static struct tl_json *show_date(int32_t date)
{
    if (date == TL_DATE_NONE)
        return NULL;
    return tl_json_str(TL_DATE(date));
}

static bool is_date(const char *name)
{
    size_t len = strlen(name);

    return (len >= 3 && strcmp(name + len - 3, "_on") == 0) ||
           (len >= 4 && strcmp(name + len - 4, "date") == 0) || strcmp(name, "anchor") == 0 ||
           strcmp(name, "next_due") == 0;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the field tables, which are fixed */
static struct tl_json *show_list(const struct tl_field *field, const struct tl_list *list)
{
    const struct tl_record *record = field->aux;
    struct tl_json *array = tl_json_array();
    struct tl_list rest = *list;
    void *element = tl_mem_new(1, record->size);

    while (tl_list_next(&rest, record, element))
        tl_json_add(array, tl_show_record(record, element));
    tl_mem_free(element);
    return array;
}

static struct tl_json *show_whole(const struct tl_field *field, const void *at)
{
    switch (field->kind) {
    case TL_FIELD_U8:
        return tl_json_int(*(const uint8_t *)at);
    case TL_FIELD_U16:
        return tl_json_int(*(const uint16_t *)at);
    case TL_FIELD_U32:
        return tl_json_int(*(const uint32_t *)at);
    case TL_FIELD_U64:
        return tl_json_int((int64_t) * (const uint64_t *)at);
    case TL_FIELD_I64:
        return tl_json_int(*(const int64_t *)at);
    case TL_FIELD_I32:
    case TL_FIELD_ENUM:
    case TL_FIELD_BOOL:
    case TL_FIELD_ID:
    case TL_FIELD_HASH:
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_STR:
    case TL_FIELD_BIN:
    case TL_FIELD_RAW:
    case TL_FIELD_LIST:
        break;
    }
    return NULL;
}

static struct tl_json *show_word(const struct tl_field *field, uint8_t value)
{
    const char *word = tl_name_of(field->aux, value);

    return word != NULL ? tl_json_str(word) : tl_json_int(value);
}

/* NULL: nothing to show. */
/* NOLINTNEXTLINE(misc-no-recursion): as deep as the field tables, which are fixed */
static struct tl_json *show_field(const struct tl_field *field, const void *at)
{
    switch (field->kind) {
    case TL_FIELD_I32:
        return is_date(field->name) ? show_date(*(const int32_t *)at)
                                    : tl_json_int(*(const int32_t *)at);
    case TL_FIELD_ENUM:
        return show_word(field, *(const uint8_t *)at);
    case TL_FIELD_BOOL:
        return tl_json_bool(*(const bool *)at);
    case TL_FIELD_ID:
        return tl_id_is_zero(at) ? NULL : tl_json_hex(tl_bytes(at, TL_ID_BYTES));
    case TL_FIELD_HASH:
    case TL_FIELD_KEY:
        return tl_json_hex(tl_bytes(at, TL_HASH_BYTES));
    case TL_FIELD_SIG:
        return tl_json_hex(tl_bytes(at, TL_SIG_BYTES));
    case TL_FIELD_STR:
        return tl_json_text(*(const struct tl_bytes *)at);
    case TL_FIELD_BIN:
        return tl_field_is_zones(field) ? tl_zones_show(field, *(const struct tl_bytes *)at)
                                        : tl_json_hex(*(const struct tl_bytes *)at);
    case TL_FIELD_LIST:
        return show_list(field, at);
    case TL_FIELD_RAW:
        return NULL;
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        return show_whole(field, at);
    }
    return NULL;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the field tables, which are fixed */
struct tl_json *tl_show_record(const struct tl_record *record, const void *data)
{
    struct tl_json *object = tl_json_object();

    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];
        struct tl_json *value = show_field(field, (const uint8_t *)data + field->offset);

        if (value != NULL)
            tl_json_set(object, field->name, value);
    }
    return object;
}

struct tl_json *tl_show_member(const struct tl_genesis *genesis, uint32_t index)
{
    struct tl_party_name party;

    if (genesis != NULL && tl_party_name(genesis, index, &party))
        return tl_json_str(party.id);
    return tl_json_int(index);
}

const char *tl_show_books(char out[TL_BOOKS_NAME], const struct tl_genesis *genesis, uint32_t books)
{
    struct tl_party_name member;

    if (!tl_party_name(genesis, books % TL_BOOKS_OF_GUESTS, &member))
        return "?";
    TL_FORMAT_INTO(out, TL_BOOKS_NAME, "%s%s", books >= TL_BOOKS_OF_GUESTS ? "guests of " : "",
                   member.id);
    return out;
}

static struct tl_json *show_case_on(const struct tl_genesis *genesis, const struct tl_case *c,
                                    int32_t today)
{
    struct tl_json *object = tl_show_record(&tl_case_record, c);
    int64_t days = 0;

    TL_SET(object, TL_TREE("case", tl_json_hex(tl_bytes(c->id.b, TL_ID_BYTES))),
           TL_TREE("owner", tl_show_member(genesis, c->owner)),
           TL_TREE("holder", tl_show_member(genesis, c->holder)),
           TL_TREE("agency", tl_show_member(genesis, c->agency)),
           TL_INT("owed_minor", tl_case_balance(c)));
    if (tl_case_feature(c, TL_FEATURE_DAYS_PAST_DUE, today, &days))
        tl_json_set_int(object, "days_past_due", days);
    return object;
}

struct tl_json *tl_show_case_proven(const struct tl_genesis *genesis, const struct tl_case *c)
{
    return show_case_on(genesis, c, c->floor_on);
}

struct tl_json *tl_show_case(const struct tl_genesis *genesis, struct tl_bytes value, int32_t today)
{
    struct tl_json *object;
    struct tl_case c;
    int64_t owed;

    if (tl_case_decode(&c, value) != TL_OK)
        return NULL;
    object = show_case_on(genesis, &c, today);
    owed = tl_case_owed(&c, today);
    tl_json_set_int(object, "owed_minor", owed);
    tl_json_set_int(object, "interest_minor", c.interest_minor + owed - tl_case_balance(&c));
    return object;
}

/* A body names members by their place in the genesis file; people by their id. */
static void show_members(const struct tl_genesis *genesis, struct tl_json *body)
{
    static const char *const names[] = {"agency", "buyer", "member", "creditor", "guest"};
    const size_t of_members = 3; /* dossiers have a member as creditor by its number */
    int64_t index;

    for (size_t i = 0; i < TL_COUNT(names); i++)
        if (tl_json_number(tl_json_get(body, names[i]), &index) && index >= 0 &&
            index <= TL_PARTY_LAST &&
            (i < of_members ? tl_is_party((uint32_t)index) : tl_is_guest((uint32_t)index)))
            tl_json_set(body, names[i], tl_show_member(genesis, (uint32_t)index));
}

struct tl_json *tl_show_body(const struct tl_genesis *genesis, const struct tl_type_info *info,
                             struct tl_bytes bytes)
{
    union tl_body body;
    struct tl_json *shown;

    if (info == NULL || tl_record_decode(info->body, &body, bytes) != TL_OK)
        return NULL;
    shown = tl_show_record(info->body, &body);
    show_members(genesis, shown);
    return shown;
}

static void show_body(struct tl_json *object, const struct tl_genesis *genesis,
                      const struct tl_type_info *info, struct tl_bytes bytes)
{
    tl_json_set(object, "body", tl_show_body(genesis, info, bytes));
}

static void show_entry(struct tl_json *object, const struct tl_genesis *genesis,
                       struct tl_bytes bytes)
{
    struct tl_entry entry;
    const struct tl_type_info *info;
    char at[TL_MOMENT_TEXT];

    if (tl_record_decode(&tl_entry_record, &entry, bytes) != TL_OK)
        return;
    info = tl_type_find(entry.type);
    tl_json_set_str(object, "type", info != NULL ? info->name : "?");
    tl_json_set(object, "date", show_date(entry.value_date));
    if (!tl_id_is_zero(&entry.case_id))
        tl_json_set(object, "case", tl_json_hex(tl_bytes(entry.case_id.b, TL_ID_BYTES)));
    tl_json_set(object, "ref", tl_json_text(entry.ext_ref));
    tl_moment_text(at, entry.event_time_s, entry.tz_offset_min);
    if (entry.event_time_s != 0 && at[0] != '\0')
        tl_json_set_str(object, "at", at);
    show_body(object, genesis, info, entry.body);
}

static void show_decision(struct tl_json *object, const struct tl_genesis *genesis,
                          const struct tl_decision *decision)
{
    const struct tl_type_info *info = tl_type_find(decision->type);
    struct tl_list rest = decision->inputs;
    struct tl_input input;
    struct tl_json *inputs = tl_json_array();

    tl_json_set_str(object, "type", info != NULL ? info->name : "?");
    tl_json_set(object, "date", show_date(decision->date));
    if (!tl_id_is_zero(&decision->case_id))
        tl_json_set(object, "case", tl_json_hex(tl_bytes(decision->case_id.b, TL_ID_BYTES)));
    tl_json_set(object, "rule", tl_json_text(decision->rule));
    tl_json_set(object, "citation", tl_json_text(decision->citation));
    while (tl_list_next(&rest, &tl_input_record, &input))
        tl_json_add(inputs, tl_json_int((int64_t)input.leaf));
    tl_json_set(object, "inputs", inputs);
    show_body(object, genesis, info, decision->body);
}

/* Numbers that are words to people.  False: this one says nothing. */
static bool number_text(char out[TL_MARKS_TEXT], const char *key, int64_t number)
{
    const struct tl_type_info *info;

    if (strcmp(key, "marks") == 0) {
        tl_marks_text(out, number);
    } else if (strcmp(key, "about") == 0) { /* the type of entry that a finding is about, if any */
        info = number > 0 && number <= UINT16_MAX ? tl_type_find((uint16_t)number) : NULL;
        TL_FORMAT_INTO(out, TL_MARKS_TEXT, "%s", info != NULL ? info->name : "");
    } else if (strcmp(key, "bureaus") == 0 && number == 0) { /* a report for every bureau */
        out[0] = '\0';
    } else {
        TL_FORMAT_INTO(out, TL_MARKS_TEXT, "%lld", (long long)number);
    }
    return out[0] != '\0';
}

/* A line about a leaf's body, for people: "amount_minor 3500, bucket cost". */
#define SUMMARY_BYTES 256u

/* More of them than a signature has say nothing to a person: a policy, a table of law. */
static bool is_many_bytes(const char *chars)
{
    size_t digits = strspn(chars, "0123456789abcdef");

    return chars[digits] == '\0' && digits > 2u * TL_SIG_BYTES;
}

/* What does not fit ends between two letters: half a one would make all of the line no text. */
static void summary_add(char text[SUMMARY_BYTES], const char *key, const char *words)
{
    static const char more[] = "...";
    size_t at = strlen(text);
    size_t cut = SUMMARY_BYTES - sizeof more;
    int len = snprintf(text + at, SUMMARY_BYTES - at, "%s%s %s", at > 0 ? ", " : "", key, words);

    if (at + (size_t)len < SUMMARY_BYTES)
        return;
    while (((unsigned char)text[cut] & 0xc0u) == 0x80u)
        cut--;
    memcpy(text + cut, more, sizeof more);
}

struct summary {
    char text[SUMMARY_BYTES];
    int64_t currency; /* 0: amounts stay in minor units */
};

/* "amount_minor" 3500 becomes "amount 35.00 USD".  False: it is not an amount. */
static bool amount_add(struct summary *summary, const char *key, int64_t minor)
{
    static const char unit[] = "_minor";
    size_t len = strlen(key);

    if (summary->currency == 0 || len < sizeof unit || strcmp(key + len - strlen(unit), unit) != 0)
        return false;
    TL_TEXT(name, "%.*s", (int)(len - strlen(unit)), key);
    summary_add(summary->text, name,
                minor == 0 && strcmp(name, "disputed") == 0
                    ? "in full"
                    : TL_MONEY(minor, summary->currency, TL_MONEY_FULL));
    return true;
}

static void summary_set(struct tl_json *row, const char *key, int64_t currency)
{
    struct summary summary = {.currency = currency};
    const struct tl_json *body = tl_json_get(row, "body");
    const char *rule = tl_json_get_chars(row, "rule");
    const char *at = tl_json_get_chars(row, "at");

    if (body != NULL)
        TL_EACH_MEMBER (member, body) {
            char *text = summary.text;
            char words[TL_MARKS_TEXT];
            int64_t number;
            const char *chars = tl_json_chars(member.value);

            if (strlen(text) > 180 || (chars != NULL && chars[0] == '\0'))
                continue;
            if (chars != NULL && is_many_bytes(chars)) {
                TL_FORMAT(words, "of %zu bytes", strlen(chars) / 2u);
                summary_add(text, member.key, words);
            } else if (chars != NULL) {
                summary_add(text, member.key, chars);
            } else if (summary.currency != 0 && strcmp(member.key, "currency") == 0) {
                continue; /* each amount names it */
            } else if (tl_json_number(member.value, &number) &&
                       !amount_add(&summary, member.key, number) &&
                       number_text(words, member.key, number)) {
                summary_add(text, member.key, words);
            }
        }
    TL_TEXT(full, "%s%s%s%s%s%s", summary.text, at != NULL ? ", at " : "", at != NULL ? at : "",
            rule != NULL ? " (" : "", rule != NULL ? rule : "", rule != NULL ? ")" : "");
    tl_json_set_str(row, key, full);
}

void tl_show_summary(struct tl_json *row)
{
    summary_set(row, "what", 0);
}

void tl_show_words(struct tl_json *row, int64_t currency)
{
    summary_set(row, "words", currency);
}

struct tl_json *tl_show_decision(const struct tl_genesis *genesis, uint64_t height,
                                 const struct tl_decision *decision)
{
    struct tl_json *object = TL_OBJECT(TL_INT("height", (int64_t)height));

    show_decision(object, genesis, decision);
    tl_json_set(object, "cause", tl_json_keep(tl_json_at(tl_json_get(object, "inputs"), 0)));
    tl_show_summary(object);
    return object;
}

struct tl_json *tl_show_leaf(const struct tl_genesis *genesis, uint64_t index,
                             struct tl_bytes bytes)
{
    struct tl_leaf leaf;
    struct tl_decision decision;
    struct tl_json *object;

    if (tl_record_decode(&tl_leaf_record, &leaf, bytes) != TL_OK)
        return NULL;
    object = TL_OBJECT(TL_INT("leaf", (int64_t)index));
    tl_json_set_str(object, "kind", leaf.kind == TL_LEAF_ENTRY ? "entry" : "decision");
    if (leaf.kind == TL_LEAF_ENTRY) {
        show_entry(object, genesis, leaf.bytes);
        tl_json_set(object, "envelope", tl_json_hex(tl_bytes(leaf.envelope.b, TL_HASH_BYTES)));
    } else if (tl_record_decode(&tl_decision_record, &decision, leaf.bytes) == TL_OK) {
        show_decision(object, genesis, &decision);
    }
    return object;
}
