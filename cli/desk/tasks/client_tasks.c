/* Finds what an agency and its clients have to tell each other, and numbers that were wrong. */
#include "tasks.h"

#include "base/money_text.h"
#include "timeline/line.h"
#include "wording/state_areas.h"

#include "tl/guest_work.h"
#include "tl/member_names.h"

#define ROWS_MAX 8 /* of one kind */
#define COLLECTS (TL_CAN_PERSONAL | TL_CAN_COLLECT)

struct client_tasks {
    struct tl_tasks *t;
    struct tl_json *names;
};

static const char *called(const struct client_tasks *c, const struct tl_json *row, const char *key)
{
    return tl_json_get(row, key) != NULL
               ? tl_member_called(c->t->ws, c->names, tl_json_get_str(row, key))
               : "the creditor";
}

/* The text follows the customer's name.  In the pattern, {member} is the party under `key`.
 * A page other than that of the requests is below the case's. */
static void add_row(const struct client_tasks *c, struct tl_task task, const struct tl_json *row,
                    const char *key, const char *pattern)
{
    struct tl_line line = {.currency = tl_json_get_int(row, "currency")};
    struct tl_json *values = TL_OBJECT(TL_STR("member", called(c, row, key)));
    TL_TEXT(page, "/cases/%s%s", tl_json_get_str(row, "case"), task.page);

    tl_json_share(values, row, "amount_minor owed_minor paid_on ended_on");
    tl_line_fill(&line, pattern, values);
    task.page = strcmp(task.page, "/requests") == 0 ? task.page : page;
    task.case_id = tl_json_get_str(row, "case");
    task.number = tl_json_get_chars(row, "number");
    tl_task_add(c->t, &task, "%s", line.text);
    tl_json_free(values);
}

static void add_requests(const struct client_tasks *c)
{
    struct tl_tasks *t = c->t;
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_sink_tree();
    int64_t count = 0;

    t->status = tl_op_client_requests.run(
        t->ws, &(struct tl_arguments){.operation = &tl_op_client_requests, .args = args}, sink,
        t->why);
    TL_EACH_ITEM (row, tl_json_get(tl_sink_tree_value(sink), "requests")) {
        const bool own = tl_json_get_bool(row, "asked_by_you");

        if (count++ < ROWS_MAX)
            add_row(c,
                    (struct tl_task){"requests", "/requests", own ? "Read" : "Answer",
                                     own ? COLLECTS : TL_CAN_MANAGE, tl_json_get_str(row, "text"),
                                     .mark = 1},
                    row, "guest",
                    own ? "is the subject of your request to {member}"
                        : "is the subject of a request from {member}");
    }
    tl_task_count(t, (struct tl_task){"more_requests", "/requests", "Open", .can = COLLECTS},
                  count - ROWS_MAX, "more request or answer waits",
                  "more requests or answers wait");
    tl_sink_free(sink);
    tl_json_free(args);
}

static void add_rest(struct tl_tasks *t, const char *list, const char *page, const char *words)
{
    const struct tl_json *found = tl_json_get(t->survey, list);
    const int64_t rest =
        tl_json_get_int(found, "count") - (int64_t)tl_json_count(tl_json_get(found, "rows"));

    if (rest > 0)
        tl_task_add(t, &(struct tl_task){"more_news", page, .can = TL_CAN_VIEW, .news = true},
                    "more %s: %" PRId64, words, rest);
}

static void add_news(const struct client_tasks *c)
{
    const struct tl_json *survey = c->t->survey;

    TL_EACH_ITEM (row, tl_json_get(tl_json_get(survey, "recalled"), "rows"))
        add_row(c,
                (struct tl_task){"recalled", "", .can = TL_CAN_VIEW, .news = true,
                                 .detail = "Make no more contact about this account."},
                row, "owner", "was recalled by {member} on {ended_on}");
    add_rest(c->t, "recalled", "/files", "accounts that were recalled this week");
    TL_EACH_ITEM (row, tl_json_get(tl_json_get(survey, "paid_directly"), "rows"))
        add_row(c, (struct tl_task){"paid_directly", "", .can = TL_CAN_VIEW, .news = true}, row,
                "owner",
                tl_json_get_int(row, "amount_minor") > 0
                    ? "paid {amount_minor} directly to {member} on {paid_on}"
                    : "had a direct payment to {member} reversed: {amount_minor}");
    add_rest(c->t, "paid_directly", "/money/remittances", "direct payments this week");
    TL_EACH_ITEM (row, tl_json_get(tl_json_get(survey, "wrong_numbers"), "rows"))
        add_row(c,
                (struct tl_task){"wrong_number", "/number", "Enter a number", COLLECTS,
                                 "The number on file was wrong, so no call is made.", .mark = 1},
                row, "owner", "owes {owed_minor}, and needs a new phone number");
    add_rest(c->t, "wrong_numbers", "/cases",
             "accounts that will ask for a phone number after these");
}

/* The agency sees such a debt nowhere else, because it was never placed. */
static void add_unlicensed(const struct client_tasks *c)
{
    TL_EACH_ITEM (row, tl_json_get(c->t->survey, "unplaced")) {
        const char *area = tl_json_get_str(row, "jurisdiction");
        const int64_t debts = tl_json_get_int(row, "debts");
        char name[TL_AREA_NAME_TEXT];
        TL_TEXT(page, "/settings/states/%s", area);

        if (tl_client_account_lacks_license(c->t->ws, tl_json_get_str(row, "owner"),
                                            tl_json_get_str(row, "one")))
            tl_task_add(
                c->t,
                &(struct tl_task){"unlicensed", page, "Enter the license", TL_CAN_DECIDE,
                                  "Once you have, the client can place them.", .mark = debts},
                "%s cannot place %" PRId64 " %s, because you have no license or no rules for %s",
                called(c, row, "owner"), debts, debts == 1 ? "account" : "accounts",
                tl_area_name(name, area));
    }
}

void tl_tasks_of_clients(struct tl_tasks *t)
{
    const struct client_tasks c = {t, tl_member_names(t->ws)};

    add_requests(&c);
    add_news(&c);
    add_unlicensed(&c);
    tl_json_free(c.names);
}
