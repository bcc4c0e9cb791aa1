/* Finds the debts that have no record yet, or that are behind theirs. */
#include "copies.h"

#include "base/mem.h"
#include "base/tell.h"
#include "tables/stored_numbers.h"
#include "workspace/follow.h"

#define LABELS_A_STEP 8192u
#define LEAVES_MAX    20000 /* more take longer than a look at every debt that is behind */
#define COPIES_A_STEP 16384u

/* The rows of customer_filed. */
enum cursor { LABEL_PLACE = 1, NEXT_LEAF = 2 };

static int64_t cursor_of(struct tl_records *records, enum cursor which)
{
    return tl_db_number(records->db, "SELECT place FROM customer_filed WHERE id = ?",
                        TL_VALUES(which), 0);
}

static void cursor_set(struct tl_records *records, enum cursor which, int64_t place)
{
    tl_db_put(records->db,
              "INSERT INTO customer_filed VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET place ="
              " excluded.place",
              TL_VALUES(which, place));
}

/* ---- filing debts under their customers ---- */

struct catch_up_filer {
    struct tl_records *records;
    size_t count;
    int64_t place;
};

static bool file_label(struct catch_up_filer *f, const struct tl_label *label)
{
    const struct tl_customer_id customer = tl_customer_id_of_label(f->records, label);
    const struct tl_customer_id was = tl_customer_copy_of(f->records, &label->case_id).customer;

    if (!label->erased && strcmp(was.text, customer.text) != 0) {
        tl_customer_copy_put(f->records, &(struct tl_customer_copy){
                                             label->case_id, customer, TL_COPY_UNREAD, -1, 0, {0}});
        tl_customer_record_erase_unused(f->records, &was);
    }
    f->place = label->place;
    return ++f->count < LABELS_A_STEP;
}

static enum tl_status file_some(struct tl_records *records, bool *more, struct tl_why *why)
{
    struct catch_up_filer f = {.records = records};

    *more = false;
    if (cursor_of(records, LABEL_PLACE) >= tl_labels_last(records))
        return tl_db_status(records->db, why);
    tl_db_begin(records->db);
    f.place = cursor_of(records, LABEL_PLACE);
    TL_LABELS_AFTER (label, records, f.place)
        if (!file_label(&f, label))
            break;
    cursor_set(records, LABEL_PLACE, f.place);
    *more = f.count == LABELS_A_STEP;
    return tl_records_commit(records->db, why);
}

static void take_id(struct tl_case_ids *ids, const struct tl_db_row *row)
{
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        tl_case_ids_add(ids, &id);
}

/* ---- debts that are behind ---- */

struct behind {
    const struct tl_customer_work *w;
    struct tl_case_ids open;
};

static void take_if_open(struct behind *b, const struct tl_db_row *row)
{
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")) && tl_debt_standing_of(b->w, &id).open)
        tl_case_ids_add(&b->open, &id);
}

#define BEHIND "SELECT case_id FROM customer_debt WHERE behind = 1 AND state < " SQL_COPY_APART

static void find_behind(struct behind *b, bool all)
{
    const int64_t from = cursor_of(b->w->records, NEXT_LEAF);
    const int64_t next = (int64_t)b->w->book->next;

    if (all || from == 0 || from > next || next - from > LEAVES_MAX) {
        TL_EACH_ROW (row, b->w->records->db, BEHIND " ORDER BY customer", NULL, 0)
            take_if_open(b, row);
    } else if (from < next) {
        TL_EACH_ROW (
            row, b->w->book->db,
            "SELECT DISTINCT case_id || '' FROM leaf WHERE leaf >= ? AND case_id || '' <> ''",
            TL_VALUES(from))
            TL_FEW_ROWS (found, b->w->records->db, BEHIND " AND case_id = ?", row->cell, 1)
                take_if_open(b, found);
    }
}

static void add_copy(struct tl_customer_copier *c, const struct tl_id *id)
{
    const struct tl_customer_copy copy = tl_customer_copy_of(c->work->records, id);
    struct tl_customer_draft draft;

    if (copy.state != TL_COPY_KNOWN && copy.state != TL_COPY_UNTRUSTED)
        return;
    tl_draft_open(&draft, c->work->records, &copy.customer);
    if (draft.record.stored && copy.revision < draft.record.revision)
        tl_customer_copying_add(c, &draft, &copy, 0);
    tl_draft_fini(&draft);
}

static enum tl_status bring_up(const struct tl_customer_work *w, bool all, struct tl_why *why)
{
    struct tl_customer_copier copying = {.work = w};
    struct behind b = {.w = w};
    enum tl_status status;

