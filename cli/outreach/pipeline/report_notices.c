/* Turns the notices of a negative credit report into letters (15 USC 1681s-2(a)(7)). */
#include "private.h"
#include "supposed.h"

#include "base/mem.h"
#include "cases/growth.h"
#include "records/labels.h"
#include "records/routine.h"
#include "reporting/table.h"

#include "tl/deadlines.h"
#include "tl/law.h"

/* "negative_notice": it has been reported.  "report_notice": it may be.  The first is the
 * owner's duty, also while an agency has the debt. */
#define WAITING                                                                                    \
    "SELECT d.kind, d.leaf, c.record FROM deadline d JOIN case_now c ON c.case_id = d.case_id"     \
    " CROSS JOIN progress p WHERE d.kind IN ('negative_notice', ?) AND d.member = p.member AND"    \
    " (c.holder = p.member OR d.kind = 'negative_notice') AND c.party <> 0"

struct notice_waits {
    struct tl_id case_id;
    uint64_t leaf;
    bool reported;
};

struct notice_search {
    struct tl_casebook *book;
    struct tl_outlook *outlook;
    struct notice_waits *item;
    size_t count;
    size_t cap;
};

/* 12 CFR 1026.13(d)(2) forbids the threat of a report.  A debt of unknown kind may be a card. */
static bool is_disputed_card(const struct tl_case *c)
{
    const uint8_t kind = tl_debt_facts_of(c).kind;

    return c->disputes.count > 0 && (kind == TL_DEBT_KIND_CARD || kind == TL_DEBT_KIND_UNKNOWN);
}

/* Asks the law about a report on that day.  False: the policy or the holder is not known. */
static bool judge_report(struct tl_judgment *out, const struct notice_search *f,
                         const struct tl_case *c, int32_t on, bool planned)
{
    const struct tl_outlook_case law = tl_outlook_of(f->outlook, c);
    struct tl_party_name holder;

    if (law.policy == NULL || !tl_party_name(f->book->names, c->holder, &holder))
        return false;
    tl_law_judge(out, law.policy, c, law.facets,
                 &(struct tl_act){.kind = TL_ACT_FURNISH,
                                  .member = c->holder,
                                  .roles = holder.roles,
                                  .on = on,
                                  .plan = {.act = TL_ACT_FURNISH},
                                  .planned = planned,
                                  .licensed = true});
    return true;
}

/* To announce a report that the law bars is a false threat (15 USC 1692e(5)).  A collector's wait
 * after its first letter also keeps this one from overshadowing that. */
static bool may_be_reported(const struct notice_search *f, const struct tl_case *on_ledger)
{
    static const enum tl_law bars[] = {TL_LAW_RF_20, TL_LAW_FC_06, TL_LAW_FC_10, TL_LAW_FC_14,
                                       TL_LAW_FC_15, TL_LAW_FC_17, TL_LAW_DF_02};
    const struct tl_debt_facts facts =
        tl_outlook_facts(f->outlook, on_ledger, f->book->closed_on + 1);
    const struct tl_case known = tl_case_with_facts(on_ledger, &facts);
    struct tl_judgment judgment;

    if (is_disputed_card(&known) ||
        !judge_report(&judgment, f, &known, f->book->closed_on + 1, true))
        return false;
    for (size_t i = 0; i < judgment.count && i < TL_JUDGMENT_MAX; i++)
        for (size_t k = 0; k < TL_COUNT(bars); k++)
            if (judgment.broken[i].rule == bars[k] && judgment.broken[i].why == TL_BROKEN)
                return false;
    return true;
}

/* ---- debts that become eligible before a supposed day ---- */

/* Whether the ledger tries the rule by that day: by its timer, or again after the law held it back.
 * Either try waits for the books, and a timer that had to wait for its stage counts from that. */
static bool is_tried(const struct tl_outlook_case *law, uint32_t index, const struct tl_case *c,
                     int32_t day)
{
    const struct tl_rule *rule = &law->policy->rule[index];
    const int32_t timer_on = tl_rule_due(law->policy, index, c);

    if (timer_on != TL_DATE_NONE)
        return timer_on <= day && tl_books_reach(law->policy, c, tl_later(timer_on, c->stage_on));
    for (uint32_t i = 0; i < law->facets->f.held.count; i++) {
        const struct tl_held_back *held = &law->facets->held[i];

        if (held->rule == index && held->why != TL_HELD_BY_HOLD && held->next_on <= day)
            return (rule->from_stages & tl_stage_bit((enum tl_stage)c->stage)) != 0 &&
                   !tl_policy_blocked(law->policy, c, (enum tl_class)rule->action_class) &&
                   tl_books_reach(law->policy, c, day);
    }
    return false;
}

