/* tl/bank_feeds.h -- connects a member to its bank (docs/reference/connectors.md).
 *
 * A feed is a connection that tl_connect_poll reads into the routine's folder of bank files.
 * Connecting again under its name changes it; what is NULL stays as it was.  The result's `ready`
 * is false while the feed needs another step, which `next` names.  tl/workspace.h has the rules for
 * errors, ownership and threads. */
#ifndef TL_BANK_FEEDS_H
#define TL_BANK_FEEDS_H

#include "tl/actions.h"

struct tl_sftp_request {
    const char *name;
    const char *address;
    const char *user;
    const char *password;
    bool use_key;            /* forget the password */
    const char *fingerprint; /* one, or several with commas; without any, it shows the server's */
    const char *files;       /* a shell pattern */
    const char *account;     /* of files that name none */
    struct tl_day since;     /* older files are left; default: a week before the first step */
};
/* A working feed stays as it was unless the sign-in succeeds.  TL_ERR_CONFLICT with the field
 * "fingerprint": the server has another key. */
extern const struct tl_shape tl_connect_sftp_shape;
TL_MUST_USE enum tl_status tl_connect_sftp(struct tl_workspace *ws,
                                           const struct tl_sftp_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_simplefin_request {
    const char *name;
    const char *token;    /* the setup token; one that this feed has claimed is not claimed again */
    const char *accounts; /* "ID=NUMBER,...": SimpleFIN's id or name, and the bank's number */
    struct tl_day since;
};
/* The access that the token gives is stored, even if the rest fails. */
extern const struct tl_shape tl_connect_simplefin_shape;
TL_MUST_USE enum tl_status tl_connect_simplefin(struct tl_workspace *ws,
                                                const struct tl_simplefin_request *request,
                                                struct tl_sink *sink, struct tl_why *why);

/* One look at a debtor's own accounts, with a setup token that the debtor has made.  It stores and
 * logs nothing.  Money that only moved between these accounts does not count.
 *
 * `hosts` has the only servers that it asks, with blanks between them, each as in its URLs.
 * TL_ERR_USAGE: the token is not for one of them.  TL_ERR_REFUSED: it is used up.
 * TL_ERR_NOT_FOUND: the answer is incomplete, or has nothing in that currency. */
struct tl_monthly_flow {
    int64_t income_minor;
    int64_t spending_minor;
};
TL_MUST_USE enum tl_status tl_simplefin_monthly_flow(const char *token, const char *hosts,
                                                     uint16_t currency, struct tl_monthly_flow *out,
                                                     struct tl_why *why);

#endif
