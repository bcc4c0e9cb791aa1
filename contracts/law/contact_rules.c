/* Whom one may reach, when, how often and how: Regulation F, TCPA. */
#include "judge.h"

#include "tl/check.h"

static bool by_phone(const struct law_view *v)
{
    return v->act->plan.channel == TL_CHANNEL_CALL || v->act->plan.channel == TL_CHANNEL_VOICE;
}

/* Mail waits in the box for a good hour. */
static bool has_an_hour(const struct law_view *v)
{
    return v->act->plan.channel != TL_CHANNEL_LETTER && v->act->plan.channel != TL_CHANNEL_POSTCARD;
}

static bool to_consumer(const struct law_view *v)
{
    return v->act->plan.person == TL_PERSON_DEBTOR || v->act->plan.person == TL_PERSON_FAMILY;
}

/* Since rules 14 what protects the consumer's time, place, media and addresses is not about his
 * attorney or a neighbour; who stands for him is he: 12 CFR 1006.6(a). */
static bool about_another(const struct law_view *v)
{
    return law_fixed(v, TL_LAW_FIX_CONTACT) && (v->act->plan.person == TL_PERSON_ATTORNEY ||
                                                v->act->plan.person == TL_PERSON_THIRD_PARTY);
}

/* Nothing but "you will get no more of these", once, where he refused it: 12 CFR 1006.14(h)(2)(i).
 * Only an electronic message confirms so: who asked not to be called is not called. */
bool tl_law_confirms(const struct law_view *v)
{
    return law_fixed(v, TL_LAW_FIX_CONTACT) && law_electronic(v) &&
           law_marked(v, TL_MARK_CONFIRMS) && (v->d->closed >> v->act->plan.channel & 1u) != 0 &&
           (v->d->confirmed >> v->act->plan.channel & 1u) == 0;
}

/* ---- how often ---------------------------------------------------------- */

/* RF-03, RF-04: what did not connect, or was put down to another debt. */
static bool counts(const struct law_view *v)
{
    uint8_t outcome = v->act->outcome;
    uint32_t marks = v->act->plan.marks;

    if (!v->act->done) /* who answers a planned call may be asked about this debt */
        marks &= ~(uint32_t)TL_MARK_OTHER_DEBT;
    if (law_fixed(v, TL_LAW_FIX_CONTACT))
        return by_phone(v) && tl_call_counts(v->act->plan.person, outcome, marks);
    if (!by_phone(v) || !to_consumer(v))
        return false;
    if (!v->act->done)
        return true;
    if (outcome == TL_CONTACT_BUSY || outcome == TL_CONTACT_NOT_IN_SERVICE ||
        outcome == TL_CONTACT_WRONG_PERSON)
        return false;
    return outcome != TL_CONTACT_NO_ANSWER || !law_marked(v, TL_MARK_OTHER_DEBT);
}

/* Who shares the consumer's telephone is called with him. */
static uint8_t called(uint8_t person)
{
    return person == TL_PERSON_FAMILY ? TL_PERSON_DEBTOR : person;
}

/* The cap is each collector's own, and each person's. */
static bool about_this_one(const struct law_view *v, const struct tl_phoned *call)
{
    if (call->party != 0 && v->act->party != 0 && call->party != v->act->party)
        return false;
    return call->by == v->act->member && (!law_fixed(v, TL_LAW_FIX_CONTACT) ||
                                          called(call->person) == called(v->act->plan.person));
}

/* A cap counts over its own days, not over those of a nearer place's. */
static int64_t days_of_cap(const struct law_view *v)
{
    if (v->rule == TL_LAW_RF_01 && law_fixed(v, TL_LAW_FIX_CONTACT))
        return law_figure(v, 1);
    return tl_law_number(v->policy, v->c, TL_LAW_RF_01, 1, v->act->on);
}

/* A conversation about another debt starts the pause, and is no call about this one.  It stands
 * first in its day, so that a consent given in it counts. */
