/* Keeps messages back while their channel is held, lets trials through, and ends the hold. */
#include "faults.h"

#include "base/today.h"

/* A trial that a server took has succeeded if no refusal comes within this time. */
#define QUIET_S 1800
/* An address that refused us rests for the day, and after so many refusals for a week. */
#define REFUSALS_MAX 3
#define REST_DAYS    7
/* So long the next channel waits while several recipients have failed alike. */
#define DOUBT_DAYS 3

static const enum tl_way ways[] = {TL_WAY_EMAIL, TL_WAY_TEXTS, TL_WAY_VOICE, TL_WAY_PUSH,
                                   TL_WAY_SOCIAL};
#define WAYS TL_COUNT(ways)

static void end_hold(struct tl_records *records, enum tl_way way)
{
    struct tl_channel_hold hold = tl_channel_hold_read(records, way);

    hold.since_s = 0;
    hold.mended_s = tl_now_s();
    tl_channel_hold_write(records, way, &hold);
    tl_db_put(records->db, "DELETE FROM message_failure WHERE way = ? AND trial <> 0",
              TL_VALUES(way));
    tl_db_put(records->db, "UPDATE message_failure SET spent = 1 WHERE way = ?", TL_VALUES(way));
    tl_journal_wake(records, true);
}

void tl_faults_clear(struct tl_records *records)
{
    for (size_t i = 0; i < WAYS; i++)
        if (tl_channel_hold_read(records, ways[i]).since_s != 0)
            end_hold(records, ways[i]);
    tl_db_script(records->db, "DELETE FROM message_failure WHERE ours = 1");
}

/* ---- the beginning and the end of a pass ---- */

static int64_t stamp_of(const struct tl_pass *p)
{
    return (int64_t)(p->request->stamp & INT64_MAX) | 1;
}

/* Silence proves nothing in a pass that could not read the results. */
static bool has_arrived(const struct tl_pass *p, const struct tl_journal_row *trial)
{
    return tl_journal_is(trial, TL_SENT) &&
           (trial->way == TL_WAY_VOICE || trial->outcome == TL_CONTACT_DELIVERED ||
            (p->request->hold == NULL && p->request->unread == NULL &&
             tl_now_s() - trial->time_s >= QUIET_S));
}

/* Whoever types the command or changes the settings may have mended the fault. */
static void review_hold(struct tl_pass *p, enum tl_way way)
{
    const struct tl_channel_hold hold = tl_channel_hold_read(p->records, way);
    const bool changed = hold.stamp != 0 && hold.stamp != stamp_of(p);
    struct tl_journal_row trial;

    if (hold.since_s == 0)
        return;
    (void)tl_journal_find(p->records, TL_JOURNAL_SELECT "id = ?", hold.trial, &trial);
    if (has_arrived(p, &trial))
        end_hold(p->records, way);
    else if (tl_journal_is(&trial, TL_SENT) || tl_journal_is(&trial, TL_CALLING))
        return;
    else if (changed || tl_now_s() >= hold.trial_s || (!hold.late && !p->request->unattended))
        p->faults[way].trials_left = hold.late ? 1 : 2;
}

enum tl_status tl_faults_begin(struct tl_pass *p, struct tl_why *why)
{
    if (p->request->mode != TL_SEND_LIVE)
        return TL_OK;
    tl_given_begin(&p->given);
    tl_db_put(p->records->db, "DELETE FROM message_failure WHERE day < ?",
              TL_VALUES(tl_today() - TL_FAULT_KEPT_DAYS));
    for (size_t i = 0; i < WAYS; i++) {
        review_hold(p, ways[i]);
        tl_failures_weigh(p->records, &p->given, ways[i]);
    }
    return tl_given_end(&p->given, why);
}

void tl_faults_end(struct tl_pass *p)
{
    for (size_t i = 0; i < WAYS && p->request->mode == TL_SEND_LIVE; i++) {
        const struct tl_pass_faults *seen = &p->faults[ways[i]];
        struct tl_channel_hold hold;

        if (seen->failures > 0)
            tl_failures_weigh(p->records, &p->given, ways[i]);
        hold = tl_channel_hold_read(p->records, ways[i]);
        if (hold.since_s == 0)
            continue;
        hold.waiting = seen->waiting;
        if (seen->trials_left > 0 && seen->trials == 0 && hold.trial_s > tl_now_s())
            hold.trial_s = tl_now_s(); /* the trial stays due until a message is */
        hold.stamp = stamp_of(p);
        tl_channel_hold_write(p->records, ways[i], &hold);
    }
}

/* ---- before a message ---- */

static int64_t of_address(const struct tl_pass *p, const char *sql, const struct tl_journal_row *m)
{
    return tl_db_number(p->records->db, sql, TL_VALUES(m->address.text, m->way), 0);
}

#define OF_ADDRESS " FROM message_failure WHERE address = ? AND way = ? AND ours = 1"

/* The waiting messages take turns, so that no recipient's own filter keeps the hold up.  Where a
 * trial costs nothing, the first message gets one too: after a success, all the others follow. */
static bool is_trial(const struct tl_pass *p, const struct tl_channel_hold *hold,
                     const struct tl_journal_row *m)
{
    const struct tl_pass_faults *seen = &p->faults[m->way];
    int64_t last;

    if (seen->trials_left == 0)
        return false;
    if (!hold->late && seen->trials == 0)
        return true;
    last = of_address(p, "SELECT coalesce(max(trial), 0)" OF_ADDRESS, m);
    return last == 0 || hold->trials - last >= hold->waiting - 1;
}

