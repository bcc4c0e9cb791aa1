/* tl/debtor.h -- a debtor on the portal: how they get in, what they may see, and what they did.
 *
 * ADR 66 has the reasons.  Links, sessions and deeds are in the member's records.  Secrets are
 * stored only as keyed hashes.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_DEBTOR_H
#define TL_DEBTOR_H

#include "tl/json.h"
#include "tl/messages.h"

/* ---- who ---- */

#define TL_DEBTOR_DEBTS_MAX 200u

/* It has a name, so wipe it. */
struct tl_debtor_visitor {
    struct tl_id case_id;             /* the debt that the message was about */
    uint8_t debtor;                   /* of that debt; joint debtors count from 1 */
    char message[TL_MESSAGE_ID_TEXT]; /* that led here; empty: none */
    char name[200];
    char greeted[204]; /* that name or the contact's, as a person would write it */
    char language[3];  /* en, es, or empty */
    char area[9];      /* of the address, such as US-CA; empty: not known */
    /* The debts that may be shown together, beginning with `case_id`. */
    struct tl_id debt[TL_DEBTOR_DEBTS_MAX];
    /* Not 0: by the vault, the debt in that place may have opened with another amount than the
     * ledger's. */
    uint8_t opening_doubted[TL_DEBTOR_DEBTS_MAX];
    uint32_t debts;
    bool has_more; /* the customer has open debts beyond the limit */
};

/* tl_debtor_find fills in the rest from `case_id`, `debtor` and `message`.  A debt is listed only
 * if it has the first one's recipient, or its payer and the message's address.  The vault logs a
 * read of each with the purpose "portal".  TL_ERR_NOT_FOUND: the member does not have that person's
 * data now, and the debtor never signed in while it did.  If the debtor did, the name is empty.  An
 * erased debt is left out, and if it is `case_id`, the next debt takes its place. */
TL_MUST_USE enum tl_status tl_debtor_find(struct tl_workspace *ws, struct tl_debtor_visitor *who,
                                          struct tl_why *why);

/* ---- what they see ---- */

/* tl_debtor_debts gives the caller an array with an object for each debt.  It does not read the
 * vault.  A key without a value is absent; amounts are minor units, and dates YYYY-MM-DD.
 *
 *   case, number, creditor, currency (its ISO 4217 number), consumer
 *   own            the member is the creditor, and `creditor` is only its name or id
 *   collector      Regulation F applies
 *   state_words    what the state of the debtor requires on the pages: {en, es}
 *   state          open, paid, settled, closed, or moved: another member collects it, and the
 *                  object has nothing below this line
 *   cleared        its state is paid, but only by the books, so it may have been voided
 *   being_checked  the books disagree about it, or their change to it waits or cannot be read
 *   owed_minor, owed_on, opened_on, due_on, accrues (interest is being added)
 *   figures        past_due_minor, not_due_minor and disputed_minor after the payer's credit, as
 *                  every page and message has them (workspace/payer_figures.h)
 *   growth         bits of enum tl_growth; with fees_grow, or interest_grows by the policy
 *   past_due_minor only of a loan with installments to come; it can be 0
 *   covered_minor  what the payer's credit, on any of its cases, covers of `owed_minor`
 *   credit_minor   what the member owes the debtor on it
 *   refundable_minor     of that, what is certain, and not needed for the payer's other debts
 *   credit_only    it never was a debt: a credit memo, or money for no invoice
 *   itemized_on, itemized_minor + interest_minor + fees_minor + raised_minor - paid_minor -
 *                  credits_minor = owed_minor - credit_minor.  Payments are net of refunds.
 *                  These are absent if a paid debt has left the member, and the date also if the
 *                  balance of no reference date is known.
 *   itemized_later those sums start after the debt was made
 *   opening_doubted   the ledger's first amount may be a later balance
 *   may_prompt     it is open, and payments and offers may be suggested
 *   quiet          if it is open and they may not, why: bankruptcy, death, identity_theft,
 *                  attorney, cease, dispute, time_barred or hold
 *   time_barred    it is open and too old to sue on, whatever `quiet` says
 *   payable_minor  what the debtor may pay: the balance, or unprompted its undisputed part
 *   disputed       a dispute is open, even if the debt is paid
 *   disputed_minor, undisputed_minor   if the dispute is about a part of the balance
 *   paused         for hardship, or by staff
 *   deal           plan or settlement, while one runs
 *   autopay        card or bank, for the payments that are due from autopay_from on; or lapsed,
 *                  if it takes nothing until it is authorized again
 *   agreed_minor, agreed_by   its total and last day, if `quiet` is time_barred
 *   ended          plan or settlement, if none runs and the last one was broken
 *   dispute_by     the last day of the validation period, until it is over
 *   disclosure     what the state requires to be said of a time-barred debt */
