/* Runs the command for a dropped file, and reads its result. */
#include "private.h"

#include "base/mem.h"
#include "result/currency_codes.h"

#include "tl/entry.h"

int tl_take_import(const struct tl_run_plan *plan, const struct tl_inbox_file *file)
{
    for (size_t i = 0; i < plan->imports; i++)
        if (strcmp(plan->import[i].name, file->group) == 0)
            return (int)i;
    return -1;
}

static struct tl_run_words words_for(const struct tl_round *round, const char *tree,
                                     const struct tl_inbox_file *file)
{
    static const char *const commands[] = {"import", "reconcile", "bank", "work done"};
    const int import = tl_take_import(round->plan, file);
    struct tl_run_words words = tl_run_words_of(commands[file->kind]);
    char path[TL_PATH_MAX];

    tl_inbox_path(path, round->plan->in, tree, file);
    tl_run_word(&words, "%s", path);
    if (file->kind == TL_INBOX_LIST)
        tl_run_option(&words, "source", file->group);
    if (file->kind == TL_INBOX_BANK)
        tl_run_option(&words, "account", file->group);
    if (file->kind == TL_INBOX_IMPORT && import >= 0)
        tl_run_option(&words, "map", round->plan->import[import].map);
    return words;
}

void tl_take_typed(char out[TL_ROUTINE_TEXT], const struct tl_round *round, const char *tree,
                   const struct tl_inbox_file *file)
{
    struct tl_run_words words;

    out[0] = '\0';
    if (file->kind > TL_INBOX_RESULTS)
        return;
    words = words_for(round, tree, file);
    tl_run_append(out, "tally");
    for (size_t i = 0; i < words.count; i++) {
        tl_run_append_word(out, words.word[i]);
        tl_mem_free(words.word[i]);
    }
}

int32_t tl_take_list_day(const struct tl_round *round, const char *tree,
                         const struct tl_inbox_file *file)
{
    struct tl_run_words words = words_for(round, tree, file);
    struct tl_run_result *result;
    int32_t day = 0;

    tl_run_word(&words, "--dry-run");
    result = tl_round_call(round, &words, TL_RUN_NO_ROWS);
    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(result->child.result, "as_of")), &day))
        day = 0;
    tl_result_free(result);
    return day;
}

/* ---- the rows of a result ---- */

#define NOTE_ROWS 50

struct seen {
    int64_t fresh;
    int64_t gone;
    int64_t changed;
    int64_t blocked;
    int64_t noted;
    bool held;
    char stops[TL_ROUTINE_TEXT];
    char money[TL_ROUTINE_TEXT];
    FILE *note;
};

static void note_row(struct seen *seen, const char *list, const struct tl_json *row)
{
    struct tl_json *shown;

    if (seen->noted++ >= NOTE_ROWS)
        return;
    (void)fprintf(seen->note, "%s: ", list);
    shown = tl_json_with_codes(row);
    tl_json_print_line(shown, seen->note);
    tl_json_free(shown);
}

static void see_change(struct seen *seen, const struct tl_json *row)
{
    const char *change = tl_json_get_str(row, "change");
    bool blocked = false;

    if (tl_json_truth(tl_json_get(row, "blocked"), &blocked) && blocked) {
        seen->blocked++;
        note_row(seen, "blocked", row);
    } else if (strcmp(change, "new") == 0) {
        seen->fresh++;
    } else if (strcmp(change, "gone") == 0) {
        seen->gone++;
    } else if (strcmp(change, "caught up") != 0) { /* the list shows what the ledger knew */
        seen->changed++;
    }
}

static void see_stop(struct seen *seen, const struct tl_json *row)
{
    tl_run_append(seen->stops, "%s%s", seen->stops[0] != '\0' ? ", " : "",
                  tl_json_get_str(row, "check"));
}

static void see_money(struct seen *seen, const struct tl_json *row)
{
    static const char *const parts[][2] = {{"waiting_minor", "waiting in the inbox"},
                                           {"returned_minor", "returned"},
                                           {"known_minor", "known before"}};

    tl_run_append(seen->money, "%s", seen->money[0] != '\0' ? "; " : "");
    tl_run_append_money(seen->money, row, "posted_minor");
    tl_run_append(seen->money, " posted");
    for (size_t i = 0; i < TL_COUNT(parts); i++) {
        if (tl_json_get_int(row, parts[i][0]) == 0)
            continue;
        tl_run_append(seen->money, ", ");
        tl_run_append_money(seen->money, row, parts[i][0]);
        tl_run_append(seen->money, " %s", parts[i][1]);
    }
}

static void see(void *host, const char *list, const struct tl_json *row)
{
    struct seen *seen = host;

    if (strcmp(list, "changes") == 0 && tl_json_get(row, "change") != NULL) {
        see_change(seen, row);
    } else if (strcmp(list, "stops") == 0) {
        see_stop(seen, row);
    } else if (strcmp(list, "totals") == 0 && tl_json_get(row, "posted_minor") != NULL) {
        see_money(seen, row);
    } else if (strcmp(list, "files") == 0 && strcmp(tl_json_get_str(row, "outcome"), "held") == 0) {
        seen->held = true;
        (void)fprintf(seen->note, "held: %s\n", tl_json_get_str(row, "reason"));
    } else if (strcmp(list, "faults") == 0 || strcmp(list, "rejects") == 0 ||
               strcmp(list, "differences") == 0) {
        note_row(seen, list, row);
    }
}

/* ---- the verdict ---- */

