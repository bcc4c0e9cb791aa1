/* Carries out what a debtor says about being reached: hours, channels, addresses and consents. */
#include "request.h"

#include "client/person_zones.h"
#include "import/own_data.h"
#include "people/joint.h"
#include "records/messages.h"
#include "records/waiting_stops.h"
#include "vault/personal.h"

#include "tl/file.h"

#define FIELDS_MAX 6u

static struct tl_alias address_on(struct tl_request_run *r, size_t debt, bool email)
{
    const struct tl_vault_query query = {r->a.debt[debt].c.id, tl_bytes_str("debtor-request")};
    struct tl_alias alias = {""};
    struct tl_work_person person;

    if (r->a.status != TL_OK)
        return alias;
    r->a.status =
        tl_work_debtor_read(&person, r->a.ws->client, &query, r->request->debtor, r->a.why);
    alias = tl_address_alias(r->a.records, email ? person.email : person.phone);
    tl_wipe(&person, sizeof person);
    return alias;
}

/* The debtor agrees for the address of the debt that the request names.  Another may differ. */
static void consent(struct tl_request_run *r, enum tl_consent_scope scope, bool given)
{
    const char *part = tl_name_of(&tl_consent_scope_names, scope);
    const struct tl_body_consent body = {.debtor = r->request->debtor,
                                         .scope = (uint8_t)scope,
                                         .from_on = r->a.on,
                                         .until_on = TL_DATE_NONE};
    const bool email = scope == TL_CONSENT_EMAIL;
    struct tl_alias own;

    if (!given || r->a.debts == 1 || (!email && scope != TL_CONSENT_SMS)) {
        tl_request_add_all(r, given ? TL_ENTRY_CONSENT : TL_ENTRY_CONSENT_REVOKE, part, &body);
        return;
    }
    own = address_on(r, r->own, email);
    tl_request_add(r, r->own, TL_ENTRY_CONSENT, part, &body);
    for (size_t i = 0; i < r->a.debts; i++)
        if (i != r->own && tl_request_reaches(r, i) &&
            strcmp(address_on(r, i, email).text, own.text) == 0)
            tl_request_add(r, i, TL_ENTRY_CONSENT, part, &body);
}

static void opt_out(struct tl_request_run *r, uint8_t channel)
{
    tl_request_add_all(r, TL_ENTRY_OPT_OUT, tl_name_of(&tl_channel_names, channel),
                       &(struct tl_body_opt_out){.debtor = r->request->debtor, .channel = channel});
}

static void reopen(struct tl_request_run *r, uint8_t channel)
{
    const struct tl_body_protection_end body = {.debtor = r->request->debtor,
                                                .protection = TL_PROTECTION_OPT_OUT,
                                                .reason = TL_GROUND_WITHDRAWN,
                                                .channel = channel};

    for (size_t i = 0; i < r->a.debts; i++)
        if (tl_request_reaches(r, i) && (tl_request_debtor(r, i)->d.closed >> channel & 1u) != 0)
            tl_request_add(r, i, TL_ENTRY_PROTECTION_ENDED, tl_name_of(&tl_channel_names, channel),
                           &body);
}

/* The contract reopens recorded calls along with all calls.  While a STOP by text stands, it covers
 * them too: 47 CFR 64.1200(a)(10). */
static void keep_recorded_calls_closed(struct tl_request_run *r)
{
    const uint32_t both = 1u << TL_CHANNEL_SMS | 1u << TL_CHANNEL_VOICE;
    const struct tl_body_opt_out body = {.debtor = r->request->debtor, .channel = TL_CHANNEL_VOICE};

    for (size_t i = 0; i < r->a.debts; i++)
        if (tl_request_reaches(r, i) && (tl_request_debtor(r, i)->d.closed & both) == both)
            tl_request_add(r, i, TL_ENTRY_OPT_OUT, "voice", &body);
}

