/* offers.h -- the shipped policies that a member alone could take in the place of its own.
 *
 * Finding them needs only a key that reads.  One thread. */
#ifndef TL_ADOPT_OFFERS_H
#define TL_ADOPT_OFFERS_H

#include "tl/policy.h"
#include "tl/workspace.h"

enum tl_offer_state {
    TL_OFFER_TAKEN,   /* the member has the shipped policy; open debts may have an older one */
    TL_OFFER_AS_SENT, /* it has what an earlier release shipped, unchanged */
    TL_OFFER_EDITED   /* it has changes of its own, made before the shipped one's features */
};

struct tl_policy_offer {
    char name[TL_POLICY_NAME_MAX + 1];
    enum tl_offer_state state;
    uint32_t version; /* that the member's new debts get */
    uint32_t next;    /* that `text` has */
    char *text;       /* the shipped policy, without agencies */
    size_t len;
};

struct tl_policy_offers {
    struct tl_policy_offer *at;
    size_t count;
};

/* There is no offer for a policy with another name, or for one that the member made from the
 * current shipped one.  Free the offers whether or not this fails. */
TL_MUST_USE enum tl_status tl_policy_offers_find(struct tl_workspace *ws,
                                                 struct tl_policy_offers *offers,
                                                 struct tl_why *why);
void tl_policy_offers_free(struct tl_policy_offers *offers);

/* tl_policy_offer_take puts the text into `dir`/policies, keeps the file that it replaces under
 * another name, and publishes it.  After a failure, call it again. */
TL_MUST_USE enum tl_status tl_policy_offer_take(struct tl_workspace *ws,
                                                const struct tl_policy_offer *offer,
                                                const char *dir, struct tl_why *why);

#endif
