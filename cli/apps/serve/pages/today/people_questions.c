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
    struct tl_json *args = tl_json_object();
    const struct tl_arguments in = {.operation = &tl_op_person_answer, .args = args};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status;

    TL_SET(args, TL_STR("case", tl_page_exact(page, "case")),
           TL_STR("question", tl_page_exact(page, "question")),
           TL_STR("answer", tl_page_exact(page, "answer")),
           TL_INT("debtor", tl_page_number(page, "debtor", 0)));
    status = tl_operation_check(&in, &why);
    if (status == TL_OK)
        status = tl_operation_run(page->ws, &in, sink, NULL, &why);
    if (status == TL_OK) {
        tl_page_notice(page, "your answer is recorded");
        tl_page_go(page, "/people-questions");
    } else {
        tl_page_error_of(page, status, &why);
        tl_desk_people_questions(page);
    }
    tl_json_free(args);
}
