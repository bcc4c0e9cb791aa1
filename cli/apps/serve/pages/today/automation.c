/* The holds of automatic acts, and the switch for all of them. */
#include "today.h"

#include "gate/holds.h"

static void fill_hold(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const bool quiet = tl_hold_cause(row)->quiet || tl_json_get(row, "overridden_until") != NULL;

    if ((tl_task_page_needs(tl_json_get_str(row, "page")) & ~page->can) == 0)
        tl_json_set_str(to, "mend", tl_json_get_str(row, "page"));
    tl_json_set(to, "text", tl_say_sentence(tl_json_get_str(row, "text")));
    tl_json_set(to, "remedy", tl_say_sentence(tl_json_get_str(row, "remedy")));
    tl_json_share(to, row, "holds cause");
    TL_SET(to,
           TL_STR("tone", tl_json_get_bool(row, "urgent") ? "bad"
                          : quiet                         ? ""
                                                          : "warn"),
           TL_TREE("since", tl_say_time(tl_json_get_int(row, "since_s"))),
           TL_TREE("debts", tl_desk_count(tl_json_get_int(row, "debts"), "debt", "debts")));
    if (tl_json_get(row, "currency") != NULL)
        tl_json_set(
            to, "owed",
            tl_say_money(tl_json_get_int(row, "owed_minor"), tl_json_get_int(row, "currency")));
    tl_desk_date(to, row, "overridden_until");
}

/* Only /automation lists them. */
static bool add_holds(struct tl_page *page, bool all)
{
    struct tl_json *shown = tl_json_array();
    struct tl_why why = {0};
    struct tl_json *rows;
    const bool went_well = tl_page_is_ok(page, tl_holds_read(page->ws, &rows, &why), &why);
    bool gate_holds = false;

    TL_EACH_ITEM (row, rows) {
        struct tl_json *hold;

        if (tl_hold_cause(row) == &tl_causes[TL_CAUSE_ALL_STOPPED])
            tl_json_set(page->data, "all_stopped", tl_say_time(tl_json_get_int(row, "since_s")));
        gate_holds = gate_holds || tl_hold_cause(row)->scope <= TL_SCOPE_SOURCE;
        if (!all)
            continue;
        hold = tl_json_object();
        fill_hold(page, hold, row);
        tl_json_add(shown, hold);
    }
    TL_SET(page->data, TL_TREE("holds", shown), TL_BOOL("gate_holds", gate_holds),
           TL_BOOL("gate_holds_messages", tl_holds_stop_messages(rows)));
    tl_json_free(rows);
    return went_well;
}

bool tl_desk_add_holds(struct tl_page *page)
{
    return add_holds(page, false);
}

void tl_desk_automation(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *rows;

    if (!add_holds(page, true))
        return;
    if (tl_page_is_ok(page, tl_held_debts_read(page->ws, &rows, &why), &why)) {
        tl_json_set(page->data, "rows", tl_desk_rows(page, rows, fill_hold));
        tl_desk_show(page, "sending", "automation", "Automation");
    }
    tl_json_free(rows);
}

static void turn(struct tl_page *page, bool on)
{
    struct tl_why why = {0};

    if (!tl_page_is_ok(page, tl_automation_switch(page->ws, on, &why), &why))
        return;
    tl_page_notice(page, on ? "automatic acts go on" : "you have stopped everything automatic");
    tl_page_go(page, "/");
}

void tl_desk_automation_stop(struct tl_page *page)
{
    turn(page, false);
}

void tl_desk_automation_start(struct tl_page *page)
{
    turn(page, true);
}
