/* Works out the day on which the sender will take a message. */
#include "survey.h"

#include "base/today.h"

#include "tl/reg_f.h"

/* No pause of the sender's lasts so many sending days, unless it waits for a person. */
#define DAYS_TRIED 45

int32_t tl_outbox_sending_day(struct tl_pass *p, int32_t day)
{
    const struct tl_policy *policy = p->calendar;
    const struct tl_due anybody = {.leaf = 0};
    const int32_t today = p->day;
    int32_t found;

    for (p->day = day; p->day < day + 366; p->day++) {
        const struct tl_delay wait = tl_timing_hours(p, &anybody, TL_WAY_LETTERS, tl_now_s());

        if ((wait.reason == NULL || wait.retry_s > TL_NEXT_PASS) &&
            (policy == NULL ||
             !tl_holiday_on(policy->holiday, policy->holiday_count, p->day, true)))
            break;
    }
    found = p->day;
    p->day = today;
    return found;
}

static struct tl_foreseen foreseen_before(const struct tl_json *days, int32_t from)
{
    struct tl_foreseen before = {.count = 0};
    int64_t day;

    for (size_t i = 0; i < tl_json_count(days) && before.count < TL_FORESEEN_MAX; i++)
        if (tl_json_number(tl_json_at(days, i), &day) && day < from)
            before.day[before.count++] = (int32_t)day;
    return before;
}

/* Steps that wait for the same day share one message. */
static void foresee(struct tl_json *foreseen, const char *person, int32_t day)
{
    struct tl_json *days = tl_json_keep(tl_json_get(foreseen, person));
    int64_t last = 0;

    if (days == NULL)
        days = tl_json_array();
    if (!tl_json_number(tl_json_at(days, tl_json_count(days) - 1u), &last) || last != day)
        tl_json_add(days, tl_json_int(day));
    tl_json_set(foreseen, person, days);
}

static struct tl_outbox_timing after_pauses(struct tl_pass *p, const struct tl_outgoing_row *row,
                                            const struct tl_journal_row *message, int32_t from,
                                            const struct tl_foreseen *before)
{
    struct tl_outbox_timing timing = {.on = from, .paused = true};
    const int32_t today = p->day;

    p->day = from;
    for (int i = 0; i < DAYS_TRIED && timing.paused; i++) {
        const char *reason = tl_timing_caps_after(p, row, message, before).reason;

        timing.paused = reason != NULL;
        if (reason == NULL) {
            timing.on = p->day;
        } else {
            timing.waits = reason;
            p->day = tl_outbox_sending_day(p, p->day + 1);
        }
    }
    p->day = today;
    return timing;
}

static bool is_skipped(const struct tl_pass *p, const struct tl_due *due)
{
    const struct tl_step_name step = tl_step_of(due);
    struct tl_stored_draft draft;
    const bool skipped =
        tl_drafts_of_step(p->records, &step, &draft) && draft.kind == TL_DRAFT_SKIP;

    tl_json_free(draft.body);
    return skipped;
}

struct tl_outbox_timing tl_outbox_timing_of(struct tl_pass *p, struct tl_outgoing *o,
                                            const struct tl_outgoing_row *row, int32_t from,
                                            struct tl_json *foreseen)
{
    const struct tl_due *due = tl_outgoing_due(o, row->place[0].step);
    const struct tl_work_person *person = &tl_outgoing_to(o, row->place[0].step)->person;
    struct tl_journal_row message = {
        .way = o->request.way, .debtor = due->debtor, .customer = tl_outgoing_customer(o, due)};
    struct tl_outbox_timing timing = {.on = o->day == p->day && tl_step_is_hurried(p, due) ? p->day
                                                                                           : from,
                                      .waits = tl_timing_follow_up(o, row).reason,
                                      .paused = true};
    struct tl_foreseen before;
    char to[TL_ADDRESS_TEXT];

    if (timing.waits != NULL || !tl_message_address(to, person, due, o->request.way))
        return timing;
    message.person = tl_person_alias(p->records, person, to);
    tl_wipe(to, sizeof to);
    before = foreseen_before(tl_json_get(foreseen, message.customer.text), timing.on);
    timing = after_pauses(p, row, &message, timing.on, &before);
    if (timing.waits == NULL && o->day == p->day)
        timing.waits = tl_timing_hours(p, due, o->request.way, tl_now_s()).reason;
    if (foreseen != NULL && !timing.paused && !is_skipped(p, due))
        foresee(foreseen, message.customer.text, timing.on);
    return timing;
}

void tl_outbox_set_day(struct tl_json *row, int32_t day)
{
    tl_json_set_str(row, "on", TL_DATE(day));
}

void tl_outbox_set_timing(struct tl_json *row, const struct tl_outbox_timing *timing)
{
    tl_outbox_set_day(row, timing->on);
    tl_json_set_given(row, "waits", timing->waits);
    if (timing->paused && tl_json_has_str(row, "state", "planned"))
        tl_json_set_str(row, "state", "paused");
}
