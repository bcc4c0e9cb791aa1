/* Divides a deposit's share, so that one of its checks can come back. */
#include "private.h"

#include "base/mem.h"

#define SUFFIX_LEN 2u

const struct tl_share *tl_bundle_of(const struct tl_bank_items *all,
                                    const struct tl_bank_item *credit, const struct tl_share *share)
{
    const struct tl_share *own = NULL;
    struct tl_clues *clues;

    if (credit == NULL || credit->chosen.currency != 0 || share->debt == TL_NO_DEBT ||
        !tl_item_owns(credit, share))
        return NULL;
    for (size_t i = 0; i < credit->chosen.count; i++)
        if (credit->chosen.share[i].debt == share->debt &&
            strcmp(credit->chosen.share[i].payment, share->payment) == 0)
            own = &credit->chosen.share[i];
    clues = tl_mem_new(1, sizeof *clues);
    tl_clues_find(clues, &all->debts, &credit->line);
    if (clues->payers > 0 || clues->strong)
        own = NULL;
    tl_mem_free(clues);
    return own;
}

static struct tl_share part_of(struct tl_bank_items *all, struct tl_share share, char letter,
                               int64_t minor)
{
    TL_TEXT(name, "%s-%c", share.payment, letter);

    share.payment = tl_texts_keep(&all->debts.pool, tl_bytes_str(name));
    share.minor = minor;
    return share;
}

struct tl_share *tl_bundle_divide(struct tl_bank_items *all, struct tl_bank_item *credit,
                                  const struct tl_share *bundle, int64_t minor)
{
    const struct tl_share *old = credit->chosen.share;
    const size_t at = (size_t)(bundle - old);
    struct tl_share *share;

    if (strlen(bundle->payment) + SUFFIX_LEN > TL_EXT_REF_MAX)
        return NULL;
    share = tl_texts_room(&all->debts.pool, (credit->chosen.count + 1u) * sizeof *share);
    for (size_t i = 0; i < credit->chosen.count; i++)
        share[i + (i > at)] = old[i];
    share[at] = part_of(all, *bundle, 'a', minor);
    share[at + 1u] = part_of(all, *bundle, 'b', bundle->minor - minor);
    credit->chosen.share = share;
    credit->chosen.count++;
    credit->released = true;
    tl_item_end(credit, TL_ITEM_POSTING, credit->chosen.reason);
    return &share[at];
}

bool tl_bundle_is_part(const char *payment)
{
    const size_t prefix = strlen(TL_ITEM_PREFIX);
    const size_t len = strlen(payment);

    return len >= prefix + TL_ITEM_ID + SUFFIX_LEN &&
           strncmp(payment, TL_ITEM_PREFIX, prefix) == 0 && payment[len - SUFFIX_LEN] == '-';
}

bool tl_bundle_step_back(struct tl_bank_items *all, struct tl_share *share)
{
    const size_t len = strlen(share->payment);

    if (!tl_bundle_is_part(share->payment) || share->payment[len - 1u] != 'a')
        return false;
    share->payment = tl_texts_keep(&all->debts.pool, tl_bytes(share->payment, len - SUFFIX_LEN));
    return true;
}
