/* tl/erasure.h -- has every holder destroy a person's data, and attests that the member has.
 *
 * Amounts and dates stay on the ledger.  tl/workspace.h has the rules for errors, ownership and
 * threads. */
#ifndef TL_ERASURE_H
#define TL_ERASURE_H

#include "tl/actions.h"
#include "tl/entry.h"

/* tl_erase asks for the erasure of one case, or of each case of a customer who has no open one.
 * The contract judges each by its holds and its policy.  TL_ERR_REFUSED: it ordered none.  If it
 * ordered only some, there is a warning, and the result says why the others are kept. */
extern const struct tl_shape tl_erase_shape;
TL_MUST_USE enum tl_status tl_erase(struct tl_workspace *ws, const struct tl_target *target,
                                    enum tl_erasure_ground ground, struct tl_sink *sink,
                                    struct tl_why *why);

/* Adds the earliest day and the person's rights to the contract's refusal in `why`.  Gives
 * TL_ERR_REFUSED. */
enum tl_status tl_erasure_refuse(struct tl_workspace *ws, const struct tl_id *id,
                                 struct tl_why *why);

/* These add the rows of their shapes to the caller's array.  `only` is optional. */

/* The erasures that some holder has not attested, or the state of one case. */
extern const struct tl_shape tl_erasures_shape;
TL_MUST_USE enum tl_status tl_erasures(struct tl_workspace *ws, const struct tl_id *only,
                                       struct tl_json *rows, struct tl_why *why);
/* It first removes the people from the records and every reporting database.  It fails with the
 * field "unreachable" if one of those is out of reach, unless `give_up`. */
extern const struct tl_shape tl_erasures_attest_shape;
TL_MUST_USE enum tl_status tl_erasures_attest(struct tl_workspace *ws, const struct tl_id *only,
                                              bool give_up, struct tl_json *rows,
                                              struct tl_why *why);

/* An agency's attestation waits, with a warning, while it must keep the file (tl/closed_files.h).
 * tl_erasures_complete makes those whose time has come, and removes expired files.  Call it daily.
 */
TL_MUST_USE enum tl_status tl_erasures_complete(struct tl_workspace *ws, bool give_up,
                                                struct tl_json *rows, struct tl_why *why);

#endif
