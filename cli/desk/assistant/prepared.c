/* Prepares the acts that free text never causes by itself: a promise, and the pause for a payment
 * that was sent.  They are done after the writer's yes (read_back.c), or when staff accept them. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "intents/atoms.h"
#include "workspace/inside.h"

#include "tl/offers.h"

const struct tl_json *tl_act_among(const struct tl_json *acts, const char *act,
                                   const struct tl_json *debt)
{
    TL_EACH_ITEM (item, acts)
        if (tl_json_has_str(item, "act", act) &&
            tl_json_has_str(item, "case", tl_json_get_str(debt, "case")))
            return item;
    return NULL;
}

static bool was_planned(const struct tl_reply_analysis *h, const char *act,
                        const struct tl_json *debt)
{
    return tl_act_among(tl_json_get(h->reply.ask.notes, "did"), act, debt) != NULL;
}

/* Nobody is asked to confirm a payment of what their credit covers. */
static int64_t left_to_pay(const struct tl_json *debt)
{
    return tl_json_get_int(debt, "owed_minor") - tl_json_get_int(debt, "covered_minor");
}

static bool is_covered(struct tl_reply_analysis *h, const struct tl_json *debt)
{
    if (left_to_pay(debt) <= 0)
        TL_LEAVE_TO_STAFF(h, "The customer's credit covers %s.", tl_json_get_str(debt, "number"));
    return left_to_pay(debt) <= 0;
}

/* Lends the new act. */
static struct tl_json *prepare(struct tl_reply_analysis *h, const char *act,
                               const struct tl_json *debt)
{
    struct tl_json *one = TL_OBJECT(TL_STR("act", act), TL_STR("state", TL_ACT_PLANNED));

    tl_json_share(one, debt, "case number currency");
    tl_json_add(h->prepared, one);
    return one;
}

/* ---- promises ---- */

static const char *obstacle_to(const struct tl_reply_analysis *h, const struct tl_arranged *now,
                               int32_t day)
{
    if (now->barrier != TL_MENU_OPEN)
        return "it is disputed or on hold";
    if (now->kind != TL_ARRANGED_NONE)
        return "it has a payment arrangement";
    if (now->promise_on != TL_DATE_NONE)
        return "it has another promise";
    if (now->promise_until_on == TL_DATE_NONE)
        return "an earlier promise was broken";
    if (day != TL_DATE_NONE && day < now->today)
        return "the day has passed";
    return !h->business && day > now->promise_until_on ? "the policy allows no such day" : NULL;
}

enum tl_status tl_prepare_promise(struct tl_reply_analysis *h, const struct tl_json *debt,
                                  int32_t day, int64_t minor, struct tl_why *why)
{
    const struct tl_id id = tl_heard_case(debt);
    struct tl_arranged *now;
    const char *obstacle;
    enum tl_status status;
    bool is_new;

    if (was_planned(h, TL_DID_PROMISE, debt) || is_covered(h, debt))
        return TL_OK;
    now = tl_mem_new(1, sizeof *now);
    status = tl_arranged_of(h->ws, &id, now, why);
    obstacle = minor == 0 && tl_json_get(debt, "past_due_minor") != NULL
                   ? "it is a loan, so the amount is unclear"
                   : obstacle_to(h, now, day);
    minor = minor != 0 ? minor : left_to_pay(debt);
    is_new = status == TL_OK &&
             (day == TL_DATE_NONE || now->promise_on != day || now->promise_minor < minor);
    if (is_new && obstacle != NULL)
        TL_LEAVE_TO_STAFF(h, "The assistant cannot take a promise for %s: %s.",
                          tl_json_get_str(debt, "number"), obstacle);
    else if (is_new && day != TL_DATE_NONE)
        TL_SET(prepare(h, TL_DID_PROMISE, debt), TL_DAY("day", day), TL_INT("amount_minor", minor),
               TL_FLAG(TL_ACT_BY_BUSINESS, h->business));
    tl_mem_free(now);
    return status;
}

/* ---- payments ---- */

/* Another pause would also put off the call that is due if the first payment never comes. */
void tl_prepare_payment(struct tl_reply_analysis *h, struct tl_casebook *book,
                        const struct tl_json *debt)
{
    if (was_planned(h, TL_DID_SAYS_PAID, debt) || is_covered(h, debt))
        return;
    if (tl_db_number(book->db,
                     "SELECT 1 FROM next_step WHERE case_id = ? AND says_paid_until IS NOT NULL",
                     TL_VALUES(tl_json_get_str(debt, "case")), 0) != 0)
        TL_LEAVE_TO_STAFF(h, "The customer has announced a payment before, and it has not come.");
    else
        (void)prepare(h, TL_DID_SAYS_PAID, debt);
}

/* ---- from prepared to planned ---- */

void tl_prepared_plan(struct tl_json *notes, uint32_t intents, int32_t on)
{
    struct tl_json *did = tl_json_array();
    struct tl_json *left = tl_json_array();

    TL_EACH_ITEM (act, tl_json_get(notes, "did"))
        tl_json_add(did, tl_json_keep(act));
    TL_EACH_ITEM (item, tl_json_get(notes, TL_NOTE_PREPARED)) {
        struct tl_json *act = tl_json_keep(item);
        const bool chosen = (intents & tl_prepared_intent(act)) != 0;

        tl_json_set_day(act, "on", chosen ? on : TL_DATE_NONE);
        tl_json_add(chosen ? did : left, act);
    }
    TL_SET(notes, TL_TREE("did", did), TL_TREE(TL_NOTE_PREPARED, left));
}

