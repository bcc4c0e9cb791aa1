/* Keeps debits in the member's records. */
#include "store.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/names.h"
#include "records/labels.h"
#include "reporting/table.h"

#include "tl/file.h"

/* ---- an operation ---- */

bool tl_debits_in_use(struct tl_db *db)
{
    return tl_db_any(db, "debit_originator") || tl_db_any(db, "debit");
}

void tl_debiting_open(struct tl_debit_session *d, struct tl_workspace *ws, struct tl_why *why)
{
    *d = (struct tl_debit_session){.ws = ws, .why = why, .today = tl_today()};
    d->status = tl_workspace_records(ws, &d->records, why);
    if (d->status != TL_OK)
        return;
    d->db = d->records->db;
}

static void find_self(struct tl_debit_session *d)
{
    const struct tl_genesis *names = tl_names(d->ws->client);
    struct tl_party_name member;

    if (!tl_party_find(names, tl_bytes_str(tl_workspace_self(d->ws)), &d->self))
        d->self = UINT8_MAX;
    (void)tl_party_name(names, d->self, &member);
    d->roles = member.roles;
}

void tl_debiting_book(struct tl_debit_session *d)
{
    if (tl_debiting_ok(d))
        d->status = tl_workspace_book(d->ws, &d->book, d->why);
    if (d->status == TL_OK)
        find_self(d);
}

void tl_debiting_join(struct tl_debit_session *d, struct tl_workspace *ws, struct tl_casebook *book,
                      struct tl_why *why)
{
    *d = (struct tl_debit_session){.ws = ws,
                                   .records = &ws->records,
                                   .db = ws->records.db,
                                   .book = book,
                                   .why = why,
                                   .today = tl_today()};
    if (book != NULL && book->supposed != NULL)
        d->today = book->closed_on + 1;
    find_self(d);
}

bool tl_debiting_ok(struct tl_debit_session *d)
{
    if (d->status == TL_OK)
        d->status = tl_db_status(d->db, d->why);
    if (d->status == TL_OK && d->book != NULL)
        d->status = tl_casebook_status(d->book, d->why);
    return d->status == TL_OK;
}

void tl_debiting_commit(struct tl_debit_session *d)
{
    if (tl_debiting_ok(d))
        d->status = tl_records_commit(d->db, d->why);
    else
        tl_db_rollback(d->db);
}

/* ---- cases ---- */

bool tl_debit_case_load(struct tl_debit_case *out, struct tl_debit_session *d,
                        const struct tl_id *id)
{
    char hex[TL_ID_TEXT_BYTES];
    bool found = false;

    *out = (struct tl_debit_case){.record = NULL};
    TL_FIRST_ROW (
        row, d->book->db,
        "SELECT c.record, coalesce(n.number, c.case_id) FROM case_now c LEFT JOIN name n ON"
        " n.case_id = c.case_id WHERE c.case_id = ?",
        TL_VALUES(tl_cell_case(hex, id))) {
        const struct tl_bytes record = tl_row_bytes(row, "record");

        out->record = tl_mem_copy((const char *)record.ptr, record.len);
        out->number = tl_mem_copy((const char *)row->cell[1].bytes.ptr, row->cell[1].bytes.len);
        found = tl_case_decode(&out->c, tl_bytes(out->record, record.len)) == TL_OK;
        if (!found)
            tl_book_damaged(d->book, "case", row->cell[1].bytes);
    }
    if (out->number == NULL)
        out->number = tl_mem_copy(hex, strlen(hex));
    return found;
}

void tl_debit_case_free(struct tl_debit_case *debt)
{
    tl_mem_free(debt->record);
    tl_mem_free(debt->number);
}

bool tl_debit_on_ledger(const struct tl_debit_session *d, const struct tl_case *c, uint16_t type,
                        const struct tl_debit *debit)
{
    uint8_t mark[TL_CASE_REF_BYTES];

    tl_case_ref(mark, d->self, type, tl_bytes_str(debit->id));
    return tl_case_has_ref(c, mark);
}

/* ---- debits ---- */

