/* The first page: the day's figures, what needs a person, and what goes out. */
#include "today.h"

#include "base/today.h"
#include "pages/areas.h"
#include "settings/alerts.h"
#include "settings/rules.h"
#include "web/stops.h"

#include "tl/entry.h"
#include "tl/states.h"

#define NEEDS_SHOWN     8u
#define CAUSES_SHOWN    4u
#define APPROVALS_SHOWN 3u

static struct tl_json *figures_of(const struct tl_json *survey)
{
    const struct tl_json *collected = tl_json_get(survey, "collected");
    struct tl_json *figures = tl_json_object();
    struct tl_json *amounts = tl_json_array();
    int64_t payments = 0;

    TL_EACH_ITEM (sum, collected) {
        tl_json_add(amounts, tl_say_amount(tl_json_get(sum, "collected_minor"),
                                           tl_json_get(sum, "currency")));
        payments += tl_json_get_int(sum, "payments");
    }
    TL_SET(figures, TL_TREE("collected", amounts),
           TL_TREE("payments", tl_desk_count(payments, "payment", "payments")),
           TL_TREE("plans", tl_say_number(tl_json_get_int(survey, "plans"))),
           TL_TREE("promises",
                   tl_desk_count(tl_json_get_int(survey, "promises"), "promise", "promises")),
           TL_TREE("violations", tl_say_number(tl_json_get_int(survey, "violations"))),
           TL_BOOL("violated", tl_json_get_int(survey, "violations") > 0),
           TL_TREE("misfits", tl_desk_count(tl_json_get_int(survey, "misfits"),
                                            "record did not fit", "records did not fit")),
           TL_TREE("contacts",
                   tl_desk_count(tl_json_get_int(survey, "contacts"), "contact", "contacts")));
    return figures;
}

static void fill_one(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    if (strcmp(tl_json_get_str(row, "kind"), "reply") == 0)
        tl_desk_fill_reply(page, to, row);
    else
        tl_desk_fill_work(page, to, row);
}

static struct tl_json *others_of(struct tl_page *page, const struct tl_json *others,
                                 const char *said)
{
    struct tl_json *items = tl_json_array();
    struct tl_json *seen = tl_json_object();

    tl_json_set_bool(seen, said, true);
    TL_EACH_ITEM (each, others) {
        struct tl_json *item = tl_json_object();

        fill_one(page, item, each);
        if (tl_json_get(item, "open") != NULL ||
            tl_json_get(seen, tl_json_get_str(item, "label")) == NULL)
            tl_json_add(items, tl_json_keep(item));
        tl_json_set_bool(seen, tl_json_get_str(item, "label"), true);
        tl_json_free(item);
    }
    tl_json_free(seen);
    return items;
}

/* The row of a customer with several debts leads to all of them. */
static void fill_need(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const struct tl_json *whole = tl_json_get(row, "whole");
    struct tl_json *who;

    fill_one(page, to, row);
    tl_json_set(to, "others",
                others_of(page, tl_json_get(row, "others"), tl_json_get_str(to, "label")));
    if (whole == NULL)
        return;
    who = tl_json_keep(tl_json_get(to, "who"));
    tl_json_set(who, "link", tl_say("/customers/%s", tl_json_get_str(row, "case")));
    tl_json_set(who, "number",
                tl_say_count(tl_json_get_int(whole, "open"), "open invoice",
                             tl_page_is_alone(page) ? "open invoices" : "open cases"));
    tl_json_set(to, "owed",
                tl_say_amount(tl_json_get(whole, "net_minor"), tl_json_get(whole, "currency")));
    tl_json_set_bool(to, "past_due", false);
    tl_json_free(who);
}

static void add_overdue(struct tl_page *page)
{
    const struct tl_json *roll = tl_page_roll(page);
    const struct tl_json *totals = tl_json_get(roll, "totals");
    struct tl_json *overdue;
    struct tl_json *amounts;
    int64_t customers = 0;

    if (roll == NULL)
        return;
    overdue = tl_json_object();
    amounts = tl_json_array();
    TL_EACH_ITEM (sum, totals) {
        customers += tl_json_get_int(sum, "overdue");
        if (tl_json_get_int(sum, "overdue") > 0)
            tl_json_add(amounts, tl_say_amount(tl_json_get(sum, "past_due_minor"),
                                               tl_json_get(sum, "currency")));
    }
    tl_json_set(overdue, "amounts", amounts);
    tl_json_set(overdue, "customers", tl_desk_count(customers, "customer", "customers"));
    tl_json_set(page->data, "overdue", overdue);
}

/* The holds have rows of their own. */
static bool is_among_holds(const struct tl_page *page, const struct tl_json *problem)
{
    return tl_json_get_bool(page->data, "gate_holds_messages") &&
           tl_json_has_str(problem, "job", "send") && !tl_json_get_bool(problem, "failed");
}