/* A yes is only for what was read back.  Interest since then does not raise the promise. */
static bool was_read_back(const struct tl_json *notes, const struct tl_json *item)
{
    const struct tl_json *read =
        tl_act_among(tl_json_get(notes, TL_NOTE_PREPARED), tl_json_get_str(item, "act"), item);
    struct tl_json *act = tl_json_keep(item);

    if (tl_json_get_int(act, "amount_minor") > tl_json_get_int(read, "amount_minor"))
        tl_json_share(act, read, "amount_minor");
    tl_json_free(act);
    return read != NULL && strcmp(tl_json_get_str(read, "day"), tl_json_get_str(item, "day")) == 0;
}

void tl_prepared_keep(struct tl_reply_analysis *h)
{
    struct tl_json *notes = h->reply.ask.notes;

    TL_EACH_ITEM (act, h->prepared)
        if (h->confirmed && !was_read_back(notes, act))
            TL_LEAVE_TO_STAFF(h, "The customer's debts have changed since the assistant asked.");
    if (tl_json_count(h->prepared) > 0 || tl_json_get(notes, TL_NOTE_PREPARED) != NULL)
        tl_json_set(notes, TL_NOTE_PREPARED, tl_json_keep(h->prepared));
    if (h->confirmed && !h->for_person)
        tl_prepared_plan(notes, UINT32_MAX, tl_today());
}

/* ---- what the recognizer understood ---- */

bool tl_reply_asks_for_time(const struct tl_reply_analysis *h)
{
    return TL_HAS(&h->reply.intents, PROMISE) &&
           tl_heard_cue(h, "can i |can we |could i |could we |may i |may we |can you |could you |"
                           "can it |could it |would it |would you |would that |will you |is it |"
                           "is that |is this |does that |if that |if it |ok if |okay if |ok to |"
                           "okay to |mind if |what if |how about |what about |possible to |"
                           "if possible |wondering |more time |more day|more week|another week|"
                           "extension|give me |give us |need until |have until |wait |mas tiempo |"
                           "prorroga|podria|se puede |me pueden |me puede |es posible |esperar|"
                           "denme |deme ");
}

/* The one day that the writer names, or TL_DATE_NONE. */
static int32_t day_named(const struct tl_reply_analysis *h)
{
    const struct tl_atoms atoms = tl_atoms_read(tl_bytes_str(h->own), tl_received_on(h));
    int32_t day = TL_DATE_NONE;
    size_t days = 0;

    for (size_t i = 0; i < atoms.count; i++)
        if (atoms.item[i].kind == TL_ATOM_DAY && days++ == 0 && !atoms.item[i].unsure)
            day = atoms.item[i].on;
    tl_mem_free(atoms.item);
    return days == 1 ? day : TL_DATE_NONE;
}

/* One who asks has promised nothing yet.  An amount must be in dollars, and be for one debt or pay
 * all of them. */
static enum tl_status prepare_promises(struct tl_reply_analysis *h, struct tl_why *why)
{
    const int32_t day = day_named(h);
    const int64_t cents = h->reply.intents.amount_cents;
    const int64_t currency =
        cents != 0 ? TL_DOLLARS : tl_json_get_int(tl_json_at(h->meant, 0), "currency");
    const bool single = tl_json_count(h->meant) == 1;
    bool clear = day != TL_DATE_NONE && !tl_heard_words(h, "?") && !tl_reply_asks_for_time(h);
    enum tl_status status = TL_OK;
    int64_t owed = 0;

    TL_EACH_ITEM (debt, h->meant) {
        owed += left_to_pay(debt);
        clear &= tl_json_get_int(debt, "currency") == currency;
    }
    clear &= cents == 0 || cents == owed || (single && cents < owed);
    h->for_person |= !clear;
    TL_EACH_ITEM (debt, h->meant)
        if (clear && status == TL_OK)
            status = tl_prepare_promise(h, debt, day, single ? cents : 0, why);
    return status;
}

enum tl_status tl_prepare_understood(struct tl_reply_analysis *h, struct tl_why *why)
{
    struct tl_intents *intents = &h->reply.intents;
    struct tl_casebook *book;
    enum tl_status status;

    /* With a later day, "I will pay" is more than a question about the ways to pay. */
    if (intents->understood && intents->found == TL_INTENTS_OF(PAY) &&
        day_named(h) > tl_received_on(h))
        intents->found = TL_INTENTS_OF(PROMISE);
    if ((intents->found & TL_INTENTS_PREPARING) == 0 || !intents->understood || h->for_person ||
        h->talk.reply.move != TL_MOVE_NONE || h->talk.reply.needs_person ||
        !tl_debts_may_prompt(h->meant) || tl_json_get(h->reply.ask.notes, "topic") != NULL)
        return TL_OK;
    status = tl_workspace_book(h->ws, &book, why);
    TL_EACH_ITEM (debt, h->meant)
        if (status == TL_OK && TL_HAS(intents, PAYMENT_SENT))
            tl_prepare_payment(h, book, debt);
    if (status == TL_OK && TL_HAS(intents, PROMISE))
        status = prepare_promises(h, why);
    if (status != TL_OK)
        return status;
    tl_prepared_keep(h);
    return tl_db_status(book->db, why);
}
