/* Removes erased people from dropped files, letters, debit files and trial emails.
 *
 * The names are gone when this runs, so it searches no text.  The records tell which of our own
 * files have a case.  A file that others still need is never deleted: the erasure waits for it. */
#include "erasure_files.h"

#include "erasure_parts.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"
#include "drop_folder/drop_folder.h"
#include "records/routine.h"
#include "workspace/machines.h"
#include "workspace/place.h"

#include "tl/basics.h"
#include "tl/tradelines.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define JOB       "erasure "
#define JOB_TEXT  400u
#define DAY       "[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]"
#define LONG_PATH (TL_PATH_MAX + 32u)
#define BEHIND    " FROM routine_job WHERE job LIKE '" JOB "%' AND period < ?"
/* A condition on the row `m` of the table message. */
#define IS_ERASED                                                                                  \
    "EXISTS (SELECT 1 FROM message_case c JOIN label l ON l.case_id = c.case_id WHERE c.message =" \
    " m.id AND l.sealed IS NULL)"

struct sweep {
    struct tl_records *records;
    bool mailed_at_once; /* a batch counts as mailed before anybody has printed it */
    struct tl_why *why;
};

/* Calls `clean` for each file of the folder whose name fits the pattern, until one fails. */
static enum tl_status each_file(const struct sweep *s, const char *folder, const char *pattern,
                                enum tl_status (*clean)(const struct sweep *s, const char *path,
                                                        const char *name))
{
    struct tl_json *names;
    enum tl_status status = tl_erasure_list(&names, folder, s->why);

    for (size_t i = 0; i < tl_json_count(names) && status == TL_OK; i++) {
        const char *name = tl_json_chars(tl_json_at(names, i));
        char path[TL_PATH_MAX];

        if (fnmatch(pattern, name, 0) == 0 && tl_path_join(path, sizeof path, folder, name))
            status = clean(s, path, name);
    }
    tl_json_free(names);
    return status;
}

/* `date` begins with the day on which the file was made. */
static bool is_new(const char *date)
{
    int32_t day;

    return tl_date_parse(tl_bytes(date, strlen("2026-03-02")), &day) &&
           tl_today() - day < TL_ERASURE_GRACE_DAYS;
}

static enum tl_status remove_unless_new(const struct sweep *s, const char *path, bool waits)
{
    if (tl_db_status(s->records->db, s->why) != TL_OK)
        return tl_db_status(s->records->db, NULL);
    if (!waits)
        return tl_file_remove(path, s->why);
    return tl_why_set(s->why, TL_ERR_REFUSED,
                      "'%s' may have the person beside others; delete it once nobody needs it, or "
                      "wait until it is %d days old",
                      path, TL_ERASURE_GRACE_DAYS);
}

/* ---- what we wrote ---- */

/* A file that the records do not know, as after a restore, may have anybody. */
static enum tl_status clean_batch(const struct sweep *s, const char *path, const char *name)
{
    struct tl_json *erased = tl_json_object();
    bool known = false;
    bool has_person = false;
    bool has_others = false;
    bool unmailed = false;
    enum tl_status status;
    TL_TEXT(batch, "%.*s", (int)strcspn(name, "."), name);

    TL_EACH_ROW (row, s->records->db,
                 "SELECT id, CASE WHEN state IN ('batched', 'printed', 'unclear') THEN 1 ELSE 0 END"
                 " AS unmailed, CASE WHEN " IS_ERASED " THEN 1 ELSE 0 END AS erased FROM message m"
                 " WHERE tracking <> '' AND tracking = ?",
                 TL_VALUES(batch)) {
        char id[64];

        TL_ROW_COPY(id, row, "id");
        known = true;
        unmailed |= tl_row_int(row, "unmailed") != 0;
        has_person |= tl_row_int(row, "erased") != 0;
        has_others |= tl_row_int(row, "erased") == 0;
        if (tl_row_int(row, "erased") != 0)
            tl_json_set_int(erased, id, 1);
    }
    if (known && !has_person)
        status = tl_db_status(s->records->db, s->why);
    else if (unmailed)
        status =
            tl_why_set(s->why, TL_ERR_REFUSED,
                       "the batch of letters '%s' has the person, and waits to be mailed; mark "
                       "it as mailed, or cancel it so that the other letters are written again",
                       batch);
    else if (has_others && tl_ends_with(name, ".csv"))
        status = tl_erasure_drop_rows(path, erased, s->why);
    else
        status = remove_unless_new(s, path,
                                   is_new(name + strlen("letters-")) &&
                                       (!known || (has_others && s->mailed_at_once)));
    tl_json_free(erased);
    return status;
}

