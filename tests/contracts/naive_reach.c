/* What was said of the person who owes; how often, when, and by what way one may
 * reach him: 12 CFR 1006.6 and 1006.14, said once more and more simply. */
#include "naive_ask.h"

#include <stdlib.h>
#include <string.h>

/* ---- words for acts ------------------------------------------------------------------ */

bool ask_collector(uint32_t who)
{
    return who == NORTH || who == SOUTH || who == BUYER;
}

bool ask_marked(const struct ask *a, uint32_t mark)
{
    return (a->act->marks & mark) != 0;
}

bool ask_is(const struct ask *a, enum tl_act_kind kind)
{
    return a->act->act == (uint8_t)kind;
}

bool ask_collects(const struct ask *a)
{
    return a->act->purpose == TL_PURPOSE_COLLECT;
}

bool ask_owes(const struct ask *a)
{
    return tl_case_balance(a->c) > 0;
}

bool ask_call(uint8_t channel)
{
    return channel == TL_CHANNEL_CALL || channel == TL_CHANNEL_VOICE;
}

bool ask_electronic(uint8_t channel)
{
    return channel == TL_CHANNEL_EMAIL || channel == TL_CHANNEL_SMS || channel == TL_CHANNEL_PUSH ||
           channel == TL_CHANNEL_SOCIAL;
}

static bool consumer(uint8_t person)
{
    return person == TL_PERSON_DEBTOR || person == TL_PERSON_FAMILY;
}

bool ask_got_through(const struct tl_body_contact *b)
{
    return b->outcome == TL_CONTACT_CONVERSATION || b->outcome == TL_CONTACT_DELIVERED;
}

/* No holidays here: Monday to Friday. */
int32_t ask_business_days_on(int32_t day, int32_t days)
{
    while (days > 0) {
        day++;
        days -= ((day + 3) % 7 + 7) % 7 < 5;
    }
    return day;
}

/* ---- what was said of the person ---------------------------------------------------- */

const struct naive_entry *ask_last_of(const struct ask *a, uint16_t type, uint16_t or_type)
{
    const struct naive_entry *last = NULL;

    EACH(a, e)
    {
        if (e->type == type || e->type == or_type)
            last = e;
    }
    return last;
}

/* Set by `on`, lifted by `off`. */
static bool stands(const struct ask *a, uint16_t on, uint16_t off)
{
    const struct naive_entry *last = ask_last_of(a, on, off);

    return last != NULL && last->type == on;
}

/* Each consent is its own: what was last said of it before `end`, and until when. */
static bool consented(const struct ask *a, const struct naive_entry *end,
                      enum tl_consent_scope scope, int32_t on)
{
    const struct naive_entry *last = NULL;

    for (const struct naive_entry *e = a->h->at; e < end; e++) {
        if ((e->type == TL_ENTRY_CONSENT || e->type == TL_ENTRY_CONSENT_REVOKE) &&
            e->body.consent.scope == (uint8_t)scope)
            last = e;
    }
    return last != NULL && last->type == TL_ENTRY_CONSENT &&
           (last->body.consent.until_on == TL_DATE_NONE || on <= last->body.consent.until_on);
}

bool ask_consents(const struct ask *a, enum tl_consent_scope scope)
{
    return consented(a, a->h->at + a->h->count, scope, a->on);
}

static void say(struct said *said, const struct naive_entry *e)
{
    const struct tl_body_preferences *b = &e->body.preferences;

    if (b->zones.len != 0) {
        said->zones = b->zones;
        said->zones_on = e->on;
    }
    if (b->quiet_from_min + b->quiet_to_min != 0) {
        said->quiet_from_min = b->quiet_from_min;
        said->quiet_to_min = b->quiet_to_min;
    }
    if (b->no_work)
        said->no_work = true;
    if (b->residence.len != 0)
        said->residence = b->residence;
}

struct said ask_said(const struct ask *a)
{
    struct said said = {.zones = TL_BYTES_NONE};

