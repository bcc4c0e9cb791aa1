/* Stores the payments that a connection writes, and words why one waits. */
#include "books_outbox.h"

#include "connections.h"
#include "labels.h"

#include "base/mem.h"

#define COLUMN(name) ", " #name
#define PLACE(name)  ", ?"
#define COLUMNS      "stem, case_id, payment, account" TL_OUTBOX_NUMBERS(COLUMN)
#define VALUES_MAX   4u

const struct tl_write_words tl_write_words[TL_WRITE_CAUSES] = {
    [TL_WRITE_DUE] = {"due", "it is new", "the next poll writes it, unless its debt is held"},
    [TL_WRITE_UNANSWERED] = {"unanswered", "the books did not answer",
                             "it is looked for, and sent again after an hour"},
    [TL_WRITE_LOCKED] = {"locked", "its period is locked",
                         "open the period, or answer Write ours to date it today"},
    [TL_WRITE_OVERPAID] = {"overpaid", "it is more than the invoice owes in the books",
                           "refund the excess, or enter it there and answer Same"},
    [TL_WRITE_CURRENCY] = {"currency", "the invoice or account has another currency",
                           "enter it in the books, and answer Same"},
    [TL_WRITE_ACCOUNT] = {"account", "the account takes no payments", "name another account"},
    [TL_WRITE_RECONCILED] = {"reconciled",
                             "it was returned, but is deposited or matched in the books",
                             "undo the match there, or book the return and answer Same"},
    [TL_WRITE_REFUSED] = {"refused", "the books refuse it",
                          "enter it in the books, and answer Same"},
    [TL_WRITE_FEES] = {"fees", "it pays fees or interest that the books lack",
                       "add them to the invoice, or book them as income and answer Same"},
    [TL_WRITE_TWIN] = {"twin", "the books have a payment of that customer and amount",
                       "answer Same if it is this one, or else Write ours"},
    [TL_WRITE_DELETED] = {"deleted", "it was deleted in the books",
                          "answer Write ours to restore it, or reverse it here"},
    [TL_WRITE_CHANGED] = {"changed", "the books have it with another amount",
                          "answer Same if they are right, or else Write ours"},
    [TL_WRITE_BY_HAND] = {"by_hand", "it has changed since the bookkeeper entered it",
                          "correct the books, and answer Same"},
    [TL_WRITE_LOST] = {"lost", "it was written, but a restore took it off the ledger",
                       "let its source report it again, or answer Same to take the books' copy"},
    [TL_WRITE_COPY] = {"copy", "the books have it, and an equal payment of that customer",
                       "answer Same if that is a copy, or Write ours to count both"},
    [TL_WRITE_TWICE] = {"twice", "the books have it twice",
                        "delete the copy there, and refund nothing"},
    [TL_WRITE_LOCKED_RETURN] =
        {"locked_return", "it was returned, but its period is locked",
         "open the period, or charge the customer for it in the books today"},
    [TL_WRITE_CHARGED] = {"charged",
                          "it was returned, and the books have a new charge of that amount",
                          "answer Same if that books the return, or Write ours to count both"}};

void tl_books_outbox_load(const struct tl_mirror *mirror, const char *condition,
                          const struct tl_cell *cells, size_t count, struct tl_outbox_rows *rows)
{
    struct tl_cell all[VALUES_MAX + 1u] = {tl_cell_text(mirror->name)};

    for (size_t i = 0; i < count && i < VALUES_MAX; i++)
        all[i + 1u] = cells[i];
    TL_TEXT(sql, "SELECT " COLUMNS " FROM books_outbox o WHERE name = ? AND %s", condition);
    TL_FEW_ROWS (from, mirror->records->db, sql, all, count + 1u) {
        struct tl_outbox_row row = {.stem = ""};
        size_t at = 4;

        tl_cell_copy(row.stem, sizeof row.stem, &from->cell[0]);
        if (!tl_cell_to_case(&row.case_id, &from->cell[1]))
            row.case_id = (struct tl_id){{0}};
        tl_cell_copy(row.payment, sizeof row.payment, &from->cell[2]);
        tl_cell_copy(row.account, sizeof row.account, &from->cell[3]);
#define READ(name) row.name = from->cell[at++].number;
        TL_OUTBOX_NUMBERS(READ)
        if (row.cause < 0 || row.cause >= TL_WRITE_CAUSES)
            row.cause = TL_WRITE_REFUSED;
        TL_APPEND(rows->at, rows->count, rows->cap, row);
    }
}

bool tl_books_outbox_get(const struct tl_mirror *mirror, const char *stem,
                         struct tl_outbox_row *out)
{
    struct tl_outbox_rows rows = {0};
    struct tl_outbox_row fresh = {.agreed = -1};

    TL_COPY(fresh.stem, stem);
    tl_books_outbox_load(mirror, "stem = ?", TL_VALUES(stem), &rows);
    *out = rows.count > 0 ? rows.at[0] : fresh;
    tl_mem_free(rows.at);
    return rows.count > 0;
}

void tl_books_outbox_put(const struct tl_mirror *mirror, const struct tl_outbox_row *row)
{
    char hex[TL_ID_TEXT_BYTES];
#define CELL(name) tl_cell_int(row->name),
    const struct tl_cell cells[] = {tl_cell_text(mirror->name),       tl_cell_text(row->stem),
                                    tl_cell_case(hex, &row->case_id), tl_cell_text(row->payment),
                                    tl_cell_text(row->account),       TL_OUTBOX_NUMBERS(CELL)};

    tl_db_put(mirror->records->db, "DELETE FROM books_outbox WHERE name = ? AND stem = ?", cells,
              2);
    tl_db_put(mirror->records->db,
              "INSERT INTO books_outbox (name, " COLUMNS
              ") VALUES (?, ?, ?, ?, ?" TL_OUTBOX_NUMBERS(PLACE) ")",
              cells, TL_COUNT(cells));
}

void tl_books_outbox_count(const struct tl_mirror *mirror, int64_t out[TL_WRITE_CAUSES])
{
    memset(out, 0, TL_WRITE_CAUSES * sizeof *out);
    TL_FEW_ROWS (row, mirror->records->db,
                 "SELECT cause, count(*) FROM books_outbox WHERE name = ? AND pending = 1 GROUP BY"
                 " cause",
                 TL_VALUES(mirror->name)) {
        if (tl_row_int(row, "cause") >= 0 && tl_row_int(row, "cause") < TL_WRITE_CAUSES)
            out[tl_row_int(row, "cause")] = row->cell[1].number;
    }
}

bool tl_books_outbox_collects(struct tl_records *records, const char *name)
{
    struct tl_json *writing = tl_connection_slot_read(records, name, TL_SLOT_WRITING);
    const bool collects = tl_json_get_str(writing, TL_OUTBOX_COLLECTED)[0] != '\0';

    tl_json_free(writing);
    return collects;
}
