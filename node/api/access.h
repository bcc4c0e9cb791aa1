/* access.h -- who may ask what of this node, and about which case.
 *
 * Three questions, in this order, each with a refusal of its own:
 *
 *   1. May this key ask at all, and this?   genesis and entries say what a key may
 *                                           do and until when (tl_author_standing)
 *   2. May it ask about this case?          its member is a party to it now, or the
 *                                           key has the right AUDIT
 *   3. Personal data: is this node's member entitled, and the key one of its own?
 *
 * Parties to a case are its owner, whoever holds it, the agency it is offered to,
 * the buyer it is offered or sold to, and the bureaus once it was furnished.  After
 * a recall or return an agency is none; FEED, which is read in order, shows it what was written
 * while it was one (feed.c).  A former furnisher is one while it needs the case to correct its
 * tradeline (tl/tradeline.h).  A member that is no party gets only receipts of its own entries, and
 * the finding that one of them was about another member's case.
 *
 * Under rules 18 a bureau gets only a part of a case (tl/bureau_view.h).
 *
 * What of the ledger is not about a case concerns everybody (policies, calendar,
 * keys) and every key with READ may see it, or the two members it is between
 * (settled months, invoices, inventories): leaf_access.h has the table.  Whole blocks
 * are for keys with AUDIT.  The record of a case's personal data is also for who was
 * given them.
 *
 * Keys of a removed member may nothing, granted ones of a suspended one only read.
 *
 * Every reading of cases is logged, and every attempt that was refused by any of the
 * three (tl/access_log.h). */
#ifndef TL_NODE_ACCESS_H
#define TL_NODE_ACCESS_H

#include "tl/api.h"
#include "tl/case.h"
#include "tl/readable.h"

struct tl_node;

/* tl_access_admit answers the first question for a request; `questions` are those of a batch. */
enum tl_status tl_access_admit(struct tl_node *node, const struct tl_request *request,
                               struct tl_list questions, struct tl_author *author,
                               const char **why);
/* tl_access_own says whether a key may call a method here, by whose it is: `own`, one of
 * this node's member.  TL_ERR_DENIED: the vault's methods and STOP are for those only. */
enum tl_status tl_access_own(enum tl_method method, bool own, const char **why);
/* tl_access_author finds what a writing key may do now: TL_ERR_DENIED,
 * TL_ERR_REVOKED, TL_ERR_EXPIRED. */
enum tl_status tl_access_author(struct tl_node *node, const struct tl_pubkey *key,
                                struct tl_author *author);
/* tl_access_watching is the same for a key that asks: it may also be one that only watches. */
enum tl_status tl_access_watching(struct tl_node *node, const struct tl_pubkey *key,
                                  struct tl_author *author);
/* tl_access_ask answers the second and third before anything is read, and logs. */
enum tl_status tl_access_ask(struct tl_node *node, const struct tl_request *request,
                             const struct tl_author *author, const char **why);
/* tl_access_note logs a reading of a case, or of several (zero), or the attempt. */
void tl_access_note(struct tl_node *node, const struct tl_request *request,
                    const struct tl_author *author, const struct tl_id *id, enum tl_status st);

#endif
