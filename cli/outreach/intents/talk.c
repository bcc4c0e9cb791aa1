/* Takes one step of a conversation (talk.h). */

#include "private.h"
#include "ruling.h"

#define BIT(name) TL_INTENTS_OF(name)
/* After these, only a person goes on. */
#define STOPPING (TL_INTENTS_PROTECTED & ~BIT(HARDSHIP))
/* The conversation cannot answer these. */
#define OTHER_BUSINESS                                                                             \
    (BIT(CONSEQUENCES) | BIT(PAYMENT_SENT) | BIT(UPDATE_CONTACT) | BIT(LANGUAGE) | BIT(RESUME))
#define STALLS_MAX 2
#define ARRANGING  (BIT(PLAN) | BIT(SETTLE) | BIT(PROMISE))
#define ASSENTING  (TL_CUE(OK) | TL_CUE(GOOD) | TL_CUE(YES) | TL_CUE(ACCEPT))
#define CHANGING                                                                                   \
    (TL_CUE(OFFER) | TL_CUE(FIX) | TL_CUE(NO) | TL_CUE(TOO) | TL_CUE(NOT) | TL_CUE(BUT) |          \
     TL_CUE(MORE))

const char *const tl_move_words[TL_MOVE_COUNT] = {
    "",           "tell",  "ask_account", "ask_amount", "ask_period", "ask_day", "ask_purpose",
    "ask_change", "offer", "read_back",   "agree",      "sign_in",    "propose", "drop",
    "withdraw",   "stands"};

struct step {
    struct tl_talk *talk;
    const struct tl_talk_turn *turn;
    const struct tl_talk_debt *debt;
    struct tl_utterance u;
    struct tl_wish_news news;
    uint32_t said; /* of the turn's, those that are meant */
    bool changes;  /* the message changed the wish */
    bool handed;   /* to a person, whatever else could answer it */
    struct tl_talk_reply reply;
};

static bool has(const struct step *s, uint64_t cues)
{
    return (s->u.cues & cues) != 0;
}

bool tl_terms_equal(const struct tl_terms *a, const struct tl_terms *b)
{
    return a->kind == b->kind && a->amount_minor == b->amount_minor && a->on == b->on &&
           a->owed_minor == b->owed_minor &&
           (a->kind != TL_TERMS_PLAN ||
            (a->step == b->step && a->extras.down_minor == b->extras.down_minor &&
             a->extras.then_on == b->extras.then_on &&
             a->extras.second_day == b->extras.second_day));
}

struct tl_plan_terms tl_terms_plan(const struct tl_terms *terms)
{
    return (struct tl_plan_terms){terms->owed_minor, terms->amount_minor, terms->step, terms->on,
                                  terms->extras};
}

static bool is_same_wish(const struct tl_wish *a, const struct tl_wish *b)
{
    return a->kind == b->kind && a->amount_minor == b->amount_minor && a->all == b->all &&
           a->least == b->least && a->count == b->count && a->unit == b->unit && a->on == b->on &&
           a->down_minor == b->down_minor && a->then_on == b->then_on &&
           a->month_day[0] == b->month_day[0] && a->month_day[1] == b->month_day[1] &&
           a->needs_day == b->needs_day && a->needs_purpose == b->needs_purpose;
}

/* ---- from a wish to terms ---- */

static enum tl_step step_of(int32_t unit)
{
    return unit == TL_UNIT_WEEK        ? TL_STEP_WEEK
           : unit == TL_UNIT_FORTNIGHT ? TL_STEP_FORTNIGHT
                                       : TL_STEP_MONTH;
}

static struct tl_wish wish_for(const struct tl_terms *terms, const struct tl_wish *before)
{
    static const int32_t units[] = {[TL_STEP_WEEK] = TL_UNIT_WEEK,
                                    [TL_STEP_FORTNIGHT] = TL_UNIT_FORTNIGHT,
                                    [TL_STEP_MONTH] = TL_UNIT_MONTH};
    const struct tl_plan_extras x = terms->extras;
    const int32_t from_on = x.down_minor != 0 ? x.then_on : terms->on;

    return (struct tl_wish){
        .kind = terms->kind,
        .amount_minor = terms->amount_minor,
        .typed = before->typed && before->amount_minor == terms->amount_minor,
        .unit = x.second_day != 0              ? TL_UNIT_HALF_MONTH
                : terms->kind == TL_TERMS_PLAN ? units[terms->step]
                                               : 0,
        .down_minor = x.down_minor,
        .then_on = x.then_on,
        .month_day = {x.second_day != 0 ? tl_date_to_civil(from_on).day : 0, x.second_day},
        .pay_unit = before->pay_unit,
        .on = terms->on,
        .autopay = before->autopay};
}

