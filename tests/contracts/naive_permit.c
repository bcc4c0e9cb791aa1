/* What the law lets one do, said once more and more simply. */
#include "naive_ask.h"

#include "naive_law.h"

#include <stdlib.h>
#include <string.h>

/* ---- the policy ----------------------------------------------------------------- */

#define FIGURES(code, ...)                                                                         \
    {                                                                                              \
        TL_LAW_##code, "US", 0, TL_DATE_NONE, "for the test",                                      \
        {                                                                                          \
            __VA_ARGS__                                                                            \
        }                                                                                          \
    }

void naive_policy(struct tl_policy *policy)
{
    static const struct tl_law_row figures[] = {
        FIGURES(RF_01, 2, 7),     FIGURES(RF_02, 7),          FIGURES(RF_03, 7),
        FIGURES(RF_05, 2),        FIGURES(RF_06, 480, 1260),  FIGURES(RF_08, 30),
        FIGURES(RF_11, 1),        FIGURES(RF_12, 35, 60),     FIGURES(RF_17, 5, 3, 10),
        FIGURES(RF_19, 3, 1),     FIGURES(RF_20, 14, 1),      FIGURES(RF_24, 5),
        FIGURES(RF_26, 5, 30, 1), FIGURES(RF_30, 3),          FIGURES(RF_32, 100000, 1),
        FIGURES(FC_01, 1),        FIGURES(FC_02, 31),         FIGURES(FC_07, 30),
        FIGURES(FC_08, 30, 5),    FIGURES(FC_09, 30),         FIGURES(FC_10, 30, 180, 7),
        FIGURES(FC_12, 4),        FIGURES(FC_15, 50000, 365), FIGURES(US_01, 180, 270, 365, 3),
        FIGURES(US_03, 90),       FIGURES(US_04, 10),         FIGURES(US_05, 10, 3),
        FIGURES(US_07, 30, 600),  FIGURES(US_09, 60000),      FIGURES(US_11, 1),
        FIGURES(US_13, 0),
    };

    policy->law_count = 0;
    for (uint8_t rule = 0; rule < TL_LAW_COUNT; rule++) {
        struct tl_law_row row = {rule, "US", 0, TL_DATE_NONE, "for the test", {0}};

        if (rule == TL_LAW_PM_01)
            continue; /* asking is no act */
        if (rule == TL_LAW_FC_17)
            continue; /* a ban would hide FC-15 */
        if (rule >= TL_LAW_PM_02 && rule <= TL_LAW_MD_02)
            continue; /* choices that test_verdict and test_law make */
        for (uint32_t i = 0; i < sizeof figures / sizeof figures[0]; i++) {
            if (figures[i].rule == rule)
                row = figures[i];
        }
        if ((tl_law_rule((enum tl_law)rule)->modes & TL_LAW_STATE) != 0)
            memcpy(row.area, "US-XX", 6);
        policy->law[policy->law_count++] = row;
    }
}

/* ---- letters, validation --------------------------------------------------------------- */

/* Where the present collector's dealings begin. */
static const struct naive_entry *taken_over(const struct ask *a)
{
    const struct naive_entry *from = a->h->at;

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_PLACEMENT_ACCEPT)
            from = e;
    }
    return from;
}

static bool is_letter(const struct naive_entry *e, bool *spoken)
{
    uint8_t channel = e->body.contact.channel;

    *spoken = (e->type == TL_ENTRY_CONTACT_ATTEMPT || e->type == TL_ENTRY_CONTACT_INBOUND) &&
              (ask_call(channel) || channel == TL_CHANNEL_VISIT);
    if (e->type == TL_ENTRY_VALIDATION_NOTICE)
        return true; /* whoever sent it */
    if (!ask_collector(e->who))
        return false;
    if (e->type == TL_ENTRY_CONTACT_ATTEMPT || e->type == TL_ENTRY_CONTACT_INBOUND)
        return ask_got_through(&e->body.contact) && e->body.contact.person != TL_PERSON_THIRD_PARTY;
    return e->type == TL_ENTRY_NOTICE && e->body.notice.kind != TL_NOTICE_UNDELIVERABLE &&
           e->body.notice.kind != TL_NOTICE_DEPOSIT && e->body.notice.kind != TL_NOTICE_NEGATIVE;
}

