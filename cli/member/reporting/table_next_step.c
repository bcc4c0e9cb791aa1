/* Table next_step: each open debt's next step or reason to wait, and the view work_today. */
#include "campaign_rows.h"
#include "money_waits.h"
#include "policies.h"
#include "says_paid.h"
#include "table.h"

#include "show/next_words.h"

#include "tl/entry.h"

static bool is_untracked(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_ACTION_DUE &&
           (rule->never_waits || tl_rule_is_targeted(rule) ||
            (rule->kind == TL_DUE_NOTICE && rule->action_class == TL_CLASS_NONE));
}

/* Other work is listed by its ACTION_DUE: the contract does not track whether it was done. */
static bool is_task(const struct tl_next_step *next, const struct tl_policy *policy)
{
    if (next->step != TL_NEXT_TASK ||
        (next->rule < policy->rule_count && is_untracked(&policy->rule[next->rule])))
        return false;
    if (next->kind == TL_DUE_REVIEW)
        return next->rule == UINT8_MAX;
    return next->kind == TL_DUE_SETTLEMENT_OFFER || next->kind == TL_DUE_REMINDER ||
           next->kind == TL_DUE_CALL || next->kind == TL_DUE_DEMAND ||
           next->kind == TL_DUE_NOTICE || next->kind == TL_DUE_CAMPAIGN;
}

#define UNTRACKED_TEXT (TL_RULES_MAX * sizeof((struct tl_rule *)NULL)->id + 2u)

/* The ids of the rules whose work nothing waits for, each between commas.  A targeted rule's work
 * pauses as a task would. */
static struct tl_cell untracked(char room[UNTRACKED_TEXT], const struct tl_policy *policy,
                                const struct tl_case *c)
{
    const bool paused = c->promise_on != TL_DATE_NONE || c->deal >= TL_DEAL_SETTLEMENT ||
                        tl_policy_blocked(policy, c, TL_CLASS_CONTACT);
    size_t len = (size_t)snprintf(room, UNTRACKED_TEXT, ",");

    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (is_untracked(&policy->rule[i]) && !(paused && tl_rule_is_targeted(&policy->rule[i])))
            len += (size_t)snprintf(room + len, UNTRACKED_TEXT - len, "%s,", policy->rule[i].id);
    return tl_cell_text(room);
}

/* Of a row `a` of table action: under a waiting policy it asks for a task, unless untracked. */
#define ASKS_TASK                                                                                  \
    "(a.rule IN ('engine.task', 'engine.review') OR (a.rule NOT LIKE 'engine.%' AND a.kind IN"     \
    " ('reminder', 'call', 'demand', 'notice', 'campaign', 'settlement_offer')))"

/* On its day of arrival a task has no ACTION_DUE, and goes by the record that opened the case. */
#define TASK_LEAF                                                                                  \
    "coalesce((SELECT a.leaf FROM action a WHERE a.case_id = ? AND a.kind = ? AND a.leaf > ? AND"  \
    " " ASKS_TASK " ORDER BY a.leaf DESC LIMIT 1), ?)"

#define INSERT(ready_leaf)                                                                         \
    "INSERT INTO next_step (case_id, waiting, untracked, demand_days, step, due_on, rule, owner,"  \
    " member, waits_for, detail, until_on, ready_leaf)"                                            \
    " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, " ready_leaf ")"

static void put_step(struct tl_casebook *book, const struct tl_cell *case_id,
                     const struct tl_case *c, const struct tl_policy *policy,
                     const struct tl_next_step *next, const struct tl_next_words *words)
{
    const bool ready = policy->waiting && next->ready && is_task(next, policy);
    const char *rule = next->kind == TL_DUE_REVIEW ? "engine.review" : "engine.task";
    char rules[UNTRACKED_TEXT];
    char on[11];
    char until[11];
    const struct tl_cell cells[] = {
        *case_id,
        tl_cell_int(policy->waiting),
        untracked(rules, policy, c),
        tl_cell_int(policy->demand_days),
        tl_cell_text(words->step),
        tl_book_date_cell(on, next->on),
        tl_cell_text(words->rule == NULL && is_task(next, policy) ? rule : words->rule),
        tl_cell_text(words->owner),
        tl_book_member(book, next->member),
        tl_cell_text(words->wait),
        tl_cell_text(words->detail[0] != '\0' ? words->detail : NULL),
        tl_book_date_cell(until, next->until_on),
        *case_id,
        tl_cell_text(words->step),
        tl_cell_int((int64_t)c->opened_leaf),
        tl_cell_int((int64_t)c->opened_leaf)};

    if (ready)
        TL_BOOK_RUN(book, INSERT(TASK_LEAF), cells);
    else
        tl_db_put(book->db, INSERT("NULL"), cells, 12);
}

