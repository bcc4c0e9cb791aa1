/* Reads the ledger's debts, their customers, and the facts that are not about money. */
#include "history.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/data_terms.h"
#include "records/gate_holds.h"
#include "records/labels.h"
#include "records/links.h"
#include "workspace/position.h"

#define SELF "(SELECT member FROM progress)"

/* ---- debts ---- */

enum { ID, CURRENCY, OPENED, DUE, AMOUNT, OWED, ENDED, OF_GUEST, FIRST_LEAF, CAME, LEFT };

/* An agency observes a debt during its last placement.  `party` is 0 once a debt has left, and for
 * a guest's debt that its host does not work on. */
static const char debts_sql[] =
    "SELECT c.case_id, c.currency, c.opened_on, coalesce((SELECT h.due_day FROM charge h WHERE"
    " h.case_id = c.case_id ORDER BY h.leaf LIMIT 1), (SELECT d.due_day FROM day d WHERE d.case_id"
    " = c.case_id AND d.due_day IS NOT NULL ORDER BY d.day LIMIT 1), c.due_day),"
    " (SELECT h.amount_minor FROM charge h WHERE h.case_id = c.case_id ORDER BY h.leaf LIMIT 1),"
    " c.owed_minor, c.ended, CASE WHEN substr(c.owner, 1, 6) = 'guest_' THEN 1 ELSE 0 END,"
    " (SELECT min(l.leaf) FROM leaf l WHERE l.case_id = c.case_id),"
    " (SELECT l.recorded FROM leaf l WHERE l.case_id = c.case_id AND l.leaf >= coalesce(p.leaf, 0)"
    " AND l.recorded IS NOT NULL ORDER BY l.leaf LIMIT 1),"
    " CASE WHEN p.ended_leaf IS NOT NULL OR c.party = 0 OR " SELF " NOT IN (c.owner, c.holder) THEN"
    " coalesce((SELECT l.recorded FROM leaf l WHERE l.case_id = c.case_id AND l.leaf <="
    " coalesce(p.ended_leaf, l.leaf) ORDER BY l.leaf DESC LIMIT 1), '') END"
    " FROM case_now c LEFT JOIN placement p ON c.owner <> " SELF " AND p.leaf = (SELECT max(q.leaf)"
    " FROM placement q WHERE q.case_id = c.case_id AND q.agency = " SELF ")"
    " WHERE c.undone = 0 AND (c.owner = " SELF " OR p.leaf IS NOT NULL OR (c.party <> 0 AND"
    " c.holder = " SELF "))";

struct found {
    struct tl_learn_debt debt;
    struct tl_debt_origin origin;
    int64_t first_leaf;
};

struct history_case_search {
    struct tl_member_history *history;
    struct found *at;
    size_t count;
    size_t cap;
};

static int32_t day_or(const struct tl_cell *text, int32_t otherwise)
{
    int32_t day;

    return text->kind == TL_CELL_TEXT && tl_date_parse(text->bytes, &day) ? day : otherwise;
}

static void take_debt(struct history_case_search *f, const struct tl_db_row *row)
{
    const int32_t came = tl_member_history_day(f->history, &row->cell[CAME]);
    const int32_t issued = day_or(tl_row_cell(row, "opened_on"), came);
    struct found one = {
        .debt = {.amount_minor = row->cell[AMOUNT].number,
                 .currency = (uint32_t)tl_row_int(row, "currency"),
                 .issued = issued,
                 .due =
                     row->cell[DUE].kind == TL_CELL_INT ? (int32_t)row->cell[DUE].number : issued,
                 .recorded = came != 0 ? came : f->history->today,
                 .closed = TL_LEARN_NEVER,
                 .closed_recorded = TL_LEARN_NEVER,
                 .no_training = row->cell[OF_GUEST].number != 0},
        .origin = {.owed_minor = tl_row_int(row, "owed_minor"),
                   .ended = tl_row_int(row, "ended") != 0,
                   .left_on = row->cell[LEFT].kind == TL_CELL_NONE
                                  ? TL_LEARN_NEVER
                                  : tl_member_history_day(f->history, &row->cell[LEFT])},
        .first_leaf = row->cell[FIRST_LEAF].number};

    if (!tl_cell_to_case(&one.origin.case_id, tl_row_cell(row, "case_id")))
        return;
    TL_APPEND(f->at, f->count, f->cap, one);
}

TL_ORDER(by_facts, struct found, TL_ASC(debt.issued), TL_ASC(debt.due), TL_ASC(debt.amount_minor),
         TL_ASC(first_leaf));

