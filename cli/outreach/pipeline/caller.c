/* Finds one person's callbacks and customers, and lists them as a queue. */
#include "callback.h"

#include "due.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "records/customers.h"
#include "reporting/table.h"
#include "reporting/wrong_number.h"
#include "result/emit.h"

#include "tl/calls.h"

static bool is_on_staff(struct tl_records *records, int64_t staff)
{
    return staff != 0 &&
           tl_db_number(records->db, "SELECT 1 FROM staff WHERE id = ? AND removed_s = 0",
                        TL_VALUES(staff), 0) != 0;
}

enum tl_status tl_caller_find(struct tl_workspace *ws, const char *login, int64_t *staff,
                              struct tl_why *why)
{
    struct tl_db *db = ws->records.db;

    *staff = 0;
    if (login == NULL)
        *staff =
            tl_db_number(db, "SELECT id FROM staff WHERE removed_s = 0 AND public_key = ?",
                         TL_VALUES(tl_cell_blob(tl_bytes(ws->key.pub.b, sizeof ws->key.pub.b))), 0);
    else if (tl_utf8_ok(tl_bytes_str(login)))
        *staff = tl_db_number(
            db,
            "SELECT id FROM staff WHERE removed_s = 0 AND (lower(login) = lower(?) OR seat = ?)",
            TL_VALUES(login, login), 0);
    if (tl_db_status(db, NULL) == TL_OK && login != NULL && *staff == 0)
        return tl_why_field(why, TL_ERR_USAGE, "staff", "nobody on the staff has that login");
    return tl_db_status(db, why);
}

int64_t tl_caller_in_charge(struct tl_records *records, const struct tl_id *case_id)
{
    const struct tl_customer_id customer = tl_customer_id_of_case(records, case_id);
    const int64_t staff = tl_customer_care(records, &customer).staff;

    return is_on_staff(records, staff) ? staff : 0;
}

struct tl_json *tl_caller_cases(struct tl_records *records, int64_t staff)
{
    struct tl_json *cases = tl_json_object();

    if (staff != 0)
        TL_EACH_ROW (row, records->db,
                     "SELECT d.case_id FROM customer_record r CROSS JOIN customer_debt d WHERE"
                     " r.staff = ? AND r.staff <> 0 AND d.customer = r.id ORDER BY d.case_id",
                     TL_VALUES(staff)) {
            char hex[TL_ID_TEXT_BYTES];

            TL_ROW_COPY(hex, row, "case_id");
            tl_json_set_int(cases, hex, 1);
        }
    return cases;
}

struct tl_stored_callbacks tl_caller_callbacks(struct tl_records *records, struct tl_casebook *book,
                                               int64_t staff, int64_t until_s)
{
    struct tl_stored_callbacks all = tl_callbacks_until(records, until_s);
    const int64_t missed_s = tl_now_s() - TL_CALLBACK_OWN_S;
    size_t kept = 0;

    for (size_t i = 0; i < all.count; i++) {
        const struct tl_stored_callback *one = &all.item[i];

        if ((one->staff == staff || one->at_s < missed_s || !is_on_staff(records, one->staff)) &&
            tl_db_number(book->db, TL_CALLBACK_IS_LIVE, TL_VALUES(TL_ID_TEXT(&one->case_id)), 0) !=
                0)
            all.item[kept++] = *one;
    }
    all.count = kept;
    return all;
}

/* ---- the list ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("kind", "what", WORD),
    TL_COLUMN("at", "callback", TIME),
    TL_COLUMN("due", "due", FLAG),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN_END};
const struct tl_shape tl_call_queue_shape = {
    "queue",
    "Queue",
    {{.list = true, .columns = columns, .empty = "No callback is set, and no call is due."}}};

struct caller_lister {
    struct tl_casebook *book;
    struct tl_json *rows;
    struct tl_json *listed; /* by case */
};

static struct tl_json *row_of(const struct tl_due *due, const char *kind, bool is_due)
{
    return TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(due->case_id.b, TL_ID_BYTES))),
                     TL_STR("number", due->number), TL_STR("kind", kind), TL_BOOL("due", is_due),
                     TL_INT("currency", due->currency), TL_INT("owed_minor", due->sums.owed_minor));
}

static void add_callback(struct caller_lister *l, const struct tl_stored_callback *callback)
{
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due = tl_due_add_case(&list, l->book, &callback->case_id);
    char at[TL_MOMENT_TEXT];

    if (due != NULL) {
        struct tl_json *row = row_of(due, "callback", callback->at_s <= tl_now_s());

        tl_moment_text(at, callback->at_s, callback->offset_min);
        tl_json_set_str(row, "at", at);
        tl_json_set_int(l->listed, tl_json_get_str(row, "case"), 1);
        tl_json_add(l->rows, row);
    }
    tl_due_free(&list);
}

static void add_call(struct caller_lister *l, const char *hex)
{
    struct tl_due_list list = {.outlook = NULL};
    struct tl_id id;

    if (tl_json_count(l->rows) >= TL_CALL_QUEUE_ROWS || tl_json_get(l->listed, hex) != NULL ||
        !tl_unhex(id.b, TL_ID_BYTES, hex))
        return;
    tl_json_set_int(l->listed, hex, 1);
    TL_CASE_OF (c, l->book, hex)
        if (tl_has_wrong_number(c))
            return;
    tl_due_load_case(&list, l->book, TL_WAY_CALLS, UINT32_MAX, &id);
    if (list.count > 0)
        tl_json_add(l->rows, row_of(&list.item[0], "call", true));
    tl_due_free(&list);
}

enum tl_status tl_call_queue(struct tl_workspace *ws, const struct tl_call_queue_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct caller_lister l = {.rows = NULL};
    struct tl_stored_callbacks callbacks;
    struct tl_records *records;
    struct tl_json *cases;
    int64_t staff = 0;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status == TL_OK)
        status = tl_caller_find(ws, request->staff, &staff, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &l.book, why);
    if (status != TL_OK)
        return status;
    l.rows = tl_json_array();
    l.listed = tl_json_object();
    callbacks = tl_caller_callbacks(records, l.book, staff,
                                    request->due_callbacks ? tl_now_s() : INT64_MAX);
    for (size_t i = 0; i < callbacks.count && i < TL_CALL_QUEUE_ROWS; i++)
        add_callback(&l, &callbacks.item[i]);
    cases = tl_caller_cases(records, request->due_callbacks ? 0 : staff);
    TL_EACH_ITEM (id, request->order)
        if (tl_json_get(cases, tl_json_chars(id)) != NULL)
            add_call(&l, tl_json_chars(id));
    TL_EACH_MEMBER (member, cases) /* those that fell due since the order was made */
        add_call(&l, member.key);
    status = tl_db_status(records->db, why);
    if (status == TL_OK)
        status = tl_db_status(l.book->db, why);
    if (status == TL_OK)
        status =
            tl_emit(sink, &tl_call_queue_shape, (struct tl_json *[]){tl_json_keep(l.rows)}, why);
    tl_mem_free(callbacks.item);
    tl_json_free(cases);
    tl_json_free(l.listed);
    tl_json_free(l.rows);
    return status;
}
