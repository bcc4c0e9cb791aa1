/* damage.h -- what a node knows about damage to its own files (ADR 187).
 *
 *   scrub.c               reads everything slowly, to find damage early
 *   sync/repair.c         builds a new ledger beside a damaged one, and puts it in its place
 *   sync/repair_replay.c  executes the blocks for that
 *   vault/vault_scrub.c   checks personal data and documents, and asks for damaged ones
 *   state/damage.c        counts, logs and remembers what they find */
#ifndef TL_NODE_DAMAGE_H
#define TL_NODE_DAMAGE_H

#include "tl/api_damage.h"
#include "tl/mailbox.h"
#include "tl/store_scrub.h"

struct tl_node;

/* Files in the ledger's directory.  The first is there while the ledger is known to be damaged. The
 * second has the plan of the epoch, so that a node can find the others without its ledger. */
#define TL_DAMAGE_MARK "DAMAGED"
#define TL_DAMAGE_PLAN "PLAN"

#define TL_DAMAGE_TOTALS(X)                                                                        \
    X(damage_found)                                                                                \
    X(damage_repaired)                                                                             \
    X(scrub_passes)                                                                                \
    X(scrub_bytes)                                                                                 \
    X(scrub_us)

/* They outlast the reopening with which a repair ends. */
struct tl_damage_totals {
#define X(name) uint64_t name;
    TL_DAMAGE_TOTALS(X)
#undef X
};

struct tl_damage {
    struct tl_damage_totals total;
    /* Damage kept the node from opening or going on.  Whoever runs it opens it again with
     * `only_repairs`: then it has no chain, core or vault, and its store is a salvaged one or NULL.
     */
    bool stopped;
    bool only_repairs;
    bool salvaged_whole; /* see tl_store_salvage */
    bool in_ledger;
    bool rebuilding;       /* a new ledger is being filled */
    bool settling;         /* and is about to take this one's place */
    uint32_t in_vault;     /* damaged items that were asked for */
    uint32_t alarms;       /* tl_damage_alarm */
    uint64_t reads;        /* of the store, that damage has failed */
    uint64_t reads_before; /* the mail or the question at hand */
    uint64_t reads_noted;
    size_t plan_len; /* of node->epoch_plan, if its file has yet to be written */
    struct tl_repair *repair;
    struct tl_scrubbing *scrubbing;
};

/* damage.c.  `what` names a part of the member's data, as the log shows it. */
void tl_damage_found(struct tl_node *node, const char *what, const char *reason);
void tl_damage_repaired(struct tl_node *node, const char *what);
/* Raises or ends an alarm, and logs a new one. */
void tl_damage_alarm(struct tl_node *node, enum tl_damage_alarm alarm, bool on, const char *reason);
/* The damaged items for which no alarm is raised. */
uint32_t tl_damage_repairing(const struct tl_node *node);
/* The ledger is damaged, or no longer.  Both outlast a restart. */
void tl_damage_ledger(struct tl_node *node, const char *reason);
void tl_damage_ledger_is_sound(struct tl_node *node);
/* Watches a store that was just opened, and takes up what an earlier run has found. */
void tl_damage_open(struct tl_node *node);
/* Notes the reads that damage has failed, and keeps the plan's file current. */
void tl_damage_tick(struct tl_node *node);

/* repair.c */
void tl_repair_tick(struct tl_node *node, uint64_t now_ms);
/* True: the page of blocks was for the repair. */
bool tl_repair_page(struct tl_node *node, uint32_t from, struct tl_bytes body);
/* A frame, a request or a peer's coming, while the node only repairs. */
void tl_repair_mail(struct tl_node *node, const struct tl_mail *mail);
void tl_repair_free(struct tl_node *node);

/* scrub.c */
void tl_scrub_tick(struct tl_node *node, uint64_t now_ms);
void tl_scrub_free(struct tl_node *node);

#endif
