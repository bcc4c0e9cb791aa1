/* Machines: starting them, letting them run, taking their power away. */
#include "sim.h"

#include "tl/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DAY_MS UINT64_C(86400000)

uint64_t host_mono_ms(const struct host *host)
{
    return (uint64_t)((int64_t)(DAY_MS + host->sim->now_ms) * (1000 + host->drift_permille) / 1000);
}

/* A clock that is wrong before the world heals, and right after. */
uint64_t host_wall_ms(const struct host *host)
{
    int64_t off = (int64_t)host->sim->now_ms * host->drift_permille / 1000 + host->wall_jump_ms;

    /* An operator sets up a machine with the right time. */
    if (host->sim->options.leap != 0 && host->sim->now_ms > host->sim->options.chaos_ms / 2 &&
        host->clock_mark_ms != 0)
        off += (int64_t)(365 * DAY_MS);
    return EPOCH_MS + 60000 + host->sim->now_ms + (uint64_t)(host->sim->healed ? 0 : off);
}

bool host_is_honest(const struct host *host)
{
    return !host->twin && !host->liar;
}

uint64_t host_key_epoch(const struct host *host)
{
    const uint64_t in_force = host->node->epoch.number;

    return host->given_epoch > in_force ? host->given_epoch : in_force;
}

void host_plan(struct host *host, uint64_t at_ms)
{
    struct sim *sim = host->sim;
    struct happening *h;

    if (host->node == NULL || (host->turn_at_ms != NOT_PLANNED && host->turn_at_ms <= at_ms))
        return;
    host->turn_at_ms = at_ms;
    h = happen(sim, TURN, at_ms > sim->now_ms ? at_ms - sim->now_ms : 0);
    h->host = host->index;
    h->life = host->life;
    host->turn_seq = h->seq;
}

static bool is_newcomer(const struct host *host)
{
    return host->member >= shape_of(&host->sim->options, 0).count;
}

static void set_config(const struct host *host, struct tl_config *config)
{
    uint32_t after = host->sim->options.snapshot_after;

    (void)snprintf(config->genesis.text, sizeof config->genesis.text, "genesis.tally");
    (void)snprintf(config->keys.text, sizeof config->keys.text, "keys");
    (void)snprintf(config->tls_cert.text, sizeof config->tls_cert.text, "tls.crt");
    (void)snprintf(config->data.text, sizeof config->data.text, "data");
    (void)snprintf(config->journal_a.text, sizeof config->journal_a.text, "journal-a");
    (void)snprintf(config->journal_b.text, sizeof config->journal_b.text, "journal-b");
    (void)snprintf(config->listen.text, sizeof config->listen.text, "here");
    (void)snprintf(config->address.text, sizeof config->address.text, "%s", host->address);
    if (is_newcomer(host) || host->restored || host->given_epoch != 0)
        (void)snprintf(config->peers.text, sizeof config->peers.text, "peers");
    config->mempool_bytes = 16u << 20;
    config->threads = 2;
    config->scrub_share = host == host->sim->rotting ? 50 : 0;
    config->scrub_pause_s = 1;
    config->snapshot_after_blocks = after == 0 ? UINT32_MAX : after;
}

static void come_back(struct host *host, uint64_t in_ms)
{
    happen(host->sim, RESTART, in_ms)->host = host->index;
}

/* Ends the process; the disk is for the caller to deal with. */
static void end_process(struct host *host)
{
    struct tl_node *node = host->node;

    machine_is(host);
    host->sim->result.caught_up += (uint32_t)node->count.blocks_caught_up;
    host->only_repairs =
        host == host->sim->rotting && node->damage.stopped && !node->damage.only_repairs;
    host->disk.off = true;
    tl_node_close(node);
    host->disk.damaged_reads = NULL;
    free(node);
    host->node = NULL;
    host->life++;
    host->turn_at_ms = NOT_PLANNED;
    host->workers_open = 0;
    disk_power(&host->disk);
}

/* Whether what fails may be the disk's fault. */
static bool is_sick(const struct host *host)
{
    const struct options *o = &host->sim->options;

    return host->disk.overwritten != 0 ||
           (!host->sim->healed && (o->disk_permille > 0 || o->full_disk != 0));
}

/* Somebody has looked and said so (tally rejoin); the known-wrong variant is one that
 * begins a new journal as if nothing had been signed. */
static void say_rejoin(struct host *host)
{
    host->rejoins = flaw != FLAW_NO_FENCE;
    host->voted = flaw != FLAW_NO_FENCE;
}

/* A machine whose disk misdirects writes is looked after when it does not go on. */
static void look_after(struct host *host, enum tl_status st)
{
    struct sim *sim = host->sim;

    if (host->disk.overwritten != 0 && host != sim->rotting && ++host->failures >= 2) {
        sim->result.disks_replaced++;
        disk_replace(&host->disk);
        host->base_height = 0;
        host->seen_height = 0;
        say_rejoin(host);
    } else if (host->disk.astray != NULL && st == TL_ERR_CORRUPT) {
        sim->result.journals_doubtful++;
        host->disk.astray = NULL;
        say_rejoin(host);
    }
}

