/* What a list, a bank file or an undo would change, or has changed. */
#include "money.h"

#include "pages/areas.h"
#include "web/words.h"

#include "tl/uploads.h"

static const char *const words[] = {
    /* of a list */
    "new", "New", "gone", "No longer open", "marked paid", "Marked paid", "void", "Void",
    "written off", "Written off", "lower", "Lower", "higher", "Higher", "due date", "New due date",
    "caught up", "Already recorded", "reassigned", "Another customer", "not recorded",
    "Cannot be recorded", "blocked", "Blocked", "newer than the list", "Newer than the list",
    "not on the list yet", "Not on the list yet", "only on the ledger",
    "Your own fees and interest", "ledger", "Open before", "list", "Total of the list",
    /* of a bank file */
    "posted", "Matched", "waiting", "Needs a person", "aside", "Set aside", "recorded",
    "Known already", TL_UPLOAD_PROBLEMS, "Exceptions", NULL};

static void figure_add(struct tl_page *page, const char *label, struct tl_json *take_value,
                       struct tl_json *take_note)
{
    struct tl_json *figure = tl_money_add(page->data, "figures");

    TL_SET(figure, TL_STR("label", label), TL_TREE("value", take_value),
           TL_TREE("note", take_note));
}

static int64_t group_rows(const struct tl_json *view, const char *group)
{
    const struct tl_json *groups = tl_json_get(view, "groups");
    int64_t rows = 0;

    TL_EACH_ITEM (item, groups)
        if (group != NULL ? tl_json_has_str(item, "group", group)
                          : !tl_json_has_str(item, "group", TL_UPLOAD_PROBLEMS))
            rows += tl_json_get_int(item, "rows");
    return rows;
}

static struct tl_json *sum_add(struct tl_page *page, const char *label, const struct tl_json *row,
                               const char *key)
{
    struct tl_json *sum = tl_money_add(page->data, "sums");

    tl_json_set_str(sum, "label", label);
    tl_json_set(sum, "amount", tl_say_row_amount(row, key));
    return sum;
}

/* ---- a list ---- */

static void change_add(struct tl_page *page, const struct tl_json *view, const struct tl_json *row)
{
    static const char blocked[] = "blocked: ";
    const char *note = tl_json_get_str(row, "note");
    const bool is_new = tl_json_has_str(row, "change", "new");
    const bool bad =
        tl_json_get_bool(row, "blocked") || tl_json_has_str(row, "change", "not recorded");
    struct tl_json *item = tl_money_add(page->data, "changes");

    tl_page_saw(page, tl_json_get_str(row, "case"));
    if (tl_json_get(row, "ledger_minor") != NULL ? !tl_json_has_str(row, "change", "not recorded")
                                                 : tl_json_has_str(view, "state", "recorded"))
        tl_json_share(item, row, "case");
    tl_json_set(item, "number", tl_page_account(tl_json_get_str(row, "number")));
    tl_json_share(item, row, "name");
    TL_SET(item, TL_STR("change", tl_money_wording(words, tl_json_get_str(row, "change"))),
           TL_STR("tone", bad                                        ? "bad"
                          : is_new                                   ? "info"
                          : tl_json_has_str(row, "change", "higher") ? "warn"
                                                                     : ""),
           TL_TREE("before", tl_say_row_amount(row, "ledger_minor")),
           TL_TREE("listed", tl_say_row_amount(row, "list_minor")),
           TL_TREE("due", tl_say_date(tl_json_get(row, "due_on"))));
    if (tl_json_get_bool(row, "blocked"))
        tl_json_set_str(item, "change", "Blocked");
    if (!tl_json_has_str(row, "note", ""))
        tl_json_set(
            item, "note",
            tl_say_sentence(note +
                            (strncmp(note, blocked, strlen(blocked)) == 0 ? strlen(blocked) : 0)));
    if (bad)
        tl_json_share(item, row, "line");
}

/* Gives the list's total, if it has one currency. */
static struct tl_json *bridge_set(struct tl_page *page, const struct tl_json *bridge)
{
    const struct tl_json *total = NULL;
    size_t totals = 0;

    TL_EACH_ITEM (step, bridge) {
        struct tl_json *sum = sum_add(page, tl_money_wording(words, tl_json_get_str(step, "step")),
                                      step, "amount_minor");

        tl_json_set(sum, "count", tl_say_number(tl_json_get_int(step, "items")));
        tl_json_set_bool(sum, "total", tl_json_has_str(step, "step", "list"));
        if (tl_json_has_str(step, "step", "list") && totals++ == 0)
            total = step;
    }
    if (totals == 1)
        return tl_say_row_amount(total, "amount_minor");
    return totals == 0 ? tl_json_str("Nothing")
                       : tl_say_count((int64_t)totals, "currency", "currencies");
}

static void skipped_set(struct tl_page *page, const struct tl_json *skipped)
{
    TL_EACH_ITEM (row, skipped) {
        struct tl_json *item = tl_money_add(page->data, "skipped");

        TL_SET(item, TL_TREE("label", tl_say_label(tl_json_get_str(row, "reason"))),
               TL_TREE("count", tl_say_count(tl_json_get_int(row, "rows"), "row", "rows")),
               TL_TREE("amount", tl_say_row_amount(row, "sum_minor")));
        tl_json_share(item, row, "line");
    }
    tl_json_set_bool(page->data, "has_skipped", tl_json_count(skipped) > 0);
}

