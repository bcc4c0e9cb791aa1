/* tl/staff.h -- the accounts of a member's staff, and how people sign in to them (ADR 59).
 *
 * An account holds a seat: a signing key of the ledger that nobody has had before.  The member's
 * records say who holds or held each seat.  Accounts, links and sessions carry a proof made with
 * the seat's key, so write access to the records alone gives nobody a role.  A restore of the
 * records locks every account until it gets a new link, because a backup cannot know who was
 * removed after it.
 * tl/workspace.h has the rules for errors, ownership and threads.  The seats' files must lie beside
 * the workspace's key, as they do in a member's directory.  Only taking and revoking a seat ask
 * the node.
 * In a workspace that acts for a guest, all of this is about that guest's staff alone.  They have
 * no seats, so a row's "seat" is the account's id. */
#ifndef TL_STAFF_H
#define TL_STAFF_H

#include "tl/result.h"
#include "tl/sessions.h"

#define TL_STAFF_LINK_DAYS    3
#define TL_STAFF_PASSWORD_MIN 12u /* characters */
#define TL_STAFF_PASSWORD_MAX 256u
#define TL_STAFF_TRIES        5 /* before the first pause */
#define TL_STAFF_TOTP_TEXT    33u
#define TL_STAFF_URL_TEXT     300u
#define TL_STAFF_SETTINGS     "serve.yaml"     /* beside the genesis file */
#define TL_STAFF_LISTEN       "127.0.0.1:7480" /* unless that says otherwise */
#define TL_GUEST_PAGES        "/guest"
#define TL_GUEST_STAFF_MAX    100

/* ---- accounts.  `who` is a login or the name of a seat. ---- */

struct tl_staff_request {
    const char *login; /* an email address or a word; NULL: the person chooses */
    const char *name;  /* NULL: the person chooses */
    enum tl_staff_role role;
    const char *url; /* of the pages; NULL: tl_staff_url */
};
/* The result has the sign-in link, which is shown only this once.  TL_ERR_CONFLICT: the login is in
 * use.  TL_ERR_LIMIT with the field "seats": no seat is free. */
TL_MUST_USE enum tl_status tl_staff_add(struct tl_workspace *ws,
                                        const struct tl_staff_request *request,
                                        struct tl_sink *sink, struct tl_why *why);
/* It ends earlier links.  The password works until the link is used.  An account whose seat has
 * left the ledger gets another seat. */
TL_MUST_USE enum tl_status tl_staff_link(struct tl_workspace *ws, const char *who, const char *url,
                                         struct tl_sink *sink, struct tl_why *why);
/* The states are invited, expired (the link), active, restored, invalid (the proof) and removed. */
TL_MUST_USE enum tl_status tl_staff_list(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);
TL_MUST_USE enum tl_status tl_staff_free_seats(struct tl_workspace *ws, uint32_t *count,
                                               struct tl_why *why);
/* Both take effect with the next request, and give the account's row.  TL_ERR_CONFLICT: it is the
 * last admin.  Removing also revokes the seat if the workspace's key may; a repeat does only
 * that. */
TL_MUST_USE enum tl_status tl_staff_set_role(struct tl_workspace *ws, const char *who,
                                             enum tl_staff_role role, struct tl_sink *sink,
                                             struct tl_why *why);
TL_MUST_USE enum tl_status tl_staff_remove(struct tl_workspace *ws, const char *who,
                                           struct tl_sink *sink, struct tl_why *why);
/* The address of the pages according to serve.yaml beside the genesis file. */
TL_MUST_USE enum tl_status tl_staff_url(struct tl_workspace *ws, char url[TL_STAFF_URL_TEXT],
                                        struct tl_why *why);

/* tl_staff_of_key names the person who holds or held a seat, with one indexed query.
 * TL_ERR_NOT_FOUND, without a sentence: nobody did. */
TL_MUST_USE enum tl_status tl_staff_of_key(struct tl_workspace *ws, const struct tl_pubkey *key,
                                           char name[TL_STAFF_NAME_TEXT], struct tl_why *why);
/* For a server, before it signs with the workspace's key.  TL_ERR_DENIED: the ledger does not have
 * the key, or it may govern, grant keys, publish policies or audit.  TL_ERR_UNREACHABLE: the node
 * is down. */
TL_MUST_USE enum tl_status tl_staff_seat_check(struct tl_workspace *ws, struct tl_why *why);

/* ---- signing in.  A call that takes a password needs 19 MiB for about 50 ms, so a server lets
 * only a few run at once.  Errors name the field at fault. ---- */

struct tl_staff_credentials {
    const char *login;
    const char *name;
    const char *password;
    const char *code; /* of an authenticator app */
    /* In place of the password: what an identity provider has proved.  Both or neither. */
    const char *issuer;
    const char *subject;
};
/* An operator made this link in a shell, so it takes a password even where passwords are off. */
bool tl_staff_link_is_operators(const char *secret);
/* tl_staff_link_find changes nothing.  The login and the name are empty if the person is to choose
 * them.  TL_ERR_NOT_FOUND: the link is unknown, used or expired. */
TL_MUST_USE enum tl_status tl_staff_link_find(struct tl_workspace *ws, const char *secret,
                                              struct tl_staff_member *out, struct tl_why *why);
/* tl_staff_welcome uses up the link, sets the password or binds the identity, turns codes off, ends
 * the account's sessions and begins one.  A login and a name that the account has already stay. */
TL_MUST_USE enum tl_status tl_staff_welcome(struct tl_workspace *ws, const char *secret,
                                            const struct tl_staff_credentials *chosen,
                                            char session[TL_SESSION_TEXT], struct tl_why *why);
/* TL_ERR_DENIED: something is wrong; it does not say what.  TL_ERR_FULL: after TL_STAFF_TRIES
 * failures this login pauses, for a minute at first and an hour at most.  Unknown logins behave
 * alike. */
TL_MUST_USE enum tl_status tl_staff_sign_in(struct tl_workspace *ws,
                                            const struct tl_staff_credentials *given,
                                            char session[TL_SESSION_TEXT], struct tl_why *why);
/* An unknown session is no error. */
TL_MUST_USE enum tl_status tl_session_end(struct tl_workspace *ws, const char *secret,
                                          struct tl_why *why);

/* ---- a person's own account ---- */

enum tl_staff_change_kind { TL_STAFF_NEW_PASSWORD, TL_STAFF_CODES_ON, TL_STAFF_CODES_OFF };
struct tl_staff_change {
    enum tl_staff_change_kind kind;
    int64_t staff;
    const char *session;  /* the one that stays */
    const char *password; /* the present one; a wrong one counts as a failed try */
    const char *new_password;
    const char *totp_key; /* from tl_staff_totp_new */
    const char *code;     /* of that key */
};
/* It ends the account's other sessions. */
TL_MUST_USE enum tl_status tl_staff_change(struct tl_workspace *ws,
                                           const struct tl_staff_change *change,
                                           struct tl_why *why);
/* A random key for an authenticator app (RFC 6238), in base 32. */
void tl_staff_totp_new(char key[TL_STAFF_TOTP_TEXT]);

#endif
