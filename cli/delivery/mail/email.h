/* email.h -- sends email over SMTP, and reads what comes back from IMAP or a Maildir.
 *
 * One thread at a time for each connection.  Messages name the server, never a password, an address
 * or a message's text. */
#ifndef TL_SEND_EMAIL_H
#define TL_SEND_EMAIL_H

#include "base/email_address.h"
#include "fields/fields.h"
#include "oauth/oauth.h"

#include "tl/messages.h"

/* How to reach a server.  All zero is the default. */
struct tl_email_access {
    const char *user; /* NULL: no login */
    const char *password_file;
    const char *ca_file;       /* the only authorities to trust; NULL: the system's */
    uint32_t tls;              /* enum tl_email_tls */
    struct tl_oauth_app oauth; /* with a `client_id`, it takes the place of the password */
};
/* AUTO requires TLS, except to a loopback address without a login or a ca_file. */
enum tl_email_tls { TL_TLS_AUTO, TL_TLS_REQUIRED, TL_TLS_NONE };

/* The section `email` of the settings.  `from` is NULL if there is none. */
struct tl_email_settings {
    const char *from; /* an address */
    const char *from_name;
    const char *reply_to;
    const char *smtp;    /* smtp://, smtps://, or maildir:PATH to deliver into a local folder */
    const char *mailbox; /* imap://, imaps://, or maildir:PATH; NULL: nothing is read */
    const char *unsubscribe_url; /* https://..., with {id}; optional */
    uint32_t attach;             /* enum tl_email_attach */
    const char *return_path;     /* where bounces go; NULL: `from` */
    struct tl_email_access smtp_access;
    struct tl_email_access mailbox_access;
    uint32_t timeout_s;                       /* for each answer of a server; 0: the default */
    const char *dkim_selector;                /* NULL: the usual ones */
    const char *resolver;                     /* for the check of the domain; NULL: the system's */
    const char *login;                        /* microsoft or google; NULL: passwords */
    const char *tenant;                       /* optional */
    const struct tl_email_provider *provider; /* of `login` */
    struct tl_email_limits limits;
    uint32_t connections; /* to `smtp` at once, at most */
};
#define TL_SMTP_CONNECTIONS_MAX 32u
enum tl_email_attach { TL_ATTACH_STATEMENT, TL_ATTACH_INVOICES, TL_ATTACH_NOTHING };
void tl_email_settings_read(struct tl_email_settings *out, struct tl_fields *fields);

struct tl_email_file {
    const char *name;
    const char *type; /* such as application/pdf */
    struct tl_bytes bytes;
};

struct tl_email {
    const char *id; /* becomes the Message-ID, by which bounces and replies find the message */
    const char *to;
    const char *to_name; /* optional */
    const char *subject;
    const char *text;
    const char *html;       /* optional */
    struct tl_bytes logo;   /* a PNG, which goes along if the HTML shows it (brand/brand.h) */
    const char *language;   /* optional */
    const char *stop_url;   /* for one click (RFC 8058); default: from the settings */
    bool answers;           /* a person's message: RFC 3834 */
    const char *thread;     /* the Message-ID of that one; optional */
    const char *references; /* its References; optional */
    bool by_person;         /* staff wrote it themselves */
    bool to_staff;          /* no unsubscribe headers */
    const struct tl_email_file *files;
    size_t file_count;
};

/* tl_email_write gives the message as it would be sent; free *out with tl_mem_free. */
TL_MUST_USE enum tl_status tl_email_write(const struct tl_email_settings *settings,
                                          const struct tl_email *email, char **out, size_t *len,
                                          struct tl_why *why);

/* A connection that opens when it is first needed, and is kept.  It borrows the settings. */
struct tl_smtp;
TL_MUST_USE enum tl_status tl_smtp_new(struct tl_smtp **out,
                                       const struct tl_email_settings *settings,
                                       struct tl_why *why);
/* tl_smtp_send hands over what tl_email_write made, at most once: it never repeats the data. */
void tl_smtp_send(struct tl_smtp *smtp, const char *to, struct tl_bytes message,
                  struct tl_handoff *out);
/* The last message failed for a cause that may be this connection's own, before any of its data
 * left.  The connection is closed. */
bool tl_smtp_was_turned_away(const struct tl_smtp *smtp);
/* tl_smtp_check connects and logs in, and sends nothing. */
TL_MUST_USE enum tl_status tl_smtp_check(struct tl_smtp *smtp, struct tl_why *why);
void tl_smtp_free(struct tl_smtp *smtp);

/* For tally-parse. */
struct tl_confined_job;
extern const struct tl_confined_job tl_mime_job;
extern const struct tl_confined_job tl_mime_words_job;

#endif