static const struct tl_offer *settlement_of(const struct tl_offers *menu)
{
    return menu->count > 0 && menu->offer[menu->count - 1u].settles ? &menu->offer[menu->count - 1u]
                                                                    : NULL;
}

/* The question for what the wish still lacks, or TL_MOVE_NONE. */
static enum tl_move missing(const struct tl_wish *wish, const struct tl_offers *menu)
{
    const bool has_amount = wish->amount_minor != 0 || wish->all || wish->least || wish->count != 0;

    if (wish->kind == TL_TERMS_SETTLEMENT && settlement_of(menu) != NULL)
        return wish->needs_day ? TL_MOVE_ASK_DAY : TL_MOVE_NONE;
    if (!has_amount)
        return TL_MOVE_ASK_AMOUNT;
    if (wish->kind == TL_TERMS_NONE ||
        (wish->kind == TL_TERMS_PLAN && wish->unit == 0 && !wish->least))
        return TL_MOVE_ASK_PERIOD;
    if (wish->on == 0)
        return TL_MOVE_ASK_DAY;
    return wish->needs_purpose ? TL_MOVE_ASK_PURPOSE : TL_MOVE_NONE;
}

/* With the usual days in place of those that the writer left open. */
static struct tl_plan_extras extras_of(const struct tl_wish *wish, enum tl_step step)
{
    const int32_t *days = wish->month_day;
    const bool twice = wish->unit == TL_UNIT_HALF_MONTH;
    struct tl_plan_extras x = {wish->down_minor, wish->then_on, twice ? UINT8_MAX : 0};
    int32_t from;

    for (int32_t on = wish->on + 1; twice && days[0] != 0 && x.then_on == 0; on++)
        if (tl_date_to_civil(on).day == days[0] || tl_date_to_civil(on).day == days[1])
            x.then_on = on;
    from = tl_date_to_civil(x.down_minor != 0 ? x.then_on : wish->on).day;
    if (twice && (from == days[0] || from == days[1]))
        x.second_day = (uint8_t)(days[0] + days[1] - from);
    return tl_plan_usual_days(
        (struct tl_plan_terms){.step = step, .first_on = wish->on, .extras = x});
}

/* The writer's own terms.  Of a settlement, the amount and the day can be 0. */
static struct tl_terms wished(const struct tl_wish *wish, const struct tl_offers *menu)
{
    struct tl_terms terms = {wish->kind, wish->amount_minor, step_of(wish->unit),
                             wish->on,   menu->owed_minor,   {0}};
    struct tl_offer least;

    if (wish->kind == TL_TERMS_PLAN && wish->down_minor < menu->owed_minor)
        terms.extras = extras_of(wish, terms.step);
    if (wish->all)
        terms.amount_minor = menu->owed_minor;
    else if (wish->count != 0)
        terms.amount_minor = (menu->owed_minor - terms.extras.down_minor - 1) / wish->count + 1;
    else if (wish->least && wish->kind != TL_TERMS_SETTLEMENT &&
             tl_offers_custom(menu, tl_terms_plan(&terms), &least))
        terms.amount_minor = least.part_minor;
    if (terms.amount_minor < menu->owed_minor)
        return terms;
    terms.kind = TL_TERMS_PROMISE;
    terms.extras = (struct tl_plan_extras){0};
    return terms;
}

/* Where the menu lacks the wished kind of plan, a plain one comes closest. */
static bool fit_plan(struct tl_terms *terms, const struct tl_offers *menu)
{
    const enum tl_step usual = tl_menu_step(&menu->terms);
    const enum tl_step step = terms->extras.second_day != 0 ? TL_STEP_FORTNIGHT : terms->step;
    struct tl_offer offer;

    if (menu->closed != TL_MENU_OPEN)
        return false;
    if (!tl_offers_custom(menu, tl_terms_plan(terms), &offer) &&
        !tl_offers_own(menu, terms->amount_minor, step, &offer) &&
        !tl_offers_own(menu, terms->amount_minor * tl_step_periods(step) / tl_step_periods(usual),
                       usual, &offer))
        return false;
    terms->amount_minor = offer.part_minor;
    terms->step = offer.step;
    terms->extras = offer.extras;
    return true;
}

