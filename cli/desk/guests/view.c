/* Selects a guest's accounts. */
#include "private.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "records/labels.h"

#include "tl/check.h"

/* A condition repeats that of its index (reporting/indexes.c). */
#define OWNER_IS  "c.owner = ? AND substr(c.owner, 1, 6) = 'guest_'"
#define AGENCY_IS "p.agency = ? AND substr(p.agency, 1, 6) = 'guest_'"

#define LEFT_HOW "WHEN p.ended_by = 'engine.answer' THEN 'returned' ELSE 'recalled' END AS state"
#define PLACEMENT_COLUMNS                                                                          \
    "c.case_id AS \"case\", n.number, c.currency, p.placed_on, p.placed_minor, p.ended_on,"

/* Like the statements and the host's reports, this leaves out what a debtor has overpaid. */
#define SUM_PAID                                                                                   \
    "SELECT CAST(coalesce(sum(y.principal_minor + y.interest_minor + y.fee_minor + y.cost_minor"   \
    " + y.tax_minor), 0) AS BIGINT) FROM payment y WHERE y.case_id = c.case_id AND"                \
    " y.earlier_minor = 0"

/* An account waits until it is placed, and again if the payment that ended it goes back. */
#define OF_CLIENT                                                                                  \
    "SELECT " PLACEMENT_COLUMNS " c.owed_minor AS balance_minor, (" SUM_PAID ") AS"                \
    " collected_minor, CASE WHEN c.stage IN ('paid', 'settled') THEN c.stage WHEN c.ended <> 0"    \
    " THEN 'closed' WHEN p.leaf IS NULL OR p.ended_by = 'engine.recall_ended' THEN 'waiting'"      \
    " WHEN p.ended_leaf IS NULL THEN 'open' " LEFT_HOW                                             \
    " FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id LEFT JOIN placement p ON"          \
    " p.leaf = (SELECT max(q.leaf) FROM placement q WHERE q.case_id = c.case_id) WHERE " OWNER_IS  \
    " AND coalesce(c.undone, 0) = 0"

/* Nothing here depends on what others did before or after the agency's last placement.  So the
 * state is that of the placement's end, unless money on its statement was reversed since. */
#define OF_AGENCY                                                                                  \
    "SELECT " PLACEMENT_COLUMNS " CASE WHEN p.ended_leaf IS NULL THEN c.owed_minor END AS"         \
    " balance_minor, (" SUM_PAID " AND (y.received_by = p.agency OR (y.agency = p.agency AND"      \
    " substr(y.received_by, 1, 6) <> 'guest_'))) AS collected_minor, CASE WHEN p.ended_leaf IS"    \
    " NULL THEN 'open' WHEN p.ended_by = 'engine.recall_ended' THEN coalesce((SELECT CASE WHEN"    \
    " s.stage IN ('paid', 'settled') AND NOT EXISTS (SELECT 1 FROM payment y WHERE y.case_id ="    \
    " s.case_id AND p.agency IN (y.received_by, y.agency) AND y.leaf > s.leaf AND y.amount_minor " \
    "< 0) THEN"                                                                                    \
    " s.stage END FROM stage s WHERE s.case_id = p.case_id AND s.leaf < p.ended_leaf ORDER BY"     \
    " s.leaf DESC LIMIT 1), 'closed') " LEFT_HOW " FROM placement p JOIN case_now c ON c.case_id"  \
    " = p.case_id LEFT JOIN name n ON n.case_id = c.case_id WHERE " AGENCY_IS " AND p.leaf ="      \
    " (SELECT max(q.leaf) FROM placement q WHERE q.case_id = p.case_id AND q.agency = p.agency)"

#define IN_ORDER " ORDER BY coalesce(p.placed_on, '9') DESC, n.number, c.case_id"
#define TOTALS(ACCOUNTS)                                                                           \
    "SELECT currency, count(*) AS accounts, CAST(sum(CASE WHEN state = 'open' THEN 1 ELSE 0 END)"  \
    " AS BIGINT) AS open_accounts, CAST(coalesce(sum(placed_minor), 0) AS BIGINT) AS"              \
    " placed_minor, CAST(sum(collected_minor) AS BIGINT) AS collected_minor, CAST(coalesce(sum("   \
    "CASE WHEN state = 'open' THEN balance_minor END), 0) AS BIGINT) AS balance_minor FROM "       \
    "(" ACCOUNTS ") a GROUP BY currency ORDER BY currency"

struct tl_guest_view tl_guest_view_of(struct tl_workspace *ws, uint32_t guest, struct tl_why *why)
{
    struct tl_guest_view v = {.ws = ws,
                              .book = &ws->book,
                              .why = why,
                              .guest = guest,
                              .client = tl_is_client(guest),
                              .host = ws->key.member};

    if (guest != 0)
        tl_guest_name(guest, &v.name);
    return v;
}

enum tl_status tl_guest_view_open(struct tl_guest_view *v, struct tl_workspace *ws,
                                  struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    enum tl_status status;

    *v = (struct tl_guest_view){.ws = ws, .why = why};
    if (tl_workspace_guest(ws) == 0)
        return tl_why_set(why, TL_ERR_DENIED, "this is only for a guest");
    status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    *v = tl_guest_view_of(ws, tl_workspace_guest(ws), why);
    return status;
}

