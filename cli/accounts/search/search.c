/* Finds customers by number in the reporting database, and by person in the search index. */
#include "tl/search.h"

#include "index.h"
#include "terms.h"

#include "base/mem.h"
#include "base/words.h"
#include "client/vault_read.h"
#include "db/db_json.h"
#include "people/contacts.h"
#include "people/person.h"
#include "records/customer_keys.h"
#include "records/customers.h"
#include "records/labels.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/parties.h"

#include "tl/file.h"

#define STEP_PEOPLE    64u    /* that a search adds to the index itself */
#define CANDIDATES     "2000" /* cases */
#define CANDIDATES_MAX 2000u
#define QUERY_TERMS    6u /* further words only narrow the hits */

static const struct tl_column head_columns[] = {
    TL_COLUMN("complete", "index complete", FLAG), TL_COLUMN("waiting", "not indexed yet", NUMBER),
    TL_COLUMN("more", "more matches", FLAG), TL_COLUMN_END};
static const struct tl_column hit_columns[] = {
    TL_COLUMN("name", "name", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("case", "case", CASE, .rank = 2),
    TL_COLUMN("record", "record of a customer without cases", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .rank = 4, .personal = true),
    TL_COLUMN("city", "city", TEXT, .personal = true),
    TL_COLUMN("matched", "matched", WORD, .in = TL_IN_DATA),
    TL_COLUMN("stage", "stage", WORD),
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 3),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("creditor", "creditor", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_search_shape = {
    "search",
    "Search",
    {{.in = TL_IN_JSON, .columns = head_columns},
     {.key = "hits", .list = true, .empty = "Nobody was found.", .columns = hit_columns}}};

struct search {
    struct tl_workspace *ws;
    struct tl_db *book;
    const char *text;
    const char *purpose;
    const char *matched; /* by what the rows that are being added were found */
    struct tl_json *seen;
    size_t count;
    struct tl_json *row[TL_SEARCH_HITS_MAX];
    struct tl_id id[TL_SEARCH_HITS_MAX];
    bool confirmed[TL_SEARCH_HITS_MAX];
    size_t candidates;
    bool more;
    struct tl_search_terms query;
    struct tl_search_terms person;
};

/* ---- the reporting database ---- */

#define CASES                                                                                      \
    "SELECT c.case_id AS \"case\", n.number, n.customer, c.stage, c.currency, c.owed_minor,"       \
    " c.owner AS creditor FROM "
#define VISIBLE  " c.party <> 0 AND c.undone = 0 AND "
#define BY_LABEL CASES "name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND" VISIBLE
#define BY_ID    CASES "case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE" VISIBLE

static bool is_name(const struct search *s, const struct tl_db_row *row)
{
    struct tl_records *records;

    return tl_workspace_records(s->ws, &records, &(struct tl_why){0}) != TL_OK ||
           tl_customer_key_is_name(records, s->book, (const char *)row->cell[2].bytes.ptr,
                                   (const char *)row->cell[0].bytes.ptr);
}

/* An account number finds its case; all else finds the whole customer, once.  Each
 * creditor has its own customer numbers. */
static bool take_case(struct search *s, const struct tl_db_row *row)
{
    const bool whole = strcmp(s->matched, "account") != 0 && row->cell[2].kind == TL_CELL_TEXT;
    char key[TL_MEMBER_ID_MAX + TL_VAULT_VALUE_MAX + 2u];
    size_t len;

    /* A hit would confirm the name to someone who may not see it. */
    if (whole && s->purpose == NULL && is_name(s, row))
        return true;
    tl_cell_copy(key, TL_MEMBER_ID_MAX + 1u, &row->cell[6]);
    len = strlen(key);
    key[len++] = whole ? ':' : ' ';
    tl_cell_copy(key + len, sizeof key - len, &row->cell[whole ? 2 : 0]);
    if (tl_json_get(s->seen, key) != NULL)
        return true;
    s->more = s->count == TL_SEARCH_HITS_MAX;
    if (s->more || !tl_cell_to_case(&s->id[s->count], &row->cell[0]))
        return false;
    tl_json_set_int(s->seen, key, 1);
    s->row[s->count] = tl_db_json(row);
    tl_json_set_str(s->row[s->count], "matched", s->matched);
    tl_json_set_int(s->row[s->count], "cases", 1);
    if (whole)
        TL_FIRST_ROW (
            sums, s->book,
            "SELECT count(*), count(DISTINCT c.currency), CAST(sum(c.owed_minor) AS BIGINT)"
            " FROM name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND" VISIBLE
            "n.customer = ? AND c.owner = ?",
            TL_VALUES(row->cell[2], row->cell[6])) {
            tl_json_set_int(s->row[s->count], "cases", sums->cell[0].number);
            if (sums->cell[0].number > 1)
                TL_SET(s->row[s->count], TL_TREE("stage", tl_json_null()),
                       TL_TREE("owed_minor", sums->cell[1].number == 1
                                                 ? tl_json_int(sums->cell[2].number)
                                                 : tl_json_null()));
        }
    s->confirmed[s->count++] = s->candidates == 0;
    return true;
}

#define KEY_DIGEST 8u

/* A list's credit memo CM-7 is filed as "credit-CM-7-9f3c01ab" (lists/open_list.h). */
static void find_filed(struct search *s, const char *number)
{
    static const char *const kinds[] = {"credit", "payment", "invoice"};

    for (size_t i = 0; i < TL_COUNT(kinds); i++) {
        char from[TL_SEARCH_TEXT_MAX + 16u] = "";
        char to[sizeof from + 1u];

        TL_FORMAT(from, "%s-%s-", kinds[i], number);
        TL_FORMAT(to, "%sg", from);
        TL_FEW_ROWS (row, s->book, BY_LABEL "n.number > ? AND n.number < ? LIMIT " CANDIDATES,
                     TL_VALUES(from, to)) {
            const struct tl_bytes key = tl_row_bytes(row, "number");
            const size_t len = strlen(from);

            if (key.len < len + KEY_DIGEST || memcmp(key.ptr, from, len) != 0 ||
                (key.len > len + KEY_DIGEST && key.ptr[len + KEY_DIGEST] != '-'))
                continue;
            if (!take_case(s, row))
                break;
        }
    }
}

/* Adds the cases that a query finds, until the list is full. */
static void add_cases(struct search *s, const char *sql, const struct tl_cell *cells, size_t count)
{
    TL_FEW_ROWS (row, s->book, sql, cells, count)
        if (!take_case(s, row))
            break;
}

static void find_creditors(struct search *s, const char *text)
{
    struct tl_named_party creditor;
    const char *number = tl_creditors_number(s->ws, text, &creditor);
    struct tl_cell cells[2];

    if (number == NULL)
        return;
    cells[0] = tl_cell_text(number);
    cells[1] = tl_cell_text(creditor.id);
    s->matched = "account";
    add_cases(s, BY_LABEL "n.number = ? AND c.owner = ? LIMIT " CANDIDATES, cells, 2);
    s->matched = "customer";
    add_cases(s,
              BY_LABEL "n.customer = ? AND c.owner = ? ORDER BY c.ended, n.place LIMIT " CANDIDATES,
              cells, 2);
}

static void find_numbers(struct search *s, const char *text)
{
    char form[2][TL_SEARCH_TEXT_MAX + 1u] = {"", ""};
    struct tl_cell cells[3];

    for (size_t i = 0; text[i] != '\0'; i++) {
        form[0][i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] - 'A' + 'a' : text[i]);
        form[1][i] = (char)(text[i] >= 'a' && text[i] <= 'z' ? text[i] - 'a' + 'A' : text[i]);
    }
    cells[0] = tl_cell_text(form[0]);
    cells[1] = tl_cell_text(form[1]);
    cells[2] = tl_cell_text(text);
    find_creditors(s, text);
    s->matched = "account";
    add_cases(s, BY_ID "c.case_id = ?", cells, 1);
    add_cases(s, BY_LABEL "n.number IN (?, ?, ?) LIMIT " CANDIDATES, cells, 3);
    find_filed(s, text);
    for (size_t i = 0; i < 2; i++)
        if (strcmp(form[i], text) != 0)
            find_filed(s, form[i]);
    s->matched = "customer";
    add_cases(s, BY_LABEL "n.customer IN (?, ?, ?) ORDER BY c.ended, n.place LIMIT " CANDIDATES,
              cells, 3);
}

/* ---- the index ---- */

static const char *const term_kinds[] = {"name", "phone", "email"};

struct range {
    char from[TL_TERM_TEXT];
    char to[TL_TERM_TEXT + 1u];
};

/* The rarest comes first.  An initial is only in the index where it is a word of its own, so it
 * counts here only if the query has nothing else. */
static size_t ranges_of(struct search *s, struct range range[QUERY_TERMS])
{
    bool initials = true;
    int64_t fewest = INT64_MAX;
    size_t count = 0;

    for (size_t i = 0; i < s->query.count; i++)
        initials = initials && s->query.term[i].count < 2u;
    for (size_t i = 0; i < s->query.count && count < QUERY_TERMS; i++) {
        struct range one;
        int64_t found;

        if (s->query.term[i].count < 2u && !initials)
            continue;
        tl_term_hash(one.from, &s->ws->records, &s->query.term[i]);
        TL_FORMAT(one.to, "%sg", one.from);
        found = tl_db_number(
            s->ws->records.db,
            "SELECT count(*) FROM (SELECT 1 AS one FROM search_term WHERE term >= ? AND term < ?"
            " LIMIT 5000) t",
            TL_VALUES(one.from, one.to), 0);
        range[count++] = one;
        if (found < fewest) {
            fewest = found;
            range[count - 1u] = range[0];
            range[0] = one;
        }
    }
    return count;
}

static void find_people(struct search *s)
{
    static const char also[] = " AND EXISTS (SELECT 1 FROM search_term o WHERE o.case_id ="
                               " t.case_id AND o.term >= ? AND o.term < ?)";
    struct range range[QUERY_TERMS];
    struct tl_cell cells[2u * QUERY_TERMS];
    char sql[200u + QUERY_TERMS * sizeof also] =
        "SELECT t.case_id FROM search_term t WHERE t.term >= ? AND t.term < ?";
    const size_t count = ranges_of(s, range);

    if (count == 0 || s->more)
        return;
    for (size_t i = 0; i < count; i++) {
        cells[2u * i] = tl_cell_text(range[i].from);
        cells[2u * i + 1u] = tl_cell_text(range[i].to);
        TL_FORMAT_INTO(sql + strlen(sql), sizeof sql - strlen(sql), "%s",
                       i + 1u < count ? also : " ORDER BY t.term, t.case_id LIMIT " CANDIDATES);
    }
    s->matched = term_kinds[s->query.term[0].kind];
    TL_FEW_ROWS (row, s->ws->records.db, sql, cells, 2u * count) {
        s->candidates++;
        add_cases(s, BY_ID "c.case_id = ?", &row->cell[0], 1);
        s->more = s->more || s->candidates == CANDIDATES_MAX;
        if (s->more)
            break;
    }
}

/* ---- the vault ---- */

static void take_person(void *host, size_t index, const struct tl_answer *answer)
{
    struct search *s = host;
    struct tl_work_person person;
    struct tl_personal data;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK)
        return;
    tl_terms_of_person(&s->person, &data);
    s->confirmed[index] = s->confirmed[index] || tl_terms_match(&s->query, &s->person);
    tl_work_person_take(&person, &data);
    tl_json_set_filled(s->row[index], "name", person.name);
    tl_json_set_filled(s->row[index], "city", person.city);
    tl_wipe(&person, sizeof person);
}

