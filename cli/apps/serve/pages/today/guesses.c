/* The acts that earlier releases took on a guess, for staff to undo or keep. */
#include "today.h"

#include "tl/assistant.h"

static void fill_guess(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "id text acts");
    tl_desk_date(to, row, "day");
}

void tl_desk_guesses(struct tl_page *page)
{
    const uint64_t from = tl_page_offset(page);
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};

    if (tl_page_is_ok(page, tl_guessed_acts(page->ws, sink, &why), &why)) {
        const struct tl_json *all = tl_sink_tree_value(sink);
        const int64_t total = (int64_t)tl_json_count(all);
        struct tl_json *rows = tl_json_array();

        for (uint64_t at = from; at < from + TL_PAGE_ROWS && at < tl_json_count(all); at++)
            tl_json_add(rows, tl_json_keep(tl_json_at(all, at)));
        tl_json_set(page->data, "rows", tl_desk_rows(page, rows, fill_guess));
        tl_json_set(page->data, "guesses", tl_desk_count(total, "reply", "replies"));
        tl_page_pager(page, &(struct tl_page_list){.path = "/guesses", .total = total});
        tl_json_free(rows);
        tl_desk_show(page, "replies", "guesses", "Acts on a guess");
    }
}

void tl_desk_guesses_decide(struct tl_page *page)
{
    const char *choice = tl_page_exact(page, "do");
    const bool all = strcmp(choice, "undo_all") == 0;
    const struct tl_guess_review request = {.keep = !all && strcmp(choice, "undo") != 0,
                                            .all = all,
                                            .replies = all ? NULL : tl_page_values(page, "reply")};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        request.keep && strcmp(choice, "keep") != 0
            ? tl_why_set(&why, TL_ERR_USAGE, "choose whether to undo or keep the acts")
            : tl_guessed_acts_review(page->ws, &request, sink, &why);

    if (status == TL_OK) {
        const char *word = request.keep ? "kept" : "undone";
        const int64_t count = tl_json_get_int(tl_sink_tree_value(sink), word);

        tl_page_notice(page, "the acts of %" PRId64 " %s are %s", count,
                       count == 1 ? "reply" : "replies", word);
        tl_page_go(page, "/guesses");
    } else {
        tl_page_error(page, NULL, "%s", why.text);
        tl_desk_guesses(page);
    }
}
