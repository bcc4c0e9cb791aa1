/* Records what staff learn about a consumer, and undoes it. */
#include "act.h"
#include "kept_time_bar.h"
#include "overrule.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/words.h"
#include "client/names.h"
#include "client/person_zones.h"
#include "facts/follow.h"
#include "people/consumer_facts.h"
#include "records/links.h"

#include "tl/vault_record.h"
#include "tl/zones.h"

struct consumer_recorder {
    struct tl_action_session a;
    uint8_t debtor;
    struct tl_facets *facets; /* of the debt that was looked at last */
};

static const struct tl_debtor_facts *debtor_on(struct consumer_recorder *r, const struct tl_case *c)
{
    tl_facets_read(r->facets, c->facets);
    return &r->facets->debtor[r->debtor];
}

static void begin(struct consumer_recorder *r, struct tl_workspace *ws,
                  const struct tl_consumer_target *who, enum tl_target_kind need,
                  struct tl_why *why)
{
    struct tl_action_session *a = &r->a;

    r->facets = tl_mem_new(1, sizeof *r->facets);
    r->debtor = 0;
    tl_act_begin(a, ws, &who->target, need, why);
    if (who->target.currency != NULL)
        tl_act_fail(a, TL_ERR_USAGE, "currency", "this is for debts in any currency");
    if (who->debtor != 0 && a->whole)
        tl_act_fail(a, TL_ERR_USAGE, "debtor", "a joint debtor needs one invoice, not a customer");
    if (a->status != TL_OK)
        return;
    (void)debtor_on(r, &a->debt[0].c);
    if (who->debtor >= tl_facets_debtors(r->facets))
        tl_act_fail(a, TL_ERR_USAGE, "debtor", "'%s' has no joint debtor %u", a->debt[0].number,
                    (unsigned)who->debtor);
    else
        r->debtor = (uint8_t)who->debtor;
}

static enum tl_status end(struct consumer_recorder *r, struct tl_sink *sink)
{
    tl_mem_free(r->facets);
    return tl_act_end(&r->a, sink);
}

/* The entry may raise or end a question about somebody who is alike. */
static enum tl_status end_and_notice(struct consumer_recorder *r, struct tl_sink *sink)
{
    struct tl_workspace *ws = r->a.ws;
    const enum tl_status status = end(r, sink);

    if (status == TL_OK)
        tl_debts_notice(ws);
    return status;
}

/* A customer's ended debts are left out, unless there is no other to carry the fact. */
static bool is_meant(const struct tl_action_session *a, size_t debt)
{
    bool any_open = false;

    if (!tl_case_ended(&a->debt[debt].c))
        return true;
    for (size_t i = 0; i < a->debts && !any_open; i++)
        any_open = !tl_case_ended(&a->debt[i].c);
    return !any_open && debt + 1u == a->debts;
}

static bool are_tied(struct consumer_recorder *r, const struct tl_case *one,
                     const struct tl_case *other)
{
    const struct tl_ties ties = tl_ties_of(debtor_on(r, one));
    const struct tl_ties others = tl_ties_of(debtor_on(r, other));

    return tl_ties_meet(&ties, &others);
}

/* The contract brings the fact to this debt from one that has an entry already. */
static bool is_covered(struct consumer_recorder *r, size_t debt)
{
    const struct tl_ties ties = tl_ties_of(debtor_on(r, &r->a.debt[debt].c));

    for (size_t i = 0; i < r->a.steps && ties.count > 0; i++) {
        const struct tl_ties other = tl_ties_of(debtor_on(r, &r->a.debt[r->a.step[i].debt].c));

        if (r->a.step[i].type != TL_ENTRY_OVERRULE && tl_ties_meet(&ties, &other))
            return true;
    }
    return false;
}

/* The debts of the customer whose invoice is the target, if the first debtor is meant.  The caller
 * gives the result to tl_act_free. */
static struct tl_action_session customers_debts(const struct consumer_recorder *r)
{
    const struct tl_action_session *a = &r->a;
    struct tl_action_session all = {
        .book = a->book, .why = a->why, .self = a->self, .status = a->status};

    if (!a->whole && a->customer != NULL && r->debtor == 0)
        tl_act_load(&all, "n.customer = ?", a->customer);
    return all;
}

