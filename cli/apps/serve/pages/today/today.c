/* The first page: what needs a person, and three figures. */
#include "today.h"

#include "web/picker.h"

#include "base/today.h"
#include "doctor/doctor.h"
#include "office_settings/rules.h"
#include "pages/areas.h"
#include "workspace/bureau_work.h"

#define NEEDS_SHOWN 8u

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

/* A consumer's dispute may need a verification instead. */
static const char *form_for(struct tl_page *page, const struct tl_json *row)
{
    return tl_json_has_str(row, "rule", "work.dispute") && (page->can & TL_CAN_DECIDE) != 0 &&
                   !tl_page_shows_consumer_law(page)
               ? "/dispute-end"
               : "";
}

/* The row of a customer with several debts leads to all of them. */
static void fill_need(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const struct tl_json *whole = tl_json_get(row, "whole");
    struct tl_json *who;

    fill_one(page, to, row);
    tl_json_set(to, "others",
                others_of(page, tl_json_get(row, "others"), tl_json_get_str(to, "label")));
    if (tl_json_get(to, "open") == NULL)
        tl_json_set(to, "open",
                    tl_say("/cases/%s%s", tl_json_get_str(row, "case"), form_for(page, row)));
    tl_json_set_str(to, "button",
                    tl_json_has_str(row, "kind", "reply") ? "Read"
                    : form_for(page, row)[0] != '\0'      ? "Answer"
                                                          : "Open");
    if (whole == NULL)
        return;
    who = tl_json_keep(tl_json_get(to, "who"));
    tl_json_set(who, "link", tl_say("/customers/%s", tl_json_get_str(row, "case")));
    tl_json_set(who, "number",
                tl_say_count(tl_json_get_int(whole, "open"), "open invoice",
                             tl_page_is_alone(page) ? "open invoices" : "open cases"));
    tl_json_set(to, "owed",
                tl_say_amount(tl_json_get(whole, "owed_minor"), tl_json_get(whole, "currency")));
    tl_json_set_bool(to, "past_due", false);
    tl_json_free(who);
}

