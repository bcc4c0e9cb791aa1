/* catalog.h -- the ledger's policies as one member sees them.
 *
 * Names and version numbers are each publisher's own, so the highest version under a name need not
 * be the one that the member's debts get.  Ask `source` (tl/policy_choice.h).
 *
 * A catalog owns its memory, and does not change after it is read. */
#ifndef TL_CATALOG_H
#define TL_CATALOG_H

#include "client.h"

#include "tl/policy.h"
#include "tl/policy_choice.h"

struct tl_catalog_version {
    struct tl_hash hash;
    struct tl_bytes bytes; /* they decode */
    char name[TL_POLICY_NAME_MAX + 1];
    uint32_t version;
    uint32_t publishers; /* one bit for each member; none is known from before rules 16 */
    bool adopted;        /* under rules 16 or later */
    bool together;       /* only a quorum can change the policy of this name */
    /* How the member's new debts come to get this version; TL_POLICY_MISSING: they do not. */
    enum tl_policy_source source;
};

struct tl_catalog {
    struct tl_catalog_version *at; /* by name, then version, then hash */
    size_t count;
    uint32_t member; /* or TL_PUBLISHER_NONE for a stranger to the ledger */
    bool has_any;    /* the member has a policy without taking a copy first */
    char *memory;
};

/* tl_catalog_read asks the node.  Free the catalog whether or not it fails. */
TL_MUST_USE enum tl_status tl_catalog_read(struct tl_catalog *catalog, struct tl_client *client,
                                           const char *member, struct tl_why *why);
void tl_catalog_free(struct tl_catalog *catalog);

/* The version that the member's new and moved debts get under that name, or NULL. */
const struct tl_catalog_version *tl_catalog_current(const struct tl_catalog *catalog,
                                                    const char *name);
/* The version with that number that is most the member's own, or NULL. */
const struct tl_catalog_version *tl_catalog_numbered(const struct tl_catalog *catalog,
                                                     const char *name, uint32_t version);
/* Whether a list of the member's policies has this version: it is a current one, and another
 * member's only if the member has nothing else. */
bool tl_catalog_offers(const struct tl_catalog *catalog, const struct tl_catalog_version *version);
/* Tells the client's listener if the next debt under this version would copy it. */
void tl_catalog_warn_of_copy(const struct tl_catalog_version *version, struct tl_client *client);
void tl_catalog_decode(const struct tl_catalog_version *version, struct tl_policy *policy);

#endif