static enum tl_status clean_debits(const struct sweep *s, const char *path, const char *name)
{
    const char *rest = name + strlen("debits-2026-03-02-");
    int64_t has_person; /* -1: the records do not know the file */

    TL_TEXT(id, "%.*s", (int)strcspn(rest, "."), rest);
    has_person =
        tl_db_number(s->records->db,
                     "SELECT count(l.case_id) FROM debit d LEFT JOIN label l ON l.case_id ="
                     " d.case_id AND l.sealed IS NULL WHERE d.file = ? GROUP BY d.file",
                     TL_VALUES(id), -1);
    return has_person == 0 ? TL_OK : remove_unless_new(s, path, is_new(name + strlen("debits-")));
}

/* An email that went into a Maildir has its id in the header Message-ID. */
static enum tl_status clean_email(const struct sweep *s, const char *path, const char *)
{
    static const char start[] = "Message-ID: <";
    FILE *file = fopen(path, "rbe");
    char line[1000];
    char id[sizeof line] = "";

    if (file == NULL)
        return tl_why_errno(s->why, TL_ERR_IO, "cannot read '%s'", path);
    while (id[0] == '\0' && fgets(line, sizeof line, file) != NULL && line[0] != '\n')
        if (tl_begins_with(line, start))
            TL_FORMAT(id, "%.*s", (int)strcspn(line + strlen(start), "@"), line + strlen(start));
    (void)fclose(file);
    return tl_db_number(s->records->db, "SELECT 1 FROM message m WHERE id = ? AND " IS_ERASED,
                        TL_VALUES(id), 0) != 0
               ? tl_file_remove(path, s->why)
               : TL_OK;
}

/* A recovery of the records sets the file that it replaces aside, under the time in seconds. */
static enum tl_status clean_replaced(const struct sweep *s, const char *path, const char *name)
{
    const int64_t age_s = tl_now_s() - strtoll(name + strlen("lost-"), NULL, 10);

    return remove_unless_new(s, path, age_s < TL_ERASURE_GRACE_DAYS * TL_DAY_S);
}

/* ---- what was dropped ---- */

/* Its rejected rows, or its notice to staff, may be the only sign of what was not loaded. */
static bool needs_review(const struct sweep *s, const struct tl_inbox_file *file)
{
    char event[TL_INBOX_EVENT_TEXT];

    tl_inbox_event(event, file, TL_INBOX_TO_REVIEW);
    return tl_ends_with(file->name, ".quarantine.csv") ||
           tl_db_number(s->records->db, "SELECT 1 FROM routine_event WHERE name = ?",
                        TL_VALUES(event), 0) != 0;
}

/* The messages name no file, because a file's name may be a person's. */
static enum tl_status check_dropped(const struct sweep *s, const char *top)
{
    /* In the order in which a file moves, so that one that moves meanwhile is seen. */
    static const char *const trees[] = {"", TL_INBOX_TAKING, TL_INBOX_FAILED, ""};
    struct tl_inbox_files files = {};
    enum tl_status status = TL_OK;

    for (size_t t = 0; t < TL_COUNT(trees) && status == TL_OK; t++) {
        status = tl_inbox_list(&files, top, trees[t], s->why);
        for (size_t i = 0; i < files.count && status == TL_OK; i++)
            if (!tl_inbox_is_temporary(files.file[i].name) && !tl_inbox_is_note(&files.file[i]))
                status =
                    tl_why_set(s->why, TL_ERR_REFUSED,
                               "a file in '%s/%s%s%s' is not loaded yet, and may have the "
                               "person; let the routine load it, or set it aside",
                               top, trees[t], trees[t][0] != '\0' ? "/" : "", files.file[i].folder);
    }
    tl_mem_free(files.file);
    return status;
}

static enum tl_status check_loaded(const struct sweep *s, const char *top)
{
    struct tl_inbox_files files = {};
    enum tl_status status = TL_OK;

