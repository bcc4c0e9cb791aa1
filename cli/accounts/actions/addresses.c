/* Lists a debt's phone numbers and email addresses, and records their status and consent. */

#include "private.h"

#include "base/email_address.h"
#include "base/fillers.h"
#include "base/mem.h"
#include "base/tell.h"
#include "client/requests.h"
#include "import/own_data.h"
#include "people/consents.h"
#include "records/address_token.h"
#include "result/emit.h"

#include "tl/access_log.h"
#include "tl/customer_records.h"
#include "tl/facets.h"
#include "tl/file.h"

#define ADDRESS_TEXT 200u /* as in tl_work_person */

static const char *const statuses[] = {"good", "wrong_person", "bounced", "reassigned", "at_work"};
static const char *const sources[] = {"customer", "creditor", "vendor", "other"};
static const char *const uses[] = {"texts", "recorded_calls",
                                   "email", [TL_USE_PUSH] = "push", [TL_USE_SOCIAL] = "whatsapp"};
static const char *const hows[] = {"by_phone", "in_writing", "online", "in_person"};
const struct tl_names tl_address_status_names = {.at = statuses, .count = 5};
const struct tl_names tl_address_source_names = {.at = sources, .count = 4};
const struct tl_names tl_consent_use_names = {.at = uses, .count = TL_USE_SOCIAL + 1u};
const struct tl_names tl_consent_how_names = {.at = hows, .count = 4};

static const uint8_t scopes[TL_USES] = {TL_CONSENT_SMS, TL_CONSENT_AUTODIAL, TL_CONSENT_EMAIL};

/* One debtor of one debt, and the addresses in the vault: the number, then the email address. */
struct debtor {
    struct tl_action_session *a;
    const struct tl_case *c;
    uint8_t number;
    char main[2][ADDRESS_TEXT];
    bool from_portal[2];
    bool reported; /* the ledger stops calls, because a number was wrong; only for a change */
};

static bool is_email(const char *address)
{
    return strchr(address, '@') != NULL;
}

static bool fits(enum tl_use use, const char *address)
{
    return (use == TL_USE_EMAIL) == is_email(address);
}

static bool is_filler(struct tl_bytes address, bool email)
{
    return email ? tl_filler_email(address) : tl_filler_phone(address);
}

static void take_main(struct debtor *d, struct tl_list fields)
{
    for (size_t email = 0; email < 2; email++) {
        struct tl_bytes value = tl_address_field(fields, d->number, email);
        char name[TL_VAULT_NAME_MAX + 1u];

        if (is_filler(value, email))
            value.len = 0;

        (void)tl_fits(d->main[email], ADDRESS_TEXT, "%.*s", (int)value.len,
                      (const char *)value.ptr);
        tl_address_field_name(name, d->number, email);
        d->from_portal[email] = tl_own_data_has(fields, tl_bytes_str(name));
    }
}

/* The fields live until the client is asked again. */
static struct tl_list fields_of(struct tl_action_session *a, size_t debt, const char *purpose)
{
    const struct tl_vault_query query = {a->debt[debt].c.id, tl_bytes_str(purpose)};
    struct tl_personal data = {.version = 0};

    if (a->status == TL_OK)
        a->status = tl_ask_vault_get(a->ws->client, &query, &data, a->why);
    return a->status == TL_OK ? data.fields : (struct tl_list){TL_BYTES_NONE, 0};
}

static struct tl_consent_query query_of(const struct debtor *d, const char *address)
{
    const struct tl_action_session *a = d->a;
    const struct tl_alias alias = tl_address_alias(a->records, address);

    return (struct tl_consent_query){
        .book = a->book,
        .records = a->records,
        .member = tl_workspace_self(a->ws),
        .key = {d->c->id, d->number, alias,
                tl_address_owner(a->records, d->c->owner, d->number, a->customer)},
        .main =
            strcmp(alias.text, tl_address_alias(a->records, d->main[is_email(address)]).text) == 0,
        .day = a->book->closed_on + 1};
}

