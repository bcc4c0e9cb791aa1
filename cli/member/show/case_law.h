/* case_law.h -- what the rules of law saw of a case, asked of a node and put into words. */
#ifndef TL_CASE_LAW_H
#define TL_CASE_LAW_H

#include "client/client.h"
#include "finding_words.h"

#include "tl/case.h"
#include "tl/law.h"

struct tl_case_law {
    struct tl_case c; /* borrows `value` */
    uint8_t *value;
    struct tl_facets facets;
    struct tl_policy policy;
    uint32_t member; /* who asks */
};

/* tl_case_policy finds the policy of a hash. */
TL_MUST_USE enum tl_status tl_case_policy(struct tl_client *client, const struct tl_hash *hash,
                                          struct tl_policy *policy, struct tl_why *why);
/* tl_case_law_ask gets what the rules look at; NULL: the node does not tell, or the case is
 * unknown, which is not said. */
struct tl_case_law *tl_case_law_ask(struct tl_client *client, const struct tl_id *id);
void tl_case_law_free(struct tl_case_law *law);
/* tl_law_condition for the client's member; TL_LAW_COUNT also where the node does not tell. */
enum tl_law tl_case_law_condition(struct tl_client *client, const struct tl_id *id,
                                  const struct tl_body_act *plan);

/* tl_case_law_words says why a rule forbids the contact that an entry (PERMIT_REQUEST or
 * CONTACT_ATTEMPT) is about; an empty text where there is no more to say. */
void tl_case_law_words(char out[TL_FINDING_WORDS], const struct tl_case_law *law,
                       struct tl_bytes rule, enum tl_broken why, const struct tl_entry *entry,
                       const union tl_body *body);

#endif
