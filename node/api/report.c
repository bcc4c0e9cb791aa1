/* Answers STATUS, MEMBERS and PROGRAMS: where the node and the other members stand. */
#include "api/health.h"
#include "node.h"

#include "tl/aside.h"
#include "tl/clock.h"
#include "tl/days.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The second number of statm is the resident pages. */
static uint64_t memory_used(void)
{
    FILE *file = fopen("/proc/self/statm", "r");
    char line[128] = "";
    char *end = line;
    uint64_t pages;

    if (file == NULL)
        return 0;
    if (fgets(line, sizeof line, file) == NULL)
        line[0] = '\0';
    (void)fclose(file);
    (void)strtoull(line, &end, 10);
    pages = strtoull(end, NULL, 10);
    return pages * (uint64_t)sysconf(_SC_PAGESIZE);
}

static bool is_up(const struct tl_net_peer *peer)
{
    return peer->in && peer->out;
}

static void add_members(struct tl_node *node, struct tl_list *list, struct tl_buf *buf)
{
    for (uint32_t m = 0; m < node->voters.count; m++) {
        struct tl_net_peer peer;
        struct tl_member member;
        struct tl_peer item;

        if (!tl_genesis_member(&node->epoch.genesis, m, &member))
            continue;
        tl_net_peer(node->net, m, &peer);
        item = (struct tl_peer){.id = member.id,
                                .address = member.address,
                                .roles = member.roles,
                                .self = m == node->self,
                                .up = m == node->self || is_up(&peer),
                                .height = node->peer_height[m],
                                .dropped = peer.dropped,
                                .faults = peer.faults};
        if (peer.address[0] != '\0')
            item.address = tl_bytes_str(peer.address);
        /* A restored member is lower than it once was. */
        if (node->standings.of[m].told && node->standings.of[m].height < node->standings.past[0])
            item.height = node->standings.of[m].height;
        if (item.self)
            item.height = tl_chain_durable_height(node->chain);
        tl_list_add(list, buf, &tl_peer_record, &item);
    }
}

static void add_counter(struct tl_list *list, struct tl_buf *buf, const char *name, uint64_t value)
{
    struct tl_counter counter = {tl_bytes_str(name), value};

    tl_list_add(list, buf, &tl_counter_record, &counter);
}

/* Counters: the reply's other fields are what released clients know. */
static void add_room(const struct tl_node *node, struct tl_list *list, struct tl_buf *buf)
{
    for (uint32_t i = 0; i < node->room.disks; i++) {
        const struct tl_disk *disk = &node->room.disk[i];
        char name[40];

        (void)snprintf(name, sizeof name, TL_COUNTER_FREE "%s", disk->name);
        add_counter(list, buf, name, disk->free_bytes);
        if (disk->days_left == UINT64_MAX)
            continue;
        (void)snprintf(name, sizeof name, TL_COUNTER_DAYS "%s", disk->name);
        add_counter(list, buf, name, disk->days_left);
    }
}

static void add_counters(struct tl_node *node, struct tl_list *list, struct tl_buf *buf)
{
    struct tl_bft_status bft;

#define X(name) add_counter(list, buf, #name, node->count.name);
    TL_NODE_COUNTERS(X)
#undef X
#define X(name) add_counter(list, buf, #name, node->damage.total.name);
    TL_DAMAGE_TOTALS(X)
#undef X
    add_counter(list, buf, TL_COUNTER_REPAIRING, tl_damage_repairing(node));
    add_counter(list, buf, TL_COUNTER_DAMAGE, node->damage.alarms);
    add_counter(list, buf, "mempool_envelopes", tl_mempool_count(node->mempool));
    add_counter(list, buf, "mempool_bytes", tl_mempool_bytes(node->mempool));
    add_counter(list, buf, "mailbox_refused", tl_mailbox_refused(node->mailbox));
    add_counter(list, buf, "signature_jobs", tl_workers_busy(node->pool));
    add_counter(list, buf, "strangers", tl_net_strangers(node->net));
    add_counter(list, buf, "memory_bytes", memory_used());
    add_room(node, list, buf);
    if (node->room.backup_s != 0)
        add_counter(list, buf, TL_COUNTER_BACKUP, node->room.backup_s);
    tl_bft_status(node->core, &bft);
    add_counter(list, buf, "stopped_voting", node->tripwire.tripped || bft.halted ? 1 : 0);
    add_counter(list, buf, TL_COUNTER_REJOINING, node->rejoining.due ? 1 : 0);
    add_counter(list, buf, "diverged_height", node->tripwire.found.height);
}

static void add_health(const struct tl_node *node, const struct tl_health_finding *health,
                       struct tl_list *list, struct tl_buf *buf)
{
    add_counter(list, buf, TL_COUNTER_TROUBLE, health->cause);
    add_counter(list, buf, TL_COUNTER_MAY_STOP, health->may_stop);
    add_counter(list, buf, TL_COUNTER_CAN_STOP, health->can_stop);
    for (uint32_t m = 0; m < node->voters.count; m++) {
        char name[24];

        (void)snprintf(name, sizeof name, TL_COUNTER_MEMBER "%u", (unsigned)m);
        add_counter(list, buf, name, tl_member_health_pack(health->member[m]));
    }
}

/* Copied: the store lends it until the next read. */
static struct tl_bytes elsewhere(struct tl_node *node, uint8_t room[TL_API_REASON_MAX])
{
    struct tl_bytes text = tl_chain_elsewhere(node->chain);

    if (text.len > TL_API_REASON_MAX)
        text.len = TL_API_REASON_MAX;
    if (text.len != 0)
        memcpy(room, text.ptr, text.len);
    return tl_bytes(room, text.len);
}

