/* Finds the money, decisions and customers that wait for a person. */
#include "tasks.h"

#include "base/among.h"
#include "base/ascii.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/money_text.h"
#include "base/today.h"
#include "base/url.h"
#include "facts/gaps.h"
#include "records/books_reading.h"
#include "records/customers.h"
#include "records/register.h"

#include "tl/messages.h"
#include "tl/operations.h"
#include "tl/overpayments.h"
#include "tl/reviews.h"
#include "tl/states.h"
#include "tl/worklist.h"

#define CUSTOMERS_MAX 8u /* rows of one kind */
#define COLLECTS      (TL_CAN_PERSONAL | TL_CAN_COLLECT)
#define BOOKS         (TL_CAN_PERSONAL | TL_CAN_BOOKKEEP)
#define MONEY_OF(row, key)                                                                         \
    TL_MONEY(tl_json_get_int(row, key), (uint32_t)tl_json_get_int(row, "currency"), TL_MONEY_FULL)

/* ---- the work list ---- */

/* The sender takes letters and reminders. */
static void add_work(struct tl_tasks *t)
{
    static const char *const kinds[][3] = {
        {"dispute_answer", "dispute waits for an answer", "disputes wait for an answer"},
        {"bureau_dispute", "credit bureau's dispute waits", "credit bureaus' disputes wait"},
        {"negative_notice", "notice of a credit report is due",
         "notices of a credit report are due"},
        {"bureau_update", "update for the credit bureaus is due",
         "updates for the credit bureaus are due"},
        {"court", "suit needs attention", "suits need attention"},
        {TL_BROKEN_PROMISE, "promise was broken", "promises were broken"},
        {"review", "review is due", "reviews are due"},
        {"call", "call is due", "calls are due"},
        {"campaign", "campaign call is due", "campaign calls are due"}};
    const struct tl_json *all = tl_json_get(t->survey, "kinds");
    struct tl_json *complaints = NULL;

    for (size_t i = 0; i < TL_COUNT(kinds); i++) {
        const struct tl_json *kind = tl_json_find(all, "kind", kinds[i][0]);
        int64_t count = (int64_t)tl_items_count(kind);
        struct tl_task task = {kinds[i][0],    "/work",
                               "Open",         COLLECTS,
                               .summed = true, .urgent = tl_json_get_int(kind, "near") > 0};

        for (uint64_t at = 0; at < tl_items_count(kind) && at < 10000u; at++)
            if ((int64_t)tl_items_at(kind, at).leaf > task.mark)
                task.mark = (int64_t)tl_items_at(kind, at).leaf;
        if (strcmp(kinds[i][0], TL_BROKEN_PROMISE) == 0) /* plans have rows of their own */
            count -= (int64_t)tl_items_count(tl_json_get(t->survey, "broken_plans"));
        tl_task_count(t, task, count, kinds[i][1], kinds[i][2]);
    }
    tl_task_count(
        t, (struct tl_task){"notice", "/work", "Open", COLLECTS, .summed = true, .urgent = true},
        tl_json_get_int(tl_json_find(all, "kind", "notice"), "near"), "notice is near its deadline",
        "notices are near their deadline");
    t->status = tl_today_complaints(t->ws, &complaints, t->why);
    tl_task_count(t, (struct tl_task){"complaint", "/work", "Open", TL_CAN_DECIDE, .summed = true},
                  (int64_t)tl_json_count(complaints),
                  "complaint or privacy request waits for an answer",
                  "complaints or privacy requests wait for an answer");
    tl_json_free(complaints);
}

static void add_letters(struct tl_tasks *t)
{
    struct tl_json *sender = NULL;

    t->status = tl_send_state(t->ws, &sender, t->why);
    if (!tl_json_has_str(sender, "mode", "live"))
        tl_task_count(
            t,
            (struct tl_task){"letters_due", "/lists", "Export", COLLECTS,
                             .detail = "Nothing goes out by itself, because sending is not live."},
            tl_json_get_int(tl_json_get(t->survey, "letters"), "count"),
            "reminder or letter is due", "reminders or letters are due");
    tl_json_free(sender);
}

