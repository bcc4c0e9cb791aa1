/* first.h -- the first member of a ledger, which needs nobody: keys, genesis file, policies, and
 * a first run of its node that puts the policies on the ledger. */
#ifndef TL_FIRST_H
#define TL_FIRST_H

#include "tl/staff.h"

#define TL_FIRST_POLICIES_MAX 8u

/* A policy as it will lie in the member's directory. */
struct tl_first_policy {
    char file[96];
    char *text;
    size_t len;
};

struct tl_first {
    const char *member;
    const char *ledger;  /* its name */
    const char *address; /* where others will reach the node */
    const char *listen;  /* where it listens, if elsewhere; or NULL */
    const char *tallyd;  /* the program */
    bool chooses_port;   /* another one for the pages, if the default is taken */
    uint16_t roles;
    int32_t first_day;
    struct tl_first_policy policy[TL_FIRST_POLICIES_MAX];
    size_t policies;
    /* tl_first_make sets these: the address of the pages, and the first admin's sign-in link. */
    char pages[TL_STAFF_URL_TEXT];
    char link[2u * TL_STAFF_URL_TEXT];
};

/* tl_first_policy_add reads a shipped policy by its name, or a file.  Agencies that a shipped
 * one names are left out: they are no members yet. */
TL_MUST_USE enum tl_status tl_first_policy_add(struct tl_first *first, const char *name,
                                               struct tl_why *why);
void tl_first_free(struct tl_first *first);

/* tl_first_address finds one on this machine that nobody listens at. */
TL_MUST_USE enum tl_status tl_first_address(char *out, size_t cap, struct tl_why *why);

/* tl_first_make makes the member in `dir`, and leaves its node stopped. */
TL_MUST_USE enum tl_status tl_first_make(struct tl_first *first, const char *dir,
                                         struct tl_why *why);

/* Two of its steps, which a member that joins takes too.  The first gives the pages another port if
 * a member of this machine has the default.  The second sets `pages` and `link`. */
TL_MUST_USE enum tl_status tl_first_pages_place(const char *dir, struct tl_why *why);
TL_MUST_USE enum tl_status tl_first_admin_make(struct tl_first *first, struct tl_workspace *ws,
                                               struct tl_why *why);

/* tl_free_address writes 127.0.0.1 with the first port from `first` on that nothing listens on. */
TL_MUST_USE enum tl_status tl_free_address(uint32_t first, char *out, size_t cap,
                                           struct tl_why *why);

#endif