/* Says so if the customer has open debts that the entry on one invoice does not reach. */
static void warn_of_others(struct consumer_recorder *r, bool by_contract)
{
    struct tl_action_session *a = &r->a;
    struct tl_action_session all = customers_debts(r);
    size_t missed = 0;

    for (size_t i = 0; i < all.debts; i++) {
        const struct tl_case *c = &all.debt[i].c;

        missed += tl_act_owes(&all.debt[i]) && c->owner == a->debt[0].c.owner &&
                  memcmp(c->id.b, a->debt[0].c.id.b, TL_ID_BYTES) != 0 &&
                  !(by_contract && are_tied(r, c, &a->debt[0].c));
    }
    a->status = tl_act_free(&all);
    if (missed > 0)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "this does not cover %zu other open %s of the customer; to cover all, give the "
                "customer number",
                missed, missed == 1 ? "debt" : "debts");
}

/* ---- facts ---- */

/* Of a fact that the contract does not spread. */
static uint32_t carry_of(enum tl_consumer_fact fact)
{
    return fact == TL_FACT_CEASE ? TL_CARRIES_CEASE : TL_CARRIES_ATTORNEY;
}

static void check_report(struct tl_action_session *a,
                         const struct tl_consumer_report_request *request)
{
    const uint32_t chapters = 1u << 7 | 1u << 9 | 1u << 11 | 1u << 12 | 1u << 13 | 1u << 15;
    const bool service = request->fact == TL_FACT_MILITARY;

    if (request->chapter != 0 && request->fact != TL_FACT_BANKRUPT)
        tl_act_fail(a, TL_ERR_USAGE, "chapter", "only a bankruptcy has a chapter");
    if (request->chapter != 0 &&
        (request->chapter > 15 || (chapters >> request->chapter & 1u) == 0))
        tl_act_fail(a, TL_ERR_USAGE, "chapter", "the chapter is 7, 9, 11, 12, 13 or 15");
    if (request->since.given && !service && request->fact != TL_FACT_DECEASED)
        tl_act_fail(a, TL_ERR_USAGE, "since", "only a death or military service has such a day");
    if (request->since.given && !service && request->since.days > a->on)
        tl_act_fail(a, TL_ERR_USAGE, "since", "the day of death is after the day of the report");
    if (request->until.given && !service)
        tl_act_fail(a, TL_ERR_USAGE, "until", "only military service has a last day");
    if (request->until.given &&
        request->until.days < (request->since.given ? request->since.days : a->on))
        tl_act_fail(a, TL_ERR_USAGE, "until", "the service ends before it begins");
}

enum tl_status tl_consumer_report(struct tl_workspace *ws,
                                  const struct tl_consumer_report_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {.what = tl_name_of(&tl_consumer_fact_names, request->fact)};
    struct consumer_recorder r;
    union tl_body body;

    if ((unsigned)request->fact >= TL_CONSUMER_FACTS)
        return tl_why_field(why, TL_ERR_USAGE, "fact", "the fact is not known");
    tl_debts_notice(ws); /* or the fact would follow a wrong tie */
    begin(&r, ws, &request->who, TL_TARGET_EITHER, why);
    check_report(&r.a, request);
    tl_act_name(&r.a, "person", request->fact);
    for (; step.debt < r.a.debts && r.a.status == TL_OK; step.debt++) {
        const bool after_filing = request->fact == TL_FACT_BANKRUPT && r.a.whole &&
                                  r.a.debt[step.debt].c.opened_on > r.a.on;

        step.type = tl_consumer_fact_entry(request, &r.a.debt[step.debt].c,
                                           tl_names(ws->client)->rules, &body);
        if (is_meant(&r.a, step.debt) && !after_filing &&
            !(tl_consumer_fact_spreads(request->fact) && is_covered(&r, step.debt)))
            tl_act_add(&r.a, step, &body);
    }
    if (r.a.steps == 0)
        tl_act_fail(&r.a, TL_ERR_REFUSED, "on", "the customer has no debt from before the filing");
    if (r.a.status == TL_OK && r.a.whole && !tl_consumer_fact_spreads(request->fact))
        r.a.status = tl_customer_holds_add(r.a.records, r.a.customer, carry_of(request->fact), why);
    warn_of_others(&r, tl_consumer_fact_spreads(request->fact));
    return end_and_notice(&r, sink);
}

static bool is_unconfirmed(const struct tl_action_session *a)
{
    for (size_t i = 0; i < a->debts; i++)
        if (a->debt[i].c.unconfirmed)
            return true;
    return false;
}

