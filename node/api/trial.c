/* TRIAL: applies an entry or a series to a scratch state, and answers with the decisions. */
#include "query.h"

#include "tl/api_trial.h"
#include "tl/bureau_view.h"
#include "tl/clock.h"
#include "tl/trial.h"

struct gathering {
    struct tl_buf buf;
    struct tl_trial_reply reply;
    bool bureau; /* tl_reads_as_bureau */
};

static enum tl_status add_decision(void *host, struct tl_bytes decision)
{
    struct gathering *g = host;
    struct tl_decision head;

    if (g->bureau &&
        (tl_decision_decode(&head, NULL, NULL, decision) != TL_OK || !tl_bureau_hears(head.type)))
        return TL_OK;
    if (g->reply.decisions.count == TL_API_PAGE_MAX)
        return TL_ERR_LIMIT;
    tl_list_add(&g->reply.decisions, &g->buf, &tl_blob_record, &(struct tl_blob){decision});
    return g->buf.full ? TL_ERR_LIMIT : TL_OK;
}

struct finding_list {
    struct tl_buf buf;
    struct tl_series_reply reply;
};

static void add_finding(void *host, uint32_t position, struct tl_bytes decision)
{
    struct finding_list *list = host;

    tl_list_add(&list->reply.findings, &list->buf, &tl_series_finding_record,
                &(struct tl_series_finding){position, decision});
}

/* The contract ends a series where it would end an envelope, so the loop waits no longer for it. */
static enum tl_status try_series(struct tl_node *node, struct tl_series_trial trial,
                                 struct tl_buf *out)
{
    struct finding_list list = {.buf = query_list(node)};

    trial.found = add_finding;
    trial.host = &list;
    list.reply.status = (uint8_t)tl_contract_try_series(node->contract, tl_chain_state(node->chain),
                                                        &trial, &list.reply.tried);
    if (list.buf.full)
        return TL_ERR_LIMIT;
    tl_record_write(&tl_series_reply_record, &list.reply, out);
    return TL_OK;
}

enum tl_status tl_query_trial(struct tl_node *node, const struct tl_asking *asking,
                              struct tl_buf *out)
{
    const struct tl_tip *tip = tl_chain_tip(node->chain);
    const uint64_t now_ms = tl_clock_wall_ms();
    const struct tl_exec_block next = {.genesis = &node->genesis,
                                       .chain_id = &node->chain_id,
                                       .height = tip->height + 1u,
                                       .time_ms = now_ms > tip->time_ms ? now_ms : tip->time_ms,
                                       .parent_time_ms = tip->time_ms,
                                       .first_leaf = tip->log_size};
    struct gathering g = {query_list(node),
                          {.height = tip->height},
                          tl_reads_as_bureau(node->epoch.genesis.rules, asking->author)};
    struct tl_permit_query q;
    struct tl_series_query series;
    struct tl_arena scratch;
    enum tl_status st;

    tl_arena_init(&scratch, node->scratch, node->scratch_bytes);
    if (tl_record_decode(&tl_series_query_record, &series, asking->request->body) == TL_OK)
        return try_series(
            node,
            (struct tl_series_trial){series.entries, asking->author, &next, .scratch = &scratch},
            out);
    st = tl_record_decode(&tl_permit_query_record, &q, asking->request->body);
    if (st != TL_OK)
        return st;
    st = tl_contract_try(
        node->contract, tl_chain_state(node->chain),
        &(struct tl_entry_trial){q.entry, asking->author, &next, &scratch, add_decision, &g});
    if (st == TL_OK)
        tl_record_write(&tl_trial_reply_record, &g.reply, out);
    return st;
}
