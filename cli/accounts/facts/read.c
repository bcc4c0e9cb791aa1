/* Reads the vaults that have changed: copies their facts, records their statuses, and fills their
 * blanks from the client's answers. */
#include "following.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/today.h"
#include "cases/itemization.h"
#include "client/names.h"
#include "client/vault_read.h"
#include "import/batch_people.h"
#include "people/consumer_facts.h"
#include "records/labels.h"
#include "workspace/creditor.h"

#include "tl/file.h"
#include "tl/law_entries.h"

#define PAGE     256u
#define ANSWERED TL_FIELD_ANSWERED "%s"

struct read_debt {
    struct tl_id id;
    int64_t stamp;
    struct tl_facts_debt of;
    bool found;
    bool waits;                /* for the data, or a newer version of it */
    enum tl_debt_kind by_name; /* of its owner */
    struct tl_copied_facts copy;
    struct tl_stated_itemization itemization;
};

struct page {
    struct tl_person_follower *f;
    int32_t today;
    struct tl_json *own_name;
    struct read_debt debt[PAGE];
    size_t count;
    struct tl_id id[PAGE]; /* those to ask the vault for */
    struct read_debt *asked[PAGE];
    struct tl_people answers;
    struct tl_facets facets;
};

void tl_facts_add_text(struct tl_people *people, const struct tl_id *id, const char *name,
                       const char *value)
{
    tl_people_add(people, id, &(struct tl_vault_text){tl_bytes_str(name), tl_bytes_str(value)});
}

void tl_facts_add_answer(struct tl_people *people, const struct tl_id *id,
                         enum tl_intake_field field, const char *value)
{
    TL_TEXT(name, ANSWERED, tl_intake_field_name(field));

    tl_facts_add_text(people, id, tl_intake_field_name(field), value);
    tl_facts_add_text(people, id, name, value);
}

/* ---- the vault ---- */

static struct tl_bytes value_of(struct tl_list fields, const char *name)
{
    struct tl_personal_field field;

    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        if (tl_bytes_eq(field.name, tl_bytes_str(name)))
            return field.value;
    return TL_BYTES_NONE;
}

/* A later row may have replaced the answer. */
static uint32_t answered_in(struct tl_list fields)
{
    uint32_t answered = 0;
    TL_EMPTY_TEXT(name);

    for (enum tl_intake_field field = TL_INTAKE_KIND; field <= TL_INTAKE_INCURRED; field++) {
        const struct tl_bytes value = value_of(fields, tl_intake_field_name(field));

        tl_text_set(&name, ANSWERED, tl_intake_field_name(field));
        if (value.len > 0 && tl_bytes_eq(value, value_of(fields, name)))
            answered |= 1u << field;
    }
    return answered;
}

static int64_t versions_of(const struct page *page, const struct tl_id *id)
{
    return tl_db_number(
        page->f->reader.book->db,
        "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT' AND void = 0",
        TL_VALUES(TL_ID_TEXT(id)), 0);
}

/* A client need not have told its agency that it buys debts. */
static void take_owner(const struct page *page, struct read_debt *debt, struct tl_bytes original)
{
    struct tl_workspace *ws = page->f->ws;
    struct tl_json *owner = tl_creditor_name(ws, &debt->id, debt->of.c.owner, page->own_name);
    const char *name = tl_json_chars(owner);

    if (name != NULL) {
        debt->by_name = tl_provider_kind_of(tl_bytes_str(name));
        debt->copy.stated.resold = original.len > 0 &&
                                   !tl_party_find(tl_names(ws->client), original, &(uint32_t){0}) &&
                                   !tl_is_same_firm(original, tl_bytes_str(name));
    }
    tl_json_free(owner);
}

static void take_answer(void *host, size_t index, const struct tl_answer *answer)
{
    const struct page *page = host;
    struct read_debt *debt = page->asked[index];
    struct tl_personal data = {.version = 0};
    struct tl_work_person person;

    debt->found = answer->status == TL_OK &&
                  tl_record_decode(&tl_personal_record, &data, answer->body) == TL_OK;
    debt->waits = !debt->found || data.version < versions_of(page, &debt->id);
    if (!debt->found)
        return;
    debt->copy.stated = tl_stated_facts_of(data.fields, page->today);
    debt->copy.answered = answered_in(data.fields);
    take_owner(page, debt, value_of(data.fields, tl_intake_field_name(TL_INTAKE_CREDITOR)));
    tl_work_person_take(&person, &data);
    debt->itemization = person.itemization;
    tl_wipe(&person, sizeof person);
}

static void ask_vault(struct page *page)
{
    struct tl_person_follower *f = page->f;
    size_t asks = 0;

    for (struct read_debt *debt = page->debt; debt < page->debt + page->count; debt++) {
        debt->of = tl_facts_debt_read(f->ws, &debt->id);
        if (debt->of.record == NULL || versions_of(page, &debt->id) == 0 ||
            tl_label_is_erased(f->records, &debt->id))
            continue;
        page->id[asks] = debt->id;
        page->asked[asks++] = debt;
    }
    if (asks > 0 && tl_following_is_ok(f))
        f->status = tl_vault_read_each(
            f->ws->client,
            &(struct tl_vault_reading){page->id, asks, "debt-facts", take_answer, page}, f->why);
}

