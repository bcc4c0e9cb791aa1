/* Finds a tradeline among the stored records, and shows it. */
#include "metro2_delivery.h"
#include "metro2_words.h"

#include "base/among.h"
#include "base/mem.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/basics.h"

#include <ctype.h>

#define SSN_DIGITS 9u

#define TRADELINE_COLUMNS                                                                          \
    TL_COLUMN("tradeline", "tradeline", TEXT, .in = TL_IN_DATA), TL_COLUMN("case", "case", CASE),  \
        TL_COLUMN("furnisher", "furnisher", MEMBER, .rank = 1),                                    \
        TL_COLUMN("account", "account number", TEXT, .rank = 1, .personal = true),                 \
        TL_COLUMN("name", "name", TEXT, .rank = 2, .personal = true),                              \
        TL_COLUMN("status", "status", TEXT, .rank = 2),                                            \
        TL_COLUMN("balance_minor", "balance", MONEY, .rank = 3),                                   \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("month", "last report", TEXT, .rank = 3),                                        \
        TL_COLUMN("state", "state", WORD, .rank = 2)

static const struct tl_column found_columns[] = {TRADELINE_COLUMNS, TL_COLUMN_END};
const struct tl_shape tl_tradeline_search_shape = {
    "metro2.search",
    "Tradelines",
    {{.list = true, .empty = "No tradeline matches.", .columns = found_columns}}};

static const struct tl_column head_columns[] = {
    TRADELINE_COLUMNS, TL_COLUMN("history", "payment history", TEXT), TL_COLUMN_END};
static const struct tl_column field_columns[] = {
    TL_COLUMN("segment", "segment", TEXT, .rank = 2), TL_COLUMN("field", "field", TEXT, .rank = 1),
    TL_COLUMN("value", "value", TEXT, .rank = 1, .personal = true), TL_COLUMN_END};
