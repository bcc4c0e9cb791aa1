/* The nightly backup, the custody of its key, and what the pages must know about both. */
#include "private.h"

#include "archive/key_custody.h"
#include "base/path.h"
#include "base/today.h"
#include "base/tree.h"
#include "gate/shipping.h"
#include "members/backup_keys.h"
#include "members/rotation.h"
#include "records/backup_state.h"
#include "records/restores.h"
#include "setup/machine.h"
#include "workspace/inside.h"
#include "workspace/machines.h"

#include <sys/stat.h>

#define KEYS_SETTLE_S 60
#define YOUNG_S       ((int64_t)7 * TL_DAY_S)
/* Its `text` is the place for shipping, and its `period` the last shipment before that was named.
 */
#define PLACE_JOB "backup place"

/* Only root can make the folder of a member of the machine's.  Without it, the backups stay in the
 * member's directory. */
void tl_backup_defaults_fill(struct tl_run_plan *plan, const char *dir)
{
    static const char machine[] = TL_MACHINE_MEMBERS "/";
    char *folder = plan->backup.usual_folder;

    if (!plan->backup.on)
        return;
    if (tl_begins_with(dir, machine))
        TL_FORMAT_INTO(folder, TL_PATH_MAX, TL_MACHINE_BACKUPS "/%s", dir + strlen(machine));
    if (folder[0] == '\0' || !tl_file_exists(folder))
        TL_FORMAT_INTO(folder, TL_PATH_MAX, "%s/backups", dir);
    TL_FORMAT(plan->backup.usual_key, "%s/" TL_BACKUP_KEY_FILE, dir);
    if (plan->backup.folder == nullptr)
        plan->backup.folder = folder;
    if (plan->backup.key == nullptr)
        plan->backup.key = plan->backup.usual_key;
}

/* ---- the key ---- */

/* A key that the settings name is the operator's to supply. */
static enum tl_status key_find(const struct tl_round *round, char hex[TL_BACKUP_KEY_HEX],
                               struct tl_why *why)
{
    const char *key = round->plan->backup.key;
    enum tl_status status;

    if (key == nullptr)
        return tl_why_set(why, TL_ERR_USAGE, "your operator has turned these backups off");
    status = key == round->plan->backup.usual_key ? tl_custody_begin(round->dir, why) : TL_OK;
    return status == TL_OK ? tl_custody_read(hex, nullptr, key, why) : status;
}

/* A place counts once a shipment has reached it, and a folder only if it is on another file system
 * than the member's directory. */
static bool leaves(const struct tl_round *round)
{
    const char *folder = round->plan->backup.ship_folder;
    const char *server = round->plan->backup.ship_server.url;
    char named[TL_ROUTINE_TEXT] = "";
    struct tl_routine_job shipped;
    struct tl_routine_job place;
    struct tl_routine_job reached;

    tl_run_append(named, "%s%s", server != nullptr ? server : "", folder != nullptr ? folder : "");
    tl_routine_job_read(round->records, TL_ROUTINE_SHIPPED, &shipped);
    tl_routine_job_read(round->records, PLACE_JOB, &place);
    if (strcmp(place.text, named) != 0) {
        place = (struct tl_routine_job){.at_s = tl_now_s(), .period = shipped.period};
        TL_COPY(place.text, named);
        tl_routine_job_write(round->records, PLACE_JOB, &place);
    }
    tl_routine_job_read(round->records, TL_SHIPPING_PLACE, &reached);
    return shipped.period != place.period && named[0] != '\0' && reached.period != 0;
}

void tl_backup_state_note(const struct tl_round *round)
{
    struct tl_backup_state state = {.keep = 0};
    char hex[TL_BACKUP_KEY_HEX];
    char path[TL_PATH_MAX];

    if (tl_machines_node_is_elsewhere(round->ws))
        return;
    if (round->plan->backup.key != nullptr) {
        state.keep = round->plan->backup.keep;
        state.key_on_machine = key_find(round, hex, &(struct tl_why){0}) != TL_OK ||
                               tl_custody_has_secret(path, round->dir, hex);
        state.key_offered = state.key_on_machine &&
                            tl_path_join(path, sizeof path, round->dir, TL_BACKUP_KEY_OFFERED) &&
                            tl_file_exists(path);
        state.leaves = leaves(round);
    }
    tl_backup_state_write(round->records, state);
}

/* In the first week, whoever installed the member is still at hand. */
static bool is_young(const struct tl_round *round)
{
    struct stat genesis;

    return tl_restores_count(round->records) == 0 &&
           stat(round->ws->config.genesis, &genesis) == 0 &&
           tl_now_s() - genesis.st_mtime < YOUNG_S;
}

/* A backup has all of the member's keys and passwords.  So a page can replace only a key that
 * nobody has taken, and after the first week only if the operator confirms that. */
enum tl_status tl_backup_key_task(const struct tl_routine_task *t, struct tl_why *why)
{
    const struct tl_round *round = t->host->round;
    const char *given = tl_json_get_str(t->change->values, "value");
    char hex[TL_BACKUP_KEY_HEX];
    char path[TL_PATH_MAX];
    enum tl_status status = key_find(round, hex, why);

