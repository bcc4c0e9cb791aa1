/* Offers what a list says of its customers to their records, and copies those to the debts. */
#include "plan.h"

#include "base/mem.h"
#include "base/tell.h"
#include "customer/copies.h"
#include "import/filler_counts.h"
#include "lists/texts.h"
#include "mapping/identity_columns.h"
#include "people/recipient.h"
#include "workspace/follow.h"

#define COPIES_A_STEP 131072u
#define OF_ADDRESS                                                                                 \
    (TL_DETAIL(POSTAL) | TL_DETAIL(EMAIL) | TL_DETAIL(PHONE) | TL_DETAIL(LANGUAGE) |               \
     TL_DETAIL(OTHERS))

static struct tl_customer_work work_of(const struct tl_reconcile *r)
{
    return (struct tl_customer_work){r->ws, r->records, r->book};
}

static size_t all_customers(const struct tl_reconcile *r)
{
    return r->list.customer_count + r->list.unlisted_count;
}

/* ---- one customer ---- */

/* A consumer's second address may be somebody else's, so that cell stays whole, and is refused when
 * a message is written.  *whole is false if there is no room for all contacts. */
static struct tl_json *details_of(const struct tl_reconcile *r, const struct tl_open_customer *row,
                                  bool *whole)
{
    const char *const texts[][2] = {
        {"name", row->name},         {"street", row->street},
        {"city", row->city},         {"state", row->state},
        {"zip", row->postcode},      {"country", row->country},
        {"email", row->email},       {"phone", row->phone},
        {"language", row->language}, {TL_FIELD_CONTACT_NAME, row->contact}};
    const bool business = r->debt_class != TL_DEBT_CONSUMER;
    struct tl_json *details = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(texts) - !business; i++)
        if (texts[i][1][0] != '\0')
            tl_json_set_str(details, texts[i][0], texts[i][1]);
    *whole = !business || tl_details_split_email(details);
    return details;
}

/* A customer that was entered by its name may get a number with its first invoice.  One with a
 * number of its own is another customer, whatever it is called. */
static bool awaits_number(const struct tl_reconcile *r, const struct tl_customer_draft *d,
                          const struct tl_open_customer *row)
{
    const char *number = tl_json_get_str(d->record.about, "number");

    return !tl_customer_has_debts(r->records, &d->record.id) &&
           (row->number[0] == '\0' || strcmp(number, tl_draft_text(d, "name")) == 0);
}

/* Opens the record that a customer without one takes over. */
static void open_former(const struct tl_reconcile *r, struct tl_list_customer *customer,
                        struct tl_customer_draft *d)
{
    const bool renamed = customer->former.text[0] != '\0';
    const struct tl_customer_id id =
        renamed || customer->row->name[0] == '\0'
            ? customer->former
            : tl_customer_id_named(r->records, r->run.source, customer->row->name);
    struct tl_customer_draft former;

    if (id.text[0] == '\0')
        return;
    tl_draft_open(&former, r->records, &id);
    if (former.record.stored && customer->unlisted && customer->key == customer->row->name) {
        customer->id = id;
    } else if (former.record.stored && (renamed || awaits_number(r, &former, customer->row))) {
        customer->former = id;
        if (tl_json_get(former.record.about, TL_CUSTOMER_FIRST_ID) == NULL)
            tl_json_set_str(former.record.about, TL_CUSTOMER_FIRST_ID, id.text);
        former.record.id = customer->id;
        former.record.stored = false;
    } else {
        tl_draft_fini(&former);
        return;
    }
    tl_draft_fini(d);
    *d = former;
}

/* A record that was made from the vault does not know what the last list said, but its debts do. */
static void recall_given(struct tl_customer_draft *d, const struct tl_list_customer *customer,
                         const struct tl_json *details)
{
    const bool same_address = customer->addressed != NULL &&
                              customer->addressed->stored.address == customer->address_hash;
    const uint32_t same = (same_address ? OF_ADDRESS : 0) | (customer->named ? TL_DETAIL(NAME) : 0);

    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++)
        if ((same >> part & 1u) != 0 && tl_draft_hash(d, part) != 0)
            d->given[part] = tl_details_hash(d->records, details, part);
}