    EACH(a, e)
    {
        const struct tl_body_preferences_end *end = &e->body.preferences_end;

        if (e->type == TL_ENTRY_PREFERENCES)
            say(&said, e);
        if (e->type != TL_ENTRY_PREFERENCES_END)
            continue;
        said.zones = end->zones ? TL_BYTES_NONE : said.zones;
        said.quiet_from_min = end->quiet ? 0 : said.quiet_from_min;
        said.quiet_to_min = end->quiet ? 0 : said.quiet_to_min;
        said.no_work = said.no_work && !end->no_work;
        said.residence = end->residence ? TL_BYTES_NONE : said.residence;
    }
    return said;
}

static bool ceased(const struct ask *a)
{
    EACH(a, e)
    {
        if (e->type == TL_ENTRY_CEASE_COMMUNICATION && e->body.cease.written)
            return true;
    }
    return false;
}

/* The bureau rescinds a block and its own report, but not the owner's report. */
static bool idtheft(const struct ask *a, uint16_t by)
{
    bool set = false;

    EACH(a, e)
    {
        if (e->type == by && by == TL_ENTRY_IDTHEFT_REPORT && e->who != BUREAU)
            return true;
        if (e->type == by)
            set = true;
        else if (e->type == TL_ENTRY_IDTHEFT_RESCIND)
            set = false;
    }
    return set;
}

/* A furnisher's finding stands until it is taken back, whatever a bureau rescinds. */
static bool found_fraud(const struct ask *a)
{
    bool found = false;

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_ACDV_ANSWER && e->body.acdv_result.outcome == TL_ACDV_DELETE_FRAUD)
            found = true;
        else if (e->type == TL_ENTRY_TRADELINE_CERTIFIED && e->body.certified.not_fraud)
            found = false;
    }
    return found;
}

int32_t ask_disputed_on(const struct ask *a, enum tl_regime regime)
{
    struct tl_list list = a->c->disputes;
    struct tl_open_dispute dispute;

    while (tl_list_next(&list, &tl_open_dispute_record, &dispute)) {
        if (dispute.regime == (uint8_t)regime)
            return dispute.opened_on;
    }
    return TL_DATE_NONE;
}

/* Which regime sets which hold; a validation dispute only in writing and in time. */
static bool disputed(const struct ask *a, enum tl_hold hold)
{
    struct tl_list list = a->c->disputes;
    struct tl_open_dispute dispute;

    while (tl_list_next(&list, &tl_open_dispute_record, &dispute)) {
        if (dispute.hold == (uint8_t)hold)
            return true;
    }
    return false;
}

bool ask_by_word(const struct ask *a, enum tl_hold hold)
{
    bool set = false;

    EACH(a, e)
    {
        if ((e->type == TL_ENTRY_HOLD_SET || e->type == TL_ENTRY_HOLD_RELEASE) &&
            e->body.hold.hold == (uint8_t)hold)
            set = e->type == TL_ENTRY_HOLD_SET;
    }
    return set;
}

static bool by_law(const struct ask *a, enum tl_hold hold)
{
    const struct naive_entry *stay;

    switch ((unsigned)hold) {
    case TL_HOLD_CEASE:
        return ceased(a);
    case TL_HOLD_ATTORNEY:
        return stands(a, TL_ENTRY_ATTORNEY_REPRESENTED, TL_ENTRY_ATTORNEY_ENDED);
    case TL_HOLD_BANKRUPTCY_STAY:
        stay = NULL;
        EACH(a, e)
        {
            if (e->type == TL_ENTRY_BANKRUPTCY_FILED || e->type == TL_ENTRY_BANKRUPTCY_DISMISSED ||
                e->type == TL_ENTRY_REAFFIRMED)
                stay = e;
        }
        return stay != NULL && stay->type == TL_ENTRY_BANKRUPTCY_FILED;
    case TL_HOLD_DECEASED:
        return ask_last_of(a, TL_ENTRY_DECEASED, TL_ENTRY_DECEASED) != NULL;
    case TL_HOLD_SCRA:
        return stands(a, TL_ENTRY_SCRA_ACTIVE, TL_ENTRY_SCRA_ENDED);
    case TL_HOLD_TRAFFICKING_BLOCK:
        return stands(a, TL_ENTRY_TRAFFICKING_BLOCK, TL_ENTRY_TRAFFICKING_ENDED);
    case TL_HOLD_IDTHEFT_BLOCK:
        return idtheft(a, TL_ENTRY_IDTHEFT_BLOCK) || found_fraud(a);
    case TL_HOLD_FRAUD_INVESTIGATION:
        return idtheft(a, TL_ENTRY_IDTHEFT_REPORT);
    case TL_HOLD_HARDSHIP:
        return stands(a, TL_ENTRY_HARDSHIP, TL_ENTRY_FORBEARANCE_ENDED);
    }
    return false;
}