static int32_t came_back(const struct ask *a, const struct naive_entry *letter)
{
    for (const struct naive_entry *e = letter; e < a->h->at + a->h->count; e++) {
        if (e->type == TL_ENTRY_DELIVERY_RESULT && !e->body.delivery.delivered &&
            e->item == letter->item && letter->item != 0)
            return e->on;
    }
    return TL_DATE_NONE;
}

/* RF-20, of the last eight letters and talks. */
static bool unannounced(const struct ask *a)
{
    uint32_t seen = 0;

    for (const struct naive_entry *e = a->h->at + a->h->count; e-- > taken_over(a);) {
        int32_t back = came_back(a, e);
        bool spoken;

        if (!is_letter(e, &spoken) || ++seen > TL_LETTERS_MAX)
            continue;
        if (spoken ? a->on >= e->on
                   : a->on >= e->on + 15 && (back == TL_DATE_NONE || back >= e->on + 15))
            return false;
    }
    return true;
}

/* The day of the validation notice that counts; none when it came back. */
static const struct naive_entry *notice_of(const struct ask *a)
{
    const struct naive_entry *last = NULL;

    for (const struct naive_entry *e = taken_over(a); e < a->h->at + a->h->count; e++) {
        if (e->type == TL_ENTRY_VALIDATION_NOTICE)
            last = e;
    }
    return last != NULL && came_back(a, last) == TL_DATE_NONE ? last : NULL;
}

/* When a letter comes back, the first word is the oldest that did not. */
static int32_t first_word_again(const struct ask *a, const struct naive_entry *back, int32_t first)
{
    int32_t oldest = TL_DATE_NONE;
    uint32_t letters = 0;
    bool was_sent = false;

    for (const struct naive_entry *e = taken_over(a); e < back; e++) {
        const int32_t returned_on = came_back(a, e);
        bool spoken;

        if (!is_letter(e, &spoken))
            continue;
        letters++;
        was_sent = was_sent || e->item == back->item;
        if (oldest == TL_DATE_NONE && (returned_on == TL_DATE_NONE || returned_on > back->on))
            oldest = e->on;
    }
    return was_sent && letters < TL_LETTERS_MAX ? oldest : first;
}

static int32_t first_word(const struct ask *a)
{
    int32_t first = TL_DATE_NONE;

    for (const struct naive_entry *e = taken_over(a); e < a->h->at + a->h->count; e++) {
        bool spoken;

        if (first == TL_DATE_NONE && is_letter(e, &spoken) && e->type != TL_ENTRY_NOTICE &&
            ask_collector(e->who))
            first = e->on;
        else if (first != TL_DATE_NONE && e->type == TL_ENTRY_DELIVERY_RESULT &&
                 !e->body.delivery.delivered)
            first = first_word_again(a, e, first);
    }
    return first;
}

static bool no_notice(const struct ask *a)
{
    int32_t first = first_word(a);

    return notice_of(a) == NULL && first != TL_DATE_NONE && a->on - first > 5;
}

static bool overshadowed(const struct ask *a)
{
    const struct naive_entry *notice = notice_of(a);

    return notice != NULL && ask_marked(a, TL_MARK_THREATENS | TL_MARK_DEADLINE) &&
           a->on <= ask_business_days_on(notice->on, 5) + 30;
}

/* ---- suits, furnishing, debits ------------------------------------------------------------ */

static int32_t years_on(int32_t date, int32_t years)
{
    struct tl_civil civil = tl_date_to_civil(date);

    if (civil.month == 2 && civil.day == 29 && (civil.year + years) % 4 != 0)
        civil.day = 28;
    civil.year += years;
    return tl_date_from_civil(civil);
}