/* The contract's forecast of steps leaves this decision out, because it depends on the law. */
static bool becomes_eligible(const struct notice_search *f, struct tl_case c)
{
    const int32_t eve = f->book->closed_on;
    struct tl_outlook_case law;
    struct tl_judgment judgment;
    bool tried = false;

    if (c.reporting != TL_REPORTING_NONE)
        return false;
    (void)tl_supposed_case(f->book, &c);
    law = tl_outlook_of(f->outlook, &c);
    if (law.policy == NULL || tl_case_commenced_on(&c) == TL_DATE_NONE ||
        (law.facets->used && law.facets->f.negative_notice_on != TL_DATE_NONE))
        return false;
    for (uint32_t i = 0; i < law.policy->rule_count && !tried; i++) {
        const struct tl_rule *rule = &law.policy->rule[i];

        tried = rule->action == TL_ACTION_FURNISH_ELIGIBLE && is_tried(&law, i, &c, eve) &&
                tl_guard_will_hold(rule, &c, eve);
    }
    return tried && judge_report(&judgment, f, &c, eve, false) && judgment.allowed;
}

#define CONSUMERS                                                                                  \
    "SELECT c.record, c.case_id FROM case_now c CROSS JOIN progress p WHERE c.party <> 0 AND"      \
    " c.ended = 0 AND c.holder = p.member AND c.debt_class = 'consumer' AND c.case_id "
#define WITH_RULES_TO_TRY                                                                          \
    "IN (SELECT case_id FROM timer WHERE due_day <= ? UNION SELECT case_id FROM books_wait WHERE"  \
    " next_on <= ? UNION SELECT case_id FROM held_back WHERE waits <> 0) ORDER BY c.case_id"

static void find_coming(struct notice_search *f, const struct tl_id *only)
{
    const struct tl_cell key =
        only != NULL ? tl_cell_text(TL_ID_TEXT(only)) : tl_cell_int(f->book->closed_on);

    TL_EACH_ROW (row, f->book->db, only != NULL ? CONSUMERS "= ?" : CONSUMERS WITH_RULES_TO_TRY,
                 (const struct tl_cell[]){key, key}, only != NULL ? 1 : 2) {
        struct tl_case c;

        if (tl_book_case_read(f->book, row, "record", &c) && becomes_eligible(f, c) &&
            may_be_reported(f, &c))
            TL_APPEND(f->item, f->count, f->cap, (struct notice_waits){c.id, c.opened_leaf, false});
    }
}

/* ---- the letters ---- */

static void add(struct tl_outgoing *o, const struct notice_waits *one)
{
    struct tl_due *due =
        (one->reported ? tl_due_add_as_owner : tl_due_add_case)(&o->due, o->book, &one->case_id);
    struct tl_hasher hasher;

    if (due == NULL)
        return;
    due->leaf = one->leaf;
    due->kind = TL_DUE_NOTICE;
    due->step_on = o->book->closed_on + 1;
    due->asked_minor = due->sums.owed_minor;
    due->negative = true;
    due->reported = one->reported;
    tl_hasher_domain(&hasher, "negative notice");
    tl_hasher_done(&hasher, &due->step);
}

enum tl_status tl_outgoing_report_notices(struct tl_outgoing *o, const struct tl_id *only,
                                          struct tl_why *why)
{
    struct tl_outlook *own = o->due.outlook == NULL ? tl_outlook_with_facts(o->ws) : NULL;
    struct notice_search f = {.book = o->book, .outlook = own != NULL ? own : o->due.outlook};
    char hex[TL_ID_TEXT_BYTES];
    struct tl_routine_job first;
    struct tl_cell cells[2];
    enum tl_status status;

    tl_routine_job_read(o->records, TL_ROUTINE_REPORT_NOTICES, &first);
    cells[0] = tl_cell_text(first.period != 0 ? "report_notice" : "");
    if (only != NULL)
        cells[1] = tl_cell_case(hex, only);
    TL_EACH_ROW (row, o->book->db,
                 only != NULL ? WAITING " AND d.case_id = ?" : WAITING " ORDER BY d.leaf", cells,
                 only != NULL ? 2 : 1) {
        const bool reported = tl_bytes_eq(row->cell[0].bytes, tl_bytes_str("negative_notice"));
        struct tl_case c;

        if (tl_case_decode(&c, row->cell[2].bytes) != TL_OK ||
            !(reported || may_be_reported(&f, &c)))
            continue;
        TL_APPEND(f.item, f.count, f.cap,
                  (struct notice_waits){c.id, (uint64_t)row->cell[1].number, reported});
    }
    if (first.period != 0 && tl_supposed_is_ahead(o->book))
        find_coming(&f, only);
    for (size_t i = 0; i < f.count; i++)
        add(o, &f.item[i]);
    status = tl_outlook_status(f.outlook, why);
    tl_outlook_free(own);
    tl_mem_free(f.item);
    return status == TL_OK ? tl_db_status(o->book->db, why) : status;
}
