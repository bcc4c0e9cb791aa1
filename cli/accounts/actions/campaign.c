/* Picks debts for a manager's campaign, and stops a campaign. */
#include "act.h"
#include "collectible.h"

#include "base/mem.h"
#include "reporting/campaign_rows.h"
#include "result/emit.h"
#include "show/outlook.h"

#include "tl/campaigns.h"
#include "tl/law.h"

#define PICKED "picked"
#define OWN    "c.ended = 0 AND c.owner = (SELECT member FROM progress) AND "

static const char *const history_words[] = {"any", "paid_before", "never_paid"};
const struct tl_names tl_campaign_history_names = {history_words, 3};

static const struct tl_column start_columns[] = {
    TL_COLUMN("outcome", "outcome", TEXT), TL_COLUMN("debts", "debts", NUMBER),
    TL_COLUMN("owed_minor", "owed", MONEY), TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN_END};
const struct tl_shape tl_campaign_start_shape = {
    "campaign.start",
    "Debts for a campaign",
    {{.list = true, .empty = "No debt is charged off.", .columns = start_columns}}};

struct campaign_pick {
    struct tl_action_session a;
    const struct tl_campaign_request *request;
    struct tl_outlook *outlook;
    int64_t min_minor;
    int64_t max_minor;
    int32_t today;
    const char **outcome; /* of each debt; static texts */
};

static void check(struct tl_action_session *a, const struct tl_campaign_request *r)
{
    if (r->percent < 1 || r->percent > 99)
        tl_act_fail(a, TL_ERR_USAGE, "percent", "an offer is for 1 to 99 percent of the balance");
    if (r->offers < 0 || r->offers > TL_CAMPAIGN_OFFERS_MAX)
        tl_act_fail(a, TL_ERR_USAGE, "offers", "a debt gets 1 to %d offers",
                    TL_CAMPAIGN_OFFERS_MAX);
    if (r->max_days != 0 && r->max_days < r->min_days)
        tl_act_fail(a, TL_ERR_USAGE, "max_days", "the most days are fewer than the fewest");
}

static bool is_given(const struct tl_amount *amount)
{
    return amount->text != NULL || amount->minor != 0;
}

static void read_bounds(struct campaign_pick *p)
{
    const struct tl_campaign_request *r = p->request;
    uint16_t usual = p->a.debts > 0 ? p->a.debt[0].c.currency : 0;

    if (p->a.debts == 0 ||
        (!is_given(&r->min_balance) && !is_given(&r->max_balance) && r->currency == NULL))
        return;
    for (size_t i = 0; i < p->a.debts; i++)
        usual = p->a.debt[i].c.currency == usual ? usual : 0;
    if (is_given(&r->min_balance))
        p->min_minor = tl_act_new_amount(&p->a, &r->min_balance, usual);
    if (is_given(&r->max_balance))
        p->max_minor = tl_act_new_amount(&p->a, &r->max_balance, usual);
    if (p->a.currency == 0) /* it only reads the currency */
        (void)tl_act_new_amount(&p->a, &(struct tl_amount){.minor = 1}, usual);
    if (p->max_minor != 0 && p->max_minor < p->min_minor)
        tl_act_fail(&p->a, TL_ERR_USAGE, "max_balance_minor",
                    "the largest balance is below the smallest");
}

static const char *unwanted(const struct campaign_pick *p, const struct tl_case *c)
{
    const struct tl_campaign_request *r = p->request;
    const int64_t days = p->today - (int64_t)c->charged_off_on;
    const int64_t owed = tl_case_owed(c, p->today - 1);

    if (days < r->min_days || (r->max_days != 0 && days > r->max_days))
        return "left out: another age";
    if (owed < p->min_minor || (p->max_minor != 0 && owed > p->max_minor) || owed < 100 ||
        (p->a.currency != 0 && c->currency != p->a.currency))
        return "left out: another balance";
    if (r->history != TL_ANY_HISTORY && (c->paid_minor > 0) != (r->history == TL_PAID_BEFORE))
        return "left out: another history of payments";
    return NULL;
}

