/* private.h -- what only the files of payments/bank share. */
#ifndef TL_PAYMENTS_BANK_PRIVATE_H
#define TL_PAYMENTS_BANK_PRIVATE_H

#include "bank_session.h"
#include "items.h"

#include "workspace/known_payments.h"
#include "workspace/same_return.h"

#include "tl/bytes.h"

/* ---- money out ----
 * Finds what money that leaves the account takes back: a payment, or credit.
 *
 * A bank line is one sighting of a reversal or a refund (ADR 98).  Reversals are kept by share, so
 * that one payment can leave a deposit.  No I/O, and the rules of items.h apply. */

/* The most that a bank is taken to add to a return. */
#define TL_RETURN_FEE_MINOR 7500

enum tl_extent {
    TL_EXTENT_WHOLE,   /* all of a credit */
    TL_EXTENT_PAYMENT, /* one payment of a deposit */
    TL_EXTENT_SHARE,   /* one invoice's share of a payment */
    TL_EXTENT_SEVERAL  /* payments that came apart */
};

/* Money that a return can take back. */
struct tl_inflow {
    struct tl_bank_item *credit; /* NULL for several */
    struct tl_choice paid;       /* it has no shares if the credit was never posted */
    int64_t minor;               /* in the bank's currency */
    uint32_t currency;
    int32_t on;
    enum tl_extent extent;
};

/* ---- inflows.c ---- */

/* After tl_items_index, it reads the items' returns and divides their deposits. */
void tl_inflows_index(struct tl_bank_items *all);
/* Notes a credit that matching has just posted, or has left waiting. */
void tl_inflows_note(struct tl_bank_items *all, struct tl_bank_item *credit,
                     const struct tl_clues *clues);
/* What the session knows of a payment: it was reversed, has a reference, or is a debit of ours.
 * `by` is the line that reported the reversal, or NULL.  Texts must live as long as `all`. */
void tl_inflows_reversed(struct tl_bank_items *all, const struct tl_share *share, int32_t on,
                         const struct tl_bank_item *by);
void tl_inflows_reference(struct tl_bank_items *all, const struct tl_share *share,
                          const char *text);
void tl_inflows_debit(struct tl_bank_items *all, const struct tl_share *share, int32_t on);

/* False: it is no receipt, or another item stands for it. */
bool tl_inflow_of(struct tl_bank_item *credit, struct tl_inflow *out);
struct tl_inflow_query {
    uint32_t currency;
    int64_t least_minor;
    int64_t most_minor;
    int32_t from_on;
    int32_t to_on;
    void (*visit)(void *host, const struct tl_inflow *receipt);
    void *host;
};
/* Shows whole credits, and then their parts. */
void tl_inflows_each(const struct tl_bank_items *all, const struct tl_inflow_query *query);
/* The member's own debits, by day and party. */
const struct tl_inflow *tl_inflows_debits(struct tl_bank_items *all, size_t *count);
/* Adds the shares of `more`, which makes `to` several payments. */
void tl_inflow_join(struct tl_bank_items *all, struct tl_inflow *to, const struct tl_inflow *more);
bool tl_inflow_same(const struct tl_inflow *a, const struct tl_inflow *b);
bool tl_choices_overlap(const struct tl_choice *a, const struct tl_choice *b);
/* A route has given one of its payments this check number. */
bool tl_inflow_has_check(const struct tl_bank_items *all, const struct tl_inflow *receipt,
                         uint64_t check);
/* The bank itself has told of its return in another file, or it is a debit of ours. */
bool tl_inflow_is_awaited(const struct tl_bank_items *all, const struct tl_inflow *receipt);
/* A waiting credit of the last days that has the line's amount, or may hold it as a deposit,
 * other than the credits of `except`. */
const struct tl_bank_item *tl_inflows_holder(const struct tl_bank_items *all,
                                             const struct tl_bank_line *line,
                                             const struct tl_inflow *except, size_t count);

/* What is left of a receipt for one line of money out. */
enum tl_inflow_state {
    TL_INFLOW_STANDS,   /* no line of its kind has any of it */
    TL_INFLOW_CHIPPED,  /* such a line has taken a part */
    TL_INFLOW_REPORTED, /* it is reversed, and the line may be this route's report of that */
    TL_INFLOW_GONE
};
/* `reversed_on` may be NULL. */
enum tl_inflow_state tl_inflow_state(const struct tl_bank_items *all,
                                     const struct tl_inflow *receipt,
                                     const struct tl_bank_item *back, int32_t *reversed_on);
