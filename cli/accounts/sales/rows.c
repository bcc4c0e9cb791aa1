/* Shows sales, their debts, and the result of a change. */
#include "private.h"

#include "base/mem.h"
#include "client/names.h"
#include "reporting/table.h"
#include "result/emit.h"

#include "tl/order.h"

static const char *const state_words[] = {[TL_SALE_OFFERED] = "offered",
                                          [TL_SALE_LAPSED] = "closed_since",
                                          [TL_SALE_WITHDRAWN] = "withdrawn",
                                          [TL_SALE_DECLINED] = "declined",
                                          [TL_SALE_SOLD] = "sold",
                                          [TL_SALE_UNOPENED] = "not_opened",
                                          [TL_SALE_DATA_WAITS] = "waits_for_data",
                                          [TL_SALE_BOUGHT] = "bought"};

#define HELD_COLUMN TL_COLUMN("held_minor", "held by the seller", MONEY, .rank = 3, .sparse = true)
#define RETURNED_COLUMN                                                                            \
    TL_COLUMN("returned_minor", "went back to debtors", MONEY, .rank = 3, .sparse = true)
static const struct tl_column sale_columns[] = {
    TL_COLUMN("sale", "sale", TEXT, .rank = 1),
    TL_COLUMN("seller", "seller", MEMBER, .rank = 2),
    TL_COLUMN("buyer", "buyer", MEMBER, .rank = 2),
    TL_COLUMN("offered_on", "offered", DATE, .rank = 5),
    TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("debts", "debts", NUMBER, .rank = 1),
    TL_COLUMN("amount_minor", "balance", MONEY, .rank = 1),
    HELD_COLUMN,
    RETURNED_COLUMN,
    TL_COLUMN("next", "your next step", WORD, .rank = 4, .sparse = true),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_sales_shape = {
    "sales",
    "Sales",
    {{.list = true, .empty = "You have not sold or bought a debt.", .columns = sale_columns}}};

static const struct tl_column debt_columns[] = {
    TL_COLUMN("case", "debt", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("amount_minor", "balance", MONEY, .rank = 1),
    HELD_COLUMN,
    RETURNED_COLUMN,
    TL_COLUMN("debt_class", "class", WORD, .rank = 4),
    TL_COLUMN("jurisdiction", "state or country", TEXT, .rank = 5, .sparse = true),
    TL_COLUMN("due_on", "due", DATE, .rank = 2),
    TL_COLUMN("holds", "holds", TEXT, .rank = 3, .sparse = true),
    TL_COLUMN("bought_case", "the buyer's case", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_sale_shape = {
    "sale", "The debts of a sale", {{.list = true, .columns = debt_columns}}};

static const struct tl_column left_columns[] = {
    TL_COLUMN("debt", "left out", TEXT, .rank = 1), TL_COLUMN("reason", "why", TEXT, .rank = 1),
    TL_COLUMN("case", "case", TEXT, .in = TL_IN_DATA), TL_COLUMN_END};
const struct tl_shape tl_sale_change_shape = {
    "sale.change",
    "A sale",
    {{.key = "sales", .list = true, .columns = sale_columns},
     {.key = "left_out", .list = true, .columns = left_columns}}};

/* ---- sales ---- */

TL_ORDER(by_sale, struct tl_sale_debt, strcmp(a->sale, b->sale), TL_ASC(seller), TL_ASC(buyer),
         TL_ASC(state), TL_ASC(currency));

/* The debts of a sale that have one state and currency. */
struct group {
    const struct tl_sale_debt *first;
    int64_t debts;
    int64_t amount_minor;
    int64_t held_minor;
    int64_t returned_minor;
    uint64_t offer_leaf;
    int32_t offered_on;
    bool named;
};
TL_ORDER(newest_first, struct group, TL_DESC(offer_leaf));

static const char *next_step(const struct tl_sale_session *s, const struct group *group)
{
    const struct tl_sale_debt *debt = group->first;

    if (debt->seller == s->self)
        return group->held_minor > 0 ? "forward" : NULL;
    if (debt->state == TL_SALE_OFFERED)
        return "accept";
    return debt->state == TL_SALE_UNOPENED || debt->state == TL_SALE_DATA_WAITS ? "open" : NULL;
}

static struct tl_json *member_id(const struct tl_sale_session *s, uint32_t member)
{
    struct tl_party_name name;

    return tl_party_name(s->book->names, member, &name) ? tl_json_str(name.id) : NULL;
}

static struct tl_json *group_row(const struct tl_sale_session *s, const struct group *group,
                                 bool dry_run)
{
    const struct tl_sale_debt *debt = group->first;
    struct tl_json *row =
        TL_OBJECT(TL_STR("sale", debt->sale), TL_TREE("seller", member_id(s, debt->seller)),
                  TL_TREE("buyer", member_id(s, debt->buyer)),
                  TL_STR("offered_on", TL_DATE(group->offered_on)),
                  TL_STR("state", dry_run ? "would_be_offered" : state_words[debt->state]),
                  TL_INT("debts", group->debts), TL_INT("amount_minor", group->amount_minor),
                  TL_INT("currency", debt->currency), TL_FILLED("next", next_step(s, group)));

    if (group->held_minor > 0)
        tl_json_set_int(row, "held_minor", group->held_minor);
    if (group->returned_minor > 0)
        tl_json_set_int(row, "returned_minor", group->returned_minor);
    return row;
}

enum listing { ALL, DRY_RUN, WAITING };

static bool waits(const struct tl_sale_session *s, const struct group *group)
{
    if (group->returned_minor > 0)
        return true;
    return next_step(s, group) != NULL && (group->named || group->first->state != TL_SALE_OFFERED);
}

static struct tl_json *sale_rows(struct tl_sale_session *s, enum listing listing)
{
    struct tl_json *rows = tl_json_array();
    struct group *groups = NULL;
    size_t count = 0;
    size_t cap = 0;

    TL_SORT(s->debt, s->debts, by_sale);
    for (const struct tl_sale_debt *debt = s->debt; debt < s->debt + s->debts; debt++) {
        struct group *group;

        if (count == 0 || by_sale(groups[count - 1u].first, debt) != 0)
            TL_APPEND(groups, count, cap, (struct group){.first = debt});
        group = &groups[count - 1u];
        group->debts++;
        group->amount_minor += debt->amount_minor;
        group->held_minor += debt->held_minor;
        group->returned_minor += debt->returned_minor;
        group->named = group->named || debt->named;
        if (debt->offer_leaf >= group->offer_leaf) {
            group->offer_leaf = debt->offer_leaf;
            group->offered_on = debt->offered_on;
        }
    }
    TL_SORT(groups, count, newest_first);
    for (size_t i = 0; i < count; i++)
        if (listing != WAITING || waits(s, &groups[i]))
            tl_json_add(rows, group_row(s, &groups[i], listing == DRY_RUN));
    tl_mem_free(groups);
    return rows;
}

static enum tl_status list(struct tl_workspace *ws, enum listing listing, struct tl_json **rows,
                           struct tl_why *why)
{
    struct tl_sale_session s;

    tl_sale_open(&s, ws, why);
    tl_sale_load(&s);
    *rows = sale_rows(&s, listing);
    return tl_why_wrap(why, tl_sale_close(&s), "cannot list the sales");
}

enum tl_status tl_sales_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows;
    const enum tl_status status = list(ws, ALL, &rows, why);

    return tl_emit_if_ok(status, sink, &tl_sales_shape, &rows, why);
}

enum tl_status tl_sales_waiting(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_json *rows;
    const enum tl_status status = list(ws, WAITING, &rows, why);

    return tl_give_if_ok(status, rows, out);
}

void tl_sale_report(struct tl_sale_session *s, bool dry_run, struct tl_sink *sink)
{
    const size_t left = tl_json_count(s->left);

    if (s->status != TL_OK)
        return;
    *s->why = (struct tl_why){0};
    s->status = tl_emit(
        sink, &tl_sale_change_shape,
        (struct tl_json *[]){sale_rows(s, dry_run ? DRY_RUN : ALL), tl_json_keep(s->left)}, s->why);
    if (s->status == TL_OK && left > 0)
        s->status = s->done > 0 ? TL_ERR_PARTIAL : TL_ERR_REFUSED;
}

/* ---- the debts of one sale ---- */

static bool any(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    (void)s;
    (void)debt;
    return true;
}

static struct tl_json *debt_row(const struct tl_sale_session *s, const struct tl_sale_debt *debt,
                                const struct tl_case *c)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("case", TL_ID_TEXT(&debt->id)), TL_STR("state", state_words[debt->state]),
                  TL_INT("amount_minor", debt->amount_minor), TL_INT("currency", debt->currency),
                  TL_STR("debt_class", tl_name_of(&tl_debt_class_names, c->debt_class)),
                  TL_FILLED("due_on", c->due_on != TL_DATE_NONE ? TL_DATE(c->due_on) : NULL));
    TL_EMPTY_TEXT(holds);

    for (uint32_t hold = 0; hold < TL_HOLDS; hold++)
        if ((c->holds >> hold & 1u) != 0)
            tl_text_add(&holds, "%s%s", holds[0] != '\0' ? ", " : "",
                        tl_name_of(&tl_hold_names, hold));
    tl_json_set_filled(row, "holds", holds);
    if (c->jurisdiction.len > 0)
        tl_json_set(row, "jurisdiction", tl_json_text(c->jurisdiction));
    if (debt->held_minor > 0)
        tl_json_set_int(row, "held_minor", debt->held_minor);
    if (debt->returned_minor > 0)
        tl_json_set_int(row, "returned_minor", debt->returned_minor);
    if (debt->state > TL_SALE_UNOPENED)
        tl_json_set_str(row, "bought_case", TL_ID_TEXT(&debt->bought));
    tl_casebook_own(s->book, row);
    return row;
}

TL_ORDER(as_offered, struct tl_sale_debt, TL_ASC(offer_leaf));

enum tl_status tl_sale_show(struct tl_workspace *ws, const struct tl_sale_choice *choice,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_sale_session s;

    tl_sale_open(&s, ws, why);
    tl_sale_choose(&s, choice, any, "is on the ledger");
    TL_SORT(s.debt, s.debts, as_offered);
    for (size_t i = 0; i < s.debts && s.status == TL_OK; i++)
        TL_CASE_OF (c, s.book, TL_ID_TEXT(&s.debt[i].id))
            tl_json_add(rows, debt_row(&s, &s.debt[i], c));
    return tl_emit_if_ok(tl_sale_close(&s), sink, &tl_sale_shape, &rows, why);
}
