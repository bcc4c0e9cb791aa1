/* phone.h -- answers a call that comes in, one entry or utterance at a time (ADR 124).
 *
 * It knows no provider.  The caller carries each answer's `next` to the following turn, where
 * nobody else can change it, and has checked that a turn comes from the provider.  A turn that is
 * repeated records nothing twice.  tl/workspace.h has the rules for errors, ownership and threads.
 */
#ifndef TL_PHONE_H
#define TL_PHONE_H

#include "tl/json.h"
#include "tl/workspace.h"

/* What the caller was last asked. */
enum tl_phone_step {
    TL_PHONE_START,
    TL_PHONE_WELCOME,
    TL_PHONE_BIRTH_DATE,
    TL_PHONE_POSTCODE,
    TL_PHONE_NUMBER,
    TL_PHONE_STOP, /* the number to stop, if it is withheld */
    TL_PHONE_TRANSFER,
    /* These need the second fact. */
    TL_PHONE_MENU,
    TL_PHONE_LINK,
    TL_PHONE_DAY,
    TL_PHONE_PROMISE,
    TL_PHONE_DISPUTE,
    TL_PHONE_STEPS
};

struct tl_phone_place {
    enum tl_phone_step step;
    bool spanish;
    bool silent; /* the last turn had no keys */
    uint32_t turn;
    int32_t day; /* of a promise that was read back */
    int64_t amount_minor;
};

/* The member's phone line. */
struct tl_phone_line {
    const char *name;
    bool transfers; /* to staff */
    bool texts;     /* the sender can text a link */
    bool speech;    /* callers may speak */
};

struct tl_phone_turn {
    const char *call;   /* the provider's id for the whole call */
    const char *from;   /* as the provider has it; it may be no number */
    bool forged;        /* the carrier says that the call is not from there */
    const char *keys;   /* may be empty */
    const char *speech; /* as transcribed; may be empty */
    bool answered;      /* by staff, after a transfer */
    struct tl_phone_place place;
};

struct tl_phone_answer {
    struct tl_json *said;   /* sentences that no key may cut short, such as disclosures */
    struct tl_json *prompt; /* then these, each with `text` and `spanish` */
    enum { TL_PHONE_LISTENS, TL_PHONE_TRANSFERS, TL_PHONE_HANGS_UP } then;
    uint32_t keys_max; /* always too few for a card number */
    bool hears;        /* speech too; never for the second fact */
    struct tl_phone_place next;
};

/* There is an answer after a failure too, which then tells the caller.  Free it in either case. */
TL_MUST_USE enum tl_status tl_phone_answer(struct tl_workspace *ws,
                                           const struct tl_phone_line *line,
                                           const struct tl_phone_turn *turn,
                                           struct tl_phone_answer *out, struct tl_why *why);
void tl_phone_answer_fini(struct tl_phone_answer *answer);

#endif