/* The nearest terms that the ledger accepts; their kind is TL_TERMS_NONE if there are none. */
static struct tl_terms nearest(struct tl_terms terms, const struct tl_talk_debt *debt)
{
    const struct tl_offers *menu = debt->menu;
    const struct tl_offer *settlement = settlement_of(menu);
    int32_t until_on = menu->first_until_on;

    if (terms.kind == TL_TERMS_SETTLEMENT && settlement != NULL) {
        terms.amount_minor = settlement->total_minor;
        until_on = settlement->first_on;
    } else if (terms.kind == TL_TERMS_PROMISE && debt->promise_until_on != TL_DATE_NONE) {
        terms.amount_minor =
            terms.amount_minor < menu->owed_minor ? terms.amount_minor : menu->owed_minor;
        until_on = debt->promise_until_on;
    } else if (terms.kind != TL_TERMS_PLAN) {
        return (struct tl_terms){.kind = TL_TERMS_NONE};
    }
    terms.on = terms.on == 0 || terms.on > until_on ? until_on : terms.on;
    terms.on = terms.on < menu->today ? menu->today : terms.on;
    return terms.kind != TL_TERMS_PLAN || fit_plan(&terms, menu)
               ? terms
               : (struct tl_terms){.kind = TL_TERMS_NONE};
}

/* A settlement for less than the writer offered, or by the last day, meets the wish too. */
static bool meets(const struct tl_terms *terms, const struct tl_terms *wish)
{
    if (terms->kind != TL_TERMS_SETTLEMENT)
        return tl_terms_equal(terms, wish);
    return terms->amount_minor <= wish->amount_minor && (wish->on == 0 || wish->on == terms->on);
}

/* ---- moves ---- */

static void move(struct step *s, enum tl_move which, enum tl_talk_stage stage)
{
    s->reply.move = which;
    s->talk->stage = stage;
    s->talk->was_read = stage != TL_TALK_DONE && (s->talk->was_read || which == TL_MOVE_READ_BACK);
}

static void hand_over(struct step *s)
{
    s->reply.needs_person = s->handed = true;
    s->reply.move = TL_MOVE_NONE;
    if (s->talk->stage != TL_TALK_IDLE && s->talk->stage != TL_TALK_DONE)
        s->talk->stage = TL_TALK_OPEN;
}

static void propose(struct step *s)
{
    s->reply.terms = wished(&s->talk->wish, s->debt->menu);
    /* A settlement without a day is for the day that we offered. */
    if (s->reply.terms.kind == TL_TERMS_SETTLEMENT && s->reply.terms.on == 0)
        s->reply.terms.on = s->talk->terms.on;
    hand_over(s);
    if (s->reply.terms.amount_minor > 0 &&
        s->reply.terms.amount_minor <= s->reply.terms.owed_minor &&
        s->reply.terms.on >= s->turn->today && s->talk->agreed.kind == TL_TERMS_NONE &&
        !s->debt->menu->change && !tl_plan_is_custom(s->reply.terms.extras))
        move(s, TL_MOVE_PROPOSE, TL_TALK_OPEN);
}

/* Says what comes next for the wish as it is. */
static void go_on(struct step *s)
{
    struct tl_talk *talk = s->talk;
    const enum tl_move question = missing(&talk->wish, s->debt->menu);
    const struct tl_terms wish = wished(&talk->wish, s->debt->menu);

    s->reply.terms = wish;
    if (question != TL_MOVE_NONE) {
        move(s, question, question == TL_MOVE_ASK_DAY ? TL_TALK_ASKED_DAY : TL_TALK_OPEN);
        return;
    }
    s->reply.terms = talk->terms = nearest(wish, s->debt);
    talk->needs =
        has(s, TL_CUE(HEDGE) | TL_CUE(DEFER)) || !s->u.covered ? TL_ASSENT_GOOD : TL_ASSENT_OK;
    talk->needs = has(s, TL_CUE(HEDGE) | TL_CUE(DEFER)) ? TL_ASSENT_YES : talk->needs;
    talk->was_read = false;
    if (talk->terms.kind == TL_TERMS_NONE)
        propose(s);
    else if (tl_terms_equal(&talk->terms, &talk->agreed))
        move(s, TL_MOVE_STANDS, TL_TALK_DONE);
    else if (s->debt->discreet || (meets(&talk->terms, &wish) && !s->news.loose))
        move(s, TL_MOVE_READ_BACK, TL_TALK_READ_BACK);
    else
        move(s, TL_MOVE_OFFER, TL_TALK_OFFERED);
}