static void offer_group(struct tl_customer_draft *d, const char *group)
{
    if (group[0] == '\0' || strlen(group) > TL_CUSTOMER_GROUP_MAX ||
        tl_json_has_str(d->record.about, "listed_group", group))
        return;
    tl_json_set_str(d->record.about, "listed_group", group);
    TL_COPY(d->record.care.group, group);
    d->dirty = true;
}

static void note_differences(struct tl_list_customer *customer, const struct tl_customer_draft *d,
                             uint32_t differing)
{
    for (uint32_t part = 0; part < TL_CUSTOMER_PARTS; part++) {
        const bool marked = tl_details_mark(d->record.details, part)[0] != '\0';

        if ((differing >> part & 1u) == 0)
            continue;
        customer->debtor_wins = customer->debtor_wins || (marked && d->dirty);
        customer->staff_win = customer->staff_win || (!marked && (d->by_hand >> part & 1u) != 0);
    }
}

/* Offers the row to its open record.  False: the customer was erased, and no file brings it back.
 */
static bool offer(const struct tl_reconcile *r, struct tl_list_customer *customer,
                  struct tl_customer_draft *d, bool storing)
{
    struct tl_json *details;
    bool whole;

    if (!customer->has_debt && (d->record.erased || (customer->has_erased && !d->record.stored)))
        return false;
    if (!d->record.stored && customer->key[0] != '\0')
        open_former(r, customer, d);
    if (!d->record.stored) {
        tl_json_set_str(d->record.about, "number", customer->key);
        tl_json_set_filled(d->record.about, "source", r->run.source);
    }
    details = details_of(r, customer->row, &whole);
    customer->contacts_cut = !whole;
    if (!d->listed)
        recall_given(d, customer, details);
    if (customer->row->whole)
        tl_draft_erase_removed(d, details);
    note_differences(customer, d, tl_draft_offer(d, details, TL_DETAILS_ALL));
    tl_json_free(details);
    offer_group(d, customer->row->group);
    d->dirty = d->dirty || !d->listed || !d->record.stored;
    d->listed = true;
    tl_draft_find_parent(d, storing);
    return true;
}

/* ---- the plan ---- */

static const char *text_kept(struct tl_reconcile *r, const char *text)
{
    return text[0] != '\0' ? tl_texts_copy(&r->texts, text, strlen(text)) : "";
}

static void plan_customer(struct tl_reconcile *r, struct tl_list_customer *customer)
{
    const struct tl_open_customer *row = customer->row;
    struct tl_customer_draft d;

    tl_draft_open(&d, r->records, &customer->id);
    customer->other_person = customer->key[0] != '\0' && tl_list_customer_is_other(r, row, &d);
    if (offer(r, customer, &d, false) && customer->key[0] != '\0') {
        customer->stores = d.dirty;
        customer->changes = d.touched != 0;
        customer->revision = d.record.revision;
    }
    customer->reachable = tl_draft_text(&d, "street")[0] != '\0' ||
                          tl_draft_text(&d, "email")[0] != '\0' ||
                          tl_draft_text(&d, "phone")[0] != '\0';
    if (row->name[0] == '\0')
        customer->name_wanted =
            tl_person_hash(r->records, (const char *[]){row->number, tl_draft_text(&d, "name")}, 2);
    if (row->state[0] == '\0') {
        customer->state = text_kept(r, tl_draft_text(&d, "state"));
        customer->postcode = text_kept(r, tl_draft_text(&d, "zip"));
        customer->country = text_kept(r, tl_draft_text(&d, "country"));
    }
    tl_draft_fini(&d);
}

static bool is_renamed(const struct tl_list_debt *debt, const struct tl_list_customer *customer)
{
    return debt->item != NULL && debt->number[0] != '\0' && customer->key[0] != '\0' &&
           (debt->source != NULL || strcmp(debt->customer, customer->key) != 0);
}