/* What a step of the policy lacks, and a setting gives. */
static void add_cause(struct tl_tasks *t, const struct tl_json *cause, const char *page)
{
    TL_EACH_ITEM (sum, tl_json_get(cause, "sums")) {
        const int64_t debts = tl_json_get_int(sum, "debts");

        tl_task_add(
            t,
            &(struct tl_task){"blocked", page, "Resolve",
                              strstr(page, "/state") != NULL ? TL_CAN_DECIDE : TL_CAN_MANAGE,
                              tl_json_get_chars(cause, "remedy"), .mark = debts},
            "%" PRId64 " %s for %s %s blocked: %s", debts, debts == 1 ? "debt" : "debts",
            TL_MONEY(tl_json_get_int(sum, "owed_minor"), tl_json_get_int(sum, "currency"),
                     TL_MONEY_FULL),
            debts == 1 ? "is" : "are", tl_json_get_str(cause, "text"));
    }
}

static void add_blocked(struct tl_tasks *t)
{
    TL_EACH_ITEM (cause, tl_json_get(tl_json_get(t->survey, "blocked"), "causes"))
        if (tl_json_get(cause, "page") != NULL && tl_json_get_bool(cause, "by_policy"))
            add_cause(t, cause, tl_json_get_str(cause, "page"));
}

static void add_days(struct tl_tasks *t)
{
    int32_t closed_on;

    if (tl_date_parse(tl_bytes_str(tl_json_get_str(t->survey, "closed_on")), &closed_on) &&
        closed_on < tl_today() - 1)
        tl_task_add(t,
                    &(struct tl_task){
                        "days_open", "/node", .can = TL_CAN_VIEW, .news = true,
                        .detail = tl_json_get(t->survey, "next_close_s") != NULL
                                      ? "Other members share this ledger, so a day cannot be "
                                        "closed until it is over for all."
                                      : "It appears when the daily routine has closed those days."},
                    "work that fell due after %s is missing", TL_DATE(closed_on));
    tl_task_count(
        t,
        (struct tl_task){"set_aside", "/help/staff/today", "Read how", TL_CAN_VIEW, .urgent = true,
                         .detail = "A rule of the policy kept falling due. Your operator can "
                                   "correct the policy, and move the debts to it."},
        tl_json_get_int(t->survey, "set_aside"), "debt is set aside, and not being collected",
        "debts are set aside, and not being collected");
    tl_task_count(
        t, (struct tl_task){"violations", "/compliance", .can = TL_CAN_VIEW, .news = true},
        tl_json_get_int(t->survey, "violations"), "violation this month", "violations this month");
    tl_task_count(t, (struct tl_task){"misfits", "/compliance", .can = TL_CAN_VIEW, .news = true},
                  tl_json_get_int(t->survey, "misfits"), "record did not fit its debt this month",
                  "records did not fit their debts this month");
}

/* ---- money and decisions ---- */

/* An entry waits because its payer is not certain, so the row names the likeliest one, if any. */
static void add_receipt(struct tl_tasks *t, const struct tl_db_row *entry, int64_t mark)
{
    const int64_t minor = tl_row_int(entry, "amount_minor");
    const char *likely = tl_cell_chars(tl_row_cell(entry, "likely"));
    const char *money =
        TL_MONEY(llabs(minor), (uint32_t)tl_row_int(entry, "currency"), TL_MONEY_FULL);
    const struct tl_task task = {
        "receipt",   "/money/inbox", "Match", BOOKS, .case_id = likely[0] != '\0' ? likely : NULL,
        .mark = mark};

    if (task.case_id == NULL)
        tl_task_add(t, &task, "%s %s the bank account, and the customer is not known", money,
                    minor < 0 ? "left" : "reached");
    else if (minor < 0)
        tl_task_add(t, &task, "may be the customer for whom %s left the bank account", money);
    else
        tl_task_add(t, &task, "may have sent the %s that reached the bank account", money);
}

/* The oldest entries get rows of their own, so Today shows the count only if there are more. */
static void add_inbox(struct tl_tasks *t)
{
    const int64_t waiting = tl_register_waiting(t->records).entries;

    if (waiting == 0)
        return;
    tl_task_add(t,
                &(struct tl_task){"receipts", "/money/inbox", "Match", BOOKS,
                                  "Reminders to likely payers wait.", .mark = waiting,
                                  .summed = waiting <= (int64_t)CUSTOMERS_MAX},
                "bank entries that wait in the inbox: %" PRId64, waiting);
    TL_FEW_ROWS (entry, t->records->db,
                 "SELECT e.amount_minor, e.currency, coalesce((SELECT s.case_id FROM bank_share s"
                 " WHERE s.entry = e.id ORDER BY s.choice, s.place LIMIT 1), '') AS likely FROM"
                 " bank_entry e WHERE e.state = 'waiting' ORDER BY e.booked_on, e.id LIMIT ?",
                 TL_VALUES((int64_t)CUSTOMERS_MAX))
        add_receipt(t, entry, waiting);
}

