/* Checks and metrics of the node, from one status. */
#include "parts.h"

#include "client/business_date.h"
#include "client/names.h"
#include "client/requests.h"

struct tl_node_health tl_node_health(struct tl_workspace *ws)
{
    struct tl_node_health node = {.up = false};
    struct tl_why ignored = {0};
    struct tl_list members;
    struct tl_peer peer;
    enum tl_status status = tl_workspace_reach(ws, &ignored);

    if (status == TL_OK)
        status = tl_ask_status(ws->client, &node.status, &ignored);
    node.late = status == TL_ERR_TIMEOUT || status == TL_ERR_FULL;
    if (status != TL_OK)
        return node;
    node.up = true;
    node.quorum = tl_names(ws->client)->quorum;
    for (members = node.status.members; tl_list_next(&members, &tl_peer_record, &peer);)
        node.reachable += peer.up;
    return node;
}

/* 0 if the node has no such counter. */
static uint64_t counter_of(const struct tl_node_health *node, const char *name)
{
    return tl_counter_of(node->status.counters, name, 0);
}

void tl_node_checks(const struct tl_node_health *node, struct tl_health *health)
{
    health->members = node->up ? (uint32_t)node->status.members.count : 0;
    health->late = node->late;
    health->members_up = node->reachable;
    health->passed[TL_HEALTH_NODE] = node->up;
    health->passed[TL_HEALTH_QUORUM] = node->up && node->reachable >= node->quorum;
    health->passed[TL_HEALTH_VOTING] = node->up && counter_of(node, "stopped_voting") == 0;
    health->passed[TL_HEALTH_CURRENT] = node->up && node->status.waiting_for.len == 0;
}

/* ---- metrics ---- */

static void write_counters(const struct tl_node_health *node, FILE *to)
{
    static const struct {
        const char *counter;
        const char *name;
        const char *help;
    } known[] = {
        {"stopped_voting", "tally_stopped_voting", "1 if an alarm has stopped the node's voting."},
        {"mempool_bytes", "tally_mempool_bytes", "Size of the entries that wait for a block."},
        {"memory_bytes", "tally_node_memory_bytes", "Resident memory of the node."},
        {TL_COUNTER_BACKUP, "tally_backup_timestamp_seconds", "Time of the last backup; 0: none."},
        {"envelopes_final", "tally_batches_final_total", "Batches of entries that became final."},
        {"envelopes_refused", "tally_batches_refused_total", "Batches that the node refused."},
        {"views_timed_out", "tally_views_timed_out_total", "Leaders that did not finish in time."},
        {"requests", "tally_node_requests_total", "Requests of clients to the node."},
        {"requests_refused", "tally_node_requests_refused_total", "Requests that it refused."},
        {"evidence", "tally_evidence_total", "Proofs that a member signed conflicting messages."}};

    for (size_t i = 0; i < TL_COUNT(known); i++)
        tl_metric(to, known[i].name, known[i].help, (double)counter_of(node, known[i].counter));
}

static void write_disks(const struct tl_node_health *node, FILE *to)
{
    static const char name[] = "tally_disk_free_bytes";
    const size_t prefix = strlen(TL_COUNTER_FREE);
    struct tl_list counters = node->status.counters;
    struct tl_counter counter;

    tl_metric_begin(to, name, "Free space of each disk, named for the first data on it.");
    while (tl_list_next(&counters, &tl_counter_record, &counter))
        if (counter.name.len > prefix && memcmp(counter.name.ptr, TL_COUNTER_FREE, prefix) == 0)
            tl_metric_sample(to, name, "disk",
                             tl_bytes(counter.name.ptr + prefix, counter.name.len - prefix),
                             (double)counter.value);
}

static void write_members(const struct tl_node_health *node, FILE *to)
{
    struct tl_list members;
    struct tl_peer peer;

    tl_metric_begin(to, "tally_member_up", "1 if the node is connected to that member.");
    for (members = node->status.members; tl_list_next(&members, &tl_peer_record, &peer);)
        tl_metric_sample(to, "tally_member_up", "member", peer.id, peer.up);
    tl_metric_begin(to, "tally_member_height", "The highest block that the member has reported.");
    for (members = node->status.members; tl_list_next(&members, &tl_peer_record, &peer);)
        tl_metric_sample(to, "tally_member_height", "member", peer.id, (double)peer.height);
}

void tl_node_metrics(const struct tl_node_health *node, FILE *to)
{
    const struct tl_node_status *status = &node->status;

    tl_metric(to, "tally_node_up", "1 if the node answers.", node->up);
    if (!node->up)
        return;
    tl_metric_begin(to, "tally_node_info", "The node's version.");
    tl_metric_sample(to, "tally_node_info", "version", status->version, 1);
    tl_metric(to, "tally_node_uptime_seconds", "Time since the node started.",
              (double)status->uptime_ms / 1000);
    tl_metric(to, "tally_node_waiting", "1 if the node is catching up or cannot make progress.",
              status->waiting_for.len > 0);
    tl_metric(to, "tally_height", "The last final block.", (double)status->height);
    tl_metric(to, "tally_ledger_records", "Records on the ledger, of all members.",
              (double)status->log_size);
    tl_metric(to, "tally_final_age_seconds", "Time since the last final block.",
              (double)status->final_age_ms / 1000);
    tl_metric(to, "tally_quorum", "Members that must be reachable.", node->quorum);
    write_members(node, to);
    write_counters(node, to);
    write_disks(node, to);
}
