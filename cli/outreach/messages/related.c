/* Follows customer numbers, jobs and ties through their indexes. */
#include "related.h"

#include "base/mem.h"
#include "pipeline/jobs.h"
#include "records/labels.h"

#include "tl/check.h"

struct tl_bytes tl_customer_without_job(struct tl_bytes customer)
{
    const uint8_t *colon = customer.len > 0 ? memchr(customer.ptr, ':', customer.len) : NULL;

    return colon != NULL && memchr(customer.ptr, ' ', customer.len) != NULL
               ? tl_bytes(customer.ptr, (size_t)(colon - customer.ptr))
               : customer;
}

/* ---- debts ---- */

struct search {
    struct tl_db *db;
    struct tl_json *cases;
    /* Sets, so that a customer with many debts is searched once. */
    struct tl_json *seen_cases;
    struct tl_json *seen_customers;
    struct tl_json *seen_marks; /* and the heads of jobs */
};

static bool is_new(struct tl_json *seen, const char *key)
{
    if (tl_json_get(seen, key) != NULL)
        return false;
    tl_json_set_int(seen, key, 1);
    return true;
}

static void add_case(struct search *s, const struct tl_cell *id)
{
    char hex[TL_ID_TEXT_BYTES];

    tl_cell_copy(hex, sizeof hex, id);
    if (is_new(s->seen_cases, hex))
        tl_json_add(s->cases, tl_json_str(hex));
}

static void add_jobs(struct search *s, struct tl_records *records, const struct tl_cell *case_id)
{
    struct tl_customer_id head;
    struct tl_id id;

    if (tl_cell_to_case(&id, case_id) && tl_jobs_head(records, &id, &head) &&
        is_new(s->seen_marks, head.text))
        TL_FEW_ROWS (row, records->db, "SELECT case_id" TL_DEBTS_OF_HEAD,
                     TL_VALUES(head.text, head.text))
            add_case(s, tl_row_cell(row, "case_id"));
}

struct tl_json *tl_related_cases(struct tl_records *records, struct tl_casebook *book,
                                 const struct tl_id *case_id)
{
    struct search s = {book->db, tl_json_array(), tl_json_object(), tl_json_object(),
                       tl_json_object()};
    const bool has_jobs = tl_jobs_exist(records);
    struct tl_cell id = tl_cell_text(TL_ID_TEXT(case_id));

    add_case(&s, &id);
    TL_EACH_ITEM (item, s.cases) {
        id = tl_cell_text(tl_json_chars(item));
        TL_FEW_ROWS (row, s.db,
                     "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL", &id,
                     1) {
            struct tl_json *parent =
                tl_json_text(tl_customer_without_job(tl_row_bytes(row, "customer")));
            const struct tl_cell cell = tl_cell_text(tl_json_chars(parent));

            if (is_new(s.seen_customers, tl_json_chars(parent)))
                TL_FEW_ROWS (
                    found, s.db,
                    "SELECT case_id FROM name WHERE customer = ? UNION ALL SELECT case_id FROM name"
                    " WHERE customer >= CAST(? AS TEXT) || ':' AND customer < CAST(? AS TEXT) || "
                    "';'"
                    " AND customer LIKE '% %'",
                    TL_VALUES(cell, cell, cell))
                    add_case(&s, tl_row_cell(found, "case_id"));
            tl_json_free(parent);
        }
        TL_FEW_ROWS (row, s.db, "SELECT mark FROM tie WHERE case_id = ?", &id, 1) {
            char mark[24];

            TL_FORMAT(mark, "%lld", (long long)tl_row_int(row, "mark"));
            if (is_new(s.seen_marks, mark))
                TL_FEW_ROWS (found, s.db, "SELECT case_id FROM tie WHERE mark = ?", row->cell, 1)
                    add_case(&s, tl_row_cell(found, "case_id"));
        }
        if (has_jobs)
            add_jobs(&s, records, &id);
    }
    tl_json_free(s.seen_cases);
    tl_json_free(s.seen_customers);
    tl_json_free(s.seen_marks);
    return s.cases;
}

/* ---- steps ---- */

enum { KIND, CUSTOMER, CASE_ID, RECORD, DUE_ON, OWED, LEAF };

struct step {
    struct tl_cell cell[RECORD + 1]; /* with their own bytes */
    int64_t order[4];                /* as TL_MOST_URGENT_FIRST has it */
};

struct steps {
    struct step *step;
    size_t count;
    size_t cap;
};

static bool has_bytes(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_TEXT || cell->kind == TL_CELL_BLOB;
}

static void take_step(struct steps *all, const struct tl_db_row *row)
{
    struct step step = {.order = {!tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str("notice")),
                                  tl_book_date(*tl_row_cell(row, "due_on"), TL_DATE_NONE),
                                  -tl_row_int(row, "owed_minor"), tl_row_int(row, "leaf")}};

    for (size_t i = 0; i <= RECORD; i++) {
        step.cell[i] = row->cell[i];
        if (has_bytes(&row->cell[i]))
            step.cell[i].bytes.ptr = (const uint8_t *)tl_mem_copy(
                (const char *)row->cell[i].bytes.ptr, row->cell[i].bytes.len);
    }
    TL_APPEND(all->step, all->count, all->cap, step);
}

TL_ORDER(by_urgency, struct step, TL_ASC(order[0]), TL_ASC(order[1]), TL_ASC(order[2]),
         TL_ASC(order[3]));

void tl_steps_of_cases(struct tl_casebook *book, const struct tl_json *cases,
                       const struct tl_db_visitor *visitor)
{
    struct steps all = {.count = 0};
    bool wanted = true;

    TL_TEXT(sql,
            "SELECT w.kind, w.customer, w.case_id, w.record, w.due_on, w.owed_minor,"
            " w.leaf FROM (%s) w",
            tl_book_work_of_case);
    TL_EACH_ITEM (item, cases) {
        const struct tl_cell id = tl_cell_text(tl_json_chars(item));

        TL_FEW_ROWS (row, book->db, sql, TL_VALUES(id, id, id, id))
            take_step(&all, row);
    }
    TL_SORT(all.step, all.count, by_urgency);
    for (size_t i = 0; i < all.count; i++) {
        struct tl_cell *cell = all.step[i].cell;

        wanted = wanted && visitor->visit(visitor->host,
                                          &(struct tl_db_row){.cell = cell, .count = RECORD + 1});
        for (size_t k = 0; k <= RECORD; k++)
            if (has_bytes(&cell[k]))
                tl_mem_free((void *)cell[k].bytes.ptr);
    }
    tl_mem_free(all.step);
}
