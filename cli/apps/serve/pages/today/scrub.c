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
    if (!tl_name_find(&tl_scrub_list_names, tl_bytes_str(tl_page_exact(page, "list")),
                      &(uint8_t){0})) {
        tl_page_error(page, "list", "choose a list");
        tl_desk_scrub(page);
        return;
    }
    TL_TEXT(name, "scrub-%s-%s.csv", tl_page_exact(page, "list"), TL_DATE(tl_today()));
    tl_page_saw(page, NULL);
    if (tl_page_download(
            page, &tl_op_scrub_list,
            TL_OBJECT(TL_STR("list", tl_page_exact(page, "list")), TL_STR(TL_PURPOSE, "scrub")),
            name))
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
    struct tl_json *args = tl_page_args(page, &tl_op_scrub_answer, "file columns sheet encoding");
    const struct tl_json *result = NULL;

    if (tl_json_get(args, "file") == NULL)
        tl_json_set_given(args, "file", tl_page_value(page, "carried"));
    TL_SET(args, TL_BOOL("record", tl_page_value(page, "record") != NULL),
           TL_STR(TL_PURPOSE, "scrub"));
    if (tl_json_get(args, "file") == NULL)
        tl_page_error(page, "file", "choose the vendor's file");
    else
        result = tl_page_change(page, &tl_op_scrub_answer, tl_json_keep(args));
    if (result != NULL)
        fill(page, result, tl_json_get_str(args, "file"));
    tl_json_free(args);
    tl_desk_scrub(page);
}
