/* Reads which customers are jobs, and of whom. */
#include "payers.h"

#include "billed_with.h"
#include "links.h"

#include "base/mem.h"

#include "tl/case.h"

#include <strings.h>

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

static void add_family(struct tl_records *records, struct tl_json *payers,
                       const struct tl_customer_id *parent)
{
    struct tl_customer_record record;
    TL_SCOPED char *head = NULL;

    tl_customer_record_get(records, parent, &record);
    head = number_of(records, &record);
    tl_customer_record_free(&record);
    if (head == NULL)
        return;
    TL_CUSTOMER_RECORDS (job, records, .parent = parent) {
        TL_SCOPED char *number = number_of(records, job);

        if (number != NULL) {
            tl_json_set_str(payers, number, head);
            tl_json_set_str(payers, head, head);
        }
    }
}

struct tl_json *tl_payers_load(struct tl_records *records, const struct tl_id *case_id)
{
    struct tl_json *payers = tl_json_object();

    if (tl_db_number(records->db, "SELECT 1 FROM customer_record WHERE parent <> '' LIMIT 1", NULL,
                     0, 0) == 0)
        return payers;
    if (case_id != NULL) {
        const struct tl_customer_id id = tl_customer_id_of_case(records, case_id);
        const struct tl_customer_id parent = tl_customer_care(records, &id).parent;

        add_family(records, payers, parent.text[0] != '\0' ? &parent : &id);
    } else {
        TL_FEW_ROWS (row, records->db,
                     "SELECT DISTINCT parent FROM customer_record WHERE parent <> ''", NULL, 0) {
            struct tl_customer_id parent;

            TL_ROW_COPY(parent.text, row, "parent");
            add_family(records, payers, &parent);
        }
    }
    return payers;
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
    struct tl_json *customers;
    struct tl_json *seen;
    struct tl_customer_id head;

    if (!tl_jobs_exist(records) || !tl_jobs_head(records, case_id, &head))
        return NULL;
    customers = tl_json_array();
    seen = tl_json_object();
    TL_FEW_ROWS (row, records->db,
                 "SELECT min(case_id)" TL_DEBTS_OF_HEAD " GROUP BY customer ORDER BY customer",
                 TL_VALUES(head.text, head.text))
        TL_FEW_ROWS (found, book,
                     "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL",
                     row->cell, 1) {
            struct tl_json *number = tl_json_text(tl_row_bytes(found, "customer"));

            if (tl_json_get(seen, tl_json_chars(number)) == NULL)
                tl_json_add(customers, tl_json_keep(number));
            tl_json_set_int(seen, tl_json_chars(number), 1);
            tl_json_free(number);
        }
    tl_json_free(seen);
    return customers;
}

/* ---- jobs at their parent's address ---- */

static bool has_same(const struct tl_customer_record *job, const struct tl_customer_record *parent,
                     const char *key)
{
    return strcasecmp(tl_json_get_str(job->details, key), tl_json_get_str(parent->details, key)) ==
           0;
}

char *tl_billed_with(struct tl_records *records, const struct tl_id *case_id)
{
    struct tl_customer_record job;
    struct tl_customer_record parent;
    struct tl_customer_id id;
    struct tl_customer_id head;
    char *number = NULL;

    if (!tl_jobs_exist(records))
        return NULL;
    id = tl_customer_id_of_case(records, case_id);
    head = tl_customer_care(records, &id).parent;
    if (head.text[0] == '\0')
        return NULL;
    tl_customer_record_get(records, &id, &job);
    tl_customer_record_get(records, &head, &parent);
    if (tl_json_get_str(job.details, "email")[0] != '\0'
            ? has_same(&job, &parent, "email")
            : tl_json_get_str(job.details, "street")[0] == '\0' ||
                  (has_same(&job, &parent, "street") && has_same(&job, &parent, "zip")))
        number = number_of(records, &parent);
    tl_customer_record_free(&job);
    tl_customer_record_free(&parent);
    return number;
}

uint32_t tl_billed_with_holds(struct tl_records *records, const struct tl_id *case_id)
{
    TL_SCOPED char *parent = tl_billed_with(records, case_id);

    return parent != NULL ? tl_customer_holds(records, parent) & ((1u << TL_HOLDS) - 1u) : 0;
}
