/* private.h -- what only the files of outreach/debtor share. */
#ifndef TL_OUTREACH_DEBTOR_PRIVATE_H
#define TL_OUTREACH_DEBTOR_PRIVATE_H

#include "links.h"

/* debtor_link.ends_s of a link whose address is no longer its recipient's. */
#define TL_LINK_READDRESSED (-1)

/* ---- known.c ----
 * The facts by which the portal knows a debtor, as aliases.
 *
 * An agency loses a debt's personal data when the debt is paid, which is when the debtor comes for
 * the receipt.  So each sign-in leaves these aliases in the member's records, until an erasure.
 * Failures stay in records->db, where no status is returned. */

struct tl_known_identity {
    struct tl_alias name;
    struct tl_alias born;
    struct tl_alias postcode;
};

struct tl_known_identity tl_known_of(const struct tl_records *records,
                                     const struct tl_work_person *person);
/* False: that debtor has not signed in with that debt. */
bool tl_known_kept(struct tl_records *records, const struct tl_id *id, uint8_t debtor,
                   struct tl_known_identity *out);
/* For each of the visitor's debts, in the caller's transaction. */
void tl_known_keep(struct tl_records *records, const struct tl_debtor_visitor *who,
                   const struct tl_known_identity *known);

/* Adds to an object the numbers that answer TL_QUESTION_NUMBER: those of the debts that the link's
 * message named.  Each further one would help a guesser, so only a business can also give that of
 * another open invoice, or its customer number. */
TL_MUST_USE enum tl_status tl_known_numbers(struct tl_workspace *ws,
                                            const struct tl_debtor_link *link,
                                            struct tl_json *numbers, struct tl_why *why);
void tl_known_add_number(struct tl_json *numbers, struct tl_records *records,
                         const struct tl_id *id);
/* `fact` is the answer to the link's question. */
bool tl_known_answers(struct tl_records *records, const struct tl_debtor_link *link,
                      const struct tl_known_identity *known, const struct tl_json *numbers,
                      const char *fact);

/* ---- holder.c ----
 * Whether a link or session still leads to a debt of the one whom it was sent to.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */

/* Makes `case_id` a debt that still has the link's recipient and address, and gives the facts that
 * its debtor must know.  It reads the vault.  TL_ERR_EXPIRED: the address is no longer theirs, so a
 * new link may help.  TL_ERR_NOT_FOUND: the member has no such debt or data now. */
TL_MUST_USE enum tl_status tl_link_follow(struct tl_workspace *ws, struct tl_debtor_link *link,
                                          struct tl_known_identity *known, struct tl_why *why);

/* A number that changes with whatever tl_link_follow and tl_debtor_find would see anew.  It does
 * not read the vault. */
TL_MUST_USE enum tl_status tl_link_stamp(struct tl_workspace *ws, const struct tl_debtor_link *link,
                                         const struct tl_debtor_visitor *who, int64_t *out,
                                         struct tl_why *why);

/* ---- sessions.c ----
 * Wrong answers and sessions, for every way of signing in.
 *
 * Each works in the caller's transaction.  Failures stay in records->db. */

/* These count for the link's debt, debtor and way.  tl_tries_add is true if a pause begins. */
bool tl_tries_add(struct tl_records *records, const struct tl_debtor_link *link);
bool tl_tries_are_paused(struct tl_records *records, const struct tl_debtor_link *link);
void tl_tries_clear(struct tl_records *records, const struct tl_debtor_link *link);

/* What let a visitor in, as tl_link_follow left it, and its tl_link_stamp. */
struct tl_admission {
    struct tl_debtor_link link;
    int64_t stamp;
    bool gave_address; /* that replaced the link's, so the visitor stays until the session ends */
};
/* Outside a transaction, it finds the visitor's debts and the stamp. */
TL_MUST_USE enum tl_status tl_debtor_admit(struct tl_workspace *ws, struct tl_admission *by,
                                           struct tl_debtor_visitor *who, struct tl_why *why);
/* A session that exists stays as it is. */
void tl_debtor_session_put(struct tl_records *records, const struct tl_admission *by,
                           const struct tl_debtor_visitor *who, const char *session);

#endif