/* ---- statuses ---- */

/* A status is recorded once, so it stays ended after staff have ended it. */
static void record_status(struct page *page, const struct read_debt *debt,
                          enum tl_intake_field field)
{
    static const enum tl_consumer_fact facts[] = {[TL_INTAKE_DECEASED] = TL_FACT_DECEASED,
                                                  [TL_INTAKE_BANKRUPT] = TL_FACT_BANKRUPT,
                                                  [TL_INTAKE_ATTORNEY] = TL_FACT_ATTORNEY,
                                                  [TL_INTAKE_CEASE] = TL_FACT_CEASE};
    const struct tl_genesis *names = page->f->reader.book->names;
    const struct tl_case *c = &debt->of.c;
    struct tl_entry entry = {.case_id = debt->id, .value_date = TL_DATE_NONE};
    union tl_body body;

    if (field == TL_INTAKE_DISPUTED) {
        if (c->disputes.count > 0)
            return;
        entry.type = TL_ENTRY_DISPUTE_OPENED;
        body.dispute = (struct tl_body_dispute){tl_bytes_str("from-the-file"),
                                                tl_dispute_regime(names, c, c->holder),
                                                TL_DISPUTE_OTHER, 0, true};
    } else {
        tl_facets_read(&page->facets, c->facets);
        if (tl_consumer_fact_stands(c, &page->facets.debtor[0].d, facts[field]))
            return;
        entry.type = tl_consumer_fact_entry(
            &(struct tl_consumer_report_request){.fact = facts[field],
                                                 .chapter = debt->copy.stated.chapter},
            c, names->rules, &body);
    }
    (void)tl_following_plan(
        page->f, entry, &body,
        (struct tl_entry_name){"status", tl_bytes_str(tl_intake_field_name(field))});
}

/* ---- the client's answers ---- */

static int32_t balance_day(const struct tl_stated_facts *stated, const struct tl_debt_facts *facts,
                           uint8_t by)
{
    if (by == TL_ITEMISED_TRANSACTION)
        return facts->incurred_on;
    if (by == TL_ITEMISED_PAYMENT)
        return stated->paid_on;
    if (by == TL_ITEMISED_CHARGE_OFF)
        return stated->charged_off_on;
    return by == TL_ITEMISED_STATEMENT ? stated->statement_on : TL_DATE_NONE;
}

/* The answer says that the balance that the debt came with has not changed since that date.  A row
 * with a later payment shows otherwise. */
static void itemize(struct page *page, const struct read_debt *debt,
                    const struct tl_debt_facts *facts, uint8_t by)
{
    static const char *const names[TL_STATED_PARTS] = {TL_STATED_FIELD_NAMES};
    const struct tl_case *c = &debt->of.c;
    const int32_t on = balance_day(&debt->copy.stated, facts, by);
    struct tl_stated_itemization stated = {{""}};

    if (on == TL_DATE_NONE || debt->copy.stated.paid_on > on || c->unexplained_minor != 0 ||
        (c->taken_over && c->paid_on != TL_DATE_NONE && c->paid_on < c->came_on) ||
        debt->itemization.part[TL_STATED_BALANCE][0] != '\0')
        return;
    TL_FORMAT_INTO(stated.part[TL_STATED_TYPE], TL_STATED_TEXT, "%s",
                   tl_name_of(&tl_itemised_names, by));
    tl_date_text(stated.part[TL_STATED_DATE], on);
    TL_FORMAT_INTO(stated.part[TL_STATED_BALANCE], TL_STATED_TEXT, "%.27s",
                   TL_MONEY(c->principal_charged_minor, c->currency, TL_MONEY_PLAIN));
    if (tl_itemize(page->f->reader.book, c, &stated).state != TL_ITEMIZATION_KNOWN)
        return;
    for (size_t part = TL_STATED_TYPE; part <= TL_STATED_BALANCE; part++)
        tl_facts_add_text(&page->answers, &debt->id, names[part], stated.part[part]);
}

/* The vault gets it, where it changes the kind, because reports and other members read only that.
 */
static void take_client_kind(struct page *page, struct read_debt *debt, enum tl_debt_kind answered,
                             enum tl_debt_kind known)
{
    const bool by_name =
        answered == TL_DEBT_KIND_UNKNOWN ||
        (answered == TL_DEBT_KIND_MEDICAL && debt->by_name == TL_DEBT_KIND_HOSPITAL);
    const char *word = tl_debt_kind_product(by_name ? debt->by_name : answered);
    struct tl_stated_facts *stated = &debt->copy.stated;

    tl_stated_facts_take(stated, tl_bytes_str(TL_FIELD_CLIENT_KIND), tl_bytes_str(word),
                         page->today);
    if (tl_known_facts_of(&debt->of.c, stated, page->today).kind != known)
        tl_facts_add_text(&page->answers, &debt->id, TL_FIELD_CLIENT_KIND, word);
}