/* ---- customers without cases, whom neither the index nor the vault knows ---- */

static void terms_of_record(struct tl_search_terms *out, const struct tl_customer_record *record)
{
    const char *contacts = tl_json_get_str(record->details, TL_FIELD_CONTACTS);
    struct tl_contact_list others = {.count = 0};

    out->count = 0;
    TL_EACH_MEMBER (member, record->details)
        if (tl_json_chars(member.value) != NULL)
            tl_terms_add_field(out, tl_bytes_str(member.key),
                               tl_bytes_str(tl_json_chars(member.value)));
    if (contacts[0] != '\0')
        tl_contacts_add_field(&others, tl_bytes_str(contacts));
    for (size_t i = 0; i < others.count; i++) {
        tl_terms_add_field(out, tl_bytes_str("name"), tl_bytes_str(others.at[i].name));
        tl_terms_add_field(out, tl_bytes_str("email"), tl_bytes_str(others.at[i].email));
    }
    tl_wipe(others.at, others.count * sizeof others.at[0]);
}

static bool take_record(struct search *s, const struct tl_customer_record *record)
{
    const char *number = tl_json_get_str(record->about, "number");
    const bool numbered = tl_word_same(tl_bytes_str(number), tl_bytes_str(s->text));
    struct tl_json *row;

    terms_of_record(&s->person, record);
    if (!numbered && (s->query.count == 0 || !tl_terms_match(&s->query, &s->person)))
        return true;
    if (s->count == TL_SEARCH_HITS_MAX) {
        s->more = true;
        return false;
    }
    row = TL_OBJECT(TL_STR("record", record->id.text), TL_STR("customer", number),
                    TL_SHARED("name", record->details), TL_SHARED("city", record->details),
                    TL_STR("matched", numbered ? "customer" : term_kinds[s->query.term[0].kind]),
                    TL_INT("cases", 0));
    s->row[s->count] = row;
    s->confirmed[s->count++] = true;
    return true;
}

