/* Sends a batch in order of its dates, closes the days in between, and sends again what was
 * deferred. */

#include "base/mem.h"
#include "base/tell.h"
#include "client/business_date.h"
#include "client/outcome.h"
#include "client/requests.h"
#include "client/rules_needed.h"
#include "private.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/receipt.h"

/* Personal data follows the entries after so many envelopes, whose cases fit in the node's cache.
 */
#define STRETCH_ENVELOPES 16u

struct import_sender {
    struct tl_batch *batch;
    const struct tl_import_plan *plan;
    struct tl_submitter *submitter;
    struct tl_people_behind people;
    /* Its last day to close is the plan's, or the last that the ledger lets anybody close. */
    struct tl_rows_trial trial;
};

/* ---- sending ---- */

static enum tl_status day_close(struct tl_submitter *s, int32_t date, struct tl_why *why)
{
    uint8_t memory[128];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    struct tl_body_day day = {date};
    struct tl_entry entry = {.type = TL_ENTRY_DAY_CLOSE, .value_date = date};

    if (!tl_entry_encode(&buf, &entry, &day))
        return tl_why_set(why, TL_ERR_RANGE, "the calendar ends here");
    return tl_submitter_add(s, tl_buf_bytes(&buf), why);
}

static enum tl_status days_until(struct tl_submitter *s, int32_t until,
                                 struct tl_import_result *result, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    while (result->closed_on < until && status == TL_OK) {
        status = day_close(s, result->closed_on + 1, why);
        if (status == TL_OK) {
            result->closed_on++;
            result->days++;
        }
    }
    return status;
}

/* Personal data changes what a case's later entries and days do, so it must not overtake them.
 * After a deferral, some entry is still to come. */
static enum tl_status end_stretch(struct import_sender *sending, size_t items, struct tl_why *why)
{
    const struct tl_import_plan *plan = sending->plan;
    enum tl_status status;

    if (plan->close_days || plan->before_people != NULL ||
        !tl_people_behind_is_due(&sending->people, items))
        return TL_OK;
    status = tl_submitter_flush(sending->submitter, why);
    if (status == TL_OK && tl_submitter_counts(sending->submitter)->deferred == 0)
        tl_people_behind_send(&sending->people, items);
    return status;
}

static enum tl_status send_all(struct import_sender *sending, struct tl_import_result *result,
                               struct tl_why *why)
{
    struct tl_submitter *s = sending->submitter;
    const struct tl_batch *batch = sending->batch;
    const struct tl_import_plan *plan = sending->plan;
    const uint64_t stretch = (uint64_t)STRETCH_ENVELOPES * plan->batch;
    int32_t last = batch->count > 0 ? batch->item[batch->count - 1u].date : result->closed_on;
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_client_listener(plan->client), "sending entries", batch->count);
    for (size_t i = 0; i < batch->count && status == TL_OK; i++) {
        if (batch->item[i].known != 0)
            continue;
        if (plan->close_days)
            status = days_until(s, tl_earlier(batch->item[i].date - 1, sending->trial.last_close),
                                result, why);
        tl_submitter_weigh(s, (size_t)batch->item[i].case_kib * 1024u);
        if (status == TL_OK)
            status = tl_submitter_add(s, tl_batch_entry(batch, i), why);
        if (status == TL_OK && ++result->sent % stretch == 0)
            status = end_stretch(sending, i + 1u, why);
        tl_progress_step(&progress, i);
    }
    if (status == TL_OK && plan->close_days)
        status = days_until(
            s, tl_earlier(plan->has_until ? plan->until : last, sending->trial.last_close), result,
            why);
    if (status == TL_OK)
        status = tl_submitter_flush(s, why);
    tl_progress_end(&progress);
    return status;
}

/* Finds the days that the sender would close. */
static enum tl_status days_find(struct tl_rows_trial *days, const struct tl_import_plan *plan,
                                struct tl_why *why)
{
    const int32_t wanted = tl_earlier(plan->until, plan->last_close);
    struct tl_day_limit limit;
    char text[TL_DAY_LIMIT_TEXT];
    enum tl_status status = tl_business_date(plan->client, &days->closed_on, why);

