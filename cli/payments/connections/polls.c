/* The operations that poll: one or all connections, and the invoices of a step that is near. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "feeds/feed.h"
#include "result/emit.h"
#include "workspace/find_case.h"

/* A step can stay due for days, and each look is a request. */
#define RECHECK_S 10800

static const struct tl_column columns[] = {
    TL_COLUMN("name", "connection", TEXT, .rank = 1),
    TL_COLUMN("full", "full", FLAG),
    TL_COLUMN("requests", "requests", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("changed", "changed", NUMBER, .rank = 2),
    TL_COLUMN("entries", "entries", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("payments", "payments", NUMBER, .rank = 3),
    TL_COLUMN("reversals", "reversals", NUMBER),
    TL_COLUMN("linked", "linked", NUMBER),
    TL_COLUMN("doubts", "in doubt", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("blocked", "blocked", NUMBER),
    TL_COLUMN("documents", "PDFs", NUMBER),
    TL_COLUMN_END};
const struct tl_shape tl_poll_shape = {
    "connect.poll",
    "What was read from the books",
    {{.key = "connections", .list = true, .empty = "No books are connected.", .columns = columns},
     {.key = "totals", .title = "Open in all", .list = true, .columns = tl_balance_total_columns},
     {.key = "differences",
      .title = "Differences",
      .empty = "None.",
      .list = true,
      .columns = tl_balance_difference_columns},
     {.key = "feeds", .title = "Bank feeds", .list = true, .columns = tl_bank_feed_columns}}};

enum { CONNECTIONS, TOTALS, DIFFERENCES, FEEDS, SECTIONS };

/* The caller gets the names of the connections to books, or with `feeds` of all. */
static enum tl_status names_of(struct tl_workspace *ws, bool feeds, struct tl_json **out,
                               struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_json *all = status == TL_OK ? tl_connection_names(records, TL_SLOT_SETTINGS) : NULL;

    *out = tl_json_array();
    TL_EACH_ITEM (item, all) {
        const char *name = tl_json_chars(item);
        struct tl_json *settings = tl_connection_slot_read(records, name, TL_SLOT_SETTINGS);

        if (tl_connector_named(tl_json_get_str(settings, "vendor")) != NULL ||
            (feeds && tl_connection_is_feed(settings)))
            tl_json_add(*out, tl_json_str(name));
        tl_json_free(settings);
    }
    tl_json_free(all);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

static enum tl_status books_poll(struct tl_workspace *ws, const struct tl_poll_request *request,
                                 struct tl_json *const section[SECTIONS], struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    struct tl_json *row = NULL;
    enum tl_status status = tl_connection_open(connection, ws, request->name, why);

    if (status == TL_OK) {
        status = tl_poll_one(connection, request, NULL, &row, why);
        tl_json_add(section[CONNECTIONS], row);
    }
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        const enum tl_status shown =
            tl_balance_show(connection, section[TOTALS], section[DIFFERENCES], why);

        status = shown != TL_OK ? shown : status;
    } else if (row != NULL) {
        status = tl_why_wrap(why, status, "connection '%s'", request->name);
    }
    tl_connection_close(connection);
    tl_mem_free(connection);
    return status;
}

static enum tl_status one_poll(struct tl_workspace *ws, const struct tl_poll_request *request,
                               struct tl_json *const section[SECTIONS], struct tl_why *why)
{
    return tl_bank_feed_exists(ws, request->name)
               ? tl_bank_feed_poll(ws, request->name, request->full, section[FEEDS], why)
               : books_poll(ws, request, section, why);
}

/* One that fails does not keep the others from being read. */
static enum tl_status all_poll(struct tl_workspace *ws, struct tl_poll_request request,
                               struct tl_json *const section[SECTIONS], struct tl_why *why)
{
    struct tl_json *names;
    enum tl_status verdict =
        names_of(ws, !request.allow_closing && !request.allow_protected, &names, why);

    if (verdict == TL_OK && tl_json_count(names) > 1 &&
        (request.allow_closing || request.allow_protected))
        verdict = tl_why_field(why, TL_ERR_USAGE, "name", "name the connection that this allows");
    for (size_t i = 0, count = verdict == TL_OK ? tl_json_count(names) : 0; i < count; i++) {
        struct tl_why cause = {0};
        enum tl_status status;

        request.name = tl_json_chars(tl_json_at(names, i));
        status = one_poll(ws, &request, section, &cause);
        if (status != TL_OK && (verdict == TL_OK || verdict == TL_ERR_PARTIAL)) {
            verdict = status;
            *why = cause;
        }
    }
    tl_json_free(names);
    return verdict;
}

enum tl_status tl_connect_poll(struct tl_workspace *ws, const struct tl_poll_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *const section[SECTIONS] = {tl_json_array(), tl_json_array(), tl_json_array(),
                                               tl_json_array()};
    const enum tl_status verdict = request->name != NULL ? one_poll(ws, request, section, why)
                                                         : all_poll(ws, *request, section, why);
    enum tl_status status;

    if (verdict != TL_OK && verdict != TL_ERR_PARTIAL) {
        for (size_t i = 0; i < SECTIONS; i++)
            tl_json_free(section[i]);
        return verdict;
    }
    *why = (struct tl_why){0};
    status = tl_emit(sink, &tl_poll_shape, section, why);
    return status != TL_OK ? status : verdict;
}

/* ---- before a demand or a placement ---- */

/* The caller gets the ids of the connection's open invoices among the cases. */
static struct tl_json *invoices_of(const struct tl_mirror *mirror, const struct tl_json *cases,
                                   int64_t fresh_s)
{
    struct tl_json *ids = tl_json_array();

    TL_EACH_ITEM (item, cases) {
        struct tl_mirror_row row;
        struct tl_id id;

        if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_chars(item)) ||
            !tl_mirror_of_case(mirror, &id, &row))
            continue;
        if (row.record.kind == TL_BOOKS_INVOICE && (row.dirty || tl_mirror_open(&row.record) > 0) &&
            tl_json_get_int(row.notes, "checked_s") < fresh_s)
            tl_json_add(ids, tl_json_str(row.record.id));
        tl_mirror_row_free(&row);
    }
    return ids;
}

static enum tl_status one_recheck(struct tl_connection *connection, const struct tl_json *cases,
                                  int64_t fresh_s, struct tl_why *why)
{
    struct tl_json *reading =
        tl_connection_slot_read(connection->records, connection->name, TL_SLOT_READING);
    struct tl_json *ids =
        reading != NULL ? invoices_of(&(struct tl_mirror){connection->records, connection->name},
                                      cases, fresh_s)
                        : NULL;
    /* The routine asks with each pass, so after a failure it waits for the next poll. */
    const bool is_on_hold =
        tl_books_reading_must_wait(reading) ||
        (fresh_s != INT64_MAX && tl_json_get_str(reading, "problem")[0] != '\0');
    struct tl_json *row = NULL;
    enum tl_status status = TL_OK;

    if (tl_json_count(ids) > 0 && is_on_hold)
        status = tl_why_set(why, TL_ERR_UNREACHABLE, "%s", tl_books_reading_advice(reading));
    else if (tl_json_count(ids) > 0)
        status = tl_poll_one(connection, &(struct tl_poll_request){.name = connection->name}, ids,
                             &row, why);
    tl_json_free(row);
    tl_json_free(ids);
    tl_json_free(reading);
    return status == TL_ERR_PARTIAL ? TL_OK : status;
}

static enum tl_status cases_find(struct tl_workspace *ws, const char *target, struct tl_json *cases,
                                 struct tl_why *why)
{
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_book(ws, &book, why);
    struct tl_why unknown = {0}; /* the placement says so itself */
    struct tl_id id;

    if (status != TL_OK)
        return status;
    if (target == NULL) {
        TL_EACH_ROW (row, book->db, "SELECT DISTINCT case_id FROM work_today WHERE kind = 'demand'",
                     NULL, 0)
            tl_json_add(cases, tl_json_text(row->cell[0].bytes));
        return tl_casebook_status(book, why);
    }
    if (tl_workspace_case(ws, &(struct tl_case_name){.name = target}, &id, &unknown) == TL_OK)
        tl_json_add(cases, tl_json_hex(tl_bytes(id.b, TL_ID_BYTES)));
    TL_EACH_ROW (row, book->db, "SELECT case_id FROM name WHERE customer = ?", TL_VALUES(target))
        tl_json_add(cases, tl_json_text(row->cell[0].bytes));
    return tl_casebook_status(book, why);
}

enum tl_status tl_connect_recheck(struct tl_workspace *ws, const char *target, struct tl_why *why)
{
    struct tl_json *cases = tl_json_array();
    struct tl_json *names;
    enum tl_status status = names_of(ws, false, &names, why);

    if (status == TL_OK && tl_json_count(names) > 0)
        status = cases_find(ws, target, cases, why);
    for (size_t i = 0; i < tl_json_count(names) && tl_json_count(cases) > 0 && status == TL_OK;
         i++) {
        struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
        const char *name = tl_json_chars(tl_json_at(names, i));

        status = tl_connection_open(connection, ws, name, why);
        if (status == TL_OK)
            status = one_recheck(connection, cases,
                                 target != NULL ? INT64_MAX : tl_now_s() - RECHECK_S, why);
        status =
            tl_why_wrap(why, status,
                        "an invoice must be read again before a demand or a placement, and the "
                        "connection '%s' cannot do that",
                        name);
        tl_connection_close(connection);
        tl_mem_free(connection);
    }
    tl_json_free(cases);
    tl_json_free(names);
    return status;
}
