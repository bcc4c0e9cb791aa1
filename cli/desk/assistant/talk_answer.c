/* Gathers the facts of a conversation's answer (wording/answer.h).  It changes nothing. */
#include "private.h"

#include "base/money_text.h"
#include "records/wording.h"
#include "vault/invoice_fields.h"
#include "workspace/inside.h"

#define DEBTS_MAX    10u
#define PAYMENTS_MAX 12u /* the latest */

struct talk_answer {
    const struct tl_reply_analysis *h;
    const struct tl_talk_memory *talk;
    const struct tl_json *debt;
    struct tl_json *facts;
    struct tl_offers menu; /* zeros if the node does not say */
};

static void set_day(struct tl_json *object, const char *key, int32_t day)
{
    if (day != TL_DATE_NONE && day != 0)
        tl_json_set_str(object, key, TL_DATE(day));
}

static struct tl_json *add_link(const struct talk_answer *a, const char *to)
{
    struct tl_json *links = tl_json_keep(tl_json_get(a->facts, "links"));
    struct tl_json *link = TL_OBJECT(TL_STR("to", to), TL_SHARED("case", a->debt));

    tl_json_add(links, link);
    tl_json_free(links);
    return link;
}

/* ---- terms ---- */

/* Where it must be discreet, an answer only repeats what the writer said. */
static void set_own_terms(const struct talk_answer *a)
{
    const struct tl_wish *wish = &a->talk->state.wish;

    tl_json_set_positive(a->facts, "amount_minor", wish->typed ? wish->amount_minor : 0);
    set_day(a->facts, "day", wish->on);
    tl_json_set_flag(a->facts, "down_payment", wish->down_minor != 0);
}

static void set_month_days(const struct talk_answer *a, const struct tl_terms *terms)
{
    const struct tl_plan_extras x = terms->extras;
    const int32_t day = tl_date_to_civil(x.down_minor != 0 ? x.then_on : terms->on).day;

    tl_json_set_int(a->facts, "early_day", day < x.second_day ? day : x.second_day);
    tl_json_set_int(a->facts, "late_day", day < x.second_day ? x.second_day : day);
}

static void set_terms(const struct talk_answer *a)
{
    static const char *const kinds[] = {"", "plan", "promise", "settles"};
    static const char *const periods[] = {
        [TL_STEP_WEEK] = "weekly", [TL_STEP_FORTNIGHT] = "biweekly", [TL_STEP_MONTH] = "monthly"};
    const struct tl_terms *terms = &a->talk->reply.terms;

    tl_json_set_flag(a->facts, kinds[terms->kind], true);
    tl_json_set_flag(a->facts, terms->extras.second_day != 0 ? "semimonthly" : periods[terms->step],
                     terms->kind == TL_TERMS_PLAN);
    if (terms->extras.second_day != 0)
        set_month_days(a, terms);
    if (a->talk->discreet) {
        set_own_terms(a);
        return;
    }
    tl_json_set_positive(a->facts, "amount_minor", terms->amount_minor);
    set_day(a->facts, "day", terms->on);
    tl_json_set_positive(a->facts, "owed_minor", terms->owed_minor);
    tl_json_set_flag(a->facts, "down_payment", terms->extras.down_minor != 0);
    tl_json_set_positive(a->facts, "down_minor", terms->extras.down_minor);
    set_day(a->facts, "then", terms->extras.then_on);
    if (terms->kind == TL_TERMS_PLAN) {
        const struct tl_offer plan = tl_offer_plan(tl_terms_plan(terms));

        tl_json_set_int(a->facts, "parts", plan.parts);
        tl_json_set_positive(a->facts, "last_minor",
                             plan.last_minor != plan.part_minor ? plan.last_minor : 0);
    }
}

/* The portal's review has the terms filled in, and explains where they differ from the wish. */
static void lead_to_review(const struct talk_answer *a)
{
    static const char *const pages[] = {"", "own_plan", "promise", "settlement"};
    const struct tl_terms *terms = &a->talk->reply.terms;
    const struct tl_wish *wish = &a->talk->state.wish;
    struct tl_json *link = add_link(a, pages[terms->kind]);
    char text[TL_MONEY_TEXT];

    TL_SET(link,
           TL_INT("amount_minor", terms->kind == TL_TERMS_PLAN && wish->typed
                                      ? wish->amount_minor
                                      : terms->amount_minor),
           TL_INT("currency", TL_DOLLARS), TL_STR("every", tl_name_of(&tl_step_names, terms->step)),
           TL_INT("turn", a->menu.change ? 1 + a->menu.terms.moves : 0));
    set_day(link, "day", terms->on);
    set_day(link, "then", terms->extras.then_on);
    if (terms->extras.down_minor != 0)
        tl_json_set_str(link, "down",
                        tl_money_text(text, terms->extras.down_minor, TL_DOLLARS, TL_MONEY_PLAIN));
    if (terms->extras.second_day != 0) {
        TL_FORMAT(text, "%u", terms->extras.second_day);
        tl_json_set_str(link, "second", text);
        tl_json_set_str(link, "every", "half_month");
    }
    tl_json_set_flag(link, "leads", true);
}

