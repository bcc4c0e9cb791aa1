/* Lists, searches and exports a guest's accounts. */
#include "private.h"

#include "base/mem.h"
#include "result/emit.h"
#include "search/index.h"
#include "search/terms.h"

#include <strings.h>

#define LIMIT_DEFAULT 50
#define LIMIT_MAX     500
#define EXPORT_PAGE   256u
#define INDEX_STEP    500u /* people whom a search first adds to the index */

static const char *const state_words[] = {"open",     "waiting",  "paid",  "settled",
                                          "recalled", "returned", "closed"};
static const struct tl_names states = {state_words, TL_COUNT(state_words)};

#define FILTER_PARAMS                                                                              \
    TL_PARAM("search", "a part of an account number; or a name, phone number or email address",    \
             TEXT, .may_be_empty = true),                                                          \
        TL_PARAM("state", "default: any", WORD, .words = &states)

/* ---- the filter ---- */

struct filter {
    const struct tl_guest_view *v;
    const char *text; /* "": any */
    const char *state;
    struct tl_search_terms *terms; /* NULL: the member has no index of people */
};

/* The index has the people of all parties, so it is asked only about the guest's own accounts. */
static struct filter filter_of(const struct tl_guest_view *v, const struct tl_arguments *in)
{
    struct filter f = {v, tl_json_get_str(in->args, "search"), tl_in_text(in, "state"), NULL};
    struct tl_search_lag lag;
    struct tl_why ignored = {0};

    if (f.text[0] == '\0')
        return f;
    tl_workspace_act_for(v->ws, 0);
    if (tl_search_step(v->ws, INDEX_STEP, &lag, &ignored) == TL_OK) {
        f.terms = tl_mem_new(1, sizeof *f.terms);
        tl_terms_of_query(f.terms, f.text);
    }
    tl_workspace_act_for(v->ws, v->guest);
    return f;
}

static bool is_person(const struct filter *f, const struct tl_json *row)
{
    struct tl_records *records = &f->v->ws->records;

    if (f->terms == NULL || !(f->v->client || tl_json_get_bool(row, "held")))
        return false;
    for (size_t i = 0; i < f->terms->count; i++) {
        char from[TL_TERM_TEXT];
        char to[TL_TERM_TEXT + 1u];

        tl_term_hash(from, records, &f->terms->term[i]);
        TL_FORMAT(to, "%sg", from);
        if (tl_db_number(records->db,
                         "SELECT count(*) FROM search_term WHERE case_id = ? AND term >= ? AND"
                         " term < ?",
                         TL_VALUES(tl_json_get_str(row, "case"), from, to), 0) == 0)
            return false;
    }
    return f->terms->count > 0;
}

static bool admits(const struct filter *f, const struct tl_json *row)
{
    return (f->state == NULL || tl_json_has_str(row, "state", f->state)) &&
           (f->text[0] == '\0' || tl_text_holds(tl_json_get_str(row, "number"), f->text) ||
            tl_json_has_str(row, "case", f->text) || is_person(f, row));
}

/* ---- a page ---- */

struct page {
    struct filter filter;
    int64_t offset;
    int64_t limit;
    int64_t total;
    struct tl_json *rows;
};

static bool take_for_page(void *host, struct tl_json *row)
{
    struct page *p = host;

    if (!admits(&p->filter, row))
        return true;
    if (p->total >= p->offset && p->total - p->offset < p->limit)
        tl_json_add(p->rows, tl_json_keep(row));
    p->total++;
    return true;
}

static enum tl_status page_read(struct page *p, const struct tl_guest_view *v,
                                const struct tl_arguments *in)
{
    enum tl_status status;

    p->filter = filter_of(v, in);
    status = tl_guest_accounts_each(v, &(struct tl_guest_visitor){take_for_page, p});
    tl_mem_free(p->filter.terms);
    return status == TL_OK ? tl_db_status(v->ws->records.db, v->why) : status;
}

static const struct tl_column page_columns[] = {
    TL_COLUMN("total", "accounts", NUMBER), TL_COLUMN("offset", "left out before", NUMBER),
    TL_COLUMN("more", "more follow", FLAG), TL_COLUMN_END};
static const struct tl_column account_columns[] = {TL_GUEST_ACCOUNT_COLUMNS, TL_COLUMN_END};
static const struct tl_shape list_shape = {
    "guest.accounts",
    "Accounts",
    {{.columns = page_columns},
     {.key = "accounts", .list = true, .empty = "no account fits", .columns = account_columns}}};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const int64_t limit = tl_in_number(in, "limit");
    struct page p = {.offset = tl_in_number(in, "offset"),
                     .limit = limit > 0 ? limit : LIMIT_DEFAULT,
                     .rows = tl_json_array()};
    struct tl_guest_view v;
    struct tl_json *head;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status == TL_OK)
        status = page_read(&p, &v, in);
    if (status == TL_OK)
        status = tl_guest_debtors_add(&v, p.rows, "name", "");
    if (status != TL_OK) {
        tl_json_free(p.rows);
        return status;
    }
    head = TL_OBJECT(TL_INT("total", p.total), TL_INT("offset", p.offset),
                     TL_BOOL("more", p.total > p.offset + p.limit));
    return tl_emit(sink, &list_shape, (struct tl_json *const[]){head, p.rows}, why);
}