bool ask_held(const struct ask *a, enum tl_hold hold)
{
    const bool bare = ask_is(a, TL_ACT_CONTACT) && a->act->person != TL_PERSON_THIRD_PARTY &&
                      ask_marked(a, TL_MARK_CONFIRMS) && (ask_replies(a) || ask_confirms(a));

    if (bare && (hold == TL_HOLD_FRAUD_INVESTIGATION || hold == TL_HOLD_DISPUTE_VALIDATION ||
                 hold == TL_HOLD_DISPUTE_FCBA))
        return false;
    if (bare && (hold == TL_HOLD_CEASE || hold == TL_HOLD_BANKRUPTCY_STAY ||
                 hold == TL_HOLD_DECEASED || hold == TL_HOLD_ATTORNEY))
        return by_law(a, hold);
    return ask_by_word(a, hold) || by_law(a, hold) || disputed(a, hold);
}

/* 12 CFR 1006.38(d)(2), 1026.13(d)(1): what is owed beside what disputes of that kind are about. */
static int64_t undisputed(const struct ask *a, enum tl_hold hold)
{
    struct tl_list list = a->c->disputes;
    struct tl_open_dispute dispute;
    int64_t rest = ask_by_word(a, hold) ? 0 : tl_case_balance(a->c);

    while (tl_list_next(&list, &tl_open_dispute_record, &dispute)) {
        if (dispute.hold == (uint8_t)hold)
            rest -= dispute.disputed_minor == 0 ? rest : dispute.disputed_minor;
    }
    return rest;
}

/* 12 CFR 1006.30(b)(2)(i): a debt that is handed back is not handed on. */
bool ask_goes_back(const struct ask *a)
{
    return (ask_is(a, TL_ACT_SELL) || ask_is(a, TL_ACT_PLACE)) && ask_marked(a, TL_MARK_RETURNS);
}

bool ask_dispute_stops(const struct ask *a, enum tl_hold hold)
{
    bool validation = hold == TL_HOLD_DISPUTE_VALIDATION;

    if (!ask_held(a, hold) || ask_goes_back(a))
        return false;
    if (!ask_is(a, TL_ACT_CONTACT))
        return true;
    if (!ask_collects(a) || (validation && !ask_collector(a->who)))
        return false;
    return undisputed(a, hold) <= 0 || a->act->amount_minor > undisputed(a, hold);
}

/* 15 USC 1666a(a): reported as late, and it is what a billing error is or was lately about. */
bool ask_billed_wrongly(const struct ask *a)
{
    int32_t answered = TL_DATE_NONE;

    EACH(a, e)
    {
        if (e->billing)
            answered = e->on;
    }
    if (a->c->due_on == TL_DATE_NONE || a->c->due_on >= a->on)
        return false;
    if (ask_held(a, TL_HOLD_DISPUTE_FCBA))
        return undisputed(a, TL_HOLD_DISPUTE_FCBA) <= 0;
    return answered != TL_DATE_NONE && a->on < answered + 11;
}

/* ---- how often ------------------------------------------------------------------------ */

/* A conversation, or a call that counts; consent to more of them. */
struct calls {
    int32_t talked_on;
    int32_t consent_from;
    int32_t consent_until;
    uint32_t counted;
};

static bool under_consent(const struct calls *s, int32_t on)
{
    return s->consent_from <= on && on <= s->consent_until;
}

/* 12 CFR 1006.14(b)(3), (4): connected, not to an attorney, not to a neighbour who asked for it,
 * and about this debt or about none that is named. */
