/* tl/tokens.h -- bearer tokens, with which a member's programs use the HTTP API (ADR 56).
 *
 * A token stands for one signing key and has some of its rights.  The member's records keep only
 * its hash, with a proof that the key's holder made it.  A restore of the records ends all tokens,
 * because the backup cannot know which were revoked after it.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_TOKENS_H
#define TL_TOKENS_H

#include "tl/keyfile.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* The numbers are stored.  TL_MAY_HEALTH needs a key that may read. */
enum { TL_MAY_READ = 1, TL_MAY_SUBMIT = 2, TL_MAY_VAULT = 4, TL_MAY_HEALTH = 8 };
/* By bit: read, submit, vault, health. */
extern const struct tl_names tl_token_right_words;

#define TL_TOKEN_SCOPE_TEXT 512u
#define TL_TOKENS_MAX       1000 /* that are not revoked */

/* tl_token_key gives the absolute path of the key that tokens use: the workspace's own, or else
 * author-serve.key beside it.  TL_ERR_DENIED with the field "api_key": each is unknown to the
 * ledger as a signing key, or may govern, grant keys, publish policies or audit.  If the node is
 * down, the genesis file decides. */
TL_MUST_USE enum tl_status tl_token_key(struct tl_workspace *ws, char path[TL_PATH_MAX],
                                        struct tl_why *why);

struct tl_token_request {
    const char *name;   /* a-z 0-9 - . _ */
    unsigned rights;    /* TL_MAY_ bits; 0: read */
    struct tl_day ends; /* the first day (UTC) on which it is refused */
    const char *only;   /* optional: operations and tags, with commas between them */
};
/* The result has the token itself, which is shown only this once.  TL_ERR_CONFLICT: the name is in
 * use.  TL_ERR_DENIED: the key lacks one of the rights. */
TL_MUST_USE enum tl_status tl_token_add(struct tl_workspace *ws,
                                        const struct tl_token_request *request,
                                        struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_token_list(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);
/* It takes effect with the next request.  A repeat changes nothing.  The result lists the tokens of
 * that name. */
TL_MUST_USE enum tl_status tl_token_revoke(struct tl_workspace *ws, const char *name,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_token_log_request {
    const char *name;    /* NULL: of all tokens */
    struct tl_day since; /* UTC */
};
/* A row for each request for personal data, oldest first. */
TL_MUST_USE enum tl_status tl_token_log(struct tl_workspace *ws,
                                        const struct tl_token_log_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* ---- for a server ---- */

struct tl_token {
    char name[TL_MEMBER_ID_MAX + 1];
    unsigned rights;
    char only[TL_TOKEN_SCOPE_TEXT]; /* empty: every operation that its rights allow */
    int64_t ends_s;                 /* Unix time; 0: never */
    struct tl_pubkey key;
    char key_path[TL_PATH_MAX];
    struct tl_hash hash;
    struct tl_hash proof;
};
/* TL_ERR_NOT_FOUND, TL_ERR_REVOKED, TL_ERR_EXPIRED: the token is not valid.  Believe *out only
 * after tl_token_is_of. */
TL_MUST_USE enum tl_status tl_token_find(struct tl_workspace *ws, const char *secret,
                                         struct tl_token *out, struct tl_why *why);
/* The holder of this key made the token, with this name, these rights, this scope and this end. */
TL_MUST_USE bool tl_token_is_of(const struct tl_token *token, const struct tl_keyfile *key);

/* Its scope has this operation, or this tag. */
bool tl_token_opens(const struct tl_token *token, const char *operation, const char *tag);

#endif
