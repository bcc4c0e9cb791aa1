/* Reads a payer's cases and stored rows, and aims the ledger at their estimate. */
#include "payer_books.h"

#include "list_moves.h"
#include "private.h"

#include "base/mem.h"
#include "records/labels.h"
#include "records/run_states.h"
#include "reporting/table.h"

#define ROWS_OF_CASE                                                                               \
    "SELECT l.* FROM list_row l JOIN run ON run.number = l.run WHERE l.case_id = ? "               \
    "AND " TL_RUN_STANDS " ORDER BY "

struct books_loader {
    struct tl_payer_books *books;
    struct tl_reading_row *row;
    size_t rows;
    size_t row_cap;
    struct tl_case_rows of_case;
    size_t stated_cap;
};

/* ---- the newest list ---- */

static enum tl_habit habit_of(const struct tl_payer_books *b, enum tl_books_ask kind)
{
    return (enum tl_habit)tl_db_number(b->records->db,
                                       "SELECT habit FROM list_habit WHERE source = ? AND kind = ?",
                                       TL_VALUES(b->source, kind), TL_HABIT_UNKNOWN);
}

/* False: the source has none. */
static bool list_find(struct tl_payer_books *b)
{
    TL_FIRST_ROW (
        row, b->records->db,
        "SELECT r.number, r.list_on, s.lag_days, s.with_credits FROM run r JOIN"
        " list_source s ON s.source = r.source WHERE r.source = ? AND r.kind = 'reconcile'"
        " AND " TL_RUN_STANDS " ORDER BY r.list_on DESC, r.number DESC LIMIT 1",
        TL_VALUES(b->source))
        b->list = (struct tl_stated_list){b->source, tl_row_int(row, "number"),
                                          .list_on = (int32_t)tl_row_int(row, "list_on"),
                                          (int32_t)tl_row_int(row, "lag_days"),
                                          .with_credits = tl_row_int(row, "with_credits") != 0};
    return b->list.run != 0;
}

/* ---- the cases ---- */

static void cases_find(struct tl_payer_books *b, const struct tl_id *case_id)
{
    struct tl_json *customers = tl_payer_customers(b->records, b->book, case_id);

    TL_APPEND(b->item, b->count, b->cap, (struct tl_books_case){.case_id = *case_id});
    TL_EACH_ITEM (customer, customers)
        TL_FEW_ROWS (
            row, b->book->db,
            "SELECT c.case_id FROM case_now o CROSS JOIN name n CROSS JOIN case_now c WHERE"
            " o.case_id = ? AND n.customer = ? AND c.case_id ="
            " n.case_id AND c.owner = o.owner AND c.currency = o.currency",
            TL_VALUES(TL_ID_TEXT(case_id), tl_json_chars(customer)))
            if (!tl_cell_to_case(&TL_APPENDED(b->item, b->count, b->cap)->case_id, &row->cell[0]) ||
                tl_db_number(b->records->db, "SELECT 1 FROM label WHERE case_id = ? AND source = ?",
                             TL_VALUES(row->cell[0], b->source), 0) == 0)
                b->count--;
    tl_json_free(customers);
    for (size_t i = 0; i < b->list.rows; i++)
        TL_APPEND(b->item, b->count, b->cap,
                  (struct tl_books_case){.case_id = b->list.row[i].case_id});
    TL_SORT(b->item, b->count, tl_id_order);
}

static const struct tl_stated_row *stated_of(const struct tl_payer_books *b, const struct tl_id *id)
{
    return b->list.rows > 0 ? TL_FIND(b->list.row, b->list.rows, tl_id_order, id) : NULL;
}

/* Of one day's rows, the last counts. */
static void row_add(struct books_loader *l, struct tl_case_row stated, int64_t open_minor,
                    bool explained)
{
    const struct tl_reading_row row = {l->books->reading.accounts, stated.on, open_minor,
                                       stated.next_leaf, explained};

    if (l->of_case.count > 0 && l->row[l->rows - 1u].on == stated.on)
        l->rows--;
    TL_APPEND(l->row, l->rows, l->row_cap, row);
    TL_APPEND(l->of_case.item, l->of_case.count, l->stated_cap, stated);
}

