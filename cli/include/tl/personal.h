/* tl/personal.h -- personal data in the member's vault.
 *
 * The node stores it encrypted and logs every read.  The ledger gets only a salted commitment.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_PERSONAL_H
#define TL_PERSONAL_H

#include "tl/post.h"

struct tl_personal_put_request {
    struct tl_case_name case_name;
    const struct tl_named_value *fields;
    size_t field_count;
    const struct tl_json *object; /* more fields, each a string; optional */
    bool add;                     /* keep the stored fields that are not named here */
    bool first;                   /* with `add`: the case may have no data yet */
    bool moved; /* the caller records the move, so another state needs no warning */
};
extern const struct tl_shape tl_personal_put_shape;
/* A creditor_name then goes to the member's records.  If that fails, the vault keeps the data. */
TL_MUST_USE enum tl_status tl_personal_put(struct tl_workspace *ws,
                                           const struct tl_personal_put_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_personal_get_request {
    struct tl_case_name case_name;
    const char *purpose; /* for the read log: one word of a-z, 0-9, - and _ */
};
/* A row for each field. */
extern const struct tl_shape tl_personal_get_shape;
TL_MUST_USE enum tl_status tl_personal_get(struct tl_workspace *ws,
                                           const struct tl_personal_get_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_personal_log_request {
    struct tl_case_name case_name; /* no name: every case */
};
/* A row for each read that the node answered or refused. */
TL_MUST_USE enum tl_status tl_personal_log(struct tl_workspace *ws,
                                           const struct tl_personal_log_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_vault_heal_request {
    const char *dir; /* of a member whose node is stopped */
};
/* Replaces the parts of a vault that are permanently lost with empty ones, which the node fills at
 * its next start.  Call it as the owner of the directory.  It needs no connection. */
TL_MUST_USE enum tl_status tl_vault_heal(struct tl_workspace *ws,
                                         const struct tl_vault_heal_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

#endif