const char *tl_report_pruned(struct tl_node *node, char text[TL_API_REASON_MAX])
{
    const struct tl_kept *kept = tl_chain_kept(node->chain);
    struct tl_bytes where = tl_chain_elsewhere(node->chain);

    if (where.len == 0)
        where = tl_bytes_str("another member or an archive");
    if (where.len > TL_API_REASON_MAX / 2)
        where.len = TL_API_REASON_MAX / 2;
    (void)snprintf(
        text, TL_API_REASON_MAX,
        "%s has only blocks from %llu and records from %llu onward; get older ones from: %.*s",
        node->id, (unsigned long long)kept->height, (unsigned long long)kept->leaf, (int)where.len,
        (const char *)where.ptr);
    return text;
}

/* Clients close no day that the contract would find is not over. */
static void add_day_counters(const struct tl_node *node, struct tl_list *list, struct tl_buf *buf)
{
    const int32_t over_on = tl_last_day_over(&node->epoch.genesis, tl_clock_wall_ms());

    if (!tl_days_must_be_over(&node->epoch) || over_on < 0)
        return;
    add_counter(list, buf, TL_COUNTER_DAY_OVER, (uint64_t)over_on);
    add_counter(list, buf, TL_COUNTER_NEXT_DAY_OVER,
                (uint64_t)tl_day_end_s(&node->epoch.genesis, over_on + 1));
}

void tl_report_status(struct tl_node *node, struct tl_buf *out)
{
    struct tl_buf buf = tl_buf(node->scratch2, node->scratch_bytes);
    const struct tl_tip *tip = tl_chain_tip(node->chain);
    uint64_t now_ms = tl_clock_mono_ms();
    struct tl_bft_status bft;
    struct tl_clock clock;
    struct tl_health_finding health;
    uint64_t aside;
    uint8_t where[TL_API_REASON_MAX];
    struct tl_node_status s = {.version = tl_bytes_str(TL_VERSION),
                               .ledger = node->genesis.name,
                               .member = tl_bytes_str(node->id),
                               .chain_id = node->chain_id,
                               .height = tip->height,
                               .block_hash = tip->hash,
                               .log_size = tip->log_size,
                               .log_root = tip->log_root,
                               .state_root = tip->state_root,
                               .final_age_ms = now_ms - node->final_ms,
                               .uptime_ms = now_ms - node->started_ms};

    tl_bft_status(node->core, &bft);
    s.view = bft.view;
    if (tl_clock_load(&clock, tl_chain_state(node->chain), &node->genesis) != TL_OK)
        clock = (struct tl_clock){0};
    s.business_date = clock.closed_on;
    s.blocks_from = tl_chain_kept(node->chain)->height;
    s.leaves_from = tl_chain_kept(node->chain)->leaf;
    s.elsewhere = elsewhere(node, where);
    tl_health_judge(node, &health);
    s.waiting_for = tl_bytes_str(health.text);
    add_members(node, &s.members, &buf);
    add_counters(node, &s.counters, &buf);
    add_counter(&s.counters, &buf, TL_COUNTER_WORK, clock.work_left);
    add_health(node, &health, &s.counters, &buf);
    add_day_counters(node, &s.counters, &buf);
    if (tl_day_due_to_close(&node->epoch, clock.closed_on, UINT64_MAX) > clock.closed_on)
        add_counter(&s.counters, &buf, TL_COUNTER_NODES_CLOSE, 1);
    if (tl_aside_count(tl_chain_state(node->chain), (uint8_t)node->self, &aside) == TL_OK &&
        aside != 0)
        add_counter(&s.counters, &buf, TL_COUNTER_ASIDE, aside);
    tl_record_write(&tl_node_status_record, &s, out);
}

void tl_report_members(struct tl_node *node, struct tl_buf *out)
{
    struct tl_buf buf = tl_buf(node->scratch2, node->scratch_bytes);
    struct tl_member_list list = {0};

    add_members(node, &list.members, &buf);
    tl_record_write(&tl_member_list_record, &list, out);
}

static struct tl_program program_of(struct tl_node *node, uint32_t m,
                                    const struct tl_net_peer *peer)
{
    const struct tl_net_said *said = &peer->said;

    if (m == node->self)
        return (struct tl_program){.up = true,
                                   .known = true,
                                   .program = tl_bytes_str(TL_VERSION),
                                   .wire = TL_WIRE_LEVEL,
                                   .rules_oldest = TL_RULES_OLDEST,
                                   .rules_newest = TL_RULES_NEWEST};
    return (struct tl_program){
        .up = is_up(peer),
        .known = said->known,
        .program = tl_bytes_str(said->program),
        .wire = said->wire,
        .rules_oldest = said->rules_oldest,
        .rules_newest = said->rules_newest,
        .heard_age_ms = peer->heard_ms == 0 ? -1 : (int64_t)(tl_clock_mono_ms() - peer->heard_ms)};
}

void tl_report_programs(struct tl_node *node, struct tl_buf *out)
{
    struct tl_buf buf = tl_buf(node->scratch2, node->scratch_bytes);
    struct tl_program_list list = {0};
    struct tl_member member;

    for (uint32_t m = 0; m < node->voters.count; m++) {
        struct tl_net_peer peer;
        struct tl_program program;

        if (!tl_genesis_member(&node->epoch.genesis, m, &member))
            continue;
        tl_net_peer(node->net, m, &peer);
        program = program_of(node, m, &peer);
        program.id = member.id;
        tl_list_add(&list.programs, &buf, &tl_program_record, &program);
    }
    tl_record_write(&tl_program_list_record, &list, out);
}
