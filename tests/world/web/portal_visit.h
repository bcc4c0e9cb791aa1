/* portal_visit.h -- what a debtor does on the portal, by reading its pages in English.
 *
 * Nothing here fails the test because a page refuses or lacks something.  Texts live until
 * forget(), so a visit does too.  `number` is a whole invoice or account number.  A consumer's
 * page shows only its end, and the first debt that fits is taken.  Amounts are US cents.  For the
 * test's thread. */
#ifndef TL_WORLD_PORTAL_VISIT_H
#define TL_WORLD_PORTAL_VISIT_H

#include "browser.h"

#define PORTAL_DEBTS_MAX        64
#define PORTAL_INSTALLMENTS_MAX 128

enum portal_result { PORTAL_NOT_OFFERED, PORTAL_REFUSED, PORTAL_ACCEPTED };

/* The portal asks for one of these.  NULL: the person does not know it. */
struct portal_facts {
    const char *birth_date; /* YYYY-MM-DD */
    const char *zip;
    const char *number; /* of a debt in the message */
};

struct portal_debt {
    const char *number; /* "INV-7", or "1234" of "account ending in 1234"; "" for a bare credit */
    bool number_is_end;
    const char *creditor;
    const char *status; /* its tags, such as "Paid in full" or "Disputed, On a plan"; or "" */
    int64_t owed_minor;
    int64_t credit_minor; /* offered for refund */
    int64_t offer_minor;  /* "One payment of ... settles this debt"; 0: none */
    bool asks_payment;    /* its page has "Make a payment" */
    const char *url;
    const char *text; /* of its page */
};

struct portal_visit {
    struct browser browser;
    const char *text;      /* of the account page */
    const char *last_text; /* of the page on which the last call ended, such as a refusal */
    int64_t total_minor;
    int64_t unapplied_credit_minor;
    struct portal_debt debt[PORTAL_DEBTS_MAX];
    int debts;
};

/* What the page promised before the debtor agreed. */
struct portal_terms {
    struct {
        char date[11]; /* YYYY-MM-DD */
        int64_t amount_minor;
    } installment[PORTAL_INSTALLMENTS_MAX];
    int installments;
};

/* The first sign-in link in a message, or one made from a letter's code; NULL: it has none. */
const char *portal_link_in(const char *message);

/* Opens the link, answers the question, and reads the account page and each debt's page.
 * NOT_OFFERED: the link is dead or the portal is down. */
enum portal_result portal_open(struct portal_visit *visit, const char *link,
                               struct portal_facts facts);
/* Pays by card, and delivers the webhooks.  An amount of 0 takes what the page suggests first: the
 * next installment, the offer, or else the balance.  A NULL number pays all debts in full. ACCEPTED
 * means that the processor took the money, and its log has the charge. */
enum portal_result portal_pay(struct portal_visit *visit, const char *number, int64_t amount_minor,
                              int cardholder);
/* Agrees to the menu's plan number `choice`, modulo their count, starting in a week if it may. */
enum portal_result portal_agree_plan(struct portal_visit *visit, const char *number,
                                     unsigned choice, struct portal_terms *terms);
/* The same for one plan for several debts.  NOT_OFFERED: it would not cover `debts` of them. */
enum portal_result portal_agree_joint_plan(struct portal_visit *visit, int debts, unsigned choice,
                                           struct portal_terms *terms);
/* Saves a card for the debt's plan or settlement.  This and the next two go straight to the debt's
 * page of automatic payments, as from a bookmark. */
enum portal_result portal_start_autopay(struct portal_visit *visit, const char *number,
                                        int cardholder);
/* Authorizes debits from the account.  *first_is_left: the page said that the first payment is due
 * before the bank can check the account, so the debtor must send it. */
enum portal_result portal_authorize_debits(struct portal_visit *visit, const char *number,
                                           const char *account, bool *first_is_left);
/* Revokes the card or the bank debits. */
enum portal_result portal_stop_autopay(struct portal_visit *visit, const char *number);
#endif
