/* Sends single IMAP requests. */
#include "mail_curl.h"

#include "base/mem.h"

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
                                                    : tl_curl_cause(result));
}

/* Gives the three texts in a row, the middle one as %XX, which libcurl decodes. */
static char *encoded(const char *before, const char *text, const char *after)
{
    const size_t cap = strlen(before) + 3u * strlen(text) + strlen(after) + 1u;
    char *out = tl_mem_new(cap, 1);
    size_t len = (size_t)snprintf(out, cap, "%s", before);

    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++)
        len += (size_t)snprintf(out + len, cap - len, "%%%02X", *at);
    TL_FORMAT_INTO(out + len, cap - len, "%s", after);
    return out;
}

static char *url_of(const struct tl_mail_client *client, const char *folder, const char *part)
{
    TL_TEXT(server, "%s%s", client->url, folder != NULL ? "/" : "");

    return encoded(server, folder != NULL ? folder : "", part);
}

enum tl_status tl_imap_command(struct tl_mail_client *client, const char *folder,
                               const char *command, struct tl_buf *out, struct tl_why *why)
{
    char *url = url_of(client, folder, "");
    char *request = encoded("", command, "");
    const enum tl_status status = perform(client, url, request, out, why);

    tl_mem_free(request);
    tl_mem_free(url);
    return status;
}

enum tl_status tl_imap_fetch(struct tl_mail_client *client, const char *folder, uint32_t uid,
                             struct tl_buf *out, struct tl_why *why)
{
    char part[64];
    char *url;
    enum tl_status status;

    TL_FORMAT(part, "/;UID=%u/;PARTIAL=0.%zu", uid, out->cap - out->len);
    url = url_of(client, folder, part);
    status = perform(client, url, NULL, out, why);
    tl_mem_free(url);
    return status;
}
