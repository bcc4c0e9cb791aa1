/* A table in a workbook: which sheet has it. */
#include "private.h"

#include "tl/basics.h"

struct choice {
    size_t sheet;
    size_t line;
    size_t most;
    size_t rival; /* another sheet that names as many columns; SIZE_MAX: none */
};

static enum tl_status sheet_look(struct tl_book *book, size_t sheet,
                                 const struct tl_table_wants *wants, struct choice *best,
                                 struct tl_why *why)
{
    struct tl_table_search search = {.wants = wants};
    const struct tl_csv_sink sink = {tl_table_search_row, tl_table_search_bad, &search};
    enum tl_status status = tl_book_rows(book, sheet, &wants->style, &sink, why);

    if (status != TL_OK && status != TL_ERR_EARLY)
        return status;
    if (search.most > best->most)
        *best = (struct choice){sheet, search.line, search.most, SIZE_MAX};
    else if (search.most > 0 && search.most == best->most && best->rival == SIZE_MAX)
        best->rival = sheet;
    return TL_OK;
}

static enum tl_status sheet_named(const struct tl_book *book, const char *name, size_t *sheet,
                                  struct tl_why *why)
{
    for (*sheet = 0; *sheet < tl_book_sheets(book); ++*sheet)
        if (strcmp(tl_book_name(book, *sheet), name) == 0)
            return TL_OK;
    return tl_why_set(why, TL_ERR_NOT_FOUND, "it has no sheet \"%s\"; its first sheet is \"%s\"",
                      name, tl_book_sheets(book) > 0 ? tl_book_name(book, 0) : "");
}

static enum tl_status choose(struct tl_book *book, const struct tl_table_wants *wants,
                             struct choice *best, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    *best = (struct choice){.rival = SIZE_MAX, .sheet = SIZE_MAX};
    if (wants->sheet != NULL) {
        status = sheet_named(book, wants->sheet, &best->sheet, why);
        return status == TL_OK ? sheet_look(book, best->sheet, wants, best, why) : status;
    }
    for (size_t i = 0; i < tl_book_sheets(book) && status == TL_OK; i++) {
        if (tl_book_hidden(book, i))
            continue;
        best->sheet = best->sheet == SIZE_MAX ? i : best->sheet;
        status = sheet_look(book, i, wants, best, why);
    }
    if (status == TL_OK && best->sheet == SIZE_MAX)
        return tl_why_set(why, TL_ERR_ENCODING, "the workbook has no sheet with cells");
    if (status == TL_OK && best->rival != SIZE_MAX)
        return tl_why_field(why, TL_ERR_ENCODING, "sheet",
                            "sheets \"%s\" and \"%s\" both have such a table: leave one in the "
                            "workbook, or name one",
                            tl_book_name(book, best->sheet), tl_book_name(book, best->rival));
    return status;
}

enum tl_status tl_table_book(uint8_t *data, size_t len, struct tl_table_rows *rows,
                             struct tl_why *why)
{
    const struct tl_csv_sink sink = {tl_table_rows_row, tl_table_rows_bad, rows};
    struct tl_book *book;
    struct choice choice;
    enum tl_status status = tl_book_open(&book, data, len, why);

    if (status == TL_OK)
        status = choose(book, rows->wants, &choice, why);
    if (status == TL_OK) {
        rows->found->header_line = rows->wants->headless ? 1 : choice.line;
        TL_SHORTEN(rows->found->sheet, "%s", tl_book_name(book, choice.sheet));
        status = tl_book_rows(book, choice.sheet, &rows->wants->style, &sink, why);
    }
    tl_book_close(book);
    return status;
}
