/* The job that keeps a CRM in step.  Its failure holds nothing else. */
#include "private.h"

#include "base/today.h"
#include "provider/provider.h"

#include "tl/crm.h"

#define EVERY_S    3600
#define WRITES_MAX 500 /* in a round, so that a first run does not keep messages waiting */

static enum tl_status write_account(void *crm, const struct tl_json *fields, struct tl_why *why)
{
    return tl_provider_crm_update(crm, fields, why);
}

static void tell(const struct tl_round *round, const struct tl_crm_accounts *some, const char *what)
{
    char text[TL_ROUTINE_TEXT] = "";
    char key[48];

    if (some->count == 0)
        return;
    tl_run_append(text, "CRM accounts %s: %" PRId64 ", such as %s", what, some->count, some->first);
    TL_FORMAT(key, "crm %s %.20s", TL_DATE(round->today), what);
    tl_routine_event_add(
        round->records,
        &(struct tl_routine_event){key, TL_JOB_CRM, tl_now_s(), TL_ROUTINE_WENT_OUT, text, NULL});
}

/* Prospects have no customer here for good, so they are told only beside a change. */
static void conclude(const struct tl_round *round, const struct tl_crm_round *crm, int64_t period)
{
    if (crm->written > 0)
        tell(round, &crm->unknown, "without a customer here");
    tell(round, &crm->ambiguous, "left out for a shared number or several currencies");
    tell(round, &crm->invalid, "with an invalid email address or phone number");
    if (crm->rejected.count > 0)
        tl_round_fail(round, TL_JOB_CRM, NULL,
                      "the CRM refused the figures of %" PRId64
                      " of its accounts, such as %s; check "
                      "that its fields exist, and that no rule of the CRM blocks that account",
                      crm->rejected.count, crm->rejected.first);
    else
        tl_round_done(round, TL_JOB_CRM, crm->more ? 0 : period);
}

void tl_job_crm(const struct tl_round *round)
{
    const struct tl_send_settings *settings = round->settings;
    const int64_t period = tl_now_s() / EVERY_S;
    struct tl_crm_round crm = {.pages = round->pages,
                               .consumers = settings->crm_consumers,
                               .write = write_account,
                               .host = settings->crm,
                               .writes_max = WRITES_MAX};
    struct tl_json *accounts;
    struct tl_routine_job job;
    struct tl_why why = {0};

    tl_routine_job_read(round->records, TL_JOB_CRM, &job);
    if (settings->crm == NULL || !settings->live) {
        if (job.at_s != 0)
            tl_round_drop(round, TL_JOB_CRM);
        return;
    }
    if ((job.period == period && !round->once) || tl_job_rests(round, &job) ||
        tl_round_is_held(round, TL_GATE_WRITE))
        return;
    crm.accounts = accounts = tl_json_array();
    if (tl_provider_crm_accounts(settings->crm, accounts, &why) == TL_OK &&
        tl_crm_follow(round->ws, &crm, &why) == TL_OK) {
        conclude(round, &crm, period);
    } else {
        tl_db_reset(round->records->db);
        tl_round_fail(round, TL_JOB_CRM, NULL, "cannot update the CRM: %s", why.text);
    }
    tl_json_free(accounts);
}
