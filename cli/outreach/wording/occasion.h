/* occasion.h -- which message is being written, and the list of templates. */
#ifndef TL_WORDING_OCCASION_H
#define TL_WORDING_OCCASION_H

#include "compose.h"
#include "medium.h"
#include "online.h"

enum tl_language { TL_ENGLISH, TL_SPANISH, TL_LANGUAGES };

/* One template in each language. */
enum tl_form {
    TL_FORM_PREDUE,
    TL_FORM_REMINDER_1,
    TL_FORM_REMINDER_2,
    TL_FORM_REMINDER_3,
    TL_FORM_DEMAND,
    TL_FORM_OFFER,
    TL_FORM_VALIDATION,
    TL_FORM_LEGAL,
    TL_FORM_CORRECTION,
    TL_FORM_NOTICE,
    TL_FORM_DEBIT,
    TL_FORM_PLAN,
    TL_FORM_TEXT_PLAN,
    TL_FORM_FAILED,
    TL_FORM_TEXT_FAILED,
    TL_FORM_TEXT_PREDUE,
    TL_FORM_TEXT_REMINDER,
    TL_FORM_PLEDGE,
    TL_FORM_TEXT_PLEDGE,
    TL_FORM_CALL_BUSINESS,
    TL_FORM_CALL_CONSUMER,
    TL_FORM_OWN,
    TL_FORM_OWN_STATEMENT,
    TL_FORM_THANKS,
    TL_FORM_PAY_LINK,
    TL_FORM_TEXT_PAY_LINK,
    TL_FORM_VERIFICATION,
    TL_FORM_VALIDATION_COPY,
    TL_FORM_AGREEMENT,
    TL_FORM_AUTHORIZATION,
    TL_FORM_PAID,
    TL_FORM_CHARGE,
    TL_FORM_DISPUTE,
    TL_FORM_NEGATIVE,
    TL_FORM_PUSH,
    TL_FORM_STATEMENT,
    TL_FORM_COLLECTOR_SUBJECT,
    TL_FORMS
};

struct tl_form_kind {
    const char *file;   /* without folder and ending */
    const char *step;   /* NULL: it is a part of other messages */
    const char *amount; /* the name of the amount that it must state; optional */
    unsigned media;     /* 1 << enum tl_medium */
    int level;          /* 0: any */
    bool deadline;      /* it must state pay_by */
    bool alone;         /* it is about one debt, and its email has no statement */
    bool discreet;      /* anybody may see or hear it, so it gets no facts of the debt */
};
extern const struct tl_form_kind tl_forms[TL_FORMS];
extern const char *const tl_language_codes[TL_LANGUAGES];

struct tl_occasion {
    const struct tl_json *facts;
    const struct tl_sender *sender;
    struct tl_opt_out_ways ways;
    struct tl_portal_ways portal;
    enum tl_form form;
    enum tl_medium medium;
    enum tl_language language;
    int level;
    bool consumer;
    bool third_party;
    bool collector;
};

/* tl_occasion_read fills the rest from `facts` and `sender`.  It fails as tl_compose does. */
TL_MUST_USE enum tl_status tl_occasion_read(struct tl_occasion *o, struct tl_why *why);
/* TL_ERR_USAGE: the sender lacks what this message must state. */
TL_MUST_USE enum tl_status tl_occasion_check_sender(const struct tl_occasion *o,
                                                    struct tl_why *why);

/* A call cannot have the link.  An attachment, thanks, a payoff and staff's own words do without
 * it. */
bool tl_occasion_has_link(const struct tl_occasion *o);
/* Where the recipient of an email opts out, or NULL. */
const char *tl_occasion_stop_url(const struct tl_occasion *o);

/* A text that is there and not empty, or NULL. */
const char *tl_fact_text(const struct tl_json *object, const char *key);

#endif