static void start_failed(struct host *host, enum tl_status st, const struct tl_why *why)
{
    struct sim *sim = host->sim;
    bool sick = is_sick(host);

    if (sim->verbose)
        (void)printf("%8llu machine %u does not start: %s\n", (unsigned long long)sim->now_ms,
                     host->index, why->text);
    look_after(host, st);
    if (sick || host->rejoins) {
        come_back(host, 200 + chance(sim, 1000));
        return;
    }
    /* Too few others to ask: the history asks for no progress. */
    if (!host_is_honest(host) || (st == TL_ERR_NO_QUORUM && !within_liveness(&sim->options)))
        return;
    fail_history(sim, SIM_CRASHED, "machine %u does not start: %.160s", host->index, why->text);
}

void host_boot(struct host *host)
{
    struct tl_why why = {0};
    enum tl_status st;

    if (host->node != NULL)
        return;
    machine_is(host);
    host->life++;
    host->turn_at_ms = NOT_PLANNED;
    host->workers_open = 0;
    host->node = grab(1, sizeof *host->node);
    set_config(host, &host->node->config);
    host->node->damage.only_repairs = host->only_repairs;
    host->sim->result.repair_starts += host->only_repairs;
    st = tl_node_open(host->node, &why);
    record(host->sim, "boot", host->index, (uint64_t)st, TL_BYTES_NONE);
    if (st != TL_OK) {
        end_process(host);
        start_failed(host, st, &why);
        return;
    }
    host->sim->result.restarts++;
    check_boot(host);
    host->reconnected = false;
    net_peers_up(host);
    host_plan(host, host->sim->now_ms);
}

static void restore_machine(struct host *host)
{
    host->sim->result.machines_lost++;
    disk_restore(&host->disk);
    host->base_height = host->disk.backup == NULL ? 0 : host->backup_base_height;
    host->seen_height = host->disk.backup == NULL ? 0 : host->backup_seen_height;
    host->clock_mark_ms = 0;
    /* The first plan may not be the current one.  That does no harm here, unless somebody's
     * announcements must be checked against its keys. */
    if (host->sim->moving != NULL)
        host->given_epoch = host->sim->begun;
    else
        host->restored = host->sim->options.epochs != 0;
}

/* A sole voter loses what it recorded after its backup: there is no history to keep. */
static bool others_have_the_history(const struct sim *sim)
{
    return shape_of(&sim->options, sim->epoch).quorum > 1 || sim->options.version < DRAW_SMALL;
}

/* Both copies are gone, maybe with the whole machine. */
static void lose_journal(struct host *host)
{
    struct sim *sim = host->sim;

    if (sim->options.lost_journal == 0 || sim->result.journals_lost != 0 || !host_is_honest(host) ||
        !host->voted)
        return;
    if (chance(sim, 2) == 0 || !others_have_the_history(sim)) {
        if (sim->options.lost_journal == 2 && host->disk.beside == NULL) {
            disk_back_up(&host->disk);
            host->backup_base_height = host->base_height;
            host->backup_seen_height = host->seen_height;
        }
        return;
    }
    sim->result.journals_lost++;
    if (sim->options.lost_journal == 2)
        restore_machine(host);
    disk_lose_journal(&host->disk);
    check_forget(host);
    say_rejoin(host);
    record(sim, "journal-lost", host->index, 0, TL_BYTES_NONE);
}

/* Of a variant: all that is left of the journal is the floor. */
static void prune_journal(struct host *host)
{
    struct sim *sim = host->sim;
    struct tl_sign_fence fence = {{sim->epoch, 1}, 0};
    struct tl_why why = {0};

    for (size_t i = 0; i < sim->saids; i++) {
        if (sim->said[i].member == host->member && sim->said[i].epoch == fence.floor.epoch &&
            sim->said[i].view >= fence.floor.view)
            fence.floor.view = sim->said[i].view + 1;
    }
    machine_is(host);
    disk_lose_journal(&host->disk);
    TL_CHECK(tl_signer_create_fenced("journal-a", "journal-b", &sim->consortium.chain_id, &fence,
                                     &why) == TL_OK);
}

/* kill -9 or a power cut, at once or in the middle of a write. */
void host_crash(struct host *host)
{
    struct sim *sim = host->sim;
    bool power = chance(sim, 4) != 0;
    struct tl_workers *disk = NULL;

    if (host->node == NULL)
        return;
    for (uint32_t i = 0; i < 3; i++)
        disk = host->workers[i].is_disk ? &host->workers[i] : disk;
    machine_is(host);
    if (disk != NULL && disk->first != NULL && permille(sim, sim->options.torn_permille)) {
        host->disk.left = (uint32_t)chance(sim, 6);
        tl_workers_stop(disk);
    }
    end_process(host);
    sim->result.crashes++;
    sim->result.power_cuts += power;
    if (power)
        disk_crash(&host->disk);
    disk_power(&host->disk);
    record(sim, "crash", host->index, power, TL_BYTES_NONE);
    if (flaw == FLAW_PRUNED_SIGNABLE && host->voted)
        prune_journal(host);
    lose_journal(host);
    moves_crashed(host);
    come_back(host, 1 + chance(sim, 2000));
}