/* A column whose texts customers will see. */
static void seen_set(struct tl_page *page, const struct tl_json *result, const char *key)
{
    char heading[128] = "none";

    tl_money_layout_find(heading, tl_json_get_str(result, "layout"), key);
    if (strcmp(heading, "none") == 0)
        return;
    tl_json_set_str(tl_money_add(page->data, "seen_columns"), "heading", heading);
    tl_json_set_bool(page->data, "has_seen", true);
}

static void list_set(struct tl_page *page, const struct tl_json *view, const struct tl_json *result)
{
    static const char *const ties[] = {"none",    "The file has no total to check",
                                       "agree",   "Agrees with the file's own total",
                                       "differ",  "Differs from the file's own total",
                                       "cut off", "The file looks cut off",
                                       NULL};
    const struct tl_json *rows = tl_json_get(view, "rows");
    const int64_t changes = group_rows(view, NULL);

    TL_EACH_ITEM (row, rows)
        change_add(page, view, row);
    figure_add(page, "Total of the list", bridge_set(page, tl_json_get(result, "bridge")),
               tl_json_str(tl_money_wording(ties, tl_json_get_str(result, "totals"))));
    figure_add(page, "Open items", tl_say_number(tl_json_get_int(result, "items")),
               tl_say_count(tl_json_get_int(result, "customers"), "customer", "customers"));
    figure_add(page, "Changes", tl_say_number(changes),
               tl_say_count(group_rows(view, "new"), "is new", "are new"));
    figure_add(page, "Names and addresses", tl_say_number(tl_json_get_int(result, "people")),
               tl_json_str("Counted once for each invoice"));
    skipped_set(page, tl_json_get(result, "skipped"));
    tl_json_set(page->data, "as_of", tl_say_date(tl_json_get(result, "as_of")));
    tl_json_share(page->data, result, "source");
    tl_json_share(page->data, result, "unused_columns");
    tl_json_share(page->data, result, "unused_customer_columns");
    tl_json_set_bool(page->data, "has_unused",
                     tl_json_get(result, "unused_columns") != NULL ||
                         tl_json_get(result, "unused_customer_columns") != NULL);
    seen_set(page, result, "po_number");
    seen_set(page, result, "description");
    if (tl_json_get_int(result, "outside") > 0)
        tl_json_set(page->data, "outside",
                    tl_say_count(tl_json_get_int(result, "outside"), "other open debt is",
                                 "other open debts are"));
}

/* ---- a bank file ---- */

static void bank_sums_set(struct tl_page *page, const struct tl_json *total)
{
    static const char *const parts[][2] = {{"posted_minor", "Matched"},
                                           {"waiting_minor", "Needs a person"},
                                           {"set_aside_minor", "Set aside"},
                                           {"known_minor", "Known already"},
                                           {"held_minor", "Held"}};
    static const char *const others[][2] = {{"returned_minor", "Payments returned"},
                                            {"from_inbox_minor", "Matched from the inbox"},
                                            {"debits_minor", "Money out"}};

    for (size_t i = 0; i < TL_COUNT(parts); i++)
        if (i < 2 || tl_json_get_int(total, parts[i][0]) != 0)
            (void)sum_add(page, parts[i][1], total, parts[i][0]);
    tl_json_set_bool(sum_add(page, "Money in", total, "credits_minor"), "total", true);
    for (size_t i = 0; i < TL_COUNT(others); i++)
        if (tl_json_get_int(total, others[i][0]) != 0)
            (void)sum_add(page, others[i][1], total, others[i][0]);
    if (tl_json_get_int(total, "not_booked") > 0)
        tl_json_set(tl_money_add(page->data, "pending"), "count",
                    tl_say_count(tl_json_get_int(total, "not_booked"), "entry is", "entries are"));
}

#define ADVICE_SHOWN 50u

static void advice_set(struct tl_page *page, const struct tl_json *advice)
{
    for (size_t i = 0; i < tl_json_count(advice) && i < ADVICE_SHOWN; i++) {
        const struct tl_json *row = tl_json_at(advice, i);
        struct tl_json *item = tl_money_add(page->data, "advised");

        tl_json_share(item, row, "payer reference");
        TL_SET(item, TL_TREE("amount", tl_say_row_amount(row, "amount_minor")),
               TL_BOOL("linked", !tl_json_has_str(row, "entry", "")));
    }
    tl_json_set(page->data, "has_advice",
                tl_json_count(advice) > 0
                    ? tl_say_count((int64_t)tl_json_count(advice), "payment", "payments")
                    : NULL);
}

