/* Gives a reminder the hour, channel and wording of its customer's arm. */
#include "trial.h"

#include "response.h"

#include "records/experiments.h"

void tl_trial_load(struct tl_pass *p)
{
    p->trial = tl_experiment_in_force(p->records);
}

static bool is_ordinary(const struct tl_pass *p, const struct tl_due *due)
{
    return p->own == NULL && tl_queue_is_reminder(due->kind) && due->news == TL_PLAN_NO_NEWS &&
           due->writing == TL_WRITING_NONE && !due->debit && due->automatic_minor == 0;
}

static bool tries(const struct tl_pass *p, enum tl_varies varies, const struct tl_id *case_id)
{
    return p->trial != NULL && p->trial->varies == varies &&
           tl_experiment_tries(p->records, p->trial, case_id);
}

uint32_t tl_trial_minute(const struct tl_pass *p, const struct tl_due *due)
{
    if (!is_ordinary(p, due))
        return 0;
    return tries(p, TL_VARIES_HOUR, &due->case_id)
               ? 60u * (uint32_t)strtoul(p->trial->asked, NULL, 10)
               : p->rules->reminder_min;
}

static bool tries_response(const struct tl_pass *p)
{
    return p->trial != NULL && strcmp(p->trial->asked, TL_RESPONSE_WORD) == 0;
}

bool tl_trial_follows_response(const struct tl_pass *p, const struct tl_id *case_id)
{
    return p->rules->follows_response ||
           (tries_response(p) && tries(p, TL_VARIES_CHANNEL, case_id));
}

enum tl_way tl_trial_first_way(const struct tl_pass *p, uint8_t kind, const struct tl_id *case_id)
{
    enum tl_way way = (enum tl_way)TL_ALL_WAYS;

    if (!tl_queue_is_reminder(kind))
        return way;
    if (p->rules->social && kind == TL_DUE_PREDUE_REMINDER)
        return TL_WAY_SOCIAL;
    if (tl_trial_follows_response(p, case_id))
        way = tl_response_of_debt(p->records, case_id).way;
    else if (tries(p, TL_VARIES_CHANNEL, case_id))
        way = tl_way_named(p->trial->asked);
    return way != TL_WAY_SOCIAL ? way : (enum tl_way)TL_ALL_WAYS;
}

void tl_trial_dress(const struct tl_pass *p, struct tl_casebook *book, const struct tl_due *due,
                    struct tl_json *facts)
{
    if (!is_ordinary(p, due))
        return;
    if (due->kind == TL_DUE_REMINDER && tl_trial_follows_response(p, &due->case_id))
        tl_response_dress(p, book, due, facts);
    if (tries(p, TL_VARIES_WORDING, &due->case_id))
        tl_json_set(facts, "trial",
                    TL_OBJECT(TL_STR("file", p->trial->subject), TL_STR("text", p->trial->text)));
}