static void channels(struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;

    for (uint8_t channel = 0; channel < TL_CHANNELS; channel++) {
        if ((q->stop >> channel & 1u) != 0)
            opt_out(r, channel);
        if ((q->allow >> channel & 1u) != 0)
            reopen(r, channel);
    }
    if ((q->allow >> TL_CHANNEL_CALL & 1u) != 0)
        keep_recorded_calls_closed(r);
    if ((q->allow >> TL_CHANNEL_EMAIL & 1u) != 0)
        consent(r, TL_CONSENT_EMAIL, true);
    if (q->not_at_work)
        tl_request_add_all(r, TL_ENTRY_PREFERENCES, NULL,
                           &(struct tl_body_preferences){.debtor = q->debtor, .no_work = true});
}

static void quiet_days(struct tl_request_run *r)
{
    const uint32_t days = r->request->quiet_days;
    const struct tl_body_quiet_days body = {.debtor = r->request->debtor,
                                            .monday = (days & 1u) != 0,
                                            .tuesday = (days & 2u) != 0,
                                            .wednesday = (days & 4u) != 0,
                                            .thursday = (days & 8u) != 0,
                                            .friday = (days & 16u) != 0,
                                            .saturday = (days & 32u) != 0,
                                            .sunday = (days & 64u) != 0};

    for (size_t i = 0; i < r->a.debts; i++)
        if (tl_request_reaches(r, i) && tl_request_debtor(r, i)->d.quiet_days != days)
            tl_request_add(r, i, TL_ENTRY_QUIET_DAYS, "days", &body);
}

/* Only the rules for consumers' debts know quiet hours. */
static void hours(struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;

    if (q->from_min == q->to_min)
        tl_request_add_all(r, TL_ENTRY_PREFERENCES_END, NULL,
                           &(struct tl_body_preferences_end){.debtor = q->debtor, .quiet = true});
    else
        tl_request_add_all(r, TL_ENTRY_PREFERENCES, NULL,
                           &(struct tl_body_preferences){.debtor = q->debtor,
                                                         .quiet_from_min = (uint16_t)q->to_min,
                                                         .quiet_to_min = (uint16_t)q->from_min});
    quiet_days(r);
    if (r->a.debt[r->own].c.debt_class != TL_DEBT_CONSUMER) {
        r->referred = true;
        r->note = "The sender does not keep to these hours, because it is not a consumer's debt.";
    }
}

/* Stores the fields with every debt, and marks them as the debtor's own (import/own_data.h). */
static void store(struct tl_request_run *r, const struct tl_named_value *given, size_t count)
{
    const char *prefix = tl_work_debtor_prefix(r->request->debtor);
    char names[FIELDS_MAX + 1u][TL_VAULT_NAME_MAX + 1u];
    struct tl_named_value fields[FIELDS_MAX + 1u];

    for (size_t i = 0; i < count; i++) {
        TL_FORMAT(names[i], "%s%s", prefix, given[i].name);
        fields[i] = (struct tl_named_value){names[i], given[i].value != NULL ? given[i].value : ""};
    }
    TL_FORMAT(names[count], "%s%s" TL_OWN_MARK, prefix, given[0].name);
    fields[count] = (struct tl_named_value){names[count], TL_DATE(r->a.on)};
    for (size_t i = 0; i < r->a.debts && r->a.status == TL_OK; i++)
        if (tl_request_reaches(r, i))
            r->a.status =
                tl_personal_add(r->a.ws->client, &r->a.debt[i].c.id, fields, count + 1u, r->a.why);
}

/* An address can be a second home or a mailbox, so a person decides whether the debtor moved. */
static void address(struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;
    const char *state = tl_state_code(tl_bytes_str(q->state));
    const struct tl_bytes law = r->a.debt[r->own].c.jurisdiction;
    const struct tl_named_value fields[FIELDS_MAX] = {
        {"street", q->street}, {"street2", q->street2}, {"city", q->city},
        {"state", state},      {"zip", q->postcode},    {"country", "US"}};

    store(r, fields, FIELDS_MAX);
    if (r->a.debt[r->own].c.debt_class == TL_DEBT_CONSUMER && law.len >= 5 &&
        memcmp(law.ptr, "US-", 3) == 0 && memcmp(law.ptr + 3, state, 2) != 0) {
        r->for_person = true;
        r->note = "The address is in another state. If the debtor moved, record the move.";
    }
}