static enum tl_status find_records(struct search *s, struct tl_why *why)
{
    TL_CUSTOMER_RECORDS (record, &s->ws->records, .without_debts = true)
        if (!take_record(s, record))
            break;
    return tl_db_status(s->ws->records.db, why);
}

static enum tl_status find(struct search *s, const char *text, struct tl_json *head,
                           struct tl_why *why)
{
    struct tl_search_lag lag = {.unknown = false};
    enum tl_status status =
        s->purpose != NULL ? tl_search_step(s->ws, STEP_PEOPLE, &lag, why) : TL_OK;

    if (status != TL_OK)
        return status;
    find_numbers(s, text);
    if (s->purpose != NULL) {
        tl_terms_of_query(&s->query, text);
        find_people(s);
        status = tl_db_status(s->ws->records.db, why);
    }
    if (status == TL_OK && s->purpose != NULL)
        status = tl_vault_read_each(
            s->ws->client, &(struct tl_vault_reading){s->id, s->count, s->purpose, take_person, s},
            why);
    if (status == TL_OK && s->purpose != NULL)
        status = find_records(s, why);
    tl_json_set_bool(head, "complete", !lag.unknown && lag.waiting == 0);
    if (!lag.unknown)
        tl_json_set_int(head, "waiting", lag.waiting);
    tl_json_set_bool(head, "more", s->more);
    return status == TL_OK ? tl_db_status(s->book, why) : status;
}