/* The routine's texts name files and causes, and no people. */
static void add_troubles(struct tl_page *page, const struct tl_json *survey,
                         const struct tl_json *needs)
{
    const struct tl_json *problems = tl_json_get(needs, "problems");
    struct tl_json *shown = tl_json_array();
    int32_t closed_on;

    for (size_t i = 0; i < tl_json_count(problems) && i < NEEDS_SHOWN; i++) {
        const struct tl_json *problem = tl_json_at(problems, i);
        const char *mended = tl_alerts_page_of(tl_json_get_str(problem, "job"));
        struct tl_json *row;

        if (is_among_holds(page, problem))
            continue;
        row = tl_json_object();
        tl_json_share(row, problem, "failed");
        TL_SET(row, TL_BOOL("cards", strncmp(tl_json_get_str(problem, "job"), "card ", 5) == 0),
               TL_BOOL("books", tl_json_has_str(problem, "job", "books")),
               TL_TREE("text", tl_say_sentence(tl_json_get_str(problem, "text"))));
        if ((page->can & TL_CAN_ADMIN) != 0 && strcmp(mended, "/") != 0)
            tl_json_set_str(row, "mended", mended);
        tl_json_set(row, "at", tl_say_time(tl_json_get_int(problem, "at_s")));
        tl_desk_describe_dropped(page, row, problem);
        tl_json_add(shown, row);
    }
    TL_SET(page->data, TL_TREE("problems", shown),
           TL_TREE("more_problems",
                   tl_desk_count((int64_t)tl_json_count(problems) - (int64_t)NEEDS_SHOWN,
                                 "more problem", "more problems")),
           TL_TREE("clock_jump",
                   tl_desk_count(tl_json_get_int(needs, "clock_jump_days"), "day", "days")));
    if (tl_json_get(needs, "routine_stopped_s") != NULL)
        tl_json_set(page->data, "routine_stopped",
                    tl_say_time(tl_json_get_int(needs, "routine_stopped_s")));
    if (tl_date_parse(tl_bytes_str(tl_json_get_str(survey, "closed_on")), &closed_on) &&
        closed_on < tl_today() - 1)
        tl_json_set(page->data, "closed_on", tl_say_day(closed_on));
    if (tl_json_get(survey, "next_close_s") != NULL)
        tl_json_set(page->data, "next_close", tl_say_time(tl_json_get_int(survey, "next_close_s")));
    tl_json_set(page->data, "set_aside",
                tl_desk_count(tl_json_get_int(survey, "set_aside"), "debt is", "debts are"));
}

static void add_unbooked(struct tl_page *page, const struct tl_json *needs)
{
    const struct tl_json *rows = tl_json_get(needs, "unbooked");
    const int64_t count = tl_json_get_int(needs, "unbooked_count");
    struct tl_json *shown = tl_json_array();

    TL_EACH_ITEM (from, rows) {
        struct tl_json *row = tl_json_object();

        tl_json_share(row, from, "case number");
        tl_json_set(
            row, "amount",
            tl_say_amount(tl_json_get(from, "amount_minor"), tl_json_get(from, "currency")));
        tl_json_add(shown, row);
    }
    TL_SET(page->data, TL_TREE("unbooked", tl_desk_count(count, "loss is", "losses are")),
           TL_TREE("unbooked_cases", shown),
           TL_TREE("more_unbooked",
                   tl_desk_count(count - (int64_t)tl_json_count(rows), "more", "more")));
}

static void fill_bounce(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const unsigned needed = TL_CAN_PERSONAL | TL_CAN_COLLECT;

    tl_json_set(to, "at", tl_say_time(tl_json_get_int(row, "since_s")));
    if ((page->can & needed) == needed)
        tl_json_set(to, "mend",
                    tl_say("/customers/%s/contact?contact=%d", tl_json_get_str(row, "record"),
                           (int)tl_json_get_int(row, "contact")));
}

static void add_bounces(struct tl_page *page, const struct tl_json *needs)
{
    const struct tl_json *rows = tl_json_get(needs, "bounced");

    tl_json_set(page->data, "bounced", tl_desk_rows(page, rows, fill_bounce));
    tl_json_set(
        page->data, "more_bounced",
        tl_desk_count(tl_json_get_int(needs, "bounced_count") - (int64_t)tl_json_count(rows),
                      "more address has", "more addresses have"));
}

static void fill_taken_back(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_set(to, "amount",
                tl_say_amount(tl_json_get(row, "amount_minor"), tl_json_get(row, "currency")));
}

static struct tl_json *lateness_words(int64_t days)
{
    return days <= 0 ? tl_json_str("on time") : tl_say_count(days, "day late", "days late");
}

static void fill_slower(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_set(to, "earlier", lateness_words(tl_json_get_int(row, "earlier_days")));
    tl_json_set(to, "recent", lateness_words(tl_json_get_int(row, "recent_days")));
}

static struct tl_json *gaps_of(const struct tl_json *rows)
{
    struct tl_json *gaps = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        struct tl_json *gap = TL_OBJECT(
            TL_STR("client", tl_json_get_str(row, "client_name")),
            TL_TREE("text", tl_say_sentence(tl_json_get_str(row, "text"))),
            TL_TREE("debts",
                    tl_say_count(tl_json_get_int(row, "debts"), "debt waits", "debts wait")),
            TL_TREE("amount",
                    tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency"))),
            TL_BOOL("messages", tl_json_get_int(row, "messages_wait") > 0));

        tl_desk_date(gap, row, "deadline_on");
        tl_json_set(gap, "form", TL_LINK("/forms/facts", "client", tl_json_get_str(row, "client")));
        tl_json_add(gaps, gap);
    }
    return gaps;
}

