/* mail_curl.h -- what the SMTP and IMAP adapters share. */
#ifndef TL_MAIL_CURL_H
#define TL_MAIL_CURL_H

#include "curl_library.h"
#include "mail_client.h"

struct tl_mail_client {
    char *url;
    char *user;
    char *password;
    char *ca_file;
    bool plain;
    long timeout_s;
    CURL *handle; /* NULL: no connection */
};

/* tl_mail_client_open gives the handle, made if need be; NULL if this libcurl lacks an option. */
CURL *tl_mail_client_open(struct tl_mail_client *client);
/* tl_mail_client_close ends the connection without waiting for the server. */
void tl_mail_client_close(struct tl_mail_client *client);

#endif