static bool call_weighs(const struct naive_entry *e)
{
    const struct tl_body_contact *b = &e->body.contact;
    bool rang = b->outcome != TL_CONTACT_BUSY && b->outcome != TL_CONTACT_NOT_IN_SERVICE;
    bool invited = b->person == TL_PERSON_THIRD_PARTY && (b->marks & TL_MARK_ASKED_BACK) != 0;
    bool elsewhere = (b->marks & TL_MARK_OTHER_DEBT) != 0 && (b->marks & TL_MARK_DEBT_NAMED) == 0;

    return ask_call(b->channel) && b->person != TL_PERSON_ATTORNEY && rang && !invited &&
           !elsewhere;
}

static bool same_telephone(uint8_t one, uint8_t other)
{
    return one == other || (consumer(one) && consumer(other));
}

static bool is_contact(const struct naive_entry *e)
{
    return e->type == TL_ENTRY_CONTACT_ATTEMPT || e->type == TL_ENTRY_CONTACT_INBOUND;
}

/* Later he learned that the number was another's, and had not talked to the consumer since. */
static bool was_misdirected(const struct ask *a, const struct naive_entry *call)
{
    if (!consumer(call->body.contact.person) ||
        call->body.contact.outcome == TL_CONTACT_CONVERSATION)
        return false;
    for (const struct naive_entry *e = call + 1; e < a->h->at + a->h->count; e++) {
        if (e->who != call->who)
            continue;
        if (is_contact(e) && e->body.contact.outcome == TL_CONTACT_CONVERSATION &&
            consumer(e->body.contact.person) && call_weighs(e))
            return false;
        if (e->type == TL_ENTRY_ADDRESS && ask_call(e->body.address.channel) &&
            e->body.address.basis == TL_ADDRESS_WRONG)
            return true;
    }
    return false;
}

static void call_seen(const struct ask *a, struct calls *s, const struct naive_entry *e)
{
    const struct tl_body_contact *b = &e->body.contact;

    if (e->who != a->who || !call_weighs(e) || !same_telephone(b->person, a->act->person))
        return;
    if (e->type == TL_ENTRY_CONTACT_ATTEMPT && !under_consent(s, e->on) && e->on > a->on - 7 &&
        !was_misdirected(a, e))
        s->counted++;
    if (b->outcome != TL_CONTACT_CONVERSATION)
        return;
    s->talked_on = e->on;
    s->consent_from = 1;
    s->consent_until = 0;
}

static void consent_seen(const struct ask *a, struct calls *s, const struct naive_entry *e)
{
    const struct tl_body_consent *b = &e->body.consent;

    if (b->scope != TL_CONSENT_CALLS || e->who != a->who || !consumer(a->act->person))
        return;
    s->consent_from = 1;
    s->consent_until = 0;
    if (e->type == TL_ENTRY_CONSENT_REVOKE)
        return;
    s->consent_from = b->from_on == TL_DATE_NONE ? e->on : b->from_on;
    s->consent_until = e->on + 6;
    if (b->until_on != TL_DATE_NONE && b->until_on < s->consent_until)
        s->consent_until = b->until_on;
}

static struct calls calls_of(const struct ask *a)
{
    struct calls s = {TL_DATE_NONE, 1, 0, 0};

    EACH(a, e)
    {
        if (is_contact(e))
            call_seen(a, &s, e);
        else if (e->type == TL_ENTRY_CONSENT || e->type == TL_ENTRY_CONSENT_REVOKE)
            consent_seen(a, &s, e);
    }
    return s;
}

static bool is_call_that_counts(const struct ask *a)
{
    return ask_call(a->act->channel) && a->act->person != TL_PERSON_ATTORNEY &&
           !(a->act->person == TL_PERSON_THIRD_PARTY && ask_marked(a, TL_MARK_ASKED_BACK));
}

bool ask_too_soon(const struct ask *a)
{
    struct calls s = calls_of(a);

    return is_call_that_counts(a) && !under_consent(&s, a->on) && s.talked_on != TL_DATE_NONE &&
           a->on - s.talked_on < 7;
}

bool ask_too_many(const struct ask *a)
{
    struct calls s = calls_of(a);

    return is_call_that_counts(a) && !under_consent(&s, a->on) && s.counted + 1 > 2;
}

