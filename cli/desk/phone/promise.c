/* Takes a promise to pay what is due: it asks for the day, reads the terms back, and records. */
#include "call.h"

#include "base/date_read.h"
#include "base/money_text.h"
#include "base/today.h"

#include "tl/offers.h"

struct promisable {
    const struct tl_json *debt[TL_PHONE_DEBTS_MAX]; /* that lack the promise */
    size_t count;
    bool too_many;
    int64_t amount_minor; /* with those that have it */
    int64_t currency;     /* the first debt's; the others need another call */
    int32_t until_on;
};

static bool is_due(const struct tl_json *debt)
{
    int32_t due_on;

    return !tl_date_parse(tl_bytes_str(tl_json_get_str(debt, "due_on")), &due_on) ||
           due_on <= tl_today();
}

static bool may_promise(const struct tl_json *debt)
{
    return tl_phone_may_ask(debt) &&
           tl_debtor_debt_promisable(debt) > tl_json_get_int(debt, "covered_minor");
}

/* A debt that is promised for that day counts, so that a repeat finds the same amount. */
static void add_debt(struct tl_incoming_call *c, struct promisable *p, const struct tl_json *debt,
                     int32_t day)
{
    const struct tl_id id = tl_phone_case(debt);
    struct tl_arranged now;
    bool promised;

    c->status = tl_arranged_of(c->ws, &id, &now, c->why);
    if (c->status != TL_OK || now.kind != TL_ARRANGED_NONE ||
        (p->currency != 0 && p->currency != now.currency))
        return;
    promised = day != TL_DATE_NONE && now.promise_on == day;
    if (!promised && now.promise_until_on == TL_DATE_NONE)
        return;
    p->currency = now.currency;
    /* The contract counts the credit toward the promise, so the caller need not pay that part. */
    p->amount_minor += (promised ? now.promise_minor : tl_debtor_debt_promisable(debt)) -
                       tl_json_get_int(debt, "covered_minor");
    if (promised)
        return;
    p->until_on = now.promise_until_on < p->until_on ? now.promise_until_on : p->until_on;
    p->too_many = p->count == TL_PHONE_DEBTS_MAX;
    if (!p->too_many)
        p->debt[p->count++] = debt;
}

/* What is not due yet counts only if nothing is.  False: nothing can be promised, and it said so.
 */
static bool find(struct tl_incoming_call *c, struct promisable *p, int32_t day)
{
    bool any_due = false;

    *p = (struct promisable){.until_on = TL_DATE_MAX};
    TL_EACH_ITEM (item, c->debts)
        any_due = any_due || (may_promise(item) && is_due(item));
    for (size_t i = 0; i < tl_json_count(c->debts) && c->status == TL_OK && !p->too_many; i++) {
        const struct tl_json *debt = tl_json_at(c->debts, i);

        if (may_promise(debt) && is_due(debt) == any_due)
            add_debt(c, p, debt, day);
    }
    if (c->status == TL_OK && p->amount_minor > 0 && !p->too_many && !c->warned)
        return true;
    tl_phone_say(c, TL_SAY_NO_PROMISE);
    return false;
}

bool tl_phone_ask_day(struct tl_incoming_call *c)
{
    struct promisable p;

    if (!find(c, &p, TL_DATE_NONE))
        return false;
    tl_phone_prompt_text(c, tl_phone_words(c, TL_SAY_DAY, tl_phone_day(c, p.until_on), NULL),
                         c->out->next.spanish);
    return true;
}

/* The next such day, from today on; or TL_DATE_NONE. */
static int32_t day_of(const char *keys)
{
    const int year = (int)tl_date_to_civil(tl_today()).year;
    char date[24];
    int32_t day;

    for (int later = 0; later < 2 && strlen(keys) == 4; later++) {
        TL_FORMAT(date, "%04d-%.2s-%.2s", year + later, keys, keys + 2);
        if (tl_date_parse(tl_bytes_str(date), &day) && day >= tl_today())
            return day;
    }
    return TL_DATE_NONE;
}

static const char *terms_in(struct tl_incoming_call *c, enum tl_sentence sentence,
                            const struct promisable *p, int32_t day)
{
    return tl_phone_words(c, sentence, tl_phone_amount(c, p->amount_minor, p->currency),
                          tl_phone_day(c, day));
}

static void for_each_debt(struct tl_incoming_call *c, const struct promisable *p, int32_t day,
                          enum tl_status (*step)(struct tl_workspace *, const struct tl_agreement *,
                                                 struct tl_why *))
{
    char ref[TL_PHONE_REF];

    for (size_t i = 0; i < p->count && c->status == TL_OK; i++) {
        const struct tl_promise_to_pay_request promise = {
            .target = {.name = tl_json_get_str(p->debt[i], "case"),
                       .kind = TL_TARGET_INVOICE,
                       .ref = tl_phone_ref(ref, c, "promise"),
                       .not_personal = true},
            .amount.minor = tl_debtor_debt_promisable(p->debt[i]),
            .pay_by = {.given = true, .days = day}};

        c->status = step(c->ws, &(struct tl_agreement){.promise = &promise}, c->why);
    }
}

static void go_on(struct tl_incoming_call *c, enum tl_sentence sentence)
{
    c->status = TL_OK;
    *c->why = (struct tl_why){0};
    tl_phone_say(c, sentence);
}

bool tl_phone_read_back(struct tl_incoming_call *c)
{
    const int32_t day = day_of(c->keys);
    struct promisable p;

    if (!find(c, &p, day))
        return false;
    if (day == TL_DATE_NONE || day > p.until_on) {
        tl_phone_say(c, TL_SAY_BAD_DAY);
        return false;
    }
    for_each_debt(c, &p, day, tl_agreement_try);
    if (c->status != TL_OK) {
        if (c->status == TL_ERR_REFUSED)
            go_on(c, TL_SAY_NO_PROMISE);
        return false;
    }
    c->out->next.day = day;
    c->out->next.amount_minor = p.amount_minor;
    tl_phone_prompt_text(c, terms_in(c, TL_SAY_READ_BACK, &p, day), c->out->next.spanish);
    return true;
}

static void leave_to_staff(struct tl_incoming_call *c, const struct promisable *p, int32_t day)
{
    char words[160];

    TL_FORMAT(words, "Called, and offered to pay %s by %s. The promise is not recorded.",
              TL_MONEY(p->amount_minor, p->currency, TL_MONEY_FULL), TL_DATE(day));
    go_on(c, TL_SAY_PROMISE_WAITS);
    tl_phone_pass_on(c, TL_DATE(day), words);
}

void tl_phone_promise(struct tl_incoming_call *c)
{
    const int32_t day = c->turn->place.day;
    struct promisable p;

    if (!find(c, &p, day))
        return;
    if (p.amount_minor != c->turn->place.amount_minor) {
        tl_phone_say(c, TL_SAY_CHANGED);
        return;
    }
    /* The caller has promised one sum, so all of its debts are cleared before any is recorded. */
    for (size_t i = 0; i < p.count && c->status == TL_OK; i++) {
        const struct tl_id id = tl_phone_case(p.debt[i]);

        c->status = tl_agreement_may(c->ws, &id, c->why);
    }
    if (tl_agreement_is_held(c->status, c->why)) {
        leave_to_staff(c, &p, day);
        return;
    }
    for_each_debt(c, &p, day, tl_agreement_record);
    tl_phone_say_text(c, terms_in(c, TL_SAY_PROMISED, &p, day));
}