/* The table's columns after case_id. */
#define TEXTS(X) X(id) X(file) X(batch) X(type) X(code) X(credit) X(charged)
#define NUMBERS(X)                                                                                 \
    X(scheme)                                                                                      \
    X(authority)                                                                                   \
    X(due_on)                                                                                      \
    X(retry)                                                                                       \
    X(amount_minor)                                                                                \
    X(settle_on)                                                                                   \
    X(notice_on)                                                                                   \
    X(serial) X(state) X(returned_on) X(posted) X(version) X(synced) X(former) X(whole_minor)
#define NAME(column)        ", " #column
#define MARK(column)        ", ?"
#define TEXT_CELL(column)   , tl_cell_text(debit->column)
#define NUMBER_CELL(column) , tl_cell_int(debit->column)
#define TAKE_TEXT(column)   take_text(debit.column, sizeof debit.column, cell++);
#define TAKE_NUMBER(column) debit.column = (cell++)->number;

static void take_text(char *out, size_t cap, const struct tl_cell *cell)
{
    if (cell->bytes.len > 0)
        TL_FORMAT_INTO(out, cap, "%.*s", (int)cell->bytes.len, (const char *)cell->bytes.ptr);
}

struct tl_debits tl_debits_where(struct tl_debit_session *d, const char *condition,
                                 const struct tl_cell *cells, size_t count)
{
    static const char columns[] = "case_id" TEXTS(NAME) NUMBERS(NAME);
    struct tl_debits list = {0};
    TL_TEXT(sql,
            "SELECT %s, written FROM debit JOIN debit_file ON name = file WHERE %s"
            " ORDER BY serial, case_id",
            columns, condition);

    if (d->status == TL_OK)
        TL_FEW_ROWS (row, d->db, sql, cells, count) {
            const struct tl_cell *cell = row->cell + 1;
            struct tl_debit debit = {.id = ""};

            TEXTS(TAKE_TEXT)
            NUMBERS(TAKE_NUMBER)
            debit.written = cell->number;
            if (!tl_cell_to_case(&debit.case_id, &row->cell[0]) ||
                (uint64_t)debit.scheme >= TL_SCHEMES) {
                tl_db_fail(d->db, TL_ERR_CORRUPT, "the record of debit %s is damaged", debit.id);
                break;
            }
            TL_APPEND(list.item, list.count, list.cap, debit);
        }
    if (!tl_debiting_ok(d))
        list.count = 0;
    return list;
}

struct tl_debits tl_whole_debits_where(struct tl_debit_session *d, const char *condition,
                                       const struct tl_cell *cells, size_t count)
{
    struct tl_debits list = tl_debits_where(d, condition, cells, count);
    size_t kept = 0;

    for (size_t i = 0; i < list.count; i++) {
        struct tl_debit part = list.item[i];

        part.amount_minor = part.whole_minor;
        if (kept == 0 || strcmp(list.item[kept - 1u].id, part.id) != 0)
            list.item[kept++] = part;
        else if (part.state == TL_DEBIT_SENT && list.item[kept - 1u].state != TL_DEBIT_SENT)
            list.item[kept - 1u] = part;
    }
    list.count = kept;
    return list;
}

void tl_debit_insert(struct tl_debit_session *d, const struct tl_debit *debit)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&debit->case_id)) TEXTS(TEXT_CELL)
                                        NUMBERS(NUMBER_CELL)};

    tl_db_put(d->db, "INSERT INTO debit VALUES (?" TEXTS(MARK) NUMBERS(MARK) ")", cells,
              TL_COUNT(cells));
}

/* Without digits, so that no id looks like a person's number or an invoice's. */
void tl_debit_new_id(char out[TL_DEBIT_ID], const char *prefix)
{
    static const char letters[] = TL_DEBIT_ID_LETTERS;
    uint16_t random[TL_DEBIT_ID_LENGTH];

    tl_random(random, sizeof random);
    for (size_t i = 0; i < TL_DEBIT_ID_LENGTH; i++)
        out[i] = (char)(i < 2 ? prefix[i] : letters[random[i] % (sizeof letters - 1u)]);
    out[TL_DEBIT_ID_LENGTH] = '\0';
}

void tl_debit_set_day(struct tl_json *row, const char *key, int64_t day)
{
    if (day == TL_DATE_NONE)
        return;
    tl_json_set_str(row, key, TL_DATE((int32_t)day));
}
