/* Finds a provider's endpoints, and trades a code for the person's identity. */
#include "openid.h"

#include "parts.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/url.h"
#include "http/http_client.h"

#define ANSWER_MAX (256u << 10)
#define TIMEOUT_MS 10000u

static enum tl_status fetch(const struct tl_openid_provider *provider, const char *url,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_http_response response = {.body = tl_buf(tl_mem_new(ANSWER_MAX, 1), ANSWER_MAX)};
    enum tl_status status = tl_http_send(
        &(struct tl_http_request){
            .url = url, .get = true, .ca_file = provider->ca_file, .timeout_ms = TIMEOUT_MS},
        &response, why);

    *out =
        status == TL_OK && response.code == 200 ? tl_json_try(tl_buf_bytes(&response.body)) : NULL;
    if (status == TL_OK && !tl_json_is_object(*out))
        status = tl_why_set(why, TL_ERR_UNREACHABLE,
                            "the provider answered %u without its description; check 'issuer'",
                            response.code);
    tl_mem_free(response.body.ptr);
    return status;
}

/* OpenID Connect Discovery, section 4.  The caller frees *out, also after a failure. */
static enum tl_status discover(const struct tl_openid_provider *provider, struct tl_json **out,
                               struct tl_why *why)
{
    static const char *const endpoints[] = {"authorization_endpoint", "token_endpoint", "jwks_uri"};
    enum tl_status status;
    TL_TEXT(url, "%s%s.well-known/openid-configuration", provider->issuer,
            tl_ends_with(provider->issuer, "/") ? "" : "/");

    status = fetch(provider, url, out, why);
    if (status == TL_OK && !tl_json_has_str(*out, "issuer", provider->issuer))
        return tl_why_set(why, TL_ERR_USAGE,
                          "the provider states another issuer; copy 'issuer' exactly from %s",
                          TL_BRIEF(200, url));
    for (size_t i = 0; status == TL_OK && i < TL_COUNT(endpoints); i++)
        if (!tl_url_is_safe(tl_json_get_str(*out, endpoints[i])))
            status =
                tl_why_set(why, TL_ERR_USAGE, "the provider has no %s with https://", endpoints[i]);
    return status;
}

static const char *derive(char out[TL_OAUTH_WORD_TEXT], const struct tl_openid_sign_in *sign_in,
                          const char *purpose)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/openid/v1");
    tl_hasher_put(&hasher, tl_bytes(purpose, strlen(purpose) + 1u));
    tl_hasher_put(&hasher, tl_bytes_str(sign_in->seed));
    tl_hasher_done(&hasher, &hash);
    return tl_oauth_word(out, &hash);
}

/* The caller frees what oauth.h would have stored. */
static struct tl_json *pending_of(const struct tl_openid_sign_in *sign_in)
{
    char verifier[TL_OAUTH_WORD_TEXT];
    char state[TL_OAUTH_WORD_TEXT];

    return TL_OBJECT(TL_STR("verifier", derive(verifier, sign_in, "verifier")),
                     TL_STR("state", derive(state, sign_in, "state")),
                     TL_STR("redirect_uri", sign_in->redirect_uri));
}

static struct tl_oauth_app app_of(const struct tl_openid_provider *provider,
                                  const struct tl_json *found)
{
    return (struct tl_oauth_app){.authorize_url = tl_json_get_str(found, "authorization_endpoint"),
                                 .token_url = tl_json_get_str(found, "token_endpoint"),
                                 .client_id = provider->client_id,
                                 .secret_file = provider->secret_file,
                                 .scope = "openid email profile",
                                 .ca_file = provider->ca_file,
                                 .identifies = true};
}

enum tl_status tl_openid_link(const struct tl_openid_sign_in *sign_in, char **link,
                              struct tl_why *why)
{
    struct tl_json *pending = pending_of(sign_in);
    struct tl_json *found;
    const enum tl_status status = discover(sign_in->provider, &found, why);
    struct tl_oauth_app app = app_of(sign_in->provider, found);
    char nonce[TL_OAUTH_WORD_TEXT];
    TL_TEXT(more, "nonce=%s", derive(nonce, sign_in, "nonce"));

    app.more = more;
    *link = status == TL_OK ? tl_oauth_link_of(&app, pending) : NULL;
    tl_json_free(pending);
    tl_json_free(found);
    return status;
}

/* A provider takes a client's secret as HTTP Basic unless it says otherwise (OpenID Connect Core,
 * section 9).  One that takes both ways may hold each client to the one in its registration, which
 * we cannot see.  So a refusal of the client, which leaves the code unused, leads to the form. */
static enum tl_status redeem(const struct tl_openid_provider *provider, const struct tl_json *found,
                             const struct tl_json *pending, const char *address,
                             struct tl_json *tokens, struct tl_why *why)
{
    const struct tl_json *ways = tl_json_get(found, "token_endpoint_auth_methods_supported");
    struct tl_oauth_app app = app_of(provider, found);
    bool takes_form = ways == NULL;
    enum tl_status status;

    app.basic = ways == NULL;
    TL_EACH_ITEM (way, ways) {
        const char *name = tl_json_chars(way);

        app.basic |= name != NULL && strcmp(name, "client_secret_basic") == 0;
        takes_form |= name != NULL && strcmp(name, "client_secret_post") == 0;
    }
    status = tl_oauth_redeem(&app, pending, address, tokens, why);
    if (status != TL_ERR_DENIED || !app.basic || !takes_form)
        return status;
    *why = (struct tl_why){0};
    app.basic = false;
    return tl_oauth_redeem(&app, pending, address, tokens, why);
}

enum tl_status tl_openid_finish(const struct tl_openid_sign_in *sign_in, const char *address,
                                struct tl_json **claims, struct tl_why *why)
{
    const struct tl_openid_provider *provider = sign_in->provider;
    struct tl_json *pending = pending_of(sign_in);
    struct tl_json *tokens = tl_json_object();
    struct tl_json *keys = NULL;
    struct tl_json *found;
    enum tl_status status = discover(provider, &found, why);
    char nonce[TL_OAUTH_WORD_TEXT];

    *claims = NULL;
    if (status == TL_OK)
        status = redeem(provider, found, pending, address, tokens, why);
    if (status == TL_OK)
        status = fetch(provider, tl_json_get_str(found, "jwks_uri"), &keys, why);
    if (status == TL_OK)
        status = tl_id_token_check(
            tl_json_get_str(tokens, "id"),
            &(struct tl_id_token_terms){provider->issuer, provider->client_id,
                                        derive(nonce, sign_in, "nonce"), keys, tl_now_s()},
            claims, why);
    tl_json_free(keys);
    tl_json_free(found);
    tl_json_free(tokens);
    tl_json_free(pending);
    return status;
}