static void fill_blanks(struct page *page, struct read_debt *debt,
                        const struct tl_debt_facts *facts)
{
    const struct tl_fact_answers given = tl_fact_answers_of(page->f->records, debt->of.client);
    const struct tl_stated_facts *stated = &debt->copy.stated;
    const struct tl_case *c = &debt->of.c;

    take_client_kind(page, debt, given.kind, facts->kind);
    if (facts->kind == TL_DEBT_KIND_UNKNOWN && given.kind != TL_DEBT_KIND_UNKNOWN)
        tl_facts_add_answer(&page->answers, &debt->id, TL_INTAKE_KIND,
                            tl_debt_kind_product(given.kind));
    if (stated->due_is_first == TL_STATED_NEITHER && stated->missed_on == TL_DATE_NONE) {
        if (given.due_is_first == TL_STATED_YES && !facts->missed_known)
            tl_facts_add_text(&page->answers, &debt->id, TL_FIELD_DUE_IS_FIRST, "yes");
        if (given.due_is_first == TL_STATED_NO && c->due_on != TL_DATE_NONE &&
            c->due_on < c->came_on)
            tl_facts_add_text(&page->answers, &debt->id, TL_FIELD_DUE_IS_FIRST, "no");
    }
    if (debt->copy.unitemized && given.has_balance_date)
        itemize(page, debt, facts, given.balance_date);
}

/* ---- a page of debts ---- */

static void take_facts(struct page *page, struct read_debt *debt)
{
    struct tl_stated_facts *stated = &debt->copy.stated;
    const struct tl_debt_facts facts = tl_known_facts_of(&debt->of.c, stated, page->today);

    debt->copy.unitemized =
        tl_itemize(page->f->reader.book, &debt->of.c, &debt->itemization).state !=
        TL_ITEMIZATION_KNOWN;
    for (enum tl_intake_field field = TL_INTAKE_DECEASED; field <= TL_INTAKE_CEASE; field++)
        if ((stated->statuses & TL_INTAKE_STATUS_BIT(field)) != 0)
            record_status(page, debt, field);
    /* An import stores its people after its entries, and an answer must not come in between. */
    if (debt->found && !debt->waits)
        fill_blanks(page, debt, &facts);
    stated->adult_on = facts.minor ? INT32_MAX : facts.was_minor ? page->today : TL_DATE_NONE;
}

/* With another stamp, the debt has changed again, and stays unread. */
static void store(const struct page *page, const struct read_debt *debt)
{
    struct tl_records *records = page->f->records;

    if (debt->of.record != NULL && (debt->found || !debt->waits))
        tl_copied_facts_keep(records, &debt->id, &debt->copy);
    tl_db_put(records->db,
              "UPDATE debt_fact SET unread = (unread + 1) * ? WHERE case_id = ? AND stamp = ?",
              TL_VALUES(debt->waits, TL_ID_TEXT(&debt->id), debt->stamp));
}

/* The entries come first: a debt that counts as read gets messages. */
static void read_page(struct page *page)
{
    struct tl_person_follower *f = page->f;

    ask_vault(page);
    for (size_t i = 0; i < page->count && tl_following_is_ok(f); i++)
        if (page->debt[i].of.record != NULL)
            take_facts(page, &page->debt[i]);
    tl_following_send(f);
    if (page->answers.count > 0 && tl_following_is_ok(f)) {
        uint64_t put = 0;

        f->status = tl_people_send(&page->answers, f->ws->client, &put, f->why);
        f->sent += put;
    }
    tl_people_free(&page->answers);
    if (tl_following_is_ok(f)) {
        tl_db_begin(f->records->db);
        for (size_t i = 0; i < page->count; i++)
            store(page, &page->debt[i]);
        f->status = tl_records_commit(f->records->db, f->why);
    }
    for (size_t i = 0; i < page->count; i++)
        tl_mem_free(page->debt[i].of.record);
    tl_wipe(page->debt, sizeof page->debt);
}

static void add_debt(struct page *page, const struct tl_id *id)
{
    page->debt[page->count++] = (struct read_debt){
        .id = *id,
        .stamp = tl_db_number(page->f->records->db, "SELECT stamp FROM debt_fact WHERE case_id = ?",
                              TL_VALUES(TL_ID_TEXT(id)), 0),
        .copy.stated = tl_stated_facts_none()};
}

void tl_facts_read(struct tl_person_follower *f, struct tl_case_ids *changed)
{
    struct page *page = tl_mem_new(1, sizeof *page);

    page->f = f;
    page->today =
        f->reader.book->closed_on < tl_today() ? tl_today() : f->reader.book->closed_on + 1;
    tl_case_ids_select(changed, f->records->db,
                       "SELECT case_id" TL_FACTS_UNREAD " ORDER BY case_id", NULL, 0);
    page->own_name = changed->count > 0 ? tl_own_name(f->ws) : NULL;
    for (size_t at = 0; at < changed->count && tl_following_is_ok(f);) {
        for (page->count = 0; page->count < PAGE && at < changed->count; at++)
            add_debt(page, &changed->at[at]);
        read_page(page);
    }
    tl_json_free(page->own_name);
    tl_mem_free(page);
}
