/* Follows epoch links from the genesis file on, each proven by the quorum before it. */
#include "epoch_walk.h"

enum tl_status tl_epochs_walk(struct tl_epoch *epoch, struct tl_bytes file,
                              const struct tl_genesis_file *genesis,
                              const struct tl_epochs_visit *visit, struct tl_why *why)
{
    struct tl_epoch_chain chain;
    struct tl_epoch_link link;
    struct tl_header header;
    const char *rule = "";
    enum tl_status status = tl_record_decode(&tl_epoch_chain_record, &chain, file);

    if (status != TL_OK)
        return tl_why_set(why, status, "the epochs are not in canonical form");
    if (!tl_hash_eq(&chain.chain_id, &genesis->chain_id))
        return tl_why_set(why, TL_ERR_WRONG_CHAIN, "the epochs belong to another ledger");
    tl_epoch_first(epoch, &genesis->genesis);
    if (visit != NULL)
        visit->epoch(visit->host, epoch, 1);
    while (tl_list_next(&chain.links, &tl_epoch_link_record, &link)) {
        status = tl_epoch_step(epoch, &link, &genesis->chain_id, &rule);
        if (status != TL_OK)
            return tl_why_set(why, status, "after epoch %llu: %s",
                              (unsigned long long)epoch->number, rule);
        if (visit != NULL && tl_header_decode(&header, link.header) == TL_OK)
            visit->epoch(visit->host, epoch, header.height + 1);
    }
    return TL_OK;
}

enum tl_status tl_epoch_walk(struct tl_epoch *epoch, struct tl_bytes file,
                             const struct tl_genesis_file *genesis, struct tl_why *why)
{
    return tl_epochs_walk(epoch, file, genesis, NULL, why);
}