/* Returns the type; 0: the fact cannot end for that reason. */
static uint16_t undo_entry(const struct tl_consumer_undo_request *request, union tl_body *body)
{
    static const uint8_t protection_of[TL_CONSUMER_FACTS] = {
        [TL_FACT_DECEASED] = TL_PROTECTION_DEATH,
        [TL_FACT_BANKRUPT] = TL_PROTECTION_BANKRUPTCY,
        [TL_FACT_IDENTITY_THEFT] = TL_PROTECTION_IDENTITY_THEFT,
        [TL_FACT_WRONG_NUMBER] = TL_PROTECTION_WRONG_NUMBER,
        [TL_FACT_CEASE] = TL_PROTECTION_CEASE};
    static const uint8_t ground_of[] = {TL_GROUND_ERROR, TL_GROUND_WITHDRAWN, TL_GROUND_DISPROVED};
    const enum tl_consumer_fact fact = request->fact;
    const bool ended = request->reason == TL_UNDO_ENDED;
    struct tl_body_protection_end *end = &body->protection_end;

    (void)memset(body, 0, sizeof *body);
    if (fact == TL_FACT_DECEASED && ended)
        return 0;
    if (fact == TL_FACT_MILITARY || fact == TL_FACT_ATTORNEY ||
        (fact == TL_FACT_BANKRUPT && ended)) {
        body->person = (struct tl_body_person){.reason = tl_bytes_str(ended ? "" : "error"),
                                               .debtor = (uint8_t)request->who.debtor};
        return fact == TL_FACT_MILITARY   ? TL_ENTRY_SCRA_ENDED
               : fact == TL_FACT_ATTORNEY ? TL_ENTRY_ATTORNEY_ENDED
                                          : TL_ENTRY_BANKRUPTCY_DISMISSED;
    }
    end->debtor = (uint8_t)request->who.debtor;
    end->protection =
        tl_consumer_fact_channel(fact, &end->channel) ? TL_PROTECTION_OPT_OUT : protection_of[fact];
    /* A new number is this debt's alone: the others may still have the wrong one. */
    end->reason =
        fact == TL_FACT_WRONG_NUMBER && ended ? TL_GROUND_DISPROVED : ground_of[request->reason];
    return TL_ENTRY_PROTECTION_ENDED;
}

static bool undo_spreads(const struct tl_consumer_undo_request *request)
{
    if (request->fact == TL_FACT_WRONG_NUMBER)
        return request->reason == TL_UNDO_ERROR;
    if (request->fact == TL_FACT_IDENTITY_THEFT)
        return request->reason != TL_UNDO_DISPROVED;
    return tl_consumer_fact_spreads(request->fact);
}

/* STOP by text closes recorded calls too.  They stay closed if the consumer refused all calls. */
static void undo_recorded_calls(struct consumer_recorder *r, struct tl_act_step step,
                                union tl_body body)
{
    const uint32_t closed = debtor_on(r, &r->a.debt[step.debt].c)->d.closed;

    if ((closed & tl_channels_refused(TL_CHANNEL_CALL)) != 1u << TL_CHANNEL_VOICE)
        return;
    step.what = "undo stop of recorded calls";
    TL_FORMAT(step.ref, "calls-%.*s", (int)TL_EXT_REF_MAX - 6, r->a.ref);
    body.protection_end.channel = TL_CHANNEL_VOICE;
    tl_act_add(&r->a, step, &body);
}

/* The contract reopens recorded calls along with all calls.  While a STOP by text stands, it covers
 * them too: 47 CFR 64.1200(a)(10). */
static void keep_recorded_calls_closed(struct consumer_recorder *r, struct tl_act_step step,
                                       uint8_t debtor)
{
    if ((debtor_on(r, &r->a.debt[step.debt].c)->d.closed >> TL_CHANNEL_SMS & 1u) == 0)
        return;
    step.type = TL_ENTRY_OPT_OUT;
    step.what = "recorded calls stay stopped";
    TL_FORMAT(step.ref, "calls-%.*s", (int)TL_EXT_REF_MAX - 6, r->a.ref);
    tl_act_add(&r->a, step, &(union tl_body){.opt_out = {debtor, TL_CHANNEL_VOICE}});
}

