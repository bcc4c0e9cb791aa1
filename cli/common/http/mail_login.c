/* Logs in to a mail server with a token, and explains a refused login. */
#include "mail_curl.h"

#include "base/mem.h"

#include <ctype.h>

/* Without LOGIN_OPTIONS, libcurl would try an empty password where XOAUTH2 is not offered. */
static bool token_set(struct tl_mail_client *client)
{
    CURL *handle = client->handle;
    char *token = NULL;

    if (client->bearer.token(client->bearer.host, client->retrying ? client->password : NULL,
                             &token, &client->login) != TL_OK)
        return false;
    tl_mem_free_secret(client->password);
    client->password = token;
    return TL_CURL_SET(XOAUTH2_BEARER, token) && TL_CURL_SET(LOGIN_OPTIONS, "AUTH=XOAUTH2");
}

CURLcode tl_mail_client_perform(struct tl_mail_client *client)
{
    client->login.text[0] = '\0';
    if (client->bearer.token != NULL && !client->has_token)
        client->has_token = token_set(client);
    if (client->bearer.token != NULL && !client->has_token)
        return CURLE_LOGIN_DENIED;
    return tl_curl.easy_perform(client->handle);
}

bool tl_mail_client_retries(struct tl_mail_client *client, CURLcode result)
{
    client->retrying = result == CURLE_LOGIN_DENIED && client->has_token && !client->retrying &&
                       client->login.text[0] == '\0';
    if (client->retrying)
        client->has_token = false;
    return client->retrying;
}

static bool has_any(const char *line, const char *const *words)
{
    while (*words != NULL && strstr(line, *words) == NULL)
        words++;
    return *words != NULL;
}

static void offers_note(struct tl_mail_client *client, const char *line, bool imap)
{
    static const char *const by_password[] = {" plain", "=plain", " login ", "=login",
                                              "-md5",   "scram-", "ntlm",    NULL};

    client->offers_oauth = has_any(line, (const char *const[]){"xoauth2", "oauthbearer", NULL});
    client->offers_password = has_any(line, by_password) || (imap && !client->offers_oauth);
}

void tl_mail_client_hear(struct tl_mail_client *client, struct tl_bytes line)
{
    char text[1024];
    const size_t len = line.len < sizeof text ? line.len : sizeof text - 1u;

    for (size_t i = 0; i < len; i++)
        text[i] = (char)(line.ptr[i] < ' ' ? ' ' : tolower(line.ptr[i]));
    text[len] = '\0';
    if (len > 9 && strncmp(text, "250", 3) == 0 && strncmp(text + 4, "auth ", 5) == 0)
        offers_note(client, text, false);
    else if (strncmp(text, "* capability ", 13) == 0)
        offers_note(client, text, true);
    else if (strncmp(text, "535", 3) == 0 && strstr(text, "smtpclientauthentication") != NULL)
        (void)tl_why_set(&client->login, TL_ERR_DENIED,
                         "SMTP AUTH is off; have your Microsoft admin switch on Authenticated SMTP "
                         "for this mailbox");
}

const char *tl_mail_client_refusal(const struct tl_mail_client *client, CURLcode result)
{
    if (result != CURLE_LOGIN_DENIED)
        return NULL;
    if (client->login.text[0] != '\0')
        return client->login.text;
    if (client->bearer.token != NULL)
        return client->offers_oauth
                   ? "the server refused the login: sign in as the mailbox's user, "
                     "and check that it may use SMTP and IMAP"
                   : "the server offers no OAuth login (XOAUTH2)";
    if (!client->offers_oauth)
        return NULL;
    return client->offers_password
               ? "the server refused the login: it offers OAuth, and may take no password or only "
                 "an app password"
               : "the server takes only OAuth (XOAUTH2), and no password: connect it as Microsoft "
                 "365 or Google";
}