static void rows_load(struct books_loader *l, const struct tl_id *id, struct tl_reading_account *a)
{
    const struct tl_payer_books *b = l->books;
    const struct tl_stated_row *stated = stated_of(b, id);
    bool anew = true;

    l->of_case.count = 0;
    l->of_case.is_polled = stated != NULL && b->list.live;
    TL_FEW_ROWS (row, b->records->db, ROWS_OF_CASE "l.list_on, l.leaf, l.run",
                 TL_VALUES(TL_ID_TEXT(id))) {
        row_add(l,
                (struct tl_case_row){(int32_t)tl_row_int(row, "list_on"), tl_row_int(row, "leaf"),
                                     (int32_t)tl_row_int(row, "settled_on"),
                                     tl_row_int(row, "live") != 0},
                tl_row_int(row, "open_minor"), tl_row_int(row, "explained") != 0);
        a->is_memo = a->is_memo || tl_row_int(row, "memo") != 0;
        a->books_minor = tl_row_int(row, "open_minor");
        anew = tl_row_int(row, "restores") != b->list.restores;
    }
    if (stated == NULL)
        return;
    a->is_memo = a->is_memo || stated->is_memo;
    row_add(l,
            (struct tl_case_row){b->list.list_on, (int64_t)b->book->next,
                                 anew ? stated->settled_on : TL_DATE_NONE, b->list.live},
            stated->open_minor, stated->explained);
}

static bool is_edited(const struct tl_case *c, int64_t stated_minor)
{
    struct tl_list rows = c->list_rows;
    struct tl_list_row row;
    bool forced = c->list_base_on != TL_DATE_NONE;

    while (tl_list_next(&rows, &tl_list_row_record, &row))
        forced = forced || row.complete_on != TL_DATE_NONE;
    return forced || tl_listing_sums(c).listed_minor != stated_minor;
}

/* A case without a stored row counts only if it is credit that no list has had.  The others have
 * yet to be on a list, or were last on one before rows were stored. */
static bool case_load(struct books_loader *l, struct tl_books_case *item,
                      struct tl_reading_account *a, const struct tl_case *c)
{
    const struct tl_listing_sums sums = tl_listing_sums(c);

    *a = (struct tl_reading_account){.opened_on = c->opened_on,
                                     .is_credit = c->principal_charged_minor == 0,
                                     .ended = !tl_listing_follows(c),
                                     .keeps = !tl_listing_follows(c) || sums.own_minor > 0,
                                     .voided = c->stage == TL_STAGE_CANCELLED,
                                     .left_minor = tl_case_net(c),
                                     .books_minor = sums.listed_minor};
    rows_load(l, &c->id, a);
    if (l->of_case.count == 0 && (!a->is_credit || sums.listed_on != TL_DATE_NONE))
        return false;
    item->net_minor = tl_case_net(c);
    item->ledger_minor = sums.listed_minor + sums.ahead_minor;
    item->edited = is_edited(c, a->books_minor);
    tl_list_moves_load(l->books, c, &l->of_case, a);
    return true;
}

static bool account_load(struct books_loader *l, struct tl_books_case *item,
                         struct tl_reading_account *a)
{
    const struct tl_stated_row *stated = stated_of(l->books, &item->case_id);

    if (stated != NULL && stated->is_new) {
        *a = (struct tl_reading_account){stated->billed_minor, stated->opened_on,
                                         .is_credit = stated->billed_minor == 0};
        rows_load(l, &item->case_id, a);
        return true;
    }
    TL_CASE_OF (c, l->books->book, TL_ID_TEXT(&item->case_id))
        return !c->undone && c->stage != TL_STAGE_SOLD && case_load(l, item, a, c);
    return false;
}

static bool has_moves(const struct tl_payer_books *b)
{
    for (size_t i = 0; i < b->count; i++)
        TL_CASE_OF (c, b->book, TL_ID_TEXT(&b->item[i].case_id))
            if (tl_case_has_moves(c))
                return true;
    return false;
}

TL_ORDER(by_day, struct tl_reading_row, TL_ASC(on), TL_ASC(account));