static void note_debt(const struct tl_reconcile *r, struct tl_list_debt *debt,
                      struct tl_list_customer *customer)
{
    debt->renamed = is_renamed(debt, customer);
    customer->has_erased = customer->has_erased || debt->erased;
    customer->has_debt =
        customer->has_debt || (!debt->erased && (debt->exists || debt->item != NULL));
    customer->doubted = customer->doubted || debt->copy.state == TL_COPY_UNTRUSTED;
    if (debt->renamed && debt->customer[0] != '\0' && !debt->reassigned &&
        !debt->difference.foreign)
        customer->former = tl_customer_id(
            r->records, debt->source != NULL ? debt->source : r->run.source, debt->customer);
}

static enum tl_status read_back(struct tl_reconcile *r, struct tl_why *why)
{
    const struct tl_customer_work w = work_of(r);
    struct tl_case_ids unread = {0};
    enum tl_status status;

    tl_list_copies_load(r);
    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];

        if (debt->exists && !debt->erased && debt->stored.name != TL_NAME_FORMER &&
            debt->copy.state != TL_COPY_KNOWN && tl_list_any_customer_of(r, debt) != NULL)
            tl_case_ids_add(&unread, &debt->id);
    }
    status = tl_customer_read_back(&w, &unread, why);
    if (unread.count > 0)
        tl_list_copies_load(r);
    tl_mem_free(unread.at);
    return status;
}

enum tl_status tl_list_records_compare(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    r->has_records = tl_workspace_may(r->ws, TL_RIGHT_VAULT);
    if (!r->has_records)
        return TL_OK;
    status = read_back(r, why);
    for (size_t i = 0; i < r->debts; i++) {
        struct tl_list_customer *customer = tl_list_any_customer_of(r, &r->debt[i]);

        if (customer != NULL)
            note_debt(r, &r->debt[i], customer);
    }
    for (size_t i = 0; i < all_customers(r) && status == TL_OK; i++) {
        if (r->customer[i].key[0] != '\0')
            r->customer[i].id = tl_customer_id(r->records, r->run.source, r->customer[i].key);
        plan_customer(r, &r->customer[i]);
    }
    return status == TL_OK ? tl_db_status(r->records->db, why) : status;
}

size_t tl_list_unlisted_changes(const struct tl_reconcile *r)
{
    size_t count = 0;

    for (size_t i = r->list.customer_count; r->customer != NULL && i < all_customers(r); i++)
        count += r->customer[i].changes && !tl_list_customer_waits(r, &r->customer[i]);
    return count;
}

struct tally {
    size_t count;
    const char *first;
};

static void count_if(struct tally *t, bool holds, const struct tl_list_customer *customer)
{
    if (holds && t->count++ == 0)
        t->first = customer->key;
}

static void count_identity(struct tl_filler_counts *counts, const char *const *identity,
                           const char *key)
{
    char where[sizeof counts->first[0]];

    if (identity == NULL)
        return;
    TL_SHORTEN(where, "for '%s'", key);
    for (size_t i = TL_IDENTITY_BORN; i <= TL_IDENTITY_SSN; i++)
        tl_filler_counts_add(counts, tl_bytes_str(tl_identity_fields[i]), tl_bytes_str(identity[i]),
                             where);
}

static void warn_of_fillers(const struct tl_reconcile *r)
{
    struct tl_filler_counts counts = {.count = {0}};

    for (size_t i = 0; i < all_customers(r); i++) {
        const struct tl_open_customer *row = r->customer[i].row;
        const char *const texts[][2] = {
            {"street", row->street}, {"email", row->email}, {"phone", row->phone}};
        char where[sizeof counts.first[0]];

        TL_SHORTEN(where, "for '%s'", r->customer[i].key);
        for (size_t k = 0; k < TL_COUNT(texts); k++)
            tl_filler_counts_add(&counts, tl_bytes_str(texts[k][0]), tl_bytes_str(texts[k][1]),
                                 where);
        count_identity(&counts, row->identity, r->customer[i].key);
    }
    for (size_t i = 0; i < r->list.item_count; i++)
        count_identity(&counts, r->list.items[i].identity, r->list.items[i].number);
    tl_filler_counts_warn(&counts, tl_workspace_listener(r->ws));
}

