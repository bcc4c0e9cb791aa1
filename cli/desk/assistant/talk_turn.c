/* Takes a consumer's reply as a turn of a conversation. */
#include "private.h"

#include "base/mem.h"
#include "workspace/inside.h"

#include "tl/basics.h"

#define TURNS_A_DAY  15u /* by email or text, so that two programs cannot talk forever */
#define PROMISE_DAYS 30
#define SHORT_TEXT   12u

struct turn {
    struct tl_reply_analysis *h;
    struct tl_talk_memory *now;
    struct tl_talk_past past;
    struct tl_debt_choice choice;
    const struct tl_json *debt;
    struct tl_offers menu;
    struct tl_arranged arranged;
    enum tl_status status; /* of the step */
    struct tl_why *why;
};

/* ---- the debt ---- */

static bool may_arrange(const struct tl_json *debt)
{
    return tl_json_get_bool(debt, "consumer") && tl_json_get_bool(debt, "may_prompt") &&
           !tl_json_get_bool(debt, "paused") && !tl_json_get_bool(debt, "time_barred") &&
           tl_json_get_int(debt, "currency") == TL_DOLLARS;
}

static void choose_debt(struct turn *t)
{
    const struct tl_json *about = t->h->about;
    struct tl_talk_memory *now = t->now;
    const struct tl_json *current =
        now->state.stage != TL_TALK_IDLE ? tl_talk_debt_among(about, now->debt) : NULL;

    t->choice = tl_json_count(about) == 1
                    ? (struct tl_debt_choice){.debt = tl_json_at(about, 0)}
                    : tl_talk_choice(t->h, current, t->past.last.reply.move == TL_MOVE_ASK_ACCOUNT);
    t->debt = t->choice.debt != NULL || t->choice.described ? t->choice.debt : current;
    if (now->debt[0] != '\0' && !tl_json_has_str(t->debt, "case", now->debt))
        now->state = (struct tl_talk){.with_person = now->state.with_person};
    TL_COPY(now->debt, tl_json_get_str(t->debt, "case"));
}

/* After a day or a payment, an agreement is no longer the conversation's to change. */
static void forget_agreement(struct turn *t)
{
    struct tl_talk *state = &t->now->state;
    const bool stands = state->agreed.kind == TL_TERMS_PROMISE
                            ? t->arranged.promise_on == state->agreed.on
                            : t->arranged.kind != TL_ARRANGED_NONE;

    if (state->agreed.kind != TL_TERMS_NONE &&
        (!stands || t->arranged.owed_minor != state->agreed.owed_minor ||
         t->h->reply.time_s - t->now->agreed_s > TL_DAY_S))
        *state = (struct tl_talk){.with_person = state->with_person};
    if (state->agreed.kind == TL_TERMS_NONE) {
        t->now->agreed_s = t->h->reply.time_s;
        t->now->had_plan = t->arranged.kind == TL_ARRANGED_PLAN;
    }
}

static int32_t promise_limit(const struct turn *t)
{
    const enum tl_terms_kind agreed = t->now->state.agreed.kind;

    if (agreed == TL_TERMS_NONE)
        return t->arranged.kind == TL_ARRANGED_NONE ? t->arranged.promise_until_on : TL_DATE_NONE;
    if (agreed == TL_TERMS_SETTLEMENT || t->now->had_plan)
        return TL_DATE_NONE;
    return t->menu.closed == TL_MENU_OPEN ? t->menu.first_until_on
                                          : t->arranged.today + PROMISE_DAYS;
}

/* ---- the acts ---- */