static uint32_t add_talk(struct tl_phone_event *event, uint32_t count, int32_t on)
{
    uint32_t at = count;

    for (; at > 0 && event[at - 1u].on >= on; at--)
        event[at] = event[at - 1u];
    event[at] = (struct tl_phone_event){on, TL_PHONE_INBOUND, 1, TL_DATE_NONE, TL_DATE_NONE};
    return count + 1u;
}

enum tl_status tl_law_phone(struct tl_phone_finding *out, const struct law_view *v, uint32_t calls,
                            uint32_t quiet)
{
    struct tl_phone_event event[TL_CALLS_MAX + 1u];
    uint32_t count = 0;
    struct tl_phone_policy policy = {
        (uint16_t)calls, (uint16_t)days_of_cap(v), (uint16_t)quiet,
        (uint16_t)tl_law_number(v->policy, v->c, TL_LAW_RF_03, 0, v->act->on)};

    /* A call recorded late is judged by its day. */
    for (uint32_t i = 0; i < v->d->calls.count; i++) {
        const struct tl_phoned *call = &v->debtor->call[i];

        if (about_this_one(v, call) && call->on <= v->act->on)
            event[count++] =
                (struct tl_phone_event){call->on, call->kind, 1, call->from_on, call->until_on};
    }
    if (v->act->talked && v->act->talked_on <= v->act->on)
        count = add_talk(event, count, v->act->talked_on);
    return tl_phone_permit(out, &policy, event, count, 0, v->act->on);
}

static enum tl_phone_verdict phone(const struct law_view *v, uint32_t calls, uint32_t quiet)
{
    struct tl_phone_finding finding;

    if (tl_law_phone(&finding, v, calls, quiet) != TL_OK)
        return TL_PHONE_TOO_MANY;
    return (enum tl_phone_verdict)finding.verdict;
}

bool tl_breaks_too_many_calls(const struct law_view *v)
{
    return counts(v) && phone(v, (uint32_t)law_figure(v, 0), 0) == TL_PHONE_TOO_MANY;
}

bool tl_breaks_too_soon_after_talk(const struct law_view *v)
{
    return counts(v) && phone(v, UINT16_MAX, (uint32_t)law_figure(v, 0)) == TL_PHONE_TOO_SOON;
}

/* Comment 14(a)-1.i: messages he did not ask for, like calls. */
static bool burst_of_messages(const struct law_view *v)
{
    uint64_t today = 1u + tl_messages(v->with, v->act->plan.channel, v->act->on);

    return law_fixed(v, TL_LAW_FIX_CONTACT) && v->act->plan.person != TL_PERSON_ATTORNEY &&
           tl_unasked_message(v->with, v->act->plan.channel, v->act->plan.marks) &&
           today > (uint64_t)law_figure(v, 0);
}

bool tl_breaks_burst_of_calls(const struct law_view *v)
{
    uint32_t today = 1;

    for (uint32_t i = 0; i < v->d->calls.count; i++)
        today += about_this_one(v, &v->debtor->call[i]) && v->debtor->call[i].on == v->act->on &&
                 v->debtor->call[i].kind <= TL_PHONE_CONVERSATION;
    return (counts(v) && today > (uint64_t)law_figure(v, 0)) || burst_of_messages(v);
}

/* ---- when --------------------------------------------------------------- */

/* What the clocks show wherever the debtor may be: where they said they are, else all places
 * that their address and numbers lead to (comment 6(b)(1)(i)-2). */
void tl_law_clocks(struct tl_clocks *out, const struct law_view *v)
{
    const struct tl_zone_noted noted = {.area = v->c->jurisdiction,
                                        .on = v->d->zones_on,
                                        .before_2026 = !law_fixed(v, TL_LAW_FIX_VERDICT)};
    uint32_t said = (uint32_t)v->d->zones.len / 2;
    struct tl_bytes found = v->d->found;

    /* The vault finds zones from every debtor's address and numbers, and notes them on the first.
     */
    if (found.len == 0 && law_fixed(v, TL_LAW_FIX_VERDICT) && v->facets->used)
        found = v->facets->debtor[0].d.found;
    *out = (struct tl_clocks){0};
    TL_CHECK(said <= TL_BODY_ZONES_MAX);
    for (uint32_t i = 0; i < said; i++) {
        if (law_fixed(v, TL_LAW_FIX_TIME))
            tl_clocks_add(out, tl_zone_code(v->d->zones, i), &noted, v->act->time_s);
        else
            out->offset_min[out->count++] = tl_zone_code(v->d->zones, i);
    }
    for (uint32_t i = 0; said == 0 && i < found.len / TL_FOUND_BYTES; i++)
        tl_clocks_add(out, tl_found_code(found, i), &noted, v->act->time_s);
}