static void set_ways_to_pay(const struct talk_answer *a)
{
    struct tl_json *sender = tl_wording_read(a->h->records);
    const char *url = tl_json_get_str(sender, "pay_url");

    tl_json_set_flag(a->facts, "pay", true);
    if (url[0] != '\0' && strstr(url, "{reference}") == NULL)
        tl_json_set_str(a->facts, "pay_url", url);
    tl_json_free(sender);
    (void)add_link(a, "pay");
}

/* A debit needs a signed authorization (12 CFR 1005.10(b)), which only the portal takes. */
static void set_agreed(const struct talk_answer *a)
{
    const enum tl_terms_kind kind = a->talk->reply.terms.kind;
    const bool autopay = kind == TL_TERMS_PLAN && a->talk->state.wish.autopay;

    set_ways_to_pay(a);
    tl_json_set_flag(a->facts, "autopay", autopay);
    if (kind == TL_TERMS_PLAN)
        tl_json_set_flag(add_link(a, "autopay"), "leads", autopay);
    if (kind != TL_TERMS_PROMISE)
        (void)add_link(a, "arranged");
}

static void set_limits(const struct talk_answer *a)
{
    const enum tl_move move = a->talk->reply.move;
    const bool asks_amount =
        move == TL_MOVE_ASK_AMOUNT && a->talk->state.wish.kind != TL_TERMS_PROMISE;
    const bool asks_least = (a->talk->reply.questions & TL_ASKS_LEAST) != 0;
    struct tl_offer least;

    if (a->talk->discreet || a->menu.owed_minor == 0 || a->menu.closed != TL_MENU_OPEN)
        return;
    if (move == TL_MOVE_ASK_DAY)
        set_day(a->facts, "until", a->menu.first_until_on);
    if (tl_offers_own(&a->menu, 0, TL_STEP_MONTH, &least) && (asks_amount || asks_least))
        tl_json_set_positive(a->facts, "least_minor", least.part_minor);
    for (uint32_t i = 0; i < a->menu.count && asks_least; i++)
        if (a->menu.offer[i].settles)
            tl_json_set_positive(a->facts, "settle_minor", a->menu.offer[i].total_minor);
    if (!asks_amount)
        return;
    tl_json_set_positive(a->facts, "owed_minor", a->menu.owed_minor);
    (void)add_link(a, "plan");
    (void)add_link(a, "budget");
}

/* ---- questions ---- */

static struct tl_json *payments_of(const struct talk_answer *a, const struct tl_json *debt,
                                   bool *failed)
{
    struct tl_json *lines = NULL;
    struct tl_json *payments = tl_json_array();

    *failed |= tl_debtor_postings(a->h->ws, debt, &lines, &(struct tl_why){0}) != TL_OK;
    for (size_t i = tl_json_count(lines); i-- > 0 && tl_json_count(payments) < PAYMENTS_MAX;) {
        const struct tl_json *line = tl_json_at(lines, i);
        const bool paid = tl_json_has_str(line, "kind", "payment");
        const int64_t amount = tl_json_get_int(line, "amount_minor");

        if (!paid && !tl_json_has_str(line, "kind", "returned_payment") &&
            !tl_json_has_str(line, "kind", "refund"))
            continue;
        tl_json_add(payments, TL_OBJECT(TL_STR("day", tl_json_get_str(line, "date")),
                                        TL_INT("amount_minor", amount < 0 ? -amount : amount),
                                        TL_FLAG("returned", amount > 0)));
    }
    tl_json_free(lines);
    return payments;
}

/* A collector's portal does not show the creditor's description either. */
static void set_debts(const struct talk_answer *a, unsigned questions)
{
    const struct tl_json *all = tl_json_count(a->h->about) > 0 ? a->h->about : a->h->debts;
    struct tl_json *debts = tl_json_array();
    bool failed = false;

    for (size_t i = 0; i < tl_json_count(all) && tl_json_count(debts) < DEBTS_MAX; i++) {
        const struct tl_json *from = tl_json_at(all, i);
        struct tl_json *debt;

        if ((a->debt != NULL && from != a->debt) || tl_json_has_str(from, "state", "moved"))
            continue;
        debt = tl_json_object();
        tl_json_share(debt, from,
                      "case number creditor currency owed_minor due_on consumer growth");
        if (a->h->page && (questions & TL_ASKS_HISTORY) != 0)
            tl_json_set(debt, "payments", payments_of(a, from, &failed));
        tl_json_add(debts, debt);
    }
    if (a->h->page && (questions & TL_ASKS_PURPOSE) != 0 &&
        !tl_json_get_bool(a->facts, "collector") && a->h->ws->client != NULL)
        failed |=
            tl_invoice_fields_read(a->h->ws->client, debts, "portal", &(struct tl_why){0}) != TL_OK;
    tl_json_set(a->facts, "debts", debts);
    if (failed) {
        tl_json_set_bool(a->facts, "history", false);
        set_day(a->facts, "answer_by", a->h->reply.ask.due_on);
    }
}

