/* Updates the reporting database, and checks it against the node. */
#include "tl/reports.h"

#include "db/db_json.h"
#include "result/emit.h"
#include "workspace/inside.h"

static const struct tl_column update_columns[] = {
    TL_COLUMN("cases", "cases", NUMBER), TL_COLUMN("leaves", "records", NUMBER),
    TL_COLUMN("next", "next record", LEAF), TL_COLUMN("height", "as of block", NUMBER),
    TL_COLUMN_END};

static const struct tl_shape tl_book_update_shape = {
    "book.update", "Reporting database", {{.columns = update_columns}}};

enum tl_status tl_book_update(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_db_emit emit = {
        .sql = "SELECT (SELECT count(*) FROM case_now WHERE party <> 0) AS cases,"
               " (SELECT count(*) FROM leaf) AS leaves, next, height FROM progress",
        .sink = sink};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_book_update_shape, why);
    if (status == TL_OK)
        status = tl_db_emit(book->db, &emit, why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

/* The first section has `payments_minor` only if all payments are in one currency. */
static const struct tl_column check_columns[] = {
    TL_COLUMN("cases", "cases", NUMBER),
    TL_COLUMN("differ", "  different at the node", NUMBER),
    TL_COLUMN("payments_minor", "payments", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("payments_differ", "  with a different payment total", NUMBER),
    TL_COLUMN("refunded", "  with refunds, total not compared", NUMBER),
    TL_COLUMN("accounts_height", "accounts as of block", NUMBER),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_column payment_columns[] = {TL_COLUMN("currency", "currency", CURRENCY),
                                                   TL_COLUMN("payments_minor", "payments", MONEY),
                                                   TL_COLUMN_END};

static const struct tl_shape tl_book_check_shape = {
    "book.check",
    "Check of the reporting database",
    {{.columns = check_columns}, {.key = "payments", .list = true, .columns = payment_columns}}};

static struct tl_json *checked_row(const struct tl_casebook_checked *checked,
                                   const struct tl_json *payments)
{
    struct tl_json *row =
        TL_OBJECT(TL_INT("cases", checked->cases), TL_INT("differ", checked->differ));

    if (tl_json_count(payments) == 0)
        tl_json_set_int(row, "payments_minor", 0);
    if (tl_json_count(payments) == 1)
        tl_json_merge(row, tl_json_at(payments, 0));
    tl_json_set_int(row, "payments_differ", checked->payments_differ);
    tl_json_set_int(row, "refunded", checked->refunded);
    if (checked->accounts_height >= 0)
        tl_json_set_int(row, "accounts_height", checked->accounts_height);
    return row;
}

enum tl_status tl_book_check(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_casebook_checked checked;
    struct tl_json *take[2];
    enum tl_status status = tl_workspace_book_as_is(ws, &book, why);

    if (status != TL_OK)
        return status;
    status = tl_casebook_check(book, &checked, why);
    tl_workspace_book_warn(ws);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot check the reporting database");
    take[1] = tl_db_json_rows(
        book->db,
        "SELECT c.currency, CAST(sum(p.amount_minor + p.earlier_minor) AS BIGINT) AS payments_minor"
        " FROM payment p LEFT JOIN case_now c ON c.case_id = p.case_id GROUP BY 1 ORDER BY 1",
        NULL, 0);
    status = tl_casebook_status(book, why);
    if (status != TL_OK) {
        tl_json_free(take[1]);
        return status;
    }
    take[0] = checked_row(&checked, take[1]);
    status = tl_emit(sink, &tl_book_check_shape, take, why);
    return status == TL_OK && checked.differ + checked.payments_differ != 0 ? TL_ERR_PARTIAL
                                                                            : status;
}