    days->last_close = days->closed_on;
    if (status != TL_OK || !plan->close_days)
        return status;
    status = tl_day_limit_ask(plan->client, &limit, why);
    days->last_close = tl_earlier(plan->last_close, limit.over_on);
    if (plan->has_until && wanted > limit.over_on && wanted > days->closed_on)
        tl_inform(tl_client_listener(plan->client), NULL, "%s",
                  tl_day_limit_text(text, &limit, wanted));
    return status;
}

static enum tl_status rows_screen(struct tl_rows_trial *trial, struct tl_batch *batch,
                                  const struct tl_import_plan *plan, struct tl_why *why)
{
    const enum tl_status status = tl_reopened_look(batch, plan->client, why);

    trial->client = plan->client;
    return status == TL_OK
               ? tl_whole_rows_screen(batch, plan->client, plan->tries_rows ? trial : NULL, why)
               : status;
}

enum tl_status tl_import_foresee(struct tl_rows_trial *trial, struct tl_batch *batch,
                                 const struct tl_import_plan *plan, struct tl_why *why)
{
    enum tl_status status = days_find(trial, plan, why);

    if (status == TL_OK)
        status = tl_known_mark(batch, plan->client, &(struct tl_entry_notes){0}, why);
    return status == TL_OK ? rows_screen(trial, batch, plan, why) : status;
}

/* Once, after the first comparison with the ledger and before anything is sent. */
static enum tl_status prepare(struct import_sender *sending, struct tl_why *why)
{
    const struct tl_import_plan *plan = sending->plan;
    enum tl_status status = rows_screen(&sending->trial, sending->batch, plan, why);

    if (status == TL_OK && plan->before_entries != NULL)
        status = plan->before_entries(plan->host, why);
    if (status != TL_OK)
        return status;
    tl_people_behind_init(&sending->people, sending->batch, plan->client, plan->turns);
    return plan->run != NULL ? tl_run_note(plan->run, sending->batch, why) : TL_OK;
}

/* One pass: what the ledger does not have yet. */
static enum tl_status pass(struct import_sender *sending, struct tl_import_result *result,
                           struct tl_entry_notes *notes, struct tl_why *why)
{
    struct tl_batch *batch = sending->batch;
    const struct tl_import_plan *plan = sending->plan;
    enum tl_status status = days_find(&sending->trial, plan, why);

    result->closed_on = sending->trial.closed_on;
    if (status == TL_OK)
        status = tl_known_mark(batch, plan->client, result->deferred == 0 ? notes : NULL, why);
    if (status == TL_OK && result->deferred == 0)
        status = prepare(sending, why);
    if (status == TL_OK)
        status = send_all(sending, result, why);
    result->deferred = tl_submitter_counts(sending->submitter)->deferred;
    return status;
}

/* A slice of what falls due is done with each day that is closed, and another when the last one is
 * closed again. */
static enum tl_status days_finish(struct tl_submitter *s, struct tl_why *why)
{
    struct tl_progress progress;
    bool left = true;
    int32_t closed_on;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_client_listener(tl_submitter_client(s)), "closing days, step",
                      0);
    for (uint64_t step = 1; left && status == TL_OK; step++) {
        tl_progress_step(&progress, step);
        status = tl_business_work(tl_submitter_client(s), &closed_on, &left, why);
        if (status == TL_OK && left)
            status = day_close(s, closed_on, why);
        if (status == TL_OK && left)
            status = tl_submitter_flush(s, why);
    }
    tl_progress_end(&progress);
    if (status != TL_ERR_REFUSED && status != TL_ERR_DENIED)
        return status;
    tl_warn(tl_client_listener(tl_submitter_client(s)), NULL,
            "some work that is due on the closed days is still pending (%s); the next entries "
            "will trigger it",
            why->text);
    *why = (struct tl_why){0};
    return TL_OK;
}

/* ---- what came of it ---- */

/* Without a part in the case, a member can read its own entry only from the receipt. */
static enum tl_status own_leaf(struct tl_client *client, uint64_t index, struct tl_leaf *leaf,
                               struct tl_why *why)
{
    struct tl_receipt receipt;
    struct tl_blob blob;
    enum tl_status status = tl_outcome_leaf(client, index, leaf, why);

    if (status != TL_ERR_DENIED)
        return status;
    *why = (struct tl_why){0};
    status = tl_ask_receipt(client, &(struct tl_leaf_query){index}, &blob, why);
    if (status == TL_OK && (tl_record_decode(&tl_receipt_record, &receipt, blob.bytes) != TL_OK ||
                            tl_record_decode(&tl_leaf_record, leaf, receipt.leaf) != TL_OK))
        return tl_undecodable(NULL, why);
    return status;
}

