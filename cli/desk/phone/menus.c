/* Leads a caller from the greeting through the second fact to the menu.
 *
 * Until the second fact is right, every caller hears the same words, whether or not the number is a
 * debtor's.  So each is asked all three questions, of which only one can count. */
#include "call.h"

#include "debtor/by_phone.h"
#include "wording/phrases.h"
#include "workspace/inside.h"

#define TURNS_MAX 60u

static const struct {
    enum tl_debtor_question question;
    enum tl_sentence sentence;
    uint32_t keys_max;
} questions[] = {[TL_PHONE_BIRTH_DATE] = {TL_QUESTION_BIRTH_DATE, TL_SAY_BIRTH_DATE, 8},
                 [TL_PHONE_POSTCODE] = {TL_QUESTION_POSTCODE, TL_SAY_POSTCODE, 5},
                 [TL_PHONE_NUMBER] = {TL_QUESTION_NUMBER, TL_SAY_NUMBER, 12}};

static bool pressed(const struct tl_incoming_call *c, const char *keys)
{
    return strcmp(c->keys, keys) == 0;
}

static bool may_speak(const struct tl_incoming_call *c, enum tl_phone_step step)
{
    return c->line->speech && (step == TL_PHONE_WELCOME || step >= TL_PHONE_MENU);
}

static void listen_for(struct tl_incoming_call *c, enum tl_phone_step step, uint32_t keys_max)
{
    c->out->then = TL_PHONE_LISTENS;
    c->out->next.step = step;
    c->out->keys_max = keys_max;
    c->out->hears = may_speak(c, step);
}

static void hang_up(struct tl_incoming_call *c)
{
    tl_phone_say(c, TL_SAY_GOODBYE);
    c->out->then = TL_PHONE_HANGS_UP;
}

/* ---- after the second fact ---- */

