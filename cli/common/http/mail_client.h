/* mail_client.h -- one connection to an SMTP or IMAP server, by libcurl (RFC 5321, RFC 3501).
 *
 * The connection opens when it is first needed, and closes after any failure.  TLS always verifies
 * the certificate and the host name.  Nothing comes from the environment.
 * Ownership: a client keeps copies of the server's texts.  One thread for each client. */
#ifndef TL_MAIL_CLIENT_H
#define TL_MAIL_CLIENT_H

#include "tl/bytes.h"
#include "tl/why.h"

/* Gives an OAuth access token for each new connection, to be freed with tl_mem_free.  `refused` is
 * NULL, or the one that the server has just refused.  `host` is borrowed for the client's life. */
struct tl_mail_bearer {
    enum tl_status (*token)(const void *host, const char *refused, char **out, struct tl_why *why);
    const void *host;
};

struct tl_mail_server {
    const char *url;      /* smtp, smtps, imap or imaps; an SMTP path is the name for EHLO */
    const char *user;     /* NULL: no login */
    const char *password; /* with `user` */
    struct tl_mail_bearer bearer; /* in the place of `password`: XOAUTH2 */
    const char *ca_file;          /* the only authorities to trust; NULL: the system's */
    bool plain;                   /* without TLS; has no effect with a login, smtps or imaps */
    uint32_t timeout_s;           /* for connecting, for each answer, and for a stalled transfer */
};

struct tl_mail_client;
/* TL_ERR_IO: libcurl is not installed. */
TL_MUST_USE enum tl_status tl_mail_client_new(struct tl_mail_client **out,
                                              const struct tl_mail_server *server,
                                              struct tl_why *why);
void tl_mail_client_free(struct tl_mail_client *client);

/* ---- SMTP ---- */

enum tl_smtp_stage {
    TL_SMTP_OPENING, /* connecting, TLS, login */
    TL_SMTP_SENDER,
    TL_SMTP_RECIPIENT,
    TL_SMTP_DATA,    /* the server cannot have the whole message */
    TL_SMTP_COMPLETE /* it may have */
};

/* How far an attempt came. */
struct tl_smtp_attempt {
    enum tl_smtp_stage stage;
    bool reused;       /* it began on a connection that was open already */
    unsigned code;     /* the answer at that stage; 0: none came */
    char answer[600];  /* its lines, which may hold addresses */
    const char *error; /* lent until the client's next call; NULL if libcurl saw no failure */
};

/* tl_smtp_attempt offers the message once. */
void tl_smtp_attempt(struct tl_mail_client *client, const char *from, const char *to,
                     struct tl_bytes message, struct tl_smtp_attempt *out);
/* tl_smtp_greet connects, logs in and sends NOOP. */
void tl_smtp_greet(struct tl_mail_client *client, struct tl_smtp_attempt *out);

/* ---- IMAP ----
 *
 * `folder` is a name as the server writes it; with NULL, the URL's path counts, if it has one.
 * Failures: TL_ERR_DENIED (the login or the folder), TL_ERR_ENCODING (the server refused the
 * request), TL_ERR_LIMIT, TL_ERR_TIMEOUT, TL_ERR_UNREACHABLE. */

/* tl_imap_command appends the lines of the answer, without any literal.  libcurl may garble a line
 * of more than 8 KiB. */
TL_MUST_USE enum tl_status tl_imap_command(struct tl_mail_client *client, const char *folder,
                                           const char *command, struct tl_buf *out,
                                           struct tl_why *why);
/* tl_imap_fetch appends as much of a message as fits.  It sets \Seen, except after EXAMINE. */
TL_MUST_USE enum tl_status tl_imap_fetch(struct tl_mail_client *client, const char *folder,
                                         uint32_t uid, struct tl_buf *out, struct tl_why *why);

#endif
