/* Says what happens next with a case, and what staff must know before they touch it. */
#include "private.h"

#include "base/mem.h"
#include "base/moment.h"
#include "db/db_json.h"
#include "gate/deductions.h"
#include "pipeline/reasons.h"
#include "records/callbacks.h"
#include "records/complaints.h"
#include "records/on_way.h"
#include "reporting/money_waits.h"
#include "reporting/receivables.h"
#include "reporting/waiting_reports.h"
#include "reporting/wrong_number.h"
#include "workspace/agreement.h"

#include "reporting/table.h"

#include "tl/deadlines.h"
#include "tl/facets.h"
#include "tl/law.h"
#include "tl/outbox.h"

static const char *pattern_of(const char *const table[][2], const char *word, const char *unless)
{
    for (size_t i = 0; table[i][0] != NULL; i++)
        if (strcmp(table[i][0], word) == 0)
            return table[i][1];
    return unless;
}

/* ---- the next step ---- */

static const char *const steps[][2] = {{"reminder", "send a reminder"},
                                       {"predue_reminder", "remind before the due date"},
                                       {"call", "call the customer"},
                                       {"campaign", "contact the customer"},
                                       {"demand", "send a demand letter"},
                                       {"notice", "send a notice"},
                                       {"review", "review the case"},
                                       {"legal_review", "review the case for legal action"},
                                       {"dispute_answer", "answer the dispute"},
                                       {"debit", "debit the account"},
                                       {"settlement_offer", "offer a settlement"},
                                       {"placement", "offer the case to an agency"},
                                       {"recall_notice", "announce a recall"},
                                       {"recall", "recall the case from the agency"},
                                       {"charge_off", "charge off the debt"},
                                       {NULL, NULL}};
static const char *const waits[][2] = {
    {"dispute", "Collection waits until the dispute is answered."},
    {"hold", "Collection is on hold ({hold})[ until {until_on}]."},
    {"promise", "The customer promised to pay[ by {until_on}]."},
    {"plan", "A payment plan is running.[ It is checked on {until_on}.]"},
    {"settlement", "A settlement waits for payment[ until {until_on}]."},
    {"payment_on_way", "Reminders and later steps wait for a payment."},
    {"credit", "The customer's credit covers what is due."},
    {"books", "The step waits until the lists and bank files have reached its day."},
    {"deadline", "The demand's deadline has not passed.[ It is {until_on}.]"},
    {"agency_answer", "The agency has not answered the offer yet."},
    {"with_agency", "The agency is working the case."},
    {"suit", "A suit is under way."},
    {"blocked", "The step is blocked: {why}."},
    {"below_minimum", "The balance is below the policy's minimum."},
    {"no_due_date", "The debt has no due date."},
    {"installment", "Nothing is late before the next installment[ on {until_on}]."},
    {"no_rule", "The policy has no further step."},
    {"set_aside", "The debt is set aside, and nobody is contacted: {why}."},
    {"says_paid", "The customer says it is paid. Reminders pause[ through {until_on}]."},
    {"bank_inbox", "A bank receipt may be this customer's. Reminders wait until it is matched."},
    {NULL, NULL}};

#define PAUSED "x.says_paid_until > p.closed_on AND x.waits_for IS DISTINCT FROM 'dispute'"
static const char next_sql[] =
    "SELECT x.step, x.due_on, x.owner, x.member, x.detail AS hold, x.detail AS why, CASE "
    "WHEN " PAUSED " THEN 'says_paid' WHEN coalesce(x.waits_for, 'task') = 'task' "
    "AND " TL_BOOK_MONEY_WAITS_FOR_ONE(
        "x.case_id",
        "n.customer") " THEN 'bank_inbox' ELSE x.waits_for END AS waits_for, CASE WHEN " PAUSED
                      " THEN x.says_paid_until ELSE x.until_on END AS until_on FROM next_step x"
                      " CROSS JOIN progress p LEFT JOIN name n ON n.case_id = x.case_id WHERE"
                      " x.case_id = ?";