static struct tl_json *words_of(const char *address, const char *source)
{
    struct tl_json *words = TL_OBJECT(TL_STR("address", address));

    tl_json_set_given(words, "source", source);
    return words;
}

static struct tl_json *main_words(const struct debtor *d, bool email)
{
    return words_of(d->main[email], d->from_portal[email] ? "customer" : NULL);
}

static bool is_among(const struct debtor *d, const struct tl_json *all, const char *address)
{
    const struct tl_alias alias = tl_address_alias(d->a->records, address);

    TL_EACH_ITEM (item, all)
        if (strcmp(tl_address_alias(d->a->records, tl_json_get_str(item, "address")).text,
                   alias.text) == 0)
            return true;
    return false;
}

/* The caller gets the words of each. */
static struct tl_json *addresses_of(const struct debtor *d)
{
    struct tl_json *all = tl_addresses_kept(d->a->records, &d->c->id, d->number);

    for (size_t email = 0; email < 2; email++)
        if (d->main[email][0] != '\0' && !is_among(d, all, d->main[email]))
            tl_json_add(all, main_words(d, email));
    return all;
}

static void check_databases(struct tl_action_session *a)
{
    if (a->status == TL_OK)
        a->status = tl_db_status(a->book->db, a->why);
    if (a->status == TL_OK)
        a->status = tl_db_status(a->records->db, a->why);
}

/* ---- the list ---- */