static void add_overdue(struct tl_page *page, const struct tl_json *roll)
{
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

static void add_collected(struct tl_page *page, const struct tl_json *survey)
{
    struct tl_json *amounts = tl_json_array();
    int64_t payments = 0;

    TL_EACH_ITEM (sum, tl_json_get(survey, "collected")) {
        tl_json_add(amounts, tl_say_amount(tl_json_get(sum, "collected_minor"),
                                           tl_json_get(sum, "currency")));
        payments += tl_json_get_int(sum, "payments");
    }
    tl_json_set(page->data, "figures",
                TL_OBJECT(TL_TREE("collected", amounts),
                          TL_TREE("payments", tl_desk_count(payments, "payment", "payments"))));
}

/* ---- tasks ---- */

/* What a hold is about, what waits, and what to do, in place of its line for a terminal. */
static void describe_hold(struct tl_page *page, struct tl_json *to, const struct tl_json *hold,
                          bool named)
{
    const int64_t debts = tl_json_get_int(hold, "debts");
    struct tl_json *owed = tl_say_row_amount(hold, "owed_minor");
    struct tl_json *count = tl_say_count(debts, tl_page_is_alone(page) ? "invoice" : "account",
                                         tl_page_is_alone(page) ? "invoices" : "accounts");
    struct tl_json *remedy = tl_say_sentence(tl_json_get_str(hold, "remedy"));

    tl_json_set(to, "text",
                named ? tl_say("owes %s: %s.", tl_json_chars(owed), tl_json_get_str(hold, "text"))
                      : tl_say_sentence(tl_json_get_str(hold, "text")));
    TL_TEXT(scope, " for %s with %s owed", tl_json_chars(count),
            owed != NULL ? tl_json_chars(owed) : "");
    tl_json_set(to, "detail",
                tl_say("%s Until then this holds %s%s.", tl_json_chars(remedy),
                       tl_json_get_str(hold, "holds"), owed != NULL && !named ? scope : ""));
    tl_json_free(owed);
    tl_json_free(count);
    tl_json_free(remedy);
}

static void fill_task(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const bool named = tl_json_get(row, "case") != NULL;
    const char *text = tl_json_get_str(row, "text");
    /* Other texts can quote a file's name, which must stay as it is. */
    const bool cause =
        tl_json_has_str(row, "what", "blocked") || tl_json_has_str(row, "what", "not_sent");

    tl_json_share(to, row, "button");
    TL_SET(to, TL_BOOL("named", named), TL_STR("link", tl_json_get_str(row, "page")),
           TL_TREE("text", cause   ? tl_desk_cause_within(text, !named)
                           : named ? tl_json_str(text)
                                   : tl_say_sentence(text)),
           TL_BOOL("urgent", tl_json_get_bool(row, "urgent") || tl_json_get_bool(row, "failed")));
    if (tl_json_get(row, "detail") != NULL)
        tl_json_set(to, "detail", tl_say_sentence(tl_json_get_str(row, "detail")));
    if (tl_json_get(row, "hold") != NULL)
        describe_hold(page, to, tl_json_get(row, "hold"), named);
    tl_desk_describe_dropped(page, to, row);
}

/* The caller gets the row.  That of a hold on one debt then names its customer. */
static struct tl_json *with_its_debt(const struct tl_json *task)
{
    const struct tl_json *hold = tl_json_get(task, "hold");
    struct tl_json *row = tl_json_keep(task);

    if (tl_json_get_int(hold, "debts") == 1 && tl_json_get(hold, "currency") != NULL)
        tl_json_share_given(row, hold, "case");
    return row;
}

/* Only an admin can act on these.  The page is more urgent than they are, so a failure hides them.
 */
static void add_admins_tasks(struct tl_page *page, struct tl_json *tasks)
{
    struct tl_rules_standing standing;

    if (tl_json_get(page->data, "newcomer") != NULL)
        tl_desk_task(
            tasks, tl_say("“%s” asks to join the ledger", tl_json_get_str(page->data, "newcomer")),
            "/settings/joining", "Review the request");
    if ((page->can & TL_CAN_ADMIN) != 0 &&
        tl_rules_standing(page->ws, &standing, &(struct tl_why){0}) == TL_OK && standing.older)
        tl_desk_task(tasks, tl_json_str("Newer rules are available for your ledger"),
                     "/settings/rules", "Review them");
}

/* Returns how many there are; -1 after a refusal. */
static int64_t add_tasks(struct tl_page *page, const struct tl_json *survey,
                         const struct tl_json *roll)
{
    const bool collects = !tl_member_is_bureau(page->ws);
    struct tl_json *lists[] = {tl_json_array(), tl_json_array()}; /* tasks, and news */
    struct tl_json *found = tl_doctor_tasks(page->ws);
    struct tl_json *all = NULL;
    struct tl_why why = {0};
    int64_t count = -1;
    int64_t holds = 0;

    if (collects)
        tl_desk_add_callbacks(page, lists[0]);
    if (tl_page_is_ok(page, tl_today_tasks(page->ws, survey, roll, found, &all, &why), &why) &&
        (!collects || tl_desk_add_outbox(page, lists[0]))) {
        TL_EACH_ITEM (row, all)
            if (tl_json_has_str(row, "what", "hold"))
                holds++;
            else if (!tl_json_get_bool(row, "summed") &&
                     ((unsigned)tl_json_get_int(row, "can") & ~page->can) == 0)
                tl_json_add(lists[tl_json_get_bool(row, "news")], with_its_debt(row));
        add_admins_tasks(page, lists[0]);
        count = (int64_t)tl_json_count(lists[0]);
        TL_SET(
            page->data, TL_TREE("tasks", tl_desk_rows(page, lists[0], fill_task)),
            TL_TREE("news", tl_desk_rows(page, lists[1], fill_task)),
            TL_TREE("other_holds", tl_desk_count(holds, "other hold needs", "other holds need")));
    }
    tl_json_free(all);
    tl_json_free(found);
    tl_json_free(lists[0]);
    tl_json_free(lists[1]);
    return count;
}

static bool add_needs(struct tl_page *page, const struct tl_json *survey, int64_t tasks)
{
    struct tl_why why = {0};
    struct tl_json *needs;
    int64_t rows;
    int64_t more;

    if (!tl_page_is_ok(page, tl_today_needs(page->ws, survey, NEEDS_SHOWN, &needs, &why), &why))
        return false;
    /* A row counts once, although it can stand for several of a customer's items. */
    rows = (int64_t)tl_json_count(tl_json_get(needs, "rows"));
    more = tl_json_get_int(needs, "total") - tl_json_get_int(needs, "shown");
    TL_SET(
        page->data, TL_TREE("needs", tl_desk_rows(page, tl_json_get(needs, "rows"), fill_need)),
        TL_TREE("waiting", tl_desk_count(tasks + rows + more, "item needs", "items need")),
        TL_TREE("more", tl_desk_count(more, "more", "more")),
        TL_TREE("replies", tl_desk_count(tl_json_get_int(needs, "replies"), "reply", "replies")));
    tl_json_free(needs);
    return true;
}

void tl_desk_today(struct tl_page *page)
{
    const struct tl_json *survey;
    const struct tl_json *roll;
    struct tl_why why = {0};
    bool any = false;
    int64_t tasks;

    if (!tl_page_is_ok(page, tl_today_has_debts(page->ws, &any, &why), &why))
        return;
    tl_json_set(page->data, "day", tl_say_weekday(tl_today()));
    tl_json_set(page->data, "time", tl_say_clock(tl_now_s()));
    if ((page->can & TL_CAN_ADMIN) != 0)
        tl_page_newcomer_set(page);
    if (tl_member_is_bureau(page->ws)) {
        if (add_tasks(page, NULL, NULL) >= 0)
            tl_credit_today(page);
        return;
    }
    if (!any) {
        tl_desk_show(page, "today", "first", "Today");
        return;
    }
    survey = tl_desk_survey(page);
    roll = tl_page_roll(page);
    if (!tl_desk_add_sender(page) || (tasks = add_tasks(page, survey, roll)) < 0 ||
        !add_needs(page, survey, tasks) || !tl_desk_add_claim(page))
        return;
    add_overdue(page, roll);
    if (survey != NULL) {
        add_collected(page, survey);
        tl_desk_add_outgoing(page, survey);
    }
    tl_desk_show(page, "today", "today", "Today");
}
