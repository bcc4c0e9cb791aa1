/* requests.h -- one typed function for each request to a node (tl/api.h).
 *
 * Each is tl_client_call, with its retries and errors.  A reply borrows from the client until its
 * next request.  Entries go through submit.h. */
#ifndef TL_REQUESTS_H
#define TL_REQUESTS_H

#include "client.h"

#include "tl/vault_record.h"

TL_MUST_USE enum tl_status tl_ask_status(struct tl_client *client, struct tl_node_status *reply,
                                         struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_members(struct tl_client *client, struct tl_member_list *reply,
                                          struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_sequence(struct tl_client *client,
                                           const struct tl_sequence_query *query,
                                           struct tl_sequence_reply *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_case(struct tl_client *client, const struct tl_case_query *query,
                                       struct tl_case_reply *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_history(struct tl_client *client,
                                          const struct tl_history_query *query,
                                          struct tl_leaf_page *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_scan(struct tl_client *client, const struct tl_scan_query *query,
                                       struct tl_case_page *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_refs(struct tl_client *client, const struct tl_refs_query *query,
                                       struct tl_refs_reply *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_leaf(struct tl_client *client, const struct tl_leaf_query *query,
                                       struct tl_leaf_item *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_receipt(struct tl_client *client,
                                          const struct tl_leaf_query *query, struct tl_blob *reply,
                                          struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_proof(struct tl_client *client, const struct tl_leaf_query *query,
                                        struct tl_blob *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_checkpoint(struct tl_client *client, struct tl_blob *reply,
                                             struct tl_why *why);
/* The checkpoint with a consistency proof, as a witness takes it. */
TL_MUST_USE enum tl_status tl_ask_growth(struct tl_client *client,
                                         const struct tl_growth_query *query, struct tl_blob *reply,
                                         struct tl_why *why);
/* A page that ends at its tip has every block that was final when the call began. */
TL_MUST_USE enum tl_status tl_ask_block(struct tl_client *client,
                                        const struct tl_block_query *query,
                                        struct tl_block_page *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_header(struct tl_client *client,
                                         const struct tl_block_query *query,
                                         struct tl_block_page *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_totals(struct tl_client *client, struct tl_pair_list *reply,
                                         struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_policies(struct tl_client *client, struct tl_pair_list *reply,
                                           struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_permit(struct tl_client *client,
                                         const struct tl_permit_query *query,
                                         struct tl_permit_reply *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_epochs(struct tl_client *client, struct tl_blob *reply,
                                         struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_motions(struct tl_client *client, struct tl_pair_list *reply,
                                          struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_case_receipt(struct tl_client *client,
                                               const struct tl_case_claim_query *query,
                                               struct tl_blob *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_vault_get(struct tl_client *client,
                                            const struct tl_vault_query *query,
                                            struct tl_personal *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_vault_log(struct tl_client *client,
                                            const struct tl_vault_log_query *query,
                                            struct tl_vault_log_page *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_vault_destroyed(struct tl_client *client,
                                                  const struct tl_case_id *query,
                                                  struct tl_vault_destroyed *reply,
                                                  struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_erasures(struct tl_client *client,
                                           const struct tl_erasure_query *query,
                                           struct tl_case_page *reply, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_evidence(struct tl_client *client, struct tl_pair_list *reply,
                                           struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_programs(struct tl_client *client, struct tl_program_list *reply,
                                           struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_backup(struct tl_client *client,
                                         const struct tl_backup_query *query, struct tl_why *why);
TL_MUST_USE enum tl_status tl_ask_feed(struct tl_client *client, const struct tl_feed_query *query,
                                       struct tl_feed_page *reply, struct tl_why *why);
/* TL_ERR_ENCODING: the node is older than this request. */
TL_MUST_USE enum tl_status tl_ask_statements(struct tl_client *client,
                                             const struct tl_statements_query *query,
                                             struct tl_pair_list *reply, struct tl_why *why);

#endif
