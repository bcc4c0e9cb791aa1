/* Finds the debts that one debtor may see together: those of one recipient, and those of its payer
 * at the message's address. */
#include "addressee.h"
#include "private.h"

#include "base/mem.h"
#include "people/recipient.h"
#include "people/same_person.h"
#include "people/written_name.h"
#include "pipeline/due.h"
#include "pipeline/jobs.h"
#include "pipeline/ways.h"
#include "records/customers.h"
#include "records/labels.h"
#include "wording/state_areas.h"
#include "workspace/inside.h"

struct candidate {
    bool gone;       /* the member no longer has its personal data */
    bool addressed;  /* its payer is the guide's, and so is its recipient or its address */
    bool other_name; /* it is a business's, and not called as the guide */
    bool opening_doubted;
};

struct debtor_search {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_debtor_visitor *who;
    struct tl_due_list list; /* the first debt, and then those that may be the same recipient's */
    struct candidate one[TL_DEBTOR_DEBTS_MAX];
    struct tl_identity_evidence evidence[TL_DEBTOR_DEBTS_MAX];
    size_t first[TL_DEBTOR_DEBTS_MAX];
    struct tl_records *records;
    size_t named;                 /* the first so many were named together in the message */
    size_t guide;                 /* the first named debt that is not gone; or SIZE_MAX */
    struct tl_work_person person; /* the guide's */
    struct tl_known_identity known;
    enum tl_way way; /* these two are the message's */
    struct tl_alias address;
    struct tl_json *parent; /* the name of the guide's business */
};