static void set_answers(const struct talk_answer *a)
{
    const unsigned questions = a->talk->reply.questions;

    TL_SET(a->facts, TL_FLAG("purpose", (questions & TL_ASKS_PURPOSE) != 0),
           TL_FLAG("history", (questions & TL_ASKS_HISTORY) != 0),
           TL_FLAG("balance", (questions & TL_ASKS_BALANCE) != 0),
           TL_FLAG("cost", (questions & TL_ASKS_COST) != 0),
           TL_FLAG("writing", (questions & TL_ASKS_WRITING) != 0),
           TL_FLAG("miss", (questions & TL_ASKS_MISS) != 0),
           TL_FLAG("lowest", (questions & TL_ASKS_LEAST) != 0),
           TL_FLAG("several", (questions & TL_ASKS_SEVERAL) != 0));
    if ((questions & TL_ASKS_SEVERAL) != 0)
        tl_json_set_flag(add_link(a, "one_plan"), "leads", true);
    if ((questions & TL_ASKS_BALANCE) != 0 && !a->talk->discreet)
        tl_json_set_positive(a->facts, "owed_minor", a->menu.owed_minor);
    if (tl_json_get(a->facts, "owed_minor") != NULL)
        tl_json_share(a->facts, a->debt, "covered_minor");
    if ((questions & TL_ASKS_HOW) != 0 && !tl_json_get_bool(a->facts, "pay"))
        set_ways_to_pay(a);
    if ((questions & (TL_ASKS_PURPOSE | TL_ASKS_HISTORY)) != 0)
        (void)add_link(a, "balance");
    set_debts(a, questions);
}

/* ---- the answer ---- */

bool tl_talk_answers(const struct tl_reply_analysis *h)
{
    const enum tl_move move = h->talk.reply.move;

    return move != TL_MOVE_NONE && h->occasion == 0 && !h->in_danger &&
           (h->ruling.said & TL_INTENTS_PROTECTED & ~TL_INTENTS_OF(HARDSHIP)) == 0 &&
           (move != TL_MOVE_AGREE || tl_acts_hold(h->reply.ask.notes, TL_DID_AGREE));
}

/* The writer may never confirm a promise, and staff would not learn of it. */
static void set_course(const struct talk_answer *a)
{
    const struct tl_talk_reply *reply = &a->talk->reply;
    const bool unconfirmed = reply->terms.kind == TL_TERMS_PROMISE &&
                             (reply->move == TL_MOVE_READ_BACK || reply->move == TL_MOVE_OFFER);

    if (reply->needs_person)
        set_day(a->facts, "answer_by", a->h->reply.ask.due_on);
    tl_json_set_flag(a->facts, "closes",
                     tl_json_get(a->facts, "answer_by") == NULL && !unconfirmed);
    tl_json_set_flag(a->facts, "passing",
                     reply->move >= TL_MOVE_ASK_ACCOUNT && reply->move <= TL_MOVE_READ_BACK);
}

void tl_talk_answer(const struct tl_reply_analysis *h, struct tl_json *answer)
{
    struct talk_answer a = {.h = h, .talk = &h->talk, .debt = tl_talk_debt(h), .facts = answer};
    const struct tl_talk_reply *reply = &h->talk.reply;
    const struct tl_id id = tl_heard_case(a.debt);

    if (a.debt != NULL && tl_offers_of(h->ws, &id, &a.menu, &(struct tl_why){0}) != TL_OK)
        a.menu = (struct tl_offers){.count = 0};
    tl_json_set_str(answer, "form", "answer_talk");
    tl_json_set_int(answer, "currency", TL_DOLLARS);
    tl_json_set_flag(answer, tl_move_words[reply->move], true);
    TL_SET(answer, TL_FLAG("changed", reply->changed),
           TL_FLAG("ended", tl_acts_hold(h->reply.ask.notes, TL_DID_PLAN_END)),
           TL_FLAG("replaces", a.menu.change && (reply->move == TL_MOVE_READ_BACK ||
                                                 reply->move == TL_MOVE_OFFER)));
    if (reply->move >= TL_MOVE_OFFER && reply->move != TL_MOVE_DROP &&
        reply->terms.kind != TL_TERMS_NONE)
        set_terms(&a);
    if (reply->move == TL_MOVE_AGREE || reply->move == TL_MOVE_STANDS)
        set_agreed(&a);
    if (reply->move == TL_MOVE_SIGN_IN)
        lead_to_review(&a);
    if (TL_SAID(h, HARDSHIP)) {
        tl_json_set_flag(answer, "hardship", true);
        (void)add_link(&a, "pause");
    }
    set_limits(&a);
    set_answers(&a);
    set_course(&a);
}
