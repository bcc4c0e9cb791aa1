/* Finds the debts whose band has changed, and records the new ones. */
#include "risk_bands.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/catalog.h"
#include "client/submit.h"
#include "inside.h"
#include "reporting/policies.h"
#include "reporting/table.h"

#define BATCH 256u
/* Chances in thousandths.  A band is harder to get than to keep, so that it does not flap. */
#define LOW_GET   150u
#define LOW_KEEP  250u
#define HIGH_GET  500u
#define HIGH_KEEP 400u
#define CERTAIN   1000u /* as for a debt that is late already */
#define LATE_DAYS 7     /* past them, paying late is no longer a chance */
#define PAID_MIN  3     /* with fewer, the chance is everybody's and not the customer's own */

enum tl_risk tl_risk_band_next(enum tl_risk now, const struct tl_prediction *prediction,
                               const struct tl_pay_habit *habit, int32_t days_late)
{
    const bool late = days_late > LATE_DAYS;
    const uint32_t chance = late ? prediction->unpaid_permille : prediction->risk_permille;

    if (!late && habit->paid < PAID_MIN)
        return TL_RISK_MEDIUM;
    if (chance >= (now == TL_RISK_HIGH ? HIGH_KEEP : HIGH_GET) || (late && now == TL_RISK_HIGH))
        return TL_RISK_HIGH;
    /* A median is slow to show worse habits, and knows nothing of the other open debts. */
    if (late || habit->worse_on != TL_DATE_NONE || habit->risk_permille == CERTAIN)
        return TL_RISK_MEDIUM;
    return chance <= (now == TL_RISK_LOW ? LOW_KEEP : LOW_GET) ? TL_RISK_LOW : TL_RISK_MEDIUM;
}

/* ---- where a band matters ---- */

static bool names_risk(const uint8_t *terms, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (terms[i] == TL_FEATURE_RISK)
            return true;
    return false;
}

/* A condition with other terms may come to differ on a later day. */
static bool tells_apart(const struct tl_rule *rule, const struct tl_case *c,
                        const struct tl_case *rated, int32_t today)
{
    for (const struct tl_clause *at = rule->guard; at < rule->guard + rule->guard_count; at++) {
        if ((names_risk(at->left, at->left_count) || names_risk(at->right, at->right_count)) &&
            (at->left_count + at->right_count > 1 ||
             tl_clause_holds(at, c, today) != tl_clause_holds(at, rated, today)))
            return true;
    }
    return false;
}

static bool is_behind(const struct tl_policy *policy, uint32_t index, const struct tl_case *c)
{
    const struct tl_rule *rule = &policy->rule[index];
    const uint8_t stage = c->stage == TL_STAGE_RESOLUTION ? c->resume_stage : c->stage;
    struct tl_list uses = c->rules;
    struct tl_rule_use use;
    int64_t anchor;

    /* Stages after the placement can lead back to earlier ones, but not before INTERNAL. */
    if (rule->from_stages <
        tl_stage_bit(stage < TL_STAGE_INTERNAL ? (enum tl_stage)stage : TL_STAGE_INTERNAL))
        return true;
    while (tl_list_next(&uses, &tl_rule_use_record, &use)) {
        if (use.rule != index)
            continue;
        return (rule->times != 0 && use.fires >= rule->times) ||
               (rule->trigger == TL_TRIGGER_TIMER && rule->every_days == 0 && use.reviews != 0 &&
                tl_case_feature(c, (enum tl_feature)rule->anchor, 0, &anchor) &&
                anchor == use.anchor);
    }
    return false;
}

/* Whether a rule that has yet to act would judge the case otherwise with that band. */
static bool tl_risk_band_matters(const struct tl_policy *policy, const struct tl_case *c,
                                 enum tl_risk band, int32_t today)
{
    struct tl_case rated = *c;

    rated.risk = (uint8_t)band;
    for (uint32_t i = 0; i < policy->rule_count && band != c->risk; i++)
        if (tells_apart(&policy->rule[i], c, &rated, today) && !is_behind(policy, i, c))
            return true;
    return false;
}

/* ---- the plan ---- */

struct rating {
    struct tl_id case_id;
    struct tl_body_risk_band body;
};

struct plan {
    struct tl_records *records;
    struct tl_casebook *book;
    struct rating *at;
    size_t count;
    size_t cap;
    size_t most;
    bool more;
};