static bool is_listed(const struct debtor_search *f, const struct tl_id *id)
{
    for (size_t i = 0; i < f->list.count; i++)
        if (memcmp(f->list.item[i].case_id.b, id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* Its cells are the case, and whether it is open. */
static bool take_candidate(struct debtor_search *f, const struct tl_db_row *row)
{
    char hex[TL_ID_TEXT_BYTES];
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

static bool went_to(const struct debtor_search *f, const char *email)
{
    return f->way == TL_WAY_EMAIL && email[0] != '\0' && f->address.text[0] != '\0' &&
           strcmp(tl_address_alias(f->records, email).text, f->address.text) == 0;
}

/* A job at another address takes no room in the list, and its vault is not read. */
static bool take_if_reached(struct debtor_search *f, const struct tl_db_row *row)
{
    struct tl_customer_record record;
    struct tl_id id;
    bool reached;

    if (!tl_cell_to_case(&id, &row->cell[0]))
        return true;
    tl_customer_record_of_case(f->records, &id, &record);
    reached = went_to(f, tl_json_get_str(record.details, "email"));
    tl_customer_record_free(&record);
    return !reached || take_candidate(f, row);
}

static bool is_named(const struct debtor_search *f, const char *customer)
{
    for (size_t i = 0; i < f->named; i++)
        if (f->list.item[i].customer != NULL && strcmp(f->list.item[i].customer, customer) == 0)
            return true;
    return false;
}

static void add_of_customer(struct debtor_search *f, const char *customer, bool open)
{
    if (customer == NULL)
        return;
    const bool named = is_named(f, customer);

    TL_EACH_ROW (
        row, f->book->db,
        "SELECT c.case_id, c.party * (1 - c.ended) AS is_open FROM name n JOIN case_now c ON"
        " c.case_id = n.case_id CROSS JOIN progress p WHERE n.customer = ? AND c.record IS NOT"
        " NULL AND c.undone = 0 AND (c.holder = p.member OR c.ended <> 0 OR c.party = 0) AND"
        " CASE WHEN c.party * (1 - c.ended) <> 0 THEN 1 ELSE 0 END = ? ORDER BY"
        " 2 DESC, CASE WHEN c.party * (1 - c.ended) <> 0 THEN c.due_on END, c.due_on DESC, "
        "c.case_id",
        TL_VALUES(customer, open))
        if (!(named ? take_candidate(f, row) : take_if_reached(f, row)))
            break;
}

/* Open debts come first.  Closed ones follow, the latest first, because they have receipts.  Only a
 * message leads to other jobs, because only it shows whose address the visitor has. */
static enum tl_status add_candidates(struct debtor_search *f, struct tl_why *why)
{
    /* The customer number is the first debtor's. */
    const char *customer = f->who->debtor == 0 ? f->list.item[0].customer : NULL;
    struct tl_records *records = f->records;
    struct tl_json *jobs = NULL;

    TL_EACH_ROW (row, records->db,
                 "SELECT case_id, 1 AS is_open FROM message_case WHERE message = ? ORDER BY 1",
                 TL_VALUES(f->who->message))
        if (!take_candidate(f, row))
            break;
    TL_FIRST_ROW (row, records->db, "SELECT address, way FROM message WHERE id = ?",
                  TL_VALUES(f->who->message)) {
        TL_ROW_COPY(f->address.text, row, "address");
        f->way = (enum tl_way)((uint64_t)tl_row_int(row, "way") % TL_ALL_WAYS);
    }
    f->named = f->list.count;
    if (customer != NULL && f->who->message[0] != '\0')
        jobs = tl_jobs_customers(records, f->book, &f->list.item[0]);
    for (int open = 1; open >= 0; open--) {
        add_of_customer(f, customer, open != 0);
        TL_EACH_ITEM (job, jobs)
            add_of_customer(f, tl_json_chars(job), open != 0);
    }
    tl_json_free(jobs);
    return tl_databases_status(f->book, records->db, why);
}

static void take_guide(struct debtor_search *f, size_t place, const struct tl_work_person *person)
{
    const struct tl_due *due = &f->list.item[place];
    const char *language = tl_work_person_language(person);

    f->guide = place;
    f->person = *person;
    if (due->business)
        f->parent = tl_jobs_parent_name(f->records, &due->case_id, person);
    f->known = tl_known_of(f->records, person);
    tl_area_of_address(f->who->area, &(struct tl_postal_place){person->state, person->postcode,
                                                               person->country, due->area});
    TL_COPY(f->who->name, person->name);
    TL_COPY(f->who->language, language != NULL ? language : "");
}

static bool has_guides_customer(const struct debtor_search *f, size_t place)
{
    const char *customer = f->list.item[place].customer;
    const char *guides = f->list.item[f->guide].customer;

    return customer != NULL && guides != NULL && strcmp(customer, guides) == 0;
}

static bool has_guides_address(const struct debtor_search *f, const struct tl_work_person *person)
{
    const struct tl_alias address = tl_way_alias(f->records, f->way, person);

    return tl_ways[f->way].address == TL_AT_DEVICE ||
           (address.text[0] != '\0' &&
            strcmp(address.text, tl_way_alias(f->records, f->way, &f->person).text) == 0);
}

/* The reporting database files linked customers under one number, so they count as one. */
static bool is_addressed(const struct debtor_search *f, size_t place,
                         const struct tl_work_person *person)
{
    const struct tl_due *guide = &f->list.item[f->guide];
    const struct tl_hash payer = tl_debt_payer(f->list.item[place].owner, guide->business, person);
    const struct tl_hash guides = tl_debt_payer(guide->owner, guide->business, &f->person);

    return tl_hash_eq(&payer, &guides) &&
           ((has_guides_customer(f, place) && tl_hash_eq(&person->billed, &f->person.billed)) ||
            went_to(f, person->email) || (place < f->named && has_guides_address(f, person)));
}

static bool are_apart(const struct tl_identity_evidence *a, const struct tl_identity_evidence *b)
{
    bool differs = false;

    for (enum tl_trait trait = TL_TRAIT_PLACE; trait <= TL_TRAIT_PHONE; trait++) {
        if (tl_trait_agrees(a, b, trait))
            return false;
        differs = differs || tl_trait_differs(a, b, trait);
    }
    return differs;
}

/* Where customers have only names, one name is one customer unless all of its addresses differ. */
static void take_evidence(struct debtor_search *f, size_t place,
                          const struct tl_work_person *person)
{
    const struct tl_due *due = &f->list.item[place];
    const struct tl_debt_of debt = {due->customer, due->owner, !f->list.item[f->guide].business};
    struct tl_identity_evidence *e = &f->evidence[place];

    *e = tl_evidence_of(person, &debt, TL_BYTES_NONE);
    if (e->of[TL_TRAIT_CUSTOMER] == 0 && has_guides_customer(f, place) &&
        !are_apart(e, &f->evidence[f->guide]))
        e->of[TL_TRAIT_CUSTOMER] = 1;
}

static void take_person(struct debtor_search *f, size_t place, const struct tl_work_person *person)
{
    const struct tl_due *due = &f->list.item[place];
    struct candidate *one = &f->one[place];

    if (f->guide == SIZE_MAX && place < (f->who->debtor == 0 ? f->named : 1u))
        take_guide(f, place, person);
    if (f->guide == SIZE_MAX)
        return;
    one->opening_doubted = tl_itemization_is_stated(&person->itemization);
    one->other_name = due->business && !tl_hash_eq(&person->called, &f->person.called);
    one->addressed = place == f->guide || is_addressed(f, place, person);
    if (one->addressed)
        take_evidence(f, place, person);
}

static enum tl_status read_people(struct debtor_search *f, struct tl_why *why)
{
    struct tl_work_person person;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < f->list.count && status == TL_OK; i++) {
        const struct tl_due *due = &f->list.item[i];

        if (i > 0 && (due->untold || due->owner != f->list.item[0].owner))
            continue;
        status = tl_debtor_person(f->ws, &due->case_id, f->who->debtor, &person, why);
        f->one[i].gone = status == TL_ERR_NOT_FOUND;
        if (status == TL_OK)
            take_person(f, i, &person);
        else if (f->one[i].gone)
            status = TL_OK;
    }
    tl_wipe(&person, sizeof person);
    if (status == TL_OK && f->guide == SIZE_MAX &&
        !tl_known_kept(f->records, &f->who->case_id, f->who->debtor, &f->known))
        return TL_ERR_NOT_FOUND;
    return status;
}

/* Only an earlier sign-in shows whose it was. */
static bool was_theirs(struct debtor_search *f, size_t place)
{
    struct tl_known_identity then;

    if (f->who->debtor != 0) /* on another debt, that number may be another person's */
        return place == 0;
    return place < f->named ||
           (f->known.name.text[0] != '\0' &&
            tl_known_kept(f->records, &f->list.item[place].case_id, f->who->debtor, &then) &&
            strcmp(then.name.text, f->known.name.text) == 0 &&
            strcmp(then.born.text, f->known.born.text) == 0);
}

/* A business's jobs are one payer.  One customer number or mailbox can be several consumers'. */
static bool is_theirs(struct debtor_search *f, size_t place)
{
    if (f->one[place].gone)
        return was_theirs(f, place) &&
               !tl_label_is_erased(f->records, &f->list.item[place].case_id);
    return f->one[place].addressed &&
           (f->list.item[f->guide].business && f->who->debtor == 0
                ? tl_evidence_conflicts(&f->evidence[place], &f->evidence[f->guide]) == 0
                : f->first[place] == f->first[f->guide]);
}

static void show(struct debtor_search *f, size_t place)
{
    f->who->opening_doubted[f->who->debts] = f->one[place].opening_doubted;
    f->who->debt[f->who->debts++] = f->list.item[place].case_id;
    if (f->one[place].other_name && f->parent != NULL)
        TL_SHORTEN(f->who->name, "%s", tl_json_chars(f->parent));
}

/* Another contact of the business may hold the link, and must not be called by the main one's name.
 */
static void greet(const struct debtor_search *f)
{
    const bool business = f->guide != SIZE_MAX && f->list.item[f->guide].business;
    const bool by_contact = business && f->person.contact[0] != '\0' && went_to(f, f->person.email);

    TL_COPY(f->who->greeted,
            tl_name_written(by_contact ? f->person.contact : f->who->name, by_contact || !business)
                .text);
}

enum tl_status tl_debtor_find(struct tl_workspace *ws, struct tl_debtor_visitor *who,
                              struct tl_why *why)
{
    struct debtor_search *f = tl_mem_new(1, sizeof *f);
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
        status = tl_workspace_records(ws, &f->records, why);
    if (status == TL_OK)
        status = add_candidates(f, why);
    if (status == TL_OK)
        status = read_people(f, why);
    if (status == TL_OK)
        tl_people_group(f->first, f->evidence, f->list.count, TL_PERSON_SAME);
    for (size_t i = 0; i < f->list.count && status == TL_OK; i++)
        if (is_theirs(f, i))
            show(f, i);
    if (status == TL_OK && who->debts == 0)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "the debtor's data was erased");
    /* No later erasure would remove what a session stores under an erased debt. */
    if (status == TL_OK)
        who->case_id = who->debt[0];
    greet(f);
    tl_json_free(f->parent);
    tl_due_free(&f->list);
    tl_mem_free_wiped(f, sizeof *f);
    return status;
}
