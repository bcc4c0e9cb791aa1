/* Keeps the ledger's policies while a book is open. */
#include "policies.h"

#include "table.h"

#include "base/mem.h"
#include "client/requests.h"

struct tl_book_policy {
    struct tl_book_policy *next;
    struct tl_hash hash;
    bool unreadable;
    struct tl_policy policy;
};

static const struct tl_book_policy *find(const struct tl_casebook *book, const struct tl_hash *hash)
{
    const struct tl_book_policy *at = book->policies;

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

bool tl_book_policy_known(const struct tl_casebook *book, const struct tl_hash *hash)
{
    return tl_hash_eq(hash, &(struct tl_hash){{0}}) || find(book, hash) != NULL;
}

enum tl_status tl_book_policies_read(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_ask_policies(book->client, &list, why);

    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair))
        if (pair.key.len != 0 && pair.key.ptr[0] == TL_STATE_POLICY) /* rule tables come too */
            tl_book_policies_add(book, pair.value);
    return status;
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

void tl_book_policies_free(struct tl_casebook *book)
{
    while (book->policies != NULL) {
        struct tl_book_policy *next = book->policies->next;

        tl_mem_free(book->policies);
        book->policies = next;
    }
}