/* The entry a fault is about, as the file's entries are told apart. */
static enum tl_status ref_of(struct tl_client *client, uint64_t index, struct tl_hash *ref,
                             struct tl_why *why)
{
    struct tl_leaf leaf = {0};
    struct tl_entry entry = {0};
    enum tl_status status = own_leaf(client, index, &leaf, why);

    if (status == TL_OK && tl_record_decode(&tl_entry_record, &entry, leaf.bytes) != TL_OK)
        status = tl_undecodable(NULL, why);
    if (status == TL_OK)
        tl_batch_ref(ref, entry.type, &entry.case_id, entry.ext_ref);
    return status;
}

static enum tl_status find_lines(struct tl_faults *faults, const struct tl_batch *batch,
                                 struct tl_client *client, struct tl_why *why)
{
    struct tl_batch_wanted *wanted = tl_mem_new(faults->count + 1u, sizeof *wanted);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < faults->count && status == TL_OK; i++) {
        wanted[i] = (struct tl_batch_wanted){.place = i};
        status = ref_of(client, faults->item[i].leaf, &wanted[i].ref, why);
    }
    if (status == TL_OK)
        tl_batch_lines(batch, wanted, faults->count);
    for (size_t i = 0; i < faults->count && status == TL_OK; i++)
        faults->item[wanted[i].place].line = wanted[i].line;
    tl_mem_free(wanted);
    return status;
}

/* A day that another member closed meanwhile was not closed by us, and is no fault. */
static void drop_days(struct tl_import_result *result)
{
    struct tl_faults *faults = &result->faults;
    size_t kept = 0;

    for (size_t i = 0; i < faults->count; i++) {
        if (faults->item[i].about == TL_ENTRY_DAY_CLOSE)
            result->days -= result->days > 0;
        else
            faults->item[kept++] = faults->item[i];
    }
    faults->count = kept;
}

/* The references of a case do not show a payment id that is known under another reference, nor what
 * another program wrote meanwhile: only the contract's answer does. */
static void move_duplicates(struct tl_faults *faults, struct tl_batch *batch)
{
    size_t kept = 0;

    for (size_t i = 0; i < faults->count; i++) {
        const struct tl_entry_fault *fault = &faults->item[i];

        if (fault->type != TL_DECISION_DUPLICATE) {
            faults->item[kept++] = *fault;
            continue;
        }
        (void)tl_batch_changed(batch, fault->line, fault->about, TL_BATCH_ON_LEDGER, fault->why);
        batch->known++;
    }
    faults->count = kept;
}

/* What was sent took effect, unless its line has a fault.  One without a line could be anywhere. */
static void mark_seen(struct tl_batch *batch, const struct tl_import_result *result)
{
    const struct tl_faults *faults = &result->faults;
    uint32_t *line = tl_mem_new(faults->count + 1u, sizeof *line);
    bool sure = faults->complete && result->deferred == 0;

    for (size_t i = 0; i < faults->count; i++) {
        line[i] = faults->item[i].line;
        sure = sure && line[i] != 0;
    }
    TL_SORT(line, faults->count, tl_u32_order);
    for (size_t i = 0; sure && i < batch->count; i++)
        if (batch->item[i].known == TL_BATCH_NEW &&
            TL_FIND(line, faults->count, tl_u32_order, &batch->item[i].line) == NULL)
            batch->item[i].effect = TL_BATCH_SEEN;
    tl_mem_free(line);
}

static enum tl_status judge(struct tl_import_result *result, const struct tl_submitter *s,
                            struct tl_batch *batch, struct tl_why *why)
{
    struct tl_client *client = tl_submitter_client(s);
    enum tl_status status = tl_faults_find(&result->faults, s, why);

    batch->known += result->faults.repeats;
    result->sent -= result->faults.repeats < result->sent ? result->faults.repeats : result->sent;
    if (status != TL_OK)
        return status;
    if (result->faults.count > 0)
        status = tl_business_date(client, &result->closed_on, why);
    drop_days(result);
    result->sent -= result->faults.count < result->sent ? result->faults.count : result->sent;
    if (status == TL_OK)
        status = find_lines(&result->faults, batch, client, why);
    if (status == TL_OK) {
        mark_seen(batch, result);
        tl_whole_rows_deny(batch, client, &result->faults);
    }
    move_duplicates(&result->faults, batch);
    return status;
}