/* The node found its machine failing and stopped by itself. */
static void stopped(struct host *host)
{
    struct sim *sim = host->sim;
    enum tl_status st = host->node->failed;
    bool sick = is_sick(host) || sim->options.disk_permille > 0 || sim->options.full_disk != 0;

    end_process(host);
    look_after(host, st);
    if (!sick && host_is_honest(host))
        fail_history(sim, SIM_CRASHED, "machine %u stopped by itself: %s", host->index,
                     tl_status_text(st));
    /* After a sync that failed nobody knows what is on the disk. */
    if (chance(sim, 2) == 0)
        disk_crash(&host->disk);
    disk_power(&host->disk);
    come_back(host, 100 + chance(sim, 1000));
}

static uint64_t next_wake_ms(const struct host *host)
{
    const struct tl_node *node = host->node;
    uint64_t wake = node->timer_ms < node->tick_ms ? node->timer_ms : node->tick_ms;
    uint64_t now = host_mono_ms(host);

    return host->sim->now_ms + (wake > now ? wake - now : 1) + host->slow_ms;
}

void host_turn(struct host *host)
{
    struct tl_node *node = host->node;

    machine_is(host);
    host->turn_at_ms = NOT_PLANNED;
    host->turns++;
    node->stopping = false;
    (void)tl_node_run(node);
    if (node->failed != TL_OK) {
        stopped(host);
        return;
    }
    if (rot_is_beyond_repair(host)) { /* so somebody brings the damaged bytes from a backup */
        host->disk.overwritten = 0;
        host->disk.marked_damaged = false;
        node->again = true;
    }
    if (node->epoch.number > host->sim->begun)
        host->sim->begun = node->epoch.number;
    if (moves_need_plan(host)) {
        host->given_epoch = host->sim->begun;
        host->sim->result.plans_given++;
        node->again = true;
    }
    if (node->again) {
        end_process(host);
        come_back(host, 1 + chance(host->sim, 100));
        return;
    }
    check_host(host);
    if (host->reconnected)
        net_peers_up(host);
    host->reconnected = false;
    host_plan(host, next_wake_ms(host));
}

static void host_open(struct sim *sim, uint32_t member, bool twin)
{
    struct host *host = &sim->host[sim->hosts];
    int32_t drift = (int32_t)sim->options.drift_permille;

    TL_CHECK(sim->hosts < HOSTS_MAX);
    host->sim = sim;
    host->index = sim->hosts++;
    host->member = member;
    host->twin = twin;
    host->liar = (sim->options.liars >> member & 1u) != 0;
    host->turn_at_ms = NOT_PLANNED;
    host->drift_permille = drift == 0 ? 0 : (int32_t)chance(sim, (uint64_t)(2 * drift + 1)) - drift;
    disk_init(&host->disk, host);
}

/* Whose disk it is that misdirects writes. */
static void pick_victim(struct sim *sim)
{
    struct host *host;

    if (sim->options.misdirected == 0)
        return;
    do
        host = &sim->host[chance(sim, sim->hosts)];
    while (!host_is_honest(host));
    if (sim->options.misdirected == 1)
        host->disk.astray = &host->disk.file[chance(sim, FILES)];
    else
        host->disk.misdirects = true;
}

/* A member that is there from the beginning to the end. */
static void pick_rotting(struct sim *sim)
{
    struct host *host;

    if (sim->options.rot == 0)
        return;
    host = &sim->host[chance(sim, sim->hosts)];
    if (host_is_honest(host) && !is_newcomer(host) &&
        (sim->options.removed >> host->member & 1u) == 0)
        sim->rotting = host;
}

void hosts_open(struct sim *sim)
{
    for (uint32_t m = 0; m < sim->options.members; m++) {
        bool twins = (sim->options.twins >> m & 1u) != 0;

        host_open(sim, m, twins);
        if (twins)
            host_open(sim, m, true);
    }
    sim->host[chance(sim, sim->hosts)].slow_ms = sim->options.slow_ms;
    for (uint32_t i = 0; i < sim->hosts; i++) {
        bool later = is_newcomer(&sim->host[i]);
        uint64_t in_ms = chance(sim, later ? sim->options.chaos_ms : 50);
        bool away = (sim->options.away >> sim->host[i].member & 1u) != 0;

        happen(sim, RESTART, away ? sim->options.away_ms : in_ms)->host = i;
    }
    pick_victim(sim);
    pick_rotting(sim);
    moves_pick(sim);
}

void hosts_close(struct sim *sim)
{
    for (uint32_t i = 0; i < sim->hosts; i++) {
        if (sim->host[i].node != NULL)
            end_process(&sim->host[i]);
        disk_fini(&sim->host[i].disk);
    }
}
