/* Polls each connection to the books when it is due, and reports those that need a person. */
#include "private.h"

#include "base/today.h"
#include "records/books_outbox.h"
#include "records/books_reading.h"
#include "records/outside_clock.h"

/* What a page has asked for counts for one poll, and for one day.  It is taken first, so that a
 * consent is never used twice. */
static void asked_take(struct tl_records *records, const char *name, struct tl_run_words *words)
{
    struct tl_json *asked;

    tl_db_begin(records->db);
    asked = tl_connection_slot_read(records, name, TL_SLOT_ASKED);
    tl_connection_slot_put(records, name, TL_SLOT_ASKED, NULL);
    if (tl_records_commit(records->db, &(struct tl_why){0}) == TL_OK &&
        tl_now_s() - tl_json_get_int(asked, "at_s") < TL_BOOKS_STALE_S)
        TL_EACH_MEMBER (member, asked) {
            bool set = false;

            if (tl_json_truth(member.value, &set) && set)
                tl_run_word(words, "--%s", member.key);
            tl_run_option(words, member.key, tl_json_chars(member.value));
        }
    tl_json_free(asked);
}

/* False: the command ended without noting its own failure in the reading. */
static bool one_poll(const struct tl_round *round, const char *name)
{
    struct tl_run_words words = tl_run_words_of("connect poll");
    struct tl_run_result *result;
    struct tl_json *reading;
    bool noted;

    tl_run_word(&words, "%s", name);
    asked_take(round->records, name, &words);
    result = tl_round_call(round, &words, TL_RUN_NO_ROWS);
    reading = tl_connection_slot_read(round->records, name, TL_SLOT_READING);
    noted = tl_result_is_whole(result) || (tl_result_error(result, "text") != NULL &&
                                           tl_json_get_str(reading, "problem")[0] != '\0');
    if (!noted)
        tl_round_failed(round, TL_JOB_BOOKS, "cannot read the books", result);
    tl_json_free(reading);
    tl_result_free(result);
    return noted;
}

static void trouble_add(struct tl_routine_job *job, const char *name, const struct tl_json *reading)
{
    const char *problem = tl_json_get_str(reading, "problem");
    const bool passes = strcmp(tl_json_get_str(reading, "remedy"), "wait") == 0;
    const int64_t blocked = tl_json_get_int(reading, "blocked");
    const char *question = tl_books_reading_question(reading);

    if (problem[0] == '\0' && blocked == 0 && question == NULL)
        return;
    tl_run_append(job->text, "%sconnection '%s': ", job->text[0] != '\0' ? "; " : "", name);
    if (problem[0] != '\0')
        tl_run_append(job->text, "%s; %s", problem, tl_books_reading_advice(reading));
    else if (blocked == 0)
        tl_run_append(job->text, "%s", question);
    else
        tl_run_append(job->text,
                      "changes to protected debts that wait for you under Connections: %" PRId64,
                      blocked);
    if (job->state == TL_ROUTINE_OK) {
        tl_run_append(job->command, "tally connect poll");
        tl_run_append_word(job->command, name);
    }
    if (job->state != TL_ROUTINE_FAILED)
        job->state = passes ? TL_ROUTINE_FAILED : TL_ROUTINE_PERSON;
}

static void waiting_add(struct tl_routine_job *job, const struct tl_mirror *mirror)
{
    int64_t count[TL_WRITE_CAUSES];

    tl_books_outbox_count(mirror, count);
    for (size_t cause = TL_WRITE_LOCKED; cause < TL_WRITE_CAUSES; cause++) {
        if (count[cause] == 0)
            continue;
        tl_run_append(job->text, "%sconnection '%s': %" PRId64 " %s%s; %s",
                      job->text[0] != '\0' ? "; " : "", mirror->name, count[cause],
                      count[cause] == 1 ? "payment waits, because "
                                        : "payments wait, each because ",
                      tl_write_words[cause].cause, tl_write_words[cause].remedy);
        if (job->state == TL_ROUTINE_OK) {
            tl_run_append(job->command, "tally connect write");
            tl_run_append_word(job->command, mirror->name);
            job->state = TL_ROUTINE_PERSON;
        }
    }
}

void tl_job_books(const struct tl_round *round)
{
    struct tl_json *names = tl_books_readings_due(round->records);
    struct tl_routine_job job = {.period = round->today};
    bool noted = true;

    TL_EACH_ITEM (item, names)
        noted = one_poll(round, tl_json_chars(item)) && noted;
    tl_json_free(names);
    tl_outside_clock_renew(round->records);
    names = tl_connection_names(round->records, TL_SLOT_READING);
    TL_EACH_ITEM (each, names) {
        const char *name = tl_json_chars(each);
        struct tl_json *reading = tl_connection_slot_read(round->records, name, TL_SLOT_READING);

        trouble_add(&job, name, reading);
        waiting_add(&job, &(struct tl_mirror){round->records, name});
        tl_json_free(reading);
    }
    if (noted && job.state == TL_ROUTINE_OK)
        tl_round_drop(round, TL_JOB_BOOKS);
    else if (noted)
        tl_round_keep(round, TL_JOB_BOOKS, &job);
    tl_json_free(names);
}
