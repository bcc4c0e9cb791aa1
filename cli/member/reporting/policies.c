/* Keeps the ledger's policies while a book is open. */
#include "policies.h"

#include "table.h"

#include "base/mem.h"
#include "client/requests.h"

#include "tl/policy_choice.h"

struct tl_book_policy {
    struct tl_book_policy *next;
    struct tl_hash hash;
    bool unreadable;
    uint64_t leaf;      /* after the one that brought it to the ledger; 0: older rules did */
    uint32_t publisher; /* who brought it */
    struct tl_policy policy;
};

static struct tl_book_policy *find(const struct tl_casebook *book, const struct tl_hash *hash)
{
    struct tl_book_policy *at = book->policies;

    while (at != NULL && !tl_hash_eq(&at->hash, hash))
        at = at->next;
    return at;
}

static struct tl_book_policy *add(struct tl_casebook *book, const struct tl_hash *hash)
{
    struct tl_book_policy *added = tl_mem_new(1, sizeof *added);

    added->hash = *hash;
    added->next = book->policies;
    book->policies = added;
    return added;
}

void tl_book_policies_add(struct tl_casebook *book, struct tl_bytes policy)
{
    struct tl_book_policy *added;
    struct tl_hash hash;

    tl_policy_hash(&hash, policy);
    if (find(book, &hash) != NULL)
        return;
    added = add(book, &hash);
    added->unreadable = tl_policy_decode(&added->policy, policy) != TL_OK;
}

void tl_book_policies_publication(struct tl_casebook *book, struct tl_bytes key,
                                  struct tl_bytes value)
{
    struct tl_publication publication;
    struct tl_book_policy *found;
    struct tl_hash hash;
    uint32_t publisher;

    if (!tl_key_publication_read(key, &hash, &publisher) || (found = find(book, &hash)) == NULL)
        return;
    if (tl_record_decode(&tl_publication_record, &publication, value) != TL_OK) {
        found->unreadable = true;
    } else if (publication.original) {
        found->leaf = publication.leaf + 1u;
        found->publisher = publisher;
    }
}

bool tl_book_policy_known(const struct tl_casebook *book, const struct tl_hash *hash)
{
    return tl_hash_eq(hash, &(struct tl_hash){{0}}) || find(book, hash) != NULL;
}

enum tl_status tl_book_policies_read(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_ask_policies(book->client, &list, why);

    if (status != TL_OK)
        return status;
    for (struct tl_list rest = list.pairs; tl_list_next(&rest, &tl_pair_record, &pair);)
        if (pair.key.len != 0 && pair.key.ptr[0] == TL_STATE_POLICY) /* rule tables come too */
            tl_book_policies_add(book, pair.value);
    while (tl_list_next(&list.pairs, &tl_pair_record, &pair))
        tl_book_policies_publication(book, pair.key, pair.value);
    return TL_OK;
}

bool tl_book_policy_namesake(const struct tl_casebook *book, const struct tl_hash *hash, bool own,
                             uint32_t *publisher)
{
    const struct tl_book_policy *found = find(book, hash);

    if (found == NULL || found->leaf == 0)
        return false;
    *publisher = found->publisher;
    for (const struct tl_book_policy *at = book->policies; at != NULL; at = at->next) {
        const bool counts = !own || at->leaf == 0 || found->publisher == TL_PUBLISHER_NONE;

        if (counts && at->leaf < found->leaf && at->policy.version == found->policy.version &&
            strcmp(at->policy.name, found->policy.name) == 0)
            return true;
    }
    return false;
}

const struct tl_policy *tl_book_policy(struct tl_casebook *book, const struct tl_hash *hash)
{
    const struct tl_book_policy *found = find(book, hash);
    char hex[2 * TL_HASH_BYTES + 1];

    if (found != NULL && !found->unreadable)
        return &found->policy;
    tl_hex(hex, tl_bytes(hash->b, TL_HASH_BYTES));
    if (found != NULL)
        tl_book_unreadable(book, "policy", hex);
    else if (!tl_book_policy_known(book, hash))
        tl_db_fail(book->db, TL_ERR_NOT_FOUND, "the node does not list policy %s of a case", hex);
    return NULL;
}

const struct tl_policy *tl_book_policy_fetch(struct tl_casebook *book, const struct tl_hash *hash)
{
    struct tl_why why = {0};
    const enum tl_status status =
        tl_book_policy_known(book, hash) ? TL_OK : tl_book_policies_read(book, &why);

    if (status == TL_OK)
        return tl_book_policy(book, hash);
    tl_db_fail(book->db, status, "%s", why.text);
    return NULL;
}

void tl_book_policies_free(struct tl_casebook *book)
{
    while (book->policies != NULL) {
        struct tl_book_policy *next = book->policies->next;

        tl_mem_free(book->policies);
        book->policies = next;
    }
}