/* Where there is no case there is no vault.  What the contract said of its entries failed
 * first, and is told by line; this is said beside it. */
static enum tl_status people_send(struct import_sender *sending, struct tl_import_result *result,
                                  struct tl_why *why)
{
    const enum tl_status status = tl_people_behind_end(&sending->people, why);

    result->people = sending->people.parts.put;
    if (status != TL_ERR_REFUSED || result->faults.count == 0)
        return status;
    tl_warn(tl_client_listener(sending->plan->client), NULL, "%s", why->text);
    *why = (struct tl_why){0};
    return TL_OK;
}

enum tl_status tl_import_run(struct tl_import_result *result, struct tl_batch *batch,
                             const struct tl_import_plan *plan, struct tl_why *why)
{
    struct import_sender s = {.batch = batch, .plan = plan};
    uint64_t start_ms = tl_clock_mono_ms();
    struct tl_entry_notes notes = {0};
    uint64_t known = 0;
    bool again = true;
    enum tl_status status;

    TL_CHECK(plan->batch > 0);
    *result = (struct tl_import_result){0};
    /* First the sequence: it waits for what an interrupted run left behind. */
    status = tl_submitter_open(&s.submitter, plan->client, plan->batch, why);
    if (status == TL_OK)
        tl_submitter_for_import(s.submitter);
    /* The submitter checks each entry too, but would then leave the file half done. */
    for (size_t i = 0; i < batch->count && status == TL_OK; i++)
        status = tl_rules_admit(plan->client, tl_batch_entry(batch, i), TL_ENTRY_OF_IMPORT, why);
    if (status == TL_OK)
        status = tl_submitter_promises(s.submitter, plan->promises, why);
    if (status == TL_OK && plan->run != NULL && strcmp(plan->run->kind, TL_RUN_IMPORT) == 0)
        tl_entry_notes_open(&notes, plan->run->records, plan->client);
    for (uint32_t i = 0; again && status == TL_OK; i++) {
        const uint64_t before = result->deferred;

        status = pass(&s, result, &notes, why);
        again = result->deferred > before;
        /* A later pass also finds what an earlier one has sent. */
        known = i == 0 ? batch->known : known;
    }
    batch->known = known;
    result->sent -= result->deferred < result->sent ? result->deferred : result->sent;
    if (status == TL_OK)
        status = judge(result, s.submitter, batch, why);
    for (size_t i = 0; i < s.trial.faults.count; i++)
        TL_APPEND(result->faults.item, result->faults.count, result->faults.cap,
                  s.trial.faults.item[i]);
    tl_faults_free(&s.trial.faults);
    if (status == TL_OK && plan->close_days)
        status = days_finish(s.submitter, why);
    if (status == TL_OK && plan->before_people != NULL)
        plan->before_people(plan->host);
    if (status == TL_OK)
        status = people_send(&s, result, why);
    if (status == TL_OK)
        status = tl_entry_notes_keep(&notes, batch, tl_submitter_counts(s.submitter)->height, why);
    tl_entry_notes_free(&notes);
    tl_people_behind_fini(&s.people);
    if (s.submitter != NULL)
        result->submitted = *tl_submitter_counts(s.submitter);
    result->time_ms = tl_clock_mono_ms() - start_ms;
    tl_submitter_close(s.submitter);
    return status;
}

enum tl_status tl_days_close(struct tl_client *client, int32_t until, uint64_t *days,
                             struct tl_why *why)
{
    struct tl_submitter *s = NULL;
    struct tl_import_result result = {0};
    enum tl_status status = tl_submitter_open(&s, client, 512, why);

    if (status == TL_OK)
        status = tl_business_date(client, &result.closed_on, why);
    if (status == TL_OK)
        status = days_until(s, until, &result, why);
    if (status == TL_OK)
        status = tl_submitter_flush(s, why);
    if (status == TL_OK)
        status = tl_faults_find(&result.faults, s, why);
    *days = result.days - (result.faults.count < result.days ? result.faults.count : result.days);
    if (status == TL_OK && result.faults.count > 0)
        status = tl_why_set(why, TL_ERR_REFUSED, "%s", result.faults.item[0].why);
    if (status == TL_OK)
        status = days_finish(s, why);
    tl_faults_free(&result.faults);
    tl_submitter_close(s);
    return status;
}