/* ---- when, whom, by what way ------------------------------------------------------------- */

static bool by_post(const struct ask *a)
{
    return a->act->channel == TL_CHANNEL_LETTER || a->act->channel == TL_CHANNEL_POSTCARD;
}

/* Where clocks go in the United States, by the zone's code on the ledger: hours behind UTC in
 * winter, and whether summer moves them. */
static const struct {
    int16_t code;
    int16_t behind;
    bool moves;
} clocks[] = {{0x4000, 5, true},  {0x4001, 6, true},   {0x4002, 7, true},   {0x4003, 7, false},
              {0x4004, 8, true},  {0x4005, 9, true},   {0x4006, 10, true},  {0x4007, 10, false},
              {0x4008, 4, false}, {0x400a, 11, false}, {0x4009, -10, false}};
enum { CLOCKS = sizeof clocks / sizeof clocks[0] };

/* Counts Sundays from New Year on: summer begins with the second of March, and ends with the
 * first of November, in the night.  `at` is by the clock that is not moved. */
static bool is_summer(int64_t at)
{
    int32_t today = (int32_t)(at / 86400);
    int32_t hour = (int32_t)(at % 86400 / 3600);
    int32_t year = tl_date_to_civil(today).year;
    uint32_t march = 0;
    uint32_t november = 0;

    for (int32_t day = tl_date_from_civil((struct tl_civil){year, 1, 1}); day <= today; day++) {
        int32_t month = tl_date_to_civil(day).month;
        bool sunday = (day + 4) % 7 == 0; /* 1 January 1970 was a Thursday */

        march += sunday && month == 3 && (day < today || hour >= 2);
        november += sunday && month == 11 && (day < today || hour >= 1);
    }
    return march >= 2 && november == 0;
}

static int64_t clock_min(uint32_t i, int64_t time_s)
{
    int64_t winter = clocks[i].behind * -60;

    return winter + (clocks[i].moves && is_summer(time_s + winter * 60) ? 60 : 0);
}

/* The seconds of the day wherever the consumer may be by one number of the ledger. */
static uint32_t local_seconds(const struct ask *a, int16_t code, int32_t on, int64_t out[CLOCKS])
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < CLOCKS; i++) {
        if (code == clocks[i].code || code == clock_min(i, (int64_t)on * 86400 + 43200))
            out[count++] = a->time_s + clock_min(i, a->time_s) * 60;
    }
    if (count == 0)
        out[count++] = a->time_s + (int64_t)code * 60;
    for (uint32_t i = 0; i < count; i++)
        out[i] = (out[i] % 86400 + 86400) % 86400;
    return count;
}

static int16_t code_at(struct tl_bytes zones, uint32_t i)
{
    return (int16_t)(zones.ptr[2 * i] << 8 | zones.ptr[2 * i + 1]);
}

/* By what was said; else by what each member found last. */
static uint32_t everywhere(const struct ask *a, int64_t out[64])
{
    struct said said = ask_said(a);
    uint32_t count = 0;

    for (uint32_t i = 0; i < said.zones.len / 2; i++)
        count += local_seconds(a, code_at(said.zones, i), said.zones_on, out + count);
    if (said.zones.len != 0)
        return count;
    for (uint32_t who = 0; who < RIG_MEMBERS; who++) {
        const struct naive_entry *last = NULL;

        EACH(a, e)
        {
            if (e->type == TL_ENTRY_ZONES_FOUND && e->who == who)
                last = e;
        }
        for (uint32_t i = 0; last != NULL && i < last->body.zones_found.zones.len / 2; i++)
            count += local_seconds(a, code_at(last->body.zones_found.zones, i), 0, out + count);
    }
    return count;
}

bool ask_bad_hour(const struct ask *a)
{
    int64_t second[64];
    uint32_t count = everywhere(a, second);
    bool bad = count == 0 || a->time_s == 0;

    if (by_post(a) || a->act->person == TL_PERSON_ATTORNEY)
        return false;
    for (uint32_t i = 0; i < count; i++)
        bad = bad || second[i] < 8 * 3600 || second[i] > 21 * 3600;
    return bad;
}