/* What is on today's work list comes before the policy's forecast. */
static struct tl_json *due_today(struct tl_timeline *t)
{
    const struct tl_cell id = tl_cell_text(t->hex);

    return tl_db_json_rows(t->book->db, tl_book_work_of_case, TL_VALUES(id, id, id, id));
}

/* A step that a wait has overtaken has no date anymore, and may never come. */
static const char *coming_step(const struct tl_timeline *t, const struct tl_json *next)
{
    const char *wait = tl_json_get_str(next, "waits_for");
    int32_t on;

    if (pattern_of(waits, wait, NULL) != NULL && strcmp(wait, "with_agency") != 0 &&
        tl_date_parse(tl_bytes_str(tl_json_get_str(next, "due_on")), &on) &&
        on <= t->book->closed_on + 1)
        return "";
    return tl_json_get_str(next, "step");
}

/* The policy's forecast, such as a charge-off, supposes that nobody answers the dispute. */
static bool dispute_comes_first(const struct tl_timeline *t, const struct tl_json *next)
{
    struct tl_list disputes = t->c.disputes;
    struct tl_open_dispute dispute;

    return strcmp(tl_json_get_str(next, "waits_for"), "dispute") == 0 ||
           (strcmp(tl_json_get_str(next, "owner"), "contract") == 0 &&
            tl_list_next(&disputes, &tl_open_dispute_record, &dispute));
}

static void say_step(struct tl_timeline *t, struct tl_line *line, const struct tl_json *next)
{
    const char *member = tl_json_get_str(next, "member");

    if (strcmp(tl_json_get_str(next, "owner"), "contract") == 0) {
        tl_line_fill(line, " The next step happens by itself[ on {due_on}].", next);
    } else if (member[0] != '\0' && strcmp(member, t->ws->key.member) != 0) {
        tl_line_add(line, " This is up to ");
        tl_line_add(line, tl_timeline_member(t, member));
        tl_line_fill(line, "[, from {due_on}].", next);
    } else {
        tl_line_fill(line, "[ This step falls due on {due_on}.]", next);
    }
}

/* A returned payment extends the rest after a demand, but not the deadline that the letter named.
 */
static void say_wait(const struct tl_timeline *t, struct tl_line *line, const struct tl_json *next)
{
    const char *wait = tl_json_get_str(next, "waits_for");

    if (strcmp(wait, "promise") == 0 && t->c.promise_on != TL_DATE_NONE &&
        tl_promise_counted(&t->c) >= t->c.promise_minor) {
        tl_line_fill(line, "The promise is paid.[ Collection rests through {until_on}.]", next);
        return;
    }
    if (strcmp(wait, "with_agency") == 0 && t->c.holder == t->self)
        return;
    if (strcmp(wait, "deadline") != 0 || t->c.demand_until_on == TL_DATE_NONE ||
        t->c.demand_until_on >= t->c.rest_until_on) {
        tl_line_fill(line, pattern_of(waits, wait, NULL), next);
        return;
    }
    tl_line_add(line, "The demand asked for payment by ");
    tl_line_day(line, t->c.demand_until_on);
    tl_line_fill(line,
                 ". Steps wait longer[, through {until_on}], because the days on which the debt "
                 "counted as paid are added.",
                 next);
}

static void say_on_way(struct tl_timeline *t, struct tl_line *line)
{
    static const struct {
        uint32_t kinds;
        const char *words;
    } parts[] = {
        {TL_ON_WAY_SURE, " On its way: {amount_minor}."},
        {TL_ON_WAY(PAGE), " A payment page for {amount_minor} is open."},
        {TL_ON_WAY(RECEIPT), " In the bank inbox, perhaps for this debt: {amount_minor}."}};
    struct tl_json *sum = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(parts); i++) {
        const int64_t minor = tl_on_way_minor(&t->ws->records, &t->c.id, parts[i].kinds);

        tl_json_set_int(sum, "amount_minor", minor);
        if (minor > 0)
            tl_line_fill(line, parts[i].words, sum);
    }
    tl_json_free(sum);
}

