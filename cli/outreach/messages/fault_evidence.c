/* Decides which failures are ours, and when they hold a channel. */
#include "faults.h"

#include "base/mem.h"
#include "base/today.h"

/* So many recipients in a row must fail alike, if nothing says whose fault it is. */
#define RUN_LEAST 5u
/* A refusal that one recipient's server could cause counts from this share of the messages on.  Two
 * recipients must be half of them. */
#define SHARE_ONE_IN 10
#define ASK_PROVIDER "ask your provider why several recipients failed this way"

/* A trial that is refused at once costs nothing.  One that is refused later costs a fee or
 * reputation. */
int64_t tl_trial_pause_s(const struct tl_channel_hold *hold)
{
    if (hold->late)
        return (int64_t)3600 << (hold->trials < 4 ? hold->trials : 4);
    return hold->trials < 8 ? 900 : 3600;
}

static void open_hold(struct tl_records *records, enum tl_way way, const struct tl_failure *failure)
{
    struct tl_channel_hold hold = tl_channel_hold_read(records, way);

    hold = (struct tl_channel_hold){
        .since_s = tl_now_s(), .mended_s = hold.mended_s, .late = failure->late};
    hold.trial_s = hold.since_s + tl_trial_pause_s(&hold);
    TL_COPY(hold.cause, failure->cause);
    TL_COPY(hold.remedy, failure->blame.remedy != NULL ? failure->blame.remedy : ASK_PROVIDER);
    tl_channel_hold_write(records, way, &hold);
}

/* ---- one failure ---- */

/* The ledger has or gets the return, which makes the step due again.  The records keep it from
 * counting against the address. */
static void excuse(struct tl_given *given, const struct tl_journal_row *m, const char *cause)
{
    char detail[TL_MESSAGE_DETAIL];

    TL_SHORTEN(detail, TL_OUR_FAULT "%s", cause);
    tl_db_put(given->db, "UPDATE message SET detail = ? WHERE id = ?", TL_VALUES(detail, m->id));
    if (tl_journal_is(m, TL_UNDELIVERED))
        tl_given_excuse(given, m->reference);
}

/* An address that keeps failing says nothing new about the channel. */
static bool has_failed_before(struct tl_records *records, const struct tl_journal_row *m)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM message_failure WHERE address = ? AND way = ? AND ours = 0",
                        TL_VALUES(m->address.text, m->way), 0) != 0;
}

void tl_failure_note(struct tl_records *records, struct tl_given *given,
                     const struct tl_failure *failure)
{
    const struct tl_journal_row *m = failure->message;
    const struct tl_channel_hold hold = tl_channel_hold_read(records, m->way);
    const bool spent = m->time_s < hold.mended_s;
    const bool held = hold.since_s != 0;
    const bool trial = held && strcmp(hold.trial, m->id) == 0;
    const bool ours = failure->blame.level >= TL_BLAME_LIKELY || trial ||
                      ((held || spent) && strcmp(hold.cause, failure->cause) == 0);

    if (failure->blame.level == TL_BLAME_NONE || (!ours && has_failed_before(records, m)))
        return;
    tl_db_put(records->db,
              "INSERT INTO message_failure VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO"
              " NOTHING",
              TL_VALUES(m->id, m->way, m->address.text, m->day, ours, failure->late,
                        trial ? hold.trials : 0, spent, failure->cause,
                        failure->blame.remedy != NULL ? failure->blame.remedy : ASK_PROVIDER));
    if (ours)
        excuse(given, m, failure->cause);
    if (failure->blame.level == TL_BLAME_CERTAIN && !held && !spent)
        open_hold(records, m->way, failure);
}

void tl_fault_came_back(struct tl_records *records, struct tl_given *given,
                        struct tl_journal_row *message, const struct tl_inbound *event)
{
    const bool refused = event->kind == TL_INBOUND_REFUSED;
    struct tl_failure failure = {message, event->detail != NULL ? event->detail : "not delivered",
                                 event->blame, true};

    if (refused && failure.blame.level < TL_BLAME_LIKELY)
        failure.blame.level = TL_BLAME_LIKELY;
    /* No phone has rung, so the call is no attempt that the law counts. */
    if (refused && tl_journal_is(message, TL_CALLING)) {
        tl_journal_move(given, message, TL_UNSENT);
        tl_journal_wake(records, true);
    } else if (event->kind == TL_INBOUND_BOUNCE || !tl_journal_is(message, TL_UNDELIVERED)) {
        return;
    }
    tl_failure_note(records, given, &failure);
}

/* ---- the failures of a channel ---- */

/* Recent failures with one cause. */
struct group {
    char cause[TL_MESSAGE_DETAIL];
    char remedy[TL_MESSAGE_DETAIL];
    int64_t addresses;
    int64_t first_day;
    bool ours;
    bool late;
};

#define GROUPS_MAX 8u
struct groups {
    struct group item[GROUPS_MAX];
    size_t count;
};

static bool take_group(struct groups *all, const struct tl_db_row *row)
{
    struct group *g = &all->item[all->count++];

    *g = (struct group){.addresses = tl_row_int(row, "addresses"),
                        .first_day = tl_row_int(row, "day"),
                        .ours = tl_row_int(row, "ours") != 0,
                        .late = tl_row_int(row, "late") != 0};
    TL_ROW_COPY(g->cause, row, "cause");
    TL_ROW_COPY(g->remedy, row, "remedy");
    return all->count < GROUPS_MAX;
}

