/* Describes a plan: the list, its differences from the ledger, and the sums between the two. */
#include "plan.h"

#include "base/mem.h"
#include "result/emit.h"

#include <stdckdint.h>

#define NOT_CSV (TL_IN_TABLE | TL_IN_JSON)

static const struct tl_column summary_columns[] = {
    TL_COLUMN("file", "file", TEXT),
    TL_COLUMN("source", "source", TEXT),
    TL_COLUMN("as_of", "as of", DATE, .in = TL_IN_JSON),
    TL_COLUMN("as_of_from", "as of", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("day", "as of", TEXT, .in = TL_IN_TABLE),
    TL_COLUMN("rows", "rows", NUMBER),
    TL_COLUMN("items", "open items", NUMBER),
    TL_COLUMN("customers", "customers", NUMBER),
    TL_COLUMN("totals", "file's totals", WORD),
    TL_COLUMN("terms", "new cases", TEXT, .in = TL_IN_TABLE),
    TL_COLUMN("policy", "policy", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("debt_class", "class", WORD, .in = TL_IN_JSON),
    TL_COLUMN("jurisdiction", "jurisdiction", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("layout", "layout", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("remembered", "remembered", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("outside", "other open debts", NUMBER),
    TL_COLUMN("people", "names and addresses", NUMBER),
    TL_COLUMN("unused_columns", "columns not used", TEXT),
    TL_COLUMN("unused_customer_columns", "customers' not used", TEXT),
    TL_COLUMN("recorded", "recorded", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("run", "run", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("entries", "entries", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_column layout_columns[] = {TL_COLUMN("text", "layout", PROSE),
                                                  TL_COLUMN_END};
static const struct tl_column skipped_columns[] = {
    TL_COLUMN("reason", "reason", WORD),
    TL_COLUMN("rows", "rows", NUMBER),
    TL_COLUMN("sum_minor", "sum", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("line", "first line", NUMBER),
    TL_COLUMN_END};
static const struct tl_column change_columns[] = {
    TL_COLUMN("change", "change", WORD, .rank = 1),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "number", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("name", "customer", TEXT, .rank = 5, .personal = true),
    TL_COLUMN("kind", "kind", WORD, .in = TL_IN_DATA),
    TL_COLUMN("ledger_minor", "ledger", MONEY, .rank = 4),
    TL_COLUMN("list_minor", "list", MONEY, .rank = 3),
    TL_COLUMN("change_minor", "difference", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("currency", "cur.", CURRENCY),
    TL_COLUMN("due_on", "due", DATE, .in = TL_IN_DATA),
    TL_COLUMN("line", "line", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("blocked", "blocked", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("note", "note", TEXT, .rank = 6),
    TL_COLUMN("flagged", "denied or flagged", FLAG, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_column bridge_columns[] = {
    TL_COLUMN("step", "step", WORD), TL_COLUMN("items", "items", NUMBER),
    TL_COLUMN("amount_minor", "amount", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA), TL_COLUMN_END};
static const struct tl_column stop_columns[] = {
    TL_COLUMN("check", "check", WORD), TL_COLUMN("reason", "reason", TEXT),
    TL_COLUMN("allowed", "allowed", FLAG), TL_COLUMN_END};

enum { SUMMARY, LAYOUT, SKIPPED, CHANGES, BRIDGE, STOPS };

const struct tl_shape tl_reconcile_shape = {
    .name = "reconcile",
    .title = "A list of open items, compared with the ledger",
    .section = {{.in = NOT_CSV, .columns = summary_columns},
                {.key = "layout_text",
                 .title = "How the file was read",
                 .in = TL_IN_TABLE,
                 .columns = layout_columns},
                {.key = "skipped",
                 .title = "Rows that are not open items",
                 .list = true,
                 .in = NOT_CSV,
                 .columns = skipped_columns},
                {.key = "changes",
                 .title = "Differences",
                 .empty = "None.",
                 .list = true,
                 .columns = change_columns},
                {.key = "bridge",
                 .title = "From the ledger to the list",
                 .list = true,
                 .in = NOT_CSV,
                 .columns = bridge_columns},
                {.key = "stops", .list = true, .in = TL_IN_JSON, .columns = stop_columns}}};

/* The steps of the bridge begin with the kinds of change. */
enum { BLOCKED = TL_CHANGE_NONE, NEWER, AHEAD, OWN, LEDGER, LIST, STEPS };
static const char *const words[STEPS] = {[TL_CHANGE_NEW] = "new",
                                         [TL_CHANGE_GONE] = "gone",
                                         [TL_CHANGE_PAID] = "marked paid",
                                         [TL_CHANGE_VOID] = "void",
                                         [TL_CHANGE_WRITTEN_OFF] = "written off",
                                         [TL_CHANGE_LOWER] = "lower",
                                         [TL_CHANGE_HIGHER] = "higher",
                                         [TL_CHANGE_DUE_DATE] = "due date",
                                         [TL_CHANGE_CAUGHT_UP] = "caught up",
                                         [TL_CHANGE_REASSIGNED] = "reassigned",
                                         [TL_CHANGE_UNRECORDED] = "not recorded",
                                         [BLOCKED] = "blocked",
                                         [NEWER] = "newer than the list",
                                         [AHEAD] = "not on the list yet",
                                         [OWN] = "only on the ledger",
                                         [LEDGER] = "ledger",
                                         [LIST] = "list"};

/* ---- the list ---- */

static void set_terms(struct tl_json *row, const struct tl_reconcile *r)
{
    const struct tl_list_terms *terms = &r->terms;
    TL_EMPTY_TEXT(text);

    tl_text_set(&text, "%s (%s)", TL_DATE(r->as_of), r->as_of_from);
    tl_json_set_str(row, "day", text);
    tl_text_set(&text, "policy %s, %s debts, %s%s", terms->policy, terms->debt_class,
                terms->jurisdiction[0] != '\0' ? "" : "no jurisdiction", terms->jurisdiction);
    TL_SET(row, TL_STR("terms", text), TL_STR("policy", terms->policy),
           TL_STR("debt_class", terms->debt_class), TL_STR("jurisdiction", terms->jurisdiction));
}

static struct tl_json *summary_of(const struct tl_reconcile *r)
{
    static const char *const ties[] = {[TL_TIE_NO_TOTALS] = "none",
                                       [TL_TIE_AGREES] = "agree",
                                       [TL_TIE_DIFFERS] = "differ",
                                       [TL_TIE_CUT_OFF] = "cut off"};
    struct tl_json *row = tl_json_object();
    int64_t outside = 0;

    for (size_t i = 0; i < r->debts; i++)
        outside += r->debt[i].open && r->debt[i].difference.kind == TL_CHANGE_OUTSIDE;
    TL_SET(row, TL_STR("file", r->request->file), TL_STR("source", r->run.source),
           TL_DAY("as_of", r->as_of), TL_STR("as_of_from", r->as_of_from),
           TL_INT("rows", (int64_t)r->list.rows), TL_INT("items", (int64_t)r->list.item_count),
           TL_INT("customers", (int64_t)r->list.customer_count),
           TL_STR("totals", ties[r->list.totals.tie]));
    set_terms(row, r);
    TL_SET(row, TL_STR("layout", r->list.layout), TL_BOOL("remembered", r->list.remembered),
           TL_FILLED("unused_columns", r->list.unused),
           TL_FILLED("unused_customer_columns", r->list.unused_of_customers));
    if (outside > 0)
        tl_json_set_int(row, "outside", outside);
    tl_json_set_int(row, "people",
                    (int64_t)(r->applied ? r->people : tl_reconcile_counts(r).people));
    tl_json_set_bool(row, "recorded", r->applied);
    if (r->applied) {
        tl_json_set_int(row, "run", r->run.number);
        tl_json_set_int(row, "entries", (int64_t)r->entries);
    }
    return row;
}

static enum tl_status list_emit(const struct tl_reconcile *r, struct tl_sink *sink,
                                struct tl_why *why)
{
    enum tl_status status = tl_emit_row(sink, SUMMARY, summary_of(r), why);

    if (status == TL_OK && (r->recalled == NULL || strcmp(r->recalled, r->list.layout) != 0)) {
        struct tl_json *row = TL_OBJECT(TL_STR("text", r->list.layout));

        status = tl_emit_row(sink, LAYOUT, row, why);
    }
    for (size_t i = 0; i < r->list.skipped_count && status == TL_OK; i++) {
        const struct tl_open_skipped *skipped = &r->list.skipped[i];
        struct tl_json *row = TL_OBJECT(TL_STR("reason", tl_open_skip_word(skipped->reason)),
                                        TL_INT("rows", (int64_t)skipped->rows));

        if (skipped->currency != 0) {
            tl_json_set_int(row, "sum_minor", skipped->sum_minor);
            tl_json_set_int(row, "currency", skipped->currency);
        }
        tl_json_set_int(row, "line", (int64_t)skipped->first_line);
        status = tl_emit_row(sink, SKIPPED, row, why);
    }
    return status;
}

/* ---- the differences ---- */

static uint32_t currency_of(const struct tl_list_debt *debt)
{
    return debt->item != NULL ? debt->item->currency : debt->currency;
}

static const char *number_of(const struct tl_list_debt *debt)
{
    if (debt->item == NULL)
        return debt->number;
    return debt->item->number[0] != '\0' ? debt->item->number : tl_open_kind_word(debt->item->kind);
}

static void set_note(struct tl_json *row, const struct tl_list_debt *debt)
{
    const struct tl_difference *d = &debt->difference;
    char text[TL_WHY_MAX] = "";
    char day[11];

    tl_date_text(day, d->body.due_on);
    if (debt->fault != NULL)
        TL_SHORTEN(text, "denied or flagged: %s", debt->fault);
    else if (d->protection != NULL)
        TL_SHORTEN(text, "%s%s", debt->released ? "" : "blocked: ", d->protection);
    else if (debt->estimate.booked_on != NULL)
        TL_SHORTEN(text, "booked on %s", number_of(debt->estimate.booked_on));
    else if (d->note != NULL)
        TL_SHORTEN(text, "%s", d->note);
    else if (debt->estimate.account.kept_minor != 0)
        TL_FORMAT(text, "less what an agency has");
    else if (debt->estimate.account.shift_minor > 0)
        TL_FORMAT(text, "less what is counted already");
    else if (debt->estimate.account.shift_minor < 0)
        TL_COPY(text, debt->item != NULL ? "less its credit memo" : "overpaid; listed as credit");
    if (d->due_moves)
        tl_shorten_more(text, sizeof text, "%sdue %s", text[0] != '\0' ? ", " : "", day);
    tl_json_set_str(row, "note", text);
}

static struct tl_json *change_of(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const struct tl_open_item *item = debt->item;
    const struct tl_list_customer *customer = tl_list_customer_of(r, debt);
    const char *key = customer != NULL ? customer->key : debt->customer;
    struct tl_json *row = TL_OBJECT(
        TL_STR("change", words[debt->difference.kind]),
        TL_TREE("case", tl_json_hex(tl_bytes(debt->id.b, TL_ID_BYTES))),
        TL_STR("number", number_of(debt)), TL_STR("customer", key),
        TL_STR("name",
               customer != NULL && customer->row->name[0] != '\0' ? customer->row->name : key));

    if (debt->difference.kind != TL_CHANGE_NEW)
        tl_json_set_int(row, "ledger_minor", debt->difference.net_minor);
    if (item != NULL)
        TL_SET(row, TL_STR("kind", tl_open_kind_word(item->kind)),
               TL_INT("list_minor", item->open_minor), TL_DAY("due_on", item->due_on),
               TL_INT("line", (int64_t)item->line));
    tl_json_set_int(row, "change_minor", debt->difference.change_minor);
    tl_json_set_int(row, "currency", currency_of(debt));
    tl_json_set_bool(row, "blocked", tl_list_debt_is_blocked(debt));
    tl_json_set_flag(row, "flagged", debt->fault != NULL);
    set_note(row, debt);
    return row;
}

struct shown {
    const struct tl_list_debt *debt;
};

TL_ORDER(by_kind, struct shown, TL_ASC(debt->difference.kind),
         strcmp(number_of(a->debt), number_of(b->debt)), TL_ASC(debt->id));

static enum tl_status changes_emit(const struct tl_reconcile *r, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct shown *shown = tl_mem_new(r->debts + 1u, sizeof *shown);
    enum tl_status status = TL_OK;
    size_t count = 0;

    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].difference.kind < TL_CHANGE_NONE)
            shown[count++].debt = &r->debt[i];
    TL_SORT(shown, count, by_kind);
    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = tl_emit_row(sink, CHANGES, change_of(r, shown[i].debt), why);
    tl_mem_free(shown);
    return status;
}

/* ---- the bridge ---- */

struct bridge {
    int64_t items[STEPS];
    int64_t minor[STEPS];
    bool overflow;
};

static void step_add(struct bridge *b, size_t step, int64_t minor, bool counts)
{
    b->items[step] += counts || minor != 0;
    b->overflow = ckd_add(&b->minor[step], b->minor[step], minor) || b->overflow;
}

static void bridge_add(struct bridge *b, const struct tl_list_debt *debt)
{
    const struct tl_difference *d = &debt->difference;
    const int64_t listed = debt->item != NULL ? debt->item->open_minor : 0;

    step_add(b, LEDGER, d->net_minor, false);
    step_add(b, LIST, listed, false);
    step_add(b, AHEAD, -d->ahead_minor, false);
    step_add(b, OWN, -d->own_minor, false);
    if (d->kind == TL_CHANGE_NEWER)
        step_add(b, NEWER, -d->net_minor, false);
    else if (d->kind == TL_CHANGE_UNRECORDED)
        step_add(b, d->kind, listed - d->net_minor + d->ahead_minor + d->own_minor, true);
    else if (tl_list_debt_is_blocked(debt))
        step_add(b, BLOCKED, d->change_minor, true);
    else if (d->kind != TL_CHANGE_NONE && d->kind != TL_CHANGE_REASSIGNED)
        step_add(b, debt->fault != NULL ? TL_CHANGE_UNRECORDED : d->kind, d->change_minor, true);
}

static enum tl_status step_emit(const struct bridge *b, size_t step, uint32_t currency,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *row = TL_OBJECT(TL_STR("step", words[step]), TL_INT("items", b->items[step]),
                                    TL_INT("amount_minor", b->minor[step]));

    tl_json_set_int(row, "currency", currency);
    return tl_emit_row(sink, BRIDGE, row, why);
}

static enum tl_status bridge_emit(const struct tl_reconcile *r, uint32_t currency,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct bridge b = {.overflow = false};
    enum tl_status status;

    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].difference.kind != TL_CHANGE_OUTSIDE && currency_of(&r->debt[i]) == currency)
            bridge_add(&b, &r->debt[i]);
    if (b.overflow)
        return tl_why_set(why, TL_ERR_RANGE, "the sum of the list is too large");
    status = step_emit(&b, LEDGER, currency, sink, why);
    for (size_t step = 0; step < LEDGER && status == TL_OK; step++)
        if (b.items[step] > 0)
            status = step_emit(&b, step, currency, sink, why);
    return status == TL_OK ? step_emit(&b, LIST, currency, sink, why) : status;
}

static enum tl_status bridges_emit(const struct tl_reconcile *r, struct tl_sink *sink,
                                   struct tl_why *why)
{
    bool used[1000] = {false};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].difference.kind != TL_CHANGE_OUTSIDE)
            used[currency_of(&r->debt[i]) % sizeof used] = true;
    for (uint32_t currency = 0; currency < sizeof used && status == TL_OK; currency++)
        if (used[currency])
            status = bridge_emit(r, currency, sink, why);
    return status;
}

enum tl_status tl_reconcile_show(const struct tl_reconcile *plan, struct tl_sink *sink,
                                 struct tl_why *why)
{
    enum tl_status status = plan->customer != NULL
                                ? tl_emit_begin(sink, &tl_reconcile_shape, why)
                                : tl_why_set(why, TL_ERR_USAGE, "the plan is incomplete");

    if (status == TL_OK)
        status = list_emit(plan, sink, why);
    if (status == TL_OK)
        status = changes_emit(plan, sink, why);
    if (status == TL_OK)
        status = bridges_emit(plan, sink, why);
    for (size_t i = 0; i < plan->stops && status == TL_OK; i++) {
        struct tl_json *row =
            TL_OBJECT(TL_STR("check", plan->stop[i].field + strlen("allow_")),
                      TL_STR("reason", plan->stop[i].text),
                      TL_BOOL("allowed", (plan->request->allow & plan->stop[i].check) != 0));

        status = tl_emit_row(sink, STOPS, row, why);
    }
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}
