/* The job that writes the monthly statements, and shows them in the outbox in the week before. */
#include "private.h"

#include "base/today.h"
#include "records/messages.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include "tl/customer_roll.h"
#include "tl/entry.h"
#include "tl/outbox.h"

/* In the sender's table: when the coming statements were last written, or 0, and for what. */
#define SHOWN "statements_shown"
/* Each look at them reads every customer's balance. */
#define SHOW_AGAIN_S 3600

static void tell(const struct tl_round *round, const char *month, const char *text)
{
    TL_TEXT(key, "statements %s", month);

    tl_routine_event_add(round->records,
                         &(struct tl_routine_event){key, TL_JOB_STATEMENTS, tl_now_s(),
                                                    TL_ROUTINE_WENT_OUT, text, NULL});
}

static void tell_written(const struct tl_round *round, const struct tl_statement_run *run)
{
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text, "monthly statements in the outbox: %" PRId64, run->written);
    if (run->refused > 0)
        tl_run_append(text, "; refused: %" PRId64 ", the first because %s", run->refused,
                      run->refusal.text);
    tell(round, run->month, text);
}

/* A restore on or after their day may have lost the record of them. */
static bool may_have_gone_out(const struct tl_round *round, int32_t due_on)
{
    const int64_t restored_s = tl_restores_point(round->records).time_s;

    return restored_s != 0 &&
           restored_s + tl_local_offset_min(restored_s) * 60 >= (int64_t)due_on * 86400;
}

static void fail(const struct tl_round *round, const struct tl_why *why)
{
    if (tl_stop_asked())
        return;
    tl_db_reset(round->records->db);
    tl_round_fail(round, TL_JOB_STATEMENTS, NULL, "cannot write the monthly statements: %s",
                  why->text);
}

static void write_month(const struct tl_round *round, int32_t first_on, int32_t due_on)
{
    char month[sizeof "2027-10"];
    struct tl_statement_run run = {.month = month, .stops = tl_stop_asked};
    struct tl_why why = {0};

    TL_FORMAT(month, "%.7s", TL_DATE(due_on));
    if (may_have_gone_out(round, due_on)) {
        tell(round, month,
             "no monthly statements this month: they may have gone out before the restore");
    } else if (tl_statements_write(round->ws, &run, &why) == TL_OK) {
        tell_written(round, &run);
    } else {
        fail(round, &why);
        return;
    }
    tl_round_done(round, TL_JOB_STATEMENTS, first_on);
}

/* Drafts the coming statements again whenever the ledger has changed, because a customer who has
 * paid or is paused by then gets none. */
static void show_coming(const struct tl_round *round, int32_t due_on)
{
    const int64_t age_s = tl_now_s() - tl_sender_number(round->records, SHOWN);
    char month[sizeof "2027-10"];
    struct tl_statement_run run = {.month = month, .from_on = due_on, .stops = tl_stop_asked};
    struct tl_why why = {0};
    struct tl_casebook *book;
    char was[64];

    if (tl_workspace_book(round->ws, &book, &why) != TL_OK) {
        fail(round, &why);
        return;
    }
    TL_TEXT(now, "%d %" PRIu64, (int)due_on, book->next);
    tl_sender_text(round->records, SHOWN, was, sizeof was);
    if (strcmp(was, now) == 0 ||
        (!round->once && age_s >= 0 && age_s < SHOW_AGAIN_S && strtol(was, NULL, 10) == due_on))
        return;
    TL_FORMAT(month, "%.7s", TL_DATE(due_on));
    if (tl_statements_write(round->ws, &run, &why) != TL_OK) {
        fail(round, &why);
        return;
    }
    tl_sender_set(round->records, SHOWN, tl_now_s(), now);
    tl_round_drop(round, TL_JOB_STATEMENTS);
}

static void show_none(const struct tl_round *round)
{
    struct tl_why why = {0};

    if (tl_sender_number(round->records, SHOWN) == 0)
        return;
    if (tl_outbox_drop_ahead(round->ws, NULL, &why) == TL_OK)
        tl_sender_set(round->records, SHOWN, 0, "");
    else
        fail(round, &why);
}

static int32_t first_of_month(int32_t day)
{
    return day - (int32_t)tl_date_to_civil(day).day + 1;
}

void tl_job_statements(const struct tl_round *round)
{
    const int32_t first_on = first_of_month(round->today);
    const int32_t wanted = (int32_t)round->plan->statement_day;
    int32_t due_on = first_on + wanted - 1;
    struct tl_routine_job job;

    tl_routine_job_read(round->records, TL_JOB_STATEMENTS, &job);
    if (wanted == 0 || !round->settings->live) {
        if (job.at_s != 0)
            tl_round_drop(round, TL_JOB_STATEMENTS);
        show_none(round);
        return;
    }
    if (job.at_s == 0 &&
        round->today != due_on) { /* it was just turned on, and makes up for no month */
        job.period = round->today > due_on ? first_on : 0;
        tl_round_done(round, TL_JOB_STATEMENTS, job.period);
    }
    if (job.period == first_on)
        due_on = first_of_month(first_on + 31) + wanted - 1;
    if (due_on > round->today + TL_OUTBOX_DAYS)
        show_none(round);
    else if (tl_job_rests(round, &job) || tl_round_is_held(round, TL_GATE_ASK))
        return;
    else if (due_on > round->today)
        show_coming(round, due_on);
    else
        write_month(round, first_on, due_on);
}