void tl_list_records_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    struct tally debtor = {0};
    struct tally staff = {0};
    struct tally cut = {0};
    struct tally doubted = {0};

    for (size_t i = 0; i < all_customers(r); i++) {
        const struct tl_list_customer *c = &r->customer[i];

        count_if(&debtor, c->debtor_wins, c);
        count_if(&staff, c->staff_win, c);
        count_if(&cut, c->contacts_cut, c);
        count_if(&doubted, c->doubted && !c->reachable && !c->unlisted, c);
    }
    warn_of_fillers(r);
    if (debtor.count > 0)
        tl_warn(listener, NULL,
                "customers that keep the address, email, phone or language that the debtor gave on "
                "the portal, instead of the file's: %zu, such as '%s'",
                debtor.count, debtor.first);
    if (staff.count > 0)
        tl_inform(listener, NULL,
                  "customers that keep a correction by staff, because their details here have not "
                  "changed since: %zu, such as '%s'",
                  staff.count, staff.first);
    if (cut.count > 0)
        tl_warn(listener, NULL,
                "customers with more than %u email addresses, or one that is too long: %zu, such "
                "as '%s'; those addresses get nothing",
                TL_CUSTOMER_CONTACTS_MAX, cut.count, cut.first);
    if (doubted.count > 0)
        tl_warn(listener, NULL,
                "customers whose new debts get no address, because another member changed the "
                "personal data: %zu, such as '%s'; review that change, or enter the right details",
                doubted.count, doubted.first);
}

/* ---- storing ---- */

/* Until its vault has the new customer, nothing may be read back from it or copied to it. */
static void refile(struct tl_reconcile *r, struct tl_list_debt *debt,
                   const struct tl_list_customer *customer)
{
    struct tl_customer_copy copy = tl_customer_copy_of(r->records, &debt->id);
    const struct tl_customer_id was = copy.customer;

    copy.customer = customer->id;
    copy.state = debt->copy.state = TL_COPY_PENDING;
    copy.revision = debt->copy.revision = -1;
    copy.seen = copy.seen != 0 ? copy.seen : 1;
    tl_customer_copy_put(r->records, &copy);
    if (debt->customer[0] == '\0')
        tl_customer_record_erase_unused(r->records, &was);
}

/* A customer whose rows are all refused stays as it is.  With `again`, it is looked at although its
 * row has not changed. */
static void keep_customer(struct tl_reconcile *r, struct tl_list_customer *customer, bool again)
{
    struct tl_customer_draft d;

    if ((!customer->stores && !again && customer->former.text[0] == '\0') ||
        tl_list_customer_waits(r, customer) || (!customer->unlisted && !customer->accepted))
        return;
    tl_draft_open(&d, r->records, &customer->id);
    if (offer(r, customer, &d, true))
        tl_draft_save(&d);
    if (d.record.stored)
        tl_customer_record_erase_unused(r->records, &customer->former);
    else if (customer->former.text[0] != '\0')
        tl_customer_record_leave(r->records, &customer->former, &customer->id);
    tl_draft_fini(&d);
}

static bool is_job(const struct tl_list_customer *customer)
{
    return strchr(customer->row->name, ':') != NULL;
}

void tl_list_records_keep(struct tl_reconcile *r)
{
    bool may_have_new_parent = false;

    for (size_t i = 0; i < r->debts && r->has_records; i++) {
        struct tl_list_customer *customer = tl_list_any_customer_of(r, &r->debt[i]);

        if (customer != NULL && r->debt[i].item != NULL && tl_list_debt_is_named(&r->debt[i]))
            customer->accepted = true;
        if (customer != NULL && tl_list_debt_is_named(&r->debt[i]) && r->debt[i].renamed)
            refile(r, &r->debt[i], customer);
    }
    /* Jobs come last, or one would take the first of two namesakes for its parent. */
    for (size_t i = 0; i < all_customers(r); i++) {
        if (is_job(&r->customer[i]))
            continue;
        may_have_new_parent = may_have_new_parent || r->customer[i].stores;
        keep_customer(r, &r->customer[i], false);
    }
    for (size_t i = 0; i < all_customers(r); i++)
        if (is_job(&r->customer[i]))
            keep_customer(r, &r->customer[i], may_have_new_parent);
}

/* ---- copying ---- */

struct turn {
    const struct tl_list_customer *customer;
    struct tl_list_debt *debt;
};

