/* Finds the other jobs of a business in the customers' records. */
#include "jobs.h"

#include "records/customers.h"

#include <string.h>
#include <strings.h>

struct finding {
    struct tl_casebook *book;
    struct tl_json *customers;
    struct tl_json *seen;
};

static bool take_customer(void *host, const struct tl_db_row *row)
{
    struct finding *f = host;
    struct tl_json *number = tl_json_text(row->cell[0].bytes);

    if (tl_json_get(f->seen, tl_json_chars(number)) == NULL) {
        tl_json_set_int(f->seen, tl_json_chars(number), 1);
        tl_json_add(f->customers, tl_json_keep(number));
    }
    tl_json_free(number);
    return true;
}

static bool take_case(void *host, const struct tl_db_row *row)
{
    const struct finding *f = host;

    tl_db_few(f->book->db, "SELECT customer FROM name WHERE case_id = ? AND customer IS NOT NULL",
              row->cell, 1, &(struct tl_db_visitor){take_customer, host});
    return true;
}

struct tl_json *tl_jobs_customers(struct tl_outgoing *o, const struct tl_due *due)
{
    struct finding f = {.book = o->book};
    struct tl_customer_id head;
    struct tl_cell cell;

    if (!due->business || !tl_customer_tables_exist(o->records) ||
        tl_db_number(o->records->db, "SELECT 1 FROM customer_record WHERE parent <> '' LIMIT 1",
                     NULL, 0, 0) == 0)
        return NULL;
    head = tl_customer_id_of_case(o->records, &due->case_id);
    if (tl_customer_care(o->records, &head).parent.text[0] != '\0')
        head = tl_customer_care(o->records, &head).parent;
    cell = tl_cell_text(head.text);
    if (tl_db_number(o->records->db,
                     "SELECT 1 FROM customer_record WHERE parent <> '' AND parent = ? LIMIT 1",
                     &cell, 1, 0) == 0)
        return NULL;
    f.customers = tl_json_array();
    f.seen = tl_json_object();
    tl_db_few(o->records->db,
              "SELECT min(case_id) FROM customer_debt WHERE customer IN (SELECT CAST(? AS TEXT)"
              " UNION SELECT id FROM customer_record WHERE parent <> '' AND parent = ?)"
              " GROUP BY customer ORDER BY customer",
              (const struct tl_cell[]){cell, cell}, 2, &(struct tl_db_visitor){take_case, &f});
    tl_json_free(f.seen);
    return f.customers;
}

bool tl_jobs_one_creditor(const struct tl_due *first, const struct tl_due *other)
{
    return other->business && other->owner == first->owner;
}

static bool share_address(const struct tl_work_person *a, const struct tl_work_person *b,
                          enum tl_way way)
{
    struct tl_hash address[2];

    if (a->name[0] == '\0' || b->name[0] == '\0' || !tl_hash_eq(&a->family, &b->family))
        return false;
    if (way == TL_WAY_EMAIL)
        return strcasecmp(a->email, b->email) == 0;
    if (tl_ways[way].by_phone)
        return strcmp(a->phone, b->phone) == 0;
    tl_outgoing_address(&address[0], a, way);
    tl_outgoing_address(&address[1], b, way);
    return tl_hash_eq(&address[0], &address[1]);
}

bool tl_is_addressee(const struct tl_outgoing *o, const struct tl_due *due,
                     const struct tl_work_person *person, const struct tl_work_person *to)
{
    if (tl_hash_eq(&person->called, &to->called))
        return !tl_identities_differ(&person->identity, &to->identity);
    return o->automatic && due->business && share_address(person, to, o->request.way);
}
