/* openid.h -- learns who a person is from an OpenID Connect provider: the code flow with PKCE.
 *
 * It stores nothing.  A sign-in's state, nonce and verifier all follow from one random `seed`,
 * which the browser keeps meanwhile.  Any thread.  Failures are as in oauth.h. */
#ifndef TL_OAUTH_OPENID_H
#define TL_OAUTH_OPENID_H

#include "tl/json.h"
#include "tl/why.h"

struct tl_openid_provider {
    const char *issuer;
    const char *client_id;
    const char *secret_file;
    const char *ca_file; /* optional */
};

struct tl_openid_sign_in {
    const struct tl_openid_provider *provider;
    const char *redirect_uri;
    const char *seed;
};
/* Where to send the browser.  tl_mem_free *link. */
TL_MUST_USE enum tl_status tl_openid_link(const struct tl_openid_sign_in *sign_in, char **link,
                                          struct tl_why *why);
/* Takes the address that the browser came back to.  The caller frees *claims, whose "sub" is the
 * person.  TL_ERR_DENIED: the answer proves nobody. */
TL_MUST_USE enum tl_status tl_openid_finish(const struct tl_openid_sign_in *sign_in,
                                            const char *address, struct tl_json **claims,
                                            struct tl_why *why);

/* id_token.c, the adapter to cjose.  Pure. */
struct tl_id_token_terms {
    const char *issuer;
    const char *client_id;
    const char *nonce;
    const struct tl_json *keys; /* the provider's JWK set */
    int64_t now_s;
};
/* OpenID Connect Core, 3.1.3.7.  The caller frees *claims.  TL_ERR_DENIED says which check failed.
 */
TL_MUST_USE enum tl_status tl_id_token_check(const char *token,
                                             const struct tl_id_token_terms *terms,
                                             struct tl_json **claims, struct tl_why *why);

#endif