static bool add_needs(struct tl_page *page, const struct tl_json *survey)
{
    struct tl_why why = {0};
    struct tl_json *needs;
    int64_t total;

    if (!tl_page_is_ok(page, tl_today_needs(page->ws, survey, NEEDS_SHOWN, &needs, &why), &why))
        return false;
    total = tl_json_get_int(needs, "total");
    TL_SET(page->data, TL_TREE("needs", tl_desk_rows(page, tl_json_get(needs, "rows"), fill_need)),
           TL_TREE("waiting", tl_desk_count(total + tl_json_get_int(needs, "bounced_count") +
                                                (int64_t)tl_json_count(tl_json_get(needs, "facts")),
                                            "item needs", "items need")),
           TL_TREE("more", tl_desk_count(total - tl_json_get_int(needs, "shown"), "more", "more")),
           TL_TREE("replies", tl_desk_count(tl_json_get_int(needs, "replies"), "reply", "replies")),
           TL_TREE("receipts", tl_desk_count(tl_json_get_int(needs, "receipts"),
                                             "receipt matches no debt", "receipts match no debt")));
    tl_desk_date(page->data, needs, "receipts_since");
    add_troubles(page, survey, needs);
    add_unbooked(page, needs);
    add_bounces(page, needs);
    tl_json_set(page->data, "gaps", gaps_of(tl_json_get(needs, "facts")));
    tl_json_set(page->data, "slower",
                tl_desk_rows(page, tl_json_get(needs, "slower"), fill_slower));
    tl_json_set(page->data, "more_slower", tl_json_keep(tl_json_get(needs, "more_slower")));
    tl_json_set(page->data, "taken_back",
                tl_desk_rows(page, tl_json_get(needs, "taken_back"), fill_taken_back));
    tl_json_free(needs);
    return true;
}

/* Only an admin can act on it.  The page is more urgent than this notice, so a failure hides it. */
static void add_older_rules(struct tl_page *page)
{
    struct tl_rules_standing standing;
    struct tl_why ignored = {0};

    if ((page->can & TL_CAN_ADMIN) == 0 ||
        tl_rules_standing(page->ws, &standing, &ignored) != TL_OK || !standing.older)
        return;
    tl_json_set(page->data, "older_rules", TL_OBJECT(TL_BOOL("alone", standing.alone)));
}

/* As above, a failure hides these. */
static void add_licenses(struct tl_page *page)
{
    struct tl_why ignored = {0};
    struct tl_json *licenses;

    if (tl_license_warnings(page->ws, &licenses, &ignored) != TL_OK)
        return;
    TL_EACH_ITEM (license, licenses) {
        struct tl_json *row = tl_json_keep(license);

        if (tl_json_get(row, "until_on") != NULL)
            tl_json_set(row, "until", tl_say_date(tl_json_get(row, "until_on")));
        tl_json_free(row);
    }
    tl_json_set(page->data, "licenses", licenses);
}

void tl_desk_today(struct tl_page *page)
{
    const struct tl_json *survey;
    struct tl_why why = {0};
    bool any = false;
    int64_t approvals;

    if (!tl_page_is_ok(page, tl_today_has_debts(page->ws, &any, &why), &why))
        return;
    tl_json_set(page->data, "day", tl_say_weekday(tl_today()));
    tl_json_set(page->data, "time", tl_say_clock(tl_now_s()));
    if ((page->can & TL_CAN_ADMIN) != 0)
        tl_page_newcomer_set(page);
    if (!any) {
        tl_desk_show(page, "today", "first", "Today");
        return;
    }
    survey = tl_desk_survey(page);
    tl_desk_add_callbacks(page);
    if (!tl_desk_add_sender(page) || !add_needs(page, survey) || !tl_desk_add_claim(page) ||
        !tl_desk_add_reviews(page) || !tl_desk_add_overpayments(page) ||
        !tl_desk_add_guest_requests(page))
        return;
    add_overdue(page);
    if (!tl_desk_add_outbox(page))
        return;
    tl_desk_add_guesses(page);
    add_older_rules(page);
    add_licenses(page);
    tl_stops_set(page, false);
    approvals = tl_desk_add_approvals(
        page, &(struct tl_today_part){.survey = survey, .count = APPROVALS_SHOWN});
    if (approvals < 0)
        return;
    tl_json_set(page->data, "all_approvals",
                approvals > (int64_t)APPROVALS_SHOWN ? tl_say_number(approvals) : NULL);
    if (survey != NULL) {
        tl_json_set(page->data, "figures", figures_of(survey));
        tl_desk_add_outgoing(page, survey, CAUSES_SHOWN);
        tl_desk_add_exports(page, survey);
    }
    tl_desk_show(page, "today", "today", "Today");
}
