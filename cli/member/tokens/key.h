/* key.h -- the signing key behind a token. */
#ifndef TL_TOKENS_KEY_H
#define TL_TOKENS_KEY_H

#include "tl/tokens.h"

/* A server that is broken into must not be able to change the ledger's members or rules.  And the
 * node shows a key that may audit every member's cases, whatever its token says. */
#define TL_RIGHTS_TOO_STRONG (TL_RIGHT_GOVERN | TL_RIGHT_KEYS | TL_RIGHT_POLICY | TL_RIGHT_AUDIT)

struct tl_token_signer {
    struct tl_keyfile key; /* the caller wipes it */
    char path[TL_PATH_MAX];
    unsigned rights; /* TL_MAY_ bits */
};
/* Chooses and fails as tl_token_key does. */
TL_MUST_USE enum tl_status tl_token_signer_find(struct tl_workspace *ws,
                                                struct tl_token_signer *out, struct tl_why *why);
void tl_token_prove(struct tl_hash *proof, const struct tl_token *token,
                    const struct tl_keyfile *key);
/* Puts the active tokens that the holder of `from` made behind the key `to`.  A repeat changes
 * nothing. */
TL_MUST_USE enum tl_status tl_tokens_move(struct tl_workspace *ws, const struct tl_keyfile *from,
                                          const struct tl_keyfile *to, struct tl_why *why);

#endif