static bool time_barred(const struct ask *a)
{
    int32_t from = a->c->commenced_on != TL_DATE_NONE ? a->c->commenced_on : a->c->due_on;
    int32_t before = from; /* the last payment: what is taken back is always that */
    int32_t last;

    if (ask_marked(a, TL_MARK_PROOF_CLAIM))
        return false;
    EACH(a, e)
    {
        if (e->type == TL_ENTRY_PAYMENT) {
            before = from;
            if (e->on > from && (from == TL_DATE_NONE || e->on <= years_on(from, 3)))
                from = e->on; /* in time it begins the three years anew, too late nothing */
        } else if (e->type == TL_ENTRY_PAYMENT_REVERSAL)
            from = before;
    }
    if (from == TL_DATE_NONE)
        return true;
    last = years_on(from, 3);
    if (a->c->sue_until_on != TL_DATE_NONE && a->c->sue_until_on < last)
        last = a->c->sue_until_on;
    return a->on > last;
}

static bool elsewhere(const struct ask *a)
{
    struct said said = ask_said(a);
    struct tl_bytes signed_in = TL_BYTES_NONE;

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_PREFERENCES && e->body.preferences.signed_in.len != 0)
            signed_in = e->body.preferences.signed_in;
    }
    if (!ask_is(a, TL_ACT_SUE) || ask_marked(a, TL_MARK_PROOF_CLAIM))
        return false; /* claims go to the court of the bankruptcy */
    if (ask_marked(a, TL_MARK_PROPERTY))
        return a->act->venue.len == 0; /* where it lies is not on the ledger */
    return a->act->venue.len == 0 ||
           !(tl_bytes_eq(a->act->venue, said.residence) || tl_bytes_eq(a->act->venue, signed_in));
}

static bool register_not_asked(const struct ask *a)
{
    const struct naive_entry *asked = ask_last_of(a, TL_ENTRY_SCRA_CHECK, TL_ENTRY_SCRA_CHECK);

    if (ask_held(a, TL_HOLD_SCRA) || (ask_is(a, TL_ACT_SUE) && ask_marked(a, TL_MARK_PROOF_CLAIM)))
        return false; /* it is known that he serves; no suit */
    return asked == NULL || a->on - asked->on > 30;
}

static bool untold(const struct ask *a)
{
    return a->c->disputes.count > 0 && !ask_marked(a, TL_MARK_DISPUTED);
}

/* 15 USC 1681s-2(a)(7): since when the bureaus have had something negative, untold. */
static bool negative_untold(const struct ask *a)
{
    int32_t since = TL_DATE_NONE;
    bool bad = false;
    bool told = false;

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_FURNISHED || e->type == TL_ENTRY_FURNISH_CORRECT) {
            bool now = e->body.furnished.account_status > 13;

            since = now && (!bad || e->unreported) ? e->on : since;
            bad = now;
        }
        told = told || (e->type == TL_ENTRY_NOTICE && e->body.notice.kind == TL_NOTICE_NEGATIVE);
    }
    return !told && bad && a->on - since > 30;
}

static bool late_answer(const struct ask *a, enum tl_regime regime)
{
    int32_t opened = ask_disputed_on(a, regime);

    /* "before the end of the 30-day period beginning on the date" it came: 15 USC 1681i(a)(1) */
    return opened != TL_DATE_NONE && a->on >= opened + 30;
}

static bool obsolete(const struct ask *a)
{
    return a->c->commenced_on != TL_DATE_NONE && a->on >= years_on(a->c->commenced_on + 180, 7);
}

static bool medical(const struct ask *a)
{
    return tl_bytes_eq(a->c->product, tl_bytes_str("medical")) &&
           (!ask_owes(a) || a->c->principal_charged_minor < 50000 || a->c->due_on == TL_DATE_NONE ||
            a->on - a->c->due_on < 365);
}

static int32_t notified(const struct ask *a, int32_t since_at)
{
    int32_t on = TL_DATE_NONE;

    for (uint32_t i = (uint32_t)since_at; i < a->h->count; i++) {
        const struct naive_entry *e = &a->h->at[i];

        if (e->type == TL_ENTRY_NOTICE && e->body.notice.kind == TL_NOTICE_DEPOSIT)
            on = e->on;
    }
    return on;
}

