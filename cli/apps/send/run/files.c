/* Takes the dropped files in their order, and says whether any is left.
 *
 * Every command that reads a file records nothing twice.  So a file that is found claimed after a
 * crash is simply put back and read again. */
#include "private.h"

#include "base/mem.h"
#include "setup/drop_folder.h"
#include "workspace/machines.h"

#include "tl/entry.h"

#include <unistd.h>

#define PAUSED "reminders, charges, debits and credit reports wait"

struct file_intake {
    const struct tl_round *round;
    const char *top;
    char done[32]; /* "done/DATE", the folder for the files loaded today */
    struct tl_inbox_files files;
    struct tl_routine_job job; /* the first cause for which a file waits */
    struct tl_why why;
};

static const char *shown(char out[TL_ROUTINE_TEXT], const struct tl_inbox_file *file)
{
    char path[TL_PATH_MAX];

    tl_inbox_path(path, "", "", file);
    out[0] = '\0';
    tl_run_append(out, "%s", path);
    return out;
}

static bool same_group(const struct tl_inbox_file *a, const struct tl_inbox_file *b)
{
    return strcmp(a->group, b->group) == 0;
}

static enum tl_status move(struct file_intake *t, struct tl_inbox_file *file, const char *from,
                           const char *to, const char *note)
{
    return tl_inbox_move(t->top, file, &(struct tl_inbox_move){from, to, note}, &t->why);
}

/* Call it before the file moves.  After a crash between the two the key is the same, so the
 * summary has the file once. */
static void tell(const struct file_intake *t, const struct tl_inbox_file *file,
                 enum tl_inbox_told told, const char *words)
{
    char key[TL_INBOX_EVENT_TEXT];
    char name[TL_ROUTINE_TEXT];
    char text[TL_ROUTINE_TEXT] = "";
    char command[TL_ROUTINE_TEXT] = "";
    char path[TL_PATH_MAX];

    tl_inbox_event(key, file, told);
    tl_run_append(text, "%s: %s", shown(name, file), words);
    if (told == TL_INBOX_TO_REVIEW) {
        tl_inbox_path_after(path, t->top, t->done, file);
        TL_FORMAT(name, "%s" TL_INBOX_NOTE, path);
        tl_run_append(command, "cat");
        tl_run_append_word(command, name);
    }
    tl_round_tell(t->round, (struct tl_routine_event){.key = key,
                                                      .job = TL_JOB_FILES,
                                                      .topic = told == TL_INBOX_TO_REVIEW
                                                                   ? TL_ROUTINE_TO_REVIEW
                                                                   : TL_ROUTINE_CAME_IN,
                                                      .text = text,
                                                      .command = command});
}

/* ---- files that failed ---- */

/* A name that was taken got a number in front. */
static bool same_name(const char *failed, const char *name)
{
    const size_t digits = strspn(failed, "0123456789");

    return strcmp(failed, name) == 0 ||
           (digits > 0 && failed[digits] == '_' && strcmp(failed + digits + 1, name) == 0);
}

/* A newer list of open items replaces a failed one.  Other files must have the same name. */
static bool replaces(const struct tl_inbox_file *file, const struct tl_inbox_file *failed)
{
    return !tl_inbox_is_note(failed) && file->kind == failed->kind && same_group(file, failed) &&
           (same_name(failed->name, file->name) ||
            (file->kind == TL_INBOX_LIST && file->saved_ns >= failed->saved_ns));
}

/* A list of an earlier day lacks the payments of the failed one, whenever it was saved. */
static bool is_older_list(const struct file_intake *t, const struct tl_inbox_file *file,
                          const struct tl_inbox_file *failed)
{
    const int32_t day =
        file->kind == TL_INBOX_LIST ? tl_take_list_day(t->round, TL_INBOX_FAILED, failed) : 0;

    return day != 0 && tl_take_list_day(t->round, TL_INBOX_TAKING, file) < day;
}

static enum tl_status replaced_clear(struct file_intake *t, const struct tl_inbox_file *file)
{
    static const char other[] = "it had failed, and a file of the same name replaced it; if that "
                                "one lacks some of its rows, load them";
    static const char list[] = "it had failed, and a later file replaced it";
    const bool whole = file->kind == TL_INBOX_LIST;
    struct tl_inbox_files failed = {0};
    enum tl_status status = tl_inbox_list(&failed, t->top, TL_INBOX_FAILED, &t->why);