/* Makes `back` the return of what still stands of the receipt, or a report of its reversal. */
void tl_inflow_take(struct tl_bank_items *all, struct tl_bank_item *back,
                    const struct tl_inflow *receipt, const char *reason);
/* Its shares are refunds, and not reversed payments. */
bool tl_item_is_refund(const struct tl_bank_item *item);
/* The same, where the ledger had the refund before; such an item has this reason. */
bool tl_item_is_known_refund(const struct tl_bank_item *item);
/* A credit and its return that were both set aside wait again, if the payment has been recorded. */
void tl_inflows_reopen(struct tl_bank_items *all);

/* ---- return_search.c ---- */

enum tl_reversal_reason tl_bank_return_reason(const struct tl_bank_line *line);
/* Nothing in the line says that it takes money back. */
bool tl_item_may_be_spending(const struct tl_bank_item *item);

struct tl_return_fits {
    struct tl_inflow best[TL_RETURNS_BEST]; /* several: only a person can choose */
    size_t count;
    enum tl_sign sign;
    bool with_fee;  /* the line is more, and the file does not say why */
    uint64_t check; /* the line's check number, or 0 */
    /* Larger shares of deposits that may have the check among others (bundles.h). */
    struct tl_inflow bundle[TL_RETURNS_BEST];
    size_t bundles;
    bool bundle_named;    /* the line names their customer or invoice */
    bool bundle_less_fee; /* such a share fits if the line includes the bank's fee */
};
/* Receipts that are gathered for tl_same_return.  Zeroed at first. */
struct tl_returnables {
    struct tl_returnable *known;
    struct tl_inflow *receipt;
    size_t count;
    size_t cap[2];
    enum tl_sign sign; /* the strongest */
};
void tl_returnables_add(struct tl_returnables *list, const struct tl_bank_items *all,
                        const struct tl_bank_item *back, const struct tl_inflow *receipt,
                        enum tl_sign sign);
/* Sets `best`, `count` and `sign`, and frees the list. */
void tl_returnables_weigh(struct tl_returnables *list, const struct tl_return_report *report,
                          struct tl_return_fits *out);
void tl_return_search(struct tl_bank_items *all, const struct tl_bank_item *item,
                      const struct tl_clues *clues, struct tl_return_fits *out);

/* True: the credit has only the amount and number of a check that came back, and now pays what
 * that check paid. */
bool tl_redeposit_post(struct tl_bank_items *all, struct tl_bank_item *credit,
                       const struct tl_clues *clues);

/* ---- returns.c ---- */

/* Decides a waiting item of money out.  `ruled`: a standing rule has its words. */
void tl_money_out_match(struct tl_bank_items *all, struct tl_bank_item *item,
                        const struct tl_clues *clues, bool ruled);
/* Matching has set the item aside for want of a payment, and tries it again. */
bool tl_money_out_rests(const struct tl_bank_item *item);

/* ---- refunds.c ---- */

/* Notes one share of a refund on the ledger.  The shares of one refund come together. */
void tl_refunds_note(struct tl_bank_items *all, const struct tl_share *share, int32_t on);
/* Calls tl_inflows_index, and marks the refunds that an item has. */
void tl_money_out_index(struct tl_bank_items *all);
/* True: the item is a refund, and is decided.  Otherwise it may have got candidates. */
bool tl_refund_match(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_clues *clues, const struct tl_return_fits *fits);
/* A refund by check names nobody, so each credit of its amount is a candidate. */
void tl_refund_suggest_any(struct tl_bank_items *all, struct tl_bank_item *item);
bool tl_choice_is_refund(const struct tl_choice *candidate);
/* The same for one that posts nothing. */
bool tl_choice_is_known_refund(const struct tl_choice *candidate);
/* The date of a refund that the item posts.  A list shows only what is dated up to its own day. */
int32_t tl_refund_day(const struct tl_bank_item *item);
/* False: the candidate is out of date. */
bool tl_refund_take(struct tl_bank_items *all, struct tl_bank_item *item,
                    const struct tl_choice *candidate);

/* ---- tokens.c ----
 * A bank's text as runs of letters and runs of digits.  Pure.
 *
 * Letters are capitals without accents, since banks write "Müller" in three ways. */

#define TL_TOKENS_MAX   1500u
#define TL_TOKENS_BYTES 8192u
#define TL_TOKEN_KEY    160u