    for (int32_t age = -1; age < TL_ERASURE_GRACE_DAYS && status == TL_OK; age++) {
        char tree[32];

        TL_FORMAT(tree, "done/%s", TL_DATE(tl_today() - age));
        status = tl_inbox_list(&files, top, tree, s->why);
        for (size_t i = 0; i < files.count && status == TL_OK; i++)
            if (needs_review(s, &files.file[i]))
                status =
                    tl_why_set(s->why, TL_ERR_REFUSED,
                               "a file in '%s/%s' was loaded only in part; deal with its other "
                               "rows and delete it, or wait until it is %d days old",
                               top, tree, TL_ERASURE_GRACE_DAYS);
    }
    tl_mem_free(files.file);
    return status;
}

/* No file has failed by now, so a note about one is left over.  It may quote rows. */
static enum tl_status clean_notes(const struct sweep *s, const char *top)
{
    struct tl_inbox_files files = {};
    enum tl_status status = tl_inbox_list(&files, top, TL_INBOX_FAILED, s->why);

    for (size_t i = 0; i < files.count && status == TL_OK; i++) {
        char path[TL_PATH_MAX];

        tl_inbox_path(path, top, TL_INBOX_FAILED, &files.file[i]);
        if (tl_inbox_is_note(&files.file[i]))
            status = tl_file_remove(path, s->why);
    }
    tl_mem_free(files.file);
    return status;
}

/* Nothing tells who is in a loaded file, which may be a workbook or an archive, so all go. */
static enum tl_status clean_loaded(const struct sweep *s, const char *path, const char *)
{
    tl_tree_remove(path);
    return tl_file_exists(path) ? tl_why_set(s->why, TL_ERR_IO, "cannot delete '%s'", path) : TL_OK;
}

/* ---- all folders ---- */

struct folders {
    const char *in;
    const char *records; /* empty on another machine than the node's */
    char out[LONG_PATH];
    char letters[LONG_PATH];
    char maildir[LONG_PATH]; /* empty unless emails go into one */
};

static void path_set(char out[LONG_PATH], const struct tl_fields *fields, const char *path)
{
    TL_FORMAT_INTO(out, LONG_PATH, "%s%s%s", path[0] == '/' ? "" : fields->folder,
                   path[0] == '/' ? "" : "/", path);
}

/* Letters may have been switched off since they were printed into the usual folder. */
static void folders_read(struct folders *f, struct sweep *s, struct tl_fields *fields)
{
    const struct tl_yaml_node *root = fields->doc.root;
    const char *out = "out";
    const char *letters = "letters";
    const char *mailed = "confirm";
    const char *smtp = "";

    *f = (struct folders){.in = tl_inbox_top(fields)};
    tl_fields_text(fields, tl_fields_at(root, "run"), "out", &out);
    tl_fields_text(fields, tl_fields_at(root, "letters"), "folder", &letters);
    tl_fields_text(fields, tl_fields_at(root, "letters"), "mailed", &mailed);
    tl_fields_text(fields, tl_fields_at(root, "email"), "smtp", &smtp);
    path_set(f->out, fields, out);
    path_set(f->letters, fields, letters);
    if (tl_begins_with(smtp, "maildir:"))
        path_set(f->maildir, fields, smtp + strlen("maildir:"));
    s->mailed_at_once = strcmp(mailed, "confirm") != 0;
}

/* The loaded files go last, so that a long wait does not delete new ones in every round. */
static enum tl_status clean_folders(const struct sweep *s, const struct folders *f)
{
    static const char *const boxes[] = {"tmp", "new", "cur"};
    TL_EMPTY_TEXT(path);
    enum tl_status status = each_file(s, f->letters, "letters-" DAY "-*", clean_batch);

    tl_text_set(&path, "%s/debits", f->out);
    if (status == TL_OK)
        status = each_file(s, path, "debits-" DAY "-*", clean_debits);
    if (status == TL_OK && f->records[0] != '\0')
        status = each_file(s, f->records, "lost-[0-9]*.db*", clean_replaced);
    tl_text_set(&path, "%s/metro2", f->out);
    if (status == TL_OK)
        status = tl_erasure_metro2(s->records, path, s->why);
    tl_text_set(&path, "%s/" TL_RECEIVED_FOLDER, f->out);
    if (status == TL_OK)
        status = tl_tradelines_clean(s->records, path, s->why);
    for (size_t i = 0; i < TL_COUNT(boxes) && f->maildir[0] != '\0' && status == TL_OK; i++) {
        tl_text_set(&path, "%s/%s", f->maildir, boxes[i]);
        status = each_file(s, path, "*.tally*", clean_email);
    }
    tl_text_set(&path, "%s/done", f->in);
    if (status == TL_OK)
        status = check_dropped(s, f->in);
    if (status == TL_OK)
        status = check_loaded(s, f->in);
    if (status == TL_OK)
        status = clean_notes(s, f->in);
    if (status == TL_OK)
        status = each_file(s, path, DAY, clean_loaded);
    return status == TL_OK ? tl_db_status(s->records->db, s->why) : status;
}