static const struct tl_column list_columns[] = {
    TL_COLUMN("debtor", "debtor", NUMBER),
    TL_COLUMN("address", "address", TEXT, .personal = true, .rank = 1),
    TL_COLUMN("main", "main", FLAG, .rank = 3),
    TL_COLUMN("source", "source", WORD, .sparse = true),
    TL_COLUMN("status", "status", WORD, .rank = 3),
    TL_COLUMN("opted_out", "opted out", FLAG),
    TL_COLUMN("consent", "consent", TEXT, .rank = 2),
    TL_COLUMN("consents", "", TREE, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN_END};
const struct tl_shape tl_addresses_shape = {
    "addresses",
    "Phone numbers and email addresses",
    {{.list = true,
      .empty = "No phone number or email address is on file.",
      .columns = list_columns}}};

static bool is_open_on_ledger(const struct debtor *d, const struct tl_debtor_facts *facts,
                              enum tl_use use)
{
    const int32_t day = d->a->book->closed_on + 1;

    if (use == TL_USE_VOICE)
        return tl_debtor_consents(facts, TL_CONSENT_AUTODIAL, day);
    return use == TL_USE_TEXTS ? tl_dealing_of(facts, d->a->self)->sms_until_on >= day
                               : tl_email_open(facts, d->a->self, day, 0);
}

/* NULL: the address has no consent for that. */
static struct tl_json *consent_row(const struct tl_consent_query *q, enum tl_use use)
{
    const struct tl_address_consent found = tl_address_consent(q, use);
    struct tl_json *row = NULL;

    if (found.basis == TL_BASIS_NONE)
        return NULL;
    if (found.pinned)
        (void)tl_address_pin_of(q->records, &q->key, use, &row);
    row = row != NULL ? row : tl_json_object();
    tl_json_set_str(row, "use", uses[use]);
    if (found.basis == TL_BASIS_USED || found.basis == TL_BASIS_HANDED_OVER)
        tl_json_set_str(row, "how", found.basis == TL_BASIS_USED ? "used" : "handed_over");
    if (found.basis == TL_BASIS_LEDGER)
        return row;
    tl_json_set_str(row, "date", TL_DATE(found.on));
    tl_json_set_int(row, "leaf", (int64_t)found.leaf);
    return row;
}

static void add_consents(struct tl_json *row, const struct debtor *d,
                         const struct tl_debtor_facts *facts, const struct tl_consent_query *q)
{
    struct tl_json *consents = tl_json_array();
    char names[40] = "";

    for (enum tl_use use = 0; use < TL_USES; use++) {
        struct tl_json *one =
            fits(use, tl_json_get_str(row, "address")) && is_open_on_ledger(d, facts, use)
                ? consent_row(q, use)
                : NULL;
        const size_t len = strlen(names);

        if (one == NULL)
            continue;
        tl_json_add(consents, one);
        TL_FORMAT_INTO(names + len, sizeof names - len, "%s%s", len > 0 ? ", " : "", uses[use]);
    }
    tl_json_set_str(row, "consent", names);
    tl_json_set(row, "consents", consents);
}

static void complete_row(struct tl_json *row, const struct debtor *d,
                         const struct tl_debtor_facts *facts)
{
    const bool email = is_email(tl_json_get_str(row, "address"));
    const struct tl_consent_query q = query_of(d, tl_json_get_str(row, "address"));
    const uint8_t channel = email ? TL_CHANNEL_EMAIL : TL_CHANNEL_SMS;
    const enum tl_stop stop =
        tl_address_stopped(q.records, &q.key.address, email ? TL_STORED_EMAIL : TL_STORED_TEXTS);
    uint8_t status = tl_address_status_of(q.records, &q.key);

    if (status == TL_STATUS_GOOD && stop == TL_STOP_DEAD)
        status = TL_STATUS_BOUNCED;
    if (status == TL_STATUS_GOOD && q.main && !email && facts->d.wrong_number &&
        !tl_main_number_is_new(&q))
        status = TL_STATUS_WRONG_PERSON;
    TL_SET(row, TL_INT("debtor", d->number), TL_BOOL("main", q.main),
           TL_STR("status", tl_name_of(&tl_address_status_names, status)),
           TL_BOOL("opted_out", stop == TL_STOP_OPTED_OUT ||
                                    (q.main && (facts->d.closed >> channel & 1u) != 0)));
    add_consents(row, d, facts, &q);
}

static void complete_device(struct tl_json *row, const struct debtor *d)
{
    const struct tl_consent_query q = query_of(d, tl_json_get_str(row, "address"));

    tl_device_describe(row, q.records, &q.key);
}

static void add_rows(struct tl_json *rows, const struct debtor *d,
                     const struct tl_debtor_facts *facts)
{
    struct tl_json *all = addresses_of(d);

    TL_EACH_ITEM (item, all) {
        struct tl_json *row = tl_json_keep(item);

        if (tl_is_device(tl_json_get_str(row, "address")))
            complete_device(row, d);
        else
            complete_row(row, d, facts);
        tl_json_free(row);
    }
    for (int main = 1; main >= 0; main--)
        TL_EACH_ITEM (each, all)
            if (tl_json_get_bool(each, "main") == main)
                tl_json_add(rows, tl_json_keep(each));
    tl_json_free(all);
}

enum tl_status tl_addresses(struct tl_workspace *ws, const struct tl_case_name *name,
                            const char *purpose, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target target = {.name = name->name, .kind = TL_TARGET_INVOICE};
    struct tl_action_session a;
    struct tl_facets *facets;
    struct tl_json *rows;
    struct tl_list fields;

    if (purpose == NULL || !tl_access_purpose_ok(tl_bytes_str(purpose)))
        return tl_why_field(why, TL_ERR_USAGE, "purpose",
                            "a read of personal data needs a purpose: one word of a-z 0-9 - _");
    tl_act_begin(&a, ws, &target, TL_TARGET_INVOICE, why);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    facets = tl_mem_new(1, sizeof *facets);
    rows = tl_json_array();
    tl_facets_read(facets, a.debt[0].c.facets);
    fields = fields_of(&a, 0, purpose);
    for (uint32_t i = 0; i < tl_facets_debtors(facets) && a.status == TL_OK; i++) {
        struct debtor d = {.a = &a, .c = &a.debt[0].c, .number = (uint8_t)i};

        take_main(&d, fields);
        add_rows(rows, &d, &facets->debtor[i]);
        tl_wipe(&d, sizeof d);
    }
    tl_mem_free(facets);
    check_databases(&a);
    if (a.status == TL_OK)
        a.status = tl_emit(sink, &tl_addresses_shape, &rows, why);
    else
        tl_json_free(rows);
    return tl_act_free(&a);
}

/* ---- changes ---- */

/* The debtor of each of the target's debts. */
struct address_change {
    struct tl_action_session a;
    struct debtor *debtor;
    struct tl_facets *facets;
};

static void check_address(struct tl_action_session *a, const char *address)
{
    char number[TL_PHONE_TEXT];

    if (address == NULL || strlen(address) >= ADDRESS_TEXT ||
        !(is_email(address) ? tl_email_is_address(address) : tl_phone_dialable(number, address)))
        tl_act_fail(a, TL_ERR_USAGE, "address",
                    "enter one email address, or one phone number with its area code");
}

/* A customer's ended debts need no address, and an agency may no longer read them. */
static bool is_meant(const struct address_change *c, size_t debt)
{
    return !c->a.whole || !tl_case_ended(&c->a.debt[debt].c);
}

static void begin(struct address_change *c, struct tl_workspace *ws,
                  const struct tl_consumer_target *who, const char *address, struct tl_why *why)
{
    struct tl_action_session *a = &c->a;
    size_t meant = 0;

    tl_act_begin(a, ws, &who->target, TL_TARGET_EITHER, why);
    check_address(a, address);
    c->facets = tl_mem_new(1, sizeof *c->facets);
    c->debtor = tl_mem_new(a->debts + 1u, sizeof *c->debtor);
    if (who->debtor != 0 && a->whole)
        tl_act_fail(a, TL_ERR_USAGE, "debtor", "a joint debtor needs one invoice, not a customer");
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++) {
        tl_facets_read(c->facets, a->debt[i].c.facets);
        if (who->debtor >= tl_facets_debtors(c->facets))
            tl_act_fail(a, TL_ERR_USAGE, "debtor", "'%s' has no joint debtor %u", a->debt[i].number,
                        (unsigned)who->debtor);
        c->debtor[i] = (struct debtor){.a = a, .c = &a->debt[i].c, .number = (uint8_t)who->debtor};
        if (a->status == TL_OK && is_meant(c, i)) {
            take_main(&c->debtor[i], fields_of(a, i, "update"));
            c->debtor[i].reported = c->facets->debtor[who->debtor].d.wrong_number;
        }
        meant += is_meant(c, i);
    }
    if (meant == 0)
        tl_act_fail(a, TL_ERR_NOT_FOUND, "name", "the customer has no open debt");
}