/* 12 CFR 1006.6(a): his spouse, and who settles his estate, stand for him. */
static bool stands_for_him(uint8_t person)
{
    return consumer(person) || person == TL_PERSON_ESTATE;
}

bool ask_to_consumer(const struct ask *a)
{
    return stands_for_him(a->act->person);
}

/* What he began with who asks, by this medium, and got no answer to yet; a telephone call that was
 * talked through is answered. */
static const struct naive_entry *unanswered(const struct ask *a, int32_t *last_on)
{
    const struct naive_entry *open = NULL;

    *last_on = TL_DATE_NONE;
    EACH(a, e)
    {
        const struct tl_body_contact *b = &e->body.contact;
        bool spoken = ask_call(b->channel) || b->channel == TL_CHANNEL_VISIT;

        if (!is_contact(e) || e->who != a->who)
            continue;
        if (e->type == TL_ENTRY_CONTACT_ATTEMPT) {
            if (b->channel == a->act->channel && (b->marks & TL_MARK_REPLY) != 0)
                open = NULL;
        } else if (stands_for_him(b->person) &&
                   !(spoken && b->outcome == TL_CONTACT_CONVERSATION)) {
            *last_on = e->on;
            if (b->channel == a->act->channel)
                open = e;
        }
    }
    return open;
}

bool ask_replies(const struct ask *a)
{
    int32_t last_on;

    return ask_marked(a, TL_MARK_REPLY) && unanswered(a, &last_on) != NULL;
}

/* While the hour lasts at which he wrote: that day. */
static bool may_reply(const struct ask *a)
{
    int32_t last_on;

    return ask_marked(a, TL_MARK_REPLY) && unanswered(a, &last_on) != NULL && last_on == a->on;
}

bool ask_quiet_hour(const struct ask *a)
{
    struct said p = ask_said(a);
    int64_t second[64];
    uint32_t count = everywhere(a, second);
    bool quiet = false;

    if (by_post(a) || a->time_s == 0 || p.quiet_from_min == p.quiet_to_min || !ask_to_consumer(a) ||
        may_reply(a))
        return false;
    for (uint32_t i = 0; i < count; i++) {
        int64_t minute = second[i] / 60;
        bool after = minute >= p.quiet_from_min;
        bool before = minute < p.quiet_to_min;

        quiet = quiet || (p.quiet_from_min < p.quiet_to_min ? after && before : after || before);
    }
    return quiet;
}

/* He wants no more of it, or it is not his. */
static bool way_ends(const struct naive_entry *e, uint8_t channel)
{
    return (e->type == TL_ENTRY_OPT_OUT && e->body.opt_out.channel == channel) ||
           (e->type == TL_ENTRY_ADDRESS && e->body.address.channel == channel &&
            e->body.address.basis == TL_ADDRESS_WRONG);
}

static bool wrote_lawfully(const struct ask *a, const struct naive_entry *e);

/* The collector before the one that accepts at `next` wrote to the address it might use, and it
 * was not refused since: 12 CFR 1006.6(d)(4)(iii). */
static bool taken_over(const struct ask *a, const struct naive_entry *next)
{
    const struct naive_entry *before = next;
    bool passes = false;

    while (before-- > a->h->at) {
        if (before->type == TL_ENTRY_PLACEMENT_ACCEPT)
            break;
    }
    if (before < a->h->at)
        return false;
    for (const struct naive_entry *e = a->h->at; e < next; e++) {
        if (e->who == before->who && e->type == TL_ENTRY_CONTACT_ATTEMPT && wrote_lawfully(a, e))
            passes = true;
        else if (way_ends(e, TL_CHANNEL_EMAIL))
            passes = false;
    }
    return passes;
}

/* Until when the consumer lets `who` use a way, as told before `end`; and when he last did
 * something for it. */