/* Whether the message is a clear yes to the terms that it answers.  A yes to terms that are not the
 * writer's own must name them. */
static bool is_yes(const struct step *s, const struct tl_talk *before)
{
    const bool asked_for_offer = before->wish.kind == TL_TERMS_SETTLEMENT &&
                                 before->wish.amount_minor == 0 &&
                                 (before->wish.on == 0 || before->wish.on == before->terms.on);

    if (!s->turn->saw_last || s->u.assent == TL_ASSENT_NONE)
        return false;
    if (before->was_read && s->u.assent >= TL_ASSENT_YES && s->news.names_terms)
        return true;
    if (before->stage == TL_TALK_READ_BACK)
        return s->u.assent >= before->needs;
    return before->stage == TL_TALK_OFFERED && s->u.assent >= TL_ASSENT_GOOD &&
           (s->changes || (asked_for_offer && s->u.assent == TL_ASSENT_ACCEPT));
}

static void take_terms(struct step *s, const struct tl_talk *before)
{
    struct tl_talk *talk = s->talk;
    const bool offered = before->stage == TL_TALK_OFFERED && !s->changes;

    if (offered && has(s, ASSENTING) && !has(s, CHANGING | TL_CUE(DEFER)) && !s->news.values)
        talk->wish = wish_for(&before->terms, &talk->wish);
    /* One who asked for our figure, and then names a day, takes that figure. */
    if (before->stage == TL_TALK_OFFERED && talk->wish.kind == TL_TERMS_SETTLEMENT &&
        before->wish.amount_minor + talk->wish.amount_minor == 0 && s->news.offers)
        talk->wish.amount_minor = before->terms.amount_minor;
    go_on(s);
    if (offered && s->news.values && s->reply.move == TL_MOVE_OFFER)
        propose(s);
    if (!is_yes(s, before))
        return;
    if (s->reply.move != TL_MOVE_READ_BACK || !tl_terms_equal(&talk->terms, &before->terms)) {
        s->reply.changed = !s->changes;
        return;
    }
    if (!s->debt->discreet) {
        talk->wish = wish_for(&talk->terms, &talk->wish);
        talk->agreed = talk->terms;
    }
    move(s, s->debt->discreet ? TL_MOVE_SIGN_IN : TL_MOVE_AGREE, TL_TALK_DONE);
}

/* ---- a message without terms ---- */

static bool declines(const struct step *s)
{
    return has(s, TL_CUE(DROP)) || (s->u.negated & TL_CUE(ACCEPT)) != 0;
}

/* A question such as "can I cancel later?" takes nothing back, and neither do other terms. */
static bool takes_back(const struct step *s)
{
    const uint32_t denying = BIT(DISPUTE) | BIT(REFUSE) | BIT(WRONG_PERSON);

    if (s->talk->stage != TL_TALK_DONE || s->talk->agreed.kind == TL_TERMS_NONE)
        return false;
    if ((s->said & denying) != 0)
        return true;
    if (has(s, TL_CUE(HEDGE) | TL_CUE(IF) | TL_CUE(Q_MISS)) || (s->u.negated & TL_CUE(DROP)) != 0 ||
        (s->u.asks && has(s, TL_CUE(LATER))))
        return false;
    if (declines(s))
        return !s->news.offers || !s->changes;
    return !s->u.asks && !s->news.offers &&
           ((has(s, TL_CUE(FIX) | TL_CUE(NO)) &&
             (has(s, TL_CUE(DEFER) | TL_CUE(TOO)) ||
              (s->u.negated & (TL_CUE(PAY) | TL_CUE(PLAN))) != 0)) ||
            (has(s, TL_CUE(FIX)) && has(s, TL_CUE(NO))));
}

static void withdraw(struct step *s)
{
    s->reply.terms = s->talk->agreed;
    s->reply.needs_person = true;
    s->talk->agreed = (struct tl_terms){.kind = TL_TERMS_NONE};
    move(s, TL_MOVE_WITHDRAW, TL_TALK_OPEN);
}