static const char *busy(const struct tl_case *c, struct tl_outlook_case law)
{
    if (c->placement != TL_PLACEMENT_NONE)
        return "left out: with an agency or attorney";
    if (c->legal == TL_LEGAL_RELEASED || c->legal == TL_LEGAL_FILED)
        return "left out: a suit is under way";
    if (c->disputes.count > 0)
        return "left out: disputed";
    if (c->deal >= TL_DEAL_SETTLEMENT || c->promise_on != TL_DATE_NONE)
        return "left out: has a plan, settlement or promise";
    if (law.facets->f.reactivation_stopped || c->aside != TL_ASIDE_NONE ||
        (c->stage != TL_STAGE_CHARGED_OFF && c->stage != TL_STAGE_REACTIVATED) ||
        tl_policy_blocked(law.policy, c, TL_CLASS_CONTACT) ||
        tl_policy_blocked(law.policy, c, TL_CLASS_ESCALATE))
        return "left out: on hold";
    return NULL;
}

/* A campaign that was stopped before its first offer has bothered nobody. */
static bool had_recent_campaign(struct campaign_pick *p, const struct tl_act_debt *debt)
{
    return tl_db_number(p->a.book->db,
                        "SELECT 1 FROM campaign m WHERE m.case_id = ? AND m.day > ? AND m.offers >"
                        " 0 AND (m.next_on IS NOT NULL OR EXISTS (SELECT 1 FROM answer t WHERE"
                        " t.case_id = m.case_id AND t.kind = 'settlement_offer' AND t.leaf >"
                        " m.leaf)) LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&debt->c.id), p->today - TL_CAMPAIGN_APART_DAYS),
                        0) != 0;
}

static const char *too_old(struct campaign_pick *p, const struct tl_case *c)
{
    const struct tl_time_bar bar = tl_time_bar_of(p->a.book, p->outlook, c, TL_FACTS_MESSAGE);

    if (tl_time_bar_stops(bar, tl_is_collectors(p->a.book, c), true) &&
        c->debt_class == TL_DEBT_CONSUMER)
        return "left out: nobody has given its time limit to sue";
    if (bar.barred && tl_outlook_extinguishes(p->outlook, c, p->today))
        return "left out: extinguished";
    return bar.barred && !p->request->time_barred ? "left out: time-barred" : NULL;
}

static const char *outcome_of(struct campaign_pick *p, const struct tl_act_debt *debt)
{
    const struct tl_case *c = &debt->c;
    const struct tl_outlook_case law = tl_outlook_of(p->outlook, c);
    const char *reason = unwanted(p, c);

    if (reason != NULL)
        return reason;
    if (law.policy == NULL || !law.policy->waiting)
        return "left out: its policy does not wait for letters";
    if (p->request->percent < tl_law_number(law.policy, c, TL_LAW_PM_05, 0, p->today))
        return "left out: its policy allows no offer this low";
    reason = busy(c, law);
    if (reason == NULL && had_recent_campaign(p, debt))
        reason = "left out: in a campaign of the last 180 days";
    if (reason == NULL)
        reason = too_old(p, c);
    return reason != NULL ? reason : PICKED;
}

static void plan(struct campaign_pick *p, size_t debt)
{
    const struct tl_case *c = &p->a.debt[debt].c;
    char note[48];

    TL_FORMAT(note, TL_CAMPAIGN_NOTE, (int)p->request->percent,
              p->request->offers != 0 ? (int)p->request->offers : TL_CAMPAIGN_OFFERS);
    if (c->stage == TL_STAGE_CHARGED_OFF)
        tl_act_add(&p->a, (struct tl_act_step){.debt = debt, .type = TL_ENTRY_REACTIVATE},
                   &(struct tl_body_answer){tl_bytes_str("campaign")});
    tl_act_add(&p->a, (struct tl_act_step){.debt = debt, .type = TL_ENTRY_RECORD},
               &(struct tl_body_record){tl_bytes_str(TL_CAMPAIGN_START_ACT),
                                        tl_case_owed(c, p->today - 1), tl_bytes_str(note)});
}

static void count(struct tl_json *rows, const char *outcome, const struct tl_case *c, int32_t today)
{
    struct tl_json *row = NULL;

    for (size_t i = 0; i < tl_json_count(rows) && row == NULL; i++)
        if (tl_json_has_str(tl_json_at(rows, i), "outcome", outcome) &&
            tl_json_get_int(tl_json_at(rows, i), "currency") == c->currency)
            row = tl_json_keep(tl_json_at(rows, i));
    if (row == NULL) {
        row = TL_OBJECT(TL_STR("outcome", outcome), TL_INT("currency", c->currency));
        tl_json_add(rows, tl_json_keep(row));
    }
    tl_json_raise(row, "debts", 1);
    tl_json_raise(row, "owed_minor", tl_case_owed(c, today - 1));
    tl_json_free(row);
}

