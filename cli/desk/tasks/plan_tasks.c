/* Lists broken plans, and the plans and pauses that an upgrade has found half done. */
#include "tasks.h"

#include "base/today.h"
#include "records/links.h"
#include "reporting/upgrade_finding.h"

#define COLLECTS      (TL_CAN_PERSONAL | TL_CAN_COLLECT)
#define BROKEN_SHOWN  8u
#define UPGRADE_SHOWN 20
/* Staff may have meant what the upgrade found, so its rows leave by themselves. */
#define UPGRADE_DAYS 14

static void add_broken(struct tl_tasks *t)
{
    const struct tl_json *plans = tl_json_get(t->survey, "broken_plans");
    struct tl_task more = {"more_broken_plans", "/work", "Open", COLLECTS, .summed = true};

    for (uint64_t at = 0; at < tl_items_count(plans); at++) {
        const struct tl_today_item item = tl_items_at(plans, at);
        char id[TL_ID_TEXT_BYTES];
        char page[64];

        more.mark = (int64_t)item.leaf > more.mark ? (int64_t)item.leaf : more.mark;
        if (at >= BROKEN_SHOWN)
            continue;
        TL_COPY(id, TL_ID_TEXT(&item.case_id));
        TL_FORMAT(page, "/cases/%s", id);
        tl_task_add(t,
                    &(struct tl_task){"broken_plan", page, "Open", COLLECTS, .case_id = id,
                                      .mark = (int64_t)item.leaf, .summed = true},
                    "has broken a payment plan");
    }
    tl_task_count(t, more, (int64_t)tl_items_count(plans) - (int64_t)BROKEN_SHOWN,
                  "more payment plan was broken", "more payment plans were broken");
}

/* Whether the finding still holds. */
static bool is_left(struct tl_tasks *t, struct tl_casebook *book, const struct tl_db_row *row,
                    bool split)
{
    struct tl_case c;

    if (!tl_book_case_read(book, row, "record", &c))
        return false;
    if (split)
        return c.deal == TL_DEAL_PLAN && (int64_t)c.deal_leaf < tl_row_int(row, "leaf");
    return (c.manual_holds &
            ~tl_customer_holds(t->records, tl_cell_chars(tl_row_cell(row, "customer")))) != 0;
}

static void add_findings(struct tl_tasks *t, struct tl_casebook *book)
{
    int64_t count = 0;

    TL_EACH_ROW (row, book->db,
                 "SELECT u.kind, u.case_id, u.leaf, c.record, n.customer, n.number FROM"
                 " upgrade_finding u CROSS JOIN case_now c CROSS JOIN name n WHERE u.day > ? AND"
                 " c.case_id = u.case_id AND c.party <> 0 AND c.ended = 0 AND n.case_id = u.case_id"
                 " AND n.customer <> '' ORDER BY u.kind DESC, n.number",
                 TL_VALUES(tl_today() - UPGRADE_DAYS)) {
        const bool split = strcmp(tl_cell_chars(tl_row_cell(row, "kind")), TL_UPGRADE_SPLIT) == 0;
        const char *id = tl_cell_chars(tl_row_cell(row, "case_id"));
        const char *number = tl_cell_chars(tl_row_cell(row, "number"));
        char page[80];

        if (!is_left(t, book, row, split) || count++ >= UPGRADE_SHOWN)
            continue;
        TL_FORMAT(page, "/cases/%s/%s", id, split ? "plan-end" : "hold?from=customer");
        if (split)
            tl_task_add(t,
                        &(struct tl_task){TL_UPGRADE_SPLIT, page, "End the rest", COLLECTS,
                                          "The customer is asked for an installment that nobody "
                                          "agreed to.",
                                          id, .number = number},
                        "has a payment plan that has ended for only a part of its invoices");
        else
            tl_task_add(t,
                        &(struct tl_task){TL_UPGRADE_PAUSED, page, "Pause the customer",
                                          TL_CAN_PERSONAL | TL_CAN_PROTECT,
                                          "Other invoices get reminders. If you meant that, do "
                                          "nothing: this row leaves within two weeks.",
                                          id, .number = number},
                        "has a paused invoice, but is not paused as a customer");
    }
    tl_task_count(t,
                  (struct tl_task){"more_half_done", "/customers", .can = COLLECTS, .news = true},
                  count - UPGRADE_SHOWN, "more plan or pause will show once these are answered",
                  "more plans or pauses will show once these are answered");
}

void tl_tasks_of_plans(struct tl_tasks *t)
{
    struct tl_casebook *book;

    add_broken(t);
    t->status = tl_workspace_book(t->ws, &book, t->why);
    if (t->status != TL_OK)
        return;
    add_findings(t, book);
    t->status = tl_casebook_status(book, t->why);
}
