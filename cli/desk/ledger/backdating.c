/* Tells which entries were backdated.
 *
 * As for the contract, that is an entry whose day was already closed when it was recorded, on a
 * case that was on the ledger before that close.  The history that an import brings with a new case
 * is therefore not backdated. */
#include "private.h"

#include "base/mem.h"
#include "client/names.h"
#include "reporting/table.h"

/* From a record or a block on, a value holds until the next step. */
struct step {
    int64_t from;
    int32_t value;
};

struct tl_open_days {
    struct tl_db *db;
    /* True: members close the days, and a step is the open day after a record.  False: the blocks'
     * times do, and a step is an epoch's offset from UTC. */
    bool by_entries;
    struct step *step;
    size_t steps;
    size_t cap;
};

static void add_step(struct tl_open_days *days, int64_t from, int32_t value)
{
    const struct step step = {from, value};

    TL_APPEND(days->step, days->steps, days->cap, step);
}

static void add_offset(void *days, const struct tl_epoch *epoch, uint64_t from)
{
    add_step(days, (int64_t)from, epoch->genesis.utc_offset_min);
}

enum tl_status tl_open_days_read(struct tl_open_days **out, struct tl_workspace *ws,
                                 struct tl_why *why)
{
    struct tl_open_days *days = *out = tl_mem_new(1, sizeof *days);

    days->db = ws->book.db;
    days->by_entries = ws->genesis.genesis.time_source == TL_TIME_CALENDAR;
    if (!days->by_entries) {
        struct tl_epoch last;
        struct tl_bytes file;
        const enum tl_status status = tl_epochs_ask(ws->client, &file, why);

        return status == TL_OK ? tl_epochs_walk(&last, file, &ws->genesis,
                                                &(struct tl_epochs_visit){add_offset, days}, why)
                               : status;
    }
    add_step(days, 0, ws->genesis.genesis.first_date + 1);
    TL_EACH_ROW (row, days->db,
                 "SELECT leaf, body FROM leaf WHERE case_id IS NULL AND type = 'DAY_CLOSE' AND"
                 " void = 0 ORDER BY leaf",
                 NULL, 0) {
        const int64_t leaf = tl_row_int(row, "leaf");
        struct tl_json *body = tl_book_body(&ws->book, tl_row_cell(row, "body"), leaf);

        if (body != NULL)
            add_step(days, leaf, tl_json_get_day(body, "date") + 1);
        tl_json_free(body);
    }
    return tl_casebook_status(&ws->book, why);
}

void tl_open_days_free(struct tl_open_days *days)
{
    if (days != NULL)
        tl_mem_free(days->step);
    tl_mem_free(days);
}

/* TL_DATE_NONE: the database does not have the record's time. */
static int32_t open_day(const struct tl_open_days *days, const struct tl_db_row *row)
{
    const int64_t place = tl_row_int(row, days->by_entries ? "leaf" : "height");
    struct tl_moment recorded;
    size_t low = 0;
    size_t high = days->steps;

    while (high - low > 1u) {
        const size_t middle = low + (high - low) / 2u;

        if (days->step[middle].from <= place)
            low = middle;
        else
            high = middle;
    }
    if (days->by_entries)
        return days->step[low].value;
    if (tl_moment_read(tl_row_bytes(row, "recorded"), &recorded) != TL_OK)
        return TL_DATE_NONE;
    return tl_moment_of(recorded.time_s, days->step[low].value).date;
}

int32_t tl_backdated_days(const struct tl_open_days *days, const struct tl_db_row *row)
{
    const struct tl_cell *case_id = tl_row_cell(row, "case");
    int32_t dated_on;
    int32_t open_on;

    if (!tl_cell_is(tl_row_cell(row, "kind"), "entry") || case_id->kind == TL_CELL_NONE ||
        !tl_date_parse(tl_row_bytes(row, "date"), &dated_on))
        return 0;
    open_on = open_day(days, row);
    if (open_on == TL_DATE_NONE || dated_on >= open_on)
        return 0;
    TL_FIRST_ROW (first, days->db,
                  "SELECT leaf, height, recorded FROM leaf WHERE case_id = ? AND void = 0 AND"
                  " kind = 'entry' ORDER BY leaf LIMIT 1",
                  case_id, 1) {
        const int32_t came_on = open_day(days, first);

        if (came_on == TL_DATE_NONE || came_on < open_on)
            return open_on - dated_on;
    }
    return 0;
}