static void plan_act(const struct turn *t, const char *name, const struct tl_terms *terms,
                     bool replaces)
{
    struct tl_json *notes = t->h->reply.ask.notes;
    struct tl_json *act = tl_terms_json(terms);
    struct tl_json *did;

    TL_SET(act, TL_STR("act", name), TL_STR("case", t->now->debt),
           TL_STR("number", tl_json_get_str(t->debt, "number")), TL_STR("state", TL_ACT_PLANNED),
           TL_BOOL("replaces", replaces));
    /* Two yeses to one read-back then make one entry. */
    tl_json_set_str(act, "answers", t->past.id);
    if (tl_json_get(notes, "did") == NULL)
        tl_json_set(notes, "did", tl_json_array());
    did = tl_json_keep(tl_json_get(notes, "did"));
    tl_json_add(did, act);
    tl_json_free(did);
}

/* The change of a plan stands. */
static bool can_end(const struct turn *t, const struct tl_terms *terms)
{
    return terms->kind != TL_TERMS_PLAN || !t->now->had_plan;
}

static bool is_replacement(const struct turn *t, const struct tl_terms *before)
{
    return t->now->reply.terms.kind == TL_TERMS_PLAN ? t->menu.change
                                                     : before->kind != TL_TERMS_NONE;
}

/* Staff can accept the writer's own promise if no yes comes. */
static bool awaits_promise(const struct turn *t)
{
    const struct tl_talk_reply *reply = &t->now->reply;
    const struct tl_wish *wish = &t->now->state.wish;

    return reply->move == TL_MOVE_READ_BACK && reply->terms.kind == TL_TERMS_PROMISE &&
           wish->on == reply->terms.on &&
           (!wish->typed || wish->amount_minor == reply->terms.amount_minor);
}

static void plan_acts(const struct turn *t, const struct tl_terms *before)
{
    struct tl_talk_reply *reply = &t->now->reply;
    const struct tl_terms *terms = &reply->terms;

    if (reply->move == TL_MOVE_AGREE)
        plan_act(t, TL_DID_AGREE, terms, is_replacement(t, before));
    if (reply->move == TL_MOVE_AGREE && before->kind != TL_TERMS_NONE &&
        terms->kind != before->kind) {
        plan_act(t, TL_DID_PLAN_END, before, false);
        reply->needs_person |=
            t->h->page; /* the sender ends it, and reads only replies that wait */
    }
    if (reply->move == TL_MOVE_WITHDRAW)
        plan_act(t, can_end(t, terms) ? TL_DID_PLAN_END : TL_DID_WITHDRAWAL, terms, false);
    if (reply->move == TL_MOVE_PROPOSE || (before->kind == TL_TERMS_NONE && awaits_promise(t))) {
        struct tl_json *proposal = tl_terms_json(terms);

        tl_json_set_str(proposal, "case", t->now->debt);
        tl_json_set(t->h->reply.ask.notes, TL_NOTE_PROPOSAL, proposal);
    }
}

/* ---- the step ---- */

static bool may_talk(const struct tl_reply_analysis *h)
{
    bool consumer = tl_json_count(h->debts) > 0;

    TL_EACH_ITEM (debt, h->debts)
        consumer &= tl_json_get_bool(debt, "consumer");
    return consumer && !h->in_danger && h->occasion == 0 &&
           tl_json_get(h->reply.ask.notes, "topic") == NULL;
}

static bool may_arrange_all(const struct turn *t)
{
    const struct tl_json *about = t->h->about;

    for (size_t i = 0; t->debt == NULL && i < tl_json_count(about); i++)
        if (!may_arrange(tl_json_at(about, i)))
            return false;
    return t->debt != NULL ? may_arrange(t->debt) : tl_json_count(about) > 0;
}

/* Terms that the writer has said yes to become a proposal, which staff can accept as it is. */
static void leave_to_staff(struct turn *t, const struct tl_terms *before)
{
    struct tl_talk_memory *now = t->now;
    const bool proposes =
        now->reply.move == TL_MOVE_AGREE && before->kind == TL_TERMS_NONE && !t->menu.change;

    now->state.agreed = *before;
    now->state.stage = TL_TALK_OPEN;
    now->state.was_read = false;
    now->reply.move = proposes ? TL_MOVE_PROPOSE : TL_MOVE_NONE;
    now->reply.needs_person = true;
}

