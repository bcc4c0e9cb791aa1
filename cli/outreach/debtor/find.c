/* Finds the debts that one debtor may see together, by the rules that messages follow. */
#include "known.h"

#include "base/mem.h"
#include "people/same_person.h"
#include "records/customers.h"
#include "records/labels.h"
#include "wording/state_areas.h"
#include "work/due.h"
#include "work/jobs.h"
#include "workspace/inside.h"

#include <string.h>

struct finding {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_debtor_visitor *who;
    struct tl_due_list list; /* the first debt, and then those that may be the same person's */
    struct tl_identity identity[TL_DEBTOR_DEBTS_MAX];
    struct tl_mark_of marks[TL_DEBTOR_DEBTS_MAX * TL_PERSON_MARKS];
    size_t mark_count;
    size_t first[TL_DEBTOR_DEBTS_MAX];
    struct tl_records *records;
    size_t named;                   /* the first so many were named together in the message */
    bool gone[TL_DEBTOR_DEBTS_MAX]; /* the member no longer has its personal data */
    size_t guide;                   /* the first named debt that is not gone; or SIZE_MAX */
    struct tl_known known;
    struct tl_alias address;              /* to which the message went, if it was an email */
    struct tl_hash called;                /* the guide's */
    struct tl_json *parent;               /* the name of the guide's business */
    bool other_name[TL_DEBTOR_DEBTS_MAX]; /* it is a business's, and not called as the guide */
    bool opening_doubted[TL_DEBTOR_DEBTS_MAX];
};