/* Otherwise the same fact, recorded later for one invoice, would spread to all. */
static enum tl_status end_for_customer(struct consumer_recorder *r, uint32_t carry,
                                       struct tl_sink *sink)
{
    struct tl_records *records = r->a.records;
    struct tl_why *why = r->a.why;
    char *customer = tl_mem_copy(r->a.customer, strlen(r->a.customer));
    enum tl_status status = end(r, sink);

    if (status == TL_OK)
        status = tl_customer_holds_set(records, customer,
                                       tl_customer_holds(records, customer) & ~carry, why);
    tl_mem_free(customer);
    return status;
}

static void undo_on_debt(struct consumer_recorder *r,
                         const struct tl_consumer_undo_request *request, struct tl_act_step step,
                         const union tl_body *body)
{
    const struct tl_case *c = &r->a.debt[step.debt].c;
    const bool recorded = tl_consumer_fact_stands(c, &debtor_on(r, c)->d, request->fact) ||
                          tl_act_has_ref(&r->a, step.debt, step.type, r->a.ref);

    if (!recorded || (undo_spreads(request) && is_covered(r, step.debt)))
        return;
    tl_act_add(&r->a, step, body);
    if (request->fact == TL_FACT_STOP_TEXTS)
        undo_recorded_calls(r, step, *body);
    if (request->fact == TL_FACT_STOP_CALLING)
        keep_recorded_calls_closed(r, step, body->protection_end.debtor);
}

enum tl_status tl_consumer_undo(struct tl_workspace *ws,
                                const struct tl_consumer_undo_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {0};
    struct consumer_recorder r;
    union tl_body body;
    char what[32];

    if ((unsigned)request->fact >= TL_CONSUMER_FACTS ||
        (unsigned)request->reason > TL_UNDO_DISPROVED)
        return tl_why_field(why, TL_ERR_USAGE, "fact", "the fact or the reason is not known");
    step.type = undo_entry(request, &body);
    if (step.type == 0)
        return tl_why_field(why, TL_ERR_USAGE, "reason", "a death is an error or is disproved");
    TL_FORMAT(what, "undo %s", tl_name_of(&tl_consumer_fact_names, request->fact));
    step.what = what;
    begin(&r, ws, &request->who, TL_TARGET_EITHER, why);
    tl_act_name(&r.a, "undo", request->fact);
    if (request->fact == TL_FACT_BANKRUPT && request->reason != TL_UNDO_ENDED)
        tl_act_undo_discharges(&r.a, r.debtor,
                               request->reason == TL_UNDO_ERROR ? "error" : "disproved");
    for (; step.debt < r.a.debts && r.a.status == TL_OK; step.debt++)
        undo_on_debt(&r, request, step, &body);
    tl_act_check_once(&r.a, step.type);
    if (r.a.steps == 0)
        tl_act_fail(&r.a, TL_ERR_NOT_FOUND, NULL, "'%s' is not on record for '%s'%s", what + 5,
                    tl_act_target_name(&r.a),
                    is_unconfirmed(&r.a)
                        ? "; another owner's report waits to be confirmed or rejected"
                        : "");
    /* Another creditor's customer with this number may still need the mark. */
    if (r.a.status == TL_OK && r.a.whole && !r.a.shared && !tl_consumer_fact_spreads(request->fact))
        return end_for_customer(&r, carry_of(request->fact), sink);
    return end_and_notice(&r, sink);
}

/* ---- hours, moves and third parties ---- */

/* H:MM or HH:MM */
static bool minute_read(struct tl_bytes text, uint16_t *minute)
{
    struct tl_clock_time time;

    if (tl_time_read(text, text.len == 4 ? "%-H:%M" : "%H:%M", &time) != TL_OK)
        return false;
    *minute = (uint16_t)(time.hour * 60 + time.minute);
    return true;
}

static bool hours_read(const char *text, struct tl_body_hours_consent *body)
{
    const char *dash = strchr(text, '-');

    if (strcmp(text, "none") == 0)
        return true;
    return dash != NULL && minute_read(tl_bytes(text, (size_t)(dash - text)), &body->from_min) &&
           minute_read(tl_bytes_str(dash + 1), &body->to_min) && body->from_min != body->to_min;
}