static void read_debts(struct tl_member_history *history)
{
    struct history_case_search f = {.history = history};

    TL_EACH_ROW (row, history->book->db, debts_sql, NULL, 0)
        take_debt(&f, row);
    TL_SORT(f.at, f.count, by_facts);
    for (size_t i = 0; i < f.count; i++)
        tl_member_history_add(history, &f.at[i].debt, &f.at[i].origin);
    tl_mem_free(f.at);
    tl_member_history_index(history);
}

/* ---- customers ---- */

static void follow_link(struct tl_member_history *history, const struct tl_label *label,
                        struct tl_debt_origin *origin)
{
    char *number = tl_link_of(history->records, label->customer, &label->case_id);
    struct tl_label filed = *label;
    struct tl_customer_link link = {.from = origin->customer};

    if (number == NULL)
        return;
    filed.customer = tl_bytes_str(number);
    origin->customer = link.to = tl_customer_id_of_label(history->records, &filed);
    TL_APPEND(history->link, history->links, history->link_cap, link);
    tl_mem_free(number);
}

static void take_label(struct tl_member_history *history, bool linked, const struct tl_label *label)
{
    const uint32_t debt = tl_member_history_find(history, &label->case_id);
    struct tl_debt_origin *origin;

    if (debt == TL_NO_DEBT)
        return;
    origin = &history->origin[debt];
    origin->erased = label->erased;
    origin->source = tl_source_hash(label->source);
    origin->customer = tl_customer_id_of_label(history->records, label);
    if (linked && !label->erased)
        follow_link(history, label, origin);
}

static void read_customers(struct tl_member_history *history)
{
    const bool linked = tl_links_any(history->records);
    struct tl_case_ids excluded;

    TL_LABELS_AFTER (label, history->records, 0)
        take_label(history, linked, label);
    for (size_t i = 0; i < history->count; i++) {
        struct tl_debt_origin *origin = &history->origin[i];

        if (origin->customer.text[0] == '\0' && !origin->erased)
            origin->customer = tl_customer_id_of_label(
                history->records, &(struct tl_label){.case_id = origin->case_id});
    }
    excluded = tl_data_terms_cases(history->records);
    for (size_t i = 0; i < excluded.count; i++) {
        const struct tl_cell id = tl_cell_text(TL_ID_TEXT(&excluded.at[i]));
        const uint32_t debt = tl_member_history_find_cell(history, &id);

        if (debt != TL_NO_DEBT)
            history->debt[debt].no_training = true;
    }
    tl_mem_free(excluded.at);
}

/* ---- facts ---- */

/* Each query gives the case, when the fact was recorded, and a day if it has one. */
#define PLAN_LEAVES(CONDITION)                                                                     \
    "SELECT l.case_id, l.recorded, NULL, CASE WHEN " CONDITION " THEN 1 ELSE 0 END FROM (SELECT"   \
    " DISTINCT case_id FROM promise WHERE kind = 'plan') p CROSS JOIN leaf l WHERE l.case_id ="    \
    " p.case_id AND l.void = 0 AND l.type IN ('PLAN_ACCEPT', 'PLAN_CHOSEN', 'PLAN_BROKEN',"        \
    " 'PLAN_CUSTOM', 'PLAN_COMPLETED', 'PLAN_END') AND l.body NOT LIKE '%promise_withdrawn%' AND " \
    "l.body NOT LIKE"                                                                              \
    " '%settlement_withdrawn%' ORDER BY l.leaf"
/* A consumer's disputes are the exercise of a right, and never count. */
#define BUSINESS_DISPUTES                                                                          \
    " FROM dispute d CROSS JOIN case_now c CROSS JOIN leaf l WHERE c.case_id = d.case_id AND"      \
    " c.debt_class = 'commercial' AND d.bureau = 0 AND l.leaf = "

