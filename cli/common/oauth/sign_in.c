/* Begins a sign-in, and trades its code for the first tokens. */
#include "parts.h"

#include "base/mem.h"
#include "base/today.h"

#include "tl/base64.h"
#include "tl/file.h"
#include "tl/hash.h"

#include <unistd.h>

const char *tl_oauth_word(char out[TL_OAUTH_WORD_TEXT], const struct tl_hash *bytes)
{
    struct tl_buf text = tl_buf(out, TL_OAUTH_WORD_TEXT);

    tl_base64_write(&text, tl_bytes(bytes->b, sizeof bytes->b));
    out[text.len - 1u] = '\0';
    for (char *at = out; (at = strpbrk(at, "+/")) != NULL;)
        *at = *at == '+' ? '-' : '_';
    return out;
}

static const char *random_word(char out[TL_OAUTH_WORD_TEXT])
{
    struct tl_hash random;

    tl_random(random.b, sizeof random.b);
    return tl_oauth_word(out, &random);
}

enum tl_status tl_oauth_begin(const struct tl_oauth_app *app, const char *redirect_uri,
                              struct tl_why *why)
{
    char word[TL_OAUTH_WORD_TEXT];
    enum tl_status status;
    struct tl_json *pending = TL_OBJECT(TL_STR("verifier", random_word(word)));

    TL_SET(pending, TL_STR("state", random_word(word)), TL_STR("redirect_uri", redirect_uri),
           TL_INT("until_s", tl_now_s() + TL_OAUTH_PENDING_S));
    status = tl_oauth_save(app, TL_OAUTH_PENDING, pending, why);
    tl_json_free(pending);
    return status;
}

static enum tl_status pending_load(const struct tl_oauth_app *app, struct tl_json **out,
                                   struct tl_why *why)
{
    const enum tl_status status = tl_oauth_load(app, TL_OAUTH_PENDING, out, why);

    if (status == TL_OK && tl_json_get_int(*out, "until_s") < tl_now_s())
        return tl_why_set(why, TL_ERR_REFUSED, "the link has expired or was used; start again");
    return status;
}

static const char *challenge_of(char out[TL_OAUTH_WORD_TEXT], const struct tl_json *pending)
{
    struct tl_hash hash;

    tl_hash_plain(&hash, tl_bytes_str(tl_json_get_str(pending, "verifier")));
    return tl_oauth_word(out, &hash);
}

char *tl_oauth_link_of(const struct tl_oauth_app *app, const struct tl_json *pending)
{
    char challenge[TL_OAUTH_WORD_TEXT];
    const struct tl_query_pair pairs[] = {
        {"response_type", "code"},
        {"client_id", app->client_id},
        {"redirect_uri", tl_json_get_str(pending, "redirect_uri")},
        {"scope", app->scope},
        {"state", tl_json_get_str(pending, "state")},
        {"code_challenge", challenge_of(challenge, pending)},
        {"code_challenge_method", "S256"},
        {"login_hint", app->account}};
    const char *more = app->more != NULL ? app->more : "";
    TL_TEXT(start, "%s%c%s", app->authorize_url,
            strchr(app->authorize_url, '?') != NULL ? '&' : '?', more);

    return tl_query_write(start, pairs, TL_COUNT(pairs));
}

char *tl_oauth_link(const struct tl_oauth_app *app)
{
    struct tl_json *pending = NULL;
    char *link = pending_load(app, &pending, NULL) == TL_OK ? tl_oauth_link_of(app, pending) : NULL;

    tl_json_free(pending);
    return link;
}

static enum tl_status code_read(const char *address, const struct tl_json *pending, char **code,
                                struct tl_why *why)
{
    char *state = tl_query_value(address, "state");
    char *error = tl_query_value(address, "error");
    enum tl_status status = TL_OK;

    *code = tl_query_value(address, "code");
    if (*code == NULL && error == NULL)
        status = tl_why_set(why, TL_ERR_USAGE,
                            "the address has no code; copy all of it from the browser's address "
                            "bar after you have signed in");
    else if (state == NULL || !tl_json_has_str(pending, "state", state))
        status = tl_why_set(why, TL_ERR_USAGE,
                            "the address has the wrong state: it is cut off, or belongs to another "
                            "sign-in; use the newest link");
    else if (error != NULL)
        status = tl_why_set(why, TL_ERR_DENIED,
                            "access was not granted (%s); your administrator may have to consent",
                            tl_oauth_error_name(error));
    tl_mem_free_secret(state);
    tl_mem_free_secret(error);
    return status;
}

enum tl_status tl_oauth_redeem(const struct tl_oauth_app *app, const struct tl_json *pending,
                               const char *address, struct tl_json *tokens, struct tl_why *why)
{
    char *code = NULL;
    enum tl_status status = code_read(address, pending, &code, why);
    const struct tl_query_pair pairs[] = {
        {"grant_type", "authorization_code"},
        {"code", code},
        {"redirect_uri", tl_json_get_str(pending, "redirect_uri")},
        {"code_verifier", tl_json_get_str(pending, "verifier")}};

    if (status == TL_OK)
        status = tl_oauth_grant(app, pairs, TL_COUNT(pairs), tokens, why);
    if (status == TL_ERR_REFUSED)
        status = tl_why_wrap(why, status, "the code was refused or is too old, so start again");
    tl_mem_free_secret(code);
    return status;
}

static enum tl_status redeem(const struct tl_oauth_app *app, const struct tl_json *pending,
                             const char *address, struct tl_why *why)
{
    struct tl_json *tokens = tl_json_object();
    enum tl_status status = tl_oauth_redeem(app, pending, address, tokens, why);

    if (status == TL_OK && tl_json_get(tokens, "refresh") == NULL)
        status = tl_why_set(why, TL_ERR_DENIED,
                            "the server gave no refresh token; allow offline access in the scope");
    if (status == TL_OK)
        status = tl_oauth_save(app, TL_OAUTH_TOKENS, tokens, why);
    tl_json_free(tokens);
    return status == TL_OK ? tl_oauth_save(app, TL_OAUTH_PENDING, NULL, why) : status;
}

enum tl_status tl_oauth_finish(const struct tl_oauth_app *app, const char *address,
                               struct tl_why *why)
{
    struct tl_json *pending = NULL;
    int lock;
    enum tl_status status = tl_oauth_lock(app, &lock, why);

    if (status != TL_OK)
        return status;
    status = pending_load(app, &pending, why);
    if (status == TL_OK)
        status = redeem(app, pending, address, why);
    tl_json_free(pending);
    (void)close(lock);
    return status;
}
