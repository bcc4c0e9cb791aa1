/* What entries say about a case's task, and the decisions that ask for one outside a rule.
 * policy/waiting.c says what waits for it. */
#include "balance/balance.h"
#include "engine.h"

#include "tl/check.h"

#define KIND(name) (1u << TL_DUE_##name)
#define DEMANDS    (KIND(DEMAND) | KIND(REMINDER))
#define NO_CHANNEL UINT8_MAX

/* What an entry did: the kinds of task that it completes, and by which channel if it wrote. */
struct deed {
    uint32_t kinds;
    uint8_t channel;
};

static uint8_t channel_of(const struct tl_body_notice *b)
{
    if (tl_bytes_eq(b->channel, tl_bytes_str("email")))
        return TL_CHANNEL_EMAIL;
    return tl_bytes_eq(b->channel, tl_bytes_str("sms")) ? TL_CHANNEL_SMS : TL_CHANNEL_LETTER;
}

static bool is_spoken(uint8_t channel)
{
    return channel == TL_CHANNEL_CALL || channel == TL_CHANNEL_VISIT || channel == TL_CHANNEL_VOICE;
}

static struct deed of_notice(const struct tl_body_notice *b)
{
    uint32_t kinds = b->kind <= TL_NOTICE_LEGAL ? KIND(NOTICE) : 0u;

    if (b->kind == TL_NOTICE_REMINDER)
        kinds = KIND(REMINDER);
    else if (b->kind == TL_NOTICE_DEMAND)
        kinds = DEMANDS;
    return (struct deed){kinds, channel_of(b)};
}

/* Any attempt completes an agency's call: the policy's rules say when it tries again. */
static struct deed of_contact(const struct tl_case *c, const struct tl_entry *e,
                              const struct tl_body_contact *b)
{
    bool reached = b->person != TL_PERSON_THIRD_PARTY && b->outcome != TL_CONTACT_BOUNCED;

    if (!is_spoken(b->channel))
        return (struct deed){reached && e->type == TL_ENTRY_CONTACT_ATTEMPT ? KIND(REMINDER) : 0u,
                             b->channel};
    if (c->placement != TL_PLACEMENT_PLACED)
        reached = reached && b->outcome != TL_CONTACT_NO_ANSWER && b->outcome != TL_CONTACT_BUSY;
    return (struct deed){reached ? KIND(CALL) : 0u, NO_CHANNEL};
}

/* Anybody may write a RECORD; only a member with a say in the case can waive a task by one. */
static struct deed of_record(const struct run *r, const struct work *w,
                             const struct tl_body_record *b)
{
    uint8_t kind;

    if (!tl_name_find(&tl_action_kind_names, b->act, &kind) ||
        (r->author.member != w->c.owner && r->author.member != w->c.holder))
        return (struct deed){0, NO_CHANNEL};
    if (kind == TL_DUE_SETTLEMENT_OFFER)
        kind = TL_DUE_REVIEW; /* any offer completes both */
    return (struct deed){kind == TL_DUE_CAMPAIGN ? KIND(CALL) : 1u << kind, NO_CHANNEL};
}

static struct deed deed_of(const struct run *r, const struct work *w, const struct tl_entry *e,
                           const union tl_body *b)
{
    switch (e->type) {
    case TL_ENTRY_NOTICE:
        return of_notice(&b->notice);
    case TL_ENTRY_CONTACT_ATTEMPT:
    case TL_ENTRY_CONTACT_INBOUND:
        return of_contact(&w->c, e, &b->contact);
    case TL_ENTRY_RECORD:
        return of_record(r, w, &b->record);
    case TL_ENTRY_DEMAND_LETTER:
        return (struct deed){DEMANDS, TL_CHANNEL_LETTER};
    case TL_ENTRY_VALIDATION_NOTICE:
        return (struct deed){KIND(NOTICE), b->validation.channel};
    case TL_ENTRY_LEGAL_NOTICE:
        return (struct deed){KIND(NOTICE), TL_CHANNEL_LETTER};
    case TL_ENTRY_PROMISE_TO_PAY:
        return (struct deed){KIND(CALL), NO_CHANNEL};
    case TL_ENTRY_SETTLEMENT_OFFER:
    case TL_ENTRY_SETTLEMENT_OFFER_PARTS:
    case TL_ENTRY_SETTLEMENT_ACCEPT:
    case TL_ENTRY_SETTLEMENT_WITHDRAW:
    case TL_ENTRY_PLAN_OFFER:
    case TL_ENTRY_PLAN_OFFER_INTEREST:
    case TL_ENTRY_SETTLEMENT_CHOSEN:
    case TL_ENTRY_PLAN_CHOSEN:
    case TL_ENTRY_PLAN_CUSTOM:
    case TL_ENTRY_HARDSHIP:
        return (struct deed){KIND(REVIEW), NO_CHANNEL};
    }
    return (struct deed){0, NO_CHANNEL};
}