struct tl_memo_token {
    uint16_t at; /* in `folded` */
    uint16_t len;
    uint16_t from; /* characters of the text before it, and before its end */
    uint16_t to;
    uint8_t gap; /* other characters since the token before; 0: they touch */
    char mark;   /* the last of those, if it is ASCII */
    bool digits;
    bool ends_name; /* a legal form, such as LLC, followed it */
};

struct tl_tokens {
    char folded[TL_TOKENS_BYTES]; /* all tokens, with nothing between them */
    struct tl_memo_token token[TL_TOKENS_MAX];
    size_t count;
    size_t len;
    size_t read;
    bool cut; /* the text had more than fits */
};

void tl_tokens_read(struct tl_tokens *t, const char *text);
/* tl_tokens_add appends a text, apart from what is there. */
void tl_tokens_add(struct tl_tokens *t, const char *text);
/* tl_tokens_of_name drops what people leave out of a name: "the", legal forms, middle initials. */
void tl_tokens_of_name(struct tl_tokens *t);

/* `words` has a blank before and after each word. */
bool tl_token_is_among(const struct tl_tokens *t, size_t index, const char *words);
/* It is a word that banks put behind a name. */
bool tl_token_follows_names(const struct tl_tokens *t, size_t index);
/* Reads "1,078.00" or "AMT 78,50" at a token.  Gives the token after it, or `at` if none is there.
 */
size_t tl_tokens_amount(const struct tl_tokens *t, size_t at, int64_t *cents);
/* tl_tokens_key joins tokens [from, to) behind `prefix`, with a hyphen only between two runs of
 * digits.  False: too long. */
bool tl_tokens_key(char out[TL_TOKEN_KEY], const char *prefix, const struct tl_tokens *t,
                   size_t from, size_t to);
/* `part` stands in `whole`, from the start of a token to the end of one.  False if it is empty. */
bool tl_tokens_have(const struct tl_tokens *whole, const struct tl_tokens *part);

/* ---- clues.c, clue_keys.c ---- */

/* The most tokens of one number or name. */
#define TL_CLUE_WINDOW 8u

/* The tokens in which numbers are sought. */
void tl_clues_text(struct tl_tokens *t, const struct tl_bank_line *line);
/* The text that has the lines of a remittance; or an empty one. */
struct tl_bytes tl_clues_lines(const struct tl_bank_line *line);
/* The bank may have cut a name that has the tokens up to `last`. */
bool tl_clues_may_be_cut(const struct tl_tokens *t, size_t from, size_t last);
/* Whether the payer's name fills a bank's field, and so may be cut.  Then `key` begins every name
 * that it may stand for, and `name` is as the bank has it. */
bool tl_clues_full_field(char key[TL_TOKEN_KEY], const char **name,
                         const struct tl_bank_line *line);
/* tl_tokens_key.  False: the tokens are too many or too far apart for one number. */
bool tl_clues_number_key(char key[TL_TOKEN_KEY], const char *kind, const struct tl_tokens *t,
                         size_t from, size_t to);

/* With `cut`, every key that begins with `key` counts. */
struct tl_key_visitor {
    void (*visit)(void *host, const char *key, bool cut);
    void *host;
};
/* Shows all keys that tl_clues_find may look up.  Only a prefix has its true kind. */
void tl_clues_keys(const struct tl_bank_line *line, const struct tl_key_visitor *visitor);

/* ---- seen.c ----
 * The bank as a route: which known payments a credit is (ADR 97).  No I/O.
 *
 * It finds what a credit could be, asks tl_same_payment, and carries the answer out. */

/* A payment, a list's decrease or a payout.  It is the `host` of its copies. */
struct tl_seen_payment {
    struct tl_known_payment known;
    uint32_t party; /* or TL_NO_DEBT */
    uint32_t currency;
    struct tl_share *share; /* a decrease's has no name, and a payout has none */
    size_t shares;
    bool netted;                  /* of a payout: refunds or chargebacks may have lowered it */
    const char *words[2];         /* one of which the line of a payout has */
    size_t fall;                  /* of a decrease, its place on the debt */
    int64_t applied_minor;        /* and the part of it that was credit */
    struct tl_bank_item *foreign; /* that stands for it among the credits; or NULL */
    struct tl_bank_item *holder;  /* that has only linked it, and gives way to a person; or NULL */
    /* The first credit that waits over it, with a name and without; or NULL. */
    const struct tl_bank_item *asker[2];
};

