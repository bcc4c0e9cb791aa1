/* Looks up a request's bearer token. */
#include "request.h"

#include "call/say.h"

#include <strings.h>

#define SECRET_TEXT 128u

static bool read_secret(const char *header, char secret[SECRET_TEXT])
{
    static const char scheme[] = "Bearer ";

    if (header == NULL || strncasecmp(header, scheme, strlen(scheme)) != 0)
        return false;
    header += strlen(scheme) + strspn(header + strlen(scheme), " ");
    (void)tl_fits(secret, SECRET_TEXT, "%.*s", (int)strcspn(header, " \t\r"), header);
    return true;
}

bool tl_api_token_is_valid(struct tl_api_request *r)
{
    char secret[SECRET_TEXT];
    struct tl_why why = {0};
    enum tl_status status;

    if (!read_secret(r->ask->header(r->ask, "Authorization"), secret))
        return tl_api_refuse(r, TL_PROBLEM_UNAUTHORIZED,
                             "send the header Authorization: Bearer TOKEN");
    status = tl_desk_token(r->api->desk, secret, &r->token, &why);
    tl_wipe(secret, sizeof secret);
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_REVOKED || status == TL_ERR_EXPIRED)
        return tl_api_refuse(r, TL_PROBLEM_UNAUTHORIZED, "%s", why.text);
    if (status != TL_OK) { /* the cause names files, and this client has not shown who it is */
        tl_warning("cannot check a token: %s", why.text);
        return tl_api_refuse(r, TL_PROBLEM_UNAVAILABLE, "the server cannot check tokens now");
    }
    return true;
}