static bool deposited_early(const struct ask *a)
{
    const struct naive_entry *dated = ask_last_of(a, TL_ENTRY_POSTDATED, TL_ENTRY_POSTDATED);
    int32_t told;
    int32_t on;

    if (dated == NULL || !ask_marked(a, TL_MARK_INSTRUMENT))
        return false;
    on = dated->body.postdated.deposit_on;
    if (on == TL_DATE_NONE)
        return false;
    if (a->on < on)
        return true;
    if (on - dated->on <= 5)
        return false;
    told = notified(a, (int32_t)(dated - a->h->at));
    return told == TL_DATE_NONE || a->on < ask_business_days_on(told, 3) ||
           a->on > ask_business_days_on(told, 10);
}

/* The payment that an entry names was a debit. */
static bool was_debit(const struct ask *a, const struct naive_entry *back)
{
    bool debit = false;

    for (const struct naive_entry *e = a->h->at; e < back; e++) {
        if (e->type == TL_ENTRY_PAYMENT)
            debit = e->body.payment.method == TL_PAY_DIRECT_DEBIT;
    }
    return debit; /* the histories reverse only the last payment */
}

/* Two banking days are over: no want of money brings it back. */
static bool stood(int32_t debited, int32_t on)
{
    return debited != TL_DATE_NONE && on > ask_business_days_on(debited, 2);
}

struct debits {
    const struct naive_entry *given; /* the last authorization */
    int32_t revoked;
    int32_t debited; /* the last debit, unless it bounced */
    int64_t previous;
    uint32_t bounced;
    bool stopped;
    const struct naive_entry *notice[NAIVE_ENTRIES]; /* that no debit has used */
    uint32_t notices;
};

static bool needs_notice(const struct debits *d, int64_t amount)
{
    if (d->bounced > 0 && d->debited == TL_DATE_NONE && amount == d->previous)
        return false;
    if (d->given == NULL)
        return amount != d->previous;
    return amount != d->given->body.autopay.amount_minor ||
           (d->previous != 0 && amount != d->previous);
}

static bool tells_of(const struct naive_entry *notice, int64_t amount, int32_t on)
{
    const struct tl_body_debit_notice *b = &notice->body.debit_notice;

    return notice->type == TL_ENTRY_NOTICE ||
           (b->amount_minor == amount && on >= b->debit_on && on <= b->debit_on + 7);
}

static void drop_notice(struct debits *d, uint32_t at)
{
    for (d->notices--; at < d->notices; at++)
        d->notice[at] = d->notice[at + 1];
}

static void debit_made(struct debits *d, int64_t amount, int32_t on)
{
    uint32_t at = 0;

    while (at < d->notices && !tells_of(d->notice[at], amount, on))
        at++;
    if (at < d->notices && needs_notice(d, amount))
        drop_notice(d, at);
    if (stood(d->debited, on))
        d->bounced = 0;
    d->debited = on;
    d->previous = amount;
}

static bool has_code(const struct naive_entry *e, const char *code)
{
    return e->type == TL_ENTRY_RETURN_CODE &&
           tl_bytes_eq(e->body.return_code.code, tl_bytes_str(code));
}

static void debit_event(const struct ask *a, struct debits *d, const struct naive_entry *e)
{
    bool back = e->type == TL_ENTRY_PAYMENT_REVERSAL && was_debit(a, e);

    if (e->type == TL_ENTRY_AUTOPAY_AUTHORISE) {
        d->given = e;
        d->revoked = TL_DATE_NONE;
        d->previous = d->bounced = 0;
        d->stopped = false;
    }
    if (d->given != NULL && d->revoked == TL_DATE_NONE &&
        (e->type == TL_ENTRY_AUTOPAY_REVOKE || has_code(e, "R10") ||
         (back && e->body.reversal.reason == TL_REVERSAL_UNAUTHORISED)))
        d->revoked = e->on;
    d->stopped = d->stopped || has_code(e, "R02") || has_code(e, "R10");
    if (back && e->body.reversal.reason == TL_REVERSAL_BOUNCED) {
        d->bounced++;
        d->debited = TL_DATE_NONE;
    }
    if (e->type == TL_ENTRY_PAYMENT && e->body.payment.method == TL_PAY_DIRECT_DEBIT)
        debit_made(d, e->body.payment.amount_minor, e->on);
    if (e->type == TL_ENTRY_DEBIT_NOTICE ||
        (e->type == TL_ENTRY_NOTICE && e->body.notice.kind == TL_NOTICE_DEPOSIT))
        d->notice[d->notices++] = e;
    if (d->notices > 8)
        drop_notice(d, 0);
}