static void add_overpaid(struct tl_tasks *t)
{
    struct tl_sink *sink = tl_sink_tree();
    int64_t overpaid = 0;

    t->status = tl_overpayments(
        t->ws, &(struct tl_overpayments_request){.count = CUSTOMERS_MAX, .total = &overpaid}, sink,
        t->why);
    TL_EACH_ITEM (row, t->status == TL_OK ? tl_sink_tree_value(sink) : NULL)
        tl_task_add(t,
                    &(struct tl_task){"overpaid", "/overpayments", "Review", TL_CAN_BOOKKEEP,
                                      .case_id = tl_json_get_str(row, "case"),
                                      .number = tl_json_get_chars(row, "number"), .mark = overpaid},
                    "paid twice or too much, and has %s to get back",
                    MONEY_OF(row, "amount_minor"));
    tl_task_count(
        t, (struct tl_task){"more_overpaid", "/overpayments", "Review", .can = TL_CAN_BOOKKEEP},
        overpaid - (int64_t)CUSTOMERS_MAX, "more debt was paid twice or too much",
        "more debts were paid twice or too much");
    tl_sink_free(sink);
}

static void add_questions(struct tl_tasks *t)
{
    struct tl_task task = {"books_question", "/questions", "Answer", .can = TL_CAN_BOOKKEEP};
    struct tl_sink *sink = tl_sink_tree();
    const struct tl_json *rows;

    t->status = tl_op_books_questions.run_alone(t->ws, sink, t->why);
    rows = tl_sink_tree_value(sink);
    task.mark = (int64_t)tl_json_count(rows);
    for (size_t i = 0; i < tl_json_count(rows) && i < CUSTOMERS_MAX; i++) {
        const struct tl_json *row = tl_json_at(rows, i);

        task.case_id = tl_json_get_str(row, "case");
        task.number = tl_json_get_chars(row, "number");
        task.detail = tl_json_get_str(row, "asks");
        if (tl_json_has_str(row, "kind", "payment"))
            tl_task_add(t, &task, "paid %s, and your books have %s open",
                        MONEY_OF(row, "amount_minor"), MONEY_OF(row, "books_minor"));
        else
            tl_task_add(t, &task, "owes %s here, and %s in your books",
                        MONEY_OF(row, "balance_minor"), MONEY_OF(row, "books_minor"));
    }
    tl_task_count(t, (struct tl_task){"more_books_questions", task.page, "Answer", .can = task.can},
                  task.mark - (int64_t)CUSTOMERS_MAX, "more question about your books waits",
                  "more questions about your books wait");
    tl_sink_free(sink);
}

/* A customer's offer to settle gets no row here, because it has one among the day's work. */
static void add_approval(struct tl_tasks *t, const struct tl_json *row)
{
    static const char *const texts[][2] = {
        {TL_WAITS_SUIT, "a suit waits for your approval"},
        {TL_WAITS_PLACEMENT, "the debt is offered to you for collection"},
        {TL_WAITS_RECALL, "the creditor has announced a recall"},
        {TL_WAITS_REPORT, "a report about this person waits for your check"},
        {TL_WAITS_SALE, "the debt is offered to you for sale"},
        {TL_WAITS_BUYBACK, "the buyer asks you to take the debt back"}};
    TL_TEXT(page, "/approvals/%s", tl_json_get_str(row, "case"));

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        if (tl_json_has_str(row, "what", texts[i][0]))
            tl_task_add(t,
                        &(struct tl_task){"approval", page, "Review", TL_CAN_MANAGE,
                                          .case_id = tl_json_get_str(row, "case"),
                                          .number = tl_json_get_chars(row, "number")},
                        "owes %s, and %s", MONEY_OF(row, "owed_minor"), texts[i][1]);
}

/* Today shows the count only if some have no row of their own. */
static void add_approvals(struct tl_tasks *t)
{
    struct tl_json *list = NULL;
    int64_t named = 0;

    t->status = tl_today_approvals(
        t->ws, &(struct tl_today_part){.survey = t->survey, .count = CUSTOMERS_MAX}, &list, t->why);
    TL_EACH_ITEM (row, tl_json_get(list, "rows"))
        if (tl_json_get(row, "case") != NULL) {
            add_approval(t, row);
            named++;
        }
    tl_task_count(t,
                  (struct tl_task){"approvals", "/approvals", "Review", TL_CAN_MANAGE,
                                   .summed = named >= tl_json_get_int(list, "total")},
                  tl_json_get_int(list, "total"),
                  "offer, suit, report or proposal waits for approval",
                  "offers, suits, reports or proposals wait for approval");
    tl_json_free(list);
}

