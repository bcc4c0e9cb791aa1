/* Adds to a case's standing what its forms need besides the state of the debt: what is on file for
 * it, what its customer's other debts have, and what the office is set up to send. */
#include "private.h"

#include "actions/act.h"
#include "actions/collectible.h"
#include "actions/erasure.h"
#include "autopay/originator.h"
#include "base/among.h"
#include "base/mem.h"
#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "office_settings/sender_copy.h"
#include "people/consumer_facts.h"
#include "people/contacts.h"
#include "pipeline/ways.h"
#include "records/messages.h"
#include "reporting/receivables.h"
#include "reporting/table.h"

#include "tl/attachments.h"

struct customer_facts {
    struct tl_facets facets; /* room for one debt's */
    struct tl_json *reported;
    bool open;
    bool automatic;
    bool free; /* a debt is owed, and has no plan or settlement */
};

static bool is_automatic(const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet first;

    return tl_list_next(&facets, &tl_facet_record, &first) && first.autopay;
}

static void take_debt(struct customer_facts *all, const struct tl_case *c)
{
    tl_facets_read(&all->facets, c->facets);
    all->open = all->open || !tl_case_ended(c);
    all->free = all->free || (!tl_case_ended(c) && tl_case_net(c) > 0 && c->deal != TL_DEAL_PLAN &&
                              c->deal != TL_DEAL_SETTLEMENT);
    all->automatic = all->automatic || is_automatic(c);
    for (uint32_t debtor = 0; debtor < tl_facets_debtors(&all->facets); debtor++)
        for (uint8_t fact = 0; fact < TL_CONSUMER_FACTS; fact++)
            if (tl_consumer_fact_stands(c, &all->facets.debtor[debtor].d, fact) &&
                !tl_json_holds(all->reported, tl_name_of(&tl_consumer_fact_names, fact)))
                tl_json_add(all->reported, tl_json_str(tl_name_of(&tl_consumer_fact_names, fact)));
}

/* A customer may have thousands of debts.  The open ones come first, and a few tell enough. */
static void set_customer(struct tl_timeline *t, struct tl_json *row)
{
    struct customer_facts *all = tl_mem_new(1, sizeof *all);
    struct tl_case c;

    all->reported = tl_json_array();
    take_debt(all, &t->c);
    if (t->customer != NULL && !t->shared)
        TL_FEW_ROWS (other, t->book->db,
                     "SELECT c.case_id, c.record FROM name n CROSS JOIN case_now c WHERE c.case_id "
                     "= n.case_id AND"
                     " c.party <> 0 AND n.customer = ? AND c.case_id <> ? ORDER BY c.ended, "
                     "c.owed_minor DESC LIMIT 100",
                     TL_VALUES(t->customer, t->hex))
            if (tl_book_case_read(t->book, other, "record", &c))
                take_debt(all, &c);
    TL_SET(row, TL_TREE("reported", all->reported), TL_FLAG("customer_open", all->open),
           TL_FLAG("customer_free", all->free), TL_FLAG("customer_autopay", all->automatic));
    tl_mem_free(all);
}

static bool has_documents(struct tl_timeline *t)
{
    struct tl_sink *sink = tl_sink_tree();
    bool has = false;

    if (tl_attachments(t->ws, &(struct tl_attachment_request){.case_name.name = t->hex}, sink,
                       &(struct tl_why){0}) == TL_OK)
        TL_EACH_ITEM (document, tl_sink_tree_value(sink))
            has = has || !tl_json_has_str(document, "state", "withdrawn");
    tl_sink_free(sink);
    return has;
}

static bool is_stopped(struct tl_timeline *t, const char *address, enum tl_way way)
{
    const struct tl_alias alias = tl_address_alias(t->records, address);

    return address[0] != '\0' && tl_address_stopped(t->records, &alias, way) != TL_STOP_NONE;
}

struct tl_json *tl_standing_stopped(struct tl_timeline *t, const struct tl_work_person *person,
                                    const struct tl_personal *data)
{
    struct tl_contact_list *all = tl_mem_new(1, sizeof *all);
    struct tl_list fields = data->fields;
    struct tl_json *stopped = NULL;
    struct tl_personal_field field;

    tl_contacts_add_cell(all, person->email);
    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (tl_bytes_eq(field.name, tl_bytes_str(TL_FIELD_CONTACTS)))
            tl_contacts_add_field(all, field.value);
    for (size_t i = 0; i < all->count && stopped == NULL; i++)
        if (is_stopped(t, all->at[i].email, TL_WAY_EMAIL))
            stopped = tl_json_str(all->at[i].email);
    if (stopped == NULL && is_stopped(t, person->phone, TL_WAY_TEXTS))
        stopped = tl_json_str(person->phone);
    tl_wipe(&field, sizeof field);
    tl_wipe(all, sizeof *all);
    tl_mem_free(all);
    return stopped;
}

