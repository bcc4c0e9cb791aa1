/* call.h -- one turn of a call (phone.h).  Its parts:
 *
 *   menus.c     which key leads where
 *   heard.c     which key the caller's words mean
 *   speech.c    sentences, amounts and days
 *   balance.c   what a confirmed caller hears of the debts
 *   promise.c   a promise to pay
 *   requests.c  the opt-out, the link, a dispute and a call back
 *
 * The first failure stays in `status`. */
#ifndef TL_PHONE_CALL_H
#define TL_PHONE_CALL_H

#include "phone.h"

#include "records/messages.h"

#include "tl/debtor.h"

#define TL_PHONE_DEBTS_MAX 10u /* of one act, which must end before the provider gives up */
#define TL_PHONE_REF       48u

enum tl_sentence {
#define SAY(name, english, spanish) TL_SAY_##name,
#include "sentences.def"
#undef SAY
    TL_SENTENCES
};

struct tl_incoming_call {
    struct tl_workspace *ws;
    const struct tl_phone_line *line;
    const struct tl_phone_turn *turn;
    struct tl_phone_answer *out;
    struct tl_why *why;
    enum tl_status status;
    struct tl_records *records;
    char number[TL_PHONE_TEXT]; /* empty: withheld */
    char keys[32];              /* that the caller pressed, or meant */
    bool words_kept;            /* staff get what the caller said in this turn */
    struct tl_alias session;
    bool confirmed; /* so `who` is set */
    struct tl_debtor_visitor who;
    struct tl_json *debts; /* of tl_debtor_debts, once a step needs them */
    bool warned;           /* by tl_phone_heed_replies */
    struct tl_json *lent;  /* an array of the texts that the functions below lend */
};

/* heard.c.  It sets `keys`, also to one of these, which no keypad has. */
#define TL_PHONE_GOODBYE "."
#define TL_PHONE_UNCLEAR "?"
void tl_phone_hear(struct tl_incoming_call *c);

/* speech.c.  A blank that the sentence lacks may be NULL.  Texts live until the turn ends. */
const char *tl_phone_words(struct tl_incoming_call *c, enum tl_sentence sentence, const char *one,
                           const char *two);
const char *tl_phone_lend(struct tl_incoming_call *c, struct tl_json *take);
const char *tl_phone_amount(struct tl_incoming_call *c, int64_t minor, int64_t currency);
const char *tl_phone_day(struct tl_incoming_call *c, int32_t day);
const char *tl_phone_account(struct tl_incoming_call *c, const struct tl_json *debt);
void tl_phone_say_text(struct tl_incoming_call *c, const char *text);
void tl_phone_say(struct tl_incoming_call *c, enum tl_sentence sentence);
void tl_phone_prompt_text(struct tl_incoming_call *c, const char *text, bool spanish);
void tl_phone_prompt(struct tl_incoming_call *c, enum tl_sentence sentence);

/* balance.c.  tl_phone_may_name: something is owed, and a machine may speak of it. */
bool tl_phone_may_name(const struct tl_incoming_call *c, const struct tl_json *debt);
/* Nothing forbids a prompt to pay it, and no change to it waits. */
bool tl_phone_may_ask(const struct tl_json *debt);
/* The first debt for which payment may be suggested; or NULL. */
const struct tl_json *tl_phone_payable(const struct tl_incoming_call *c);
struct tl_id tl_phone_case(const struct tl_json *debt);
/* The same for each repeat of that act in this call.  It reveals nothing. */
const char *tl_phone_ref(char out[TL_PHONE_REF], const struct tl_incoming_call *c, const char *act);
/* Suggests no payment while staff have yet to read of a bankruptcy, death, lawyer or the like. */
void tl_phone_heed_replies(struct tl_incoming_call *c);
/* It records the call on those debts first. */
void tl_phone_tell_balance(struct tl_incoming_call *c);

/* promise.c.  Each says its part.  False: the call goes back to the menu. */
bool tl_phone_ask_day(struct tl_incoming_call *c);
bool tl_phone_read_back(struct tl_incoming_call *c);
void tl_phone_promise(struct tl_incoming_call *c);

/* requests.c */
void tl_phone_stop(struct tl_incoming_call *c, const char *number);
void tl_phone_send_link(struct tl_incoming_call *c);
void tl_phone_offer_disputes(struct tl_incoming_call *c);
/* Of the debts that the caller's key chooses, if any. */
void tl_phone_dispute(struct tl_incoming_call *c);
/* Gives staff what a confirmed caller wanted.  `name` tells the wishes of one call apart. */
void tl_phone_pass_on(struct tl_incoming_call *c, const char *name, const char *words);
/* The caller's own words become a reply, unless nothing tells who calls. */
void tl_phone_keep_words(struct tl_incoming_call *c, const char *words);
void tl_phone_ask_for_person(struct tl_incoming_call *c);

#endif