static struct debits debits_of(const struct ask *a)
{
    struct debits d = {.revoked = TL_DATE_NONE, .debited = TL_DATE_NONE};

    EACH(a, e)
    {
        debit_event(a, &d, e);
    }
    return d;
}

static bool unauthorised(const struct ask *a)
{
    const struct debits d = debits_of(a);
    const int64_t amount = a->act->amount_minor;

    if (ask_marked(a, TL_MARK_INSTRUMENT))
        return false;
    if (d.given == NULL || (d.revoked != TL_DATE_NONE && a->on >= d.revoked))
        return true;
    if (!d.given->body.autopay.varies && amount > d.given->body.autopay.amount_minor)
        return true;
    for (uint32_t i = 0; i < d.notices; i++) {
        if (tells_of(d.notice[i], amount, a->on) && a->on - d.notice[i]->on >= 10)
            return false;
    }
    return needs_notice(&d, amount);
}

static bool was_returned(const struct ask *a)
{
    const struct debits d = debits_of(a);

    return (d.stopped && !ask_marked(a, TL_MARK_INSTRUMENT)) ||
           (d.bounced > 0 && !stood(d.debited, a->on));
}

static bool licensed(const struct ask *a)
{
    const struct naive_entry *last = NULL;

    if (a->who == CITY)
        return true; /* its own debts */
    EACH(a, e)
    {
        if (e->type == TL_ENTRY_LICENCE && e->who == a->who)
            last = e;
    }
    return last != NULL && a->on >= last->body.licence.from_on &&
           (last->body.licence.until_on == TL_DATE_NONE || a->on <= last->body.licence.until_on);
}

/* Payments since the day it is late from; what is taken back is always the last. */
static uint32_t paid_since_late(const struct ask *a)
{
    uint32_t count = 0;
    bool last = false;

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_PAYMENT) {
            last = a->c->due_on != TL_DATE_NONE && e->on > a->c->due_on;
            count += last;
        } else if (e->type == TL_ENTRY_PAYMENT_REVERSAL) {
            count -= last;
            last = false;
        }
    }
    return count;
}

static bool reaged_lately(const struct ask *a)
{
    int32_t days[2] = {TL_DATE_NONE, TL_DATE_NONE};

    EACH(a, e)
    {
        if (e->type == TL_ENTRY_REAGE) {
            days[1] = days[0];
            days[0] = e->on;
        }
    }
    return a->on - a->c->opened_on < 270 || paid_since_late(a) < 3 ||
           (days[0] != TL_DATE_NONE && a->on - days[0] < 365) ||
           (days[1] != TL_DATE_NONE && a->on - days[1] < 1826);
}

static bool evidence(const struct ask *a)
{
    return ask_held(a, TL_HOLD_LITIGATION) || a->c->legal == TL_LEGAL_FILED ||
           a->c->legal == TL_LEGAL_JUDGED || a->on <= years_on(a->c->floor_on, 3);
}

/* ---- the holds of the policy ------------------------------------------------------------ */

/* 12 CFR 1006.6 binds debt collectors; only a member's own word binds the creditor, too. */
static bool creditor_writes(const struct ask *a, enum tl_hold hold)
{
    return ask_is(a, TL_ACT_CONTACT) && !ask_collector(a->who) && !ask_by_word(a, hold);
}

