/* Keeps the state of the backups among the routine's jobs, and words what is at risk. */
#include "backup_state.h"

#include "routine.h"

#include "base/today.h"

#define JOB "backup state"

/* The job's `period` has these bits, and above them the number to keep.  They are stored. */
enum { KEY_ON_MACHINE = 1, KEY_OFFERED = 2, LEAVES = 4, KEEP_UNIT = 256 };

struct tl_backup_state tl_backup_state_read(struct tl_records *records)
{
    struct tl_routine_job job;

    tl_routine_job_read(records, JOB, &job);
    return (struct tl_backup_state){.keep = (uint32_t)(job.period / KEEP_UNIT),
                                    .key_on_machine = (job.period & KEY_ON_MACHINE) != 0,
                                    .key_offered = (job.period & KEY_OFFERED) != 0,
                                    .leaves = (job.period & LEAVES) != 0};
}

void tl_backup_state_write(struct tl_records *records, struct tl_backup_state state)
{
    const int64_t packed = (int64_t)state.keep * KEEP_UNIT +
                           (state.key_on_machine ? KEY_ON_MACHINE : 0) +
                           (state.key_offered ? KEY_OFFERED : 0) + (state.leaves ? LEAVES : 0);
    struct tl_routine_job job;

    tl_routine_job_read(records, JOB, &job);
    if (job.period != packed)
        tl_routine_job_write(records, JOB,
                             &(struct tl_routine_job){.at_s = tl_now_s(), .period = packed});
}

#define LOSS "if this machine is lost, so are your records, keys and personal data: "

struct tl_backup_risk tl_backup_risk_of(struct tl_backup_state state)
{
    if (state.keep == 0 || (state.leaves && !state.key_on_machine))
        return (struct tl_backup_risk){nullptr, nullptr};
    if (state.leaves)
        return (struct tl_backup_risk){LOSS "the only key to your backups is on it",
                                       "take the key of your backups"};
    if (state.key_on_machine)
        return (struct tl_backup_risk){
            LOSS "your backups and their only key are on it",
            "take the key of your backups, and name a place for them off this machine"};
    return (struct tl_backup_risk){LOSS "your backups are only on it",
                                   "name a place for your backups off this machine"};
}