static void after_agreement(struct step *s)
{
    struct tl_talk *talk = s->talk;

    if (s->reply.needs_person ||
        (talk->stage == TL_TALK_DONE && has(s, CHANGING | TL_CUE(DROP) | TL_CUE(DEFER)))) {
        hand_over(s);
    } else {
        s->reply.terms = talk->agreed;
        talk->wish = wish_for(&talk->agreed, &talk->wish);
        move(s, TL_MOVE_STANDS, TL_TALK_DONE);
    }
}

/* One who needs time, or asks what only a person can answer, can still accept in so many words. */
static void keep_open(struct step *s, enum tl_talk_stage before)
{
    if (before != TL_TALK_READ_BACK)
        return;
    s->talk->stage = TL_TALK_READ_BACK;
    s->talk->needs = TL_ASSENT_ACCEPT;
}

static void without_objection(struct step *s, const struct tl_talk *before)
{
    const bool is_silent = s->reply.questions == 0 && !has(s, ASSENTING);

    if (is_silent && has(s, TL_CUE(THANKS)) && before->stage != TL_TALK_READ_BACK) {
        move(s, TL_MOVE_NONE, before->stage == TL_TALK_OFFERED ? TL_TALK_OPEN : before->stage);
    } else if (is_silent && s->u.assent == TL_ASSENT_NONE &&
               !has(s, TL_CUE(THANKS) | TL_CUE(AUTOPAY)) && before->stage >= TL_TALK_OFFERED) {
        move(s, TL_MOVE_ASK_CHANGE, TL_TALK_OPEN);
        keep_open(s, has(s, CHANGING) ? TL_TALK_OPEN : before->stage);
    } else {
        take_terms(s, before);
        /* A yes that was not clear may have had a reservation. */
        if (s->reply.move == TL_MOVE_READ_BACK && s->talk->needs < TL_ASSENT_YES)
            s->talk->needs = s->reply.questions != 0 ? TL_ASSENT_GOOD : TL_ASSENT_YES;
    }
}

static void without_news(struct step *s, const struct tl_talk *before)
{
    const bool says_no = has(s, TL_CUE(NO) | TL_CUE(TOO)) || (s->u.negated & ASSENTING) != 0;
    const bool backs_off = declines(s) || has(s, TL_CUE(DEFER));

    if (s->talk->agreed.kind != TL_TERMS_NONE &&
        (before->stage == TL_TALK_DONE || says_no || backs_off)) {
        after_agreement(s);
    } else if (backs_off) {
        move(s, TL_MOVE_DROP, TL_TALK_OPEN);
        keep_open(s, declines(s) || says_no ? TL_TALK_OPEN : before->stage);
    } else if (says_no && before->stage == TL_TALK_OFFERED) {
        propose(s);
    } else if (s->reply.needs_person && s->u.assent == TL_ASSENT_NONE &&
               (!has(s, ASSENTING) || has(s, CHANGING))) {
        hand_over(s);
        keep_open(s, s->u.asks && !has(s, CHANGING) ? before->stage : TL_TALK_OPEN);
    } else if (says_no || has(s, TL_CUE(FIX))) {
        move(s, TL_MOVE_ASK_CHANGE, TL_TALK_OPEN);
    } else {
        without_objection(s, before);
    }
}

/* ---- the step ---- */

static unsigned questions_of(const struct step *s)
{
    static const uint64_t cues[] = {TL_CUE(Q_BALANCE), TL_CUE(Q_PURPOSE), TL_CUE(Q_HISTORY),
                                    TL_CUE(Q_COST),    TL_CUE(Q_HOW),     TL_CUE(Q_WRITING),
                                    TL_CUE(Q_MISS)};
    unsigned questions = 0;
    bool asks_what = false;

    for (unsigned i = 0; i < TL_COUNT(cues); i++)
        questions |= ((s->u.cues | s->u.negated) & cues[i]) != 0 ? 1u << i : 0;
    for (size_t at = 0; at < s->u.atoms.count; at++) {
        asks_what |= tl_atom_is(&s->u.atoms, at, "what|whats|cual|cuanto");
        if (asks_what &&
            (s->u.cue[at] == TL_CUE_LEAST || tl_atom_is(&s->u.atoms, at, "lowest|least|menos")))
            questions |= TL_ASKS_LEAST;
    }
    if (s->turn->intents->understood && questions == 0)
        questions = (s->turn->intents->found == BIT(BALANCE) ? TL_ASKS_BALANCE : 0) |
                    (s->turn->intents->found == BIT(WHO) ? TL_ASKS_PURPOSE : 0);
    return questions;
}

