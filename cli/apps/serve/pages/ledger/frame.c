/* Surrounds the explorer's pages with their menu, and runs their operations. */
#include "ledger.h"

#include "base/mem.h"
#include "manual/topics.h"
#include "web/visit.h"

#include "tl/entry.h"

/* ---- the frame ---- */

/* `bar` is a phone's bar, and the other groups follow it. */
static const struct {
    const char *group;
    const char *title;
    const char *path; /* after /ledger/ */
    const char *icon;
} menu[] = {{"bar", "Overview", "", "chart"},
            {"bar", "Cases", "cases", "folder"},
            {"bar", "Records", "records", "letter"},
            {"bar", "Blocks", "blocks", "server"},
            {"more", "Members", "members", "person"},
            {"more", "Policies", "policies", "sliders"},
            {"checks", "Violations", "violations", "alert"},
            {"checks", "Denied entries", "denied", "cross"},
            {"checks", "Backdated entries", "backdated", "clock"},
            {"checks", "Member changes", "membership", "swap"}};

struct tl_json *tl_explorer_frame(const struct tl_page *page)
{
    const struct tl_json *path = page->visit->target.path;
    const char *first = tl_json_chars(tl_json_at(path, 0));
    const char *second = tl_json_chars(tl_json_at(path, 1));
    const bool inside = first != NULL && strcmp(first, "ledger") == 0;
    struct tl_json *frame = TL_OBJECT(TL_STR("help", tl_help_link("/ledger")));
    struct tl_json *group = NULL;

    for (size_t i = 0; i < TL_COUNT(menu); i++) {
        const bool current = inside && strcmp(menu[i].path, second != NULL ? second : "") == 0;

        if (tl_json_get(frame, menu[i].group) == NULL) {
            group = tl_json_array();
            tl_json_set(frame, menu[i].group, group);
        }
        tl_json_add(
            group, TL_OBJECT(TL_STR("title", menu[i].title), TL_STR("icon", menu[i].icon),
                             TL_TREE("link", tl_say("/ledger%s%s", i > 0 ? "/" : "", menu[i].path)),
                             TL_BOOL("current", current)));
    }
    return frame;
}

/* The gate of `tally explore` frames all of its pages itself.  The staff's pages say how far the
 * node has come, and whose records they show. */
void tl_explorer_show(struct tl_page *page, const char *name, const char *title)
{
    if (page->server->ledger == NULL) {
        const struct tl_json *ledger = tl_explorer_ask(page, &tl_op_ledger, NULL);
        struct tl_json *frame;

        if (ledger == NULL)
            return;
        frame = tl_explorer_frame(page);
        TL_SET(frame, TL_SHARED("ledger", ledger),
               TL_TREE("live", TL_OBJECT(TL_TREE("height", tl_explorer_number(ledger, "height")))));
        tl_json_set(page->visit->says, "explorer", frame);
    }
    tl_page_show(page, name, title);
}

/* ---- operations ---- */

/* An address with a wrong value names nothing.  And what the key may not see looks like what does
 * not exist, so that no page tells of a rival's case. */
bool tl_explorer_try(struct tl_page *page, const struct tl_operation *operation,
                     struct tl_json *take_args, const struct tl_json **out)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const bool names = take_args != NULL;
    const enum tl_status status = tl_page_run(page, operation, take_args, sink, &why);

    *out = status == TL_OK ? tl_sink_tree_value(sink) : NULL;
    return (names &&
            (status == TL_ERR_NOT_FOUND || status == TL_ERR_USAGE || status == TL_ERR_DENIED)) ||
           tl_page_is_ok(page, status, &why);
}

const struct tl_json *tl_explorer_ask(struct tl_page *page, const struct tl_operation *operation,
                                      struct tl_json *take_args)
{
    const struct tl_json *result;

    if (tl_explorer_try(page, operation, take_args, &result) && result == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    return result;
}

const struct tl_json *tl_explorer_filter(struct tl_page *page, const struct tl_operation *operation,
                                         struct tl_json *take_args)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_page_run(page, operation, take_args, sink, &why);

    if (status == TL_ERR_USAGE || status == TL_ERR_NOT_FOUND) {
        tl_page_error_of(page, status, &why);
        return tl_visit_lend(page->visit, tl_json_object());
    }
    return tl_page_is_ok(page, status, &why) ? tl_sink_tree_value(sink) : NULL;
}

bool tl_explorer_download(struct tl_page *page, const struct tl_operation *operation,
                          struct tl_json *take_args, const char *file)
{
    if (tl_page_defer(page)) {
        tl_json_free(take_args);
        return false;
    }
    return tl_page_download(page, operation, take_args, file);
}

/* ---- lists ---- */

void tl_explorer_pager(struct tl_page *page, struct tl_json *take_link, const char *next)
{
    struct tl_json *pager = tl_json_object();

    if (next != NULL)
        tl_json_set(pager, "next", TL_LINK(tl_json_chars(take_link), "cursor", next));
    if (tl_page_value(page, "cursor") != NULL)
        tl_json_set(pager, "first", tl_json_keep(take_link));
    tl_json_set(page->data, "pager", pager);
    tl_json_free(take_link);
}

/* A choice tells each filter that has it whether it is chosen there. */
static struct tl_json *choice_of(struct tl_page *page, const char *value,
                                 struct tl_json *take_label)
{
    static const char *const filters[] = {"member", "owner", "agency", "type"};
    struct tl_json *choice = TL_OBJECT(TL_STR("value", value), TL_TREE("label", take_label));

    for (size_t i = 0; i < TL_COUNT(filters); i++) {
        TL_TEXT(key, "is_%s", filters[i]);

        tl_json_set_flag(choice, key, strcmp(tl_page_exact(page, filters[i]), value) == 0);
    }
    return choice;
}

bool tl_explorer_choices(struct tl_page *page)
{
    const struct tl_json *rows = tl_explorer_ask(page, &tl_op_members, NULL);
    struct tl_json *members = tl_json_array();
    struct tl_json *types = tl_json_array();
    const char **names = NULL;
    size_t count = 0;
    size_t cap = 0;

    TL_EACH_ITEM (row, rows) {
        const char *id = tl_json_get_str(row, "member");

        tl_json_add(members, choice_of(page, id, tl_json_str(tl_page_member(page, id))));
    }
    for (; tl_type_at(count) != NULL; count++) {
        names = (const char **)tl_mem_grow((void *)names, &cap, count + 1u, sizeof *names);
        names[count] = tl_type_at(count)->name;
    }
    TL_SORT(names, count, tl_text_order);
    for (size_t i = 0; i < count; i++)
        tl_json_add(types, choice_of(page, names[i], tl_explorer_type(names[i])));
    tl_mem_free((void *)names);
    TL_SET(page->data, TL_TREE("members", members), TL_TREE("types", types));
    return rows != NULL;
}
