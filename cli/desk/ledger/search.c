/* Finds what a text names on the ledger: a case, a record, a block, a member or a policy. */
#include "private.h"

#include "client/catalog.h"
#include "client/names.h"
#include "result/emit.h"

#include <ctype.h>
#include <stdarg.h>

#define TEXT_MAX        200u
#define CASE_DIGITS_MIN 8u /* with which an id must be begun */

static const struct tl_column columns[] = {TL_COLUMN("kind", "kind", WORD),
                                           TL_COLUMN("id", "id", TEXT),
                                           TL_COLUMN("title", "what it is", TEXT), TL_COLUMN_END};
static const struct tl_shape shape = {
    "ledger.search", "Found", {{.list = true, .empty = "Nothing was found.", .columns = columns}}};

struct ledger_search {
    struct tl_workspace *ws;
    char text[TEXT_MAX + 1u];  /* without blanks around it */
    char lower[TEXT_MAX + 1u]; /* the same in lowercase, as ids and hashes are */
    struct tl_json *rows;
};

static void add(struct ledger_search *s, const char *kind, const char *id, const char *format, ...)
    TL_PRINTF(4, 5);
static void add(struct ledger_search *s, const char *kind, const char *id, const char *format, ...)
{
    char title[512];
    va_list args;

    va_start(args, format);
    tl_shorten_list(title, sizeof title, format, args);
    va_end(args);
    tl_json_add(s->rows, TL_OBJECT(TL_STR("kind", kind), TL_STR("id", id), TL_STR("title", title)));
}

/* "block 7" means only a block, and "7" whatever has that number. */
static const char *after_word(const char *text, const char *word)
{
    return strncmp(text, word, strlen(word)) == 0 ? text + strlen(word) : text;
}

/* A case by its account number, or by the first digits of its id. */
static void find_cases(struct ledger_search *s)
{
    const size_t digits = strspn(s->lower, "0123456789abcdef");
    const bool is_id = digits >= CASE_DIGITS_MIN && digits <= 2u * TL_ID_BYTES &&
                       (s->lower[digits] == '\0' || strcmp(s->lower + digits, "…") == 0);
    char low[TL_ID_TEXT_BYTES];
    char high[TL_ID_TEXT_BYTES] = "";

    TL_FORMAT(low, "%.*s", is_id ? (int)digits : 0, s->lower);
    if (is_id) {
        memset(high, 'f', sizeof high - 1u);
        memcpy(high, s->lower, digits);
    }
    TL_FEW_ROWS (row, s->ws->book.db,
                 "SELECT case_id, number, stage, owner FROM cases WHERE case_id IN (SELECT case_id"
                 " FROM name WHERE number = ? UNION SELECT case_id FROM case_now WHERE case_id"
                 " BETWEEN ? AND ?) ORDER BY case_id LIMIT 100",
                 TL_VALUES(s->text, low, high))
        add(s, "case", tl_cell_chars(tl_row_cell(row, "case_id")), "Case %s of %s, in the stage %s",
            tl_cell_chars(tl_row_cell(row, "number")), tl_cell_chars(tl_row_cell(row, "owner")),
            tl_cell_chars(tl_row_cell(row, "stage")));
}

static void find_record(struct ledger_search *s)
{
    char id[24];
    int64_t leaf;

    if (!tl_ledger_number(after_word(s->lower, "record "), &leaf))
        return;
    TL_FORMAT(id, "%" PRId64, leaf);
    TL_FIRST_ROW (row, s->ws->book.db,
                  "SELECT l.type FROM leaf l WHERE l.leaf = ? AND " TL_LEDGER_MAY_SEE,
                  TL_VALUES(leaf))
        add(s, "record", id, "Record %s, of the type %s", id,
            tl_cell_chars(tl_row_cell(row, "type")));
}

static enum tl_status find_block(struct ledger_search *s, struct tl_why *why)
{
    struct tl_why cause = {0};
    struct tl_json *block;
    char id[24];
    const enum tl_status status =
        tl_ledger_block_find(s->ws, after_word(s->lower, "block "), &block, &cause);

    if (status != TL_OK && cause.field != NULL && strcmp(cause.field, "block") == 0)
        return TL_OK; /* the text names no block */
    if (status != TL_OK) {
        *why = cause;
        return status;
    }
    TL_FORMAT(id, "%" PRId64, tl_json_get_int(block, "height"));
    add(s, "block", id, "Block %s, with %" PRId64 " record%s", id,
        tl_json_get_int(block, "records"), tl_json_get_int(block, "records") == 1 ? "" : "s");
    tl_json_free(block);
    return TL_OK;
}

static void find_members(struct ledger_search *s)
{
    struct tl_member member;
    TL_EMPTY_TEXT(id);

    for (uint32_t i = 0; tl_genesis_member(tl_names(s->ws->client), i, &member); i++) {
        tl_text_set(&id, "%.*s", (int)member.id.len, (const char *)member.id.ptr);
        if (strcmp(id, s->lower) == 0)
            add(s, "member", id, "Member %s", id);
    }
}

static enum tl_status find_policies(struct ledger_search *s, struct tl_why *why)
{
    struct tl_catalog catalog;
    char hash[2u * TL_HASH_BYTES + 1u];
    const enum tl_status status = tl_catalog_read(&catalog, s->ws->client, s->ws->key.member, why);

    for (size_t i = 0; status == TL_OK && i < catalog.count; i++) {
        const struct tl_catalog_version *v = &catalog.at[i];

        tl_hex(hash, tl_bytes(v->hash.b, sizeof v->hash.b));
        if (strcmp(v->name, s->text) == 0 || strcmp(hash, s->lower) == 0)
            add(s, "policy", hash, "Policy %s, version %" PRIu32, v->name, v->version);
    }
    tl_catalog_free(&catalog);
    return status;
}

static enum tl_status search(struct tl_workspace *ws, const char *text, struct tl_sink *sink,
                             struct tl_why *why)
{
    struct ledger_search s = {.ws = ws};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    if (!TL_FITS(s.text, "%s", text + strspn(text, " ")))
        return tl_why_set(why, TL_ERR_USAGE, "search for at most %zu bytes", sizeof s.text - 1u);
    for (size_t len = strlen(s.text); len > 0 && s.text[len - 1u] == ' '; len--)
        s.text[len - 1u] = '\0';
    for (size_t i = 0; s.text[i] != '\0'; i++)
        s.lower[i] = (char)tolower((unsigned char)s.text[i]);
    s.rows = tl_json_array();
    find_cases(&s);
    find_record(&s);
    status = tl_casebook_status(book, why);
    if (status == TL_OK)
        status = find_block(&s, why);
    find_members(&s);
    if (status == TL_OK)
        status = find_policies(&s, why);
    return tl_emit_if_ok(status, sink, &shape, &s.rows, why);
}

const struct tl_operation tl_op_ledger_search = {
    TL_LOOKUP("search_ledger", search,
              TL_PARAMS(TL_PARAM("q",
                                 "a case's account number, its id or the first 8 digits of that; a "
                                 "record's number; a block's number or hash; a member; or a policy",
                                 TEXT, .max = TEXT_MAX, .required = true)),
              &shape),
    .summary = "Find a case, a record, a block, a member or a policy"};