    for (size_t i = 0; i < failed.count && status == TL_OK; i++) {
        if (!replaces(file, &failed.file[i]) || is_older_list(t, file, &failed.file[i]))
            continue;
        tell(t, &failed.file[i], whole ? TL_INBOX_REPLACED : TL_INBOX_TO_REVIEW,
             whole ? list : other);
        status = move(t, &failed.file[i], TL_INBOX_FAILED, t->done, whole ? list : other);
    }
    tl_mem_free(failed.file);
    return status;
}

static void note_remove_if_alone(const struct file_intake *t, const struct tl_inbox_file *note)
{
    char path[TL_PATH_MAX];

    tl_inbox_path(path, t->top, TL_INBOX_FAILED, note);
    TL_TEXT(file, "%.*s", (int)(strlen(path) - strlen(TL_INBOX_NOTE)), path);
    if (!tl_file_exists(file))
        (void)unlink(path);
}

static enum tl_status failed_report(struct file_intake *t)
{
    enum tl_status status = tl_inbox_list(&t->files, t->top, TL_INBOX_FAILED, &t->why);
    const struct tl_inbox_file *first = NULL;
    char path[TL_PATH_MAX];
    size_t count = 0;

    for (size_t i = 0; i < t->files.count && status == TL_OK; i++) {
        const struct tl_inbox_file *file = &t->files.file[i];

        if (tl_inbox_is_note(file))
            note_remove_if_alone(t, file);
        else if (file->name[0] != '.' && count++ == 0)
            first = file;
    }
    if (first == NULL || t->job.state == TL_ROUTINE_FAILED)
        return status;
    t->job = (struct tl_routine_job){.state = TL_ROUTINE_PERSON};
    tl_inbox_path(path, t->top, TL_INBOX_FAILED, first);
    tl_run_append(t->job.text, "'%s'", path);
    if (count > 1)
        tl_run_append(t->job.text, " and %zu more", count - 1u);
    tl_run_append(t->job.text, " failed, so " PAUSED "; the reason is in the " TL_INBOX_NOTE
                               " beside it. Drop a corrected file, or load it yourself and "
                               "delete it");
    tl_take_typed(t->job.command, t->round, TL_INBOX_FAILED, first);
    return status;
}

/* ---- taking ---- */

static void wait_for(struct file_intake *t, enum tl_routine_state state,
                     const struct tl_inbox_file *file, const char *cause)
{
    char path[TL_PATH_MAX];

    if (t->job.text[0] != '\0' && t->job.state >= state)
        return;
    t->job = (struct tl_routine_job){.state = state};
    tl_inbox_path(path, t->top, "", file);
    tl_run_append(t->job.text, "'%s' is not taken yet, so " PAUSED ": %s", path, cause);
}

static enum tl_status finish(struct file_intake *t, struct tl_inbox_file *file,
                             const struct tl_taken *taken)
{
    char text[TL_ROUTINE_TEXT] = "";
    enum tl_status status;

    file->gone = true;
    if (taken->as == TL_TAKEN_FAILED) {
        tl_run_append(text, "failed: %s", taken->text);
        tell(t, file, TL_INBOX_REFUSED, text);
        return move(t, file, TL_INBOX_TAKING, TL_INBOX_FAILED, taken->note);
    }
    tell(t, file, TL_INBOX_TAKEN, taken->text);
    status = replaced_clear(t, file);
    if (status == TL_OK && taken->as == TL_TAKEN_PARTLY)
        tell(t, file, TL_INBOX_TO_REVIEW, "some rows were rejected, blocked or flagged");
    return status == TL_OK ? move(t, file, TL_INBOX_TAKING, t->done, taken->note) : status;
}

static bool goes_with(const struct tl_inbox_file *customers, const struct tl_inbox_file *list)
{
    return list->kind == TL_INBOX_LIST && customers->kind == TL_INBOX_CUSTOMERS &&
           !customers->gone && same_group(customers, list);
}

static bool is_last_list(const struct file_intake *t, const struct tl_inbox_file *list)
{
    for (const struct tl_inbox_file *at = list + 1; at < t->files.file + t->files.count; at++)
        if (at->kind == TL_INBOX_LIST && same_group(at, list))
            return false;
    return true;
}