/* Says when the step's message leaves, as the outbox has it.  False: it has none, or this key
 * cannot tell, and the ledger's own day is all there is to say. */
static bool say_leaving(struct tl_timeline *t, struct tl_line *line, const char *step)
{
    static const char *const states[][2] = {
        {"approval", " The {channel} goes out on {leaves_on}, once it is approved."},
        {"changed", " The {channel} waits in the outbox until you check your words."},
        {"skipped", " It is skipped in the outbox."},
        {"paused", " The {channel} waits: {why}."},
        {NULL, NULL}};
    struct tl_json *message = NULL;

    if (step[0] == '\0' || t->c.holder != t->self ||
        !tl_book_is(step, (const char *const[]){"reminder", "predue_reminder", "demand", "notice",
                                                "settlement_offer", NULL}) ||
        tl_outbox_step(t->ws, &t->c.id, step, &message, &(struct tl_why){0}) != TL_OK)
        return false;
    TL_SET(message, TL_STR("leaves_on", tl_json_get_str(message, "on")),
           TL_STR("why", tl_json_get_str(message, "waits")));
    tl_line_fill(line,
                 pattern_of(states, tl_json_get_str(message, "state"),
                            " The {channel} goes out on {leaves_on}."),
                 message);
    tl_json_free(message);
    return true;
}

/* A business gets a reminder before its demand.  The sender's last pass says how far that is. */
enum demand_turn { DEMAND_GOES, REMINDER_FIRST, DEMAND_FOLLOWS };

static enum demand_turn demand_turn_of(const struct tl_timeline *t)
{
    bool has_reminder = false;
    bool follows = false;

    TL_FEW_ROWS (row, t->records->db, "SELECT kind, code FROM message_wait WHERE case_id = ?",
                 TL_VALUES(t->hex)) {
        const char *codes = tl_cell_chars(tl_row_cell(row, "code"));

        has_reminder |= tl_row_int(row, "kind") == TL_DUE_REMINDER;
        follows |= tl_reason_read(&codes).is == TL_DELAY_DEMAND_FOLLOWS;
    }
    return !follows ? DEMAND_GOES : has_reminder ? REMINDER_FIRST : DEMAND_FOLLOWS;
}

void tl_standing_next(struct tl_timeline *t, struct tl_json *row, bool asks_outbox)
{
    struct tl_json *rows = tl_db_json_rows(t->book->db, next_sql, TL_VALUES(t->hex));
    struct tl_json *due = due_today(t);
    const struct tl_json *next = tl_json_at(rows, 0);
    const struct tl_json *now = tl_json_at(due, 0);
    const bool disputed = dispute_comes_first(t, next);
    const char *coming = disputed ? "dispute_answer" : coming_step(t, next);
    const char *step = now != NULL ? tl_json_get_str(now, "kind") : coming;
    const enum demand_turn turn =
        now != NULL && strcmp(step, "demand") == 0 ? demand_turn_of(t) : DEMAND_GOES;
    struct tl_line line = {.currency = t->c.currency};
    bool leaves;

    if (turn == REMINDER_FIRST)
        step = "reminder";
    if (step[0] != '\0') {
        tl_json_set_str(row, "next_step", step);
        tl_json_set_bool(row, "next_is_due", now != NULL);
        tl_line_add(&line, "Next: ");
        tl_line_word(&line, pattern_of(steps, step, step));
    } else {
        tl_line_add(&line, tl_case_ended(&t->c) ? "This case is closed" : "Nothing to do for now");
    }
    tl_line_set(&line, row, "next_title");
    say_wait(t, &line, next);
    say_on_way(t, &line);
    if (now != NULL)
        tl_line_fill(&line,
                     strcmp(step, "dispute_answer") == 0
                         ? "[ The deadline is {deadline_on}.]"
                         : "[ Due since {due_on}.][ The deadline is {deadline_on}.]",
                     now);
    leaves = asks_outbox && say_leaving(t, &line, step);
    if (!leaves && turn == DEMAND_FOLLOWS) {
        tl_line_add(&line, " It waits, because ");
        tl_line_add(&line, tl_reasons[TL_DELAY_DEMAND_FOLLOWS].sentence);
        tl_line_add(&line, ".");
    }
    if (!leaves && now == NULL && step[0] != '\0' && !disputed)
        say_step(t, &line, next);
    if (step[0] != '\0' && !disputed && t->c.placement == TL_PLACEMENT_NONE &&
        t->c.stage >= TL_STAGE_REMINDING && t->c.stage <= TL_STAGE_INTERNAL)
        tl_line_waiting(&line, tl_outlook_of(t->outlook, &t->c).policy);
    tl_line_set(&line, row, "next_detail");
    tl_json_free(due);
    tl_json_free(rows);
}