static void bank_set(struct tl_page *page, const struct tl_json *view, const struct tl_json *result)
{
    static const char *const checks[] = {
        "none",   "The file has no balances to check", "agree", "The file's balances agree",
        "differ", "The file's balances do not add up", NULL};
    const struct tl_json *rows = tl_json_get(view, "rows");
    const struct tl_json *totals = tl_json_get(result, "totals");
    const struct tl_json *total = tl_json_at(totals, 0);

    TL_EACH_ITEM (row, rows) {
        struct tl_json *item = tl_money_add(page->data, "entries");

        tl_money_entry(page, item, row);
        if (tl_json_has_str(view, "state", "recorded"))
            tl_json_set(item, "id", tl_json_keep(tl_json_get(row, "entry")));
        else if (tl_json_has_str(row, "state", "posted"))
            tl_json_set_str(item, "state",
                            tl_json_get_int(row, "amount_minor") < 0 ? "Reverses a payment"
                                                                     : "Matched");
    }
    TL_EACH_ITEM (each, totals)
        bank_sums_set(page, each);
    tl_json_set_bool(page->data, "to_inbox", group_rows(view, "waiting") > 0);
    advice_set(page, tl_json_get(result, "advice"));
    if (tl_json_count(totals) != 1 || tl_json_count(tl_json_get(result, "advice")) > 0)
        return;
    figure_add(
        page, "Money in", tl_say_row_amount(total, "credits_minor"),
        tl_json_str(tl_money_wording(
            checks, tl_json_get_str(tl_json_at(tl_json_get(result, "files"), 0), "balances"))));
    figure_add(page, "Matched", tl_say_row_amount(total, "posted_minor"),
               tl_json_str("The invoice is certain"));
    figure_add(page, "Needs a person", tl_say_row_amount(total, "waiting_minor"),
               tl_json_str("Goes to the inbox"));
    figure_add(page, "Known already", tl_say_row_amount(total, "known_minor"),
               tl_json_str("Never posted twice"));
}

/* ---- an undo ---- */

static void undo_set(struct tl_page *page, const struct tl_json *view, const struct tl_json *result)
{
    const struct tl_json *rows = tl_json_get(view, "rows");
    const struct tl_json *run = tl_json_get(result, "run");

    TL_EACH_ITEM (row, rows) {
        struct tl_json *item = tl_money_add(page->data, "steps");

        tl_page_saw(page, tl_json_get_str(row, "case"));
        tl_json_share(item, row, "case");
        tl_json_set(item, "number",
                    tl_json_has_str(row, "number", "")
                        ? tl_json_str("Without a number")
                        : tl_page_account(tl_json_get_str(row, "number")));
        tl_json_share(item, row, "customer stays");
        tl_json_set(item, "effect",
                    tl_say_sentence(tl_json_get_str(
                        row, tl_json_get_bool(row, "stays") ? "reason" : "effect")));
    }
    tl_json_share(page->data, run, "file");
    TL_SET(page->data, TL_TREE("as_of", tl_say_date(tl_json_get(run, "as_of"))),
           TL_TREE("reversed", tl_say_number(tl_json_get_int(result, "reversed"))),
           TL_TREE("staying", tl_say_number(tl_json_get_int(result, "staying"))));
}

/* ---- all three ---- */

static void filter_add(struct tl_page *page, const char *path, const char *group, int64_t rows)
{
    const char *shown = tl_page_value(page, "show");
    struct tl_json *filter = tl_money_add(page->data, "filters");

    TL_SET(filter, TL_TREE("link", TL_LINK(path, "show", group)),
           TL_STR("label", group != NULL ? tl_money_wording(words, group) : "All"),
           TL_TREE("count", tl_say_number(rows)),
           TL_BOOL("current",
                   group == NULL ? shown == NULL : shown != NULL && strcmp(shown, group) == 0));
}

void tl_money_result(struct tl_page *page, const struct tl_json *view)
{
    const struct tl_json *result = tl_json_get(view, "result");
    const struct tl_json *groups = tl_json_get(view, "groups");
    const int64_t problems = group_rows(view, TL_UPLOAD_PROBLEMS);
    const bool undo = tl_json_has_str(view, "kind", "undo");
    TL_TEXT(path, "/money/uploads/%s", tl_json_get_str(view, "id"));

    (undo                                    ? undo_set
     : tl_json_has_str(view, "kind", "list") ? list_set
                                             : bank_set)(page, view, result);
    if (tl_json_count(groups) > (undo ? 0u : 1u))
        filter_add(page, path, NULL,
                   undo ? tl_json_get_int(result, "reversed") + tl_json_get_int(result, "staying")
                        : group_rows(view, NULL));
    for (size_t i = 0; i < tl_json_count(groups) && tl_json_get(page->data, "filters") != NULL; i++)
        filter_add(page, path, tl_json_get_str(tl_json_at(groups, i), "group"),
                   tl_json_get_int(tl_json_at(groups, i), "rows"));
    if (problems > 0)
        tl_json_set(page->data, "problems", tl_say_count(problems, "row", "rows"));
    tl_json_set_bool(page->data, "has_rows", tl_json_count(tl_json_get(view, "rows")) > 0);
    tl_json_set_bool(page->data, "has_result", true);
    tl_page_pager(page, &(struct tl_page_list){.path = path,
                                               .keeps = "show",
                                               .total = tl_json_get_int(view, "row_count")});
}
