/* A list for a scrub vendor, and the vendor's answer. */
#include "today.h"

#include "base/today.h"

#include "tl/operations.h"
#include "tl/scrub.h"

#define ROWS_SHOWN 1000u
/* A preview carries the file in its form, whose texts have a limit. */
#define CARRIED_MAX 900000u

void tl_desk_scrub(struct tl_page *page)
{
    tl_page_show(page, "today/scrub", "Scrub");
}

void tl_desk_scrub_list(struct tl_page *page)
{
    const char *word = tl_page_exact(page, "list");
    struct tl_why why = {0};
    size_t list = 0;
    enum tl_status status;

    while (list < TL_SCRUB_LISTS && strcmp(word, tl_scrub_list_names.at[list]) != 0)
        list++;
    if (list == TL_SCRUB_LISTS) {
        tl_page_error(page, "list", "choose a list");
        tl_desk_scrub(page);
        return;
    }
    TL_TEXT(name, "scrub-%s-%s.csv", tl_scrub_list_names.at[list], TL_DATE(tl_today()));
    tl_page_saw(page, NULL);
    status =
        tl_scrub_list(page->ws, (enum tl_scrub_list)list, "scrub", tl_page_csv(page, name), &why);
    if (tl_page_is_ok(page, status, &why))
        tl_page_tell_later(page);
}

static const struct outcome {
    const char *word;
    const char *before;
    const char *after;
    const char *look;
} outcomes[] = {{"unknown", "Unknown account", NULL, "bad"},
                {"mismatch", "Mismatch", NULL, "bad"},
                {"unreadable", "Unreadable", NULL, "bad"},
                {"refused", "Refused", NULL, "bad"},
                {"ask", "Will ask", "Asked", "warn"},
                {"record_and_ask", "Will record and ask", "Recorded and asked", "warn"},
                {"record", "Will record", "Recorded", ""},
                {"not_held", "Not with you", NULL, ""},
                {"known", "Known already", NULL, ""}};

static void add_rows(struct tl_page *page, struct tl_json *to, const struct tl_json *result,
                     const struct outcome *o)
{
    const struct tl_json *rows = tl_json_get(result, "rows");
    const bool done = o->after != NULL && !tl_json_get_bool(result, "preview");

    for (size_t i = 0; i < tl_json_count(rows) && tl_json_count(to) < ROWS_SHOWN; i++) {
        const struct tl_json *row = tl_json_at(rows, i);

        if (!tl_json_has_str(row, "outcome", o->word))
            continue;
        tl_json_add(to, TL_OBJECT(TL_INT("line", tl_json_get_int(row, "line")),
                                  TL_STR("number", tl_json_get_str(row, "number")),
                                  TL_STR("detail", tl_json_get_str(row, "detail")),
                                  TL_STR("what", done ? o->after : o->before),
                                  TL_STR("look", o->look)));
        tl_page_saw(page, tl_json_get_chars(row, "case"));
    }
}

/* What needs attention comes first. */
static void fill(struct tl_page *page, const struct tl_json *result, const char *file)
{
    static const char *const counts[] = {"clear", "no_data",  "recorded", "questions",
                                         "known", "not_held", "faults"};
    const bool preview = tl_json_get_bool(result, "preview");
    const bool news =
        tl_json_get_int(result, "recorded") + tl_json_get_int(result, "questions") > 0;
    struct tl_json *answer = TL_OBJECT(TL_INT("read", tl_json_get_int(result, "read")));
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < TL_COUNT(counts); i++)
        if (tl_json_get_int(result, counts[i]) > 0)
            tl_json_set_int(answer, counts[i], tl_json_get_int(result, counts[i]));
    for (size_t i = 0; i < TL_COUNT(outcomes); i++)
        add_rows(page, rows, result, &outcomes[i]);
    TL_SET(answer, TL_BOOL("preview", preview), TL_BOOL("can_record", preview && news),
           TL_BOOL("has_rows", tl_json_count(rows) > 0),
           TL_BOOL("cut", tl_json_count(rows) < tl_json_count(tl_json_get(result, "rows"))),
           TL_TREE("rows", rows));
    if (preview && strlen(file) <= CARRIED_MAX)
        tl_json_set_str(answer, "carried", file);
    tl_json_set(page->data, "answer", answer);
    if (!preview)
        tl_page_notice(page, "the findings are recorded");
}

void tl_desk_scrub_answer(struct tl_page *page)
{
    static const char *const texts[] = {"columns", "sheet", "encoding"};
    struct tl_json *args = tl_json_object();
    const struct tl_arguments in = {.operation = &tl_op_scrub_answer, .args = args, .typed = true};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_upload upload;
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (tl_page_upload(page, "file", &upload))
        tl_json_set(args, "file", tl_json_base64(upload.bytes));
    else if (tl_page_value(page, "carried") != NULL)
        tl_json_set_str(args, "file", tl_page_value(page, "carried"));
    else
        status = tl_why_field(&why, TL_ERR_USAGE, "file", "choose the vendor's file");
    for (size_t i = 0; i < TL_COUNT(texts); i++)
        if (tl_page_value(page, texts[i]) != NULL)
            tl_json_set_str(args, texts[i], tl_page_value(page, texts[i]));
    tl_json_set_bool(args, "record", tl_page_value(page, "record") != NULL);
    tl_json_set_str(args, TL_PURPOSE, "scrub");
    if (status == TL_OK)
        status = tl_operation_check(&in, &why);
    if (status == TL_OK)
        status = tl_operation_run(page->ws, &in, sink, NULL, &why);
    if (status == TL_OK || (status == TL_ERR_PARTIAL && tl_sink_tree_value(sink) != NULL))
        fill(page, tl_sink_tree_value(sink), tl_json_get_str(args, "file"));
    else
        tl_page_error_of(page, status, &why);
    tl_json_free(args);
    tl_desk_scrub(page);
}
