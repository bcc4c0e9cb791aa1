/* Removes erased people from the routine's credit reporting files.
 *
 * The next file continues from the last, and each proves what was furnished about everybody else.
 * So a file stays, and an empty record takes the place of the person's.  The file of sources beside
 * it tells which record that is. */
#include "erasure_parts.h"

#include "base/mem.h"
#include "base/today.h"
#include "metro2/metro2_file.h"
#include "records/routine.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/file_stream.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define MONTH      "[0-9][0-9][0-9][0-9]-[0-9][0-9].txt"
#define LEVELS_MAX 4 /* as in .writing/2026-06.txt.earlier/1/ */

struct sweep {
    struct tl_json *erased; /* an object, by the cases' ids */
    int64_t last;           /* the month of the newest file, since the year 0 */
    int64_t delivered;      /* the last month that the bureaus can be taken to have */
};

/* Sets a key of `numbers` for the record of each erased case. */
static enum tl_status find_records(const struct sweep *s, const char *sources,
                                   struct tl_json *numbers, bool *found, struct tl_why *why)
{
    FILE *from = fopen(sources, "rbe");
    char line[512];
    bool whole;

    if (from == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot read '%s'", sources);
    while (fgets(line, sizeof line, from) != NULL) {
        char *rest = NULL;
        const char *number = strtok_r(line, ",", &rest);
        const char *id = strtok_r(NULL, ",", &rest);

        if (id == NULL || tl_json_get(s->erased, id) == NULL)
            continue;
        tl_json_set_int(numbers, number, 1);
        *found = true;
    }
    whole = ferror(from) == 0;
    (void)fclose(from);
    return whole ? TL_OK : tl_why_set(why, TL_ERR_IO, "cannot read '%s'", sources);
}

/* The empty record has the status of a deletion, so the next export misses no account for it. */
static void empty_record(struct tl_metro2_record *record, enum tl_metro2_form form)
{
    tl_metro2_begin(record, TL_METRO2_BASE);
    TL_CHECK(tl_metro2_set_text(record->first, TL_METRO2_BASE_ACCOUNT_STATUS, tl_bytes_str("DA")));
    tl_metro2_seal(record, form);
}

static enum tl_status copy_records(struct tl_metro2_file *from, struct tl_file_writer *to,
                                   const struct tl_json *numbers, struct tl_why *why)
{
    struct tl_metro2_record *record = tl_mem_new(1, sizeof *record);
    struct tl_metro2_totals totals = {};
    enum tl_status status;

    while ((status = tl_metro2_file_next(from, record, why)) == TL_OK) {
        const enum tl_metro2_ending ending = record->ending;
        uint8_t bytes[TL_METRO2_RECORD_MAX + 16u];
        struct tl_buf out = tl_buf(bytes, sizeof bytes);
        char number[24];

        TL_FORMAT(number, "%" PRIu64, record->number);
        if (record->kind == TL_METRO2_BASE && tl_json_get(numbers, number) != NULL)
            empty_record(record, from->reader.form);
        if (record->kind == TL_METRO2_TRAILER)
            tl_metro2_trailer(record, &totals, from->reader.form);
        else
            tl_metro2_count(&totals, record);
        record->ending = ending;
        tl_metro2_write(&out, record, from->reader.form);
        (void)tl_file_writer_put(to, tl_buf_bytes(&out));
    }
    tl_mem_free_wiped(record, sizeof *record);
    if (status == TL_ERR_PARTIAL)
        return tl_why_set(why, TL_ERR_ENCODING, "'%s' has a damaged record; delete the file",
                          from->path);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static enum tl_status rewrite(const char *path, const struct tl_json *numbers, struct tl_why *why)
{
    struct tl_metro2_file from;
    struct tl_file_writer to;
    enum tl_status status = tl_metro2_file_open(&from, path, NULL, why);

    if (status != TL_OK)
        return status;
    status = tl_file_writer_begin(&to, path, TL_FILE_SECRET, true, why);
    if (status == TL_OK)
        status = tl_file_writer_end(&to, copy_records(&from, &to, numbers, why), why);
    tl_metro2_file_close(&from);
    return status;
}

/* The sources lose their rows last, so that a run after a crash finds the records again. */
static enum tl_status clean_file(const struct sweep *s, const char *path, int64_t month,
                                 struct tl_why *why)
{
    struct tl_json *numbers;
    bool found = false;
    enum tl_status status;
    TL_TEXT(sources, "%s.sources.csv", path);
    TL_TEXT(notes, "%s.notes.txt", path);

    if (!tl_file_exists(sources))
        return month < s->last && month <= s->delivered
                   ? tl_file_remove(path, why)
                   : tl_why_set(
                         why, TL_ERR_REFUSED,
                         "'%s' is still needed, and lacks the .sources.csv that tells who is "
                         "in it; put that back, or wait for the next month's file",
                         path);
    numbers = tl_json_object();
    status = find_records(s, sources, numbers, &found, why);
    if (status == TL_OK && found && month > s->delivered)
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "the credit reporting file '%s' has the person, and may not have "
                            "reached the bureaus yet; it is cleaned once it is delivered and %d "
                            "days old",
                            path, TL_ERASURE_GRACE_DAYS);
    if (status == TL_OK && found)
        status = rewrite(path, numbers, why);
    if (status == TL_OK)
        status = tl_erasure_drop_rows(notes, s->erased, why);
    if (status == TL_OK && found)
        status = tl_erasure_drop_rows(sources, s->erased, why);
    tl_json_free(numbers);
    return status;
}

/* What lies in a month's folder goes to the bureaus with that month's file.  The hidden folders
 * have files that are not finished. */
static int64_t month_of(const char *name)
{
    if (fnmatch(MONTH "*", name, 0) != 0)
        return INT64_MAX;
    return strtoll(name, NULL, 10) * 12 + strtoll(name + strlen("2026-"), NULL, 10) - 1;
}

/* NOLINTNEXTLINE(misc-no-recursion): at most LEVELS_MAX deep */
static enum tl_status clean_folder(const struct sweep *s, const char *folder, int level,
                                   int64_t month, struct tl_why *why)
{
    struct tl_json *names;
    enum tl_status status = tl_erasure_list(&names, folder, why);

    for (size_t i = 0; i < tl_json_count(names) && status == TL_OK; i++) {
        const char *name = tl_json_chars(tl_json_at(names, i));
        const int64_t its_month = level == 0 ? month_of(name) : month;
        char path[TL_PATH_MAX];
        struct stat about;

        if (!tl_path_join(path, sizeof path, folder, name) || lstat(path, &about) != 0)
            continue;
        if (S_ISDIR(about.st_mode) && level < LEVELS_MAX &&
            (its_month != INT64_MAX || level > 0 || name[0] == '.'))
            status = clean_folder(s, path, level + 1, its_month, why);
        else if (S_ISREG(about.st_mode) && fnmatch(MONTH, name, 0) == 0)
            status = clean_file(s, path, its_month, why);
    }
    tl_json_free(names);
    return status;
}

enum tl_status tl_erasure_metro2(struct tl_records *records, const char *folder, struct tl_why *why)
{
    struct sweep s = {.erased = tl_json_object()};
    struct tl_routine_job last;
    enum tl_status status;

    tl_routine_job_read(records, TL_ROUTINE_METRO2_FILE, &last);
    s.last = last.period;
    s.delivered = last.period - (tl_now_s() - last.at_s < TL_ERASURE_GRACE_DAYS * TL_DAY_S);
    TL_EACH_ROW (row, records->db,
                 "SELECT period FROM routine_job WHERE job LIKE '" TL_ROUTINE_METRO2_SERVER
                 "%' AND at_s <> 0",
                 NULL, 0)
        if (tl_row_int(row, "period") < s.delivered)
            s.delivered = tl_row_int(row, "period");
    TL_EACH_ROW (row, records->db, "SELECT case_id FROM label WHERE sealed IS NULL", NULL, 0) {
        char id[TL_ID_TEXT_BYTES];

        TL_ROW_COPY(id, row, "case_id");
        tl_json_set_int(s.erased, id, 1);
    }
    status = tl_db_status(records->db, why);
    if (status == TL_OK)
        status = clean_folder(&s, folder, 0, INT64_MAX, why);
    tl_json_free(s.erased);
    return status;
}
