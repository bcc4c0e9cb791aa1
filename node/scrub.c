/* Reads all of the node's data again and again, so that damage is found while others still have a
 * copy (ADR 187).
 *
 * The parts take turns, one short step at a time, so that a large ledger does not hold up the
 * journal.  After each step the scrub rests until it is within its share again: `scrub-percent` of
 * one thread's time, and as many MiB a second.  A part that has ended a pass waits
 * `scrub-seconds`. */
#include "node.h"
#include "vault/vault_scrub.h"

#include "tl/clock.h"
#include "tl/logline.h"

#include <stdlib.h>

/* A node that has just started is busy catching up. */
#define FIRST_PAUSE_MS 60000u

enum part { JOURNAL, LEDGER, VAULT, READ_LOG, DAMAGED_ITEMS, PARTS };

static const char *const part_names[PARTS] = {
    [JOURNAL] = "signer journal", [LEDGER] = "write-ahead log", [VAULT] = "vault keys"};

struct tl_scrubbing {
    struct tl_task task;
    const struct tl_node *node;
    bool busy;
    enum part part; /* of the step that is under way, or was last */
    uint64_t rest_until_ms;
    uint64_t due_ms[PARTS];
    uint64_t passes[PARTS];
    struct tl_store_scrub *store;
    bool found_before_pass;     /* the ledger was known to be damaged when its pass began, */
    uint64_t reads_before_pass; /* after so many failed reads */
    struct tl_vault_scrub vault;
    /* Of a step on the task thread. */
    uint64_t journal_bytes;
    struct tl_scrubbed step;
    uint64_t took_us;
    struct tl_why why;
};

static uint64_t pause_ms(const struct tl_node *node)
{
    return (uint64_t)node->config.scrub_pause_s * 1000u;
}

/* A pass of the whole is over when every part has had one. */
static uint64_t whole_passes(const struct tl_node *node, const struct tl_scrubbing *s)
{
    const uint32_t last = node->vaults != NULL ? READ_LOG : LEDGER;
    uint64_t passes = UINT64_MAX;

    for (uint32_t part = 0; part <= last; part++)
        passes = s->passes[part] < passes ? s->passes[part] : passes;
    return passes;
}

static void step_done(struct tl_node *node, const struct tl_scrubbed *step, uint64_t took_us)
{
    struct tl_scrubbing *s = node->damage.scrubbing;
    struct tl_damage_totals *total = &node->damage.total;
    const uint64_t percent = node->config.scrub_share;
    const uint64_t for_time_ms = took_us * (100u - percent) / percent / 1000u;
    const uint64_t for_bytes_ms = step->bytes * 1000u / (percent << 20);
    const uint64_t now_ms = tl_clock_mono_ms();
    const uint64_t passes = whole_passes(node, s);

    s->busy = false;
    s->rest_until_ms = now_ms + (for_time_ms > for_bytes_ms ? for_time_ms : for_bytes_ms);
    for (uint32_t i = 0; i < step->repaired; i++) {
        tl_damage_found(node, part_names[s->part], "this machine has a sound copy");
        tl_damage_repaired(node, part_names[s->part]);
    }
    if (step->over) {
        s->passes[s->part]++;
        s->due_ms[s->part] = now_ms + pause_ms(node);
    }
    total->scrub_passes += whole_passes(node, s) - passes;
    total->scrub_bytes += step->bytes;
    total->scrub_us += took_us;
}

/* ---- the journal and the ledger, on the task thread ---- */

static enum tl_status task_run(struct tl_job *job)
{
    struct tl_scrubbing *s = (struct tl_scrubbing *)job;
    const struct tl_config *config = &s->node->config;
    const uint64_t began_us = tl_clock_mono_us();
    enum tl_status st = TL_OK;

