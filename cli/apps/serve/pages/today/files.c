/* Lists for a letter vendor or a dialer, and the results that come back. */
#include "today.h"

#include "base/date_read.h"
#include "base/spool.h"
#include "base/today.h"

#define FAULTS_SHOWN 200u

static const struct way {
    const char *word;
    enum tl_way way;
    const char *one;
    const char *many;
} ways[] = {{"letters", TL_WAY_LETTERS, "letter or reminder", "letters and reminders"},
            {"calls", TL_WAY_CALLS, "call", "calls"}};
#define WAYS TL_COUNT(ways)

static void add_exports(struct tl_page *page, const struct tl_json *survey)
{
    struct tl_json *exports = tl_json_object();

    for (const struct way *way = ways; way < ways + WAYS; way++) {
        const struct tl_json *due = tl_json_get(survey, way->word);
        struct tl_json *row = TL_OBJECT(
            TL_TREE("count", tl_desk_count(tl_json_get_int(due, "count"), way->one, way->many)));

        tl_desk_date(row, due, "oldest_on");
        tl_json_set(exports, way->word, row);
    }
    tl_json_set(page->data, "exports", exports);
}

void tl_desk_files(struct tl_page *page)
{
    const struct tl_json *survey = tl_desk_survey(page);

    if (survey != NULL)
        add_exports(page, survey);
    tl_json_set_bool(page->data, "consumer_law", tl_page_shows_consumer_law(page));
    tl_desk_show(page, "lists", "files", "Exports");
}

/* ---- a list ---- */

/* Passes the rows on, and keeps why others were left out. */
struct file_lister {
    struct tl_sink sink;
    struct tl_sink *csv;
    struct tl_json *left_out;
    uint64_t rows;
};

static enum tl_status begin_list(struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sink *csv = ((struct file_lister *)sink)->csv;

    csv->shape = sink->shape;
    return csv->begin != NULL ? csv->begin(csv, why) : TL_OK;
}

static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    struct file_lister *l = (struct file_lister *)sink;

    l->rows += section == 0;
    if (section != 0)
        tl_json_add(l->left_out,
                    TL_OBJECT(TL_TREE("reason", tl_desk_cause(tl_json_get_str(row, "reason"))),
                              TL_TREE("count", tl_say_number((int64_t)tl_json_count(
                                                   tl_json_get(row, "numbers"))))));
    return l->csv->row(l->csv, section, row, why);
}

static enum tl_status end_list(struct tl_sink *sink, struct tl_why *why)
{
    struct tl_sink *csv = ((struct file_lister *)sink)->csv;

    return csv->end != NULL ? csv->end(csv, why) : TL_OK;
}

/* A download has no page, so the next page says it. */
static void tell_left_out(struct tl_page *page, const char *name, const struct tl_json *left_out)
{
    TL_EACH_ITEM (item, left_out)
        tl_page_warn(page, "left out of %s: %s. %s", name, tl_json_get_str(item, "count"),
                     tl_json_get_str(item, "reason"));
    tl_page_tell_later(page);
}

void tl_desk_export(struct tl_page *page)
{
    struct file_lister l = {.sink = {.begin = begin_list, .row = take_row, .end = end_list}};
    struct tl_export_request request = {.again = tl_page_value(page, "again") != NULL,
                                        .requester = tl_page_ref(page)};
    const struct way *way = ways;
    struct tl_why why = {0};
    enum tl_status status;

    while (way < ways + WAYS && strcmp(way->word, tl_page_exact(page, "list")) != 0)
        way++;
    if (way == ways + WAYS) {
        tl_page_error(page, NULL, "choose letters or calls");
        tl_desk_files(page);
        return;
    }
    request.way = way->way;
    TL_TEXT(name, "%s-%s.csv", way->word, TL_DATE(tl_today()));
    l.csv = tl_page_csv(page, name);
    l.left_out = tl_json_array();
    status = tl_export_take(page->ws, &request, &l.sink, &why);
    tl_json_set(page->data, "left_out", l.left_out);
    if (status == TL_OK && l.rows > 0) {
        tl_page_saw(page, NULL);
        tell_left_out(page, name, l.left_out);
        return;
    }
    if (status == TL_OK)
        tl_page_warn(page, "there are no %s to download now", way->word);
    else
        tl_page_error_of(page, status, &why);
    tl_desk_files(page);
}