/* A guess at a protection stops the conversation too, unless the words are known to be harmless, or
 * nearly so beside terms.  Staff still get the guess. */
static bool is_stopped(const struct step *s)
{
    const uint32_t found = s->turn->intents->found;

    return (s->said & STOPPING) != 0 ||
           ((found & STOPPING & ~BIT(COMPLAINT)) != 0 && !s->u.covered &&
            (!s->u.has_values || s->u.doubts > TL_DOUBT_MAX || (found & BIT(SELF_HARM)) != 0));
}

/* The recognizer does not know what we asked, and so takes "no, the 15th" for a refusal. */
static bool needs_person(const struct step *s)
{
    const struct tl_intents *intents = s->turn->intents;
    const uint32_t heeded = s->reply.harmless ? s->said | BIT(SELF_HARM) : ~UINT32_C(0);
    bool on_topic = s->talk->stage != TL_TALK_IDLE || s->reply.questions != 0 ||
                    (intents->found & ARRANGING) != 0;

    /* Harmless words and amounts alone can also make a complaint. */
    for (size_t at = 0; at < s->u.atoms.count; at++)
        on_topic |= tl_atom_is(&s->u.atoms, at, "<day>|<period>|<count>");
    return !(intents->understood || (s->u.covered && on_topic)) ||
           (intents->found & heeded & (TL_INTENTS_PROTECTED | OTHER_BUSINESS)) != 0;
}

/* Every word is known, and it offers a value in place of one that we named. */
static bool is_correction(const struct step *s)
{
    if ((s->talk->stage != TL_TALK_OFFERED && s->talk->stage != TL_TALK_READ_BACK) ||
        !s->u.covered || !has(s, TL_CUE(FIX) | TL_CUE(NO)))
        return false;
    for (size_t at = 0; at < s->u.atoms.count; at++)
        if (s->u.role[at] == TL_USE_OFFERED &&
            tl_atom_is(&s->u.atoms, at, "<amount>|<day>|<period>"))
            return true;
    return false;
}

static bool has_condition(const struct step *s)
{
    return ((s->u.cues | s->u.negated) & (TL_CUE(IF) | TL_CUE(DEMAND))) != 0;
}

static void update_wish(struct step *s, struct tl_wish *wish)
{
    const struct tl_offers *menu = s->debt->menu;
    const int32_t today = s->turn->today;

    s->news = tl_wish_update(
        wish, &s->u,
        &(struct tl_wish_setting){
            .owed_minor = menu != NULL ? menu->owed_minor : TL_AMOUNT_MAX,
            .today = today,
            .until_on =
                menu != NULL && menu->first_until_on > today ? menu->first_until_on : today + 30,
            .asked_day = s->talk->stage == TL_TALK_ASKED_DAY,
            .intents = s->u.assent == TL_ASSENT_NONE ? s->turn->intents->found : 0});
    s->changes = !is_same_wish(wish, &s->talk->wish);
}

/* Under a plan from before, a day or an amount alone is about one installment. */
static bool may_open(const struct step *s, const struct tl_wish *wish)
{
    const uint32_t found = s->turn->intents->found;

    if (s->debt->menu != NULL && s->debt->menu->change)
        return wish->kind == TL_TERMS_PLAN && wish->amount_minor != 0 && wish->unit != 0;
    if (!s->news.values && (declines(s) || (found & ARRANGING) == 0) &&
        (!s->u.covered || found == BIT(PAY) || found == BIT(BALANCE)))
        return false;
    return s->news.opens && ((found & BIT(PAYMENT_SENT)) == 0 || wish->kind == TL_TERMS_PLAN);
}

/* Terms that stay the same beside unknown words may hide a change that we missed. */
static bool restates(const struct step *s, enum tl_talk_stage stage)
{
    return s->news.values && stage != TL_TALK_DONE && !declines(s) &&
           !has(s, TL_CUE(DEFER) | TL_CUE(NO)) && (stage != TL_TALK_READ_BACK || s->u.covered);
}

/* A promise that opens a conversation, and singles out no debt, is for all of them.  The portal has
 * a page for one plan that covers several. */
