/* The questions about people, each with both records and its two answers. */
#include "today.h"

#include "tl/operations.h"
#include "tl/person_questions.h"

static void fill(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    static const char *const keys[] = {"case",   "question",   "asks",         "facts",
                                       "record", "other_case", "other_number", "other_record",
                                       "alike",  "unlike"};

    (void)page;
    for (size_t i = 0; i < TL_COUNT(keys); i++)
        if (tl_json_get_str(row, keys[i])[0] != '\0')
            tl_json_share(to, row, keys[i]);
    tl_json_set(to, "debtor", tl_say("%lld", (long long)tl_json_get_int(row, "debtor")));
}

void tl_desk_people_questions(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};

    if (tl_page_is_ok(page, tl_person_questions(page->ws, NULL, sink, &why), &why)) {
        tl_json_set(page->data, "rows", tl_desk_rows(page, tl_sink_tree_value(sink), fill));
        tl_desk_show(page, "today", "people_questions", "Questions about people");
    }
}

void tl_desk_people_answer(struct tl_page *page)
{
    if (tl_page_change(page, &tl_op_person_answer,
                       tl_page_args(page, &tl_op_person_answer, "case question answer debtor")) ==
        NULL) {
        tl_desk_people_questions(page);
        return;
    }
    tl_page_notice(page, "your answer is recorded");
    tl_page_go(page, "/people-questions");
}
