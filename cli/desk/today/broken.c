/* Finds the broken agreements that wait for a person. */
#include "broken.h"

#include "survey.h"

#include "base/mem.h"
#include "records/labels.h"
#include "reporting/upgrade_finding.h"
#include "workspace/agreement.h"

/* An upgrade must not bring back every plan that ever broke. */
#define DAYS_BEFORE_UPGRADE 30

static int64_t leaf_of_break(struct tl_casebook *book, const struct tl_case *c)
{
    return tl_db_number(book->db,
                        "SELECT leaf FROM leaf WHERE case_id = ? AND type = 'PLAN_BROKEN' ORDER BY"
                        " leaf DESC LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&c->id)), (int64_t)c->deal_leaf);
}

static bool is_answered(struct tl_casebook *book, const struct tl_id *id, int64_t leaf)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    return tl_db_number(
               book->db,
               "SELECT 1 FROM leaf WHERE case_id = ? AND leaf > ? AND void = 0 AND type IN"
               " ('PROMISE_TO_PAY', 'PLAN_ACCEPT', 'PLAN_CHOSEN', 'PLAN_CUSTOM',"
               " 'SETTLEMENT_ACCEPT', 'SETTLEMENT_CHOSEN', 'HOLD_SET', 'DISPUTE_OPENED')"
               " UNION ALL SELECT 1 FROM contact WHERE case_id = ? AND leaf > ? AND channel"
               " = 'call' LIMIT 1",
               TL_VALUES(cell, leaf, cell, leaf), 0) != 0;
}

/* A new offer clears `broken_deal`, although nobody has agreed to it.  The table keeps the break.
 */
static bool is_broken(struct tl_casebook *book, const struct tl_case *c)
{
    return !tl_case_ended(c) && c->deal != TL_DEAL_PLAN && c->deal != TL_DEAL_SETTLEMENT &&
           tl_db_number(
               book->db,
               "SELECT 1 FROM promise p CROSS JOIN case_now c CROSS JOIN progress g WHERE"
               " p.case_id = ? AND p.kind = 'plan' AND p.latest <> 0 AND p.outcome ="
               " 'broken' AND c.case_id = p.case_id AND c.holder = g.member AND NOT EXISTS"
               " (SELECT 1 FROM upgrade_finding u WHERE u.kind = '" TL_UPGRADE_DAY "' AND"
               " u.day > ?)",
               TL_VALUES(TL_ID_TEXT(&c->id), (int64_t)c->broken_deal_on + DAYS_BEFORE_UPGRADE),
               0) != 0;
}

static void add_share(struct tl_json *row, struct tl_casebook *book, const struct tl_case *c,
                      struct tl_shared_agreement *open)
{
    if (open->count == 0) {
        TL_SET(row, TL_STR("case", TL_ID_TEXT(&c->id)), TL_INT("currency", c->currency));
        tl_casebook_own(book, row);
    }
    for (uint8_t hold = 0; hold < TL_HOLDS; hold++)
        if ((c->holds >> hold & 1u) != 0)
            tl_json_set_str(row, "blocked", tl_name_of(&tl_hold_names, hold));
    tl_json_raise(row, "owed_minor", tl_case_owed(c, book->closed_on));
    TL_APPEND(open->share, open->count, open->cap, ((struct tl_agreement_share){.case_id = c->id}));
}

static struct tl_json *plan_row(struct tl_casebook *book, const struct tl_case *broken)
{
    const struct tl_plan_debts plan = tl_plan_debts_of(book, broken);
    const int64_t leaf = leaf_of_break(book, broken);
    struct tl_shared_agreement open = {.share = NULL};
    struct tl_json *cases = tl_json_array();
    struct tl_json *row = TL_OBJECT(
        TL_STR("kind", TL_BROKEN_PROMISE), TL_STR("rule", "work.broken_plan"), TL_INT("leaf", leaf),
        TL_STR("due_on", TL_DATE(broken->broken_deal_on)), TL_TREE("plan_cases", cases));
    bool answered = false;

    for (size_t i = 0; i < plan.count && !answered; i++) {
        answered = is_answered(book, &plan.id[i], leaf);
        TL_CASE_OF (c, book, TL_ID_TEXT(&plan.id[i]))
            if (!tl_case_ended(c))
                add_share(row, book, c, &open);
    }
    for (size_t i = 0; i < open.count; i++)
        tl_json_add(cases, tl_json_str(TL_ID_TEXT(&open.share[i].case_id)));
    tl_json_set(row, "plan_numbers", tl_shared_numbers(book, &open));
    tl_mem_free(open.share);
    tl_mem_free(plan.id);
    if (!answered && open.count > 0)
        return row;
    tl_json_free(row);
    return NULL;
}

struct tl_json *tl_broken_plan_of(struct tl_casebook *book, const struct tl_id *case_id)
{
    struct tl_json *row = NULL;
    struct tl_case c;

    TL_FIRST_ROW (found, book->db,
                  "SELECT c.record, c.case_id FROM case_now c WHERE c.case_id = ? AND c.party <> 0",
                  TL_VALUES(TL_ID_TEXT(case_id)))
        if (tl_book_case_read(book, found, "record", &c) && is_broken(book, &c))
            row = plan_row(book, &c);
    return row;
}

struct tl_json *tl_broken_agreements(struct tl_casebook *book)
{
    struct tl_json *all = tl_json_object();

    TL_EACH_ROW (
        row, book->db,
        "SELECT p.case_id, p.kind FROM promise p CROSS JOIN case_now c WHERE p.outcome ="
        " 'broken' AND p.latest <> 0 AND c.case_id = p.case_id AND c.party <> 0 AND c.ended"
        " = 0 AND (p.kind = 'plan' OR NOT EXISTS (SELECT 1 FROM answer t WHERE t.case_id ="
        " p.case_id AND t.kind = 'call' AND t.again = 0 AND t.date > p.ended_on))"
        " ORDER BY p.kind, p.ended_on, p.leaf",
        NULL, 0) {
        struct tl_json *plan;
        struct tl_id id;

        if (!tl_cell_to_case(&id, tl_row_cell(row, "case_id")) ||
            tl_json_get(all, TL_ID_TEXT(&id)) != NULL)
            continue;
        if (strcmp(tl_cell_chars(tl_row_cell(row, "kind")), "plan") != 0) {
            tl_json_set(all, TL_ID_TEXT(&id), tl_json_object());
            continue;
        }
        plan = tl_broken_plan_of(book, &id);
        TL_EACH_ITEM (share, tl_json_get(plan, "plan_cases"))
            tl_json_set(all, tl_json_chars(share), tl_json_keep(plan));
        tl_json_free(plan);
    }
    return all;
}