static void ask_account(struct step *s, enum tl_talk_stage before)
{
    const enum tl_terms_kind kind = s->talk->wish.kind;

    if (s->debt->all_are_meant && (kind == TL_TERMS_PROMISE || kind == TL_TERMS_SETTLEMENT)) {
        hand_over(s);
    } else if (s->debt->all_are_meant) {
        s->reply.questions |= TL_ASKS_SEVERAL;
        move(s, TL_MOVE_TELL, TL_TALK_OPEN);
    } else if (declines(s) ||
               (kind == TL_TERMS_PROMISE && before == TL_TALK_IDLE && !s->debt->one_is_meant)) {
        *s->talk = (struct tl_talk){.stage = TL_TALK_IDLE};
    } else {
        move(s, TL_MOVE_ASK_ACCOUNT, TL_TALK_OPEN);
    }
}

/* A question in words that we do not know changes no terms, whatever month or week it names.  Nor
 * does a "yes, but" that moves nothing.  Our next question would pass it over. */
static bool has_reservation(const struct step *s, enum tl_talk_stage stage)
{
    const uint64_t moves =
        TL_CUE(START) | TL_CUE(LATER) | TL_CUE(EARLIER) | TL_CUE(UNTIL) | TL_CUE(MORE);
    const bool objects = has(s, ASSENTING) && has(s, TL_CUE(BUT));

    return stage != TL_TALK_IDLE && s->changes && !s->news.offers &&
           (s->reply.needs_person ? s->u.asks || objects : objects && !has(s, moves));
}

static void negotiate(struct step *s)
{
    struct tl_talk *talk = s->talk;
    const struct tl_talk before = *talk;
    struct tl_wish wish = talk->wish;

    update_wish(s, &wish);
    if (takes_back(s)) {
        withdraw(s);
        return;
    }
    if (before.stage == TL_TALK_IDLE && !may_open(s, &wish)) {
        talk->wish.pay_unit = wish.pay_unit;
        if (s->u.covered && wish.typed)
            talk->wish = (struct tl_wish){.amount_minor = wish.amount_minor, .typed = true};
        return;
    }
    talk->with_person = has_condition(s);
    if (!talk->with_person && has_reservation(s, before.stage)) {
        hand_over(s);
        return;
    }
    /* "Forget the plan" wishes for no plan. */
    if (!s->news.values && before.stage != TL_TALK_IDLE &&
        (declines(s) || has(s, TL_CUE(DEFER)) || s->reply.questions != 0 ||
         before.stage == TL_TALK_DONE))
        s->changes = false;
    if (s->changes || s->news.values)
        talk->wish = wish;
    talk->wish.autopay = wish.autopay;
    talk->wish.pay_unit = wish.pay_unit;
    if (talk->with_person || s->news.tangled) {
        talk->wish = (struct tl_wish){.kind = TL_TERMS_NONE};
        hand_over(s);
    } else if (s->debt->menu == NULL) {
        ask_account(s, before.stage);
    } else if (s->changes || restates(s, before.stage)) {
        take_terms(s, &before);
    } else {
        without_news(s, &before);
    }
}

/* Whether it asks something that only the conversation can tell. */
static bool has_answer(const struct step *s)
{
    if ((s->reply.questions & TL_ASKS_LEAST) != 0 && s->debt != NULL && s->debt->menu != NULL &&
        !s->debt->menu->change)
        return true;
    return (s->reply.questions & (TL_ASKS_PURPOSE | TL_ASKS_HISTORY)) != 0 &&
           has(s, TL_CUE(Q_PURPOSE) | TL_CUE(Q_HISTORY));
}

struct tl_talk_reply tl_talk_step(struct tl_talk *talk, const struct tl_talk_turn *turn,
                                  const struct tl_talk_debt *debt)
{
    const struct tl_intents *intents = turn->intents;
    struct step s = {.talk = talk, .turn = turn, .debt = debt};

    tl_utterance_read(&s.u, turn->text, turn->today, debt != NULL ? debt->number : NULL);
    s.reply.questions = questions_of(&s);
    s.reply.corrects = is_correction(&s);
    s.said = turn->said & ~(s.reply.corrects ? TL_TALK_MISREAD : 0);
    s.reply.harmless =
        talk->stage != TL_TALK_IDLE && s.u.covered && (s.reply.corrects || !has(&s, TL_CUE(NOT)));
    s.reply.needs_person = needs_person(&s);
    talk->with_person |= is_stopped(&s);
    if (debt != NULL && !talk->with_person)
        negotiate(&s);
    else if (debt != NULL && takes_back(&s))
        withdraw(&s);
    else if ((talk->stage != TL_TALK_IDLE && talk->stage != TL_TALK_DONE) ||
             (debt != NULL && (intents->found & ARRANGING) != 0))
        hand_over(&s);
    if (s.reply.move == TL_MOVE_NONE && !s.reply.needs_person && has_answer(&s))
        s.reply.move = TL_MOVE_TELL;
    talk->stalls = !s.changes && s.reply.questions == 0 && s.reply.move >= TL_MOVE_ASK_ACCOUNT &&
                           s.reply.move <= TL_MOVE_ASK_CHANGE
                       ? talk->stalls + 1
                       : 0;
    if (talk->stalls > STALLS_MAX)
        hand_over(&s);
    s.reply.needs_person &= s.reply.move != TL_MOVE_NONE || s.handed;
    tl_utterance_fini(&s.u);
    return s.reply;
}