/* A list is read with each customers file of its source, oldest first; the first reading says what
 * it changed.  Those files stay for the source's last list, and for the correction of a failed one.
 */
static enum tl_status read_with_customers(struct file_intake *t, struct tl_inbox_file *file,
                                          struct tl_taken *taken)
{
    enum tl_status status = TL_OK;
    bool read = false;

    for (size_t i = 0; i < t->files.count && status == TL_OK && taken->as < TL_TAKEN_FAILED; i++) {
        struct tl_inbox_file *customers = &t->files.file[i];
        struct tl_taken now;

        if (!goes_with(customers, file))
            continue;
        status = move(t, customers, "", TL_INBOX_TAKING, NULL);
        if (status != TL_OK)
            break;
        tl_take(&now, t->round, file, customers);
        if (now.as < TL_TAKEN_FAILED && is_last_list(t, file))
            status = finish(t, customers, &(struct tl_taken){.text = "read with the list"});
        else
            status = move(t, customers, TL_INBOX_TAKING, "", NULL);
        if (read && now.as <= taken->as) {
            tl_mem_free(now.note);
        } else {
            tl_mem_free(taken->note);
            *taken = now;
        }
        read = true;
    }
    if (!read && status == TL_OK)
        tl_take(taken, t->round, file, NULL);
    return status;
}

/* New debts may belong to people whom the ledger knows. */
static void match_again(const struct file_intake *t)
{
    struct tl_routine_job job;

    tl_routine_job_read(t->round->records, TL_JOB_MATCH, &job);
    job.period = 0;
    tl_routine_job_write(t->round->records, TL_JOB_MATCH, &job);
}

static enum tl_status take_one(struct file_intake *t, struct tl_inbox_file *file)
{
    struct tl_taken taken = {.as = TL_TAKEN_WHOLE};
    enum tl_status status = move(t, file, "", TL_INBOX_TAKING, NULL);

    if (status != TL_OK)
        return status;
    if (file->kind <= TL_INBOX_LIST)
        match_again(t);
    status = read_with_customers(t, file, &taken);
    if (status == TL_OK && taken.as == TL_TAKEN_LATER) {
        wait_for(t, TL_ROUTINE_FAILED, file, taken.text);
        tl_take_typed(t->job.command, t->round, "", file);
    } else if (status == TL_OK) {
        status = finish(t, file, &taken);
    }
    tl_mem_free(taken.note);
    return status;
}

static bool is_stray(const struct file_intake *t, const struct tl_inbox_file *file)
{
    return file->kind == TL_INBOX_STRAY ||
           (file->kind == TL_INBOX_IMPORT && tl_take_import(t->round->plan, file) < 0);
}

/* Imports go in the order of the settings, and lists in that of their days. */
static void put_in_order(struct file_intake *t)
{
    size_t lists = 0;

    for (size_t i = 0; i < t->files.count; i++)
        lists += t->files.file[i].kind == TL_INBOX_LIST;
    for (size_t i = 0; i < t->files.count; i++) {
        struct tl_inbox_file *file = &t->files.file[i];

        if (file->kind == TL_INBOX_IMPORT)
            file->rank = tl_take_import(t->round->plan, file);
        if (file->kind == TL_INBOX_LIST && lists > 1)
            file->rank = tl_take_list_day(t->round, "", file);
    }
    tl_inbox_sort(&t->files);
}

static enum tl_status take_all(struct file_intake *t)
{
    enum tl_status status = TL_OK;

    put_in_order(t);
    for (size_t i = 0; i < t->files.count && status == TL_OK && t->job.state != TL_ROUTINE_FAILED;
         i++) {
        struct tl_inbox_file *file = &t->files.file[i];

        if (is_stray(t, file))
            wait_for(t, TL_ROUTINE_PERSON, file,
                     "its place does not say what it is, or it is not a plain file. Move it into "
                     "lists, customers, bank, results or the folder of an import, or delete it");
        else if (file->kind != TL_INBOX_CUSTOMERS)
            status = take_one(t, file);
    }
    return status;
}

/* ---- waiting until all are written ---- */

/* Gives a file that is still being written, or NULL, and the time that it must yet stay as it is.
 * A time in the future comes from a clock that was set back. */
