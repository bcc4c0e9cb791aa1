#include "own_state.h"

#include "state_words.h"

#include "base/mem.h"

#include "tl/law.h"

/* 940 CMR 7.04(1)(f) for creditors, and 209 CMR 18.16(1)(d) for collectors. */
#define COUNTS_TEXTS "US-MA"
#define PHONED_MOST  2
#define PHONED_DAYS  7

#define STEP_MIN 30

/* ---- what the debtor was sent ---- */

struct history {
    struct tl_act *item;
    size_t count;
    size_t cap;
    uint8_t debtor;
};

static void read_name(const struct tl_json *body, const char *key, const struct tl_names *names,
                      uint8_t *out)
{
    uint8_t found;

    if (tl_name_find(names, tl_bytes_str(tl_json_get_str(body, key)), &found))
        *out = found;
}

/* date, body.  What names no channel was mailed. */
static void take_contact(struct history *h, const struct tl_db_row *row)
{
    struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
    struct tl_act act = {.kind = TL_ACT_CONTACT,
                         .done = true,
                         .outcome = TL_CONTACT_DELIVERED,
                         .plan = {.channel = TL_CHANNEL_LETTER, .debtor = h->debtor}};

    read_name(body, "channel", &tl_channel_names, &act.plan.channel);
    read_name(body, "person", &tl_person_names, &act.plan.person);
    read_name(body, "place", &tl_place_kind_names, &act.plan.place);
    read_name(body, "outcome", &tl_contact_outcome_names, &act.outcome);
    if (tl_json_get_int(body, "debtor") == h->debtor && act.plan.person == TL_PERSON_DEBTOR &&
        (tl_json_get_int(body, "marks") & (TL_MARK_REPLY | TL_MARK_CONFIRMS)) == 0 &&
        tl_date_parse(tl_row_bytes(row, "date"), &act.on))
        TL_APPEND(h->item, h->count, h->cap, act);
    tl_json_free(body);
}

/* The contacts from that day on, without replies.  The caller frees `item`. */
static struct history history_since(const struct tl_state_question *q, int32_t day)
{
    struct history h = {.debtor = q->due->debtor};

    TL_FEW_ROWS (
        row, q->book->db,
        "SELECT date, body FROM leaf WHERE case_id = ? AND void = 0 AND date >= ? AND (type IN"
        " ('CONTACT_ATTEMPT', 'DEMAND_LETTER', 'LEGAL_NOTICE', 'VALIDATION_NOTICE') OR (type ="
        " 'NOTICE' AND body NOT LIKE '%undeliverable%')) ORDER BY leaf",
        TL_VALUES(TL_ID_TEXT(&q->due->case_id), TL_DATE(day)))
        take_contact(&h, row);
    return h;
}

/* ---- Massachusetts ---- */

static bool is_phone(uint8_t channel)
{
    return channel == TL_CHANNEL_CALL || channel == TL_CHANNEL_VOICE || channel == TL_CHANNEL_SMS;
}

static bool is_writing(uint8_t channel)
{
    return channel == TL_CHANNEL_LETTER || channel == TL_CHANNEL_EMAIL;
}

static int64_t awaited_since(const struct tl_state_question *q, int32_t day)
{
    if (q->given == NULL)
        return 0;
    return tl_db_number(
        q->given->db,
        "SELECT count(*) FROM given_mark JOIN given USING (reference, leaf) WHERE case_id = ? AND"
        " given_on >= ? AND way IN ('texts', 'voice') AND written <> 0 AND result IS NULL",
        TL_VALUES(tl_cell_blob(tl_bytes(q->due->case_id.b, TL_ID_BYTES)), TL_DATE(day)), 0);
}

/* A call counts if a message could have been left: Armata v. Target, 480 Mass. 14. */
static bool is_at_phone_limit(const struct tl_state_question *q)
{
    const int32_t since = q->book->closed_on + 1 - (PHONED_DAYS - 1);
    const struct history h = history_since(q, since);
    int64_t count = awaited_since(q, since);

    for (size_t i = 0; i < h.count; i++)
        count += is_phone(h.item[i].plan.channel) &&
                 tl_call_counts(TL_PERSON_DEBTOR, h.item[i].outcome, 0);
    tl_mem_free(h.item);
    return count >= PHONED_MOST;
}

/* Each letter and email since the debt became overdue has had the state's words. */
static bool has_validation(const struct tl_state_question *q)
{
    const int32_t late_after = q->book->closed_on - (int32_t)q->due->days_past_due;
    const struct history h = history_since(q, late_after + TL_OVERDUE_DAYS + 1);
    bool found = false;

    for (size_t i = 0; i < h.count; i++)
        found = found ||
                (is_writing(h.item[i].plan.channel) && h.item[i].outcome == TL_CONTACT_DELIVERED);
    tl_mem_free(h.item);
    return found;
}

static bool deny(struct tl_permission *permission, enum tl_reason_code is)
{
    permission->allowed = false;
    permission->code = (struct tl_reason){.is = is};
    TL_COPY(permission->reason, tl_reasons[is].sentence);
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

/* Rules before 17 count contacts only where the debt's jurisdiction has a limit. */
static void count_contacts(struct own_state_judgment *j)
{
    const struct history h = history_since(j->q, j->act.on - (int32_t)TL_CAP_DAYS_MAX);

    j->facets.debtor[j->due.debtor].d.contacts.count = 0;
    for (size_t i = 0; i < h.count; i++) {
        h.item[i].member = j->act.member;
        (void)tl_contact_count(&j->facets, j->policy, &j->c, &h.item[i]);
    }
    tl_mem_free(h.item);
}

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
    count_contacts(j);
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
    const int32_t day = q->book->closed_on + 1;
    struct own_state_judgment *j = tl_mem_new(1, sizeof *j);

    j->q = q;
    j->due = *q->due;
    j->permission = permission;
    j->act = (struct tl_act){.kind = TL_ACT_CONTACT,
                             .on = day,
                             .plan = tl_permission_plan(q->due, q->when.way),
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
    if (is_phone(channel) && strcmp(at.area, COUNTS_TEXTS) == 0 && is_at_phone_limit(q))
        return deny(permission, TL_DELAY_PHONE_LIMIT);
    if (!is_writing(channel) && !due->collector && at.overdue &&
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
                                                           person, tl_outgoing_when(o)},
                               permission);
}