/* Something forbids the channel that a few hours or days do not end. */
static bool is_barred(const struct tl_json *channels, enum tl_way way)
{
    static const char *const timed[] = {"RF-01", "RF-02", "RF-05", "RF-27", "ST-01", "ST-02"};
    const struct tl_json *channel = tl_json_find(channels, "channel", tl_ways[way].word);

    TL_EACH_ITEM (reason, tl_json_get(channel, "reasons"))
        if (!tl_json_get_bool(channel, "allowed") &&
            !TL_IS_AMONG(tl_json_get_str(reason, "rule"), timed))
            return true;
    return false;
}

/* Without the person nothing is known of consent, which only a business need not give. */
static bool takes_email(struct tl_timeline *t, const struct tl_work_person *person,
                        const struct tl_json *channels)
{
    if (person == NULL)
        return t->c.debt_class != TL_DEBT_CONSUMER && tl_receivable_holds(&t->c) == 0;
    return person->email[0] != '\0' && !is_stopped(t, person->email, TL_WAY_EMAIL) &&
           !is_barred(channels, TL_WAY_EMAIL);
}

static bool takes_debits(struct tl_timeline *t)
{
    struct tl_originator originator = {.set = false};
    enum tl_scheme scheme;

    if (tl_scheme_of(&scheme, t->c.currency))
        tl_originator_load(&originator, t->records->db, scheme);
    return originator.set;
}

/* Whether money may be asked for, by the check that plans and promises make. */
static bool is_collectible(struct tl_timeline *t)
{
    struct tl_why why = {0};
    struct tl_action_session a = {.ws = t->ws, .book = t->book, .records = t->records, .why = &why};

    tl_act_check_collectible(&a, &(struct tl_act_debt){.c = t->c, .number = t->hex});
    return a.status == TL_OK;
}

static void add_if(struct tl_json *list, bool holds, const char *word)
{
    if (holds)
        tl_json_add(list, tl_json_str(word));
}

/* tl_on_request_add has the last word on these. */
static void set_messages(struct tl_timeline *t, struct tl_json *row,
                         const struct tl_work_person *person, const struct tl_json *channels)
{
    struct tl_json *copy = tl_settings_copy(t->records, TL_COPY_SENDING);
    struct tl_due_list list = {.outlook = t->outlook};
    const struct tl_due *due = tl_due_add_case(&list, t->book, &t->c.id);
    struct tl_send_rules rules = {.letters = false};
    const bool sends = tl_send_rules_take(&rules, tl_json_get(copy, "rules")) && due != NULL;
    const bool emails =
        sends && !tl_json_has_str(copy, "from", "") && takes_email(t, person, channels);
    const bool asks = sends && !due->untold && !due->disputed;
    const bool links =
        asks && (rules.links ? !due->barred : tl_sender_of_copy(copy).pay_url != NULL);
    const bool letters = sends && rules.letters && channels != NULL && person->street[0] != '\0' &&
                         (!is_barred(channels, TL_WAY_LETTERS) ||
                          (due->disputed && tl_receivable_holds(&t->c) == 0));
    struct tl_json *ways = tl_json_array();
    struct tl_json *kinds = tl_json_array();
    bool texts = false;

    for (uint32_t i = 0; i < rules.reminder_count; i++)
        texts = texts || rules.reminders[i] == TL_WAY_TEXTS;
    add_if(ways, links && emails, "email");
    add_if(ways, links && texts && !is_barred(channels, TL_WAY_TEXTS), "text");
    add_if(kinds, letters && asks, "balance");
    add_if(kinds, letters && due->collector && due->consumer && !due->untold && !due->disputed,
           "validation_copy");
    add_if(kinds, letters && !due->untold && tl_json_get_bool(row, "documents"), "verification");
    TL_SET(row, TL_FLAG("emails", emails), TL_TREE("link_ways", ways), TL_TREE("letters", kinds));
    tl_due_free(&list);
    tl_json_free(copy);
}

void tl_standing_means(struct tl_timeline *t, const struct tl_work_person *person,
                       const struct tl_json *channels, struct tl_json *row)
{
    const struct tl_policy *policy = tl_outlook_of(t->outlook, &t->c).policy;
    const int32_t erasable_on = tl_erasure_earliest_on(t->book, &t->c, tl_case_ended(&t->c));
    const struct tl_json *calls = tl_json_find(channels, "channel", tl_ways[TL_WAY_CALLS].word);

    set_customer(t, row);
    TL_SET(
        row, TL_FLAG("uncollectible_now", !tl_case_ended(&t->c) && !is_collectible(t)),
        TL_FLAG("calls_held", tl_json_find(tl_json_get(calls, "reasons"), "rule", "HO-01") != NULL),
        TL_FLAG("unverified",
                t->c.disputes.count == 1 && (t->c.holds >> TL_HOLD_DISPUTE_VALIDATION & 1u) != 0),
        TL_FLAG("recall_announced", t->c.recall_notice_on != TL_DATE_NONE));
    TL_SET(
        row, TL_FLAG("documents", has_documents(t)), TL_FLAG("debits", takes_debits(t)),
        TL_FLAG("legal_hold", policy != NULL && tl_policy_blocked(policy, &t->c, TL_CLASS_ERASE)),
        TL_FLAG("erasable", erasable_on == t->book->closed_on + 1),
        TL_DAY("erasable_on", erasable_on));
    set_messages(t, row, person, channels);
}
