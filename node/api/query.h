/* query.h -- what files that answer questions share. */
#ifndef TL_NODE_QUERY_H
#define TL_NODE_QUERY_H

#include "node.h"

/* Lists are gathered in scratch2 and copied when their record is written. */
static inline struct tl_buf query_list(struct tl_node *node)
{
    return tl_buf(node->scratch2, TL_API_PAGE_BYTES);
}

static inline struct tl_readable query_ledger(struct tl_node *node)
{
    return (struct tl_readable){.chain = node->chain,
                                .genesis = &node->genesis,
                                .members = &node->epoch.genesis,
                                .chain_id = &node->chain_id,
                                .genesis_file =
                                    tl_bytes(node->genesis_file.text, node->genesis_file.len),
                                .epoch = node->epoch.number,
                                .rules = node->epoch.genesis.rules,
                                .scratch = node->scratch,
                                .scratch2 = node->scratch2,
                                .scratch_bytes = node->scratch_bytes,
                                .host = node};
}

/* TRIAL: the decisions that an entry would cause. */
enum tl_status tl_query_trial(struct tl_node *node, const struct tl_asking *asking,
                              struct tl_buf *out);
/* RECORDS and VAULTS (tl/records_place.h). */
enum tl_status tl_query_records(struct tl_node *node, const struct tl_asking *asking,
                                struct tl_buf *out);
enum tl_status tl_query_vaults(struct tl_node *node, const struct tl_asking *asking,
                               struct tl_buf *out);

#endif
