/* tl/api_damage.h -- what STATUS says about damaged data, as counters. */
#ifndef TL_API_DAMAGE_H
#define TL_API_DAMAGE_H

#include <stdint.h>

/* Damaged items that the node is repairing now.  It needs nobody for that. */
#define TL_COUNTER_REPAIRING "damage_repairing"
/* Damage that the node cannot repair, as a sum of tl_damage_alarm. */
#define TL_COUNTER_DAMAGE "damage_alarm"

enum tl_damage_alarm {
    TL_DAMAGE_LEDGER = 1,
    TL_DAMAGE_VAULT = 2,
    TL_DAMAGE_JOURNAL = 4,
    TL_DAMAGE_READ_LOG = 8,
    TL_DAMAGE_NO_ROOM = 16
};

/* tl_damage_remedy gives the cause and the remedy of the gravest alarm, or "" if there is none. */
static inline const char *tl_damage_remedy(uint64_t alarms)
{
    if ((alarms & TL_DAMAGE_LEDGER) != 0)
        return "the node's ledger is damaged, and no other member supplies the blocks to repair "
               "it; restore a backup: see docs/operate/repair.md";
    if ((alarms & TL_DAMAGE_NO_ROOM) != 0)
        return "the node's ledger is damaged, and the node cannot write a repaired copy beside "
               "it; free some disk space, or restore a backup: see docs/operate/repair.md";
    if ((alarms & TL_DAMAGE_JOURNAL) != 0)
        return "neither copy of the signer journal can repair the other, so the next start may "
               "need tally rejoin: see docs/operate/repair.md";
    if ((alarms & TL_DAMAGE_VAULT) != 0)
        return "personal data or a document is damaged, and no other member supplies it; restore "
               "a backup, or import it again: see docs/operate/repair.md";
    if ((alarms & TL_DAMAGE_READ_LOG) != 0)
        return "the read log is damaged, and only a backup has another copy: see "
               "docs/operate/repair.md";
    return "";
}

#endif
