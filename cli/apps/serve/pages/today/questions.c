/* The questions about the books, each with both sides' figures and a button for each answer. */
#include "today.h"

#include "tl/operations.h"

static void fill(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "case kind about habit asks yes no");
    tl_desk_date(to, row, "date");
    tl_desk_date(to, row, "list_on");
    TL_SET(to, TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
           TL_TREE("balance", tl_say_row_amount(row, "balance_minor")),
           TL_TREE("books", tl_say_row_amount(row, "books_minor")),
           TL_BOOL("payment", tl_json_has_str(row, "kind", "payment")),
           TL_BOOL("ended", tl_json_has_str(row, "kind", "ended")));
}

void tl_desk_questions(struct tl_page *page)
{
    const struct tl_json *all = tl_page_ask(page, &tl_op_books_questions, tl_json_object());

    if (all == NULL)
        return;
    tl_json_set(page->data, "rows", tl_desk_rows(page, tl_page_slice(page, all), fill));
    tl_page_pager(
        page, &(struct tl_page_list){.path = "/questions", .total = (int64_t)tl_json_count(all)});
    tl_desk_show(page, "today", "questions", "Questions about your books");
}

void tl_desk_question_answer(struct tl_page *page)
{
    if (tl_page_change(page, &tl_op_books_answer,
                       tl_page_args(page, &tl_op_books_answer, "case kind answer")) == NULL) {
        tl_desk_questions(page);
        return;
    }
    tl_page_notice(page, "your answer is recorded");
    tl_page_go(page, "/questions");
}