/* ---- flags ---- */

struct step_flags {
    struct tl_json *rows;
    struct tl_line line;
};

static void flag(struct step_flags *f, const char *kind, const char *key)
{
    struct tl_json *row = TL_OBJECT(TL_STR("kind", kind));

    tl_json_set_given(row, "key", key);
    tl_line_set(&f->line, row, "text");
    tl_json_add(f->rows, row);
}

static void flag_dated(struct step_flags *f, const char *kind, const char *text, int32_t day)
{
    tl_line_add(&f->line, text);
    tl_line_day(&f->line, day);
    flag(f, kind, NULL);
}

/* A hold that follows from a fact, such as a bankruptcy, ends only with that fact. */
static void flag_holds(struct step_flags *f, const struct tl_case *c)
{
    const uint32_t holds = tl_receivable_holds(c);

    for (uint8_t hold = 0; hold < TL_HOLDS; hold++) {
        if ((holds >> hold & 1u) == 0)
            continue;
        tl_line_add(&f->line, "On hold: ");
        tl_line_add(&f->line, tl_hold_title(tl_name_of(&tl_hold_names, hold)));
        if ((c->manual_holds >> hold & 1u) != 0)
            flag(f, "hold", tl_name_of(&tl_hold_names, hold));
        else
            flag(f, "protection", NULL);
    }
}

static void flag_report(void *host, const struct tl_waiting_report *one)
{
    struct step_flags *f = host;
    char text[TL_WAITING_TEXT];

    tl_line_add(&f->line, "Another owner's report waits under Approvals: ");
    tl_line_add(&f->line, tl_waiting_text(text, one->report));
    flag(f, "protection", NULL);
}

/* The first amount of an agreement on several invoices, and which they are. */
static void say_shared(struct tl_line *line, struct tl_casebook *book,
                       const struct tl_shared_agreement *all)
{
    struct tl_json *numbers = tl_shared_numbers(book, all);

    tl_line_money(line, tl_shared_due(all, 1));
    tl_line_add(line, " for ");
    tl_line_add(line, tl_json_chars(numbers));
    tl_line_add(line, " together");
    tl_json_free(numbers);
}

/* `shared` is NULL if the promise is for this debt alone.  The contract judges a promise only on
 * its day, so one that is paid early is still on the case. */
static void flag_promise(struct step_flags *f, struct tl_casebook *book, const struct tl_case *c,
                         const struct tl_shared_agreement *shared)
{
    const bool is_paid = shared == NULL && tl_promise_counted(c) >= c->promise_minor;

    tl_line_add(&f->line, is_paid ? "Paid as promised: " : "Promised ");
    if (shared != NULL)
        say_shared(&f->line, book, shared);
    else
        tl_line_money(&f->line, c->promise_minor);
    if (is_paid)
        flag(f, "promise", NULL);
    else
        flag_dated(f, "promise", " by ", c->promise_on);
}