struct tl_seen_key {
    uint32_t party; /* TL_NO_DEBT: any */
    int32_t on;
    int64_t minor; /* 0: any */
    struct tl_seen_payment *payment;
};

/* All of it is in the debts' pool. */
struct tl_seen_payments {
    struct tl_seen_payment *payment;
    size_t count;
    struct tl_seen_key *key; /* by party, amount and day */
    size_t keys;
    bool recorded;                     /* there is a payment or payout that a credit may be */
    struct tl_remittance_month *month; /* remittances.h */
    size_t months;
    /* Of the credit at hand. */
    struct tl_known_payment known[TL_KNOWN_MAX];
    size_t knowns;
    struct tl_payment_verdict verdict;
};

/* ---- seen_index.c ---- */

/* After tl_items_index.  It takes the lists' decreases from the debts, and has room for `payouts`.
 * `parts` may be NULL, and may be freed afterward. */
void tl_seen_fill(struct tl_bank_items *all, struct tl_paid_parts *parts, size_t payouts);
/* After the payouts have been added to `payment`. */
void tl_seen_index(struct tl_bank_items *all);
/* Adds to `known` what a party has around a line's day; TL_NO_DEBT: what anybody has. */
void tl_seen_gather(struct tl_bank_items *all, const struct tl_bank_line *line, uint32_t party,
                    int64_t minor);
/* What agencies have collected from anybody, as far back as a remittance reaches. */
void tl_seen_gather_collections(struct tl_bank_items *all, const struct tl_bank_line *line);
/* The payouts of the line's amount. */
void tl_seen_gather_payouts(struct tl_bank_items *all, const struct tl_bank_line *line);
/* The recorded payment with this share that the bank has yet to see, or else that has a
 * holder; or NULL. */
struct tl_seen_payment *tl_seen_find(const struct tl_bank_items *all,
                                     const struct tl_bank_line *line, const struct tl_share *share);

/* ---- seen.c ---- */

/* Ends the credit if it is certainly known, or else gives it those candidates.  True: it has ended,
 * or must wait.  With `named_only`, it ends only a credit that names its customer or a payout. */
bool tl_seen_check(struct tl_bank_items *all, struct tl_bank_item *item,
                   const struct tl_clues *clues, bool named_only);
/* After tl_seen_check was false and the credit still waits, adds the sums that are near. */
void tl_seen_hint(struct tl_bank_items *all, struct tl_bank_item *item);
/* It is unapplied in the books, and the debt was written off by as much, so it may move there. */
bool tl_seen_may_recover(const struct tl_bank_items *all, const struct tl_seen_payment *p,
                         uint32_t place);
/* The choice has a payment that is on the ledger. */
bool tl_seen_is_known(const struct tl_choice *choice);
/* Links those shares, and posts the others.  False: another entry has one of the payments. */
bool tl_seen_take(struct tl_bank_items *all, struct tl_bank_item *item, struct tl_choice choice);

/* ---- bundles.c ----
 * A share of a deposit that may be several checks (ADR 98).
 *
 * A deposit posts one payment on each invoice, however many checks paid it.  When one of them comes
 * back, that payment is divided in two, whose names have "-a" and "-b" more.  No I/O, and the rules
 * of items.h apply. */

/* The most equal checks of a customer that a deposit is taken to have, if only amounts tell. */
#define TL_BUNDLED_MOST 4

/* The credit's own record of a share that it has posted without knowing the payer; or NULL. */
const struct tl_share *tl_bundle_of(const struct tl_bank_items *all,
                                    const struct tl_bank_item *credit,
                                    const struct tl_share *share);
/* Intends to replace such a share by a part of `minor`, which it gives, and the rest, which follows
 * it.  NULL: the names would be too long, and nothing has changed. */
struct tl_share *tl_bundle_divide(struct tl_bank_items *all, struct tl_bank_item *credit,
                                  const struct tl_share *bundle, int64_t minor);
/* The payment is a part of a divided one. */
bool tl_bundle_is_part(const char *payment);
/* If the share is the first part of a divided payment, it gets that payment's name.  Repeated for
 * each share of a credit, this finds once each payment that was divided. */
bool tl_bundle_step_back(struct tl_bank_items *all, struct tl_share *share);

/* ---- decide.c ----
 * A person's decision about one entry (tl/bank.h).
 *
 * The first failure stays in `status`, and later calls do nothing. */

