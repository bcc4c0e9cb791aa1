/* Lists the questions about the books, each with both sides' figures, and takes their answers. */
#include "input.h"

#include "base/mem.h"
#include "base/today.h"
#include "gate/own_holds.h"
#include "import/books_follow.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/actions.h"
#include "tl/connections.h"
#include "tl/listing.h"

static const char *const kind_words[TL_ASKS] = {
    [TL_ASK_PAYMENT] = "payment", [TL_ASK_RETURN] = "return",
    [TL_ASK_ENDED] = "ended",     [TL_ASK_COMMISSION] = "commission",
    [TL_ASK_INCOME] = "income",   [TL_ASK_RECOVERY] = "recovery",
    [TL_ASK_COPY] = "copy"};
static const struct tl_names kinds = {kind_words, TL_ASKS};

static const struct wording {
    const char *about; /* what the question's amount is */
    const char *asks;
    const char *yes;
    const char *no;
} wordings[TL_ASKS] = {
    [TL_ASK_PAYMENT] = {"Paid", "Do your books have this payment?", "Yes, the books are right",
                        "No, it is not entered yet"},
    [TL_ASK_RETURN] = {"Returned or refunded", "Do your books have this return or refund?",
                       "Yes, the books are right", "No, it is not entered yet"},
    [TL_ASK_ENDED] = {"Added again by your books",
                      "This debt has ended here, but your books have raised it. Does it stay "
                      "closed?",
                      "Yes, it stays closed", "No, its payment came back"},
    [TL_ASK_COMMISSION] = {"Kept by the agency",
                           "Does your bookkeeper credit an invoice with all that an agency "
                           "collected, before its commission?",
                           "Yes, with all of it", "No, with what it sends us"},
    [TL_ASK_INCOME] = {"Paid on a write-off or late fee",
                       "Does your bookkeeper enter such a payment as income?", "Yes, as income",
                       "No, it stays unapplied"},
    [TL_ASK_RECOVERY] = {"Unapplied in your books",
                         "This invoice was written off. Is the unapplied payment meant for it?",
                         "Yes, it pays this invoice", "No, it is the customer's credit"},
    [TL_ASK_COPY] = {"Paid by card or debit",
                     "Your books have an equal payment from this customer. Is it the same money?",
                     "Yes, it is the same", "No, the customer paid both"}};

/* ---- the list ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("case", "invoice", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .rank = 2),
    TL_COLUMN("kind", "kind", WORD, .rank = 1),
    TL_COLUMN("about", "what the amount is", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("date", "date", DATE, .rank = 3),
    TL_COLUMN("balance_minor", "owed here", MONEY, .rank = 3),
    TL_COLUMN("books_minor", "in books", MONEY, .rank = 2),
    TL_COLUMN("list_on", "as of", DATE, .in = TL_IN_DATA),
    TL_COLUMN("since_on", "asked since", DATE, .in = TL_IN_DATA),
    TL_COLUMN("habit", "it is asked only once", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("asks", "question", PROSE),
    TL_COLUMN("yes", "what yes means", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("no", "what no means", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_shape questions_shape = {
    "questions",
    "Questions about your books",
    {{.list = true, .empty = "No question about your books waits.", .columns = columns}}};

static void add_row(struct tl_json *rows, struct tl_casebook *book,
                    const struct tl_books_question *q)
{
    const struct wording *words = &wordings[q->kind];
    struct tl_json *row = TL_OBJECT(
        TL_STR("case", TL_ID_TEXT(&q->case_id)), TL_STR("kind", kind_words[q->kind]),
        TL_STR("about", words->about), TL_INT("amount_minor", q->minor), TL_DAY("date", q->on),
        TL_INT("books_minor", q->books_minor), TL_DAY("list_on", q->list_on),
        TL_DAY("since_on", q->since_on), TL_BOOL("habit", tl_ask_is_habit(q->kind)),
        TL_STR("asks", words->asks), TL_STR("yes", words->yes), TL_STR("no", words->no));

    TL_CASE_OF (c, book, TL_ID_TEXT(&q->case_id))
        TL_SET(row, TL_INT("currency", c->currency), TL_INT("balance_minor", tl_case_net(c)));
    TL_FIRST_ROW (name, book->db, "SELECT number, customer FROM name WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&q->case_id))) {
        tl_json_set_given(row, "number", tl_cell_chars(&name->cell[0]));
        tl_json_set_given(row, "customer", tl_cell_chars(&name->cell[1]));
    }
    tl_json_add(rows, row);
}

/* A doubt ends by itself as a rule.  One that has outlasted its patience becomes a question. */
static void add_old_doubts(struct tl_json *rows, struct tl_positions *all)
{
    const struct tl_debt_holds holds = tl_debt_holds_of(all->records, TL_CAUSE_BOOKS_DOUBT);
    const int32_t patience = tl_causes[TL_CAUSE_BOOKS_DOUBT].patience_days;

    for (size_t i = 0; i < holds.count; i++) {
        const struct tl_debt_hold *hold = &holds.item[i];
        struct tl_debt_bounds bounds;

        if (hold->age_days < patience)
            continue;
        bounds = tl_bounds_of(all, &hold->debt);
        TL_CASE_OF (c, all->book, TL_ID_TEXT(&hold->debt))
            add_row(rows, all->book,
                    &(struct tl_books_question){
                        .case_id = hold->debt,
                        .kind = TL_ASK_PAYMENT,
                        .minor = bounds.debt.likely_minor - bounds.debt.least_minor,
                        .on = bounds.doubt_on,
                        .books_minor = tl_listing_sums(c).listed_minor,
                        .list_on = tl_listing_sums(c).listed_on,
                        .since_on = tl_today() - (int32_t)hold->age_days + patience});
    }
    tl_mem_free(holds.item);
}

