/* Keeps the libcurl handle of a mail server. */
#include "mail_curl.h"

#include "base/mem.h"

#include "tl/file.h"

#include <sys/socket.h>

enum tl_status tl_mail_client_new(struct tl_mail_client **out, const struct tl_mail_server *server,
                                  struct tl_why *why)
{
    const enum tl_status status = tl_curl_load(why);

    if (status != TL_OK)
        return status;
    *out = tl_mem_new(1, sizeof **out);
    **out = (struct tl_mail_client){.url = tl_text_copy(server->url),
                                    .user = tl_text_copy(server->user),
                                    .password = tl_text_copy(server->password),
                                    .bearer = server->bearer,
                                    .ca_file = tl_text_copy(server->ca_file),
                                    .plain = server->plain && server->user == NULL,
                                    .timeout_s = (long)server->timeout_s};
    return TL_OK;
}

void tl_mail_client_free(struct tl_mail_client *client)
{
    if (client == NULL)
        return;
    tl_mail_client_close(client);
    tl_mem_free(client->url);
    tl_mem_free(client->user);
    tl_mem_free_secret(client->password);
    tl_mem_free(client->ca_file);
    tl_mem_free(client);
}

static bool set_limits(CURL *handle, long timeout_s)
{
    return tl_curl_confine(handle, "smtp,smtps,imap,imaps") &&
           TL_CURL_SET(CONNECTTIMEOUT, timeout_s) &&
           TL_CURL_SET(SERVER_RESPONSE_TIMEOUT, timeout_s) && TL_CURL_SET(LOW_SPEED_LIMIT, 1L) &&
           TL_CURL_SET(LOW_SPEED_TIME, timeout_s);
}

static bool set_security(CURL *handle, const struct tl_mail_client *client)
{
    return TL_CURL_SET(USE_SSL, (long)(client->plain ? CURLUSESSL_NONE : CURLUSESSL_ALL)) &&
           tl_curl_verify(handle, client->ca_file) &&
           (client->user == NULL ||
            (TL_CURL_SET(USERNAME, client->user) &&
             (client->bearer.token != NULL || TL_CURL_SET(PASSWORD, client->password))));
}

/* libcurl passes on each line of the server's as a header. */
static size_t on_line(char *data, size_t size, size_t count, void *client)
{
    tl_mail_client_hear(client, tl_bytes(data, size * count));
    return size * count;
}

static bool set_listener(CURL *handle, struct tl_mail_client *client)
{
    return TL_CURL_SET(HEADERFUNCTION, on_line) && TL_CURL_SET(HEADERDATA, client);
}

CURL *tl_mail_client_open(struct tl_mail_client *client)
{
    if (client->handle != NULL)
        return client->handle;
    client->handle = tl_curl_handle_new();
    if (!set_limits(client->handle, client->timeout_s) || !set_security(client->handle, client) ||
        !set_listener(client->handle, client))
        tl_mail_client_close(client);
    return client->handle;
}

void tl_mail_client_close(struct tl_mail_client *client)
{
    CURL *handle = client->handle;
    curl_socket_t socket = CURL_SOCKET_BAD;

    if (handle == NULL)
        return;
    /* libcurl says goodbye and would wait for the answer of a server that hangs. */
    if (tl_curl.easy_getinfo(handle, CURLINFO_ACTIVESOCKET, &socket) == CURLE_OK &&
        socket != CURL_SOCKET_BAD)
        (void)shutdown(socket, SHUT_RD);
    tl_curl.easy_cleanup(handle);
    client->handle = NULL;
    client->has_token = false;
}