static bool is_listed(const struct finding *f, const struct tl_id *id)
{
    for (size_t i = 0; i < f->list.count; i++)
        if (memcmp(f->list.item[i].case_id.b, id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* Its cells are the case, and whether it is open. */
static bool take_candidate(void *host, const struct tl_db_row *row)
{
    struct finding *f = host;
    char hex[2u * TL_ID_BYTES + 1u];
    struct tl_id id;

    tl_cell_copy(hex, sizeof hex, &row->cell[0]);
    if (!tl_unhex(id.b, TL_ID_BYTES, hex) || is_listed(f, &id))
        return true;
    if (f->list.count == TL_DEBTOR_DEBTS_MAX) {
        f->who->has_more = f->who->has_more || row->cell[1].number != 0;
        return false;
    }
    (void)tl_due_add_case(&f->list, f->book, &id);
    return true;
}

static bool went_to(const struct finding *f, const char *email)
{
    return email[0] != '\0' && f->address.text[0] != '\0' &&
           strcmp(tl_address_alias(f->records, email).text, f->address.text) == 0;
}

/* A job at another address takes no room in the list, and its vault is not read. */
static bool take_if_reached(void *host, const struct tl_db_row *row)
{
    struct finding *f = host;
    struct tl_customer_record record;
    struct tl_id id;
    bool reached;

    if (!tl_cell_to_case(&id, &row->cell[0]))
        return true;
    tl_customer_record_of_case(f->records, &id, &record);
    reached = went_to(f, tl_json_get_str(record.details, "email"));
    tl_customer_record_free(&record);
    return !reached || take_candidate(host, row);
}

static bool is_named(const struct finding *f, const char *customer)
{
    for (size_t i = 0; i < f->named; i++)
        if (f->list.item[i].customer != NULL && strcmp(f->list.item[i].customer, customer) == 0)
            return true;
    return false;
}

static void add_of_customer(struct finding *f, const char *customer, bool open)
{
    if (customer == NULL)
        return;
    tl_db_each(
        f->book->db,
        "SELECT c.case_id, c.party * (1 - c.ended) AS is_open FROM name n JOIN case_now c ON"
        " c.case_id = n.case_id CROSS JOIN progress p WHERE n.customer = ? AND c.record IS NOT"
        " NULL AND c.undone = 0 AND (c.holder = p.member OR c.ended <> 0 OR c.party = 0) AND"
        " CASE WHEN c.party * (1 - c.ended) <> 0 THEN 1 ELSE 0 END = ? ORDER BY"
        " 2 DESC, CASE WHEN c.party * (1 - c.ended) <> 0 THEN c.due_on END, c.due_on DESC, "
        "c.case_id",
        (const struct tl_cell[]){tl_cell_text(customer), tl_cell_int(open)}, 2,
        &(struct tl_db_visitor){is_named(f, customer) ? take_candidate : take_if_reached, f});
}

static bool take_address(void *host, const struct tl_db_row *row)
{
    struct tl_alias *address = host;

    tl_cell_copy(address->text, sizeof address->text, &row->cell[0]);
    return false;
}

/* Open debts come first.  Closed ones follow, the latest first, because they have receipts.  Only a
 * message leads to other jobs, because only it shows whose address the visitor has. */
static enum tl_status add_candidates(struct finding *f, struct tl_why *why)
{
    const struct tl_db_visitor visitor = {take_candidate, f};
    /* The customer number is the first debtor's. */
    const char *customer = f->who->debtor == 0 ? f->list.item[0].customer : NULL;
    struct tl_records *records = f->records;
    struct tl_json *jobs = NULL;
    enum tl_status status;

    if (tl_message_tables_exist(records)) {
        const struct tl_cell cells[] = {tl_cell_text(f->who->message), tl_cell_int(TL_WAY_EMAIL)};

        tl_db_each(records->db,
                   "SELECT case_id, 1 AS is_open FROM message_case WHERE message = ? ORDER BY 1",
                   cells, 1, &visitor);
        tl_db_few(records->db, "SELECT address FROM message WHERE id = ? AND way = ?", cells, 2,
                  &(struct tl_db_visitor){take_address, &f->address});
    }
    f->named = f->list.count;
    if (customer != NULL && f->who->message[0] != '\0')
        jobs = tl_jobs_customers(records, f->book, &f->list.item[0]);
    for (int open = 1; open >= 0; open--) {
        add_of_customer(f, customer, open != 0);
        for (size_t i = 0; i < tl_json_count(jobs); i++)
            add_of_customer(f, tl_json_chars(tl_json_at(jobs, i)), open != 0);
    }
    tl_json_free(jobs);
    status = tl_db_status(records->db, why);
    return status == TL_OK ? tl_casebook_status(f->book, why) : status;
}

/* The jobs of a business are seen together if the message named them, or went to their address. */
static void mark_business(struct finding *f, size_t place, const struct tl_work_person *person)
{
    struct tl_mark_of *mark = &f->marks[f->mark_count];
    struct tl_hasher hasher;

    if (f->who->debtor != 0 || person->name[0] == '\0' ||
        (place >= f->named && !went_to(f, person->email)))
        return;
    tl_hasher_domain(&hasher, "family");
    tl_hasher_put(&hasher, tl_bytes(person->family.b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, f->list.item[place].owner);
    tl_hasher_done(&hasher, &mark->mark);
    mark->debt = place;
    f->mark_count++;
}

static void take_person(struct finding *f, size_t place, const struct tl_work_person *person)
{
    const struct tl_due *due = &f->list.item[place];
    const struct tl_debt_of debt = {place, due->customer, due->owner, !due->business};
    const char *language = tl_work_person_language(person);

    f->identity[place] = person->identity;
    f->opening_doubted[place] = tl_itemization_is_stated(&person->itemization);
    f->mark_count += tl_person_marks(f->marks + f->mark_count, person, &debt);
    if (due->business) {
        mark_business(f, place, person);
        f->other_name[place] = f->guide != SIZE_MAX && !tl_hash_eq(&person->called, &f->called);
    }
    if (place >= (f->who->debtor == 0 ? f->named : 1u) || f->guide != SIZE_MAX)
        return;
    f->guide = place;
    f->called = person->called;
    if (due->business)
        f->parent = tl_jobs_parent_name(f->records, &due->case_id, person);
    f->known = tl_known_of(f->records, person);
    tl_area_of_address(f->who->area, &(struct tl_postal_place){person->state, person->postcode,
                                                               person->country, due->area});
    (void)snprintf(f->who->name, sizeof f->who->name, "%s", person->name);
    (void)snprintf(f->who->language, sizeof f->who->language, "%s",
                   language != NULL ? language : "");
}

static enum tl_status read_people(struct finding *f, struct tl_why *why)
{
    struct tl_work_person person;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < f->list.count && status == TL_OK; i++) {
        const struct tl_due *due = &f->list.item[i];

        f->identity[i].born_on = TL_DATE_NONE;
        if (i > 0 && due->untold)
            continue;
        status = tl_debtor_person(f->ws, &due->case_id, f->who->debtor, &person, why);
        f->gone[i] = status == TL_ERR_NOT_FOUND;
        if (status == TL_OK)
            take_person(f, i, &person);
        else if (f->gone[i])
            status = TL_OK;
    }
    tl_wipe(&person, sizeof person);
    if (status == TL_OK && f->guide == SIZE_MAX &&
        !tl_known_kept(f->records, &f->who->case_id, f->who->debtor, &f->known))
        return TL_ERR_NOT_FOUND;
    return status;
}

static bool is_theirs(struct finding *f, size_t place)
{
    struct tl_known then;

    if (!f->gone[place])
        return place == 0 || (f->guide != SIZE_MAX && f->first[place] == f->first[f->guide]);
    if (f->who->debtor != 0) /* on another debt, that number may be another person's */
        return place == 0;
    return place < f->named ||
           (f->list.item[place].owner == f->list.item[0].owner && f->known.name.text[0] != '\0' &&
            tl_known_kept(f->records, &f->list.item[place].case_id, f->who->debtor, &then) &&
            strcmp(then.name.text, f->known.name.text) == 0 &&
            strcmp(then.born.text, f->known.born.text) == 0);
}

static void show(struct finding *f, size_t place)
{
    f->who->opening_doubted[f->who->debts] = f->opening_doubted[place];
    f->who->debt[f->who->debts++] = f->list.item[place].case_id;
    if (f->other_name[place] && f->parent != NULL)
        (void)snprintf(f->who->name, sizeof f->who->name, "%s", tl_json_chars(f->parent));
}

enum tl_status tl_debtor_find(struct tl_workspace *ws, struct tl_debtor_visitor *who,
                              struct tl_why *why)
{
    struct finding *f = tl_mem_new(1, sizeof *f);
    enum tl_status status = tl_workspace_book(ws, &f->book, why);

    f->ws = ws;
    f->who = who;
    f->named = 1;
    f->guide = SIZE_MAX;
    who->debts = 0;
    who->has_more = false;
    if (status == TL_OK && tl_due_add_case(&f->list, f->book, &who->case_id) == NULL) {
        status = tl_casebook_status(f->book, why);
        if (status == TL_OK)
            status = tl_why_set(why, TL_ERR_NOT_FOUND, "your member does not have that case");
    }
    if (status == TL_OK)
        status = tl_debtor_records(ws, &f->records, why);
    if (status == TL_OK)
        status = add_candidates(f, why);
    if (status == TL_OK)
        status = read_people(f, why);
    if (status == TL_OK)
        tl_same_person(f->first, f->identity, f->list.count, f->marks, f->mark_count);
    for (size_t i = 0; i < f->list.count && status == TL_OK; i++)
        if (is_theirs(f, i) &&
            !(f->gone[i] && tl_label_is_erased(f->records, &f->list.item[i].case_id)))
            show(f, i);
    if (status == TL_OK && who->debts == 0)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "the debtor's data was erased");
    /* No later erasure would remove what a session stores under an erased debt. */
    if (status == TL_OK)
        who->case_id = who->debt[0];
    tl_json_free(f->parent);
    tl_due_free(&f->list);
    tl_wipe(f, sizeof *f);
    tl_mem_free(f);
    return status;
}