static bool passes(const struct ask *a, enum tl_hold hold)
{
    if (hold == TL_HOLD_ATTORNEY)
        return a->act->person == TL_PERSON_ATTORNEY || ask_past_attorney(a) ||
               creditor_writes(a, hold);
    if (hold == TL_HOLD_MANUAL)
        return ask_is(a, TL_ACT_CONTACT) && (ask_replies(a) || ask_confirms(a));
    if (hold == TL_HOLD_DECEASED)
        return a->act->person == TL_PERSON_ESTATE ||
               (ask_is(a, TL_ACT_CONTACT) && a->act->person != TL_PERSON_DEBTOR);
    if (hold == TL_HOLD_CEASE)
        return ask_is(a, TL_ACT_CONTACT) &&
               (!ask_collects(a) || ask_answers(a) || creditor_writes(a, hold));
    if (hold == TL_HOLD_BANKRUPTCY_STAY && ask_is(a, TL_ACT_SUE))
        return ask_marked(a, TL_MARK_PROOF_CLAIM);
    if (hold == TL_HOLD_BANKRUPTCY_STAY || hold == TL_HOLD_DISCHARGED)
        return ask_is(a, TL_ACT_CONTACT) && a->act->person == TL_PERSON_ATTORNEY;
    if ((hold == TL_HOLD_DISPUTE_VALIDATION || hold == TL_HOLD_DISPUTE_FCBA) &&
        ask_is(a, TL_ACT_CONTACT))
        return !ask_dispute_stops(a, hold);
    return ask_is(a, TL_ACT_FURNISH) && ask_marked(a, TL_MARK_DISPUTED) &&
           (hold == TL_HOLD_DISPUTE || hold == TL_HOLD_DISPUTE_FCRA ||
            hold == TL_HOLD_DISPUTE_FCBA || hold == TL_HOLD_DISPUTE_VALIDATION);
}

static bool blocked(const struct ask *a)
{
    static const uint8_t classes[TL_ACTS] = {
        [TL_ACT_CONTACT] = TL_CLASS_CONTACT, [TL_ACT_PLACE] = TL_CLASS_PLACE,
        [TL_ACT_SUE] = TL_CLASS_SUE,         [TL_ACT_SELL] = TL_CLASS_SELL,
        [TL_ACT_FURNISH] = TL_CLASS_FURNISH, [TL_ACT_CHARGE] = TL_CLASS_NONE,
        [TL_ACT_DEBIT] = TL_CLASS_NONE,      [TL_ACT_NOTICE] = TL_CLASS_NONE,
        [TL_ACT_REAGE] = TL_CLASS_NONE,      [TL_ACT_ERASE] = TL_CLASS_NONE};
    uint8_t what = classes[a->act->act];

    if (ask_is(a, TL_ACT_DEBIT)) /* whatever the policy says */
        return ask_held(a, TL_HOLD_IDTHEFT_BLOCK);
    for (uint32_t hold = 0; what != TL_CLASS_NONE && hold < TL_HOLDS; hold++) {
        if (((uint32_t)naive_mask((enum tl_hold)hold) >> what & 1u) != 0 &&
            ask_held(a, (enum tl_hold)hold) && !passes(a, (enum tl_hold)hold) && !ask_goes_back(a))
            return true;
    }
    return false;
}

/* ---- all of them ---------------------------------------------------------------------------- */

