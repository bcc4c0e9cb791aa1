/* The questions about the books, each with both sides' figures and a button for each answer. */
#include "today.h"

#include "import/books_follow.h"
#include "reporting/table.h"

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

static void fill_answered(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "case payment yes");
    tl_desk_date(to, row, "date");
    TL_SET(to, TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
           TL_TREE("balance", tl_say_row_amount(row, "balance_minor")));
}

static bool add_answered(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *rows;
    const bool went_well = tl_page_is_ok(page, tl_books_answers(page->ws, &rows, &why), &why);

    if (went_well)
        tl_json_set(page->data, "answered", tl_desk_rows(page, rows, fill_answered));
    tl_json_free(rows);
    return went_well;
}

/* An answer can make a debt owed again, so the confirmation has its balance. */
static void tell(struct tl_page *page)
{
    const char *done = strcmp(tl_page_exact(page, "answer"), "undo") == 0 ? "undone" : "recorded";
    struct tl_json *balance = NULL;
    struct tl_casebook *book;

    if (tl_workspace_book(page->ws, &book, &(struct tl_why){0}) == TL_OK)
        TL_CASE_OF (c, book, tl_page_exact(page, "case"))
            balance = tl_say_money(tl_case_net(c), c->currency);
    tl_page_notice(page, "your answer is %s%s%s", done,
                   balance != NULL ? ".  The balance is now " : "",
                   balance != NULL ? tl_json_chars(balance) : "");
    tl_json_free(balance);
}

void tl_desk_questions(struct tl_page *page)
{
    const struct tl_json *all = tl_page_ask(page, &tl_op_books_questions, tl_json_object());

    if (all == NULL || !add_answered(page))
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
    tell(page);
    tl_page_go(page, "/questions");
}