static const struct tl_column report_columns[] = {
    TL_COLUMN("month", "month", TEXT, .rank = 1),
    TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("status", "status", NUMBER, .rank = 2),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("bureau", "rejected by", MEMBER, .sparse = true),
    TL_COLUMN("code", "code", TEXT, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_tradeline_shape = {
    "metro2.tradeline",
    "Tradeline",
    {{.columns = head_columns},
     {.key = "fields", .title = "The newest record", .list = true, .columns = field_columns},
     {.key = "reports", .title = "Each month", .list = true, .columns = report_columns}}};

/* ---- by name or account number ---- */

/* The caller gets {case, furnisher} for each tradeline that has had this number. */
static struct tl_json *numbered(struct tl_records *records, const char *number)
{
    const enum tl_metro2_field field = TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER;
    uint8_t base[TL_METRO2_MAIN_BYTES];

    tl_metro2_blank(base, TL_METRO2_BASE);
    if (!tl_metro2_set_words(base, field, tl_bytes_str(number + strspn(number, " "))))
        return tl_json_array();
    return tl_stored_term_find(records,
                               (struct tl_stored_term){"account", tl_metro2_trimmed(base, field)});
}

/* The same for CASE or CASE-FURNISHER.  NULL: the text is neither.  The ledger also knows the
 * reports that came without a record. */
static struct tl_json *named(const struct tl_metro2_office *office, const char *text)
{
    const size_t digits = 2u * TL_ID_BYTES;
    const size_t len = strlen(text);
    struct tl_json *found;
    struct tl_id id;
    TL_TEXT(hex, "%.*s", (int)digits, text);

    if (!tl_unhex(id.b, TL_ID_BYTES, hex) || (len > digits && text[digits] != '-'))
        return NULL;
    found = tl_json_array();
    TL_FEW_ROWS (row, office->book->db,
                 "SELECT DISTINCT author FROM leaf WHERE case_id = ? AND type IN ('FURNISHED',"
                 " 'FURNISH_CORRECT') AND void = 0 AND author IS NOT NULL ORDER BY author",
                 TL_VALUES(TL_ID_TEXT(&id)))
        if (len == digits || tl_cell_is(tl_row_cell(row, "author"), text + digits + 1u))
            tl_json_add(found, TL_OBJECT(TL_STR("case", TL_ID_TEXT(&id)),
                                         TL_BYTES("furnisher", tl_row_bytes(row, "author"))));
    return found;
}

static bool name_read(struct tl_tradeline_name *out, const struct tl_json *found,
                      const char *furnisher)
{
    return (furnisher == NULL || tl_json_has_str(found, "furnisher", furnisher)) &&
           tl_unhex(out->case_id.b, TL_ID_BYTES, tl_json_get_str(found, "case")) &&
           TL_FITS(out->furnisher, "%s", tl_json_get_str(found, "furnisher"));
}

static enum tl_status find(const struct tl_metro2_office *office, const char *text,
                           const char *furnisher, struct tl_tradeline_name *out, struct tl_why *why)
{
    struct tl_json *found = named(office, text);
    struct tl_tradeline_name one;
    size_t count = 0;
    enum tl_status status;
    TL_EMPTY_TEXT(names);

    if (found == NULL)
        found = numbered(office->records, text);
    TL_EACH_ITEM (each, found) {
        if (!name_read(&one, each, furnisher))
            continue;
        *out = one;
        if (count++ < 5)
            tl_text_add(&names, "%s%s-%s", count > 1 ? ", " : "", TL_ID_TEXT(&one.case_id),
                        one.furnisher);
    }
    tl_json_free(found);
    status = tl_databases_status(office->book, office->records->db, why);
    if (status != TL_OK || count == 1)
        return status;
    if (count == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "tradeline",
                            "no tradeline has this account number or id");
    return tl_why_field(why, TL_ERR_USAGE, "tradeline", "%zu tradelines fit; give one of: %s",
                        count, names);
}

enum tl_status tl_tradeline_find(struct tl_workspace *ws, const char *text, const char *furnisher,
                                 struct tl_tradeline_name *out, struct tl_why *why)
{
    struct tl_metro2_office office;
    const enum tl_status status = tl_metro2_catch_up(&office, ws, why);

    return status == TL_OK ? find(&office, text, furnisher, out, why) : status;
}

enum tl_status tl_tradeline_record(struct tl_workspace *ws, const struct tl_id *case_id,
                                   const struct tl_hash *doc_hash, struct tl_tradeline_copy *out,
                                   struct tl_why *why)
{
    struct tl_records *records;
    struct tl_metro2_parsed *parsed;
    bool found = false;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    parsed = tl_mem_new(1, sizeof *parsed);
    TL_RECORD_HASHED (stored, records, case_id, doc_hash) {
        found = tl_metro2_parse(parsed, tl_bytes(stored->bytes, stored->len), TL_METRO2_BASE);
        out->salt = stored->salt;
        out->form = parsed->reader.form;
        out->len = stored->len;
        memcpy(out->bytes, stored->bytes, stored->len);
    }
    tl_mem_free_wiped(parsed, sizeof *parsed);
    status = tl_db_status(records->db, why);
    return status != TL_OK || found
               ? status
               : tl_why_set(why, TL_ERR_NOT_FOUND,
                            "this member never had the record, or the person is erased");
}

/* ---- people's names ---- */

/* The caller gets the words of a name as a record has them: O'Neil-García is ONEIL and GARCIA. */
static struct tl_json *words_of(struct tl_bytes name)
{
    struct tl_json *words = tl_json_array();
    uint8_t base[TL_METRO2_MAIN_BYTES];
    size_t from = 0;

    for (size_t at = 0; at <= name.len; at++) {
        char word[40];
        size_t len = 0;
        struct tl_bytes plain;

        if (at < name.len && strchr(" ,-", name.ptr[at]) == NULL)
            continue;
        tl_metro2_blank(base, TL_METRO2_BASE);
        plain =
            tl_metro2_set_words(base, TL_METRO2_BASE_SURNAME, tl_bytes(name.ptr + from, at - from))
                ? tl_metro2_trimmed(base, TL_METRO2_BASE_SURNAME)
                : tl_bytes_str("?");
        for (size_t i = 0; i < plain.len; i++)
            if (isalnum(plain.ptr[i]) || plain.ptr[i] == '?')
                word[len++] = (char)plain.ptr[i];
        if (len > 0)
            tl_json_add(words, tl_json_text(tl_bytes(word, len)));
        from = at + 1u;
    }
    return words;
}

/* The whole surname must be there.  Anything more must include the first name, so that twins stay
 * apart, while a middle name that one side lacks does no harm. */
static bool is_called(const struct tl_metro2_consumer *person, const struct tl_json *typed)
{
    struct tl_json *surname = words_of(person->surname);
    struct tl_json *first = words_of(person->first_name);
    bool same = tl_json_count(surname) > 0;

    TL_EACH_ITEM (word, surname)
        same = same && tl_json_holds(typed, tl_json_chars(word));
    if (tl_json_count(typed) > tl_json_count(surname) && tl_json_count(first) > 0)
        same = same && tl_json_holds(typed, tl_json_chars(tl_json_at(first, 0)));
    tl_json_free(surname);
    tl_json_free(first);
    return same;
}

/* ---- a search ---- */

struct search {
    struct tl_json *name; /* its words; NULL: any */
    char born[16];        /* as a record has them; empty: any */
    char ssn[SSN_DIGITS + 1u];
};

static bool is_sought(const struct search *s, const struct tl_metro2_record *record)
{
    struct tl_metro2_consumer person;

    for (uint32_t i = 0; s->name != NULL && tl_metro2_consumer(record, i, &person); i++)
        if ((s->born[0] == '\0' || tl_bytes_eq(person.born, tl_bytes_str(s->born))) &&
            (s->ssn[0] == '\0' || tl_bytes_eq(person.ssn, tl_bytes_str(s->ssn))) &&
            is_called(&person, s->name))
            return true;
    return s->name == NULL;
}

static struct tl_json *row_of(const struct tl_tradeline_name *name, uint32_t cycle,
                              const struct tl_metro2_record *record, const struct tl_json *months)
{
    const uint8_t *base = record->first;
    struct tl_metro2_consumer p;
    uint64_t dollars = 0;
    const bool has_balance = tl_metro2_number(base, TL_METRO2_BASE_CURRENT_BALANCE, &dollars);
    TL_TEXT(tradeline, "%s-%s", TL_ID_TEXT(&name->case_id), name->furnisher);
    TL_EMPTY_TEXT(person);

    (void)tl_metro2_consumer(record, 0, &p);
    tl_text_set(&person, "%.*s %.*s%s%.*s", (int)p.first_name.len, (const char *)p.first_name.ptr,
                (int)p.middle_name.len, (const char *)p.middle_name.ptr,
                p.middle_name.len > 0 ? " " : "", (int)p.surname.len, (const char *)p.surname.ptr);
    return TL_OBJECT(
        TL_STR("tradeline", tradeline), TL_STR("case", TL_ID_TEXT(&name->case_id)),
        TL_STR("furnisher", name->furnisher),
        TL_BYTES("account", tl_metro2_trimmed(base, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER)),
        TL_STR("name", person),
        TL_BYTES("status", tl_metro2_trimmed(base, TL_METRO2_BASE_ACCOUNT_STATUS)),
        TL_TREE("balance_minor", has_balance ? tl_json_int((int64_t)dollars * 100) : NULL),
        TL_INT("currency", TL_METRO2_DOLLAR), TL_STR("month", TL_MONTH(cycle)),
        TL_FILLED("state", tl_json_get_str(tl_json_at(months, 0), "state")));
}

static enum tl_status search_read(struct search *s, const struct tl_tradeline_search *request,
                                  struct tl_why *why)
{
    const bool by_person = request->born.given || request->ssn != NULL;
    size_t digits = 0;

    if (request->account != NULL ? by_person || request->name != NULL
                                 : !by_person || request->name == NULL)
        return tl_why_field(why, TL_ERR_USAGE, request->name != NULL ? "name" : "account",
                            "give either the account number, or a name with the birth date or the "
                            "Social Security number");
    for (const char *at = request->ssn; at != NULL && *at != '\0' && digits <= SSN_DIGITS; at++) {
        if (isdigit((unsigned char)*at) && digits < SSN_DIGITS)
            s->ssn[digits++] = *at;
        else if (*at != ' ' && *at != '-')
            digits = SSN_DIGITS + 1u;
    }
    if (request->ssn != NULL && digits != SSN_DIGITS)
        return tl_why_field(why, TL_ERR_USAGE, "ssn", "a Social Security number has nine digits");
    if (request->born.given) {
        const struct tl_civil day = tl_date_to_civil(request->born.days);

        TL_FORMAT(s->born, "%02d%02d%04d", (int)day.month, (int)day.day, (int)day.year);
    }
    if (request->name != NULL)
        s->name = words_of(tl_bytes_str(request->name));
    return TL_OK;
}

static void search_run(const struct tl_metro2_office *office, const struct search *s,
                       const struct tl_tradeline_search *request, struct tl_json *rows)
{
    const struct tl_stored_term term = {s->ssn[0] != '\0' ? "ssn" : "born",
                                        tl_bytes_str(s->ssn[0] != '\0' ? s->ssn : s->born)};
    struct tl_json *found = request->account != NULL ? numbered(office->records, request->account)
                                                     : tl_stored_term_find(office->records, term);
    struct tl_metro2_parsed *parsed = tl_mem_new(1, sizeof *parsed);
    struct tl_tradeline_name name;

    TL_EACH_ITEM (each, found) {
        if (!name_read(&name, each, request->furnisher))
            continue;
        TL_NEWEST_RECORD (stored, office->records, &name.case_id, name.furnisher) {
            struct tl_json *months;

            if (!tl_metro2_parse(parsed, tl_bytes(stored->bytes, stored->len), TL_METRO2_BASE) ||
                !is_sought(s, &parsed->record))
                break;
            months = tl_metro2_months_of(office, &name);
            tl_json_add(rows, row_of(&name, stored->cycle, &parsed->record, months));
            tl_json_free(months);
        }
    }
    tl_mem_free_wiped(parsed, sizeof *parsed);
    tl_json_free(found);
}

static enum tl_status search_log(const struct tl_metro2_office *office,
                                 const struct tl_tradeline_search *request,
                                 const struct tl_json *rows, struct tl_why *why)
{
    const char *key =
        request->ssn != NULL ? "name and Social Security number" : "name and birth date";
    TL_TEXT(subject, "by %s, found %zu", request->account != NULL ? "account number" : key,
            tl_json_count(rows));

    TL_EACH_ITEM (row, rows)
        tl_text_add(&subject, " %s", tl_json_get_str(row, "tradeline"));
    return tl_metro2_log(office, "tradelines_searched", subject, why);
}

enum tl_status tl_tradelines_name(struct tl_workspace *ws, const struct tl_json *rows,
                                  const char *furnisher, struct tl_why *why)
{
    struct tl_metro2_office office;
    struct tl_metro2_parsed *parsed;
    struct tl_tradeline_name name;
    TL_TEXT(subject, "the names of");
    const enum tl_status status = tl_metro2_catch_up(&office, ws, why);

    if (status != TL_OK || tl_json_count(rows) == 0 || !TL_FITS(name.furnisher, "%s", furnisher))
        return status;
    parsed = tl_mem_new(1, sizeof *parsed);
    TL_EACH_ITEM (each, rows) {
        struct tl_json *row = tl_json_keep(each);

        if (tl_unhex(name.case_id.b, TL_ID_BYTES, tl_json_get_str(row, "case")))
            TL_NEWEST_RECORD (stored, office.records, &name.case_id, name.furnisher)
                if (tl_metro2_parse(parsed, tl_bytes(stored->bytes, stored->len), TL_METRO2_BASE)) {
                    struct tl_json *found = row_of(&name, stored->cycle, &parsed->record, NULL);

                    tl_json_share(row, found, "name account");
                    tl_text_add(&subject, " %s", tl_json_get_str(found, "tradeline"));
                    tl_json_free(found);
                }
        tl_json_free(row);
    }
    tl_mem_free_wiped(parsed, sizeof *parsed);
    return tl_metro2_log(&office, "tradelines_searched", subject, why);
}

enum tl_status tl_tradeline_search(struct tl_workspace *ws,
                                   const struct tl_tradeline_search *request, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_metro2_office office;
    struct search s = {};
    enum tl_status status = search_read(&s, request, why);

    if (status == TL_OK)
        status = tl_metro2_catch_up(&office, ws, why);
    if (status == TL_OK)
        status = tl_metro2_may_read(ws, why);
    if (status == TL_OK && !office.bureau && request->account == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "name",
                              "a furnisher finds its tradelines by the account number; only a "
                              "bureau searches by name");
    if (status == TL_OK) {
        search_run(&office, &s, request, rows);
        status = tl_databases_status(office.book, office.records->db, why);
    }
    if (status == TL_OK)
        status = search_log(&office, request, rows, why);
    tl_json_free(s.name);
    tl_wipe(&s, sizeof s);
    return tl_emit_if_ok(status, sink, &tl_tradeline_search_shape, &rows, why);
}

/* ---- one tradeline ---- */

/* A text of zeros is a code, but a number or a date of zeros says nothing. */
static void fields_add(struct tl_json *rows, enum tl_metro2_kind kind, const uint8_t *segment)
{
    for (enum tl_metro2_field f = tl_metro2_first(kind); f < tl_metro2_end(kind); f++) {
        const struct tl_metro2_place *place = tl_metro2_place(f);
        const struct tl_bytes value = tl_metro2_trimmed(segment, f);
        uint64_t number = 1;

        if (value.len == 0 || place->type == TL_METRO2_WORD ||
            (place->type != TL_METRO2_TEXT && tl_metro2_number(segment, f, &number) && number == 0))
            continue;
        tl_json_add(rows, TL_OBJECT(TL_STR("segment", tl_name_of(&tl_metro2_kind_names, kind)),
                                    TL_STR("field", place->name), TL_BYTES("value", value)));
    }
}

static enum tl_status sections_make(const struct tl_metro2_office *office,
                                    const struct tl_tradeline_name *name,
                                    struct tl_json *sections[3], struct tl_why *why)
{
    struct tl_metro2_parsed *parsed = tl_mem_new(1, sizeof *parsed);
    const struct tl_metro2_record *record = &parsed->record;
    TL_TEXT(tradeline, "%s-%s", TL_ID_TEXT(&name->case_id), name->furnisher);
    enum tl_status status;

    sections[1] = tl_json_array();
    sections[2] = tl_metro2_months_of(office, name);
    TL_NEWEST_RECORD (stored, office->records, &name->case_id, name->furnisher) {
        if (!tl_metro2_parse(parsed, tl_bytes(stored->bytes, stored->len), TL_METRO2_BASE))
            break;
        sections[0] = row_of(name, stored->cycle, record, sections[2]);
        tl_json_set(
            sections[0], "history",
            tl_json_text(tl_metro2_text(record->first, TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE)));
        fields_add(sections[1], TL_METRO2_BASE, record->first);
        for (uint32_t i = 0; i < record->count; i++)
            fields_add(sections[1], record->behind[i].kind, record->behind[i].ptr);
    }
    tl_mem_free_wiped(parsed, sizeof *parsed);
    /* Its record is erased, has not arrived, or was reported before records were delivered. */
    if (sections[0] == NULL) {
        sections[0] =
            TL_OBJECT(TL_STR("tradeline", tradeline), TL_STR("case", TL_ID_TEXT(&name->case_id)),
                      TL_STR("furnisher", name->furnisher));
        tl_json_share(sections[0], tl_json_at(sections[2], 0),
                      "month state balance_minor currency");
    }
    status = tl_databases_status(office->book, office->records->db, why);
    return status == TL_OK ? tl_metro2_log(office, "tradeline_read", tradeline, why) : status;
}

enum tl_status tl_tradeline_show(struct tl_workspace *ws, const char *text, struct tl_sink *sink,
                                 struct tl_why *why)
{
    struct tl_json *sections[3] = {};
    struct tl_metro2_office office;
    struct tl_tradeline_name name = {};
    enum tl_status status = tl_metro2_catch_up(&office, ws, why);

    if (status == TL_OK)
        status = tl_metro2_may_read(ws, why);
    if (status == TL_OK)
        status = find(&office, text, office.bureau ? NULL : ws->key.member, &name, why);
    if (status == TL_OK)
        status = sections_make(&office, &name, sections, why);
    return tl_emit_if_ok(status, sink, &tl_tradeline_shape, sections, why);
}