enum tl_status tl_consumer_hours(struct tl_workspace *ws,
                                 const struct tl_consumer_hours_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_body_hours_consent body = {.debtor = (uint8_t)request->who.debtor,
                                         .until_on = request->until.given ? request->until.days
                                                                          : TL_DATE_NONE};
    struct tl_act_step step = {.type = TL_ENTRY_HOURS_CONSENT, .due = request->until};
    struct consumer_recorder r;

    if (request->hours == NULL || !hours_read(request->hours, &body))
        return tl_why_field(why, TL_ERR_USAGE, "hours",
                            "write the hours on a 24-hour clock, like 06:00-07:30, or \"none\"");
    step.what = body.from_min == body.to_min ? "usual hours" : "other hours";
    begin(&r, ws, &request->who, TL_TARGET_EITHER, why);
    if (request->until.given && body.from_min == body.to_min)
        tl_act_fail(&r.a, TL_ERR_USAGE, "until", "a revocation has no last day");
    tl_act_name(&r.a, "hours", body.from_min);
    for (; step.debt < r.a.debts; step.debt++)
        if (is_meant(&r.a, step.debt))
            tl_act_add(&r.a, step, &body);
    warn_of_others(&r, false);
    return end(&r, sink);
}

/* The zones of a US state, as the vault would find them. */
static void zones_of(const char *code, struct tl_buf *out)
{
    uint8_t room[64];
    struct tl_buf buf = tl_buf(room, sizeof room);
    struct tl_list fields = {TL_BYTES_NONE, 0};

    tl_list_add(&fields, &buf, &tl_vault_text_record,
                &(struct tl_vault_text){tl_bytes_str("state"), tl_bytes_str(code)});
    tl_person_zones(fields, out);
}

static bool has_zone(const struct tl_buf *zones, const uint8_t code[2])
{
    for (size_t i = 0; i < zones->len; i += 2)
        if (memcmp(zones->ptr + i, code, 2) == 0)
            return true;
    return false;
}

/* The vault notes the zones of all debtors on the first. */
static void add_zones_of(struct consumer_recorder *r, const struct tl_case *c, struct tl_buf *zones)
{
    struct tl_bytes found = debtor_on(r, c)->d.found;

    if (found.len == 0)
        found = r->facets->debtor[0].d.found;
    for (size_t i = 0; i < found.len; i += TL_FOUND_BYTES)
        if (!has_zone(zones, found.ptr + i + 1))
            tl_buf_put(zones, found.ptr + i + 1, 2);
}

/* The zones of a move replace those that were found, also on the debts that the contract brings it
 * to.  But the person may still be where the phone number leads (comment 6(b)(1)(i)-2 of 12 CFR
 * 1006), so they have to include those. */
static void add_found_zones(struct consumer_recorder *r, struct tl_buf *zones)
{
    struct tl_action_session all = customers_debts(r);

    for (size_t i = 0; i < r->a.debts; i++)
        if (is_meant(&r->a, i))
            add_zones_of(r, &r->a.debt[i].c, zones);
    for (size_t i = 0; i < all.debts; i++)
        if (!tl_case_ended(&all.debt[i].c) && are_tied(r, &all.debt[i].c, &r->a.debt[0].c))
            add_zones_of(r, &all.debt[i].c, zones);
    r->a.status = tl_act_free(&all);
    if (zones->len <= 2u * TL_BODY_ZONES_MAX)
        return;
    zones->len = (size_t)2 * TL_BODY_ZONES_MAX;
    tl_warn(tl_workspace_listener(r->a.ws), NULL,
            "the addresses and phone numbers are in more than %u time zones; the hours for "
            "contacts suit only the new state's and some of the others",
            (unsigned)TL_BODY_ZONES_MAX);
}

/* Returns false unless `state` names a US state.  `place` gets the jurisdiction. */
static bool place_of(const char *state, char place[9], const char **code)
{
    const struct tl_bytes typed = tl_bytes_str(state);
    const bool whole = strncmp(state, "US-", 3) == 0 && typed.len >= 5 && typed.len <= 8;
    const bool city = tl_word_same(typed, tl_bytes_str("NYC")) ||
                      tl_word_same(typed, tl_bytes_str("New York City"));

    *code = tl_state_code(whole ? tl_bytes(state + 3, 2) : typed);
    if (*code != NULL)
        TL_FORMAT_INTO(place, 9, "US-%s", city ? "NY-NY" : whole ? state + 3 : *code);
    return *code != NULL;
}