static void forget(struct address_change *c)
{
    tl_mem_free_wiped(c->debtor, c->a.debts * sizeof *c->debtor);
    tl_mem_free(c->facets);
}

static void keep(const struct tl_consent_query *q, struct tl_json *take, bool replaces)
{
    tl_address_keep(q->records, &q->key, take, replaces);
    tl_json_free(take);
}

/* The main address stays on the list with its consents, whatever replaces it. */
static void keep_main(const struct debtor *d, bool email)
{
    const struct tl_consent_query q = query_of(d, d->main[email]);

    if (d->main[email][0] == '\0')
        return;
    keep(&q, main_words(d, email), false);
    for (enum tl_use use = 0; use < TL_USES; use++) {
        const struct tl_address_consent found =
            (use == TL_USE_EMAIL) == email ? tl_address_consent(&q, use)
                                           : (struct tl_address_consent){.basis = TL_BASIS_NONE};
        struct tl_address_pin pin;

        if (found.basis == TL_BASIS_NONE || found.basis == TL_BASIS_LEDGER || found.pinned)
            continue;
        pin = tl_address_pin_of(q.records, &q.key, use, NULL);
        TL_FORMAT(pin.entry, "#%" PRIu64, found.leaf);
        tl_address_pin_set(q.records, &q.key, use, &pin, NULL);
    }
}

static void end_consent(const struct tl_consent_query *q, enum tl_use use)
{
    tl_address_pin_set(q->records, &q->key, use,
                       &(struct tl_address_pin){.ended_leaf = q->book->next}, NULL);
}

static void commit(struct tl_action_session *a)
{
    check_databases(a);
    if (a->status == TL_OK)
        a->status = tl_records_commit(a->records->db, a->why);
    else
        tl_db_rollback(a->records->db);
}