static void flag_terms(struct step_flags *f, struct tl_casebook *book, const struct tl_case *c,
                       const struct tl_shared_agreement *all)
{
    const bool shared_plan = all->count > 1 && c->deal == TL_DEAL_PLAN;
    const bool plan = c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_PLAN_OFFERED;
    const bool offered = c->deal == TL_DEAL_PLAN_OFFERED || c->deal == TL_DEAL_SETTLEMENT_OFFERED;

    if (c->promise_on != TL_DATE_NONE)
        flag_promise(f, book, c, all->count > 1 && !shared_plan ? all : NULL);
    if (c->deal == TL_DEAL_NONE)
        return;
    tl_line_add(&f->line, plan ? "Payment plan " : "Settlement ");
    tl_line_add(&f->line, offered ? "offered: " : "agreed: ");
    if (plan) {
        tl_line_number(&f->line, c->deal_parts);
        tl_line_add(&f->line, c->deal_parts == 1 ? " installment" : " installments");
    } else {
        tl_line_money(&f->line, c->deal_minor);
    }
    if (shared_plan) {
        tl_line_add(&f->line, " of ");
        say_shared(&f->line, book, all);
    }
    flag(f, plan ? "plan" : "settlement", NULL);
}

static void flag_deals(struct step_flags *f, const struct tl_timeline *t)
{
    const struct tl_shared_agreement all = tl_shared_agreement_of(t->book, &t->c);

    flag_terms(f, t->book, &t->c, &all);
    tl_mem_free(all.share);
}

/* The next step names one thing to do, and the law may want several. */
static void flag_deadlines(struct step_flags *f, const struct tl_timeline *t)
{
    static const char *const duties[][2] = {
        {"dispute_answer", "Answer the dispute by {deadline_on}"},
        {"bureau_dispute", "Answer the credit bureau by {deadline_on}"},
        {"notice", "Send the validation notice by {deadline_on}"},
        {"negative_notice", "Tell of the negative report by {deadline_on}"},
        {"court", "The suit's next deadline is {deadline_on}"},
        {"bureau_update", "Update the credit bureaus by {deadline_on}"},
        {NULL, NULL}};
    struct tl_json *rows = tl_db_json_rows(
        t->book->db,
        "SELECT d.kind, d.deadline_on FROM deadline d CROSS JOIN progress p WHERE d.case_id = ? AND"
        " d.member = p.member AND d.deadline_on IS NOT NULL AND (d.kind <> 'bureau_update' OR"
        " d.due_on <= p.closed_on) AND d.rule NOT IN ('court.recall', 'court.limit', 'court.refer',"
        " 'court.file') ORDER BY d.deadline_on, d.kind",
        TL_VALUES(t->hex));

    TL_EACH_ITEM (row, rows) {
        tl_line_fill(&f->line,
                     pattern_of(duties, tl_json_get_str(row, "kind"), "{kind} by {deadline_on}"),
                     row);
        flag(f, "deadline", NULL);
    }
    tl_json_free(rows);
    if (!tl_case_ended(&t->c) && t->c.legal == TL_LEGAL_RELEASED &&
        t->c.sue_until_on != TL_DATE_NONE)
        flag_dated(f, "deadline", "Last day to sue: ", t->c.sue_until_on);
}

/* An erasure takes the account number with it. */
static void flag_erasure(struct step_flags *f, const struct tl_timeline *t)
{
    if ((t->number != NULL && t->number[0] != '\0') ||
        tl_db_number(t->book->db,
                     "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'ERASURE_ORDERED' AND"
                     " void = 0",
                     TL_VALUES(t->hex), 0) == 0)
        return;
    tl_line_add(&f->line, "Personal data erased");
    flag(f, "erased", NULL);
}