    find_behind(&b, all);
    status = tl_customer_read_back(w, &b.open, why);
    for (size_t i = 0; i < b.open.count && status == TL_OK; i++) {
        add_copy(&copying, &b.open.at[i]);
        if (copying.count == COPIES_A_STEP || i + 1u == b.open.count)
            status = tl_customer_copying_send(&copying, why);
    }
    tl_mem_free(b.open.at);
    if (status == TL_OK)
        status = tl_db_status(w->book->db, why);
    if (status == TL_OK && cursor_of(w->records, NEXT_LEAF) != (int64_t)w->book->next)
        cursor_set(w->records, NEXT_LEAF, (int64_t)w->book->next);
    return status == TL_OK ? tl_db_status(w->records->db, why) : status;
}

/* ---- the whole ---- */

static bool may_write(struct tl_workspace *ws)
{
    return tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT);
}

enum tl_status tl_customers_catch_up(struct tl_workspace *ws, size_t limit, bool *more,
                                     struct tl_why *why)
{
    struct tl_customer_work w;
    struct tl_case_ids unread = {0};
    enum tl_status status = tl_customer_work_open(&w, ws, why);

    *more = false;
    if (status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_VAULT))
        return tl_why_set(why, TL_ERR_DENIED, "records of customers need the vault right");
    if (status == TL_OK)
        status = file_some(w.records, more, why);
    if (status != TL_OK || *more)
        return status;
    TL_EACH_ROW (row, w.records->db,
                 "SELECT case_id FROM customer_debt WHERE state = " SQL_COPY_UNREAD
                 " AND customer IN (SELECT DISTINCT"
                 " customer FROM customer_debt WHERE state = " SQL_COPY_UNREAD
                 " ORDER BY customer LIMIT ?)",
                 TL_VALUES((int64_t)limit))
        take_id(&unread, row);
    status = tl_customer_read_back(&w, &unread, why);
    for (size_t i = 0; i < unread.count && status == TL_OK && !*more; i++)
        *more = tl_customer_copy_of(w.records, &unread.at[i]).state != TL_COPY_UNREAD;
    tl_mem_free(unread.at);
    return status == TL_OK && !*more && may_write(ws) ? bring_up(&w, false, why) : status;
}

/* While no record has changed, every debt has what it should. */
static bool has_changes(struct tl_workspace *ws)
{
    struct tl_records *records;

    return tl_workspace_connect(ws, &(struct tl_why){0}) == TL_OK && may_write(ws) &&
           tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK &&
           tl_db_number(records->db,
                        "SELECT 1 FROM customer_debt WHERE behind = 1 UNION ALL SELECT 1 FROM"
                        " customer_debt WHERE state = " SQL_COPY_UNREAD " AND seen > 0"
                        " UNION ALL SELECT 1 FROM customer_record WHERE revision > 0 LIMIT 1",
                        NULL, 0, 0) != 0;
}

static void warn_of(struct tl_workspace *ws, enum tl_status status, const struct tl_why *why)
{
    if (status == TL_OK)
        return;
    tl_warn(tl_workspace_listener(ws), NULL,
            "some debts may still have their customer's old details: %s", why->text);
    if (ws->records.db != NULL)
        tl_db_reset(ws->records.db);
}

void tl_customers_follow_reopened(struct tl_workspace *ws)
{
    struct tl_customer_work w;
    struct tl_why why = {0};
    enum tl_status status;

    if (!has_changes(ws))
        return;
    status = tl_customer_work_open(&w, ws, &why);
    warn_of(ws, status == TL_OK ? bring_up(&w, false, &why) : status, &why);
}

void tl_customers_refresh(struct tl_workspace *ws)
{
    struct tl_customer_work w;
    struct tl_case_ids unread = {0};
    struct tl_why why = {0};
    enum tl_status status;

    if (!has_changes(ws))
        return;
    status = tl_customer_work_open(&w, ws, &why);
    for (bool more = true; more && status == TL_OK;)
        status = file_some(w.records, &more, &why);
    if (status == TL_OK)
        TL_EACH_ROW (row, w.records->db,
                     "SELECT d.case_id FROM customer_debt d JOIN customer_record r ON r.id ="
                     " d.customer WHERE d.state = " SQL_COPY_UNREAD
                     " AND (r.revision > 0 OR d.seen > 0)",
                     NULL, 0)
            take_id(&unread, row);
    if (status == TL_OK)
        status = tl_customer_read_back(&w, &unread, &why);
    tl_mem_free(unread.at);
    warn_of(ws, status == TL_OK ? bring_up(&w, true, &why) : status, &why);
}