static void add_reviews(struct tl_tasks *t)
{
    int64_t waiting = 0;
    int64_t undone = 0;

    t->status = tl_reviews_count(t->ws, false, &waiting, t->why);
    if (t->status == TL_OK)
        t->status = tl_reviews_count(t->ws, true, &undone, t->why);
    tl_task_count(t, (struct tl_task){"reviews", "/reviews", "Review", .can = TL_CAN_MANAGE},
                  waiting, "entry by another party waits for your review",
                  "entries by other parties wait for your review");
    tl_task_count(t,
                  (struct tl_task){"undone", "/reviews/undone", .can = TL_CAN_VIEW, .news = true},
                  undone, "entry of yours was undone by the debt's owner",
                  "entries of yours were undone by the debts' owners");
}

/* A failure hides them: the list is more urgent. */
static void add_licenses(struct tl_tasks *t)
{
    struct tl_json *licenses = NULL;

    if (tl_license_warnings(t->ws, &licenses, &(struct tl_why){0}) != TL_OK)
        return;
    TL_EACH_ITEM (row, licenses) {
        char page[64];
        const struct tl_task task = {"license",
                                     page,
                                     "Update the license",
                                     TL_CAN_DECIDE,
                                     "Without it, messages to consumers there wait.",
                                     .mark = tl_json_get_bool(row, "expired")};

        TL_FORMAT(page, "/settings/states/%s", tl_json_get_str(row, "area"));
        if (tl_json_get(row, "until_on") == NULL)
            tl_task_add(t, &task, "%s requires your license number", tl_json_get_str(row, "name"));
        else
            tl_task_add(t, &task, "your license for %s %s on %s", tl_json_get_str(row, "name"),
                        tl_json_get_bool(row, "expired") ? "expired" : "expires",
                        tl_json_get_str(row, "until_on"));
    }
    tl_json_free(licenses);
}

static void add_facts(struct tl_tasks *t)
{
    struct tl_json *gaps = tl_fact_gaps(t->ws, NULL, true);

    TL_EACH_ITEM (gap, gaps) {
        const int64_t debts = tl_json_get_int(gap, "debts");
        struct tl_draft page = {0};

        tl_draft_add(&page, "/forms/facts?client=");
        tl_url_add_value(&page, tl_json_get_str(gap, "client"));
        tl_task_add(t,
                    &(struct tl_task){"facts", page.text, "Answer", TL_CAN_DECIDE,
                                      tl_json_get_str(gap, "remedy"), .mark = debts,
                                      .urgent = tl_json_get(gap, "deadline_on") != NULL},
                    "%s: %" PRId64 " %s for an answer (%s), and so do %s",
                    tl_json_get_str(gap, "client_name"), debts,
                    debts == 1 ? "debt waits" : "debts wait", MONEY_OF(gap, "owed_minor"),
                    tl_json_get_int(gap, "messages_wait") > 0 ? "messages" : "credit reports");
        tl_mem_free(page.text);
    }
    tl_json_free(gaps);
}

/* ---- single customers ---- */

static void add_bounced(struct tl_tasks *t, const struct tl_json *found)
{
    const struct tl_json *rows = tl_json_get(found, "bounced");

    TL_EACH_ITEM (row, rows) {
        TL_TEXT(page, "/customers/%s/contact?contact=%" PRId64, tl_json_get_str(row, "record"),
                tl_json_get_int(row, "contact"));

        tl_task_add(t,
                    &(struct tl_task){"bounced", page, "Enter address", COLLECTS,
                                      "An email bounced, so that address gets no more.",
                                      tl_json_get_str(row, "case"),
                                      .mark = tl_json_get_int(row, "since_s")},
                    "needs a new email address");
    }
    tl_task_count(t, (struct tl_task){"more_bounced", "/sending", .can = COLLECTS, .news = true},
                  tl_json_get_int(found, "bounced_count") - (int64_t)tl_json_count(rows),
                  "more address has bounced, and will show once these are mended",
                  "more addresses have bounced, and will show once these are mended");
}

