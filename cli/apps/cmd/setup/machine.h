/* machine.h -- members that belong to the machine: where they lie, and who starts them. */
#ifndef TL_MACHINE_H
#define TL_MACHINE_H

#include "tl/file.h"

#include "call/owner.h"

/* tl_machine_dir makes a member's folder there, for its owner and that one's group alone, and
 * writes its path; TL_ERR_CONFLICT when there is one. */
TL_MUST_USE enum tl_status tl_machine_dir(char out[TL_PATH_MAX], const char *member,
                                          const struct tl_owner *owner, struct tl_why *why);

/* tl_machine_member gives the name in a member's path, if root runs this program and the member is
 * the machine's; else NULL. */
const char *tl_machine_member(const char *dir);

/* tl_machine_starts: systemd runs here, and starts what it is told to. */
bool tl_machine_starts(void);
/* tl_machine_start has it start one of the member's units, now and with the machine. */
#define TL_UNIT_NODE    "tallyd"
#define TL_UNIT_ROUTINE "tally-run"
#define TL_UNIT_PAGES   "tally-serve"
#define TL_UNIT_PORTAL  "tally-portal"
TL_MUST_USE enum tl_status tl_machine_start(const char *name, const char *member,
                                            struct tl_why *why);
/* tl_machine_restart does the same, and also restarts a unit that runs. */
TL_MUST_USE enum tl_status tl_machine_restart(const char *name, const char *member,
                                              struct tl_why *why);
/* tl_machine_reload starts or reloads another package's unit, and enables it. */
TL_MUST_USE enum tl_status tl_machine_reload(const char *unit, struct tl_why *why);

/* tl_machine_backups makes a member's folder below this one, which its routine may write to. */
#define TL_MACHINE_BACKUPS "/var/backups/tallystick"
TL_MUST_USE enum tl_status tl_machine_backups(const char *folder, const struct tl_owner *owner,
                                              struct tl_why *why);

#endif
