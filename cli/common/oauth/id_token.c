/* The adapter to cjose: checks an ID token's signature, and then its claims. */
#include "openid.h"

#include "base/mem.h"

#include <cjose/cjose.h>

#define CLOCKS_DIFFER_S 120
#define SUBJECT_MAX     255u

/* The token names its own algorithm, so "none" and those with a shared secret must not count. */
static const char *key_type_of(const char *algorithm)
{
    if (algorithm != NULL && (strcmp(algorithm, "RS256") == 0 || strcmp(algorithm, "PS256") == 0))
        return "RSA";
    return algorithm != NULL && strcmp(algorithm, "ES256") == 0 ? "EC" : NULL;
}

static bool is_signed_by(cjose_jws_t *jws, const struct tl_json *key)
{
    cjose_header_t *header = cjose_jws_get_protected(jws);
    const char *type = key_type_of(cjose_header_get(header, CJOSE_HDR_ALG, NULL));
    const char *id = cjose_header_get(header, CJOSE_HDR_KID, NULL);
    cjose_jwk_t *jwk;
    char *text;
    bool valid;

    if (type == NULL || !tl_json_has_str(key, "kty", type) || tl_json_has_str(key, "use", "enc") ||
        (id != NULL && !tl_json_has_str(key, "kid", id)))
        return false;
    text = tl_json_dump(key);
    jwk = cjose_jwk_import(text, strlen(text), NULL);
    valid = jwk != NULL && cjose_jws_verify(jws, jwk, NULL);
    if (jwk != NULL)
        (void)cjose_jwk_release(jwk);
    tl_mem_free(text);
    return valid;
}

/* NULL: no key of the set has signed it.  A failed check can spoil cjose's object, so each key gets
 * a new one. */
static struct tl_json *signed_claims(const char *token, const struct tl_json *set)
{
    struct tl_json *claims = NULL;

    TL_EACH_ITEM (key, tl_json_get(set, "keys")) {
        cjose_jws_t *jws = claims == NULL ? cjose_jws_import(token, strlen(token), NULL) : NULL;
        uint8_t *text = NULL;
        size_t len = 0;

        if (jws == NULL)
            continue;
        if (is_signed_by(jws, key) && cjose_jws_get_plaintext(jws, &text, &len, NULL))
            claims = tl_json_try(tl_bytes(text, len));
        cjose_jws_release(jws);
    }
    return claims;
}

/* We trust no other audience, so a list may have only us. */
static bool is_for(const struct tl_json *claims, const char *client_id)
{
    const struct tl_json *audience = tl_json_get(claims, "aud");
    const char *one = tl_json_chars(tl_json_is_array(audience) && tl_json_count(audience) == 1
                                        ? tl_json_at(audience, 0)
                                        : audience);

    return one != NULL && strcmp(one, client_id) == 0 &&
           (tl_json_get(claims, "azp") == NULL || tl_json_has_str(claims, "azp", client_id));
}

static const char *fault_of(const struct tl_json *claims, const struct tl_id_token_terms *terms)
{
    const char *subject = tl_json_get_str(claims, "sub");

    if (claims == NULL)
        return "is not signed by the provider";
    if (!tl_json_has_str(claims, "iss", terms->issuer))
        return "is of another issuer";
    if (!is_for(claims, terms->client_id))
        return "is for another application";
    if (!tl_json_has_str(claims, "nonce", terms->nonce))
        return "is of another sign-in";
    if (tl_json_get_int(claims, "exp") < terms->now_s - CLOCKS_DIFFER_S ||
        tl_json_get_int(claims, "nbf") > terms->now_s + CLOCKS_DIFFER_S ||
        tl_json_get_int_or(claims, "iat", INT64_MAX) > terms->now_s + CLOCKS_DIFFER_S)
        return "is not valid now; check this machine's clock";
    return subject[0] == '\0' || strlen(subject) > SUBJECT_MAX ? "names nobody" : NULL;
}

enum tl_status tl_id_token_check(const char *token, const struct tl_id_token_terms *terms,
                                 struct tl_json **claims, struct tl_why *why)
{
    struct tl_json *found = signed_claims(token, terms->keys);
    const char *fault = fault_of(found, terms);

    *claims = fault == NULL ? found : NULL;
    if (fault == NULL)
        return TL_OK;
    tl_json_free(found);
    return tl_why_set(why, TL_ERR_DENIED, "the ID token %s", fault);
}