    if (status != TL_OK)
        return status;
    if (!tl_custody_has_secret(path, round->dir, hex) ||
        !tl_ends_with(round->plan->backup.key, "/" TL_BACKUP_KEY_FILE))
        return strcmp(hex, given) == 0
                   ? TL_OK
                   : tl_why_set(why, TL_ERR_DENIED,
                                "backups have a key already, which only your operator can replace");
    if (is_young(round)) {
        status = tl_custody_hand_over(round->dir, given, why);
        tl_run_append(t->outcome, "From now on, your key opens the backups.");
    } else {
        status = tl_custody_offer(round->dir, given, why);
        tl_run_append(t->outcome, "Your key counts once your operator has confirmed it.");
    }
    tl_backup_state_note(round);
    return status;
}

/* ---- the backup ---- */

/* Not a failure, which is tried again every hour and would fill the disk with backups. */
static void backup_lacks(const struct tl_round *round, const struct tl_run_result *result)
{
    struct tl_routine_job job = {.period = round->today, .state = TL_ROUTINE_PERSON};

    tl_run_append(job.text, "the backup is incomplete: %s",
                  tl_json_get_str(result->child.result, "incomplete"));
    tl_run_append(job.command, "%s", result->typed);
    tl_round_keep(round, TL_JOB_BACKUP, &job);
}

static void backup_done(const struct tl_round *round, const struct tl_run_result *result,
                        const char *hex)
{
    const char *file = tl_json_get_str(result->child.result, "file");
    struct tl_routine_job checked = {.at_s = tl_now_s()};
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text, "backup %s", tl_file_name(file));
    if (tl_json_get_int(result->child.result, "kept_damaged") > 0)
        tl_run_append(text, "; an earlier backup in that folder is damaged");
    tl_round_done(round, TL_JOB_BACKUP, round->today);
    tl_round_tell(
        round, (struct tl_routine_event){
                   .key = text, .job = TL_JOB_BACKUP, .topic = TL_ROUTINE_WENT_OUT, .text = text});
    TL_COPY(checked.text, hex);
    tl_routine_job_write(round->records, TL_ROUTINE_BACKUP_CHECKED, &checked);
    tl_custody_retire(round->dir, round->plan->backup.folder, hex);
}

void tl_backup_make(const struct tl_round *round, bool prune, char file[TL_PATH_MAX])
{
    const struct tl_run_plan *plan = round->plan;
    char hex[TL_BACKUP_KEY_HEX];
    struct tl_run_words words;
    struct tl_run_result *result;
    struct tl_why why = {0};

    file[0] = '\0';
    if (key_find(round, hex, &why) != TL_OK ||
        tl_dir_make(plan->backup.folder, TL_FILE_SECRET, &why) != TL_OK) {
        tl_round_fail(round, TL_JOB_BACKUP, nullptr, "cannot make the backup: %s", why.text);
        return;
    }
    words = tl_run_words_of("backup make");
    tl_run_word(&words, "%s", round->dir);
    tl_run_word(&words, "%s", plan->backup.folder);
    tl_run_option(&words, "for", plan->backup.key);
    if (prune)
        tl_run_word(&words, "--keep=%u", plan->backup.keep);
    result = tl_round_call(round, &words, TL_RUN_NO_ROWS);
    TL_FORMAT_INTO(file, TL_PATH_MAX, "%s", tl_json_get_str(result->child.result, "file"));
    if (!tl_result_is_whole(result))
        tl_round_failed(round, TL_JOB_BACKUP, "cannot make the backup", result);
    else if (result->child.code != 0)
        backup_lacks(round, result);
    else
        backup_done(round, result, hex);
    tl_result_free(result);
}

/* A new member, or the owner of a new key, must not wait a night for a backup that the key opens.
 */
static bool key_is_new(const struct tl_round *round, const struct tl_routine_job *job)
{
    struct tl_routine_job checked;
    char hex[TL_BACKUP_KEY_HEX];

    tl_routine_job_read(round->records, TL_ROUTINE_BACKUP_CHECKED, &checked);
    return job->period == 0 ||
           (job->state == TL_ROUTINE_OK && checked.at_s != 0 &&
            key_find(round, hex, &(struct tl_why){0}) == TL_OK && strcmp(hex, checked.text) != 0);
}

/* Earlier backups cannot restore a member that has new keys.  Keys that may be about to move wait
 * a little, because a backup that meets the move fails. */
static bool member_has_new_keys(const struct tl_round *round, const struct tl_routine_job *job)
{
    struct stat file;
    TL_PATH(path, round->dir, "member.txt");

    return job->state == TL_ROUTINE_OK && stat(path, &file) == 0 && file.st_mtime >= job->at_s &&
           (tl_now_s() - file.st_mtime > KEYS_SETTLE_S || !tl_rotation_is_begun(round->dir)) &&
           tl_backup_lacks_keys(round->dir);
}

void tl_job_backup(const struct tl_round *round)
{
    struct tl_routine_job job;
    char file[TL_PATH_MAX];

    if (round->plan->backup.key == nullptr)
        tl_round_drop(round, TL_JOB_BACKUP);
    else if (tl_machines_node_is_elsewhere(round->ws))
        tl_round_fail(round, TL_JOB_BACKUP, nullptr,
                      "no backup is made, because the routine on the node's machine does not run");
    else if ((tl_job_is_due(round, TL_JOB_BACKUP, round->plan->backup.hour, &job) ||
              key_is_new(round, &job) || member_has_new_keys(round, &job)) &&
             !tl_job_rests(round, &job))
        tl_backup_make(round, !tl_shipping_is_behind(round->records), file);
}