static void find_session(struct tl_incoming_call *c)
{
    const enum tl_status status = tl_debtor_session(c->ws, c->session.text, &c->who, c->why);

    c->confirmed = status == TL_OK;
    c->status = status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static bool read_debts(struct tl_incoming_call *c)
{
    c->status = tl_workspace_reach(c->ws, c->why);
    if (c->status == TL_OK)
        c->status = tl_debtor_session_check(c->ws, c->session.text, &c->who, c->why);
    if (c->status == TL_OK)
        c->status = tl_debtor_debts(c->ws, &c->who, &c->debts, c->why);
    if (c->status == TL_OK)
        tl_phone_heed_replies(c);
    return c->status == TL_OK;
}

static bool may_text(const struct tl_incoming_call *c)
{
    return c->line->texts && tl_phone_payable(c) != NULL;
}

static void offer_menu(struct tl_incoming_call *c)
{
    bool names = false;

    TL_EACH_ITEM (debt, c->debts)
        names = names || tl_phone_may_name(c, debt);
    tl_phone_prompt(c, TL_SAY_AGAIN);
    if (may_text(c))
        tl_phone_prompt(c, TL_SAY_OFFER_LINK);
    if (tl_phone_payable(c) != NULL)
        tl_phone_prompt(c, TL_SAY_OFFER_PROMISE);
    if (names)
        tl_phone_prompt(c, TL_SAY_OFFER_DISPUTE);
    tl_phone_prompt(c, TL_SAY_ALWAYS);
    listen_for(c, TL_PHONE_MENU, 1);
}

static void choose_from_menu(struct tl_incoming_call *c)
{
    if (pressed(c, "2") && may_text(c)) {
        tl_phone_prompt_text(c, tl_phone_words(c, TL_SAY_TEXT_CONSENT, c->line->name, NULL),
                             c->out->next.spanish);
        listen_for(c, TL_PHONE_LINK, 1);
    } else if (pressed(c, "3") && tl_phone_ask_day(c)) {
        listen_for(c, TL_PHONE_DAY, 4);
    } else if (pressed(c, "4")) {
        tl_phone_offer_disputes(c);
        listen_for(c, TL_PHONE_DISPUTE, 1);
    } else if (pressed(c, "1")) {
        tl_phone_tell_balance(c);
    }
}

static void serve_debtor(struct tl_incoming_call *c)
{
    const enum tl_phone_step step = c->turn->place.step;

    if (!read_debts(c))
        return;
    if (step == TL_PHONE_MENU) {
        choose_from_menu(c);
    } else if (step == TL_PHONE_DAY && pressed(c, TL_PHONE_UNCLEAR)) {
        tl_phone_say(c, TL_SAY_UNCLEAR_DAY);
        if (tl_phone_ask_day(c))
            listen_for(c, TL_PHONE_DAY, 4);
    } else if (step == TL_PHONE_DAY && tl_phone_read_back(c)) {
        listen_for(c, TL_PHONE_PROMISE, 1);
    } else if (step == TL_PHONE_PROMISE && pressed(c, "1")) {
        tl_phone_promise(c);
    } else if (step == TL_PHONE_PROMISE) {
        tl_phone_say(c, TL_SAY_NOT_PROMISED);
    } else if (step == TL_PHONE_LINK && pressed(c, "1") && may_text(c)) {
        tl_phone_send_link(c);
    } else if (step == TL_PHONE_DISPUTE) {
        tl_phone_dispute(c);
        /* The menu must not suggest payment of what is now disputed. */
        tl_json_free(c->debts);
        c->debts = NULL;
        if (c->status == TL_OK)
            (void)read_debts(c);
    }
    if (tl_json_count(c->out->prompt) == 0)
        offer_menu(c);
}

/* ---- before it ---- */

static void welcome(struct tl_incoming_call *c)
{
    if (c->line->speech)
        tl_phone_say(c, TL_SAY_TRANSCRIBED);
    tl_phone_prompt(c, TL_SAY_CONTINUE);
    tl_phone_prompt(c, TL_SAY_OTHER_LANGUAGE);
    tl_phone_prompt(c, TL_SAY_ALWAYS);
    listen_for(c, TL_PHONE_WELCOME, 1);
}

static void greet(struct tl_incoming_call *c)
{
    const char *name = c->line->name;
    const bool discreet = name[0] != '\0' && !tl_name_reveals_collector(name);

    tl_phone_prompt_text(
        c, tl_phone_words(c, discreet ? TL_SAY_HELLO : TL_SAY_HELLO_UNNAMED, name, NULL),
        c->out->next.spanish);
    welcome(c);
}

static void ask(struct tl_incoming_call *c, enum tl_phone_step step)
{
    tl_phone_prompt(c, questions[step].sentence);
    listen_for(c, step, questions[step].keys_max);
}

static void choose_from_welcome(struct tl_incoming_call *c)
{
    if (pressed(c, "1") && c->number[0] != '\0' && !c->turn->forged) {
        ask(c, TL_PHONE_BIRTH_DATE);
        return;
    }
    if (pressed(c, "1"))
        tl_phone_say(c, TL_SAY_WITHHELD);
    if (pressed(c, "2"))
        c->out->next.spanish = !c->out->next.spanish;
    welcome(c);
}

static bool confirm(struct tl_incoming_call *c)
{
    const struct tl_phone_turn *turn = c->turn;
    char key[160];
    enum tl_status status;

    TL_FORMAT(key, "%s %u %.100s", c->session.text, (unsigned)turn->place.turn, c->keys);
    status = tl_debtor_sign_in_by_phone(
        c->ws,
        &(struct tl_keyed_answer){c->number, key, questions[turn->place.step].question, c->keys},
        c->session.text, c->why);
    tl_wipe(key, sizeof key);
    c->status = status == TL_ERR_DENIED ? TL_OK : status;
    if (status == TL_OK)
        find_session(c);
    return status == TL_OK && c->confirmed;
}

static void take_answer(struct tl_incoming_call *c)
{
    const enum tl_phone_step step = c->turn->place.step;

    if (!pressed(c, "") && c->number[0] != '\0' && !c->turn->forged && confirm(c)) {
        if (read_debts(c))
            tl_phone_tell_balance(c);
        offer_menu(c);
        return;
    }
    if (!pressed(c, ""))
        tl_phone_say(c, TL_SAY_UNCONFIRMED);
    if (step == TL_PHONE_NUMBER)
        welcome(c);
    else
        ask(c, step + 1);
}

/* ---- at any time ---- */

static void stop(struct tl_incoming_call *c)
{
    const bool typed = c->turn->place.step == TL_PHONE_STOP;
    char number[TL_PHONE_TEXT];

    if (tl_phone_dialable(number, typed ? c->keys : c->number)) {
        tl_phone_stop(c, number);
        hang_up(c);
        return;
    }
    if (typed)
        tl_phone_say(c, TL_SAY_NO_NUMBER);
    tl_phone_prompt(c, TL_SAY_STOP_WHICH);
    listen_for(c, TL_PHONE_STOP, 10);
}

static void reach_person(struct tl_incoming_call *c)
{
    if (c->turn->place.step != TL_PHONE_TRANSFER && c->line->transfers) {
        tl_phone_say(c, TL_SAY_HOLD_ON);
        c->out->then = TL_PHONE_TRANSFERS;
        c->out->next.step = TL_PHONE_TRANSFER;
    } else if (!c->turn->answered) {
        tl_phone_ask_for_person(c);
        hang_up(c);
    }
}

static void take_turn(struct tl_incoming_call *c)
{
    const struct tl_phone_place *place = &c->turn->place;
    const bool asks = place->step >= TL_PHONE_BIRTH_DATE && place->step <= TL_PHONE_NUMBER;

    TL_FORMAT(c->keys, "%.31s", c->turn->keys);
    if (may_speak(c, place->step) && pressed(c, "") && c->turn->speech[0] != '\0')
        tl_phone_hear(c);
    if (c->status != TL_OK)
        return;
    c->out->next.silent = pressed(c, "") && !asks && place->step != TL_PHONE_START;
    if (place->step == TL_PHONE_START)
        greet(c);
    else if (place->step == TL_PHONE_TRANSFER || pressed(c, "0"))
        reach_person(c);
    else if (place->turn >= TURNS_MAX || pressed(c, TL_PHONE_GOODBYE) ||
             (place->silent && c->out->next.silent))
        hang_up(c);
    else if (place->step == TL_PHONE_STOP || pressed(c, "9"))
        stop(c);
    else if (asks)
        take_answer(c);
    else if (place->step == TL_PHONE_WELCOME)
        choose_from_welcome(c);
    else if (c->confirmed)
        serve_debtor(c);
    else
        welcome(c);
}

/* ---- one turn ---- */

/* The session's secret is keyed, so the call's id in the provider's log opens nothing. */
static void begin(struct tl_incoming_call *c)
{
    char call[160];

    /* For a withheld number, providers give a word, or its digits on a keypad. */
    if (c->turn->from[0] != '+' || strcmp(c->turn->from, "+266696687") == 0 ||
        !tl_phone_dialable(c->number, c->turn->from))
        c->number[0] = '\0';
    c->status = tl_workspace_records(c->ws, &c->records, c->why);
    if (c->status != TL_OK)
        return;
    TL_FORMAT(call, "%.100s %s", c->turn->call, c->number);
    c->session = tl_alias_of(c->records, "call session", call);
    if (c->turn->place.step >= TL_PHONE_TRANSFER)
        find_session(c);
}

/* Nothing that was about to be said is sure to be true. */
static void excuse(struct tl_incoming_call *c)
{
    tl_phone_answer_fini(c->out);
    c->out->said = tl_json_array();
    c->out->prompt = tl_json_array();
    tl_phone_say(c, TL_SAY_FAILED);
    if (c->turn->place.step == TL_PHONE_TRANSFER || c->turn->place.turn >= TURNS_MAX) {
        hang_up(c);
    } else if (c->records == NULL && c->line->transfers) {
        reach_person(c);
    } else {
        tl_phone_prompt(c, TL_SAY_ALWAYS);
        listen_for(c, c->confirmed ? TL_PHONE_MENU : TL_PHONE_WELCOME, 1);
    }
}

enum tl_status tl_phone_answer(struct tl_workspace *ws, const struct tl_phone_line *line,
                               const struct tl_phone_turn *turn, struct tl_phone_answer *out,
                               struct tl_why *why)
{
    struct tl_incoming_call c = {
        .ws = ws, .line = line, .turn = turn, .out = out, .why = why, .lent = tl_json_array()};
    enum tl_status status;

    *out = (struct tl_phone_answer){
        .said = tl_json_array(),
        .prompt = tl_json_array(),
        .then = TL_PHONE_HANGS_UP,
        .next = {.spanish = turn->place.spanish, .turn = turn->place.turn + 1u}};
    begin(&c);
    if (c.status == TL_OK)
        take_turn(&c);
    else
        c.records = NULL;
    if (c.status != TL_OK)
        excuse(&c);
    status = c.status;
    tl_json_free(c.debts);
    tl_json_free(c.lent);
    tl_wipe(&c, sizeof c);
    return status;
}

void tl_phone_answer_fini(struct tl_phone_answer *answer)
{
    tl_json_free(answer->said);
    tl_json_free(answer->prompt);
}