static void phone(struct tl_request_run *r)
{
    bool texts = false;
    bool recordings = false;
    char number[TL_PHONE_TEXT];

    for (size_t i = 0; i < r->a.debts; i++) {
        const struct tl_debtor_facts *debtor = tl_request_debtor(r, i);

        texts = texts || tl_dealing_of(debtor, r->a.self)->sms_until_on >= r->a.on;
        recordings = recordings || tl_debtor_consents(debtor, TL_CONSENT_AUTODIAL, r->a.on);
    }
    if (tl_phone_dialable(number, r->request->phone))
        store(r, &(struct tl_named_value){"phone", number}, 1);
    tl_request_add_all(r, TL_ENTRY_ADDRESS, NULL,
                       &(struct tl_body_address){.debtor = r->request->debtor,
                                                 .channel = TL_CHANNEL_CALL,
                                                 .basis = TL_ADDRESS_USED});
    if (texts)
        consent(r, TL_CONSENT_SMS, false);
    if (recordings)
        consent(r, TL_CONSENT_AUTODIAL, false);
}

/* The texts are automatic, so an earlier end of consent to automatic contact would block them. */
static void texts(struct tl_request_run *r)
{
    const bool given = !r->request->withdraw;

    consent(r, TL_CONSENT_SMS, given);
    if (!given)
        opt_out(r, TL_CHANNEL_SMS);
    else
        reopen(r, TL_CHANNEL_SMS);
    if (given && tl_request_debtor(r, r->own)->d.revoked_on != TL_DATE_NONE) {
        r->referred = true;
        r->note = "No texts go out, because consent to automatic calls and texts ended earlier.";
    }
}

void tl_request_plan_contact(struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;

    if (q->kind == TL_REQUEST_HOURS) {
        hours(r);
    } else if (q->kind == TL_REQUEST_CHANNELS) {
        channels(r);
    } else if (q->kind == TL_REQUEST_LANGUAGE) {
        store(r, &(struct tl_named_value){"language", q->language}, 1);
        tl_request_add_all(r, TL_ENTRY_PREFERENCES, NULL,
                           &(struct tl_body_preferences){.debtor = q->debtor,
                                                         .language = tl_bytes_str(q->language)});
    } else if (q->kind == TL_REQUEST_ADDRESS) {
        address(r);
    } else if (q->kind == TL_REQUEST_EMAIL) {
        store(r, &(struct tl_named_value){"email", q->email}, 1);
        consent(r, TL_CONSENT_EMAIL, true);
        reopen(r, TL_CHANNEL_EMAIL);
    } else if (q->kind == TL_REQUEST_PHONE) {
        phone(r);
    } else if (q->kind == TL_REQUEST_TEXTS) {
        texts(r);
    } else {
        consent(r, TL_CONSENT_ESIGN, !q->withdraw);
    }
    if (r->a.steps == 0)
        tl_request_add_record(r);
}

static void lift(struct tl_request_run *r, const char *address, enum tl_way way)
{
    const struct tl_alias alias = tl_address_alias(r->a.records, address);

    (void)tl_stop_list_lift(r->a.records, &alias, &(uint32_t){way});
}

void tl_request_lift_stops(struct tl_request_run *r)
{
    const struct tl_debtor_request *q = r->request;
    const bool email = q->kind == TL_REQUEST_EMAIL || (q->allow >> TL_CHANNEL_EMAIL & 1u) != 0;
    const bool calls = (q->allow >> TL_CHANNEL_CALL & 1u) != 0;
    const bool sms = q->kind == TL_REQUEST_TEXTS && !q->withdraw;
    const struct tl_vault_query query = {q->case_id, tl_bytes_str("debtor-request")};
    struct tl_work_person person;

    if (r->a.status != TL_OK || !(email || calls || sms))
        return;
    r->a.status = tl_work_debtor_read(&person, r->a.ws->client, &query, q->debtor, r->a.why);
    if (email)
        lift(r, person.email, TL_WAY_EMAIL);
    if (calls)
        lift(r, person.phone, TL_WAY_CALLS);
    if (sms)
        lift(r, person.phone, TL_WAY_TEXTS);
    tl_wipe(&person, sizeof person);
    if (r->a.status == TL_OK)
        r->a.status = tl_db_status(r->a.records->db, r->a.why);
}