enum tl_status tl_consumer_move(struct tl_workspace *ws,
                                const struct tl_consumer_move_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    const char *state = request->state != NULL ? request->state : "";
    struct tl_act_step step = {.type = TL_ENTRY_MOVED, .what = "moved"};
    struct tl_body_moved body = {.debtor = (uint8_t)request->who.debtor};
    uint8_t room[2u * TL_BODY_FOUND_MAX];
    struct tl_buf zones = tl_buf(room, sizeof room);
    const char *code;
    char place[9];
    struct consumer_recorder r;

    if (!place_of(state, place, &code))
        return tl_why_field(why, TL_ERR_USAGE, "state", "'%s' is not a US state, like NY",
                            TL_BRIEF(40, state));
    begin(&r, ws, &request->who, TL_TARGET_EITHER, why);
    zones_of(code, &zones);
    add_found_zones(&r, &zones);
    body.jurisdiction = tl_bytes_str(place);
    body.zones = tl_buf_bytes(&zones);
    tl_act_name(&r.a, "moved", code[0] * 256 + code[1] + (strlen(place) > 5 ? 65536 : 0));
    for (; step.debt < r.a.debts; step.debt++)
        if (is_meant(&r.a, step.debt))
            tl_act_add(&r.a, step, &body);
    if (r.debtor == 0) /* a joint debtor's move changes only time zones */
        tl_time_bars_keep(&r.a, place);
    warn_of_others(&r, true);
    if (r.a.status == TL_OK && r.debtor == 0 && strcmp(place, "US-NY") == 0)
        tl_inform(tl_workspace_listener(ws), NULL,
                  "this applies the state's rules only; for New York City, give NYC");
    if (r.a.status == TL_OK)
        tl_inform(tl_workspace_listener(ws), "address", "letters go to the address in the vault");
    return end(&r, sink);
}

/* The label goes on the ledger, so it cannot be a name. */
static bool is_label(const char *party)
{
    static const char *const roles[] = {"neighbor-", "relative-", "employer-", "friend-", "other-"};

    for (size_t i = 0; party != NULL && i < TL_COUNT(roles); i++) {
        const size_t len = strlen(roles[i]);

        if (strncmp(party, roles[i], len) == 0)
            return party[len] >= '1' && party[len] <= '9' && strlen(party) <= len + 2u &&
                   strspn(party + len, "0123456789") == strlen(party + len);
    }
    return false;
}

enum tl_status tl_consumer_locate(struct tl_workspace *ws,
                                  const struct tl_consumer_locate_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_body_location_call body = {.debtor = (uint8_t)request->who.debtor,
                                         .outcome = (uint8_t)request->outcome,
                                         .marks = request->asked_back ? TL_MARK_ASKED_BACK : 0u};
    const struct tl_when *when = &request->when;
    struct tl_consumer_target who = request->who;
    struct consumer_recorder r;

    if (!is_label(request->party))
        return tl_why_field(why, TL_ERR_USAGE, "party",
                            "name the third party by a label: neighbor, relative, employer, friend "
                            "or other, with a number, like neighbor-1");
    if (when->time_s <= 0 || !when->has_offset)
        return tl_why_field(why, TL_ERR_USAGE, "when", "a call needs its time, with the offset");
    if ((unsigned)request->outcome > TL_CONTACT_CONVERSATION)
        return tl_why_field(why, TL_ERR_USAGE, "outcome", "that is not the result of a call");
    who.target.on = (struct tl_day){
        .given = true, .days = (int32_t)((when->time_s + (int64_t)when->offset_min * 60) / 86400)};
    body.party = tl_bytes_str(request->party);
    begin(&r, ws, &who, TL_TARGET_INVOICE, why);
    r.a.time_s = when->time_s;
    r.a.offset_min = when->offset_min;
    tl_act_name(&r.a, "locate", when->time_s);
    tl_act_add(&r.a, (struct tl_act_step){.type = TL_ENTRY_LOCATION_CALL, .what = "location call"},
               &body);
    return end(&r, sink);
}

enum tl_status tl_consumer_separate(struct tl_workspace *ws, const struct tl_consumer_target *who,
                                    struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_body_person_match body = {.debtor = (uint8_t)who->debtor, .separate = true};
    struct consumer_recorder r;

    begin(&r, ws, who, TL_TARGET_INVOICE, why);
    tl_act_name(&r.a, "separate", 0);
    tl_act_add(&r.a, (struct tl_act_step){.type = TL_ENTRY_PERSON_MATCH, .what = "separate"},
               &body);
    return end_and_notice(&r, sink);
}