struct tl_bank_key {
    char id[TL_ITEM_ID + 1u];
    int32_t booked_on;
    uint32_t currency;
};

struct tl_bank_decision_session {
    struct tl_bank_session b;
    struct tl_why *why;
    enum tl_status status;
    struct tl_bank_key key;
    struct tl_bank_item *item; /* after tl_deciding_begin */
    bool retry_later;
};

/* Connects and finds the entry. */
void tl_deciding_open(struct tl_bank_decision_session *d, struct tl_workspace *ws,
                      const char *entry, struct tl_why *why);
/* The number of entries whose id begins so; `key` is one of them. */
size_t tl_deciding_find(struct tl_bank_decision_session *d, const char *entry,
                        struct tl_bank_key *key);
/* `waiting`: the entry must be in the inbox. */
void tl_deciding_begin(struct tl_bank_decision_session *d, bool waiting);
void tl_deciding_fail(struct tl_bank_decision_session *d, enum tl_status status, const char *field,
                      const char *format, ...) TL_PRINTF(4, 5);
/* Records the decision, reports it, tries the inbox again unless `retry_later`, and frees all. */
enum tl_status tl_deciding_end(struct tl_bank_decision_session *d, struct tl_sink *sink);

/* Fails with the question whether a list has shown the payment. */
void tl_deciding_ask_about_list(struct tl_bank_decision_session *d, int32_t list_on);

/* Whose payment a person names for a return: an entry's, or one on some debts. */
struct tl_bank_debtor {
    const char *name;
    const char *entry; /* or "" */
    const struct tl_id *id;
    size_t count;
    int64_t minor; /* 0: not stated */
};
/* assign_out.c: decides money out by a candidate, or else by the request's targets. */
void tl_deciding_take_back(struct tl_bank_decision_session *d,
                           const struct tl_bank_assign_request *request,
                           const struct tl_choice *candidate, const struct tl_bank_debtor *targets,
                           int64_t fee_minor);

/* ---- fees.c ----
 * A credit that is worth more to the debts than arrived, or is in another currency.
 * No I/O. */

/* A rate has up to this many decimals. */
#define TL_RATE_DECIMALS 9u

/* What `minor` of one currency is in another at a rate in units of 10^-TL_RATE_DECIMALS, rounded
 * half up.  0: it is nothing, or more than TL_AMOUNT_MAX.  Both currencies are known. */
int64_t tl_fee_convert(int64_t minor, uint32_t from, uint32_t to, int64_t rate);
/* minor * part / whole, rounded half up.  `whole` is above 0, and the others are not below. */
int64_t tl_fee_part(int64_t minor, int64_t part, int64_t whole);

/* The credit is a wire that leaves about a bank's fee open on the debts of `choice`. */
bool tl_fee_is_likely(const struct tl_bank_items *all, const struct tl_bank_item *item,
                      const struct tl_choice *choice);
/* Offers to pay the debts in full, if a named customer's waiting credit is short by so little. */
void tl_fee_offer(struct tl_bank_items *all, struct tl_bank_item *item);

/* ---- remittances.c ----
 * The credits that are an agency's money, which the ledger has already.
 */

/* After tl_seen_index.  It asks the node for the agencies' statements. */
TL_MUST_USE enum tl_status tl_remittances_load(struct tl_bank_session *b, struct tl_why *why);
/* The line has the name of an agency that has lately collected for the member. */
bool tl_remittances_name(const struct tl_bank_items *all, const struct tl_bank_item *item,
                         const struct tl_clues *clues);
/* True: the credit has the amount of a month's remittance, and must not post.  It is linked to that
 * month's collections, or has them as its candidate. */
bool tl_remittances_check(struct tl_bank_items *all, struct tl_bank_item *item,
                          const struct tl_clues *clues);

/* repeats.c: receipts that a bank reports again in a way that gives them no twin (ADR 47). */

/* Makes `item` wait, because it may be `known`. */
void tl_repeat_doubt(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_bank_item *known);
/* The items from `first_new` on are the new ones of one file.  Such a receipt waits if another
 * statement has its payer, amount and a reference within a few days.  For a receipt that the file
 * lacks although it has that day, the payer and the amount are enough. */
void tl_repeats_find(struct tl_bank_items *all, size_t first_new,
                     const struct tl_bank_item *const *lacking, size_t lacks);