/* ---- an address ---- */

static const struct tl_column record_columns[] = {TL_COLUMN("cases", "cases", NUMBER),
                                                  TL_COLUMN("main", "main", FLAG), TL_COLUMN_END};
const struct tl_shape tl_address_record_shape = {
    "address.record", "Recorded address", {{.columns = record_columns}}};

static bool disowns(const struct tl_address_request *request)
{
    return request->has_status &&
           (request->status == TL_STATUS_WRONG_PERSON || request->status == TL_STATUS_REASSIGNED);
}

static bool is_usable(const struct tl_address_request *request)
{
    return !disowns(request) && !(request->has_status && request->status == TL_STATUS_BOUNCED);
}

/* The ledger's report is about the number that was the main one then.  It ends with another. */
static bool replaces_wrong_number(const struct debtor *d, const struct tl_address_request *request)
{
    const struct tl_consent_query q = query_of(d, request->address);

    return d->reported && !is_email(request->address) && is_usable(request) &&
           (request->has_status || tl_address_status_bar(&q) == NULL) &&
           (q.main ? tl_main_number_is_new(&q) : request->main || !tl_main_number_is_new(&q));
}

static bool becomes_main(const struct debtor *d, const struct tl_address_request *request)
{
    return !query_of(d, request->address).main &&
           (request->main || replaces_wrong_number(d, request) ||
            (is_usable(request) && d->main[is_email(request->address)][0] == '\0'));
}

static void add_address_entry(struct address_change *c, size_t debt, uint8_t channel, uint8_t basis)
{
    struct tl_act_step step = {.debt = debt, .type = TL_ENTRY_ADDRESS};

    TL_FORMAT(step.ref, "%s-%.56s", tl_name_of(&tl_channel_names, channel), c->a.ref);
    tl_act_add(&c->a, step, &(struct tl_body_address){c->debtor[debt].number, channel, basis});
}

/* The ledger knows only the main address.  It must hear of a wrong one, for other members and for
 * records that are restored. */
static void plan_address(struct address_change *c, size_t debt,
                         const struct tl_address_request *request)
{
    const struct debtor *d = &c->debtor[debt];
    const struct tl_consent_query q = query_of(d, request->address);
    const bool email = is_email(request->address);

    if (q.main && disowns(request) && tl_address_status_of(q.records, &q.key) != request->status)
        add_address_entry(c, debt, email ? TL_CHANNEL_EMAIL : TL_CHANNEL_SMS, TL_ADDRESS_WRONG);
    if (replaces_wrong_number(d, request))
        tl_act_add(&c->a, (struct tl_act_step){.debt = debt, .type = TL_ENTRY_PROTECTION_ENDED},
                   &(struct tl_body_protection_end){.debtor = d->number,
                                                    .protection = TL_PROTECTION_WRONG_NUMBER,
                                                    .reason = TL_GROUND_DISPROVED});
}

/* The records must know which number was wrong before the ledger lets calls go on. */
static void mark_wrong_number(const struct debtor *d, const struct tl_address_request *request)
{
    const struct tl_consent_query q = query_of(d, d->main[0]);

    if (d->main[0][0] == '\0' || !replaces_wrong_number(d, request) || tl_main_number_is_new(&q))
        return;
    keep(&q, main_words(d, false), false);
    tl_address_status_set(q.records, &q.key, TL_STATUS_WRONG_PERSON);
    end_consent(&q, TL_USE_TEXTS);
    end_consent(&q, TL_USE_VOICE);
}

static void store_address(const struct debtor *d, const struct tl_address_request *request)
{
    const struct tl_consent_query q = query_of(d, request->address);

    keep_main(d, is_email(request->address));
    keep(&q, words_of(request->address, request->source), request->source != NULL);
    if (request->has_status)
        tl_address_status_set(q.records, &q.key, (uint8_t)request->status);
    for (enum tl_use use = 0; use < TL_USES && disowns(request); use++)
        if (fits(use, request->address))
            end_consent(&q, use);
}

