/* Compares the unexplained amounts of closed months with the stored ones. */
#include "unexplained.h"

#include "base/mem.h"

struct unexplained_reader {
    int64_t sign;
    tl_unexplained_visit *visit;
    void *host;
};

static void take_row(const struct unexplained_reader *r, const struct tl_db_row *row)
{
    struct tl_unexplained one = {.member = (const char *)row->cell[1].bytes.ptr,
                                 .currency = (uint16_t)tl_row_int(row, "currency"),
                                 .decrease_minor = r->sign * row->cell[3].number,
                                 .increase_minor = r->sign * row->cell[4].number};
    char day[11];

    TL_FORMAT(day, "%.7s-01", (const char *)tl_row_bytes(row, "month").ptr);
    if (tl_date_parse(tl_bytes_str(day), &one.day))
        r->visit(r->host, &one);
}

static struct tl_cell month_cell(char text[11], int32_t day)
{
    tl_date_text(text, day);
    text[7] = '\0';
    return tl_cell_text(text);
}

/* The stored figures as they are, and the view's through `last` with the other sign. */
static void each_difference(const struct tl_daybook *daybook, int32_t last,
                            tl_unexplained_visit *visit, void *host)
{
    char text[11];
    const struct tl_cell month = month_cell(text, last);

    TL_EACH_ROW (row, daybook->records->db,
                 "SELECT month, member, currency, decrease_minor, increase_minor FROM"
                 " closed_unexplained",
                 NULL, 0)
        take_row(&(struct unexplained_reader){1, visit, host}, row);
    TL_EACH_ROW (row, daybook->book->db,
                 "SELECT month, received_by, currency, unexplained_decrease_minor,"
                 " unexplained_increase_minor FROM collected WHERE month <= ? AND"
                 " (unexplained_decrease_minor <> 0 OR unexplained_increase_minor <> 0)",
                 &month, 1)
        take_row(&(struct unexplained_reader){-1, visit, host}, row);
}

/* ---- closing ---- */

struct rows {
    struct tl_unexplained *item; /* their members are owned */
    size_t count;
    size_t cap;
};

static void keep(void *host, const struct tl_unexplained *row)
{
    struct rows *rows = host;

    rows->item = tl_mem_grow(rows->item, &rows->cap, rows->count + 1u, sizeof *row);
    rows->item[rows->count] = *row;
    rows->item[rows->count++].member = tl_mem_copy(row->member, tl_bytes_str(row->member).len);
}

void tl_unexplained_close(const struct tl_daybook *daybook, int32_t last)
{
    const int32_t first = daybook->closed_through + 1;
    struct rows rows = {.count = 0};

    each_difference(daybook, last, keep, &rows);
    for (size_t i = 0; i < rows.count; i++) {
        const struct tl_unexplained *row = &rows.item[i];
        const int32_t day = row->day < first ? first : row->day;
        char text[11];

        tl_db_put(daybook->records->db,
                  "INSERT INTO closed_unexplained VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (day,"
                  " member, currency) DO UPDATE SET decrease_minor ="
                  " closed_unexplained.decrease_minor + excluded.decrease_minor, increase_minor ="
                  " closed_unexplained.increase_minor + excluded.increase_minor",
                  TL_VALUES(day, month_cell(text, day), row->member, row->currency,
                            -row->decrease_minor, -row->increase_minor));
        tl_mem_free((void *)row->member);
    }
    tl_mem_free(rows.item);
}

/* ---- reporting ---- */

struct period {
    int32_t since;
    int32_t until;
    int32_t open_on; /* the first day that is not closed */
    tl_unexplained_visit *visit;
    void *host;
};

static void move(void *host, const struct tl_unexplained *row)
{
    const struct period *p = host;

    if (row->day >= p->since && tl_month_last(row->day) <= p->until)
        p->visit(p->host, row);
    if (p->open_on >= p->since && p->open_on <= p->until)
        p->visit(p->host, &(struct tl_unexplained){p->open_on, row->member, row->currency,
                                                   -row->decrease_minor, -row->increase_minor});
}

void tl_unexplained_changes(const struct tl_daybook *daybook, int32_t since, int32_t until,
                            tl_unexplained_visit *visit, void *host)
{
    struct period p = {since, until, daybook->closed_through + 1, visit, host};

    if (since <= p.open_on)
        each_difference(daybook, daybook->closed_through, move, &p);
}