static void note(int32_t *done_on, uint32_t kinds, int32_t on)
{
    if (kinds != 0)
        *done_on = later(*done_on, on);
}

/* A demand that states no deadline has the policy's. */
static void demand_sent(struct work *w, const struct tl_entry *e, uint64_t item)
{
    struct tl_case *c = &w->c;

    c->demand_item = item;
    if (c->rest_until_on >= e->value_date)
        return;
    c->rest_until_on = sooner(e->value_date + w->policy->demand_days, TL_DATE_MAX);
    c->demand_until_on = c->rest_until_on;
}

static void deed_note(struct work *w, const struct tl_entry *e, struct deed deed)
{
    struct tl_case *c = &w->c;
    uint64_t item = deed.channel == NO_CHANNEL ? 0 : tl_item_hash(e->ext_ref);

    note(&c->reminder_done_on, deed.kinds & KIND(REMINDER), e->value_date);
    note(&c->call_done_on, deed.kinds & KIND(CALL), e->value_date);
    note(&c->demand_done_on, deed.kinds & KIND(DEMAND), e->value_date);
    note(&c->notice_done_on, deed.kinds & KIND(NOTICE), e->value_date);
    note(&c->review_done_on, deed.kinds & KIND(REVIEW), e->value_date);
    if ((deed.kinds & KIND(DEMAND)) != 0)
        demand_sent(w, e, item);
    if ((deed.kinds & (DEMANDS | KIND(NOTICE))) != 0) {
        c->letter_item = item;
        c->letter_channel = deed.channel;
        c->letter = (deed.kinds & KIND(NOTICE)) != 0 ? TL_DUE_NOTICE : TL_DUE_REMINDER;
    }
    tl_task_settle(c, w->use);
}

/* ---- returned mail ------------------------------------------------------- */

/* The letter that the entry says came back; 0: none.  Without a name it is the last one. */
static uint64_t returned_item(const struct tl_case *c, const struct tl_entry *e,
                              const union tl_body *b)
{
    if (e->type == TL_ENTRY_DELIVERY_RESULT)
        return b->delivery.delivered ? 0 : tl_item_hash(b->delivery.item);
    if (e->type == TL_ENTRY_NOTICE && b->notice.kind == TL_NOTICE_UNDELIVERABLE)
        return channel_of(&b->notice) == c->letter_channel ? c->letter_item : 0;
    if (e->type == TL_ENTRY_CONTACT_ATTEMPT && b->contact.outcome == TL_CONTACT_BOUNCED)
        return b->contact.channel == c->letter_channel ? c->letter_item : 0;
    return 0;
}

static void reopen(struct tl_case *c)
{
    c->task_open = c->task_again = true;
}

bool tl_task_never_demands(const struct work *w)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        if (w->policy->rule[i].action == TL_ACTION_ACTION_DUE &&
            w->policy->rule[i].kind == TL_DUE_DEMAND)
            return false;
    }
    return tl_rules_include(w->rules, FIX_OTHER_POLICY);
}

void tl_task_demand_again(struct work *w, int32_t today)
{
    struct tl_case *c = &w->c;
    enum tl_stage stage = tl_stage_of_steps(c);

    c->demand_done_on = c->rest_until_on = c->demand_until_on = TL_DATE_NONE;
    c->demand_item = 0;
    if (stage < TL_STAGE_DEMAND || stage == TL_STAGE_LEGAL || c->placement != TL_PLACEMENT_NONE ||
        tl_task_never_demands(w))
        return;
    if (c->task != TL_DUE_DEMAND || c->task_on == TL_DATE_NONE || stage != c->task_stage)
        tl_task_begin(c, w->use, UINT8_MAX, TL_DUE_DEMAND, today);
    reopen(c);
}