#define STANDS "NOT EXISTS (SELECT 1 FROM leaf d WHERE d.leaf = t.leaf AND d.void <> 0)"

/* The customer's last word counts, until a payment is recorded or somebody has called since. */
static void put_says_paid(struct tl_casebook *book, const struct tl_cell *case_id)
{
    tl_db_put(book->db,
              "UPDATE next_step SET says_paid_leaf = (SELECT max(t.leaf) FROM answer t WHERE"
              " t.case_id = next_step.case_id AND t.kind = '" TL_SAYS_PAID_ACT "' AND " STANDS ")"
              " WHERE case_id = ?",
              case_id, 1);
    tl_db_put(
        book->db,
        "UPDATE next_step SET says_paid_until = (SELECT s.date FROM answer s WHERE s.case_id ="
        " next_step.case_id AND s.leaf = next_step.says_paid_leaf AND NOT EXISTS (SELECT 1"
        " FROM leaf l WHERE l.case_id = s.case_id AND l.leaf > s.leaf AND l.void = 0 AND"
        " l.type IN ('PAYMENT', 'PAYMENT_SHARE')) AND NOT EXISTS (SELECT 1 FROM answer t WHERE"
        " t.case_id = s.case_id AND t.kind = 'call' AND t.again = 0 AND t.date > s.date AND " STANDS
        ")) WHERE case_id = ? AND says_paid_leaf IS NOT NULL",
        case_id, 1);
}

/* An agency's letters wait for a call only for a time.  A call that nobody has tried is then no
 * longer the task, but it is still to be made, unless a payment has come. */
static void keep_passed_call(struct tl_casebook *book, const struct tl_cell *case_id,
                             const struct tl_case *c)
{
    char placed[11];

    tl_db_put(
        book->db,
        "UPDATE next_step SET untracked = untracked || coalesce((SELECT a.rule || ',' FROM"
        " action a WHERE a.case_id = next_step.case_id AND a.kind = 'call' AND a.date >= ? AND"
        " a.next_leaf IS NULL AND a.done_leaf IS NULL AND a.tried_on IS NULL AND EXISTS"
        " (SELECT 1 FROM action b WHERE b.case_id = a.case_id AND b.leaf > a.leaf AND b.kind IN"
        " ('reminder', 'settlement_offer')) AND NOT EXISTS (SELECT 1 FROM leaf l WHERE"
        " l.case_id = a.case_id AND l.leaf > a.leaf AND l.void = 0 AND l.type IN ('PAYMENT',"
        " 'PAYMENT_SHARE'))), '') WHERE case_id = ?",
        TL_VALUES(tl_book_date_cell(placed, c->placed_on), *case_id));
}

static bool may_have_passed_call(const struct tl_policy *policy, const struct tl_case *c)
{
    return policy->waiting && c->placement == TL_PLACEMENT_PLACED && c->aside == TL_ASIDE_NONE &&
           (c->task == TL_DUE_REMINDER || c->task == TL_DUE_SETTLEMENT_OFFER) &&
           c->promise_on == TL_DATE_NONE && c->deal < TL_DEAL_SETTLEMENT &&
           !tl_policy_blocked(policy, c, TL_CLASS_CONTACT);
}

static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db, "DELETE FROM next_step WHERE " TL_BOOK_IN_BATCH, batch, 2);
}

static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);
    struct tl_next_words words;
    struct tl_next_step next;

    if (policy == NULL || tl_case_ended(c))
        return;
    next = tl_next_step(policy, c, book->closed_on + 1);
    tl_next_words(&words, &next, policy, c);
    put_step(book, case_id, c, policy, &next, &words);
    if (may_have_passed_call(policy, c))
        keep_passed_call(book, case_id, c);
    if (c->records > 0)
        put_says_paid(book, case_id);
}

