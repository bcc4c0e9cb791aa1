/* The jobs for a shared ledger: ending a removed member's placements, and asking witnesses. */
#include "private.h"

#include "actions/parting.h"
#include "client/names.h"
#include "office_settings/changes.h"
#include "receipt/guest_file.h"
#include "workspace/inside.h"

#define JOB_REMOVED "removed members"
#define JOB_WITNESS "witnesses"

static void ended_tell(const struct tl_round *round, uint64_t epoch, int64_t count)
{
    char key[80];
    char text[TL_ROUTINE_TEXT] = "";

    TL_FORMAT(key, JOB_REMOVED " %" PRIu64 " %d", epoch, (int)round->today);
    tl_run_append(text, "placements that ended because a member was removed: %" PRId64, count);
    tl_round_tell(round,
                  (struct tl_routine_event){
                      .key = key, .job = JOB_REMOVED, .topic = TL_ROUTINE_TO_REVIEW, .text = text});
}

/* Once in an epoch is enough, because a removed member gets and makes no new offers. */
void tl_job_removed_members(const struct tl_round *round)
{
    struct tl_parting counts = {0};
    struct tl_routine_job job;
    struct tl_epoch epoch;
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (round->ws->client == NULL || tl_db_status(round->records->db, NULL) != TL_OK)
        return;
    epoch = *tl_names_epoch(round->ws->client);
    tl_routine_job_read(round->records, JOB_REMOVED, &job);
    if (epoch.removed == 0 || job.period == (int64_t)epoch.number || tl_job_rests(round, &job))
        return;
    for (uint32_t place = 0; status == TL_OK && place < TL_MEMBERS_MAX; place++)
        if ((epoch.removed >> place & 1u) != 0)
            status = tl_placements_end(round->ws, place, &counts, &why);
    tl_db_reset(round->records->db);
    if (counts.ended > 0)
        ended_tell(round, epoch.number, counts.ended);
    if (status == TL_OK && counts.denied == 0)
        tl_round_done(round, JOB_REMOVED, (int64_t)epoch.number);
    else
        tl_round_fail(round, JOB_REMOVED, "tally query --holder MEMBER",
                      "cannot end all placements with a removed member: %s",
                      status != TL_OK ? why.text : "the ledger denied some; their cases say why");
}

/* A witness that fails keeps its last checkpoint in `notes`. */
static bool witness_ask(const struct tl_round *round, const struct tl_run_witness *witness,
                        struct tl_json *notes)
{
    struct tl_run_words words = tl_run_words_of("witness ask");
    struct tl_run_result *result;
    bool done;

    tl_run_word(&words, "%s", witness->url);
    tl_run_option(&words, "witness", witness->key);
    result = tl_round_call(round, &words, TL_RUN_NO_ROWS);
    done = tl_result_is_whole(result);
    if (done)
        tl_json_set_str(notes, witness->key, tl_json_get_str(result->child.result, "note"));
    else
        tl_round_failed(round, JOB_WITNESS, "a witness has not cosigned today", result);
    tl_result_free(result);
    return done;
}

void tl_job_witnesses(const struct tl_round *round)
{
    struct tl_routine_job job;
    struct tl_json *kept;
    struct tl_json *notes;
    bool all = true;

    tl_routine_job_read(round->records, JOB_WITNESS, &job);
    if (round->plan->witnesses == 0)
        tl_round_drop(round, JOB_WITNESS);
    if (round->plan->witnesses == 0 || job.period == round->today || tl_job_rests(round, &job))
        return;
    kept = tl_settings_copy(round->records, TL_WITNESSED_COPY);
    notes = tl_json_object();
    for (uint32_t i = 0; i < round->plan->witnesses; i++) {
        tl_json_share_given(notes, kept, round->plan->witness[i].key);
        all = witness_ask(round, &round->plan->witness[i], notes) && all;
    }
    tl_settings_copy_keep(round->records, TL_WITNESSED_COPY, notes);
    if (all)
        tl_round_done(round, JOB_WITNESS, round->today);
    tl_json_free(notes);
    tl_json_free(kept);
}