bool tl_talk_only_agrees(const char *text)
{
    struct tl_utterance u;
    bool agrees;

    tl_utterance_read(&u, text, 0, NULL);
    agrees = u.covered && !u.asks &&
             (u.cues & ~(ASSENTING | TL_CUE(THANKS) | TL_CUE(FILLER) | TL_CUE(AND))) == 0;
    for (size_t i = 0; i < u.atoms.count; i++)
        agrees &= u.atoms.item[i].kind == TL_ATOM_WORD || u.atoms.item[i].kind == TL_ATOM_BREAK;
    tl_utterance_fini(&u);
    return agrees;
}

bool tl_talk_says_yes(const char *text)
{
    struct tl_utterance u;
    bool yes;

    tl_utterance_read(&u, text, 0, NULL);
    yes = u.assent != TL_ASSENT_NONE && u.negated == 0;
    tl_utterance_fini(&u);
    return yes && tl_talk_only_agrees(text);
}

static bool repeats(const struct tl_utterance *u, size_t at, const struct tl_talk_subject *subject)
{
    const struct tl_atom *atom = &u->atoms.item[at];
    const uint64_t cues = ASSENTING | TL_CUE(THANKS) | TL_CUE(FILLER) | TL_CUE(AND) |
                          (subject->promised ? TL_CUE(WILL) | TL_CUE(PAY) | TL_CUE(ALL) : 0) |
                          (subject->paid ? TL_CUE(PAST) : 0);

    if (atom->kind == TL_ATOM_DAY)
        return subject->promised && atom->on == subject->on;
    if (atom->kind == TL_ATOM_AMOUNT)
        return subject->promised && atom->cents == subject->minor;
    return atom->kind <= TL_ATOM_BREAK &&
           ((cues >> u->cue[at] & 1u) != 0 ||
            (subject->paid && tl_atom_is(&u->atoms, at, "was|were|check|ya|pagamos")) ||
            (subject->promised && tl_atom_is(&u->atoms, at, "paid")));
}

enum tl_talk_verdict tl_talk_verdict_on(const char *text, int32_t today,
                                        const struct tl_talk_subject *subject)
{
    struct tl_utterance u;
    bool yes;
    bool no;

    tl_utterance_read(&u, text, today, NULL);
    yes = !u.asks && (u.cues & (TL_CUE(YES) | TL_CUE(ACCEPT))) != 0;
    for (size_t at = 0; at < u.atoms.count; at++)
        yes &= repeats(&u, at, subject);
    no = u.covered && !u.asks && !u.has_values && u.negated == 0 &&
         (u.cues & ~(TL_CUE(THANKS) | TL_CUE(FILLER))) == TL_CUE(NO);
    tl_utterance_fini(&u);
    return no ? TL_TALK_NO : yes || tl_talk_says_yes(text) ? TL_TALK_YES : TL_TALK_NEITHER;
}

int32_t tl_talk_day(const char *text, int32_t today)
{
    const struct tl_wish_setting setting = {
        .owed_minor = TL_AMOUNT_MAX, .today = today, .until_on = today + 366, .asked_day = true};
    struct tl_wish wish = {.kind = TL_TERMS_PROMISE};
    struct tl_utterance u;
    bool plain;

    tl_utterance_read(&u, text, today, NULL);
    (void)tl_wish_update(&wish, &u, &setting);
    plain = u.covered && (u.cues & TL_CUE(NOT)) == 0 && u.negated == 0;
    tl_utterance_fini(&u);
    return plain && wish.on != 0 && wish.amount_minor == 0 && wish.kind == TL_TERMS_PROMISE
               ? wish.on
               : TL_DATE_NONE;
}
