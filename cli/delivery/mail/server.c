/* Decides whether a server needs TLS, and makes its client. */
#include "server.h"

#include <strings.h>

#define TIMEOUT_DEFAULT_S 120u

const char *tl_maildir_of(const char *url)
{
    return strncmp(url, "maildir:", 8) == 0 ? url + 8 : NULL;
}

static enum tl_status token_of(const void *app, const char *refused, char **out, struct tl_why *why)
{
    struct tl_why cause = {0};
    const enum tl_status status = tl_oauth_token(app, refused, out, &cause);

    if (status == TL_OK)
        return TL_OK;
    return tl_why_set(
        why, status, "%s%s", cause.text,
        status == TL_ERR_REFUSED ? "; sign in under Settings > Sending, or: tally send login" : "");
}

enum tl_status tl_server_client(struct tl_mail_client **out, const char *url,
                                const struct tl_email_access *access, uint32_t timeout_s,
                                struct tl_why *why)
{
    const bool by_token = access->oauth.client_id != NULL;
    struct tl_file_bytes password = {0};
    struct tl_mail_server server = {
        .url = url,
        .user = access->user,
        .bearer = {by_token ? token_of : NULL, &access->oauth},
        .ca_file = access->ca_file,
        .plain =
            access->tls == TL_TLS_NONE ||
            (access->tls == TL_TLS_AUTO && access->ca_file == NULL && tl_server_is_loopback(url)),
        .timeout_s = timeout_s != 0 ? timeout_s : TIMEOUT_DEFAULT_S};
    enum tl_status status = access->user != NULL && !by_token
                                ? tl_secret_read(access->password_file, &password, why)
                                : TL_OK;

    if (status != TL_OK)
        return status;
    server.password = password.text;
    status = tl_mail_client_new(out, &server, why);
    tl_file_bytes_free(&password);
    return status;
}

enum tl_status tl_mailbox_check(const struct tl_email_settings *settings, struct tl_why *why)
{
    const struct tl_bytes server = tl_server_of(settings->mailbox);
    const char *path = server.len > 0 ? (const char *)server.ptr + server.len : "";
    const char *folder = tl_maildir_of(settings->mailbox);
    struct tl_mail_client *client = NULL;
    uint8_t answer[8192];
    struct tl_buf ignored = tl_buf(answer, sizeof answer);
    enum tl_status status;

    if (folder != NULL)
        return tl_file_exists(folder)
                   ? TL_OK
                   : tl_why_set(why, TL_ERR_NOT_FOUND, "there is no folder '%s'", folder);
    TL_TEXT(url, "%s%s", settings->mailbox,
            path[0] == '\0'   ? "/INBOX"
            : path[1] == '\0' ? "INBOX"
                              : "");
    status = tl_server_client(&client, url, &settings->mailbox_access, settings->timeout_s, why);
    if (status == TL_OK)
        status = tl_imap_command(client, NULL, "CAPABILITY", &ignored, why);
    tl_mail_client_free(client);
    return tl_why_wrap(why, status, "cannot read the mailbox at %.*s", (int)server.len,
                       (const char *)server.ptr);
}
