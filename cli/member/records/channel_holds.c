/* Stores the holds of channels. */
#include "channel_holds.h"

#define HOLDS                                                                                      \
    "SELECT way, since_s, mended_s, trial_s, trials, waiting, stamp, late, trial, cause, remedy"   \
    " FROM channel_hold WHERE "

static void take_hold(struct tl_channel_hold *hold, const struct tl_db_row *row)
{
    *hold = (struct tl_channel_hold){.since_s = row->cell[1].number,
                                     .mended_s = row->cell[2].number,
                                     .trial_s = row->cell[3].number,
                                     .trials = row->cell[4].number,
                                     .waiting = row->cell[5].number,
                                     .stamp = row->cell[6].number,
                                     .late = row->cell[7].number != 0};
    tl_cell_copy(hold->trial, sizeof hold->trial, &row->cell[8]);
    tl_cell_copy(hold->cause, sizeof hold->cause, &row->cell[9]);
    tl_cell_copy(hold->remedy, sizeof hold->remedy, &row->cell[10]);
}

struct tl_channel_hold tl_channel_hold_read(struct tl_records *records, uint32_t way)
{
    struct tl_channel_hold hold = {.since_s = 0};

    TL_FEW_ROWS (row, records->db, HOLDS "way = ?", TL_VALUES(way))
        take_hold(&hold, row);
    return hold;
}

void tl_channel_hold_write(struct tl_records *records, uint32_t way,
                           const struct tl_channel_hold *hold)
{
    tl_db_put(records->db,
              "INSERT INTO channel_hold VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (way)"
              " DO UPDATE SET since_s = excluded.since_s, mended_s = excluded.mended_s, trial_s ="
              " excluded.trial_s, trials = excluded.trials, waiting = excluded.waiting, stamp ="
              " excluded.stamp, late = excluded.late, trial = excluded.trial, cause ="
              " excluded.cause, remedy = excluded.remedy",
              TL_VALUES(way, hold->since_s, hold->mended_s, hold->trial_s, hold->trials,
                        hold->waiting, hold->stamp, hold->late, hold->trial, hold->cause,
                        hold->remedy));
}

/* By the numbers of enum tl_way, which the records store.  test_ways checks that each way of the
 * sender has a name here. */
const char *tl_channel_name(uint64_t way)
{
    static const char *const names[] = {[0] = "letters",
                                        [2] = "emails",
                                        [3] = "texts",
                                        [4] = "recorded calls",
                                        [5] = "push notifications",
                                        [7] = "WhatsApp messages"};

    return way < TL_COUNT(names) && names[way] != NULL ? names[way] : "messages";
}

static void add_hold(struct tl_json *holds, const struct tl_db_row *row)
{
    const int64_t way = tl_row_int(row, "way");
    struct tl_json *item = tl_json_object();
    struct tl_channel_hold hold;

    take_hold(&hold, row);
    TL_TEXT(text, "%s are held for a fault on our side: %s; %s", tl_channel_name((uint64_t)way),
            hold.cause, hold.remedy);
    TL_SET(item, TL_INT("way", way), TL_INT("since_s", hold.since_s), TL_STR("text", text));
    tl_json_add(holds, item);
}

struct tl_json *tl_channel_holds(struct tl_records *records)
{
    struct tl_json *holds = tl_json_array();

    TL_FEW_ROWS (row, records->db, HOLDS "since_s <> 0 ORDER BY way", NULL, 0)
        add_hold(holds, row);
    return holds;
}