static struct tl_json *rows_of(struct campaign_pick *p)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < p->a.steps; i++)
        if (p->a.step[i].outcome == TL_STEP_DENIED)
            p->outcome[p->a.step[i].debt] = "left out: the ledger denied it";
    for (int picked = 1; picked >= 0; picked--)
        for (size_t i = 0; i < p->a.debts; i++)
            if ((strcmp(p->outcome[i], PICKED) == 0) == (picked != 0))
                count(rows, p->outcome[i], &p->a.debt[i].c, p->today);
    return rows;
}

static void pick(struct campaign_pick *p)
{
    p->today = p->a.book->closed_on + 1;
    p->outcome = tl_mem_new(p->a.debts + 1u, sizeof *p->outcome);
    p->outlook = tl_outlook_with_facts(p->a.ws);
    tl_act_name(&p->a, "campaign", p->request->percent);
    for (size_t i = 0; i < p->a.debts; i++) {
        p->outcome[i] = outcome_of(p, &p->a.debt[i]);
        if (!p->request->dry_run && strcmp(p->outcome[i], PICKED) == 0)
            plan(p, i);
    }
    if (p->a.status == TL_OK)
        p->a.status = tl_outlook_status(p->outlook, p->a.why);
    if (p->a.status == TL_OK)
        p->a.status = tl_casebook_status(p->a.book, p->a.why);
    tl_outlook_free(p->outlook);
}

enum tl_status tl_campaign_start(struct tl_workspace *ws, const struct tl_campaign_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target nobody = {.currency = request->currency};
    struct campaign_pick p = {.request = request};

    tl_act_open(&p.a, ws, &nobody, why);
    check(&p.a, request);
    tl_act_load(&p.a, OWN "c.charged_off <> 0", NULL);
    read_bounds(&p);
    if (p.a.status == TL_OK)
        pick(&p);
    tl_act_send(&p.a);
    if (p.a.status == TL_OK)
        p.a.status =
            tl_emit(sink, &tl_campaign_start_shape, (struct tl_json *[]){rows_of(&p)}, why);
    if (p.a.steps == 0 && !request->dry_run)
        tl_act_fail(&p.a, TL_ERR_REFUSED, NULL, "no debt is picked, so no campaign starts");
    tl_mem_free((void *)p.outcome);
    return tl_act_free(&p.a);
}

/* ---- a stop ---- */

static const struct tl_column stop_columns[] = {TL_COLUMN("campaign", "campaign", TEXT),
                                                TL_COLUMN("debts", "stopped for debts", NUMBER),
                                                TL_COLUMN_END};
const struct tl_shape tl_campaign_stop_shape = {
    "campaign.stop", "A stopped campaign", {{.columns = stop_columns}}};

enum tl_status tl_campaign_stop(struct tl_workspace *ws, const char *name, struct tl_sink *sink,
                                struct tl_why *why)
{
    const struct tl_body_record body = {tl_bytes_str(TL_CAMPAIGN_STOP_ACT), 0, TL_BYTES_NONE};
    const struct tl_target nobody = {.name = NULL};
    struct tl_action_session a;
    struct tl_json *row;

    tl_act_open(&a, ws, &nobody, why);
    tl_act_load(&a,
                OWN "c.case_id IN (SELECT m.case_id FROM campaign m WHERE m.name = ? AND NOT EXISTS"
                    " (SELECT 1 FROM campaign l WHERE l.case_id = m.case_id AND l.leaf > m.leaf AND"
                    " l.author = c.owner))",
                name);
    if (a.status == TL_OK &&
        tl_db_number(a.book->db, "SELECT 1 FROM campaign WHERE name = ? LIMIT 1", TL_VALUES(name),
                     0) == 0)
        tl_act_fail(&a, TL_ERR_NOT_FOUND, "campaign", "there is no campaign '%s'",
                    TL_BRIEF(64, name));
    tl_act_name(&a, "campaign", 0);
    for (size_t i = 0; i < a.debts; i++)
        tl_act_add(&a, (struct tl_act_step){.debt = i, .type = TL_ENTRY_RECORD}, &body);
    tl_act_send(&a);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    row = TL_OBJECT(TL_STR("campaign", name), TL_INT("debts", (int64_t)a.debts));
    a.status = tl_emit(sink, &tl_campaign_stop_shape, &row, why);
    return tl_act_free(&a);
}