/* No answer names terms that the ledger would deny, or agrees while the gate holds the debt. */
static void check_terms(struct turn *t, const struct tl_terms *before)
{
    const enum tl_move move = t->now->reply.move;
    const struct tl_id id = tl_heard_case(t->debt);

    if (move != TL_MOVE_OFFER && move != TL_MOVE_READ_BACK && move != TL_MOVE_AGREE &&
        move != TL_MOVE_SIGN_IN)
        return;
    t->status = tl_talk_try(t->h, is_replacement(t, before), t->why);
    if (t->status == TL_OK && move == TL_MOVE_AGREE)
        t->status = tl_agreement_may(t->h->ws, &id, t->why);
    if (t->status != TL_ERR_REFUSED && !tl_agreement_is_held(t->status, t->why))
        return;
    t->status = TL_OK;
    *t->why = (struct tl_why){0};
    leave_to_staff(t, before);
}

static void take_step(struct turn *t)
{
    const struct tl_reply_analysis *h = t->h;
    struct tl_talk_memory *now = t->now;
    const struct tl_terms before = now->state.agreed;
    const bool active = now->state.stage != TL_TALK_IDLE;
    /* A settlement from before leaves nothing to arrange. */
    const bool open = may_arrange_all(t) && (t->arranged.kind != TL_ARRANGED_SETTLEMENT || active);
    const struct tl_talk_debt debt = {.menu = t->debt != NULL ? &t->menu : NULL,
                                      .promise_until_on = promise_limit(t),
                                      .number = tl_json_get_chars(t->debt, "number"),
                                      .discreet = now->discreet,
                                      .one_is_meant = t->choice.described,
                                      .all_are_meant = t->choice.all};

    now->reply = tl_talk_step(&now->state,
                              &(struct tl_talk_turn){.text = t->choice.only ? debt.number : h->own,
                                                     .intents = &h->reply.intents,
                                                     .said = h->ruling.said,
                                                     .today = tl_received_on(h),
                                                     .saw_last = t->past.saw_last},
                              open ? &debt : NULL);
    check_terms(t, &before);
    now->quiet = !h->page && active && !now->reply.needs_person && now->reply.questions == 0 &&
                 (now->reply.move == TL_MOVE_STANDS || now->reply.move == TL_MOVE_NONE) &&
                 h->ruling.acts == 0 && tl_talk_only_agrees(h->own);
    if (t->status == TL_OK)
        plan_acts(t, &before);
}

/* An "ok, thanks" leaves the proposal with staff.  The portal always answers, and so repeats it. */
static bool leaves_proposal(const struct turn *t)
{
    struct tl_talk_memory *now = t->now;

    if (!now->proposed || !t->past.waits || t->h->ruling.acts != 0 || t->debt == NULL ||
        !tl_talk_only_agrees(t->h->own))
        return false;
    now->quiet = !t->h->page;
    if (now->quiet)
        now->reply = (struct tl_talk_reply){.move = TL_MOVE_NONE};
    plan_acts(t, &now->state.agreed);
    return true;
}

static void dismiss_guesses(struct tl_reply_analysis *h)
{
    const uint32_t kept = TL_INTENTS_OF(SELF_HARM);
    struct tl_json *notes = h->reply.ask.notes;

    tl_note_intents(notes, TL_NOTE_DISMISSED,
                    h->reply.intents.guessed & TL_INTENTS_PROTECTED & ~kept);
    tl_note_intents(notes, TL_NOTE_SUGGESTED, tl_noted_intents(notes, TL_NOTE_SUGGESTED) & kept);
    tl_note_intents(notes, TL_NOTE_TO_ASK, 0);
}