const struct tl_operation tl_op_guest_accounts = {
    TL_LOOKUP(
        "guest_list_accounts", list,
        TL_PARAMS(FILTER_PARAMS,
                  TL_PARAM("offset", "how many to leave out", NUMBER, .max = INT32_MAX),
                  TL_PARAM("limit", "of rows; default: 50", NUMBER, .min = 1, .max = LIMIT_MAX)),
        &list_shape),
    .summary = "List or search your accounts"};

/* ---- the export ---- */

#define DEBTOR(FIELD) TL_COLUMN("debtor_" FIELD, FIELD, TEXT, .personal = true)
static const struct tl_column export_columns[] = {
    TL_COLUMN("number", "account number", TEXT, .personal = true),
    DEBTOR("name"),
    TL_COLUMN("state", "status", WORD),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("placed_on", "placed", DATE),
    TL_COLUMN("placed_minor", "placed for", MONEY),
    TL_COLUMN("collected_minor", "collected", MONEY),
    TL_COLUMN("balance_minor", "balance", MONEY),
    TL_COLUMN("ended_on", "ended", DATE),
    TL_GUEST_STANDING_COLUMNS,
    DEBTOR("customer_number"),
    DEBTOR("creditor_name"),
    DEBTOR("street"),
    DEBTOR("street2"),
    DEBTOR("city"),
    DEBTOR("state"),
    DEBTOR("zip"),
    DEBTOR("postcode"),
    DEBTOR("country"),
    DEBTOR("phone"),
    DEBTOR("email"),
    DEBTOR("joint_name"),
    TL_COLUMN("case", "id", CASE),
    TL_COLUMN_END};
static const struct tl_shape export_shape = {
    "guest.export", "Accounts", {{.list = true, .columns = export_columns}}};

static const struct tl_param export_params[] = {FILTER_PARAMS, TL_PARAM_END};

struct ids {
    struct filter filter;
    struct tl_json *all;
};

static bool take_id(void *host, struct tl_json *row)
{
    struct ids *ids = host;

    if (admits(&ids->filter, row))
        tl_json_add(ids->all, tl_json_keep(tl_json_get(row, "case")));
    return true;
}

static enum tl_status export_page(const struct tl_guest_view *v, const struct tl_json *ids,
                                  size_t from, struct tl_sink *csv)
{
    struct tl_json *rows = tl_json_array();
    enum tl_status status = TL_OK;

    for (size_t i = from; status == TL_OK && i < tl_json_count(ids) && i < from + EXPORT_PAGE;
         i++) {
        struct tl_guest_account account;

        status = tl_guest_account_find(v, tl_json_chars(tl_json_at(ids, i)), &account);
        if (status == TL_OK) {
            tl_guest_standing_add(v, &account);
            tl_json_add(rows, tl_json_keep(account.row));
        }
        tl_guest_account_free(&account);
    }
    if (status == TL_OK)
        status = tl_guest_debtors_add(v, rows, TL_GUEST_DEBTOR_FIELDS, "debtor_");
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        status = tl_emit_row(csv, 0, tl_json_keep(tl_json_at(rows, i)), v->why);
    tl_json_free(rows);
    return status;
}

/* The node is not asked during a walk, so the ids come first. */
static enum tl_status export_all(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                                 struct tl_why *why)
{
    struct tl_sink *csv = tl_sink_csv_decimal(to);
    struct ids ids = {.all = tl_json_array()};
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    if (status == TL_OK) {
        ids.filter = filter_of(&v, in);
        status = tl_guest_accounts_each(&v, &(struct tl_guest_visitor){take_id, &ids});
    }
    if (status == TL_OK)
        status = tl_db_status(ws->records.db, why);
    if (status == TL_OK)
        status = tl_emit_begin(csv, &export_shape, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(ids.all); i += EXPORT_PAGE)
        status = export_page(&v, ids.all, i, csv);
    if (status == TL_OK)
        status = tl_emit_end(csv, why);
    tl_mem_free(ids.filter.terms);
    tl_json_free(ids.all);
    tl_sink_free(csv);
    return status;
}

const struct tl_operation tl_op_guest_export = {
    TL_GUEST_FILE("guest_export_accounts", export_all, export_params, TL_GUEST_CSV, TL_MAY_VAULT),
    .summary = "Export your accounts, with the debtors' details",
    .about = "Read `restrictions` before any contact."};
