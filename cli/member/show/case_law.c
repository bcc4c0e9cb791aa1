/* Gets a case and its policy from a node, and has the contract say what a rule saw. */
#include "case_law.h"

#include "base/mem.h"
#include "client/names.h"
#include "client/requests.h"

static enum tl_status policy_of(struct tl_client *client, const struct tl_hash *hash,
                                struct tl_policy *policy, struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_ask_policies(client, &list, why);

    if (status != TL_OK)
        return status;
    while (tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        struct tl_hash found;

        tl_policy_hash(&found, pair.value);
        if (tl_hash_eq(&found, hash))
            return tl_policy_decode(policy, pair.value);
    }
    return tl_why_set(why, TL_ERR_NOT_FOUND, "it is not on this ledger");
}

enum tl_status tl_case_policy(struct tl_client *client, const struct tl_hash *hash,
                              struct tl_policy *policy, struct tl_why *why)
{
    return tl_why_wrap(why, policy_of(client, hash, policy, why), "cannot read the case's policy");
}

struct tl_case_law *tl_case_law_ask(struct tl_client *client, const struct tl_id *id)
{
    struct tl_case_query query = {.case_id = *id};
    struct tl_case_reply reply;
    struct tl_case_law *law = tl_mem_new(1, sizeof *law);
    uint32_t rules = tl_names(client)->rules;
    struct tl_why why = {0};
    enum tl_status status = tl_client_party(client, &law->member, &why);

    if (status == TL_OK)
        status = tl_ask_case(client, &query, &reply, &why);
    if (status == TL_OK) {
        law->value = (uint8_t *)tl_mem_copy((const char *)reply.value.ptr, reply.value.len);
        status = tl_case_decode(&law->c, tl_bytes(law->value, reply.value.len));
    }
    if (status == TL_OK)
        status = policy_of(client, &law->c.policy, &law->policy, &why);
    if (status != TL_OK) {
        tl_case_law_free(law);
        return NULL;
    }
    tl_facets_read(&law->facets, law->c.facets);
    law->facets.fixes = tl_law_fixes(rules);
    return law;
}

void tl_case_law_free(struct tl_case_law *law)
{
    if (law == NULL)
        return;
    tl_mem_free(law->value);
    tl_mem_free(law);
}

enum tl_law tl_case_law_condition(struct tl_client *client, const struct tl_id *id,
                                  const struct tl_body_act *plan)
{
    struct tl_act act = {.kind = plan->act, .plan = *plan};
    struct tl_case_law *law = NULL;
    struct tl_party_name member;
    enum tl_law rule = TL_LAW_COUNT;

    if (plan->act == TL_ACT_FURNISH ||
        (plan->act == TL_ACT_CONTACT && (plan->marks & TL_MARK_DISCLOSED) == 0))
        law = tl_case_law_ask(client, id);
    if (law != NULL && tl_party_name(tl_names(client), law->member, &member)) {
        act.roles = member.roles;
        rule = tl_law_condition(&law->c, &law->facets, &act);
    }
    tl_case_law_free(law);
    return rule;
}

static struct tl_act act_of(const struct tl_case_law *law, const struct tl_entry *entry,
                            const union tl_body *body)
{
    struct tl_act act = {.member = law->member,
                         .on = entry->value_date,
                         .time_s = entry->event_time_s,
                         .kind = TL_ACT_CONTACT};

    if (entry->type == TL_ENTRY_CONTACT_ATTEMPT) {
        act.done = true;
        act.plan.channel = body->contact.channel;
        act.plan.person = body->contact.person;
        act.plan.debtor = body->contact.debtor;
    } else {
        act.planned = true;
        act.plan = body->act;
        act.kind = body->act.act;
    }
    return act;
}

void tl_case_law_words(char out[TL_FINDING_WORDS], const struct tl_case_law *law,
                       struct tl_bytes rule, enum tl_broken why, const struct tl_entry *entry,
                       const union tl_body *body)
{
    struct tl_law_figures figures;
    struct tl_act act = act_of(law, entry, body);
    uint8_t number;

    out[0] = '\0';
    if (!tl_law_find(rule, &number))
        return;
    if (why != TL_BROKEN) {
        tl_shorten(out, TL_FINDING_WORDS, "%s row of %s for %.*s",
                   why == TL_BROKEN_MISSING ? "there is no" : "nobody reviewed the",
                   tl_law_rule((enum tl_law)number)->id, (int)law->c.jurisdiction.len,
                   (const char *)law->c.jurisdiction.ptr);
        return;
    }
    if (act.kind != TL_ACT_CONTACT)
        return;
    tl_law_figures(&figures, (enum tl_law)number, &law->policy, &law->c, &law->facets, &act);
    tl_finding_words(out, (enum tl_law)number, &figures, &act);
}
