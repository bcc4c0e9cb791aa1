/* Sends single IMAP requests. */
#include "mail_curl.h"

#include <stdio.h>

#define TOO_LARGE 100 /* CURLE_TOO_LARGE, since libcurl 8.6 */

static size_t on_data(char *data, size_t size, size_t count, void *host)
{
    struct tl_buf *out = host;

    tl_buf_put(out, data, size * count);
    return out->full ? 0 : size * count;
}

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
        TL_CURL_SET(WRITEFUNCTION, on_data) && TL_CURL_SET(WRITEDATA, out))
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
                                                    : tl_curl.easy_strerror(result));
}

enum tl_status tl_imap_command(struct tl_mail_client *client, const char *command,
                               struct tl_buf *out, struct tl_why *why)
{
    return perform(client, client->url, command, out, why);
}

enum tl_status tl_imap_fetch(struct tl_mail_client *client, uint32_t uid, struct tl_buf *out,
                             struct tl_why *why)
{
    char url[1024];
    const int len = snprintf(url, sizeof url, "%s/;UID=%u/;PARTIAL=0.%zu", client->url, uid,
                             out->cap - out->len);

    if (len < 0 || (size_t)len >= sizeof url)
        return tl_why_set(why, TL_ERR_LIMIT, "the address of the mailbox is too long");
    return perform(client, url, NULL, out, why);
}