/* From the evening to the morning reaches over midnight. */
static bool within(const struct law_view *v, int32_t offset_min, uint16_t from_min, uint16_t to_min)
{
    int64_t minute = ((v->act->time_s / 60 + offset_min) % 1440 + 1440) % 1440;

    if (from_min <= to_min)
        return minute >= from_min && minute < to_min;
    return minute >= from_min || minute < to_min;
}

/* 12 CFR 1006.6(b)(4)(i): the consumer gave this member that hour. */
static bool hour_consented(const struct law_view *v, int32_t offset_min)
{
    const struct tl_dealing *with = v->with;

    return to_consumer(v) && v->act->on >= with->hours_from_on &&
           (with->hours_until_on == TL_DATE_NONE || v->act->on <= with->hours_until_on) &&
           within(v, offset_min, with->hours_from_min, with->hours_to_min);
}

/* Keeps the clocks that no consent covers.  False: there were some, and none is left. */
static bool drop_consented(struct tl_clocks *clocks, const struct law_view *v)
{
    const uint32_t count = clocks->count;

    clocks->count = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!hour_consented(v, clocks->offset_min[i]))
            clocks->offset_min[clocks->count++] = clocks->offset_min[i];
    }
    return count == 0 || clocks->count != 0;
}

bool tl_breaks_outside_hours(const struct law_view *v)
{
    struct tl_hours_policy hours = {(int32_t)law_figure(v, 0) * 60, (int32_t)law_figure(v, 1) * 60};
    struct tl_clocks clocks;
    bool ok = false;

    if (!has_an_hour(v) || v->act->plan.person == TL_PERSON_ATTORNEY)
        return false;
    tl_law_clocks(&clocks, v);
    if (v->act->time_s != 0 && !clocks.unknown && !drop_consented(&clocks, v))
        return false;
    return v->act->time_s == 0 || clocks.unknown ||
           tl_hours_ok(&ok, &hours, v->act->time_s, clocks.offset_min, clocks.count) != TL_OK ||
           !ok;
}

/* One answer, while that time lasts: comment 6(b)(1)-2.i. */
static bool answers_in_time(const struct law_view *v)
{
    if (law_fixed(v, TL_LAW_FIX_CONTACT))
        return law_replies(v) && v->act->on == v->with->asked_on;
    return law_marked(v, TL_MARK_REPLY) && v->d->reply_channel == v->act->plan.channel;
}

static bool is_quiet_day(const struct law_view *v, int16_t offset_min)
{
    const int64_t week_min = 7 * 1440;
    const int64_t minute = ((v->act->time_s / 60 + offset_min) % week_min + week_min) % week_min;

    return (v->d->quiet_days >> tl_weekday((int32_t)(minute / 1440)) & 1u) != 0;
}

/* On any of the consumer's clocks; where none is known, on the author's.  A consent to other hours
 * says nothing of days. */
static bool on_quiet_day(const struct law_view *v)
{
    struct tl_clocks clocks;
    bool quiet = false;

    if (v->d->quiet_days == 0 || v->act->time_s == 0)
        return (v->d->quiet_days >> tl_weekday(v->act->on) & 1u) != 0;
    tl_law_clocks(&clocks, v);
    for (uint32_t i = 0; i < clocks.count; i++)
        quiet = quiet || is_quiet_day(v, clocks.offset_min[i]);
    return clocks.count == 0 ? is_quiet_day(v, v->act->offset_min) : quiet;
}