TL_ORDER(by_customer, struct turn, TL_COMPARE_PLACES(a->customer, b->customer));

static uint32_t parts_stated(const struct tl_open_customer *row)
{
    const uint32_t parts = (row->street[0] != '\0' ? TL_DETAIL(POSTAL) : 0) |
                           (row->email[0] != '\0' ? TL_DETAIL(EMAIL) | TL_DETAIL(OTHERS) : 0) |
                           (row->phone[0] != '\0' ? TL_DETAIL(PHONE) : 0);

    return parts != 0 ? parts : OF_ADDRESS;
}

static void add_debt(const struct tl_reconcile *r, struct tl_customer_copier *c,
                     const struct tl_customer_draft *d, const struct turn *turn)
{
    const struct tl_list_debt *debt = turn->debt;
    const struct tl_open_customer *row = turn->customer->row;
    const struct tl_vault_text number = {tl_bytes_str(TL_LABEL_CUSTOMER),
                                         tl_bytes_str(row->number)};
    struct tl_customer_copy copy = {.case_id = debt->id, .revision = -1};
    const struct tl_list_news news = tl_list_news_for(turn->customer, debt);
    /* An imported debt may differ from its record in what the list says. */
    const uint32_t stated =
        (news.name ? TL_DETAIL(NAME) : 0) | (news.address ? parts_stated(row) : 0);

    if (debt->copy.state != TL_COPY_UNREAD || debt->exists)
        copy = tl_customer_copy_of(r->records, &debt->id);
    if (copy.state == TL_COPY_APART || (!debt->exists && debt->stored.name == 0))
        copy.revision = -1;
    if (debt->stored.name == TL_NAME_FORMER)
        tl_people_renew(&c->people, &debt->id);
    if (number.value.len > 0 && !turn->customer->unlisted)
        (news.name ? tl_people_add : tl_people_repeat)(&c->people, &debt->id, &number);
    tl_list_fields_add(r, &c->people, turn->debt);
    tl_customer_copying_add(c, d, &copy, turn->customer->unlisted ? 0 : stated);
}

static bool is_due(const struct tl_reconcile *r, const struct turn *turn)
{
    const struct tl_list_debt *debt = turn->debt;

    return turn->customer != NULL &&
           (tl_list_person_is_due(r, debt) ||
            (debt->copy.behind && debt->open && !debt->renamed && !debt->erased &&
             debt->difference.kind != TL_CHANGE_GONE && debt->copy.state == TL_COPY_KNOWN));
}

static enum tl_status send_turns(struct tl_reconcile *r, const struct turn *turn, size_t count,
                                 struct tl_why *why)
{
    const struct tl_customer_work w = work_of(r);
    struct tl_customer_copier copying = {.work = &w};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK;) {
        struct tl_list_customer customer = *turn[i].customer;
        const struct tl_list_customer *same = turn[i].customer;
        struct tl_customer_draft d;

        /* Rows without a customer have no record, but may have an address. */
        tl_draft_open(&d, r->records, &customer.id);
        if (customer.key[0] == '\0')
            (void)offer(r, &customer, &d, false);
        for (; i < count && turn[i].customer == same; i++)
            add_debt(r, &copying, &d, &turn[i]);
        tl_draft_fini(&d);
        if (i == count || copying.count >= COPIES_A_STEP)
            status = tl_customer_copying_send(&copying, why);
    }
    r->people = copying.put + tl_list_unlisted_changes(r);
    return status;
}

enum tl_status tl_list_records_send(struct tl_reconcile *r, struct tl_why *why)
{
    struct turn *turn = tl_mem_new(r->debts + 1u, sizeof *turn);
    size_t count = 0;
    enum tl_status status;

    if (r->has_records)
        tl_list_copies_load(r);
    for (size_t i = 0; i < r->debts && r->has_records; i++) {
        turn[count] = (struct turn){tl_list_any_customer_of(r, &r->debt[i]), &r->debt[i]};
        count += is_due(r, &turn[count]);
    }
    TL_SORT(turn, count, by_customer);
    status = send_turns(r, turn, count, why);
    tl_mem_free(turn);
    return status == TL_OK ? tl_list_people_note(r, why) : status;
}