static const struct tl_inbox_file *unsettled(const struct file_intake *t, int64_t now_s,
                                             int64_t *left_s)
{
    const int64_t settle_s = t->round->plan->settle_s;
    const struct tl_inbox_file *found = NULL;

    *left_s = 0;
    for (size_t i = 0; i < t->files.count; i++) {
        const struct tl_inbox_file *file = &t->files.file[i];
        const int64_t age_s = now_s - file->changed_s;
        const bool young = settle_s > 0 && age_s <= settle_s && age_s > -settle_s;

        if (young && settle_s + 1 - age_s > *left_s)
            *left_s = settle_s + 1 - age_s;
        if (young || (!is_stray(t, file) && tl_inbox_is_open(t->top, file)))
            found = file;
    }
    return found;
}

/* One unfinished file keeps all waiting, because it may have to go first. */
static enum tl_status settle(struct file_intake *t, bool *settled)
{
    const struct tl_inbox_file *file = NULL;
    int64_t left_s = 0;
    int64_t now_s = 0;

    for (int look = 0; look < 2 && (look == 0 || left_s > 0); look++) {
        enum tl_status status;

        tl_stop_wait((uint64_t)left_s * 1000u);
        status = tl_inbox_now_s(&now_s, t->top, &t->why);
        if (status == TL_OK)
            status = tl_inbox_list(&t->files, t->top, "", &t->why);
        if (status != TL_OK)
            return status;
        file = unsettled(t, now_s, &left_s);
    }
    *settled = file == NULL;
    if (file != NULL)
        wait_for(t, TL_ROUTINE_PERSON, file, "it is still being written");
    return TL_OK;
}

/* Root's copy of a private file is the usual cause, and chmod mends it where it lies. */
static bool all_readable(struct file_intake *t)
{
    char path[TL_PATH_MAX];

    for (size_t i = 0; i < t->files.count; i++) {
        tl_inbox_path(path, t->top, "", &t->files.file[i]);
        if (is_stray(t, &t->files.file[i]) || access(path, R_OK) == 0)
            continue;
        wait_for(t, TL_ROUTINE_PERSON, &t->files.file[i], "the routine's user may not read it");
        tl_run_append(t->job.command, "chmod a+r");
        tl_run_append_word(t->job.command, path);
        return false;
    }
    return true;
}

static enum tl_status prepare(struct file_intake *t)
{
    const struct tl_run_plan *plan = t->round->plan;
    enum tl_status status = tl_drop_folders_make(t->top, &t->why);

    for (size_t i = 0; i < plan->imports && status == TL_OK; i++)
        status = tl_drop_import_make(t->top, plan->import[i].name, &t->why);
    if (plan->keep_days > 0)
        tl_inbox_prune(t->top, t->round->today - (int32_t)plan->keep_days);
    return status == TL_OK ? tl_inbox_release(t->top, &t->why) : status;
}

bool tl_job_files(const struct tl_round *round)
{
    struct file_intake t = {.round = round, .top = round->plan->in, .done = "done/"};
    bool settled = false;
    bool elsewhere;
    enum tl_status status;

    tl_date_text(t.done + strlen(t.done), round->today);
    status = prepare(&t);
    if (status == TL_OK)
        status = settle(&t, &settled);
    if (status == TL_OK && settled && all_readable(&t))
        status = take_all(&t);
    if (status == TL_OK)
        status = tl_inbox_release(t.top, &t.why);
    if (status == TL_OK)
        status = failed_report(&t);
    tl_mem_free(t.files.file);
    /* Keep the job's stored problem if only another machine's folder has waiting files. */
    elsewhere = tl_job_files_are_new(round) && !tl_inbox_holds(t.top, &(struct tl_why){0});
    if (status != TL_OK)
        tl_round_fail(round, TL_JOB_FILES, NULL, PAUSED ": %s", t.why.text);
    else if (!tl_stop_asked() && (t.job.state != TL_ROUTINE_OK || !elsewhere))
        tl_round_keep(round, TL_JOB_FILES, &t.job);
    return status == TL_OK && t.job.state == TL_ROUTINE_OK;
}

bool tl_job_files_are_new(const struct tl_round *round)
{
    struct tl_why ignored = {0}; /* tl_job_files reports it */

    return tl_machines_files_hold(round->ws, round->plan->in, &ignored);
}