static enum tl_status make_main(struct tl_workspace *ws, const struct tl_json *cases,
                                const struct tl_address_request *request, struct tl_why *why)
{
    char name[TL_VAULT_NAME_MAX + 1u];
    enum tl_status status = TL_OK;

    tl_address_field_name(name, (uint8_t)request->who.debtor, is_email(request->address));
    for (size_t i = 0; i < tl_json_count(cases) && status == TL_OK; i++) {
        status =
            tl_customer_person_put(ws,
                                   &(struct tl_personal_put_request){
                                       .case_name.name = tl_json_chars(tl_json_at(cases, i)),
                                       .fields = &(struct tl_named_value){name, request->address},
                                       .field_count = 1,
                                       .add = true},
                                   TL_UNSEEN, why);
    }
    return tl_why_wrap(why, status, "the address is on the list, but is not the main one");
}

static void check_request(struct address_change *c, const struct tl_address_request *request)
{
    if (request->has_status && (unsigned)request->status > TL_STATUS_AT_WORK)
        tl_act_fail(&c->a, TL_ERR_USAGE, "status", "that status is not known");
    if (c->a.status == TL_OK &&
        is_filler(tl_bytes_str(request->address), is_email(request->address)))
        tl_act_fail(&c->a, TL_ERR_USAGE, "address",
                    "that is a filler, and gets no messages; enter a real one");
    if (request->main && disowns(request))
        tl_act_fail(&c->a, TL_ERR_USAGE, "main", "messages cannot go to another person's address");
    if (c->a.status == TL_OK && request->has_status && request->status == TL_STATUS_REASSIGNED &&
        is_email(request->address))
        tl_act_fail(&c->a, TL_ERR_USAGE, "status", "only a phone number can be reassigned");
}

/* Writes the records of each debtor who is meant, in one transaction. */
static void write_each(struct address_change *c,
                       void (*write_one)(const struct debtor *, const struct tl_address_request *),
                       const struct tl_address_request *request)
{
    if (c->a.status != TL_OK)
        return;
    tl_db_begin(c->a.records->db);
    for (size_t i = 0; i < c->a.debts; i++)
        if (is_meant(c, i))
            write_one(&c->debtor[i], request);
    commit(&c->a);
}

enum tl_status tl_address_record(struct tl_workspace *ws, const struct tl_address_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct address_change c;
    struct tl_json *changed = tl_json_array(); /* the cases that get it as their main address */
    struct tl_json *row = tl_json_object();
    bool main = true;
    int64_t cases = 0;
    enum tl_status status;

    begin(&c, ws, &request->who, request->address, why);
    check_request(&c, request);
    if (c.a.status == TL_OK)
        tl_act_name(&c.a, "wrong", request->who.debtor);
    for (size_t i = 0; i < c.a.debts && c.a.status == TL_OK; i++) {
        if (!is_meant(&c, i))
            continue;
        plan_address(&c, i, request);
        if (becomes_main(&c.debtor[i], request))
            tl_json_add(changed, tl_json_str(TL_ID_TEXT(&c.a.debt[i].c.id)));
        else
            main = main && query_of(&c.debtor[i], request->address).main;
        cases++;
    }
    write_each(&c, mark_wrong_number, request);
    tl_act_send(&c.a);
    write_each(&c, store_address, request);
    forget(&c);
    status = tl_act_free(&c.a);
    if (status == TL_OK)
        status = make_main(ws, changed, request, why);
    tl_json_free(changed);
    tl_json_set_int(row, "cases", cases);
    tl_json_set_bool(row, "main", main);
    return tl_emit_if_ok(status, sink, &tl_address_record_shape, &row, why);
}

/* ---- a consent ---- */

static bool knows(const struct debtor *d, const char *address)
{
    struct tl_json *all = addresses_of(d);
    const bool known = is_among(d, all, address);

    tl_json_free(all);
    return known;
}