static int32_t way_until(const struct ask *a, uint32_t who, uint8_t channel,
                         const struct naive_entry *end, int32_t *fresh_on)
{
    enum tl_consent_scope scope = channel == TL_CHANNEL_EMAIL ? TL_CONSENT_EMAIL : TL_CONSENT_SMS;
    int32_t until = TL_DATE_NONE;

    *fresh_on = TL_DATE_NONE;
    for (const struct naive_entry *e = a->h->at; e < end; e++) {
        bool consent = e->body.consent.scope == (uint8_t)scope;
        int32_t given = TL_DATE_NONE;

        if (way_ends(e, channel)) {
            until = *fresh_on = TL_DATE_NONE;
            continue;
        }
        if (e->who != who)
            continue;
        if (e->type == TL_ENTRY_CONTACT_INBOUND && e->body.contact.channel == channel &&
            stands_for_him(e->body.contact.person))
            given = TL_DATE_MAX;
        else if (e->type == TL_ENTRY_ADDRESS && e->body.address.channel == channel &&
                 e->body.address.basis != TL_ADDRESS_HANDED_OVER)
            given = TL_DATE_MAX;
        else if (e->type == TL_ENTRY_CONSENT && consent)
            given =
                e->body.consent.until_on == TL_DATE_NONE ? TL_DATE_MAX : e->body.consent.until_on;
        else if (e->type == TL_ENTRY_PLACEMENT_ACCEPT && channel == TL_CHANNEL_EMAIL &&
                 taken_over(a, e))
            given = TL_DATE_MAX;
        else if (e->type == TL_ENTRY_CONSENT_REVOKE && consent)
            until = *fresh_on = TL_DATE_NONE;
        if (given == TL_DATE_NONE)
            continue;
        until = given;
        *fresh_on = e->on;
    }
    return until;
}

bool ask_email_used(const struct ask *a)
{
    int32_t fresh_on;

    return a->on <= way_until(a, a->who, TL_CHANNEL_EMAIL, a->h->at + a->h->count, &fresh_on);
}

/* Whom the creditor's notice named: the agency of that day, or else the next. */
static uint32_t named_by(const struct naive_entry *notice, const struct naive_entry *end)
{
    if (ask_collector(notice->who))
        return notice->who;
    if (notice->agency >= 0)
        return (uint32_t)notice->agency;
    for (const struct naive_entry *e = notice; e < end; e++) {
        if (e->type == TL_ENTRY_PLACEMENT_ACCEPT)
            return e->who;
    }
    return UINT32_MAX; /* nobody yet: whoever asks */
}

/* The last day to object is the thirty-fifth after the notice. */
static bool email_handed_over(const struct ask *a, uint32_t who, const struct naive_entry *end,
                              int32_t on)
{
    const struct naive_entry *notice = NULL;
    uint32_t named;

    for (const struct naive_entry *e = a->h->at; e < end; e++) {
        if (e->type == TL_ENTRY_ADDRESS && e->body.address.channel == TL_CHANNEL_EMAIL &&
            e->body.address.basis == TL_ADDRESS_HANDED_OVER)
            notice = e;
        else if (way_ends(e, TL_CHANNEL_EMAIL))
            notice = NULL;
    }
    if (notice == NULL || on - notice->on <= 35)
        return false;
    named = named_by(notice, end);
    return named == who || named == UINT32_MAX;
}

static bool wrote_lawfully(const struct ask *a, const struct naive_entry *e)
{
    int32_t fresh_on;

    return e->body.contact.channel == TL_CHANNEL_EMAIL && ask_got_through(&e->body.contact) &&
           stands_for_him(e->body.contact.person) &&
           (e->on <= way_until(a, e->who, TL_CHANNEL_EMAIL, e, &fresh_on) ||
            email_handed_over(a, e->who, e, e->on));
}

/* Refused, and whether the one confirmation was sent.  Who agrees with a collector anew takes his
 * refusal back. */
