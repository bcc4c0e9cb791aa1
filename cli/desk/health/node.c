/* The node's own finding on its health, as rows and as metrics. */
#include "parts.h"

#include "client/business_date.h"
#include "client/names.h"
#include "client/requests.h"

#include "tl/api_damage.h"

/* Under load, a member's last report is always a few blocks old. */
#define LEVEL_BLOCKS 32u

/* 0 if the node has no such counter. */
static uint64_t counter_of(const struct tl_node_health *node, const char *name)
{
    return tl_counter_of(node->status.counters, name, 0);
}

/* An export, or a node that has yet to restart after an upgrade, reports no finding.  Connections
 * and heights are then all there is to go by. */
static void estimate(struct tl_node_health *node, const struct tl_epoch *epoch)
{
    const struct tl_node_status *status = &node->status;
    const uint64_t slack = status->final_age_ms < 1000u ? LEVEL_BLOCKS : 0;
    struct tl_list members = status->members;
    struct tl_peer peer;
    uint32_t level = 0;

    node->estimated = true;
    node->cause = status->waiting_for.len > 0 ? TL_TROUBLE_STALLED : TL_TROUBLE_NONE;
    for (uint32_t m = 0; tl_list_next(&members, &tl_peer_record, &peer); m++) {
        node->member[m].state = !peer.up                               ? TL_VOTER_DOWN
                                : peer.height + slack < status->height ? TL_VOTER_CATCHING_UP
                                                                       : TL_VOTER_UNCONFIRMED;
        if ((tl_epoch_silent(epoch) >> m & 1u) != 0)
            node->member[m].state =
                (epoch->removed >> m & 1u) != 0 ? TL_VOTER_REMOVED : TL_VOTER_SUSPENDED;
        level += node->member[m].state == TL_VOTER_UNCONFIRMED;
    }
    if (node->cause == TL_TROUBLE_NONE && level > node->quorum)
        node->may_stop = level - node->quorum;
    node->can_stop = node->may_stop > 0;
}

static void read_finding(struct tl_node_health *node)
{
    node->cause = (enum tl_trouble)counter_of(node, TL_COUNTER_TROUBLE);
    node->may_stop = (uint32_t)counter_of(node, TL_COUNTER_MAY_STOP);
    node->can_stop = counter_of(node, TL_COUNTER_CAN_STOP) != 0;
    for (uint32_t m = 0; m < node->status.members.count; m++) {
        TL_TEXT(name, TL_COUNTER_MEMBER "%u", (unsigned)m);

        node->member[m] = tl_member_health_unpack(counter_of(node, name));
    }
}

static enum tl_trouble cause_of_failure(enum tl_status status, const char *text)
{
    if (strstr(text, TL_REFUSAL_DISK_FULL) != NULL)
        return TL_TROUBLE_DISK_FULL;
    if (strstr(text, TL_REFUSAL_REPAIRING) != NULL)
        return TL_TROUBLE_REPAIRING;
    for (uint64_t alarm = 1; *tl_damage_remedy(alarm) != '\0'; alarm *= 2u)
        if (strstr(text, tl_damage_remedy(alarm)) != NULL)
            return TL_TROUBLE_DAMAGED;
    return status == TL_ERR_TIMEOUT || status == TL_ERR_FULL ? TL_TROUBLE_NO_ANSWER
                                                             : TL_TROUBLE_DOWN;
}

enum tl_status tl_node_health_ask(struct tl_workspace *ws, struct tl_node_health *node,
                                  struct tl_why *why)
{
    enum tl_status status = tl_workspace_reach(ws, why);

    *node = (struct tl_node_health){.up = false};
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_ask_status(ws->client, &node->status, why),
                             "cannot get the status");
    if (status != TL_OK) {
        node->cause = cause_of_failure(status, why->text);
        return status;
    }
    node->up = true;
    node->quorum = tl_names(ws->client)->quorum;
    node->damage = counter_of(node, TL_COUNTER_DAMAGE);
    if (tl_counter_of(node->status.counters, TL_COUNTER_TROUBLE, UINT64_MAX) == UINT64_MAX)
        estimate(node, tl_names_epoch(ws->client));
    else
        read_finding(node);
    return TL_OK;
}

struct tl_node_health tl_node_health(struct tl_workspace *ws)
{
    struct tl_node_health node;

    (void)!tl_node_health_ask(ws, &node, &(struct tl_why){0});
    return node;
}

/* ---- rows ---- */

void tl_node_health_show(const struct tl_node_health *node, struct tl_json *row)
{
    TL_SET(row, TL_BOOL("healthy", node->cause == TL_TROUBLE_NONE),
           TL_STR("health", tl_trouble_name(node->cause)));
    if (node->cause != TL_TROUBLE_NONE)
        tl_json_set_str(row, "remedy", tl_trouble_remedy(node->cause));
}

void tl_member_health_show(struct tl_member_health member, struct tl_json *row)
{
    static const char *const roots[] = {"unknown", "agrees", "differs"};
    const bool by_link = member.state == TL_VOTER_DOWN && member.fault != TL_LINK_OK;

    TL_TEXT(reason, "%s%s%s", tl_member_state_text(member.state), by_link ? ": " : "",
            by_link ? tl_link_fault_text(member.fault) : "");
    TL_SET(row, TL_STR("state", tl_member_state_name(member.state)),
           TL_STR("root", roots[member.root < TL_COUNT(roots) ? member.root : TL_ROOT_UNKNOWN]));
    if (member.state != TL_VOTER_VOTING)
        tl_json_set_str(row, "reason", reason);
    if (member.fault != TL_LINK_OK)
        tl_json_set_str(row, "link", tl_link_fault_name(member.fault));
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
        {TL_COUNTER_REPAIRING, "tally_damage_repairing", "Damaged items that the node repairs."},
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
    tl_metric_begin(to, "tally_member_voting", "1 if that member has shown that it can vote.");
    members = node->status.members;
    for (uint32_t m = 0; tl_list_next(&members, &tl_peer_record, &peer); m++)
        if (node->member[m].state != TL_VOTER_REMOVED &&
            node->member[m].state != TL_VOTER_SUSPENDED)
            tl_metric_sample(to, "tally_member_voting", "member", peer.id,
                             node->member[m].state == TL_VOTER_VOTING);
    tl_metric_begin(to, "tally_member_height", "The highest block that the member has reported.");
    for (members = node->status.members; tl_list_next(&members, &tl_peer_record, &peer);)
        tl_metric_sample(to, "tally_member_height", "member", peer.id, (double)peer.height);
}

void tl_node_metrics(const struct tl_node_health *node, FILE *to)
{
    const struct tl_node_status *status = &node->status;

    tl_metric(to, "tally_healthy", "1 if the node can record an entry now.",
              node->cause == TL_TROUBLE_NONE);
    tl_metric_begin(to, "tally_health_info", "Why the node cannot record, or 'healthy'.");
    tl_metric_sample(to, "tally_health_info", "cause", tl_bytes_str(tl_trouble_name(node->cause)),
                     1);
    tl_metric(to, "tally_damage_alarm", "1 if the node has damage that it cannot repair.",
              node->damage != 0 || node->cause == TL_TROUBLE_DAMAGED);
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
    tl_metric(to, "tally_members_may_stop", "More voters that may stop while the ledger goes on.",
              node->may_stop);
    write_members(node, to);
    write_counters(node, to);
    write_disks(node, to);
}