/* ---- the work list ---- */

/* What an ACTION_DUE asks for belongs to its stage: it is dropped when the case leaves that stage,
 * and comes back with it after a dispute or a deal.  A charge-off changes nothing for an agency. */
#define ASKED                                                                                      \
    "SELECT a.kind, a.date AS due_on, a.case_id, a.rule, a.leaf, a.stage AS in_stage,"             \
    " CASE WHEN x.waiting <> 0 AND a.kind = 'predue_reminder' THEN 1 ELSE 0 END"                   \
    " AS unless_promised"                                                                          \
    " FROM action a LEFT JOIN next_step x ON x.case_id = a.case_id"                                \
    " CROSS JOIN progress g WHERE a.next_leaf IS NULL AND a.done_leaf IS NULL"                     \
    " AND (a.tried_on IS NULL OR a.tried_on <= g.closed_on)"                                       \
    " AND (coalesce(x.waiting, 0) = 0 OR NOT (" ASKS_TASK                                          \
    " AND replace(x.untracked, ',' || a.rule || ',', '') = x.untracked))"                          \
    " AND (a.kind <> 'call' OR x.says_paid_until IS NULL)"
/* The rest of that condition, where the case's row is read anyway. */
#define STILL_ASKED                                                                                \
    " AND (w.in_stage IS NULL OR w.in_stage = c.stage OR (w.in_stage = 'overdue' AND"              \
    " c.stage = 'reminding') OR (w.in_stage = 'current' AND c.stage = 'predue') OR (w.in_stage = " \
    "'placed' AND c.stage = 'charged_off' AND c.holder <> c.owner))"                               \
    " AND (w.unless_promised = 0 OR c.promise_on IS NULL)"

#define NOT_TRIED_TODAY(of_kind)                                                                   \
    " AND NOT EXISTS (SELECT 1 FROM answer t CROSS JOIN progress g WHERE t.case_id = x.case_id"    \
    " AND t.kind = " of_kind " AND t.again <> 0 AND t.date > g.closed_on AND " STANDS ")"

#define CAMPAIGN_OFFERS                                                                            \
    "SELECT 'settlement_offer', m.next_on, m.case_id, '" TL_CAMPAIGN_RULE "', m.next_leaf FROM"    \
    " campaign m CROSS JOIN progress g WHERE m.next_on <= g.closed_on AND m.until_on >= "          \
    "g.closed_on"

#define TASKS                                                                                      \
    "SELECT x.step, x.due_on, x.case_id, x.rule, x.ready_leaf, NULL, 0 FROM (SELECT step, due_on," \
    " case_id, rule, ready_leaf FROM next_step WHERE ready_leaf IS NOT NULL AND (step <> 'call'"   \
    " OR says_paid_until IS NULL) UNION ALL " CAMPAIGN_OFFERS                                      \
    ") x WHERE 1 = 1" NOT_TRIED_TODAY("x.step")

/* It stands in for any other call that is due. */
#define SAID_PAID                                                                                  \
    "SELECT 'call', x.says_paid_until, x.case_id, 'work." TL_SAYS_PAID_ACT "', x.says_paid_leaf,"  \
    " NULL, 0"                                                                                     \
    " FROM next_step x WHERE x.says_paid_until IS NOT NULL AND coalesce(x.waits_for, '') NOT IN"   \
    " ('dispute', 'hold', 'promise', 'plan', 'settlement')" NOT_TRIED_TODAY("'call'")

/* A plan or settlement replaces the debt's own terms, also before the due date, where it changes no
 * stage.  Only a rule for the stage `resolution` is meant for its time. */
#define NOT_AGREED "(c.deal NOT IN ('plan', 'settlement') OR w.in_stage = 'resolution')"

#define NOT_PAUSED(MONEY_WAITS)                                                                    \
    "((s.says_paid_until IS NULL OR s.says_paid_until <= p.closed_on) AND " NOT_AGREED " AND "     \
    "NOT " MONEY_WAITS " AND NOT " TL_BOOK_MONEY_ON_WAY("w.case_id") ")"

