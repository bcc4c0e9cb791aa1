/* Bits that flip on one machine's disk, and the doors through which its node finds them
 * (tl/store_scrub.h).  The node must repair all of it by itself, and lose no block or leaf. */
#include "sim.h"

#include "tl/check.h"
#include "tl/keys.h"

#include <stdlib.h>

/* As in repair.c: a node that cannot run may drop its newest blocks, which the others still hold.
 */
#define NEWEST_BLOCKS 8u

/* ---- what rots ---- */

/* Never the last durable record, which a crash could leave without a successor to prove it. */
static void rot_journal(struct host *host)
{
    struct sim *sim = host->sim;
    struct sim_file *file = &host->disk.file[sim->options.seed % FILES];
    const uint64_t durable = tl_signer_durable_bytes(host->node->signer);
    const uint8_t bit = (uint8_t)(1u << chance(sim, 8));
    size_t at;

    if (durable <= TL_SIGNER_RECORD_BYTES)
        return;
    at = (size_t)chance(sim, durable - TL_SIGNER_RECORD_BYTES);
    file->live[at] ^= bit;
    file->safe[at] ^= bit;
    sim->result.journal_flips++;
}

/* Damage to a single class of old keys lets the node go on while it repairs. */
static void rot_store(struct host *host)
{
    static const uint8_t classes[] = {TL_KEY_BLOCK, TL_KEY_CERT, TL_KEY_LEAF,      TL_KEY_HASH,
                                      ROT_ANY,      ROT_ANY,     TL_KEY_HELD_CERT, ROT_FILES};
    struct sim *sim = host->sim;
    struct sim_disk *disk = &host->disk;

    disk->rotten_class = classes[chance(sim, sim->options.rot == ROT_ALL ? 8 : 6)];
    disk->overwritten = 1 + (uint32_t)chance(sim, 32);
    disk->overwritten_key = (uint32_t)chance(sim, disk->overwritten);
    disk->rotten_below = host->node->log_size;
    if (disk->rotten_class != TL_KEY_LEAF)
        disk->rotten_below = tl_chain_durable_height(host->node->chain) + 1u;
    sim->result.store_flips++;
}

void rot_chaos(struct sim *sim)
{
    struct host *host = sim->rotting;

    if (host == NULL || host->node == NULL || host->node->damage.only_repairs)
        return;
    if (chance(sim, 2) == 0)
        rot_journal(host);
    if (host->disk.overwritten == 0 && chance(sim, 2) == 0)
        rot_store(host);
}

bool rot_spares(const struct sim_disk *disk, struct tl_bytes key)
{
    const uint8_t class_byte = key.ptr[0];

    if (disk->host != disk->host->sim->rotting)
        return false;
    if (disk->rotten_class != ROT_ANY && disk->rotten_class != class_byte)
        return true;
    if (class_byte >= TL_KEY_HOST)
        return disk->host->sim->options.rot != ROT_ALL;
    return class_byte >= TL_KEY_BLOCK && class_byte <= TL_KEY_LEAF && key.len == 9 &&
           tl_get_u64be(key.ptr + 1) >= disk->rotten_below;
}

void rot_met(struct sim_disk *disk)
{
    if (disk->host == disk->host->sim->rotting && disk->damaged_reads != NULL)
        ++*disk->damaged_reads;
}

bool rot_keeps_closed(const struct sim_disk *disk)
{
    return disk->overwritten != 0 && disk->rotten_class == ROT_FILES;
}

/* ---- tl/store_scrub.h ---- */

void tl_store_count_damage(struct tl_store *store, uint64_t *count)
{
    (void)store;
    machine()->disk.damaged_reads = count;
}

struct tl_store_scrub {
    struct sim_disk *disk;
};

struct tl_store_scrub *tl_store_scrub_new(struct tl_store *store)
{
    struct tl_store_scrub *scrub = grab(1, sizeof *scrub);

    (void)store;
    scrub->disk = &machine()->disk;
    return scrub;
}

void tl_store_scrub_free(struct tl_store_scrub *scrub)
{
    free(scrub);
}

enum tl_status tl_store_scrub_step(struct tl_store_scrub *scrub, struct tl_scrubbed *out,
                                   struct tl_why *why)
{
    *out = (struct tl_scrubbed){.over = true};
    return scrub->disk->overwritten == 0 ? TL_OK : tl_why_set(why, TL_ERR_CORRUPT, "Corruption");
}

struct tl_store *tl_store_salvage(const char *path, bool *whole)
{
    struct sim_disk *disk = &machine()->disk;

    (void)path;
    machine()->forgetful |= machine()->sim->options.rot == ROT_ALL;
    *whole = !rot_keeps_closed(disk);
    return *whole ? &disk->door : NULL;
}

bool tl_store_has_room_for_copy(const char *path)
{
    (void)path;
    return !machine()->disk.full;
}

/* ---- checks ---- */

struct keeping {
    struct host *host;
    struct tl_store *repaired;
    uint64_t end; /* the numbers of this class from here on may be missing */
};

static bool is_kept(void *context, struct tl_bytes key, struct tl_bytes value)
{
    const struct keeping *k = context;
    struct tl_bytes now;

    if (tl_get_u64be(key.ptr + 1) < k->end &&
        (tl_store_get(k->repaired, key, &now) != TL_OK || !tl_bytes_eq(now, value)))
        fail_history(k->host->sim, SIM_DISAGREEMENT, "machine %u lost a block or leaf in a repair",
                     k->host->index);
    return true;
}

static void check_kept(struct keeping k, uint8_t from)
{
    const uint8_t to = from + 1u;

    TL_CHECK(tl_store_scan(k.host->disk.live, tl_bytes(&from, 1), tl_bytes(&to, 1), is_kept, &k) ==
             TL_OK);
}

static struct tl_tip tip_in(struct tl_store *store)
{
    const struct tl_key key = tl_key_single(TL_KEY_TIP);
    struct tl_tip tip = {0};
    struct tl_bytes bytes;

    if (tl_store_get(store, tl_key_bytes(&key), &bytes) == TL_OK)
        TL_CHECK(tl_record_decode(&tl_tip_record, &tip, bytes) == TL_OK);
    return tip;
}

void rot_check_repaired(struct host *host, struct tl_store *repaired)
{
    const struct tl_tip tip = tip_in(repaired);

    if (tip.height + NEWEST_BLOCKS < tip_in(host->disk.live).height)
        fail_history(host->sim, SIM_DISAGREEMENT, "machine %u was repaired to an old height",
                     host->index);
    check_kept((struct keeping){host, repaired, tip.height + 1u}, TL_KEY_BLOCK);
    check_kept((struct keeping){host, repaired, tip.log_size}, TL_KEY_LEAF);
    host->sim->result.repairs++;
}

bool rot_is_beyond_repair(const struct host *host)
{
    const struct sim *sim = host->sim;

    if (!sim->healed || (host->node->damage.alarms & TL_DAMAGE_LEDGER) == 0)
        return false;
    for (uint32_t i = 0; i < sim->hosts; i++) {
        const struct host *other = &sim->host[i];

        if (other != host && host_is_honest(other) && other->base_height == 0 &&
            host_knows(host, other->member))
            return false;
    }
    return true;
}