struct run {
    struct tl_json *addresses;
    size_t count;
    int64_t success_s;
};

/* time_s, address of a failure or '' of a success.  The journal has no order within a second, so a
 * success counts for all of its second. */
static bool take_result(struct run *run, const struct tl_db_row *row)
{
    struct tl_alias address;

    TL_ROW_COPY(address.text, row, "failed");
    if (address.text[0] == '\0' && run->count > 0) {
        tl_json_free(run->addresses);
        *run = (struct run){.addresses = tl_json_object()};
    }
    if (address.text[0] == '\0') {
        run->success_s = tl_row_int(row, "time_s");
    } else if (tl_row_int(row, "time_s") != run->success_s) {
        run->count += tl_json_get(run->addresses, address.text) == NULL;
        tl_json_set_int(run->addresses, address.text, 1);
    }
    return run->count < RUN_LEAST;
}

static bool is_run(struct tl_records *records, enum tl_way way, const struct group *g)
{
    struct run run = {.addresses = tl_json_object()};

    if (g->addresses >= (int64_t)RUN_LEAST)
        TL_EACH_ROW (row, records->db,
                     "SELECT m.time_s, coalesce(f.address, '') AS failed FROM message m LEFT JOIN"
                     " message_failure f ON f.message = m.id AND f.cause = ? AND f.spent = 0 WHERE"
                     " m.day >= ? AND m.way = ? AND (f.message IS NOT NULL OR m.state IN ('" TL_SENT
                     "', '" TL_CALLING "')) ORDER BY 1, 2",
                     TL_VALUES(g->cause, g->first_day, way))
            if (!take_result(&run, row))
                break;
    tl_json_free(run.addresses);
    return run.count >= RUN_LEAST;
}

#define REFUSALS " FROM message_failure WHERE way = ? AND day > ? AND spent = 0 AND ours = 1"

/* Servers word one fault in many ways, so refusals count together, whatever their cause. */
static bool is_large_share(struct tl_records *records, enum tl_way way, int64_t mended_s)
{
    const struct tl_cell recent[] = {tl_cell_int(way),
                                     tl_cell_int(tl_today() - TL_FAULT_RECENT_DAYS)};
    const int64_t refused =
        tl_db_number(records->db, "SELECT count(DISTINCT address)" REFUSALS, recent, 2, 0);
    int64_t all;

    if (refused < 2)
        return false;
    all = tl_db_number(records->db,
                       "SELECT count(DISTINCT address) FROM message WHERE day >= (SELECT "
                       "min(day)" REFUSALS ") AND way = ? AND time_s >= ? AND state <> '" TL_TESTED
                       "'",
                       TL_VALUES(recent[0], recent[1], recent[0], mended_s), 0);
    return refused * (refused == 2 ? 2 : SHARE_ONE_IN) >= all;
}

#define IN_GROUP " WHERE way = ? AND cause = ? AND day >= ? AND spent = 0 AND ours = 0"

/* Also the repeats to those addresses, which would count toward giving up on them. */
static void excuse_group(struct tl_records *records, struct tl_given *given, enum tl_way way,
                         const struct group *g)
{
    const struct tl_cell cells[] = {tl_cell_int(way), tl_cell_text(g->cause),
                                    tl_cell_int(g->first_day)};
    struct tl_journal_rows rows = tl_journal_rows(
        records,
        TL_JOURNAL_SELECT
        "id IN (SELECT message FROM message_failure WHERE cause = ? AND spent = 0 AND ours = 0)",
        g->cause);

    tl_db_put(records->db,
              "UPDATE message SET detail = '" TL_OUR_FAULT "' || detail WHERE address IN (SELECT"
              " address FROM message_failure" IN_GROUP ") AND state = '" TL_UNSENT "' AND detail"
              " LIKE '" TL_PUT_OFF "%'",
              cells, 3);
    for (size_t i = 0; i < rows.count; i++)
        if (rows.item[i].way == way && rows.item[i].day >= g->first_day)
            excuse(given, &rows.item[i], g->cause);
    tl_mem_free(rows.item);
    tl_db_put(records->db, "UPDATE message_failure SET ours = 1" IN_GROUP, cells, 3);
    tl_journal_wake(records, true);
}

void tl_failures_weigh(struct tl_records *records, struct tl_given *given, enum tl_way way)
{
    const struct tl_channel_hold hold = tl_channel_hold_read(records, way);
    struct groups all = {.count = 0};
    const struct group *cause = NULL;

    TL_FEW_ROWS (
        row, records->db,
        "SELECT cause, min(remedy) AS remedy, count(DISTINCT address) AS addresses, min(day)"
        " AS day, min(ours) AS ours, max(late) AS late FROM message_failure WHERE way = ? AND"
        " day > ? AND spent = 0 GROUP BY cause ORDER BY 3 DESC, 1",
        TL_VALUES(way, tl_today() - TL_FAULT_RECENT_DAYS))
        if (!take_group(&all, row))
            break;
    for (size_t i = 0; i < all.count; i++) {
        const struct group *g = &all.item[i];
        const bool run = (hold.since_s == 0 || !g->ours) && is_run(records, way, g);

        if (run && !g->ours)
            excuse_group(records, given, way, g);
        if (hold.since_s == 0 && cause == NULL &&
            (run || (g->ours && is_large_share(records, way, hold.mended_s))))
            cause = g;
    }
    if (cause != NULL)
        open_hold(records, way,
                  &(struct tl_failure){
                      .cause = cause->cause, .blame.remedy = cause->remedy, .late = cause->late});
}