static void describe(struct tl_taken *taken, enum tl_inbox_kind kind, const struct seen *seen,
                     const struct tl_json *all)
{
    const int64_t items = tl_json_get_int(all, "items");
    const int64_t rows = tl_json_get_int(all, "rows");

    if (kind == TL_INBOX_LIST)
        tl_run_append(taken->text,
                      "%" PRId64 " open item%s as of %s: %" PRId64 " new, %" PRId64
                      " gone, %" PRId64 " changed",
                      items, tl_run_plural(items), tl_json_get_str(all, "as_of"), seen->fresh,
                      seen->gone, seen->changed);
    else if (kind == TL_INBOX_BANK)
        tl_run_append(taken->text, "%s", seen->money[0] != '\0' ? seen->money : "no entries");
    else
        tl_run_append(taken->text, "%" PRId64 " row%s; entries recorded: %" PRId64, rows,
                      tl_run_plural(rows), tl_json_get_int(all, "sent"));
    if (seen->blocked > 0)
        tl_run_append(taken->text, ", %" PRId64 " blocked", seen->blocked);
    if (tl_json_get_int(all, "rejected") > 0)
        tl_run_append(taken->text, "; rows rejected: %" PRId64, tl_json_get_int(all, "rejected"));
}

/* The command's own sentence may quote a cell, so it goes only into the note. */
static void refuse(struct tl_taken *taken, const struct seen *seen,
                   const struct tl_run_result *result)
{
    const bool exited = result->child.end == TL_CHILD_EXITED;
    char cause[200];

    taken->as = tl_result_may_pass(result) ? TL_TAKEN_LATER : TL_TAKEN_FAILED;
    tl_result_cause(cause, sizeof cause, result);
    if (taken->as == TL_TAKEN_LATER || !exited)
        tl_run_append(taken->text, "%s", cause);
    else if (seen->stops[0] != '\0')
        tl_run_append(taken->text, "a check stopped the list (%s), and nothing was recorded",
                      seen->stops);
    else if (seen->held)
        tl_run_append(taken->text, "the file is held, and nothing was posted");
    else if (result->child.code == tl_status_exit(TL_ERR_USAGE))
        tl_run_append(taken->text, "the command needs an answer or an option");
    else
        tl_run_append(taken->text, "the file cannot be read or recorded");
}

static void judge(struct tl_taken *taken, enum tl_inbox_kind kind, const struct seen *seen,
                  const struct tl_run_result *result)
{
    const struct tl_json *all = result->child.result;
    const int64_t rejected = tl_json_get_int(all, "rejected");

    if (!tl_result_is_whole(result) || seen->held ||
        (rejected > 0 && rejected >= tl_json_get_int(all, "rows"))) {
        refuse(taken, seen, result);
        return;
    }
    taken->as = result->child.code == 0 ? TL_TAKEN_WHOLE : TL_TAKEN_PARTLY;
    describe(taken, kind, seen, all);
    if (taken->as == TL_TAKEN_WHOLE && result->child.warnings[0] != '\0')
        tl_run_append(taken->text, " (see the warning in its " TL_INBOX_NOTE ")");
}

static void note_end(FILE *note, const struct seen *seen, const struct tl_taken *taken,
                     const struct tl_run_result *result)
{
    const char *const parts[] = {tl_result_error(result, "text"), tl_result_error(result, "hint")};

    if (seen->noted > NOTE_ROWS)
        (void)fprintf(note, "and %" PRId64 " more rows\n", seen->noted - NOTE_ROWS);
    (void)fputs(result->child.warnings, note);
    for (size_t i = 0; i < 2; i++)
        if (parts[i] != NULL)
            (void)fprintf(note, "%s\n", parts[i]);
    /* The command has said which answer it needs, and pages show the note too. */
    if (taken->as != TL_TAKEN_WHOLE &&
        (parts[0] == NULL || result->child.code != tl_status_exit(TL_ERR_USAGE)))
        (void)fprintf(note, "%s\n", taken->text);
}

/* Rejected rows go beside the file's later place, under a name that no other file has. */
static void quarantine_add(struct tl_run_words *words, const struct tl_round *round,
                           const struct tl_inbox_file *file)
{
    TL_TEXT(folder, "%s/done/%s/import/%.64s", round->plan->in, TL_DATE(round->today), file->group);

    if (tl_dir_make(folder, TL_FILE_SECRET, NULL) == TL_OK)
        tl_run_word(words, "--quarantine=%s/%.150s.%" PRIu64 ".quarantine.csv", folder, file->name,
                    file->inode);
}

void tl_take(struct tl_taken *taken, const struct tl_round *round, const struct tl_inbox_file *file,
             const struct tl_inbox_file *customers)
{
    struct tl_run_words words = words_for(round, TL_INBOX_TAKING, file);
    struct seen seen = {.held = false};
    struct tl_run_result *result;
    char path[TL_PATH_MAX];
    size_t len = 0;

    *taken = (struct tl_taken){.as = TL_TAKEN_LATER};
    seen.note = tl_mem_stream(&taken->note, &len);
    if (customers != NULL) {
        tl_inbox_path(path, round->plan->in, TL_INBOX_TAKING, customers);
        tl_run_option(&words, "customers", path);
    }
    if (file->kind == TL_INBOX_LIST)
        tl_run_word(&words, "--yes");
    if (file->kind == TL_INBOX_IMPORT)
        quarantine_add(&words, round, file);
    result = tl_round_call(round, &words, (struct tl_rows_visitor){see, &seen});
    judge(taken, file->kind, &seen, result);
    note_end(seen.note, &seen, taken, result);
    if (fclose(seen.note) != 0)
        tl_mem_out();
    if (len == 0) {
        tl_mem_free(taken->note);
        taken->note = NULL;
    }
    tl_result_free(result);
}