static void refused(const struct ask *a, bool *closed, bool *confirmed)
{
    uint8_t channel = a->act->channel;

    *closed = *confirmed = false;
    EACH(a, e)
    {
        if (e->type == TL_ENTRY_OPT_OUT &&
            (e->body.opt_out.channel == channel ||
             (e->body.opt_out.channel == TL_CHANNEL_CALL && channel == TL_CHANNEL_VOICE))) {
            *closed = true;
            *confirmed = false;
        } else if (e->type == TL_ENTRY_CONSENT && ask_collector(e->who) &&
                   ((channel == TL_CHANNEL_EMAIL && e->body.consent.scope == TL_CONSENT_EMAIL) ||
                    (channel == TL_CHANNEL_SMS && e->body.consent.scope == TL_CONSENT_SMS))) {
            *closed = *confirmed = false;
        } else if (e->type == TL_ENTRY_CONTACT_ATTEMPT && e->body.contact.channel == channel &&
                   (e->body.contact.marks & TL_MARK_CONFIRMS) != 0) {
            *confirmed = true;
        }
    }
}

/* 12 CFR 1006.14(h)(2)(i): by electronic means only. */
bool ask_confirms(const struct ask *a)
{
    bool closed;
    bool confirmed;

    refused(a, &closed, &confirmed);
    return closed && !confirmed && ask_electronic(a->act->channel) &&
           ask_marked(a, TL_MARK_CONFIRMS);
}

bool ask_bad_address(const struct ask *a)
{
    const struct naive_entry *end = a->h->at + a->h->count;
    int32_t fresh_on;

    if (!ask_to_consumer(a) || ask_confirms(a))
        return false;
    if (a->act->channel == TL_CHANNEL_EMAIL)
        return !ask_email_used(a) && !email_handed_over(a, a->who, end, a->on);
    return a->act->channel == TL_CHANNEL_SMS &&
           (a->on > way_until(a, a->who, TL_CHANNEL_SMS, end, &fresh_on) || a->on - fresh_on > 60);
}

/* The last word about the number was that it is somebody else's. */
static bool number_is_wrong(const struct ask *a)
{
    bool wrong = false;

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_ADDRESS && ask_call(e->body.address.channel) &&
            e->body.address.basis != TL_ADDRESS_HANDED_OVER)
            wrong = e->body.address.basis == TL_ADDRESS_WRONG;
    }
    return wrong;
}

bool ask_medium_closed(const struct ask *a)
{
    if (ask_to_consumer(a) && ask_call(a->act->channel) && number_is_wrong(a))
        return true;
    return ask_to_consumer(a) && ask_notice_closed(a) && !ask_confirms(a) && !ask_replies(a);
}

bool ask_notice_closed(const struct ask *a)
{
    bool closed;
    bool confirmed;

    refused(a, &closed, &confirmed);
    return closed;
}

bool ask_others_told(const struct ask *a)
{
    int32_t until = TL_DATE_NONE;

    EACH(a, e)
    {
        if (e->who != a->who || e->body.consent.scope != TL_CONSENT_THIRD_PARTY)
            continue;
        if (e->type == TL_ENTRY_CONSENT_REVOKE)
            until = TL_DATE_NONE;
        else if (e->type == TL_ENTRY_CONSENT)
            until =
                e->body.consent.until_on == TL_DATE_NONE ? TL_DATE_MAX : e->body.consent.until_on;
    }
    return a->on <= until;
}

/* A consent that stood was taken back: the last day of the time to heed that, but no more
 * than it would have lasted.  A "no" out of the blue takes nothing back. */
static int32_t robots_until(const struct ask *a)
{
    int32_t end = TL_DATE_MAX;
    int32_t until = TL_DATE_NONE;

    EACH(a, e)
    {
        if (e->body.consent.scope != TL_CONSENT_AUTODIAL)
            continue;
        if (e->type == TL_ENTRY_CONSENT) {
            until = TL_DATE_NONE;
            end = e->body.consent.until_on == TL_DATE_NONE ? TL_DATE_MAX : e->body.consent.until_on;
        } else if (e->type == TL_ENTRY_CONSENT_REVOKE &&
                   consented(a, e, TL_CONSENT_AUTODIAL, e->on))
            until = ask_business_days_on(e->on, 10);
    }
    return until < end ? until : end;
}

bool ask_robot_unasked(const struct ask *a)
{
    if (!ask_marked(a, TL_MARK_AUTODIALLED) && a->act->channel != TL_CHANNEL_VOICE)
        return false;
    return !ask_consents(a, TL_CONSENT_AUTODIAL) && a->on > robots_until(a);
}