/* ---- results ---- */

static void add_faults(struct tl_json *to, const struct tl_json *rows, const char *key,
                       const char *what)
{
    for (size_t i = 0; i < tl_json_count(rows) && tl_json_count(to) < FAULTS_SHOWN; i++) {
        const struct tl_json *row = tl_json_at(rows, i);

        tl_json_add(
            to,
            TL_OBJECT(TL_INT("line", tl_json_get_int(row, "line")),
                      TL_TREE("what",
                              tl_say_label(what != NULL ? what : tl_json_get_str(row, "verdict"))),
                      TL_TREE("why", tl_desk_cause(tl_json_get_str(row, key)))));
    }
}

static struct tl_json *outcome_of(const struct tl_json *result)
{
    static const char *const keys[] = {"rejected", "known", "changed", "denied", "violations"};
    struct tl_json *outcome =
        TL_OBJECT(TL_TREE("read", tl_say_number(tl_json_get_int(result, "rows"))),
                  TL_TREE("sent", tl_say_number(tl_json_get_int(result, "sent"))));
    struct tl_json *faults = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        if (tl_json_get_int(result, keys[i]) > 0)
            tl_json_set(outcome, keys[i], tl_say_number(tl_json_get_int(result, keys[i])));
    add_faults(faults, tl_json_get(result, "rejects"), "reason", "not recorded");
    add_faults(faults, tl_json_get(result, "faults"), "why", NULL);
    TL_SET(outcome, TL_BOOL("cut", tl_json_count(faults) == FAULTS_SHOWN),
           TL_BOOL("has_faults", tl_json_count(faults) > 0), TL_TREE("faults", faults));
    return outcome;
}

/* The library names the temporary file, which means nothing to the person. */
static void drop_path(struct tl_why *why, const char *path)
{
    for (char *at = strstr(why->text, path); at != NULL; at = strstr(why->text, path)) {
        TL_TEXT(rest, "file%s", at + strlen(path));

        (void)memcpy(at, rest, strlen(rest) + 1u);
    }
}

static enum tl_status record(struct tl_page *page, struct tl_results_request *request,
                             struct tl_bytes bytes, struct tl_why *why)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_spool spool;
    enum tl_status status = tl_spool_keep(&spool, bytes, page->seat->temp_dir, why);

    if (status == TL_OK) {
        request->path = spool.path;
        status = tl_work_record(page->ws, request, sink, why);
        request->path = NULL;
        drop_path(why, spool.path);
    }
    if (tl_sink_tree_value(sink) != NULL)
        tl_json_set(page->data, "outcome", outcome_of(tl_sink_tree_value(sink)));
    tl_spool_close(&spool);
    return status;
}

void tl_desk_results(struct tl_page *page)
{
    const char *order = tl_page_exact(page, "order");
    const char *date = tl_page_value(page, "date");
    struct tl_results_request request = {
        .encoding = tl_page_value(page, "encoding"),
        .date.given = date != NULL,
        .date_order = strcmp(order, "mdy") == 0   ? TL_RESULTS_ORDER_MDY
                      : strcmp(order, "dmy") == 0 ? TL_RESULTS_ORDER_DMY
                                                  : TL_RESULTS_ORDER_UNKNOWN};
    struct tl_upload upload;
    struct tl_why why = {0};
    enum tl_status status;

    if (!tl_page_upload(page, "file", &upload))
        status = tl_why_field(&why, TL_ERR_USAGE, "file", "choose the file with the results");
    else if (date != NULL && !tl_date_parse(tl_bytes_str(date), &request.date.days))
        status = tl_why_field(&why, TL_ERR_USAGE, "date", "enter a date such as 2027-03-09");
    else
        status = record(page, &request, upload.bytes, &why);
    if (status == TL_OK)
        tl_page_notice(page, "the results are recorded");
    else if (status == TL_ERR_PARTIAL && tl_json_get(page->data, "outcome") != NULL)
        tl_page_warn(page, "some rows need your attention. The other results are recorded");
    else
        tl_page_error_of(page, status, &why);
    tl_desk_files(page);
}