/* encodings.c: the encodings of files that are not UTF-8, by their layouts. */

#define TL_BANK_LAYOUT_PUT                                                                         \
    "INSERT INTO bank_layout VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET words = "              \
    "excluded.words"
/* It keeps nothing if `encoding` is NULL. */
void tl_bank_encoding_keep(struct tl_db *db, const struct tl_bank_file *file, const char *encoding);
/* tl_bank_file_read, with the remembered encoding if the request names none.  `db` may be NULL. */
TL_MUST_USE enum tl_status tl_bank_encoded_read(struct tl_db *db, struct tl_bank_file *file,
                                                struct tl_bank_file_request request,
                                                struct tl_why *why);

/* run.c: one run over a bank's files (tl/bank.h). */

struct tl_bank_run {
    struct tl_bank_session b;
    const struct tl_bank_request *request;
    struct tl_bank_input *input;
    size_t inputs;
    char *layout; /* of lockbox files; or NULL */
    bool matched; /* false: a dry run without a node */
};

/* own_debits.c.  tl_bank_run_own_debits settles the waiting items that answer the member's own
 * debits.  It runs in the register's transaction, before matching, and also in a dry run. */
TL_MUST_USE enum tl_status tl_bank_run_own_debits(struct tl_bank_run *run, struct tl_why *why);

/* standings.c and transfers.c, in this order and before matching: what the files say of their rows'
 * statuses, and a processor's transfers to the bank. */
void tl_bank_run_standings(struct tl_bank_run *run);
void tl_bank_run_transfers(struct tl_bank_run *run);

/* proof.c: adds up each currency's credits, and sends the result.  TL_ERR_CORRUPT: what the files
 * state is not what became of their entries. */
TL_MUST_USE enum tl_status tl_bank_run_prove(const struct tl_bank_run *run, struct tl_why *why);
TL_MUST_USE enum tl_status tl_bank_run_show(const struct tl_bank_run *run, struct tl_sink *sink,
                                            struct tl_why *why);

/* ---- seen_assign.c ----
 * The recorded payments in a credit that a person assigns (ADR 97).
 *
 * Call these after tl_deciding_begin.  A failure stays in `d`.  `worth` is the entry's line in the
 * currency of the debts. */

/* The payments that a list with commas names, each as REFERENCE or NUMBER:REFERENCE.  The choice
 * has their currency. */
struct tl_choice tl_seen_named(struct tl_bank_decision_session *d, const char *names);
/* Moves to `known` those shares of `choice` that are recorded payments, and fails where one may be.
 * `invoices`: the person has named them, and not only their customers. */
void tl_seen_sort_out(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                      struct tl_choice *choice, struct tl_choice *known, bool invoices);
/* Ends the entry with both.  Without shares in `own`, what `known` has beyond it is a fee. */
void tl_seen_assign(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                    struct tl_choice known, struct tl_choice own,
                    const struct tl_bank_assign_request *request);

/* slips.c: a hint for a deposit that is off by one mistyped check.  No I/O; one thread. */

/* It changes only the reason of a waiting credit that names nobody. */
void tl_slip_hint(struct tl_bank_items *all, struct tl_bank_item *item,
                  const struct tl_clues *clues);

/* terms.c: what a credit is worth to the debts, by the fee and the rate that a person gives. */

struct tl_payout_terms {
    uint32_t currency;   /* of the debts */
    int64_t gross_minor; /* to be divided among them */
    int64_t fee_minor;   /* the part of it that never arrived */
};

/* The code of the currency in which a target's debts are looked for; NULL: the one that it owes. */
const char *tl_terms_currency(const struct tl_bank_decision_session *d,
                              const struct tl_bank_assign_request *request,
                              const struct tl_bank_target *target);
/* After tl_deciding_begin.  `stated_minor` is the sum of the targets' amounts if each has one, and
 * otherwise 0.  `owed_minor` is what they owe.  A failure stays in `d`. */
struct tl_payout_terms tl_terms_of(struct tl_bank_decision_session *d,
                                   const struct tl_bank_assign_request *request, uint32_t currency,
                                   int64_t stated_minor, int64_t owed_minor);
/* The fee that is given, or else the line's.  A failure stays in `d`. */
int64_t tl_terms_fee(struct tl_bank_decision_session *d, const struct tl_amount *fee);
/* The request has a fee, a rate or a currency. */
bool tl_terms_given(const struct tl_bank_assign_request *request);

#endif