static void note_language(const struct turn *t)
{
    const struct tl_reply_analysis *h = t->h;
    struct tl_talk_memory *now = t->now;
    const char *language = h->reply.intents.language;

    /* A word or two, such as "no", does not change it. */
    if (language[0] != '\0' &&
        (now->spanish == 0 || now->state.stage == TL_TALK_IDLE || strlen(h->own) > SHORT_TEXT))
        now->spanish = strcmp(language, "es") == 0 ? 1 : -1;
    else if (now->state.stage == TL_TALK_IDLE)
        now->spanish = 0;
}

static void move_on(struct turn *t)
{
    struct tl_reply_analysis *h = t->h;
    struct tl_talk_memory *now = t->now;

    if (!leaves_proposal(t))
        take_step(t);
    if (t->status != TL_OK)
        return;
    if (!now->quiet) {
        now->news_turn = now->turn;
        now->proposed = now->reply.move == TL_MOVE_PROPOSE;
    }
    /* Our offer asked for a NO, which is then no refusal to pay. */
    if (now->reply.harmless &&
        (now->reply.move != TL_MOVE_NONE || t->past.last.reply.move == TL_MOVE_OFFER))
        dismiss_guesses(h);
}

static enum tl_status take_turn(struct turn *t, struct tl_why *why)
{
    struct tl_reply_analysis *h = t->h;
    struct tl_talk_memory *now = t->now;
    enum tl_status status = TL_OK;
    struct tl_id id;

    t->past = tl_talk_recall(h);
    *now = t->past.last;
    now->turn++;
    now->state.with_person =
        (now->state.with_person && t->past.waits) || (!h->page && t->past.today >= TURNS_A_DAY);
    note_language(t);
    /* A collector's text may reach anybody, and must not show the debt (15 U.S.C. 1692c(b)). */
    now->discreet = !h->page && tl_json_get_bool(tl_json_at(h->debts, 0), "collector");
    choose_debt(t);
    id = tl_heard_case(t->debt);
    if (t->debt != NULL && may_arrange(t->debt)) {
        status = tl_offers_of(h->ws, &id, &t->menu, why);
        if (status == TL_OK)
            status = tl_arranged_of(h->ws, &id, &t->arranged, why);
        if (status == TL_OK)
            forget_agreement(t);
    }
    if (status != TL_OK)
        return status;
    move_on(t);
    if (t->status != TL_OK)
        return t->status;
    tl_talk_memory_note(h->reply.ask.notes, now);
    if (t->past.id[0] != '\0' && !now->quiet)
        (void)memcpy(h->superseded, t->past.id, sizeof h->superseded);
    /* Our last answer invited this reply, so it is no sign that the answer did not help. */
    if (t->past.last.reply.move != TL_MOVE_NONE && h->answered <= TL_RANK_ROUTINE && !h->page) {
        h->answered = TL_RANK_NONE;
        h->again = false;
    }
    return TL_OK;
}

static void forget_misreading(struct tl_reply_analysis *h)
{
    struct tl_json *notes = h->reply.ask.notes;

    tl_note_intents(notes, TL_NOTE_DISMISSED,
                    tl_noted_intents(notes, TL_NOTE_DISMISSED) |
                        (h->reply.intents.found & TL_TALK_MISREAD));
    tl_note_intents(notes, TL_NOTE_SUGGESTED,
                    tl_noted_intents(notes, TL_NOTE_SUGGESTED) & ~TL_TALK_MISREAD);
    h->ruling.acts &= ~TL_TALK_MISREAD;
    h->ruling.said &= ~TL_TALK_MISREAD;
}

enum tl_status tl_talk_hear(struct tl_reply_analysis *h, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (!tl_talk_memory_read(&h->talk, h->reply.ask.notes) && may_talk(h)) {
        struct turn *t = tl_mem_new(1, sizeof *t);

        t->h = h;
        t->why = why;
        t->now = &h->talk;
        status = take_turn(t, why);
        tl_mem_free(t);
    }
    if (status != TL_OK)
        h->talk = (struct tl_talk_memory){.turn = 0};
    if (h->talk.reply.corrects)
        forget_misreading(h);
    return status;
}