static enum tl_status list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_positions all = {.payer = NULL};
    struct tl_books_questions open;
    struct tl_json *rows;
    const enum tl_status status = tl_workspace_databases(ws, &all.records, &all.book, why);

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    open = tl_books_questions_of(all.records, NULL);
    for (size_t i = 0; i < open.count; i++)
        add_row(rows, all.book, &open.item[i]);
    add_old_doubts(rows, &all);
    tl_mem_free(open.item);
    tl_positions_free(&all);
    return tl_emit_if_ok(tl_databases_status(all.book, all.records->db, why), sink,
                         &questions_shape, &rows, why);
}

const struct tl_operation tl_op_books_questions = {
    TL_LOOKUP("list_books_questions", list, tl_no_params, &questions_shape),
    .summary = "List where your books disagree with the recorded payments"};

/* ---- the answer ---- */

#define NOT_OPEN "that question about the books is not open"

static const char *const answer_words[] = {"no", "yes", "undo"};
static const struct tl_names answers = {answer_words, TL_COUNT(answer_words)};
static const struct tl_param answer_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("answer", "yes or no, or undo for an answer about a payment or return", WORD,
             .words = &answers, .required = true),
    TL_PARAM("kind", "which question, if the debt has several", WORD, .words = &kinds),
    TL_PARAM_END};

/* Without an open question, the answer is about a recent payment that is still in doubt. */
static enum tl_status only_kind(struct tl_records *records, const struct tl_id *debt,
                                enum tl_books_ask *kind, struct tl_why *why)
{
    const struct tl_books_questions open = tl_books_questions_of(records, debt);

    *kind = open.count > 0 ? open.item[0].kind : TL_ASK_PAYMENT;
    tl_mem_free(open.item);
    return open.count > 1 ? tl_why_field(why, TL_ERR_USAGE, "kind",
                                         "this debt has several questions; say which one you mean")
                          : tl_db_status(records->db, why);
}

/* The outbox takes this answer, because it also decides whether our payment is written. */
static enum tl_status copy_answer(struct tl_workspace *ws, struct tl_records *records,
                                  const struct tl_id *debt, bool same, struct tl_why *why)
{
    TL_EMPTY_TEXT(name);
    TL_EMPTY_TEXT(mark);

    TL_FIRST_ROW (row, records->db, TL_BOOKS_COPY_OF_CASE, TL_VALUES(TL_ID_TEXT(debt))) {
        tl_text_set(&name, "%s", tl_cell_chars(tl_row_cell(row, "name")));
        tl_text_set(&mark, "%s", tl_cell_chars(tl_row_cell(row, "stem")));
    }
    return mark[0] == '\0' ? tl_why_set(why, TL_ERR_NOT_FOUND, NOT_OPEN)
                           : tl_connect_write_answer(
                                 ws, &(struct tl_write_answer){name, mark, same}, TL_UNSEEN, why);
}

/* Records the payment on the invoice.  Connected books have brought it already, so there it moves.
 */
static enum tl_status recovery_record(struct tl_workspace *ws, struct tl_records *records,
                                      const struct tl_id *debt, struct tl_why *why)
{
    const struct tl_books_questions open = tl_books_questions_of(records, debt);
    struct tl_pay_request request = {.target = {TL_ID_TEXT(debt), .doubts = TL_DOUBTS_CONFIRMED},
                                     .method = TL_PAY_OTHER,
                                     .listed = TL_PAY_LISTED_YES,
                                     .candidates = tl_json_array()};
    enum tl_status status;

    for (size_t i = 0; i < open.count; i++)
        if (open.item[i].kind == TL_ASK_RECOVERY) {
            request.amount.minor = open.item[i].minor;
            request.target.on = (struct tl_day){.given = true, .days = open.item[i].on};
        }
    status = request.amount.minor != 0 ? tl_pay(ws, &request, TL_UNSEEN, why)
                                       : tl_why_set(why, TL_ERR_NOT_FOUND, NOT_OPEN);
    if (status == TL_ERR_CONFLICT && tl_json_count(request.candidates) == 1) {
        request.same_as = tl_json_get_str(tl_json_at(request.candidates, 0), "same_as");
        status = tl_pay(ws, &request, TL_UNSEEN, why);
    }
    tl_json_free(request.candidates);
    tl_mem_free(open.item);
    tl_books_follow(ws);
    return status;
}

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    const bool yes = tl_in_word(in, "answer") == 1;
    enum tl_books_ask kind = tl_in_word(in, "kind");
    struct tl_records *records;
    struct tl_id debt;
    enum tl_status status = tl_workspace_case(ws, &name, &debt, why);

    if (status == TL_OK && tl_in_word(in, "answer") == 2)
        return tl_op_done(tl_books_answer_undo(ws, &debt, why), sink, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK && tl_in(in, "kind") == NULL)
        status = only_kind(records, &debt, &kind, why);
    if (status != TL_OK)
        return status;
    if (kind == TL_ASK_ENDED && !yes)
        return tl_why_field(why, TL_ERR_REFUSED, "answer",
                            "reverse the payment that came back instead; that opens the debt again "
                            "and ends this question");
    if (kind == TL_ASK_COPY)
        status = copy_answer(ws, records, &debt, yes, why);
    else if (kind == TL_ASK_RECOVERY && yes)
        status = recovery_record(ws, records, &debt, why);
    else
        status = tl_books_answer(ws, &debt, kind, yes, why);
    return tl_op_done(status, sink, why);
}

const struct tl_operation tl_op_books_answer = {
    TL_CHANGE("answer_books_question", answer, answer_params, &tl_done_shape, 0),
    .summary = "Answer a question about your books",
    .about = "An answer about the bookkeeper's habit counts for every invoice of that source."};
