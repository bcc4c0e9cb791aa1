/* tl/connections.h -- signs a member in to its accounting system (docs/guides/connections.md).
 *
 * A connection has a name, which is also the source of its invoices unless it continues that of
 * earlier lists.  It belongs to one company for good.  Signing in again under that name renews it,
 * and leaves it as it was if anything fails. tl/workspace.h has the rules for errors, ownership and
 * threads. */
#ifndef TL_CONNECTIONS_H
#define TL_CONNECTIONS_H

#include "tl/result.h"
#include "tl/workspace.h"

/* What is NULL is as the vendor needs it, or as the connection has had it. */
struct tl_connect_request {
    const char *vendor;
    const char *name;
    const char *client_id; /* of the member's own app */
    const char *user;
    const char *secret;   /* the app's secret, the key or the password */
    const char *company;  /* its id or name, if the sign-in reaches several */
    const char *redirect; /* as the app is registered */
    /* With another one of these four, no stored secret is used. */
    const char *address;
    const char *authorize_url;
    const char *token_url;
    const char *ca_file;
};

/* The result of these two has the link to sign in at, or else the company. */
extern const struct tl_shape tl_connect_shape;
TL_MUST_USE enum tl_status tl_connect(struct tl_workspace *ws,
                                      const struct tl_connect_request *request,
                                      struct tl_sink *sink, struct tl_why *why);

struct tl_connect_answer {
    const char *name;
    const char *ended_on; /* the browser's last address; NULL if only `company` was missing */
    const char *company;
};
/* TL_ERR_USAGE with the field "company": name one of those in the message.  TL_ERR_CONFLICT: the
 * connection belongs to another company. */
TL_MUST_USE enum tl_status tl_connect_finish(struct tl_workspace *ws,
                                             const struct tl_connect_answer *answer,
                                             struct tl_sink *sink, struct tl_why *why);

struct tl_poll_request {
    const char *name;     /* NULL: every connection to books */
    bool full;            /* read everything, as the first poll of each day does */
    bool allow_closing;   /* close the cases of earlier files that the books lack, however many */
    bool allow_protected; /* as in tl/reconcile.h, like these terms of new cases: */
    const char *policy;
    const char *debt_class;
    const char *jurisdiction;
    uint32_t lag_days;
    const char
        *unsent; /* "hold" or "remind" invoices that the books have not sent; NULL: as before */
    bool reminders_checked; /* a person has seen to the books' own reminders */
};
/* tl_connect_poll reads the books and records what has changed.  It waits for another poll of the
 * same connection.  After a failure or a crash, the next poll records the rest.  TL_ERR_REFUSED:
 * with the field "sign_in", connect again; with "allow_closing", a check stands.  The verdict
 * TL_ERR_PARTIAL: some change was blocked or denied. */
extern const struct tl_shape tl_poll_shape;
TL_MUST_USE enum tl_status tl_connect_poll(struct tl_workspace *ws,
                                           const struct tl_poll_request *request,
                                           struct tl_sink *sink, struct tl_why *why);
/* tl_connect_recheck reads the open invoices of a case or customer again, and records any change.
 * Without a target it takes those with a demand due, unless it has just read them.  It
 * does nothing for a member without connections.  After a failure, take no such step. */
TL_MUST_USE enum tl_status tl_connect_recheck(struct tl_workspace *ws, const char *target,
                                              struct tl_why *why);

/* Each text is the id or name of the account that takes such payments; "none": they are not
 * written; NULL: as before. */
struct tl_write_request {
    const char *name;
    const char *account;  /* card payments and debits, also from the portal */
    const char *receipts; /* from bank files */
    const char *typed;    /* by staff, or through the API */
    const char *agency;   /* collected by another member */
    bool off;
};
/* tl_connect_write chooses what each poll writes to the books, from the day of connection.  The
 * result has the books' accounts, and the payments that wait. */
extern const struct tl_shape tl_write_shape;
TL_MUST_USE enum tl_status tl_connect_write(struct tl_workspace *ws,
                                            const struct tl_write_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

struct tl_write_answer {
    const char *name;
    const char *mark; /* of a payment that waits */
    bool same;        /* the books have it as they should; otherwise the next poll writes ours */
};
/* TL_ERR_CONFLICT: the answer does not fit the reason that the payment waits for. */
extern const struct tl_shape tl_write_answer_shape;
TL_MUST_USE enum tl_status tl_connect_write_answer(struct tl_workspace *ws,
                                                   const struct tl_write_answer *answer,
                                                   struct tl_sink *sink, struct tl_why *why);

/* The vendors' names.  NULL: past the last. */
const char *tl_connect_vendor_at(size_t index);

#endif
