#include "own_state.h"

#include "state_words.h"

#include "base/mem.h"
#include "reporting/table.h"

#include "tl/law.h"

#define STEP_MIN 30

/* ---- the validation notice ---- */

static bool is_writing(uint8_t channel)
{
    return channel == TL_CHANNEL_LETTER || channel == TL_CHANNEL_EMAIL;
}

/* Each letter and email since the debt became overdue has had the state's words. */
static bool has_validation(const struct tl_state_question *q)
{
    const int32_t late_after = q->book->closed_on - (int32_t)q->due->days_past_due;
    const struct tl_past_contacts h = tl_contacts_since(q->book, &q->due->case_id, q->due->debtor,
                                                        late_after + TL_OVERDUE_DAYS + 1);
    bool found = false;

    for (size_t i = 0; i < h.count; i++)
        found = found ||
                (is_writing(h.item[i].plan.channel) && h.item[i].plan.person == TL_PERSON_DEBTOR &&
                 h.item[i].outcome == TL_CONTACT_DELIVERED);
    tl_mem_free(h.item);
    return found;
}

static bool deny(struct tl_permission *permission, enum tl_reason_code is)
{
    permission->allowed = false;
    permission->code = (struct tl_reason){.is = is};
    TL_SHORTEN(permission->reason, "%s", tl_reasons[is].sentence);
    return false;
}

/* ---- the limits on contacts ---- */

/* It lacks the case, and the member unless somebody has asked. */
static struct tl_limit_question contact_of(const struct tl_state_question *q)
{
    if (q->asked != NULL)
        return *q->asked;
    return (struct tl_limit_question){.names = q->book->names,
                                      .outlook = q->outlook,
                                      .book = q->book,
                                      .records = q->given != NULL ? q->given->db : NULL,
                                      .plan = tl_permission_plan(q->due, q->when.way),
                                      .on = q->book->closed_on + 1};
}

/* Of the debt's jurisdiction, or of the place that the debtor's address is in.  An address may be a
 * mailbox, so it asks for no license. */
static bool keeps_limits_of(const struct tl_state_question *q, const char *area,
                            struct tl_permission *permission)
{
    struct tl_limit_answer answer = {.rule = TL_LAW_COUNT};

    TL_STORED_CASE_OF (stored, q->book, TL_ID_TEXT(&q->due->case_id)) {
        struct tl_limit_question contact = contact_of(q);
        struct tl_case c = *stored;

        c.jurisdiction = tl_bytes_str(area);
        contact.c = &c;
        contact.member = q->asked != NULL ? q->asked->member : c.holder;
        if (tl_state_limits_contacts(q->outlook, &c))
            answer = tl_state_limit_broken(&contact);
    }
    if (answer.rule == TL_LAW_RF_01) {
        (void)deny(permission, TL_DELAY_PHONE_LIMIT);
        TL_SHORTEN(permission->reason, "%s", answer.found);
    } else if (answer.rule == TL_LAW_ST_01 || answer.rule == TL_LAW_ST_02 ||
               (answer.rule == TL_LAW_US_11 && strcmp(area, q->due->area) == 0)) {
        tl_permission_deny(permission, q->due, answer.rule, TL_BROKEN);
    } else {
        return true;
    }
    return false;
}

/* ---- a joint debtor in another state ---- */

struct own_state_judgment {
    const struct tl_state_question *q;
    struct tl_due due; /* with the debtor's own area */
    struct tl_permission *permission;
    struct tl_case c;
    const struct tl_policy *policy;
    struct tl_facets facets;
    struct tl_act act;
};

/* By the rules on licenses, hours and frequency.  The node has judged all others. */
static bool is_denied_at(struct own_state_judgment *j, int64_t time_s, struct tl_permission *denial)
{
    static const enum tl_law by_state[] = {TL_LAW_US_11, TL_LAW_RF_01, TL_LAW_RF_02, TL_LAW_RF_06,
                                           TL_LAW_PM_02, TL_LAW_ST_01, TL_LAW_ST_02};
    struct tl_judgment judgment;

    j->act.time_s = time_s;
    tl_law_judge(&judgment, j->policy, &j->c, &j->facets, &j->act);
    for (size_t k = 0; k < TL_COUNT(by_state); k++)
        for (uint32_t i = 0; i < judgment.count; i++)
            if (judgment.broken[i].rule == by_state[k]) {
                tl_permission_deny(denial, &j->due, by_state[k], judgment.broken[i].why);
                return true;
            }
    return false;
}

static int64_t time_of(const struct own_state_judgment *j, int32_t minute)
{
    return (int64_t)j->act.on * 86400 + (int64_t)(minute - j->permission->offset_min) * 60;
}

