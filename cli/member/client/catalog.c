/* Reads the ledger's policies, and works out which of them a member's debts get. */
#include "catalog.h"

#include "genesis_file.h"
#include "names.h"
#include "requests.h"

#include "base/mem.h"
#include "base/tell.h"

#include "tl/check.h"

/* The node's answer, in order of key. */
struct catalog_lister {
    struct tl_pair *pair;
    size_t count;
    bool has_names; /* it says which versions are in force, as from rules 16 on */
};

TL_ORDER(by_key, struct tl_pair, tl_bytes_cmp(a->key, b->key));

static enum tl_status listing_get(void *host, struct tl_bytes key, struct tl_bytes *value)
{
    const struct catalog_lister *l = host;
    const struct tl_pair *found = TL_FIND(l->pair, l->count, by_key, &(struct tl_pair){.key = key});

    if (found == NULL)
        return TL_ERR_NOT_FOUND;
    *value = found->value;
    return TL_OK;
}

static bool listing_has(struct catalog_lister *l, struct tl_state_key key)
{
    struct tl_bytes value;

    return listing_get(l, tl_state_key_bytes(&key), &value) == TL_OK;
}

static bool is_of(const struct tl_pair *pair, enum tl_state_prefix prefix)
{
    return pair->key.len > 0 && pair->key.ptr[0] == prefix;
}

static struct catalog_lister listing_of(struct tl_list pairs)
{
    struct catalog_lister l = {tl_mem_new(pairs.count + 1u, sizeof *l.pair), 0, false};

    for (; tl_list_next(&pairs, &tl_pair_record, &l.pair[l.count]); l.count++)
        l.has_names = l.has_names || !(is_of(&l.pair[l.count], TL_STATE_POLICY) ||
                                       is_of(&l.pair[l.count], TL_STATE_TABLE));
    return l;
}

static enum tl_status version_read(struct tl_catalog_version *v, struct catalog_lister *l,
                                   uint32_t member, const struct tl_policy *policy)
{
    const struct tl_policy_records records = {listing_get, l};
    const struct tl_bytes name = tl_bytes_str(policy->name);
    struct tl_policy_choice choice;
    const enum tl_status status =
        tl_policy_choose(&choice, &records, name, member, TL_PUBLISHER_NONE);

    tl_policy_hash(&v->hash, v->bytes);
    memcpy(v->name, policy->name, sizeof v->name);
    v->version = policy->version;
    for (uint32_t i = 0; i < TL_MEMBERS_MAX; i++)
        v->publishers |= (uint32_t)listing_has(l, tl_key_publication(&v->hash, i)) << i;
    v->adopted = listing_has(l, tl_key_publication(&v->hash, TL_PUBLISHER_NONE));
    v->together = listing_has(l, tl_key_policy_adopted(name));
    if (status == TL_OK && tl_hash_eq(&choice.policy, &v->hash))
        v->source = choice.source;
    return status;
}

TL_ORDER(by_name, struct tl_catalog_version, TL_ASC(name), TL_ASC(version), TL_ASC(hash));

static enum tl_status versions_read(struct tl_catalog *catalog, struct catalog_lister *l)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    enum tl_status status = TL_OK;

    catalog->at = tl_mem_new(l->count + 1u, sizeof *catalog->at);
    for (size_t i = 0; i < l->count && status == TL_OK; i++) {
        struct tl_catalog_version *v = &catalog->at[catalog->count];

        if (!is_of(&l->pair[i], TL_STATE_POLICY))
            continue;
        v->bytes = l->pair[i].value;
        status = tl_policy_decode(policy, v->bytes);
        if (status == TL_OK)
            status = version_read(v, l, catalog->member, policy);
        catalog->count += status == TL_OK;
    }
    tl_mem_free(policy);
    TL_SORT(catalog->at, catalog->count, by_name);
    for (size_t i = 0; i < catalog->count; i++) {
        struct tl_catalog_version *v = &catalog->at[i];

        /* Under older rules everybody gets the highest version. */
        if (!l->has_names && (i + 1u == catalog->count || strcmp(v[1].name, v->name) != 0))
            v->source = TL_POLICY_SHARED;
        catalog->has_any =
            catalog->has_any || (v->source != TL_POLICY_MISSING && v->source != TL_POLICY_TO_COPY);
    }
    return status;
}

enum tl_status tl_catalog_read(struct tl_catalog *catalog, struct tl_client *client,
                               const char *member, struct tl_why *why)
{
    struct tl_member found;
    const int place = tl_genesis_find(tl_names(client), tl_bytes_str(member), &found);
    struct tl_pair_list list;
    struct catalog_lister l;
    enum tl_status status = tl_ask_policies(client, &list, why);

    *catalog = (struct tl_catalog){.member = place >= 0 ? (uint32_t)place : TL_PUBLISHER_NONE};
    if (status != TL_OK || list.pairs.count == 0)
        return status;
    catalog->memory = tl_mem_copy((const char *)list.pairs.raw.ptr, list.pairs.raw.len);
    list.pairs.raw = tl_bytes(catalog->memory, list.pairs.raw.len);
    l = listing_of(list.pairs);
    status = versions_read(catalog, &l);
    tl_mem_free(l.pair);
    if (status != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "cannot decode a policy: check that client and node versions match");
    return TL_OK;
}

void tl_catalog_free(struct tl_catalog *catalog)
{
    tl_mem_free(catalog->at);
    tl_mem_free(catalog->memory);
    *catalog = (struct tl_catalog){.count = 0};
}

const struct tl_catalog_version *tl_catalog_current(const struct tl_catalog *catalog,
                                                    const char *name)
{
    for (size_t i = 0; i < catalog->count; i++)
        if (catalog->at[i].source != TL_POLICY_MISSING && strcmp(catalog->at[i].name, name) == 0)
            return &catalog->at[i];
    return NULL;
}

static int closeness(const struct tl_catalog *catalog, const struct tl_catalog_version *v)
{
    if (v->source != TL_POLICY_MISSING)
        return 3;
    if (catalog->member < TL_MEMBERS_MAX && (v->publishers >> catalog->member & 1u) != 0)
        return 2;
    return v->publishers == 0;
}

const struct tl_catalog_version *tl_catalog_numbered(const struct tl_catalog *catalog,
                                                     const char *name, uint32_t version)
{
    const struct tl_catalog_version *best = NULL;

    for (size_t i = 0; i < catalog->count; i++) {
        const struct tl_catalog_version *v = &catalog->at[i];

        if (v->version == version && strcmp(v->name, name) == 0 &&
            (best == NULL || closeness(catalog, v) > closeness(catalog, best)))
            best = v;
    }
    return best;
}

bool tl_catalog_offers(const struct tl_catalog *catalog, const struct tl_catalog_version *version)
{
    return version->source != TL_POLICY_MISSING &&
           (version->source != TL_POLICY_TO_COPY || !catalog->has_any);
}

void tl_catalog_warn_of_copy(const struct tl_catalog_version *version, struct tl_client *client)
{
    if (version->source == TL_POLICY_TO_COPY)
        tl_warn(tl_client_listener(client), NULL,
                "you have no policy '%s', so your debts take a copy of another member's version "
                "%" PRIu32 ", with its agencies and commissions; check it, or publish your own",
                version->name, version->version);
}

void tl_catalog_decode(const struct tl_catalog_version *version, struct tl_policy *policy)
{
    const enum tl_status status = tl_policy_decode(policy, version->bytes);

    TL_CHECK(status == TL_OK);
}