bool tl_breaks_inconvenient_time(const struct law_view *v)
{
    struct tl_clocks clocks;
    bool quiet = false;

    if (!has_an_hour(v) || about_another(v) || answers_in_time(v))
        return false;
    if (on_quiet_day(v))
        return true;
    if (v->act->time_s == 0 || v->d->quiet_from_min == v->d->quiet_to_min)
        return false;
    tl_law_clocks(&clocks, v);
    (void)drop_consented(&clocks, v);
    for (uint32_t i = 0; i < clocks.count; i++)
        quiet = quiet || within(v, clocks.offset_min[i], v->d->quiet_from_min, v->d->quiet_to_min);
    return quiet;
}

/* ---- whom --------------------------------------------------------------- */

bool tl_breaks_has_attorney(const struct law_view *v)
{
    return law_held(v, TL_HOLD_ATTORNEY) && v->act->plan.person != TL_PERSON_ATTORNEY &&
           !tl_law_past_attorney(v);
}

bool tl_breaks_at_work(const struct law_view *v)
{
    bool own = v->d->email_on != TL_DATE_NONE || law_consents(v, TL_CONSENT_EMAIL);

    if (law_fixed(v, TL_LAW_FIX_CONTACT))
        own = v->act->on <= v->with->email_until_on;
    if (about_another(v))
        return false;
    if (v->act->plan.place == TL_PLACE_WORK && v->d->no_work && !law_replies(v))
        return true;
    return v->act->plan.channel == TL_CHANNEL_EMAIL && law_marked(v, TL_MARK_EMPLOYER) && !own;
}

bool tl_breaks_after_cease(const struct law_view *v)
{
    return law_held(v, TL_HOLD_CEASE) && law_collects(v) && !tl_law_answers(v);
}

/* 12 CFR 1006.10(c) counts what one collector asked of one person.  An unnamed one may be any. */
static uint8_t asked_others(const struct law_view *v)
{
    bool mine = !law_fixed(v, TL_LAW_FIX_PERSON) || v->d->located_by == v->act->member;

    if (v->act->party != 0)
        return v->act->party_asked;
    return mine ? v->d->location_calls : 0;
}

/* "This is from a debt collector" gives the debt away too: 12 CFR 1006.10(b), 1006.18(e). */
static bool reveals_debt(const struct law_view *v)
{
    return law_marked(v, TL_MARK_DEBT_NAMED) ||
           (law_fixed(v, TL_LAW_FIX_VERDICT) && law_marked(v, TL_MARK_DISCLOSED));
}

/* Whoever answers in place of the person called is a third party whom no consent covers. */
static bool told_wrong_person(const struct law_view *v)
{
    return law_fixed(v, TL_LAW_FIX_VERDICT) && v->act->done && law_spoken(v->act->plan.channel) &&
           v->act->outcome == TL_CONTACT_WRONG_PERSON && law_marked(v, TL_MARK_DEBT_NAMED);
}

bool tl_breaks_third_party(const struct law_view *v)
{
    bool fixed = law_fixed(v, TL_LAW_FIX_CONTACT);
    bool agreed =
        fixed ? v->act->on <= v->with->others_until_on : law_consents(v, TL_CONSENT_THIRD_PARTY);

    if (told_wrong_person(v))
        return true;
    if (v->act->plan.person != TL_PERSON_THIRD_PARTY || agreed)
        return false;
    return reveals_debt(v) ||
           (asked_others(v) >= law_figure(v, 0) && !law_marked(v, TL_MARK_ASKED_BACK));
}

bool tl_breaks_is_deceased(const struct law_view *v)
{
    return law_held(v, TL_HOLD_DECEASED) &&
           (v->act->plan.person == TL_PERSON_DEBTOR ||
            (v->act->plan.person == TL_PERSON_THIRD_PARTY && !law_fixed(v, TL_LAW_FIX_PERSON)));
}

/* ---- by what way -------------------------------------------------------- */

/* The creditor's announcement, once the time to opt out has passed. */
static bool handed_over(const struct law_view *v, uint8_t channel_bit)
{
    return (v->d->handed_over & channel_bit) != 0 &&
           law_days_since(v, v->d->handed_over_on) >= law_figure(v, 0);
}