static void narrow_hours(struct own_state_judgment *j)
{
    struct tl_permission *p = j->permission;
    struct tl_permission unused;

    while (p->from_min < p->to_min && is_denied_at(j, time_of(j, p->from_min), &unused))
        p->from_min += STEP_MIN;
    while (p->from_min < p->to_min && is_denied_at(j, time_of(j, p->to_min), &unused))
        p->to_min -= STEP_MIN;
    (void)is_denied_at(j, time_of(j, p->from_min), p);
}

static bool is_extinguished(const struct own_state_judgment *j)
{
    const enum tl_barred barred = tl_law_barred(j->policy, &j->c, &j->facets, j->act.on);

    return (barred == TL_BARRED_YES || barred == TL_BARRED_BY_PAYMENTS) &&
           tl_outlook_extinguishes(j->q->outlook, &j->c, j->act.on);
}

/* The contract's own judge gets the debt as if it were in that state. */
static void judge_there(struct own_state_judgment *j, const struct tl_db_row *row)
{
    const struct tl_state_question *q = j->q;
    struct tl_outlook_case law;
    struct tl_party_name holder;

    if (tl_case_decode(&j->c, tl_row_bytes(row, "record")) != TL_OK)
        return;
    j->c.jurisdiction = tl_bytes_str(j->due.area);
    law = tl_outlook_of(q->outlook, &j->c);
    if (law.policy == NULL || !tl_party_name(q->book->names, j->c.holder, &holder))
        return;
    j->policy = law.policy;
    j->facets = *law.facets;
    j->act.member = j->c.holder;
    j->act.roles = holder.roles;
    tl_contacts_recount(&j->facets, q->book, j->policy, &j->c, &j->act);
    if (is_extinguished(j))
        tl_permission_deny(j->permission, &j->due, TL_LAW_DF_02, TL_BROKEN);
    else if (!q->when.timed && j->permission->zone[0] != '\0')
        narrow_hours(j);
    else
        (void)is_denied_at(j, q->when.timed ? q->when.time_s : time_of(j, 12 * 60), j->permission);
}

static bool allows_joint_debtor(const struct tl_state_question *q, const char *area,
                                struct tl_permission *permission)
{
    const struct tl_limit_question contact = contact_of(q);
    const int32_t day = contact.on;
    struct own_state_judgment *j = tl_mem_new(1, sizeof *j);

    j->q = q;
    j->due = *q->due;
    j->permission = permission;
    j->act = (struct tl_act){.kind = TL_ACT_CONTACT,
                             .on = day,
                             .plan = contact.plan,
                             .planned = true,
                             .licensed = tl_license_in_force(
                                 tl_json_get(tl_json_get(q->states, "licenses"), area), day)};
    TL_COPY(j->due.area, area);
    TL_FIRST_ROW (row, q->book->db, "SELECT record FROM case_now WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&q->due->case_id)))
        judge_there(j, row);
    if (j->policy == NULL)
        tl_permission_deny(permission, &j->due, TL_LAW_US_11, TL_BROKEN_MISSING);
    tl_mem_free(j);
    return permission->allowed;
}

bool tl_own_state_allows(const struct tl_state_question *q, struct tl_permission *permission)
{
    const struct tl_due *due = q->due;
    const uint8_t channel = tl_ways[q->when.way].channel;
    struct tl_state_occasion at = tl_state_occasion_of(due);

    if (!due->consumer || tl_due_answers(due) || tl_due_is_off_ledger(due))
        return true;
    tl_state_occasion_at(&at, due, q->person);
    if (!keeps_limits_of(q, at.area, permission) ||
        (due->debtor == 0 && strcmp(at.area, due->area) != 0 &&
         !keeps_limits_of(q, due->area, permission)))
        return false;
    if (q->asked == NULL && !is_writing(channel) && !due->collector && at.overdue &&
        tl_state_has_rows(q->states, at.area, "overdue") && !has_validation(q))
        return deny(permission, TL_DELAY_WRITE_FIRST);
    return due->debtor == 0 || at.area[0] == '\0' || strcmp(at.area, due->area) == 0 ||
           allows_joint_debtor(q, at.area, permission);
}

bool tl_outgoing_state_allows(struct tl_outgoing *o, const struct tl_due *due,
                              const struct tl_work_person *person, struct tl_permission *permission)
{
    return tl_own_state_allows(&(struct tl_state_question){o->book, o->due.outlook, &o->given,
                                                           tl_json_get(o->wording, "states"), due,
                                                           person, tl_outgoing_when(o), NULL},
                               permission);
}
