/* Stores and lists the questions about the books. */
#include "bounds.h"

#include "certain.h"
#include "payer_books.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/labels.h"
#include "reporting/table.h"

/* In place of a question's kind: the debt's bounds differ, so each list has to read it again. */
#define DOUBT TL_ASKS

static void question_keep(const struct tl_payer_books *books, size_t place, int kind, int64_t minor,
                          int32_t on)
{
    const struct tl_id *id = &books->item[place].case_id;

    if (minor == 0)
        tl_db_put(books->records->db, "DELETE FROM list_question WHERE case_id = ? AND kind = ?",
                  TL_VALUES(TL_ID_TEXT(id), kind));
    else
        tl_db_put(books->records->db,
                  "INSERT INTO list_question VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (case_id,"
                  " kind) DO UPDATE SET amount_minor = excluded.amount_minor, day = excluded.day,"
                  " books_minor = excluded.books_minor, list_on = excluded.list_on",
                  TL_VALUES(TL_ID_TEXT(id), kind, books->source, minor, on,
                            books->reading.account[place].books_minor, books->list.list_on,
                            tl_today()));
}

void tl_books_questions_keep(const struct tl_payer_books *books, struct tl_json *doubted)
{
    for (size_t i = 0; i < books->reading.accounts; i++) {
        const struct tl_reading_account *a = &books->reading.account[i];
        const struct tl_bounds bounds = tl_payer_books_bounds(books, i, books->item[i].net_minor);
        const char *id = TL_ID_TEXT(&books->item[i].case_id);
        const int64_t doubt = bounds.most_minor - bounds.least_minor +
                              (a->doubt_on != TL_READING_NEVER && a->figure_minor <= 0);

        if (doubt == 0 && !tl_books_is_asked(books, i) && tl_json_get(doubted, id) == NULL)
            continue;
        tl_json_set_int(doubted, id, 1);
        for (enum tl_books_ask kind = 0; kind < TL_ASKS; kind++)
            question_keep(books, i, (int)kind, tl_books_asked_minor(books, i, kind),
                          a->ask[kind].on);
        question_keep(books, i, DOUBT, doubt, a->doubt_on);
        TL_CASE_OF (c, books->book, id)
            tl_certain_holds_keep(
                books->records, c,
                &(struct tl_debt_bounds){.debt = bounds,
                                         .doubt_on = a->doubt_on != TL_READING_NEVER ? a->doubt_on
                                                                                     : TL_DATE_NONE,
                                         .asked = tl_books_is_asked(books, i)});
    }
}

struct tl_json *tl_books_doubted_cases(struct tl_records *records)
{
    struct tl_json *cases = tl_json_object();

    TL_EACH_ROW (row, records->db, "SELECT case_id FROM list_question", NULL, 0)
        tl_json_set_int(cases, tl_cell_chars(&row->cell[0]), 1);
    return cases;
}

struct tl_books_questions tl_books_questions_of(struct tl_records *records,
                                                const struct tl_id *case_id)
{
    struct tl_books_questions all = {.count = 0};
    struct tl_json *habits = tl_json_object();
    const char *id = case_id != NULL ? TL_ID_TEXT(case_id) : "";

    TL_EACH_ROW (row, records->db,
                 case_id != NULL
                     ? "SELECT * FROM list_question WHERE case_id = ? AND kind < ? ORDER BY kind"
                     : "SELECT * FROM list_question WHERE case_id <> ? AND kind < ? ORDER BY"
                       " since_on, day, amount_minor, kind, case_id",
                 TL_VALUES(id, DOUBT)) {
        struct tl_books_question one = {.kind = (enum tl_books_ask)tl_row_int(row, "kind"),
                                        .minor = tl_row_int(row, "amount_minor"),
                                        .on = (int32_t)tl_row_int(row, "day"),
                                        .books_minor = tl_row_int(row, "books_minor"),
                                        .list_on = (int32_t)tl_row_int(row, "list_on"),
                                        .since_on = (int32_t)tl_row_int(row, "since_on")};
        TL_TEXT(habit, "%d %s", (int)one.kind, tl_cell_chars(tl_row_cell(row, "source")));

        if (tl_json_get(habits, habit) != NULL ||
            !tl_cell_to_case(&one.case_id, tl_row_cell(row, "case_id")))
            continue;
        if (tl_ask_is_habit(one.kind))
            tl_json_set_int(habits, habit, 1);
        TL_APPEND(all.item, all.count, all.cap, one);
    }
    tl_json_free(habits);
    return all;
}
