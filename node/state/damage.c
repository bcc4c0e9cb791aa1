/* Counts, logs and remembers the damage that a node finds.  See damage.h. */
#include "node.h"

#include "tl/logline.h"
#include "tl/store_rocksdb.h"

void tl_damage_found(struct tl_node *node, const char *what, const char *reason)
{
    node->damage.total.damage_found++;
    tl_log(TL_LOG_ODD, "damage-found", tl_log_str("in", what), tl_log_str("reason", reason));
}

void tl_damage_repaired(struct tl_node *node, const char *what)
{
    node->damage.total.damage_repaired++;
    tl_log(TL_LOG_ODD, "damage-repaired", tl_log_str("in", what));
}

void tl_damage_alarm(struct tl_node *node, enum tl_damage_alarm alarm, bool on, const char *reason)
{
    uint32_t *alarms = &node->damage.alarms;

    if (on && (*alarms & alarm) == 0)
        tl_log(TL_LOG_BROKEN, "damage-not-repaired", tl_log_str("reason", reason),
               tl_log_str("remedy", tl_damage_remedy(alarm)));
    *alarms = on ? *alarms | alarm : *alarms & ~(uint32_t)alarm;
}

uint32_t tl_damage_repairing(const struct tl_node *node)
{
    const struct tl_damage *d = &node->damage;
    const bool ledger = d->in_ledger && (d->alarms & (TL_DAMAGE_LEDGER | TL_DAMAGE_NO_ROOM)) == 0;

    return ledger + ((d->alarms & TL_DAMAGE_VAULT) == 0 ? d->in_vault : 0);
}

static bool path_of(const struct tl_node *node, const char *name, char path[TL_PATH_MAX])
{
    return tl_path_join(path, TL_PATH_MAX, node->config.data.text, name);
}

/* The node goes on without either file, so a failure is only logged. */
static void write_beside(const struct tl_node *node, const char *name, struct tl_bytes bytes)
{
    char path[TL_PATH_MAX];
    struct tl_why why = {0};

    if (path_of(node, name, path) && tl_file_write(path, bytes, TL_FILE_SECRET, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "file-not-written", tl_log_str("reason", why.text));
}

void tl_damage_ledger(struct tl_node *node, const char *reason)
{
    if (node->damage.in_ledger)
        return;
    node->damage.in_ledger = true;
    tl_damage_found(node, "ledger", reason);
    write_beside(node, TL_DAMAGE_MARK, tl_bytes_str(reason));
}

void tl_damage_ledger_is_sound(struct tl_node *node)
{
    char path[TL_PATH_MAX];

    if (!path_of(node, TL_DAMAGE_MARK, path) || tl_file_remove(path, NULL) != TL_OK)
        return;
    node->damage.in_ledger = false;
    node->damage.alarms &= ~(uint32_t)(TL_DAMAGE_LEDGER | TL_DAMAGE_NO_ROOM);
    tl_log(TL_LOG_ODD, "damage-gone", tl_log_str("in", "ledger"));
}

void tl_damage_open(struct tl_node *node)
{
    char path[TL_PATH_MAX];

    if (node->damage.only_repairs) {
        tl_damage_ledger(node, "the node cannot run on its ledger");
        return;
    }
    tl_store_count_damage(node->store, &node->damage.reads);
    if (path_of(node, TL_DAMAGE_MARK, path) && tl_file_exists(path))
        tl_damage_ledger(node, "it was found before this start");
}

void tl_damage_tick(struct tl_node *node)
{
    struct tl_damage *d = &node->damage;

    if (d->reads != d->reads_noted)
        tl_damage_ledger(node, tl_store_rocksdb_fault(node->store));
    d->reads_noted = d->reads;
    if (d->plan_len != 0)
        write_beside(node, TL_DAMAGE_PLAN, tl_bytes(node->epoch_plan, d->plan_len));
    d->plan_len = 0;
}