/* Consumer debts and commercial ones of the United States, by whom they bind. */
static void contact_rules(const struct ask *a, bool *broken)
{
    uint8_t person = a->act->person;

    broken[TL_LAW_US_04] = ask_robot_unasked(a);
    if (!ask_collector(a->who))
        return;
    broken[TL_LAW_RF_01] = ask_too_many(a);
    broken[TL_LAW_RF_02] = ask_too_soon(a);
    broken[TL_LAW_RF_06] = ask_bad_hour(a);
    broken[TL_LAW_RF_07] = ask_quiet_hour(a);
    broken[TL_LAW_RF_08] =
        ask_held(a, TL_HOLD_ATTORNEY) && person != TL_PERSON_ATTORNEY && !ask_past_attorney(a);
    broken[TL_LAW_RF_09] =
        ask_to_consumer(a) &&
        ((a->act->place == TL_PLACE_WORK && ask_said(a).no_work && !ask_replies(a)) ||
         (a->act->channel == TL_CHANNEL_EMAIL && ask_marked(a, TL_MARK_EMPLOYER) &&
          !ask_email_used(a)));
    broken[TL_LAW_RF_10] = ask_held(a, TL_HOLD_CEASE) && ask_collects(a) && !ask_answers(a);
    broken[TL_LAW_RF_11] = person == TL_PERSON_THIRD_PARTY && !ask_others_told(a) &&
                           (ask_marked(a, TL_MARK_DEBT_NAMED) || ask_marked(a, TL_MARK_DISCLOSED) ||
                            ask_third_party_asked(a));
    broken[TL_LAW_RF_12] = ask_bad_address(a);
    broken[TL_LAW_RF_14] = ask_medium_closed(a);
    broken[TL_LAW_RF_16] = ask_collects(a) && !ask_owes(a);
    broken[TL_LAW_RF_18] = a->act->channel == TL_CHANNEL_POSTCARD || ask_marked(a, TL_MARK_PUBLIC);
    broken[TL_LAW_RF_24] = no_notice(a);
    broken[TL_LAW_RF_27] = overshadowed(a);
    broken[TL_LAW_RF_33] = ask_held(a, TL_HOLD_DECEASED) && person == TL_PERSON_DEBTOR;
}

static void furnish_rules(const struct ask *a, bool *broken)
{
    broken[TL_LAW_RF_20] = ask_collector(a->who) && unannounced(a);
    broken[TL_LAW_RF_31] = ask_collector(a->who) && untold(a);
    broken[TL_LAW_FC_01] =
        (a->act->amount_minor != 0 && a->act->amount_minor != tl_case_balance(a->c)) ||
        ask_held(a, TL_HOLD_FRAUD_INVESTIGATION);
    broken[TL_LAW_FC_03] = untold(a);
    broken[TL_LAW_FC_05] =
        a->c->commenced_on == TL_DATE_NONE && (a->c->charged_off || a->who != CITY);
    broken[TL_LAW_FC_06] = ask_held(a, TL_HOLD_IDTHEFT_BLOCK);
    broken[TL_LAW_FC_07] = a->who == CITY && negative_untold(a);
    broken[TL_LAW_FC_08] = late_answer(a, TL_REGIME_FCRA_DIRECT);
    broken[TL_LAW_FC_09] = late_answer(a, TL_REGIME_FCRA_ACDV);
    broken[TL_LAW_FC_10] = obsolete(a);
    broken[TL_LAW_FC_14] = ask_held(a, TL_HOLD_TRAFFICKING_BLOCK);
    broken[TL_LAW_FC_15] = medical(a);
}

static void money_rules(const struct ask *a, bool *broken)
{
    uint8_t bucket = a->act->bucket;

    if (ask_is(a, TL_ACT_CHARGE)) {
        broken[TL_LAW_RF_16] =
            ask_collector(a->who) && bucket != TL_BUCKET_PRINCIPAL && a->act->clause.len == 0;
        broken[TL_LAW_US_02] = a->c->waived_on != TL_DATE_NONE && a->on >= a->c->waived_on &&
                               (bucket == TL_BUCKET_INTEREST || bucket == TL_BUCKET_FEE);
    }
    if (!ask_is(a, TL_ACT_DEBIT))
        return;
    broken[TL_LAW_RF_17] = ask_collector(a->who) && deposited_early(a);
    broken[TL_LAW_RF_22] =
        ask_collector(a->who) && ask_marked(a, TL_MARK_OTHER_DEBT) && a->c->disputes.count > 0;
    broken[TL_LAW_US_05] = unauthorised(a);
    broken[TL_LAW_US_13] = was_returned(a);
}