/* An address serves the member it was given to, or one that it was announced to.  The time to
 * opt out ends with its last day. */
static bool address_unknown(const struct law_view *v)
{
    if (about_another(v) || tl_law_confirms(v))
        return false;
    if (v->act->plan.channel == TL_CHANNEL_EMAIL)
        return !tl_email_open(v->debtor, v->act->member, v->act->on, law_figure(v, 0));
    return v->act->plan.channel == TL_CHANNEL_SMS &&
           (v->act->on > v->with->sms_until_on ||
            law_days_since(v, v->with->sms_on) > law_figure(v, 1));
}

bool tl_breaks_unsafe_address(const struct law_view *v)
{
    if (law_fixed(v, TL_LAW_FIX_CONTACT))
        return address_unknown(v);
    if (v->act->plan.channel == TL_CHANNEL_EMAIL)
        return v->d->email_on == TL_DATE_NONE && !law_consents(v, TL_CONSENT_EMAIL) &&
               !handed_over(v, 1);
    if (v->act->plan.channel != TL_CHANNEL_SMS)
        return false;
    if (law_days_since(v, v->d->sms_on) > law_figure(v, 1) || v->d->sms_on == TL_DATE_NONE)
        return true;
    return false;
}

bool tl_breaks_no_opt_out_offered(const struct law_view *v)
{
    return law_electronic(v) && !law_marked(v, TL_MARK_OPT_OUT) && !tl_law_confirms(v);
}

bool tl_breaks_refused_medium(const struct law_view *v)
{
    uint32_t bit = 1u << v->act->plan.channel;

    /* The ledger cannot tell which number was dialed, so this denies and never accuses. */
    if (v->d->wrong_number && by_phone(v) && !v->act->done && !about_another(v))
        return true;
    if ((v->d->closed & bit) == 0 || about_another(v))
        return false;
    if (law_fixed(v, TL_LAW_FIX_CONTACT))
        return !tl_law_confirms(v) && !law_replies(v);
    return !law_marked(v, TL_MARK_CONFIRMS) || (v->d->confirmed & bit) != 0;
}

bool tl_breaks_not_disclosed(const struct law_view *v)
{
    bool told =
        v->act->outcome == TL_CONTACT_CONVERSATION || v->act->outcome == TL_CONTACT_DELIVERED;

    if (v->act->planned) /* what is written is expected to arrive; a call may go unanswered */
        told = !law_spoken(v->act->plan.channel) || law_marked(v, TL_MARK_DEBT_NAMED);
    if (law_fixed(v, TL_LAW_FIX_CONTACT)) /* a message that says more than "call back": 18(e)-1 */
        told = (told && !tl_law_confirms(v)) ||
               (v->act->outcome == TL_CONTACT_VOICEMAIL && law_marked(v, TL_MARK_DEBT_NAMED));
    return told && v->act->plan.person != TL_PERSON_THIRD_PARTY &&
           !law_marked(v, TL_MARK_DISCLOSED);
}

bool tl_breaks_in_public(const struct law_view *v)
{
    return v->act->plan.channel == TL_CHANNEL_POSTCARD || law_marked(v, TL_MARK_PUBLIC);
}

bool tl_breaks_autodialled(const struct law_view *v)
{
    int32_t last = TL_DATE_NONE;
    struct tl_business_days week = tl_law_business(v->policy, false);

    if (!law_marked(v, TL_MARK_AUTODIALLED) && v->act->plan.channel != TL_CHANNEL_VOICE)
        return false;
    if (law_consents(v, TL_CONSENT_AUTODIAL))
        return false;
    if (v->d->revoked_on == TL_DATE_NONE ||
        tl_business_days_after(&last, &week, v->d->revoked_on, (uint32_t)law_figure(v, 0)) != TL_OK)
        return true;
    return v->act->on > last || tl_consent_lapsed(v->debtor, TL_CONSENT_AUTODIAL, v->act->on);
}
