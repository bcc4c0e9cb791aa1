/* parts.h -- what the files of the OAuth client share.  Trees are the caller's to free. */
#ifndef TL_OAUTH_PARTS_H
#define TL_OAUTH_PARTS_H

#include "oauth.h"
#include "query.h"

#include "tl/hash.h"
#include "tl/json.h"

/* store.c.  A file is named by what follows the app's `store`. */
#define TL_OAUTH_TOKENS  ""
#define TL_OAUTH_PENDING ".pending"
/* *out is NULL if the file is missing, damaged or another client's. */
TL_MUST_USE enum tl_status tl_oauth_load(const struct tl_oauth_app *app, const char *file,
                                         struct tl_json **out, struct tl_why *why);
/* In one durable step.  NULL removes the file. */
TL_MUST_USE enum tl_status tl_oauth_save(const struct tl_oauth_app *app, const char *file,
                                         struct tl_json *content, struct tl_why *why);
/* It waits for its turn.  Closing *fd ends that. */
TL_MUST_USE enum tl_status tl_oauth_lock(const struct tl_oauth_app *app, int *fd,
                                         struct tl_why *why);

/* sign_in.c.  `pending` has "state", "verifier" and "redirect_uri". */
#define TL_OAUTH_WORD_TEXT 45u
/* 32 bytes as base64url without padding. */
const char *tl_oauth_word(char out[TL_OAUTH_WORD_TEXT], const struct tl_hash *bytes);
char *tl_oauth_link_of(const struct tl_oauth_app *app, const struct tl_json *pending);
/* Trades the code in the browser's address for `tokens`. */
TL_MUST_USE enum tl_status tl_oauth_redeem(const struct tl_oauth_app *app,
                                           const struct tl_json *pending, const char *address,
                                           struct tl_json *tokens, struct tl_why *why);

/* grant.c.  tl_oauth_grant asks the token server, and sets `access`, `expires_s` and any new
 * `refresh` in `tokens`.  After a failure, they are as they were. */
TL_MUST_USE enum tl_status tl_oauth_grant(const struct tl_oauth_app *app,
                                          const struct tl_query_pair *pairs, size_t count,
                                          struct tl_json *tokens, struct tl_why *why);
/* The error's name if a standard has it, else a general one.  Static. */
const char *tl_oauth_error_name(const char *error);

#endif
