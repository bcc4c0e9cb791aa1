/* links.h -- the links of tl/debtor.h, for a caller that has the records open.
 *
 * Failures stay in records->db, where no status is returned. */
#ifndef TL_DEBTOR_LINKS_H
#define TL_DEBTOR_LINKS_H

#include "people/person.h"
#include "records/address_token.h"
#include "records/messages.h"

#include "tl/debtor.h"

/* The best question that the person's data can answer. */
enum tl_debtor_question tl_debtor_question_of(const struct tl_work_person *person);
/* A secret opens nothing until tl_debtor_link_put has stored it, in the caller's transaction.  Even
 * without that it can stop messages to `to`, which may be NULL. */
void tl_debtor_secret_new(char secret[TL_DEBTOR_SECRET_TEXT], struct tl_records *records,
                          const struct tl_addressed *to);
void tl_debtor_link_put(struct tl_records *records, const struct tl_debtor_link *link,
                        const char *secret);
/* If the links of that debtor and channel are paused, tl_debtor_link_replace ends them and the
 * pause, so that only a new one works.  The wrong answers still count toward the next pause. */
void tl_debtor_link_replace(struct tl_records *records, const struct tl_debtor_link *link);
/* The id of the message that had the secret, or "".  The tables may be missing or outdated. */
void tl_debtor_link_message(struct tl_records *records, const char *secret,
                            char out[TL_MESSAGE_ID_TEXT]);
/* Its days begin anew. */
void tl_debtor_link_renew(struct tl_records *records, const char *secret);
/* False: no message had that secret, which may be as it was typed. */
bool tl_debtor_link_get(struct tl_records *records, const char *secret, struct tl_debtor_link *out);

/* Reads the vault.  TL_ERR_NOT_FOUND: the member does not have that person's data now.  Wipe *out.
 */
TL_MUST_USE enum tl_status tl_debtor_person(struct tl_workspace *ws, const struct tl_id *id,
                                            uint8_t debtor, struct tl_work_person *out,
                                            struct tl_why *why);

#endif
