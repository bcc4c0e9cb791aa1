/* Finds the other jobs of a business in the customers' records. */
#include "jobs.h"

#include "customer_debts.h"

#include "people/contacts.h"

#include <strings.h>

struct tl_json *tl_jobs_customers(struct tl_records *records, struct tl_casebook *book,
                                  const struct tl_due *due)
{
    return due->business ? tl_jobs_numbers(records, book->db, &due->case_id) : NULL;
}

/* ---- debts at one address ---- */

static bool has_email_of(struct tl_records *records, const struct tl_customer_id *id,
                         const struct tl_customer_record *like)
{
    const char *email = tl_json_get_str(like->details, "email");
    struct tl_customer_record record;
    bool same;

    tl_customer_record_get(records, id, &record);
    same = email[0] != '\0' && strcasecmp(tl_json_get_str(record.details, "email"), email) == 0;
    tl_customer_record_free(&record);
    return same;
}

struct job_collector {
    struct tl_outgoing *o;
    const struct tl_due *first;
    struct tl_customer_record record; /* of the first debt */
    struct tl_due_list seen;
    struct tl_due_list *list;
};

static void take_debt(struct job_collector *g, const struct tl_db_row *row)
{
    struct tl_customer_id customer;
    const struct tl_due *due;
    struct tl_id id;

    if (!tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
        return;
    due = tl_due_add_case(&g->seen, g->o->book, &id);
    customer = tl_customer_id_of_case(g->o->records, &id);
    if (due != NULL && tl_jobs_one_creditor(g->first, due) &&
        has_email_of(g->o->records, &customer, &g->record))
        (void)tl_due_add_case(g->list, g->o->book, &id);
}

static void add_others(struct job_collector *g, const struct tl_json *customers)
{
    tl_customer_record_of_case(g->o->records, &g->first->case_id, &g->record);
    TL_EACH_ITEM (item, customers) {
        const char *customer = tl_json_chars(item);

        if (g->first->customer == NULL || strcmp(customer, g->first->customer) != 0)
            TL_FEW_ROWS (
                row, g->o->book->db,
                "SELECT c.case_id FROM name n JOIN case_now c ON c.case_id = n.case_id CROSS"
                " JOIN progress p WHERE n.customer = ? AND c.party <> 0 AND c.ended = 0 AND"
                " c.holder = p.member AND c.owed_minor > 0 ORDER BY c.due_on, c.case_id",
                TL_VALUES(customer))
                take_debt(g, row);
    }
    tl_customer_record_free(&g->record);
    tl_due_free(&g->seen);
}

void tl_jobs_debts(struct tl_due_list *list, struct tl_outgoing *o, const struct tl_id *case_id)
{
    struct tl_due_list own = {.outlook = NULL};
    struct job_collector g = {.o = o, .list = list};
    struct tl_json *customers;

    tl_customer_debts(list, o->book, case_id);
    if (!tl_jobs_exist(o->records))
        return;
    g.first = tl_due_add_case(&own, o->book, case_id);
    customers = g.first != NULL ? tl_jobs_customers(o->records, o->book, g.first) : NULL;
    if (customers != NULL)
        add_others(&g, customers);
    tl_json_free(customers);
    tl_due_free(&own);
}

bool tl_job_is_at_parent(struct tl_records *records, const struct tl_id *case_id)
{
    struct tl_customer_record job;
    bool same;

    tl_customer_record_of_case(records, case_id, &job);
    same = job.care.parent.text[0] != '\0' && has_email_of(records, &job.care.parent, &job);
    tl_customer_record_free(&job);
    return same;
}

/* ---- names ---- */

struct tl_json *tl_job_name(struct tl_records *records, const struct tl_due *due,
                            const char *greeted)
{
    struct tl_customer_record record;
    struct tl_json *job = NULL;
    const char *name;
    const char *colon;

    if (!due->business || !tl_jobs_exist(records))
        return NULL;
    tl_customer_record_of_case(records, &due->case_id, &record);
    name = tl_json_get_str(record.details, "name");
    colon =
        tl_json_get_str(record.details, TL_FIELD_PARENT_NAME)[0] == '\0' ? strchr(name, ':') : NULL;
    if (record.care.parent.text[0] != '\0' && name[0] != '\0' && strcmp(name, greeted) != 0)
        job = tl_json_str(colon != NULL && colon[1] != '\0' ? colon + 1 : name);
    tl_customer_record_free(&record);
    return job;
}

struct tl_json *tl_jobs_parent_name(struct tl_records *records, const struct tl_id *case_id,
                                    const struct tl_work_person *person)
{
    struct tl_customer_record record;
    struct tl_json *name = NULL;

    if (!tl_hash_eq(&person->called, &person->family)) {
        const char *parent;
        struct tl_hash called;

        tl_customer_record_of_case(records, case_id, &record);
        parent = tl_json_get_str(record.details, TL_FIELD_PARENT_NAME);
        called = tl_work_person_called(parent);
        if (tl_hash_eq(&called, &person->family))
            name = tl_json_str(parent);
        tl_customer_record_free(&record);
    }
    return name != NULL ? name : tl_json_text(tl_bytes(person->name, strcspn(person->name, ":")));
}

/* ---- whom a message reaches ---- */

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
    if (tl_ways[way].address != TL_AT_STREET)
        return (tl_ways[way].address == TL_AT_EMAIL ? strcasecmp : strcmp)(
                   tl_way_address(way, a), tl_way_address(way, b)) == 0;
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
