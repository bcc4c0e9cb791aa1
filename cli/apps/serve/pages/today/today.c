/* The first page: the day's figures, what needs a person, and what goes out. */
#include "today.h"

#include "base/today.h"
#include "settings/rules.h"

#include "tl/entry.h"

#include <string.h>

#define NEEDS_SHOWN     8u
#define CAUSES_SHOWN    4u
#define APPROVALS_SHOWN 3u

static struct tl_json *figures_of(const struct tl_json *survey)
{
    const struct tl_json *collected = tl_json_get(survey, "collected");
    struct tl_json *figures = tl_json_object();
    struct tl_json *amounts = tl_json_array();
    int64_t payments = 0;

    for (size_t i = 0; i < tl_json_count(collected); i++) {
        const struct tl_json *sum = tl_json_at(collected, i);

        tl_json_add(amounts, tl_say_amount(tl_json_get(sum, "collected_minor"),
                                           tl_json_get(sum, "currency")));
        payments += tl_json_get_int(sum, "payments");
    }
    tl_json_set(figures, "collected", amounts);
    tl_json_set(figures, "payments", tl_desk_count(payments, "payment", "payments"));
    tl_json_set(figures, "plans", tl_say_number(tl_json_get_int(survey, "plans")));
    tl_json_set(figures, "promises",
                tl_desk_count(tl_json_get_int(survey, "promises"), "promise", "promises"));
    tl_json_set(figures, "violations", tl_say_number(tl_json_get_int(survey, "violations")));
    tl_json_set(figures, "violated", tl_json_bool(tl_json_get_int(survey, "violations") > 0));
    tl_json_set(figures, "misfits",
                tl_desk_count(tl_json_get_int(survey, "misfits"), "record did not fit",
                              "records did not fit"));
    tl_json_set(figures, "contacts",
                tl_desk_count(tl_json_get_int(survey, "contacts"), "contact", "contacts"));
    return figures;
}

static void fill_need(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    if (strcmp(tl_json_get_str(row, "kind"), "reply") == 0)
        tl_desk_fill_reply(page, to, row);
    else
        tl_desk_fill_work(page, to, row);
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
        struct tl_json *row = tl_json_object();

        tl_desk_copy(row, problem, "failed");
        tl_json_set(row, "text", tl_say_sentence(tl_json_get_str(problem, "text")));
        tl_json_set(row, "at", tl_say_time(tl_json_get_int(problem, "at_s")));
        tl_json_add(shown, row);
    }
    tl_json_set(page->data, "problems", shown);
    tl_json_set(page->data, "more_problems",
                tl_desk_count((int64_t)tl_json_count(problems) - (int64_t)NEEDS_SHOWN,
                              "more problem", "more problems"));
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

static bool add_needs(struct tl_page *page, const struct tl_json *survey)
{
    struct tl_why why = {0};
    struct tl_json *needs;
    int64_t total;

    if (!tl_desk_went_well(page, tl_today_needs(page->ws, survey, NEEDS_SHOWN, &needs, &why), &why))
        return false;
    total = tl_json_get_int(needs, "total");
    tl_json_set(page->data, "needs", tl_desk_rows(page, tl_json_get(needs, "rows"), fill_need));
    tl_json_set(page->data, "waiting", tl_desk_count(total, "item needs", "items need"));
    tl_json_set(
        page->data, "more",
        tl_desk_count(total - (int64_t)tl_json_count(tl_json_get(needs, "rows")), "more", "more"));
    tl_json_set(page->data, "replies",
                tl_desk_count(tl_json_get_int(needs, "replies"), "reply", "replies"));
    tl_json_set(page->data, "receipts",
                tl_desk_count(tl_json_get_int(needs, "receipts"), "receipt matches no debt",
                              "receipts match no debt"));
    tl_desk_date(page->data, needs, "receipts_since");
    add_troubles(page, survey, needs);
    tl_json_free(needs);
    return true;
}

/* Only an admin can act on it.  The page is more urgent than this notice, so a failure hides it. */
static void add_older_rules(struct tl_page *page)
{
    struct tl_rules_standing standing;
    struct tl_why ignored = {0};
    struct tl_json *older;

    if ((page->can & TL_CAN_ADMIN) == 0 ||
        tl_rules_standing(page->ws, &standing, &ignored) != TL_OK || !standing.older)
        return;
    older = tl_json_object();
    tl_json_set(older, "alone", tl_json_bool(standing.alone));
    tl_json_set(page->data, "older_rules", older);
}

void tl_desk_today(struct tl_page *page)
{
    const struct tl_json *survey;
    struct tl_why why = {0};
    bool any = false;
    int64_t approvals;

    if (!tl_desk_went_well(page, tl_today_has_debts(page->ws, &any, &why), &why))
        return;
    tl_json_set(page->data, "day", tl_say_weekday(tl_today()));
    tl_json_set(page->data, "time", tl_say_clock(tl_now_s()));
    if (!any) {
        tl_desk_show(page, "today", "first", "Today");
        return;
    }
    survey = tl_desk_survey(page);
    if (!add_needs(page, survey) || !tl_desk_add_sender(page) || !tl_desk_add_claim(page) ||
        !tl_desk_add_reviews(page))
        return;
    tl_desk_add_guesses(page);
    add_older_rules(page);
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