static struct tl_task about_case(const char *what, const struct tl_json *row, char page[64])
{
    TL_FORMAT_INTO(page, 64, "/cases/%s", tl_json_get_str(row, "case"));
    return (struct tl_task){what,
                            page,
                            .can = TL_CAN_VIEW,
                            .case_id = tl_json_get_str(row, "case"),
                            .number = tl_json_get_chars(row, "number"),
                            .news = true};
}

static void add_news(struct tl_tasks *t, const struct tl_json *found)
{
    struct tl_json *taken_back = tl_books_taken_back(t->records);
    struct tl_task task;
    char page[64];
    char before[40];

    TL_EACH_ITEM (row, tl_json_get(found, "unbooked")) {
        task = about_case("unbooked", row, page);
        task.news = false;
        task.button = "Open";
        task.can = TL_CAN_BOOKKEEP;
        task.mark = tl_json_get_int(found, "unbooked_count");
        task.detail = "Your lists still show what was forgiven or written off here. Book it in "
                      "your accounting system.";
        tl_task_add(t, &task, "has a loss of %s that is not in your books yet",
                    MONEY_OF(row, "amount_minor"));
    }
    TL_EACH_ITEM (row, taken_back) {
        task = about_case("taken_back", row, page);
        task.detail = "If a check bounced, tell the customer: reminders do not say so.";
        tl_task_add(t, &task, "paid %s that your books took back", MONEY_OF(row, "amount_minor"));
    }
    TL_EACH_ITEM (row, tl_json_get(found, "slower")) {
        task = about_case("slower", row, page);
        TL_FORMAT(before, "%" PRId64 " days late", tl_json_get_int(row, "earlier_days"));
        tl_task_add(t, &task,
                    "pays later than before: about %" PRId64 " days late, and used to pay %s",
                    tl_json_get_int(row, "recent_days"),
                    tl_json_get_int(row, "earlier_days") > 0 ? before : "on time");
    }
    tl_json_free(taken_back);
}

static void add_customers(struct tl_tasks *t)
{
    struct tl_json *found = tl_json_object();

    t->status = tl_today_unbooked(t->ws, found, t->why);
    if (t->status == TL_OK)
        t->status = tl_today_bounced(t->ws, found, t->why);
    if (t->status == TL_OK)
        t->status = tl_today_slower(t->ws, found, t->why);
    add_bounced(t, found);
    add_news(t, found);
    tl_json_free(found);
}

/* The roll may be older than a hold or a higher limit. */
static void add_limits(struct tl_tasks *t, const struct tl_json *roll)
{
    int64_t count = 0;

    TL_EACH_ITEM (row, tl_json_get(roll, "over_limit")) {
        struct tl_customer_record record;
        struct tl_customer_id id;
        int64_t limit_minor;

        TL_COPY(id.text, tl_json_get_str(row, "id"));
        TL_TEXT(page, "/customers/%s/credit", id.text);
        tl_customer_record_get(t->records, &id, &record);
        limit_minor = tl_json_get_int(record.about, "credit_limit_minor");
        if (limit_minor > 0 && limit_minor < tl_json_get_int(row, "net_minor") &&
            !tl_json_get_bool(record.about, "credit_hold") && count++ < (int64_t)CUSTOMERS_MAX)
            tl_task_add(
                t,
                &(struct tl_task){"over_limit", page, "Hold or raise", BOOKS,
                                  .case_id = tl_json_get_str(row, "case")},
                "owes %s, above the credit limit of %s", MONEY_OF(row, "net_minor"),
                TL_MONEY(limit_minor, (uint32_t)tl_json_get_int(row, "currency"), TL_MONEY_FULL));
        tl_customer_record_free(&record);
    }
    tl_task_count(
        t,
        (struct tl_task){"more_over_limit", "/customers?status=over-limit", "Open", .can = BOOKS},
        count - (int64_t)CUSTOMERS_MAX, "more customer is above its credit limit",
        "more customers are above their credit limits");
}

void tl_tasks_of_ledger(struct tl_tasks *t, const struct tl_json *roll)
{
    static void (*const sources[])(struct tl_tasks * t) = {
        add_work,          add_inbox,    add_overpaid,        add_questions, add_approvals,
        tl_tasks_of_sales, add_reviews,  tl_tasks_of_clients, add_customers, tl_tasks_of_plans,
        add_facts,         add_licenses, add_blocked,         add_letters,   add_days};

    for (size_t i = 0; i < TL_COUNT(sources) && t->status == TL_OK; i++)
        sources[i](t);
    add_limits(t, roll);
}
