/* Decides whether a server needs TLS, and makes its client. */
#include "server.h"

#include <arpa/inet.h>
#include <string.h>
#include <strings.h>

#define TIMEOUT_DEFAULT_S 120u

const char *tl_maildir_of(const char *url)
{
    return strncmp(url, "maildir:", 8) == 0 ? url + 8 : NULL;
}

struct tl_bytes tl_server_of(const char *url)
{
    const char *mark = strstr(url, "://");

    return mark != NULL ? tl_bytes(mark + 3, strcspn(mark + 3, "/")) : TL_BYTES_NONE;
}

bool tl_server_is_loopback(const char *url)
{
    const struct tl_bytes server = tl_server_of(url);
    char host[32];
    uint8_t address[4];

    if (server.len == 0 || server.len >= sizeof host)
        return false;
    (void)snprintf(host, sizeof host, "%.*s", (int)server.len, (const char *)server.ptr);
    if (strncmp(host, "[::1]", 5) == 0)
        return true;
    host[strcspn(host, ":")] = '\0';
    return strcasecmp(host, "localhost") == 0 ||
           (inet_pton(AF_INET, host, address) == 1 && address[0] == 127);
}

enum tl_status tl_server_client(struct tl_mail_client **out, const char *url,
                                const struct tl_email_access *access, uint32_t timeout_s,
                                struct tl_why *why)
{
    struct tl_file_bytes password = {0};
    struct tl_mail_server server = {
        .url = url,
        .user = access->user,
        .ca_file = access->ca_file,
        .plain =
            access->tls == TL_TLS_NONE ||
            (access->tls == TL_TLS_AUTO && access->ca_file == NULL && tl_server_is_loopback(url)),
        .timeout_s = timeout_s != 0 ? timeout_s : TIMEOUT_DEFAULT_S};
    enum tl_status status =
        access->user != NULL ? tl_secret_read(access->password_file, &password, why) : TL_OK;

    if (status != TL_OK)
        return status;
    server.password = password.text;
    status = tl_mail_client_new(out, &server, why);
    tl_file_bytes_free(&password);
    return status;
}