static void check_consent(struct tl_action_session *a, const struct tl_consent_request *request)
{
    if (a->status != TL_OK)
        return;
    if (request->use >= TL_USES || !fits(request->use, request->address))
        tl_act_fail(a, TL_ERR_USAGE, "use",
                    "texts and recorded calls need a phone number, and email an email address");
    if (!request->ends && request->how == NULL)
        tl_act_fail(a, TL_ERR_USAGE, "how", "say how the consent was given");
    if (request->until.given && (request->ends || request->until.days < a->on))
        tl_act_fail(a, TL_ERR_USAGE, "until",
                    request->ends ? "a withdrawal has no last day"
                                  : "the last day is before the day of the consent");
}

/* Only the records know of a withdrawal for another address than the main one, so the ledger gets
 * a note. */
static void plan_consent(struct address_change *c, size_t debt,
                         const struct tl_consent_request *request)
{
    const struct tl_consent_query q = query_of(&c->debtor[debt], request->address);
    const uint8_t status = tl_address_status_of(q.records, &q.key);
    struct tl_act_step step = {.debt = debt,
                               .type = request->ends ? TL_ENTRY_CONSENT_REVOKE : TL_ENTRY_CONSENT,
                               .what = request->ends ? "consent withdrawn" : "consent",
                               .due = request->until};
    union tl_body body = {
        .consent = {.debtor = q.key.debtor,
                    .scope = scopes[request->use],
                    .from_on = c->a.on,
                    .until_on = request->until.given ? request->until.days : TL_DATE_NONE}};

    if (!request->ends && (status == TL_STATUS_WRONG_PERSON || status == TL_STATUS_REASSIGNED))
        tl_act_fail(&c->a, TL_ERR_REFUSED, "address",
                    "that address is marked as another person's; mark it as good first");
    if (request->ends && !q.main) {
        step.type = TL_ENTRY_RECORD;
        body.record = (struct tl_body_record){.act = tl_bytes_str("consent_withdrawn"),
                                              .note = tl_bytes_str(uses[request->use])};
    }
    TL_FORMAT(step.ref, "%s%.58s", q.main ? "" : TL_CONSENT_ELSEWHERE, c->a.ref);
    tl_act_add(&c->a, step, &body);
}

static void store_consent(struct address_change *c, const struct tl_act_step *step,
                          const struct tl_consent_request *request)
{
    const struct debtor *d = &c->debtor[step->debt];
    const struct tl_consent_query q = query_of(d, request->address);
    struct tl_address_pin pin = tl_address_pin_of(q.records, &q.key, request->use, NULL);
    struct tl_json *words;

    if (q.main)
        keep(&q, main_words(d, is_email(request->address)), false);
    if (request->ends) {
        end_consent(&q, request->use);
        return;
    }
    words = TL_OBJECT(TL_STR("how", request->how));
    tl_json_set_given(words, "by", request->by);
    (void)memcpy(pin.entry, step->ref, sizeof pin.entry);
    tl_address_pin_set(q.records, &q.key, request->use, &pin, words);
    tl_json_free(words);
}

/* The rows come first: without its entry, a row gives no consent. */
enum tl_status tl_consent_record(struct tl_workspace *ws, const struct tl_consent_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct address_change c;

    if (request->use >= TL_USE_PUSH)
        return tl_device_consent_record(ws, request, sink, why);
    begin(&c, ws, &request->who, request->address, why);
    check_consent(&c.a, request);
    if (c.a.status == TL_OK)
        tl_act_name(&c.a, "consent", request->use + TL_USES * (int64_t)request->who.debtor);
    for (size_t i = 0; i < c.a.debts && c.a.status == TL_OK; i++)
        if (is_meant(&c, i) && knows(&c.debtor[i], request->address))
            plan_consent(&c, i, request);
    if (c.a.steps == 0)
        tl_act_fail(&c.a, TL_ERR_NOT_FOUND, "address",
                    "that address is not on file for this debtor; check it, or add it first");
    if (c.a.status == TL_OK) {
        tl_db_begin(c.a.records->db);
        for (size_t i = 0; i < c.a.steps; i++)
            if (c.a.step[i].bytes != NULL)
                store_consent(&c, &c.a.step[i], request);
        commit(&c.a);
    }
    forget(&c);
    return tl_act_end(&c.a, sink);
}