/* Most debts are past their targeted rules, and cost no lookup. */
static bool any_matters(const struct tl_policy *policy, const struct tl_case *c, int32_t today)
{
    for (int band = TL_RISK_LOW; band <= TL_RISK_HIGH; band++)
        if (tl_risk_band_matters(policy, c, (enum tl_risk)band, today))
            return true;
    return false;
}

static void plan_case(struct plan *p, const struct tl_policy *policy, const struct tl_case *c)
{
    const int32_t today = p->book->closed_on + 1;
    struct tl_prediction prediction;
    struct tl_pay_habit habit;
    enum tl_risk band;

    if (!tl_policy_reads(policy, TL_FEATURE_RISK) || !any_matters(policy, c, today) ||
        !tl_prediction_of(p->records, &c->id, &prediction))
        return;
    if (!tl_pay_habit_of(p->records, &prediction.customer, &habit))
        habit.paid = 0;
    band = tl_risk_band_next((enum tl_risk)c->risk, &prediction, &habit,
                             c->due_on == TL_DATE_NONE ? 0 : prediction.made_on - c->due_on);
    if (!tl_risk_band_matters(policy, c, band, today))
        return;
    p->more = p->count == p->most;
    if (p->more)
        return;
    TL_APPEND(p->at, p->count, p->cap, (struct rating){c->id, {(uint8_t)band, prediction.model}});
}

static enum tl_status plan_make(struct tl_workspace *ws, struct plan *p, struct tl_why *why)
{
    enum tl_status status = tl_workspace_databases(ws, &p->records, &p->book, why);
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (
        row, p->book->db,
        "SELECT c.case_id, c.record FROM case_now c CROSS JOIN progress p WHERE c.party <> 0"
        " AND c.ended = 0 AND c.holder = p.member AND c.owed_minor > 0",
        NULL, 0) {
        const struct tl_policy *policy;
        struct tl_case c;

        if (!tl_book_case_read(p->book, row, "record", &c))
            break;
        policy = tl_book_policy_fetch(p->book, &c.policy);
        if (policy != NULL)
            plan_case(p, policy, &c);
        if (p->more)
            break;
    }
    return tl_databases_status(p->book, p->records->db, why);
}

/* ---- the entries ---- */

static enum tl_status rating_add(struct tl_submitter *submitter, const struct rating *rating,
                                 struct tl_why *why)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_RISK_BAND, .case_id = rating->case_id, .value_date = tl_today()};
    uint8_t memory[128];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);

    if (!tl_entry_encode(&bytes, &entry, &rating->body))
        return tl_why_set(why, TL_ERR_RANGE, "the band cannot be written");
    return tl_submitter_add(submitter, tl_buf_bytes(&bytes), why);
}

static enum tl_status plan_send(struct tl_workspace *ws, struct plan *p, struct tl_why *why)
{
    struct tl_submitter *submitter = NULL;
    enum tl_status status = tl_submitter_open(&submitter, ws->client, BATCH, why);

    for (size_t i = 0; i < p->count && status == TL_OK; i++)
        status = rating_add(submitter, &p->at[i], why);
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, why);
    if (status == TL_OK && tl_submitter_counts(submitter)->deferred > 0)
        p->more = true;
    tl_submitter_close(submitter);
    return status;
}

/* So that a member whose policies read no band does not read all its debts each day. */
static enum tl_status is_read(struct tl_workspace *ws, bool *read, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_catalog catalog;
    const enum tl_status status = tl_catalog_read(&catalog, ws->client, ws->key.member, why);

    for (size_t i = 0; status == TL_OK && i < catalog.count && !*read; i++)
        *read = tl_policy_decode(policy, catalog.at[i].bytes) == TL_OK &&
                tl_policy_reads(policy, TL_FEATURE_RISK);
    tl_catalog_free(&catalog);
    tl_mem_free(policy);
    return status;
}

enum tl_status tl_risk_bands_record(struct tl_workspace *ws, size_t most, bool *more,
                                    struct tl_why *why)
{
    struct plan p = {.most = most};
    enum tl_status status = tl_workspace_connect(ws, why);
    bool read = false;

    if (status == TL_OK)
        status = is_read(ws, &read, why);
    if (status == TL_OK && read)
        status = plan_make(ws, &p, why);
    if (status == TL_OK && p.count > 0)
        status = plan_send(ws, &p, why);
    tl_mem_free(p.at);
    if (status == TL_OK)
        *more = p.more;
    return tl_why_wrap(why, status, "cannot record the risk bands");
}
