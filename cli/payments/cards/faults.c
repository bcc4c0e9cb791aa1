/* Tells staff of faults at the processor or on the way to it, which no debtor can mend. */
#include "private.h"

#include "records/routine.h"

#define AGAIN_S 3600
#define KEPT_S  (INT64_C(7) * 86400)

static const struct {
    const char *job;
    const char *what;
    const char *remedy;
} faults[] = {
    [TL_FAULT_CHARGES] = {"card charges", "an automatic charge could not be made",
                          ("The debtor's card is not at fault, and the portal tries again. Check "
                           "your account at the processor")},
    [TL_FAULT_PAGES] = {"card pages", "a debtor could not reach the payment page",
                        "Check your account at the processor"},
    [TL_FAULT_POLL] = {"card processor", "the portal cannot ask for missed card payments",
                       "Check the network, and the processor's key"},
    [TL_FAULT_EVENTS] = {"card events", "a card payment may be missing",
                         "Compare the processor's payments with ours, and use API version "}};

void tl_card_fault_tell(const struct tl_card_session *k, enum tl_card_fault fault,
                        const char *cause)
{
    struct tl_records *records = &k->ws->records;
    struct tl_routine_job job = {.at_s = k->now_s};
    struct tl_routine_job before;
    struct tl_why ignored = {0};

    tl_routine_job_read(records, faults[fault].job, &before);
    if (cause == NULL && before.state == TL_ROUTINE_OK)
        return;
    if (cause != NULL) {
        job.state = TL_ROUTINE_PERSON;
        TL_SHORTEN(job.text, "%s: %s. %s%s", faults[fault].what, cause, faults[fault].remedy,
                   fault == TL_FAULT_EVENTS ? k->processor->kind->version : "");
    }
    /* An outage comes here every few seconds. */
    if ((strcmp(job.text, before.text) == 0 && k->now_s < before.at_s + AGAIN_S))
        return;
    tl_db_begin(k->db);
    tl_routine_job_write(records, faults[fault].job, &job);
    if (tl_records_commit(k->db, &ignored) != TL_OK)
        tl_db_rollback(k->db);
}

void tl_card_faults_age(const struct tl_card_session *k)
{
    for (enum tl_card_fault fault = TL_FAULT_CHARGES; fault < TL_FAULTS; fault++) {
        struct tl_routine_job job;

        tl_routine_job_read(&k->ws->records, faults[fault].job, &job);
        if (job.state != TL_ROUTINE_OK && job.at_s + KEPT_S < k->now_s)
            tl_card_fault_tell(k, fault, NULL);
    }
}