/* These do not depend on custody, and outlast the debt. */
#define DEADLINES(MORE)                                                                            \
    "SELECT d.kind, d.due_on, d.case_id, n.number, n.customer, c.holder, c.stage, c.currency,"     \
    " c.owed_minor, c.days_past_due, d.rule, d.leaf, d.deadline_on, d.ref" MORE " FROM deadline d" \
    " JOIN case_now c ON c.case_id = d.case_id CROSS JOIN progress p"                              \
    " LEFT JOIN name n ON n.case_id = d.case_id WHERE c.party <> 0 AND d.member = p.member"        \
    " AND d.listed <> 0 AND (d.kind NOT IN ('bureau_update', 'court')"                             \
    " OR d.due_on <= p.closed_on)"

/* clang-format off */
#define WORK(MORE, OF_ACTION, OF_STEP, OF_DEADLINE, MONEY_WAITS)                                   \
    "SELECT w.kind, w.due_on, w.case_id, n.number, n.customer,"                                    \
    " c.holder, c.stage, c.currency, c.owed_minor, c.days_past_due, w.rule, w.leaf,"               \
    " (SELECT min(d.deadline_on) FROM deadline d WHERE w.kind = 'notice' AND d.case_id ="          \
    " w.case_id AND d.kind = 'notice') AS deadline_on, CAST(NULL AS TEXT) AS ref" MORE             \
    " FROM (" ASKED OF_ACTION " UNION ALL " TASKS OF_STEP " UNION ALL " SAID_PAID OF_STEP ") w"    \
    " JOIN case_now c ON c.case_id = w.case_id CROSS JOIN progress p"                              \
    " LEFT JOIN name n ON n.case_id = w.case_id"                                                   \
    " LEFT JOIN next_step s ON s.case_id = w.case_id"                                              \
    " WHERE c.party <> 0 AND c.ended = 0 AND c.holder = p.member" STILL_ASKED                      \
    " AND (" NOT_PAUSED(MONEY_WAITS) " OR w.kind NOT IN"                                           \
    " ('reminder', 'predue_reminder', 'call', 'demand', 'campaign', 'settlement_offer'))"          \
    " AND (coalesce(w.rule, '') <> 'engine.correction' OR NOT " MONEY_WAITS ")"                    \
    " UNION ALL " DEADLINES(MORE) OF_DEADLINE
/* clang-format on */

#define ALL_WORK(MORE) WORK(MORE, "", "", "", TL_BOOK_MONEY_WAITS("w.case_id", "n.customer"))

/* A join with the view would sort it, and then read each case again. */
const char tl_book_work[] = ALL_WORK(", c.record");

/* SQLite would make the whole view to find one case in it. */
const char tl_book_work_of_case[] =
    WORK(", c.record", " AND a.case_id = ?", " AND x.case_id = ?", " AND d.case_id = ?",
         TL_BOOK_MONEY_WAITS_FOR_ONE("w.case_id", "n.customer"));

const struct tl_table tl_table_next_step = {
    /* ready_leaf: the task is on today's list, under this record.  says_paid_until: the last day of
     * the pause after the customer said that it is paid. */
    .tables = "CREATE TABLE next_step (case_id TEXT PRIMARY KEY, waiting INTEGER NOT NULL,"
              " untracked TEXT NOT NULL, demand_days INTEGER NOT NULL, step TEXT, due_on TEXT, "
              "rule TEXT, owner TEXT,"
              " member TEXT, ready_leaf INTEGER, waits_for TEXT, detail TEXT, until_on TEXT,"
              " says_paid_leaf INTEGER, says_paid_until TEXT);"
              "CREATE INDEX next_step_ready ON next_step (case_id) WHERE ready_leaf IS NOT NULL;"
              "CREATE INDEX next_step_says_paid ON next_step (case_id) WHERE says_paid_until IS NOT"
              " NULL;",
    /* The member's own work: an agency that has the case has it on its own list. */
    .views = "CREATE VIEW work_today AS " ALL_WORK("") " ORDER BY 1, 2, 9 DESC;",
    .renew = renew,
    .stand = stand};