/* An agency owes the validation notice again, whatever it was asked for since. */
static void validation_again(struct work *w, uint64_t item, int32_t today)
{
    struct tl_case *c = &w->c;
    bool validation = false;

    for (uint32_t i = 0; i < w->facets.f.letters.count; i++)
        validation |= w->facets.letter[i].item == item && w->facets.letter[i].validation;
    if (!validation || c->placement != TL_PLACEMENT_PLACED ||
        w->facets.f.validation_on != TL_DATE_NONE || (c->task_open && c->task == TL_DUE_NOTICE))
        return;
    c->notice_done_on = TL_DATE_NONE;
    tl_task_begin(c, w->use, UINT8_MAX, TL_DUE_NOTICE, today);
    reopen(c);
}

static void letter_returned(struct work *w, uint64_t item, int32_t today)
{
    struct tl_case *c = &w->c;
    int32_t *done_on = c->letter == TL_DUE_NOTICE ? &c->notice_done_on : &c->reminder_done_on;

    if (item == c->letter_item) {
        if (!c->task_open && c->task == c->letter && c->task_on != TL_DATE_NONE &&
            *done_on >= c->task_on && c->task_stage == tl_stage_of_steps(c))
            reopen(c);
        *done_on = TL_DATE_NONE;
        c->letter_item = 0;
    }
    if (item == c->demand_item)
        tl_task_demand_again(w, today);
    validation_again(w, item, today);
}

void tl_task_entry(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    uint64_t returned;

    if (!w->policy->waiting)
        return;
    returned = returned_item(&w->c, e, b);
    if (returned != 0)
        letter_returned(w, returned, r->clock.closed_on + 1);
    else if (!r->third_party) /* only the owner and the holder complete a step */
        deed_note(w, e, deed_of(r, w, e, b));
}

/* ---- asking -------------------------------------------------------------- */

static void ask(struct run *r, struct work *w, enum tl_action_kind kind, const struct why *why)
{
    const struct tl_body_action body = {(uint8_t)kind, tl_schedule_asked(r, w)};

    tl_decide(r, w, TL_DECISION_ACTION_DUE, why, &body);
}

void tl_task_review(struct run *r, struct work *w, const struct why *cause)
{
    struct why why = *cause;

    why.rule = "engine.review";
    why.citation = tl_case_was_listed(&w->c) ? "no demand was sent; a person decides how to go on"
                                             : "the debt was on no list; a person reviews it";
    tl_notes_timer(r, w, why.date);
    ask(r, w, TL_DUE_REVIEW, &why);
    tl_task_begin(&w->c, w->use, UINT8_MAX, TL_DUE_REVIEW, why.date);
}

/* The policy asks for no call that everybody has refused, and goes on without it. */
static void calls_follow(const struct run *r, struct work *w)
{
    bool refused = tl_run_has(r, FIX_ONE_PERSON);

    for (uint32_t i = 0; i < tl_facets_debtors(&w->facets); i++)
        refused = refused && (w->facets.debtor[i].d.closed >> TL_CHANNEL_CALL & 1u) != 0;
    w->c.no_calls = refused;
    if (refused && w->c.task == TL_DUE_CALL)
        w->c.task_open = w->c.task_again = false;
}

/* A rule that leaves a recent payer alone also takes back what it asked for before the payment. */
static void payment_follow(const struct run *r, struct work *w)
{
    struct tl_case *c = &w->c;
    const struct tl_rule *rule;

    if (!tl_run_has(r, FIX_ONE_PERSON) || !c->task_open || c->paid_on == TL_DATE_NONE ||
        c->task_rule >= w->policy->rule_count)
        return;
    rule = &w->policy->rule[c->task_rule];
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        const struct tl_clause *clause = &rule->guard[i];

        if (clause->left_count == 1 && clause->left[0] == TL_FEATURE_DAYS_SINCE_PAID &&
            !tl_clause_holds(clause, c, later(c->task_on, c->paid_on)))
            c->task_open = c->task_again = false;
    }
}

void tl_task_keep(struct run *r, struct work *w)
{
    struct why why = {.rule = "engine.task", .citation = "the letter has not reached the debtor"};

    calls_follow(r, w);
    payment_follow(r, w);
    tl_task_follow(&w->c);
    if (!w->c.task_again || tl_task_paused(w->policy, &w->c))
        return;
    why.date = later(w->c.floor_on, w->from_on);
    tl_why_add(&why, w->c.last_leaf);
    w->c.task_again = false;
    ask(r, w, (enum tl_action_kind)w->c.task, &why);
}