/* Cases have random ids, and no result may depend on their order. */
struct ranked_case {
    struct tl_books_case item;
    int64_t opened_leaf;
    const struct tl_stated_row *stated;
};
TL_ORDER(by_age, struct ranked_case, TL_ASC(opened_leaf),
         a->stated != NULL && b->stated != NULL ? TL_ASC(stated->line) : 0);

static void accounts_load(struct tl_payer_books *b)
{
    struct books_loader l = {.books = b};
    struct tl_reading *r = &b->reading;
    struct ranked_case *ranked = tl_mem_new(b->count, sizeof *ranked);
    size_t count = 0;

    for (size_t i = 0; i < b->count; i++) {
        const struct tl_id id = b->item[i].case_id;
        const struct tl_stated_row *stated = stated_of(b, &id);

        if (i > 0 && tl_id_order(&id, &b->item[i - 1u].case_id) == 0)
            continue;
        ranked[count] = (struct ranked_case){{.case_id = id}, INT64_MAX, stated};
        if (stated == NULL || !stated->is_new)
            TL_CASE_OF (c, b->book, TL_ID_TEXT(&id))
                ranked[count].opened_leaf = (int64_t)c->opened_leaf;
        count++;
    }
    TL_SORT(ranked, count, by_age);
    r->account = tl_mem_new(count, sizeof *r->account);
    for (size_t i = 0; i < count; i++) {
        b->item[r->accounts] = ranked[i].item;
        if (account_load(&l, &b->item[r->accounts], &r->account[r->accounts]))
            tl_json_set_int(b->places, TL_ID_TEXT(&ranked[i].item.case_id), (int64_t)r->accounts++);
    }
    TL_SORT(l.row, l.rows, by_day);
    r->row = l.row;
    r->rows = l.rows;
    tl_mem_free(l.of_case.item);
    tl_mem_free(ranked);
}

/* Until the lists have rows for credit, the contract keeps an overpayment apart from the rows.  If
 * that payment has come back, the estimate must make up for what was kept. */
static void returned_excess_drop(struct tl_payer_books *b, size_t place)
{
    const struct tl_reading *r = &b->reading;
    const int64_t own = b->item[place].net_minor - b->item[place].ledger_minor;
    int64_t returned = 0;

    if (own >= 0 || !r->with_credits)
        return;
    for (const struct tl_reading_move *m = r->move; m < r->move + r->moves; m++) {
        if (m->account == place && m->kind >= TL_MOVE_REDUCTION && m->minor < 0)
            return;
        returned += m->account == place && m->name != 0 ? tl_greater(m->minor, 0) : 0;
    }
    r->account[place].figure_minor +=
        returned > r->account[place].billed_minor
            ? tl_lesser(-own, returned - r->account[place].billed_minor)
            : 0;
}

struct tl_payer_books *tl_payer_books_read(struct tl_records *records, struct tl_casebook *book,
                                           const struct tl_id *case_id,
                                           const struct tl_stated_list *list)
{
    struct tl_payer_books *b = tl_mem_new(1, sizeof *b);
    struct tl_reading *r = &b->reading;

    *b = (struct tl_payer_books){.records = records, .book = book, .places = tl_json_object()};
    if (list != NULL) {
        b->list = *list;
        b->source = tl_mem_copy(list->source, strlen(list->source));
    } else if (tl_db_any(records->db, "list_row")) {
        TL_LABEL_OF (label, records, case_id)
            b->source = tl_mem_copy((const char *)label->source.ptr, label->source.len);
    }
    if (list == NULL && (b->source == NULL || !list_find(b)))
        return b;
    cases_find(b, case_id);
    if (!has_moves(b))
        return b;
    *r = (struct tl_reading){.list_on = b->list.list_on,
                             .with_credits = b->list.with_credits,
                             .commission = habit_of(b, TL_ASK_COMMISSION),
                             .income = habit_of(b, TL_ASK_INCOME)};
    accounts_load(b);
    tl_reading_work_out(r);
    for (size_t i = 0; i < r->accounts; i++)
        returned_excess_drop(b, i);
    return b;
}

void tl_payer_books_free(struct tl_payer_books *books)
{
    if (books == NULL)
        return;
    tl_mem_free(books->source);
    tl_mem_free(books->item);
    tl_mem_free(books->reading.account);
    tl_mem_free(books->reading.row);
    tl_mem_free(books->reading.move);
    tl_json_free(books->places);
    tl_mem_free(books);
}