static int64_t last_erased(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT max(place) FROM label WHERE sealed IS NULL", NULL, 0,
                        0);
}

/* The name has no path, so that it stays when the member's directory is restored elsewhere. */
static void name_job(char out[JOB_TEXT], const struct tl_workspace *ws, const char *settings)
{
    char host[64] = "";

    if (tl_machines_node_is_elsewhere(ws))
        (void)gethostname(host, sizeof host - 1u);
    TL_FORMAT_INTO(out, JOB_TEXT, JOB "%.255s%s%s", tl_file_name(settings),
                   host[0] != '\0' ? " on " : "", host);
}

/* The period of the job is the place of the last erased label that the folders are rid of. */
static enum tl_status sweep(struct tl_workspace *ws, const char *settings, struct tl_why *why)
{
    struct sweep s = {.records = &ws->records, .why = why};
    const int64_t erased = last_erased(s.records);
    struct tl_routine_job job;
    struct tl_fields fields;
    struct folders folders;
    char name[JOB_TEXT];
    enum tl_status status = tl_fields_open(&fields, settings, why);

    if (status != TL_OK)
        return status;
    folders_read(&folders, &s, &fields);
    folders.records = ws->place.folder;
    status = fields.status == TL_OK ? clean_folders(&s, &folders)
                                    : tl_why_set(why, fields.status, "%s", fields.why.text);
    tl_fields_close(&fields);
    name_job(name, ws, settings);
    tl_routine_job_read(s.records, name, &job);
    job = (struct tl_routine_job){.at_s = tl_now_s(),
                                  .period = status == TL_OK ? erased : job.period,
                                  .state = status == TL_OK ? TL_ROUTINE_OK : TL_ROUTINE_PERSON};
    if (status != TL_OK)
        TL_SHORTEN(job.text, "an erasure waits: %s", why->text);
    tl_routine_job_write(s.records, name, &job);
    return status;
}

void tl_erasure_files_follow(struct tl_workspace *ws, const char *settings)
{
    struct tl_routine_job job;
    char name[JOB_TEXT];

    name_job(name, ws, settings);
    tl_routine_job_read(&ws->records, name, &job);
    if (job.period < last_erased(&ws->records) || job.state != TL_ROUTINE_OK)
        (void)sweep(ws, settings, &(struct tl_why){0}); /* the job has the cause */
    else if (job.at_s == 0) /* from now on, an attestation waits for these folders */
        tl_routine_job_write(&ws->records, name, &(struct tl_routine_job){.at_s = tl_now_s()});
}

enum tl_status tl_erasure_files_finish(struct tl_workspace *ws, bool give_up, struct tl_why *why)
{
    const struct tl_cell erased = tl_cell_int(last_erased(&ws->records));
    char settings[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    /* The packaged pages and other users see neither the settings nor the folders. */
    if (tl_workspace_routine_path(ws, settings) && access(settings, R_OK) == 0)
        status = sweep(ws, settings, why);
    if (status != TL_OK)
        return status;
    if (give_up)
        tl_db_put(ws->records.db, "DELETE" BEHIND, &erased, 1);
    TL_FIRST_ROW (row, ws->records.db, "SELECT job, words" BEHIND, &erased, 1) {
        char job[JOB_TEXT];
        char words[TL_ROUTINE_TEXT];

        TL_ROW_COPY(job, row, "job");
        TL_SHORTEN(words, "%s", tl_cell_chars(tl_row_cell(row, "words")));
        status = words[0] != '\0'
                     ? tl_why_set(why, TL_ERR_REFUSED, "%s", words)
                     : tl_why_field(why, TL_ERR_REFUSED, "routine",
                                    "the daily routine has yet to clean the folders of %s; try "
                                    "again after its next round",
                                    job + strlen(JOB));
    }
    return status == TL_OK ? tl_db_status(ws->records.db, why) : status;
}