static const struct source {
    enum tl_learn_fact_kind kind;
    enum tl_learn_fact_kind or_kind; /* where the fourth column is 1 */
    const char *sql;
} sources[] = {
    {TL_LEARN_PROMISE, TL_LEARN_PROMISE,
     ("SELECT p.case_id, l.recorded, p.pay_by_on, 0 FROM promise p CROSS JOIN leaf l WHERE l.leaf ="
      " p.leaf AND p.kind = 'promise' AND p.pay_by_on IS NOT NULL ORDER BY p.leaf")},
    {TL_LEARN_PLAN_ENDED, TL_LEARN_PLAN,
     (PLAN_LEAVES("l.type IN ('PLAN_ACCEPT', 'PLAN_CHOSEN', 'PLAN_CUSTOM')"))},
    {TL_LEARN_DISPUTE, TL_LEARN_DISPUTE_ENDED,
     ("SELECT d.case_id, l.recorded, NULL, 0, l.leaf" BUSINESS_DISPUTES "d.leaf UNION ALL SELECT"
      " d.case_id, l.recorded, NULL, 1, l.leaf" BUSINESS_DISPUTES "(SELECT min(a.leaf) FROM leaf a"
      " WHERE a.case_id = d.case_id AND a.leaf > d.leaf AND a.date = d.answered_on AND a.type IN"
      " ('DISPUTE_RESOLVED', 'DISPUTE_FRIVOLOUS', 'DISPUTE_DUPLICATIVE', 'VERIFICATION_SENT',"
      " 'OVERRULE')) ORDER BY 5")},
    {TL_LEARN_DUE_MOVED, TL_LEARN_DUE_MOVED,
     ("SELECT d.case_id, l.recorded, d.due_on, 0 FROM (SELECT case_id FROM due_date UNION SELECT"
      " case_id FROM day GROUP BY case_id HAVING min(due_day) <> max(due_day)) m CROSS JOIN day d"
      " CROSS JOIN leaf l WHERE d.case_id = m.case_id AND l.leaf = d.leaf AND d.due_on IS NOT NULL"
      " ORDER BY d.leaf")}};

static void read_facts(struct tl_member_history *history)
{
    const struct source *source = NULL;
    int32_t *due = tl_mem_new(history->count + 1u, sizeof *due); /* of each debt, so far */

    for (size_t i = 0; i < history->count; i++)
        due[i] = history->debt[i].due;
    for (source = sources; source < sources + TL_COUNT(sources); source++)
        TL_EACH_ROW (row, history->book->db, source->sql, NULL, 0) {
            struct tl_learn_fact fact = {
                .debt = tl_member_history_find_cell(history, &row->cell[0]),
                .kind = row->cell[3].number != 0 ? source->or_kind : source->kind,
                .recorded = tl_member_history_day(history, &row->cell[1])};

            if (fact.debt == TL_NO_DEBT)
                continue;
            if (fact.recorded < history->debt[fact.debt].recorded)
                fact.recorded = history->debt[fact.debt].recorded - 1;
            fact.day = day_or(&row->cell[2], fact.recorded);
            if (fact.kind == TL_LEARN_DUE_MOVED && due[fact.debt] == fact.day)
                continue;
            if (fact.kind == TL_LEARN_DUE_MOVED)
                due[fact.debt] = fact.day;
            tl_member_history_note(history, fact);
        }
    tl_mem_free(due);
}

/* ---- credit ---- */

static void take_covered(struct tl_member_history *history, const char *hex,
                         const struct tl_json *value)
{
    const struct tl_cell id = tl_cell_text(hex);
    const uint32_t debt = tl_member_history_find_cell(history, &id);
    int64_t covered;

    if (debt == TL_NO_DEBT || !tl_json_number(value, &covered))
        return;
    history->origin[debt].owed_minor -= covered;
    if (history->origin[debt].owed_minor > 0)
        tl_member_history_note(history, (struct tl_learn_fact){.debt = debt,
                                                               .kind = TL_LEARN_ADJUSTMENT,
                                                               .amount_minor = -covered,
                                                               .recorded = history->today,
                                                               .day = history->today - 1});
}

/* No cash comes for what credit covers. */
static void deduct_credit(struct tl_member_history *history)
{
    struct tl_positions positions = {.records = history->records, .book = history->book};
    struct tl_json *covered = tl_positions_covered(&positions);

    TL_EACH_MEMBER (member, covered)
        take_covered(history, member.key, member.value);
    tl_json_free(covered);
    tl_positions_free(&positions);
}

void tl_member_history_read(struct tl_member_history *history)
{
    history->offset_min = tl_local_offset_min(tl_now_s());
    tl_db_snapshot(history->book->db);
    read_debts(history);
    read_customers(history);
    read_facts(history);
    tl_member_history_read_money(history);
    deduct_credit(history);
    /* As in the position: while a change waits, the balance may be too high by money that has come.
     */
    TL_HOLDS_OF_CAUSE (hold, history->records, TL_CAUSE_CHANGE_WAITS) {
        const uint32_t debt =
            hold->debt != NULL ? tl_member_history_find(history, hold->debt) : TL_NO_DEBT;

        if (debt != TL_NO_DEBT)
            history->origin[debt].owed_minor = 0;
    }
    tl_db_rollback(history->book->db);
}