static bool rests(const struct tl_pass *p, const struct tl_journal_row *m)
{
    const int64_t refusals = of_address(p, "SELECT count(*)" OF_ADDRESS, m);

    if (refusals >= REFUSALS_MAX)
        return of_address(p, "SELECT max(day)" OF_ADDRESS, m) > p->day - REST_DAYS;
    return refusals > 0 &&
           of_address(p, "SELECT coalesce(max(day), 0)" OF_ADDRESS " AND spent = 0", m) >= p->day;
}

struct tl_delay tl_fault_wait(struct tl_pass *p, const struct tl_journal_row *message)
{
    struct tl_channel_hold hold;

    if (message->way == TL_WAY_LETTERS || p->request->mode == TL_SEND_TEST)
        return (struct tl_delay){.reason = NULL};
    hold = tl_channel_hold_read(p->records, message->way);
    if (hold.since_s == 0)
        return (struct tl_delay){
            .reason = rests(p, message) ? "the last try failed for a fault on our side" : NULL};
    p->faults[message->way].waiting++;
    return (struct tl_delay){.reason = is_trial(p, &hold, message)
                                           ? NULL
                                           : "the channel is held for a fault on our side",
                             .retry_s = TL_NEXT_PASS};
}

/* The failure may yet turn out to be ours: other messages can still come back, or another
 * recipient has failed alike and nothing has got through since. */
struct tl_delay tl_fault_doubt_wait(const struct tl_pass *p, const struct tl_journal_row *message)
{
    const bool doubtful =
        tl_db_number(
            p->records->db,
            "SELECT 1 FROM message_failure f JOIN message m ON m.id = f.message WHERE f.day > ? AND"
            " f.way <> ? AND f.ours = 0 AND f.spent = 0 AND f.late <> 0 AND m.customer = ? AND"
            " (EXISTS (SELECT 1 FROM message o WHERE o.day >= f.day AND o.way = f.way AND o.state ="
            " '" TL_SENT "' AND o.time_s > ? AND o.time_s < m.time_s + ? AND o.outcome <> ?) OR"
            " (EXISTS (SELECT 1 FROM message_failure g WHERE g.way = f.way AND g.cause = f.cause"
            " AND g.address <> f.address AND g.spent = 0) AND NOT EXISTS (SELECT 1 FROM message o"
            " WHERE o.day >= f.day AND o.way = f.way AND o.state = '" TL_SENT "' AND o.time_s >="
            " m.time_s))) LIMIT 1",
            TL_VALUES(p->day - DOUBT_DAYS, message->way, message->customer.text,
                      tl_now_s() - QUIET_S, QUIET_S, TL_CONTACT_DELIVERED),
            0) != 0;

    return (struct tl_delay){
        .reason =
            doubtful ? "it waits to see whether the last failure was a fault on our side" : NULL,
        .retry_s = TL_NEXT_PASS};
}

/* ---- after it ---- */

bool tl_fault_excuses(const struct tl_pass *p, enum tl_way way, const struct tl_handoff *result)
{
    return result->blame.level >= TL_BLAME_LIKELY ||
           (result->blame.level == TL_BLAME_UNKNOWN &&
            tl_channel_hold_read(p->records, way).since_s != 0);
}

/* A failure that is the recipient's own says nothing about the fault, and uses no trial up. */
static void note_trial(struct tl_pass *p, const struct tl_journal_row *m,
                       const struct tl_handoff *result)
{
    struct tl_channel_hold hold = tl_channel_hold_read(p->records, m->way);
    struct tl_pass_faults *seen = &p->faults[m->way];
    const bool taken = result->kind == TL_HANDOFF_TAKEN;

    if (hold.since_s != 0 && taken && !hold.late) {
        end_hold(p->records, m->way);
    } else if (hold.since_s != 0 && (taken || result->kind == TL_HANDOFF_UNCLEAR ||
                                     result->blame.level != TL_BLAME_NONE)) {
        hold.trials++;
        hold.trial_s = tl_now_s() + tl_trial_pause_s(&hold);
        TL_COPY(hold.trial, m->id);
        tl_channel_hold_write(p->records, m->way, &hold);
        seen->trials++;
        seen->trials_left -= seen->trials_left > 0;
    }
}

void tl_fault_handed(struct tl_pass *p, struct tl_given *given,
                     const struct tl_journal_row *message, const struct tl_handoff *result)
{
    struct tl_pass_faults *seen = &p->faults[message->way];

    note_trial(p, message, result);
    if (result->kind == TL_HANDOFF_TAKEN)
        seen->streak = 0;
    if (result->blame.level == TL_BLAME_NONE || !tl_journal_is(message, TL_UNSENT))
        return;
    tl_failure_note(p->records, given,
                    &(struct tl_failure){message, result->detail, result->blame, false});
    seen->failures++;
    if (result->blame.level >= TL_BLAME_LIKELY)
        TL_COPY(seen->refusal, result->detail);
    /* Weighing reads the day's journal, so single failures wait for the end of the pass. */
    if (++seen->streak >= 2)
        tl_failures_weigh(p->records, given, message->way);
}