static void flag_callback(struct step_flags *f, const struct tl_timeline *t)
{
    struct tl_stored_callback callback;
    struct tl_moment moment;
    int32_t minute;
    char clock[48];

    if (!tl_callbacks_find(t->records, &t->c.id, &callback))
        return;
    moment = tl_moment_of(callback.at_s, callback.offset_min);
    minute = tl_moment_minute(&moment);
    TL_FORMAT(clock, ", %d:%02d %s their time", (int)(minute / 60 + 11) % 12 + 1, (int)minute % 60,
              minute < 720 ? "am" : "pm");
    tl_line_add(&f->line, "Callback ");
    tl_line_day(&f->line, moment.date);
    tl_line_add(&f->line, clock);
    flag(f, "callback", NULL);
}

static void flag_autopay(struct step_flags *f, const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_facet first;

    if (!tl_list_next(&facets, &tl_facet_record, &first) || !first.autopay)
        return;
    tl_line_add(&f->line, "Automatic payments");
    flag(f, "autopay", NULL);
}

static void flag_deduction(struct step_flags *f, const struct tl_timeline *t)
{
    struct tl_debt_hold deduction = {.debt = t->c.id};
    int64_t minor = 0;

    TL_HOLDS_OF_DEBT (hold, t->records, &t->c.id)
        if (hold->cause == TL_CAUSE_DEDUCTION_OPEN)
            TL_COPY(deduction.subject, hold->subject);
    if (deduction.subject[0] != '\0')
        minor = tl_deduction_left(t->records, t->book, &deduction);
    if (minor == 0)
        return;
    tl_line_add(&f->line, "A deduction of ");
    tl_line_money(&f->line, minor);
    tl_line_add(&f->line, " waits for your answer");
    flag(f, "deduction", NULL);
}

struct tl_json *tl_standing_flags(struct tl_timeline *t)
{
    struct step_flags f = {.rows = tl_json_array(), .line.currency = t->c.currency};
    struct tl_complaints complaints = tl_complaints_read(t->records, &t->c.id);
    struct tl_list disputes = t->c.disputes;
    struct tl_open_dispute dispute;

    flag_erasure(&f, t);
    flag_holds(&f, &t->c);
    tl_waiting_reports_each(t->book, &t->c.id, &(struct tl_waiting_visitor){flag_report, &f});
    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
        flag_dated(&f, "dispute", "Disputed since ", dispute.opened_on);
    for (size_t i = 0; i < complaints.count; i++) {
        if (complaints.item[i].answered_on != TL_DATE_NONE)
            continue;
        tl_line_add(&f.line, strcmp(complaints.item[i].source, "privacy") == 0
                                 ? "Privacy request: answer by "
                                 : "Complaint: answer by ");
        tl_line_day(&f.line, complaints.item[i].deadline_on);
        flag(&f, "complaint", complaints.item[i].ref);
    }
    tl_mem_free(complaints.item);
    flag_deadlines(&f, t);
    if (tl_case_ended(&t->c))
        return f.rows;
    flag_deals(&f, t);
    if (tl_has_wrong_number(&t->c)) {
        tl_line_add(&f.line, "Needs a new phone number");
        flag(&f, "wrong_number", NULL);
    }
    flag_deduction(&f, t);
    flag_callback(&f, t);
    flag_autopay(&f, &t->c);
    if (t->c.validation_until_on != TL_DATE_NONE && t->c.validation_until_on > t->book->closed_on)
        flag_dated(&f, "validation", "Validation period ends ", t->c.validation_until_on);
    if (tl_outlook_barred(t->outlook, &t->c, t->book->closed_on + 1) == TL_BARRED_YES) {
        tl_line_add(&f.line, tl_outlook_extinguishes(t->outlook, &t->c, t->book->closed_on + 1)
                                 ? "Extinguished: do not ask for payment"
                                 : "Time-barred: do not threaten suit");
        flag(&f, "barred", NULL);
    }
    return f.rows;
}
