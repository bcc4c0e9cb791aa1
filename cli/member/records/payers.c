/* Reads which customers are jobs, and of whom. */
#include "payers.h"

#include "links.h"

#include "base/mem.h"

/* The caller frees it.  NULL: the customer has no number, or is another creditor's. */
static char *number_of(struct tl_records *records, const struct tl_customer_record *record)
{
    const char *number = tl_json_get_str(record->about, "number");
    char *linked;

    if (number[0] == '\0' || tl_json_get(record->about, "creditor") != NULL)
        return NULL;
    linked = tl_link_of(records, tl_bytes_str(number), NULL);
    return linked != NULL ? linked : tl_mem_copy(number, strlen(number));
}

struct family {
    struct tl_records *records;
    struct tl_json *payers;
    char *parent;
};

static bool take_job(void *host, const struct tl_customer_record *record)
{
    const struct family *f = host;
    char *number = number_of(f->records, record);

    if (number != NULL) {
        tl_json_set_str(f->payers, number, f->parent);
        tl_json_set_str(f->payers, f->parent, f->parent);
    }
    tl_mem_free(number);
    return true;
}

static void add_family(struct tl_records *records, struct tl_json *payers,
                       const struct tl_customer_id *parent)
{
    struct family f = {records, payers, NULL};
    struct tl_customer_record record;

    tl_customer_record_get(records, parent, &record);
    f.parent = number_of(records, &record);
    if (f.parent != NULL)
        tl_customer_records_each(records, &(struct tl_customer_filter){.parent = parent},
                                 &(struct tl_customer_visitor){take_job, &f});
    tl_mem_free(f.parent);
    tl_customer_record_free(&record);
}

static void take_parent(const struct family *f, const struct tl_db_row *row)
{
    struct tl_customer_id id;

    TL_ROW_COPY(id.text, row, "parent");
    add_family(f->records, f->payers, &id);
}

struct tl_json *tl_payers_load(struct tl_records *records, const struct tl_id *case_id)
{
    struct family f = {records, tl_json_object(), NULL};

    if (tl_db_number(records->db, "SELECT 1 FROM customer_record WHERE parent <> '' LIMIT 1", NULL,
                     0, 0) == 0)
        return f.payers;
    if (case_id != NULL) {
        const struct tl_customer_id id = tl_customer_id_of_case(records, case_id);
        const struct tl_customer_id parent = tl_customer_care(records, &id).parent;

        add_family(records, f.payers, parent.text[0] != '\0' ? &parent : &id);
    } else {
        TL_FEW_ROWS (row, records->db,
                     "SELECT DISTINCT parent FROM customer_record WHERE parent <> ''", NULL, 0)
            take_parent(&f, row);
    }
    return f.payers;
}

const char *tl_payer_of(const struct tl_json *payers, const char *customer)
{
    const char *parent = tl_json_get_chars(payers, customer);

    return parent != NULL ? parent : customer;
}

struct tl_json *tl_payer_others(const struct tl_json *payers, const char *customer)
{
    const char *payer = tl_payer_of(payers, customer);
    struct tl_json *numbers = tl_json_array();

    TL_EACH_MEMBER (member, payers)
        if (strcmp(member.key, customer) != 0 && strcmp(tl_json_chars(member.value), payer) == 0)
            tl_json_add(numbers, tl_json_str(member.key));
    return numbers;
}

/* ---- by their cases ---- */

struct payer_search {
    struct tl_db *book;
    struct tl_json *customers;
    struct tl_json *seen;
};

static bool take_case(void *host, const struct tl_db_row *row)
{
    const struct payer_search *f = host;

    TL_FEW_ROWS (found, f->book,
                 "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL", row->cell,
                 1) {
        struct tl_json *number = tl_json_text(tl_row_bytes(found, "customer"));

        if (tl_json_get(f->seen, tl_json_chars(number)) == NULL) {
            tl_json_set_int(f->seen, tl_json_chars(number), 1);
            tl_json_add(f->customers, tl_json_keep(number));
        }
        tl_json_free(number);
    }
    return true;
}

bool tl_jobs_exist(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT 1 FROM customer_record WHERE parent <> '' LIMIT 1",
                        NULL, 0, 0) != 0;
}

bool tl_jobs_head(struct tl_records *records, const struct tl_id *case_id,
                  struct tl_customer_id *head)
{
    struct tl_customer_id parent;

    *head = tl_customer_id_of_case(records, case_id);
    parent = tl_customer_care(records, head).parent;
    if (parent.text[0] != '\0')
        *head = parent;
    return parent.text[0] != '\0' ||
           tl_db_number(records->db,
                        "SELECT 1 FROM customer_record WHERE parent <> '' AND parent = ? LIMIT 1",
                        TL_VALUES(head->text), 0) != 0;
}

struct tl_json *tl_jobs_numbers(struct tl_records *records, struct tl_db *book,
                                const struct tl_id *case_id)
{
    struct payer_search f = {.book = book};
    struct tl_customer_id head;
    struct tl_cell cell;

    if (!tl_jobs_exist(records) || !tl_jobs_head(records, case_id, &head))
        return NULL;
    cell = tl_cell_text(head.text);
    f.customers = tl_json_array();
    f.seen = tl_json_object();
    tl_db_few(records->db,
              "SELECT min(case_id)" TL_DEBTS_OF_HEAD " GROUP BY customer ORDER BY customer",
              TL_VALUES(cell, cell), &(struct tl_db_visitor){take_case, &f});
    tl_json_free(f.seen);
    return f.customers;
}