size_t tl_payer_books_find(const struct tl_payer_books *books, const struct tl_id *case_id)
{
    const int64_t place = tl_json_get_int_or(books->places, TL_ID_TEXT(case_id), -1);

    return place >= 0 ? (size_t)place : TL_READING_NOWHERE;
}

/* ---- the ledger's figure ---- */

/* The contract reads an ordinary case as well by itself, and knows more of its own charges. */
bool tl_payer_books_decide(const struct tl_payer_books *books, size_t place)
{
    const struct tl_reading_account *a = &books->reading.account[place];

    return !a->ended && (a->special || books->item[place].edited);
}

int64_t tl_payer_books_gap(const struct tl_payer_books *books, size_t place)
{
    return tl_payer_books_decide(books, place)
               ? books->reading.account[place].figure_minor - books->item[place].ledger_minor
               : 0;
}

static int64_t miss_of(const struct tl_listing_plan *plan, const struct tl_reading_account *a)
{
    return a->figure_minor - plan->after.listed_minor - plan->after.ahead_minor;
}

/* The row stays as stated if some day of completeness makes the contract read it so.  Otherwise it
 * also gets the movements that the books lack. */
struct tl_listing_plan tl_books_aim(const struct tl_case *c, int32_t on, struct tl_body_listed row,
                                    const struct tl_reading_account *estimate)
{
    const int64_t stated = row.open_minor + estimate->shift_minor + estimate->kept_minor;
    int64_t caught_up = estimate->figure_minor;
    struct tl_listing_plan plan = {.what = TL_LISTING_SAME};
    struct tl_listing listing;

    tl_listing_read(&listing, c);
    for (uint32_t i = 0; i < listing.movements; i++)
        caught_up -= listing.movement[i].on > on ? listing.movement[i].amount_minor : 0;
    row.with_credits = row.with_credits || estimate->moved;
    for (int edited = 0; edited <= 1; edited++)
        for (uint32_t sure = 0; sure <= listing.movements; sure++) {
            row.complete_on = sure > 0 ? listing.movement[sure - 1u].on : TL_DATE_NONE;
            if (row.complete_on > on)
                break;
            row.open_minor = edited ? caught_up : stated;
            plan = tl_listing_plan(c, on, row);
            if (plan.what > TL_LISTING_SEND || miss_of(&plan, estimate) == 0)
                return plan;
        }
    row.complete_on = on;
    row.open_minor += miss_of(&plan, estimate);
    return tl_listing_plan(c, on, row);
}

/* ---- storing ---- */

void tl_stated_row_keep(struct tl_records *records, const struct tl_stated_list *list,
                        uint64_t next_leaf, const struct tl_stated_row *row)
{
    int32_t settled_on = row->settled_on;

    TL_FIRST_ROW (last, records->db, ROWS_OF_CASE "l.list_on DESC, l.leaf DESC, l.run DESC LIMIT 1",
                  TL_VALUES(TL_ID_TEXT(&row->case_id))) {
        if (tl_row_int(last, "restores") != list->restores)
            break;
        if (tl_row_int(last, "open_minor") == row->open_minor &&
            (tl_row_int(last, "live") != 0) == list->live)
            return;
        settled_on = TL_DATE_NONE;
    }
    tl_db_put(
        records->db,
        "INSERT INTO list_row VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (case_id, run,"
        " leaf) DO UPDATE SET open_minor = excluded.open_minor, list_on = excluded.list_on",
        TL_VALUES(TL_ID_TEXT(&row->case_id), list->run, (int64_t)next_leaf, list->list_on,
                  row->open_minor, (int)row->explained, (int)row->is_memo, (int)list->live,
                  settled_on, list->restores));
}

void tl_list_answer_keep(struct tl_records *records, const struct tl_list_answer *answer)
{
    tl_db_put(records->db,
              "INSERT INTO list_answer VALUES (?, ?, ?, ?, ?) ON CONFLICT (case_id, day,"
              " amount_minor, answer) DO UPDATE SET list_on = excluded.list_on",
              TL_VALUES(TL_ID_TEXT(&answer->case_id), answer->on, answer->minor, answer->says,
                        answer->list_on));
}
