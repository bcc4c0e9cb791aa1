/* Sends single IMAP requests. */
#include "mail_curl.h"

#include "base/mem.h"

#define TOO_LARGE 100 /* CURLE_TOO_LARGE, since libcurl 8.6 */

static enum tl_status status_of(CURLcode result)
{
    if (result == CURLE_LOGIN_DENIED || result == CURLE_REMOTE_ACCESS_DENIED)
        return TL_ERR_DENIED;
    if (result == CURLE_QUOTE_ERROR || result == CURLE_REMOTE_FILE_NOT_FOUND ||
        result == CURLE_WEIRD_SERVER_REPLY)
        return TL_ERR_ENCODING;
    if (result == CURLE_WRITE_ERROR || (int)result == TOO_LARGE)
        return TL_ERR_LIMIT;
    return result == CURLE_OPERATION_TIMEDOUT ? TL_ERR_TIMEOUT : TL_ERR_UNREACHABLE;
}

static enum tl_status perform(struct tl_mail_client *client, const char *url, const char *command,
                              struct tl_buf *out, struct tl_why *why)
{
    CURL *handle = tl_mail_client_open(client);
    CURLcode result = CURLE_NOT_BUILT_IN;
    enum tl_status status;

    if (handle != NULL && TL_CURL_SET(URL, url) && TL_CURL_SET(CUSTOMREQUEST, command) &&
        TL_CURL_SET(WRITEFUNCTION, tl_curl_fill) && TL_CURL_SET(WRITEDATA, out))
        do
            result = tl_mail_client_perform(client);
        while (tl_mail_client_retries(client, result));
    if (result == CURLE_OK)
        return TL_OK;
    tl_mail_client_close(client);
    status = status_of(result);
    if (tl_mail_client_refusal(client, result) != NULL)
        return tl_why_set(why, status, "%s", tl_mail_client_refusal(client, result));
    return tl_why_set(why, status, "%s",
                      status == TL_ERR_DENIED       ? "the server refused the login or the folder"
                      : result == CURLE_QUOTE_ERROR ? "the server refused a command"
                                                    : tl_curl_cause(result));
}

/* Adds a text as %XX, which libcurl decodes. */
static void add_encoded(const char **to, const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++)
        tl_text_add(to, "%%%02X", *at);
}

enum tl_status tl_imap_command(struct tl_mail_client *client, const char *folder,
                               const char *command, struct tl_buf *out, struct tl_why *why)
{
    TL_TEXT(url, "%s%s", client->url, folder != NULL ? "/" : "");
    TL_EMPTY_TEXT(request);

    add_encoded(&url, folder != NULL ? folder : "");
    add_encoded(&request, command);
    return perform(client, url, request, out, why);
}

enum tl_status tl_imap_fetch(struct tl_mail_client *client, const char *folder, uint32_t uid,
                             struct tl_buf *out, struct tl_why *why)
{
    TL_TEXT(url, "%s%s", client->url, folder != NULL ? "/" : "");

    add_encoded(&url, folder != NULL ? folder : "");
    tl_text_add(&url, "/;UID=%u/;PARTIAL=0.%zu", uid, out->cap - out->len);
    return perform(client, url, NULL, out, why);
}