TL_MUST_USE enum tl_status tl_debtor_debts(struct tl_workspace *ws,
                                           const struct tl_debtor_visitor *who,
                                           struct tl_json **out, struct tl_why *why);
/* What a promise without an amount is for: that debt's balance, or a loan's missed installments. */
int64_t tl_debtor_debt_promisable(const struct tl_json *debt);
/* tl_debtor_postings gives the caller an array of {date, kind, amount_minor, balance_minor}, oldest
 * first, for one of those debts.  The last balance is owed_minor less credit_minor.  A doubted
 * first amount has the kind "opening" and no date. */
TL_MUST_USE enum tl_status tl_debtor_postings(struct tl_workspace *ws, const struct tl_json *debt,
                                              struct tl_json **out, struct tl_why *why);

/* ---- getting in ----
 *
 * A message has one secret.  It ends the links /l/SECRET and /stop/SECRET, and is the code that a
 * letter prints.  It can be typed in any letter case, with or without hyphens and blanks. */

#define TL_DEBTOR_SECRET_TEXT 17u
#define TL_DEBTOR_CODE_TEXT   20u
#define TL_DEBTOR_LINK_DAYS   60
#define TL_DEBTOR_TRIES       5
#define TL_DEBTOR_PAUSE_S     3600 /* after that many wrong answers; it doubles each time */
#define TL_DEBTOR_IDLE_S      1800
#define TL_DEBTOR_SESSION_S   (12 * 3600)
#define TL_DEBTOR_SESSION     49u

/* The second fact.  The code of a letter to the same debtor also serves for an email or text.  The
 * numbers are stored. */
enum tl_debtor_question {
    TL_QUESTION_UNKNOWN,
    TL_QUESTION_BIRTH_DATE,
    TL_QUESTION_POSTCODE,
    TL_QUESTION_NUMBER /* the account number */
};

struct tl_debtor_link {
    struct tl_id case_id;
    uint8_t debtor;
    char message[TL_MESSAGE_ID_TEXT]; /* empty: staff made it */
    enum tl_way way;
    enum tl_debtor_question question;
    char language[3]; /* of the message; empty: not known */
    /* Set by tl_debtor_link_find. */
    char id[33];
    char recipient[33]; /* these two are keyed hashes; a migrated link has no recipient */
    char address[33];
    bool expired;           /* it can still opt out */
    bool readdressed;       /* it expired because its address is no longer the recipient's */
    int64_t paused_until_s; /* 0: it takes answers */
};
/* tl_debtor_link_new stores a link, and reads the vault for its recipient and question. */
TL_MUST_USE enum tl_status tl_debtor_link_new(struct tl_workspace *ws,
                                              const struct tl_debtor_link *link,
                                              char secret[TL_DEBTOR_SECRET_TEXT],
                                              struct tl_why *why);
/* It changes nothing, and needs no node.  TL_ERR_NOT_FOUND: no message had that secret. */
TL_MUST_USE enum tl_status tl_debtor_link_find(struct tl_workspace *ws, const char *secret,
                                               struct tl_debtor_link *out, struct tl_why *why);