    s->step = (struct tl_scrubbed){.bytes = 2u * s->journal_bytes, .over = true};
    if (s->part == LEDGER)
        st = tl_store_scrub_step(s->store, &s->step, &s->why);
    else if (s->journal_bytes != 0)
        st = tl_signer_repair(config->journal_a.text, config->journal_b.text, s->journal_bytes,
                              &s->step.repaired, &s->why);
    s->took_us = tl_clock_mono_us() - began_us;
    return st;
}

/* The scrub goes with the node. */
static void task_drop(struct tl_task *task)
{
    (void)task;
}

/* A disk can fail reads for a while and recover.  If nobody could repair the ledger meanwhile, a
 * whole pass without a failure ends the alarm. */
static void ledger_step_done(struct tl_node *node, struct tl_scrubbing *s, enum tl_status status)
{
    const struct tl_damage *d = &node->damage;

    if (status == TL_ERR_CORRUPT)
        tl_damage_ledger(node, s->why.text);
    else if (status != TL_OK)
        tl_log(TL_LOG_DEBUG, "scrub-step-failed", tl_log_str("reason", s->why.text));
    if (!s->step.over)
        return;
    if (status == TL_OK && s->found_before_pass && s->reads_before_pass == d->reads &&
        !d->rebuilding && (d->alarms & (TL_DAMAGE_LEDGER | TL_DAMAGE_NO_ROOM)) != 0)
        tl_damage_ledger_is_sound(node);
    s->found_before_pass = d->in_ledger;
    s->reads_before_pass = d->reads;
}

static void task_done(struct tl_node *node, struct tl_task *task, enum tl_status status)
{
    struct tl_scrubbing *s = (struct tl_scrubbing *)task;

    if (s->part == LEDGER)
        ledger_step_done(node, s, status);
    else if (status != TL_ERR_NO_MEMORY)
        tl_damage_alarm(node, TL_DAMAGE_JOURNAL, status != TL_OK, s->why.text);
    step_done(node, &s->step, s->took_us);
}

/* ---- taking turns ---- */

static bool step_begin(struct tl_node *node, struct tl_scrubbing *s)
{
    if (s->part == JOURNAL || s->part == LEDGER) {
        s->task = (struct tl_task){{.run = task_run}, task_done, task_drop};
        s->journal_bytes = tl_signer_durable_bytes(node->signer);
        return (s->part == JOURNAL || !node->damage.rebuilding) &&
               tl_workers_give(node->tasks, &s->task.job);
    }
    if (node->vaults == NULL)
        return false;
    if (s->part == VAULT)
        return tl_vault_scrub_items(node, &s->vault, step_done);
    return s->part == READ_LOG ? tl_vault_scrub_log(node, &s->vault, step_done)
                               : tl_vault_scrub_damaged(node, &s->vault, step_done);
}

static struct tl_scrubbing *scrubbing_new(const struct tl_node *node, uint64_t now_ms)
{
    struct tl_scrubbing *s = calloc(1, sizeof *s);

    if (s == NULL)
        return NULL;
    s->node = node;
    s->rest_until_ms = now_ms + (pause_ms(node) < FIRST_PAUSE_MS ? pause_ms(node) : FIRST_PAUSE_MS);
    s->store = tl_store_scrub_new(node->store);
    if (s->store != NULL)
        return s;
    free(s);
    return NULL;
}

void tl_scrub_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_scrubbing *s = node->damage.scrubbing;

    if (s == NULL && node->config.scrub_share != 0)
        s = node->damage.scrubbing = scrubbing_new(node, now_ms);
    if (s == NULL || now_ms < s->rest_until_ms)
        return;
    for (uint32_t tries = 0; tries < PARTS && !s->busy; tries++) {
        s->part = (enum part)((s->part + 1u) % PARTS);
        s->busy = now_ms >= s->due_ms[s->part] && step_begin(node, s);
    }
}

void tl_scrub_free(struct tl_node *node)
{
    if (node->damage.scrubbing != NULL)
        tl_store_scrub_free(node->damage.scrubbing->store);
    free(node->damage.scrubbing);
    node->damage.scrubbing = NULL;
}
