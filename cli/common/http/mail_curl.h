/* mail_curl.h -- what the SMTP and IMAP adapters share. */
#ifndef TL_MAIL_CURL_H
#define TL_MAIL_CURL_H

#include "curl_library.h"
#include "mail_client.h"

struct tl_mail_client {
    char *url;
    char *user;
    char *password; /* with `bearer`, the last token */
    struct tl_mail_bearer bearer;
    char *ca_file;
    bool plain;
    long timeout_s;
    CURL *handle;   /* NULL: no connection */
    bool has_token; /* the handle has it */
    bool retrying;  /* the server refused `password` in this request */
    struct tl_why
        login; /* why the last request could not log in, if more is known than libcurl says */
    bool offers_oauth;
    bool offers_password;
};

/* tl_mail_client_open gives the handle, made if need be; NULL if this libcurl lacks an option. */
CURL *tl_mail_client_open(struct tl_mail_client *client);
/* tl_mail_client_close ends the connection without waiting for the server. */
void tl_mail_client_close(struct tl_mail_client *client);

/* mail_login.c.  tl_mail_client_perform runs the request that is set on the open handle, and logs
 * in if need be.  Repeat it while tl_mail_client_retries says so, which is once after a refused
 * token. */
CURLcode tl_mail_client_perform(struct tl_mail_client *client);
bool tl_mail_client_retries(struct tl_mail_client *client, CURLcode result);
/* Takes each line of the server's, to learn which logins it offers and why it refuses one. */
void tl_mail_client_hear(struct tl_mail_client *client, struct tl_bytes line);
/* Why the login failed, and the remedy; NULL if it did not, or libcurl's own words must do. */
const char *tl_mail_client_refusal(const struct tl_mail_client *client, CURLcode result);

#endif