/* tl_debtor_code writes a secret as people read it: 7K2M-9X4Q-BCDF-GHJK. */
void tl_debtor_code(char out[TL_DEBTOR_CODE_TEXT], const char *secret);
/* tl_debtor_secret reads a typed one.  False: it has the wrong length or characters. */
TL_MUST_USE bool tl_debtor_secret(char out[TL_DEBTOR_SECRET_TEXT], const char *typed);

struct tl_debtor_answer {
    const char *secret;
    const char *fact; /* a birth date is YYYY-MM-DD; or NULL */
    const char *code; /* of a letter; or NULL */
};
/* TL_ERR_DENIED: the answer is wrong.  TL_ERR_LIMIT: the link is paused.  TL_ERR_EXPIRED: it is too
 * old, its address or debts are no longer its recipient's, or the member no longer has the person's
 * data.  An outage costs no try. */
TL_MUST_USE enum tl_status tl_debtor_sign_in(struct tl_workspace *ws,
                                             const struct tl_debtor_answer *answer,
                                             char session[TL_DEBTOR_SESSION], struct tl_why *why);
/* It needs no node.  TL_ERR_NOT_FOUND: the session has ended. */
TL_MUST_USE enum tl_status tl_debtor_session(struct tl_workspace *ws, const char *session,
                                             struct tl_debtor_visitor *out, struct tl_why *why);
/* Before anything is shown, this takes from the visitor the debts that now have another recipient.
 * TL_ERR_EXPIRED: the session has ended, as its link would. */
TL_MUST_USE enum tl_status tl_debtor_session_check(struct tl_workspace *ws, const char *session,
                                                   struct tl_debtor_visitor *who,
                                                   struct tl_why *why);
/* A new address ends the sessions that a link to the old one began.  This keeps the session that
 * gave it.  `kind` is that of the deed; one that gives no such address changes nothing. */
TL_MUST_USE enum tl_status tl_debtor_session_gave(struct tl_workspace *ws, const char *session,
                                                  const char *kind, struct tl_why *why);
TL_MUST_USE enum tl_status tl_debtor_sign_out(struct tl_workspace *ws, const char *session,
                                              struct tl_why *why);

/* For staff: ends the debt's pauses, and makes a link.  With `revoke`, the sessions for all of the
 * customer's debts end, and earlier links can then only opt out.  One record, with the code, its
 * question and its last day. */
struct tl_debtor_invite_request {
    struct tl_case_name case_name;
    uint32_t debtor;
    const char *url; /* of the portal; optional */
    bool revoke;
};
TL_MUST_USE enum tl_status tl_debtor_invite(struct tl_workspace *ws,
                                            const struct tl_debtor_invite_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* ---- what they did ---- */

#define TL_DEED_ID_TEXT 33u
struct tl_deed {
    const char *kind; /* a word, such as payment or dispute; sign_in is taken */
    const char *ref;  /* a repeat of kind and reference has no effect, and gets the same id */
    struct tl_id case_id;
    uint8_t debtor;
    const char *message;  /* that led to it; optional */
    int64_t amount_minor; /* optional */
    uint16_t currency;
    /* Entries with `ref` on that case get a receipt.  So does each object in this tree, such as an
     * operation's result, that has `original`, `leaf`, or `case` and `ref`.  Optional. */
    const struct tl_json *result;
    const struct tl_json *facts; /* for the confirmation; encrypted until erasure.  Optional */
};
TL_MUST_USE enum tl_status tl_debtor_did(struct tl_workspace *ws, const struct tl_deed *deed,
                                         char id[TL_DEED_ID_TEXT], struct tl_why *why);
/* tl_debtor_deeds gives the caller an array, newest first, of {id, kind, case, time_s,
 * amount_minor, currency, facts} on the visitor's debts.  With `id`, it is empty or has only that
 * one, with `records`, the numbers of its entries.  Sign-ins and a joint debtor's deeds are left
 * out. */
TL_MUST_USE enum tl_status tl_debtor_deeds(struct tl_workspace *ws,
                                           const struct tl_debtor_visitor *who, const char *id,
                                           struct tl_json **out, struct tl_why *why);

#endif