static void hand_over_rules(const struct ask *a, bool *broken)
{
    bool sell = ask_is(a, TL_ACT_SELL);

    if (!sell && !ask_is(a, TL_ACT_PLACE))
        return;
    broken[TL_LAW_RF_21] = !ask_owes(a) && !ask_marked(a, TL_MARK_RETURNS);
    broken[TL_LAW_FC_11] = ask_held(a, TL_HOLD_IDTHEFT_BLOCK) && !ask_goes_back(a);
}

static void suit_rules(const struct ask *a, bool *broken)
{
    broken[TL_LAW_RF_19] = time_barred(a);
    broken[TL_LAW_RF_23] = elsewhere(a);
    broken[TL_LAW_US_07] = register_not_asked(a);
}

static void rules_of_many_acts(const struct ask *a, bool *broken, bool suit)
{
    bool contact = ask_is(a, TL_ACT_CONTACT);
    bool handed = ask_is(a, TL_ACT_PLACE) || ask_is(a, TL_ACT_SELL);
    bool owed_on = ask_last_of(a, TL_ENTRY_REAFFIRMED, TL_ENTRY_REAFFIRMED) != NULL;
    bool claim = ask_is(a, TL_ACT_SUE) && ask_marked(a, TL_MARK_PROOF_CLAIM);
    bool stay = (ask_held(a, TL_HOLD_BANKRUPTCY_STAY) && !claim) ||
                (ask_held(a, TL_HOLD_DISCHARGED) && !owed_on);
    bool to_attorney = contact && a->act->person == TL_PERSON_ATTORNEY;

    if (contact || handed || suit)
        broken[TL_LAW_RF_28] = ask_dispute_stops(a, TL_HOLD_DISPUTE_VALIDATION);
    if (ask_is(a, TL_ACT_FURNISH))
        broken[TL_LAW_US_03] = ask_billed_wrongly(a);
    else if (contact || handed || suit)
        broken[TL_LAW_US_03] = ask_dispute_stops(a, TL_HOLD_DISPUTE_FCBA);
    if (contact || ask_is(a, TL_ACT_PLACE) || suit || ask_is(a, TL_ACT_CHARGE) ||
        ask_is(a, TL_ACT_DEBIT))
        broken[TL_LAW_US_06] = stay && !to_attorney && !ask_goes_back(a);
    if (contact || ask_is(a, TL_ACT_PLACE) || suit)
        broken[TL_LAW_US_11] = !licensed(a);
}

void naive_forbids(bool broken[TL_LAW_COUNT], const struct naive_history *h,
                   const struct tl_case *c, uint32_t who, int32_t on, int64_t time_s,
                   const struct tl_body_act *act)
{
    const struct ask a = {h, c, who, on, time_s, act};
    bool threat = act->act == TL_ACT_CONTACT && (act->marks & TL_MARK_THREATENS) != 0;
    bool suit = act->act == TL_ACT_SUE || threat;

    memset(broken, 0, TL_LAW_COUNT * sizeof broken[0]);
    broken[TL_LAW_HO_01] = blocked(&a);
    if (act->act == TL_ACT_CONTACT)
        contact_rules(&a, broken);
    if (suit)
        suit_rules(&a, broken);
    if (act->act == TL_ACT_FURNISH)
        furnish_rules(&a, broken);
    money_rules(&a, broken);
    hand_over_rules(&a, broken);
    rules_of_many_acts(&a, broken, suit);
    if (act->act == TL_ACT_NOTICE) {
        broken[TL_LAW_RF_29] = ask_collector(who) && ask_notice_closed(&a);
        broken[TL_LAW_US_12] =
            (ask_electronic(act->channel) || ask_marked(&a, TL_MARK_ELECTRONIC)) &&
            !ask_consents(&a, TL_CONSENT_ESIGN) &&
            !(ask_collector(who) && first_word(&a) == TL_DATE_NONE); /* 12 CFR 1006.42(b) */
    }
    if (act->act == TL_ACT_REAGE)
        broken[TL_LAW_US_01] = who == CITY && reaged_lately(&a);
    if (act->act == TL_ACT_ERASE)
        broken[TL_LAW_RF_30] = evidence(&a);
}