/* Frees the rows that are not hits. */
static struct tl_json *hits_of(struct search *s)
{
    struct tl_json *hits = tl_json_array();

    for (size_t i = 0; i < s->count; i++) {
        if (s->purpose == NULL)
            tl_json_set(s->row[i], "customer", tl_json_null());
        if (s->confirmed[i])
            tl_json_add(hits, s->row[i]);
        else
            tl_json_free(s->row[i]);
    }
    return hits;
}

enum tl_status tl_search(struct tl_workspace *ws, const struct tl_search_request *request,
                         struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_bytes typed = tl_bytes_str(request->text != NULL ? request->text : "");
    char text[TL_SEARCH_TEXT_MAX + 1u] = "";
    struct tl_buf clean = tl_buf(text, TL_SEARCH_TEXT_MAX);
    struct tl_json *take[2];
    struct tl_casebook *book;
    struct search *s;
    enum tl_status status;

    if (typed.len > TL_SEARCH_TEXT_MAX || tl_word_clean(&clean, typed).len == 0 || clean.full ||
        !tl_utf8_ok(tl_buf_bytes(&clean)))
        return tl_why_field(why, TL_ERR_USAGE, "text", "a search needs 1 to %u bytes of text",
                            TL_SEARCH_TEXT_MAX);
    text[clean.len] = '\0';
    status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK)
        return status;
    s = tl_mem_new(1, sizeof *s);
    s->ws = ws;
    s->book = book->db;
    s->text = text;
    s->purpose = request->purpose;
    s->seen = tl_json_object();
    take[0] = tl_json_object();
    status = find(s, text, take[0], why);
    take[1] = hits_of(s);
    tl_json_free(s->seen);
    tl_mem_free_wiped(s, sizeof *s);
    return tl_emit_if_ok(status, sink, &tl_search_shape, take, why);
}
