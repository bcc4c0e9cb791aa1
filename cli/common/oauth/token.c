/* Gives out the access token, and renews it. */
#include "parts.h"

#include "base/mem.h"
#include "base/today.h"

#include <unistd.h>

#define MARGIN_S 300

bool tl_oauth_is_signed_in(const struct tl_oauth_app *app)
{
    struct tl_json *tokens = NULL;
    const bool signed_in = tl_oauth_load(app, TL_OAUTH_TOKENS, &tokens, NULL) == TL_OK &&
                           tokens != NULL && !tl_json_get_bool(tokens, "ended");

    tl_json_free(tokens);
    return signed_in;
}

int64_t tl_oauth_ends_s(const struct tl_oauth_app *app)
{
    struct tl_json *tokens = NULL;
    const int64_t ends_s = tl_oauth_load(app, TL_OAUTH_TOKENS, &tokens, NULL) == TL_OK
                               ? tl_json_get_int(tokens, "ends_s")
                               : 0;

    tl_json_free(tokens);
    return ends_s;
}

static bool is_usable(const struct tl_json *tokens, const char *refused)
{
    return !tl_json_get_bool(tokens, "ended") &&
           tl_json_get_int(tokens, "expires_s") >= tl_now_s() + MARGIN_S &&
           (refused == NULL || !tl_json_has_str(tokens, "access", refused));
}

/* A refresh token that was called invalid stays, and is tried again: an administrator may take back
 * the rule that ended it. */
static enum tl_status renew(const struct tl_oauth_app *app, struct tl_json *tokens,
                            struct tl_why *why)
{
    const struct tl_query_pair pairs[] = {{"grant_type", "refresh_token"},
                                          {"refresh_token", tl_json_get_str(tokens, "refresh")}};
    const enum tl_status status = tl_oauth_grant(app, pairs, 2, tokens, why);
    enum tl_status saved;

    if (status != TL_OK && (status != TL_ERR_REFUSED || tl_json_get_bool(tokens, "ended")))
        return status;
    tl_json_set_bool(tokens, "ended", status != TL_OK);
    saved = tl_oauth_save(app, TL_OAUTH_TOKENS, tokens, status == TL_OK ? why : NULL);
    return status == TL_OK ? saved : status;
}

/* It reads under the lock, so a process that waited finds what the one before it stored. */
enum tl_status tl_oauth_token(const struct tl_oauth_app *app, const char *refused, char **out,
                              struct tl_why *why)
{
    struct tl_json *tokens = NULL;
    int lock;
    enum tl_status status = tl_oauth_lock(app, &lock, why);

    if (status != TL_OK)
        return status;
    status = tl_oauth_load(app, TL_OAUTH_TOKENS, &tokens, why);
    if (status == TL_OK && tokens == NULL)
        status = tl_why_set(why, TL_ERR_REFUSED, "nobody has signed in");
    if (status == TL_OK && !is_usable(tokens, refused))
        status = renew(app, tokens, why);
    if (status == TL_OK) {
        const char *access = tl_json_get_str(tokens, "access");

        *out = tl_mem_copy(access, strlen(access));
    }
    tl_json_free(tokens);
    (void)close(lock);
    return status;
}