static bool take_row(const struct tl_guest_visitor *visitor, const struct tl_db_row *found)
{
    struct tl_json *row = tl_db_json(found);
    bool more;

    tl_json_set_bool(row, "held", tl_json_has_str(row, "state", "open"));
    more = visitor->visit(visitor->host, row);
    tl_json_free(row);
    return more;
}

enum tl_status tl_guest_accounts_each(const struct tl_guest_view *v,
                                      const struct tl_guest_visitor *visitor)
{
    struct tl_guest_visitor lent = *visitor;

    TL_EACH_ROW (found, v->book->db, v->client ? OF_CLIENT IN_ORDER : OF_AGENCY IN_ORDER,
                 TL_VALUES(v->name.id))
        if (!take_row(&lent, found))
            break;
    return tl_casebook_status(v->book, v->why);
}

struct tl_json *tl_guest_totals(const struct tl_guest_view *v)
{
    return tl_db_json_rows(v->book->db, v->client ? TOTALS(OF_CLIENT) : TOTALS(OF_AGENCY),
                           TL_VALUES(v->name.id));
}

/* ---- one account ---- */

struct view_search {
    const struct tl_guest_view *v;
    struct tl_json *rows;
};

bool tl_guest_row_keep(void *host, struct tl_json *row)
{
    tl_json_add(host, tl_json_keep(row));
    return true;
}

static void add_own(struct view_search *f, const char *id)
{
    TL_CHECK(f->v->book != NULL);
    TL_FEW_ROWS (found, f->v->book->db,
                 f->v->client ? OF_CLIENT " AND c.case_id = ?" : OF_AGENCY " AND p.case_id = ?",
                 TL_VALUES(f->v->name.id, id))
        if (!take_row(&(struct tl_guest_visitor){tl_guest_row_keep, f->rows}, found))
            break;
}

enum tl_status tl_guest_account_load(const struct tl_guest_view *v, const struct tl_json *row,
                                     struct tl_guest_account *out)
{
    *out = (struct tl_guest_account){.row = tl_json_keep(row)};
    out->id = tl_json_get_str(row, "case");
    out->held = tl_json_get_bool(row, "held");
    out->currency = (uint16_t)tl_json_get_int(row, "currency");
    if (!v->client && !out->held)
        return TL_OK;
    TL_FIRST_ROW (found, v->book->db,
                  "SELECT record, coalesce((SELECT max(leaf) FROM placement p WHERE p.case_id ="
                  " c.case_id), 0) FROM case_now c WHERE case_id = ?",
                  TL_VALUES(out->id)) {
        const struct tl_bytes record = tl_row_bytes(found, "record");

        out->placement = found->cell[1].number;
        if (tl_row_cell(found, "record")->kind != TL_CELL_BLOB)
            break;
        out->record = tl_mem_copy((const char *)record.ptr, record.len);
        out->has_case = tl_case_decode(&out->c, tl_bytes(out->record, record.len)) == TL_OK;
    }
    return out->has_case
               ? TL_OK
               : tl_why_set(v->why, TL_ERR_CORRUPT, "a case in the reporting database is damaged");
}

enum tl_status tl_guest_account_find(const struct tl_guest_view *v, const char *name,
                                     struct tl_guest_account *out)
{
    struct view_search f = {v, tl_json_array()};
    enum tl_status status;

    *out = (struct tl_guest_account){.row = NULL};
    add_own(&f, name);
    if (tl_json_count(f.rows) == 0)
        TL_LABELS_NUMBERED (label, &v->ws->records, tl_bytes_str(name)) {
            char hex[TL_ID_TEXT_BYTES];

            if (!label->erased) {
                tl_hex(hex, tl_bytes(label->case_id.b, TL_ID_BYTES));
                add_own(&f, hex);
            }
        }
    status = tl_databases_status(v->book, v->ws->records.db, v->why);
    if (status == TL_OK && tl_json_count(f.rows) == 0)
        status = tl_why_field(v->why, TL_ERR_NOT_FOUND, "case", "you have no such account");
    if (status == TL_OK && tl_json_count(f.rows) > 1)
        status = tl_why_field(v->why, TL_ERR_USAGE, "case",
                              "several of your accounts have that number; give the id of one");
    if (status == TL_OK)
        status = tl_guest_account_load(v, tl_json_at(f.rows, 0), out);
    tl_json_free(f.rows);
    return status;
}

enum tl_status tl_guest_account_open(struct tl_guest_view *v, struct tl_guest_account *out,
                                     struct tl_workspace *ws, const struct tl_arguments *in,
                                     struct tl_why *why)
{
    const enum tl_status status = tl_guest_view_open(v, ws, why);

    *out = (struct tl_guest_account){.row = NULL};
    return status == TL_OK ? tl_guest_account_find(v, tl_in_text(in, "case"), out) : status;
}

enum tl_status tl_guest_account_held(const struct tl_guest_view *v,
                                     const struct tl_guest_account *account)
{
    if (account->held)
        return TL_OK;
    return tl_why_field(v->why, TL_ERR_REFUSED, "case", "%s",
                        v->client ? "this account is not in collection"
                                  : "this account is no longer placed with you");
}

void tl_guest_account_free(struct tl_guest_account *account)
{
    tl_json_free(account->row);
    tl_mem_free(account->record);
    *account = (struct tl_guest_account){.row = NULL};
}

/* ---- rows ---- */

bool tl_guest_is_among(const char *word, const char *words)
{
    return tl_param_is_among(&(struct tl_param){.name = word}, words);
}
