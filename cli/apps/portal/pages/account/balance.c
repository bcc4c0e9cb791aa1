/* Shows the debts, how each balance adds up, and the statement. */
#include "pages/portal_areas.h"

#include "actions/dispute_answers.h"
#include "base/mem.h"
#include "base/today.h"
#include "pages/plans/whole.h"
#include "vault/invoice_fields.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "tl/cards.h"
#include "tl/order.h"

static bool is_open(const struct tl_json *debt)
{
    return strcmp(tl_json_get_chars(debt, "state"), "open") == 0;
}

/* ---- totals ---- */

enum part { PAST_DUE, NOT_DUE, AGREED, DISPUTED, RESTING, COVERED, TOTAL, PARTS };

/* Divides an open debt's balance by its figures.  What nobody may ask for is resting. */
static void add_parts(int64_t sum[PARTS], const struct tl_json *debt)
{
    const struct tl_json *figures = tl_json_get(debt, "figures");
    const int64_t undisputed =
        tl_json_get_int(figures, "past_due_minor") + tl_json_get_int(figures, "not_due_minor");
    const enum part rest = tl_json_get(debt, "deal") != NULL            ? AGREED
                           : tl_json_get(debt, "payable_minor") == NULL ? RESTING
                                                                        : NOT_DUE;

    sum[PAST_DUE] += tl_portal_past_due(debt);
    sum[rest] += undisputed - tl_portal_past_due(debt);
    sum[DISPUTED] += tl_json_get_int(figures, "disputed_minor");
    sum[COVERED] += tl_json_get_int(debt, "covered_minor");
    sum[TOTAL] += tl_json_get_int(debt, "owed_minor");
}

static struct tl_json *totals_in(const struct tl_json *debts, int64_t currency)
{
    static const char *const keys[PARTS] = {"past_due", "not_due", "agreed", "disputed",
                                            "resting",  "covered", "total"};
    struct tl_json *words = tl_json_object();
    int64_t sum[PARTS] = {0};
    size_t parts = 0;

    TL_EACH_ITEM (debt, debts)
        if (is_open(debt) && tl_json_get_int(debt, "currency") == currency)
            add_parts(sum, debt);
    for (size_t i = 0; i < PARTS; i++) {
        parts += sum[i] > 0 && i != TOTAL;
        if (sum[i] > 0 || i == TOTAL)
            tl_json_set(words, keys[i], tl_say_money(sum[i], currency));
    }
    tl_json_set_bool(words, "divided", parts > 1);
    tl_json_set_bool(words, "partly_late", sum[PAST_DUE] > 0 && sum[PAST_DUE] < sum[TOTAL]);
    return words;
}

/* The values of account/parts/totals.json, for each currency of the open debts. */
static struct tl_json *totals_of(const struct tl_json *debts)
{
    struct tl_json *totals = tl_json_array();
    struct tl_json *seen = tl_json_object();

    TL_EACH_ITEM (debt, debts) {
        const int64_t currency = tl_json_get_int(debt, "currency");
        TL_TEXT(key, "%" PRId64, currency);

        if (!is_open(debt) || tl_json_get_bool(seen, key))
            continue;
        tl_json_set_bool(seen, key, true);
        tl_json_add(totals, totals_in(debts, currency));
    }
    tl_json_free(seen);
    return totals;
}

/* ---- the account ---- */

#define ANSWER_DAYS 90

/* The recent answers to the debt's disputes, as account/parts/answers.html needs them. */
static struct tl_json *answer_words(struct tl_page *page, const struct tl_json *debt,
                                    const struct tl_id *id)
{
    static const char *const amounts[][2] = {
        {"asked", "disputed_minor"}, {"taken", "taken_minor"}, {"stands", "stands_minor"}};
    struct tl_json *answers =
        tl_dispute_answers(&page->ws->book, &page->ws->records, id, tl_today() - ANSWER_DAYS);
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (answer, answers) {
        struct tl_json *row = TL_OBJECT(
            TL_TREE("answered_on", tl_portal_date(page, tl_json_get(answer, "answered_on"))));

        tl_json_share(row, answer, "rejected upheld canceled explanation");
        for (size_t i = 0; i < TL_COUNT(amounts); i++)
            tl_json_set(
                row, amounts[i][0],
                tl_say_amount(tl_json_get(answer, amounts[i][1]), tl_json_get(debt, "currency")));
        tl_json_add(rows, row);
    }
    tl_json_free(answers);
    return rows;
}

/* With the payments that are on their way, those that wait, and the answers to disputes. */
static struct tl_json *words_of(struct tl_page *page, const struct tl_json *debt)
{
    struct tl_json *words = tl_portal_debt_words(page, debt);
    struct tl_money_on_way money;
    int64_t currency;
    struct tl_id id;

    tl_json_set(words, "failed", tl_portal_failure_words(page, debt));
    if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_get_chars(debt, "case")) ||
        !tl_json_number(tl_json_get(debt, "currency"), &currency))
        return words;
    if (!tl_json_has_str(debt, "state", "moved")) {
        tl_json_set(words, "answers", answer_words(page, debt, &id));
        tl_json_set_bool(words, "answered", tl_json_count(tl_json_get(words, "answers")) > 0);
    }
    if (tl_money_on_way(page->ws, &id, &money, &(struct tl_why){0}) != TL_OK)
        return words;
    if (money.coming_minor > 0)
        tl_json_set(words, "coming", tl_say_money(money.coming_minor, currency));
    if (money.held_minor > 0)
        tl_json_set(words, "held", tl_say_money(money.held_minor, currency));
    tl_json_set_flag(words, "in_inbox", money.in_inbox);
    return words;
}

/* Adds each invoice's own texts to its words.  The balance matters more, so a failure leaves them
 * out. */
static bool describe(struct tl_page *page, const struct tl_json *all)
{
    struct tl_json *shown = tl_json_array();
    bool described;

    TL_EACH_ITEM (item, all) {
        struct tl_json *words = tl_json_keep(item);

        tl_json_set_str(words, "case", tl_json_get_str(words, "id"));
        if (!tl_json_get_bool(words, "collector") &&
            !tl_json_get_bool(tl_json_get(words, "state"), "moved"))
            tl_json_add(shown, words);
        else
            tl_json_free(words);
    }
    described =
        page->ws->client != NULL &&
        tl_invoice_fields_read(page->ws->client, shown, "portal", &(struct tl_why){0}) == TL_OK;
    tl_json_free(shown);
    return described;
}

static void add_one(struct tl_page *page, const struct tl_json *debt)
{
    struct tl_json *words = words_of(page, debt);
    struct tl_json *all = tl_json_array();
    struct tl_invoice_pdf pdf;
    struct tl_id id;

    tl_json_add(all, tl_json_keep(words));
    if (describe(page, all) && page->ws->book.db != NULL &&
        tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "case")) &&
        tl_invoice_may_have_pdf(&page->ws->book, &id) &&
        tl_invoice_pdf_find(page->ws, &id, &pdf, &(struct tl_why){0}) == TL_OK)
        tl_json_set_int(words, "pdf", pdf.number);
    tl_json_free(all);
    tl_json_set(page->data, "debt", words);
}

static void add_several(struct tl_page *page, const struct tl_json *debts)
{
    struct tl_json *open = tl_json_array();
    struct tl_json *closed = tl_json_array();
    struct tl_json *credits = tl_json_array();

    TL_EACH_ITEM (debt, debts) {
        if (tl_json_get(debt, "credit_minor") != NULL && !is_open(debt))
            tl_json_add(credits, words_of(page, debt));
        else
            tl_json_add(is_open(debt) ? open : closed, words_of(page, debt));
        tl_json_set_flag(page->data, "may_pay", tl_json_get(debt, "may_prompt") != NULL);
    }
    (void)describe(page, open);
    tl_whole_plans_show(page);
    tl_plan_together_offer(page);
    TL_SET(page->data, TL_TREE("totals", totals_of(debts)),
           TL_BOOL("has_credits", tl_json_count(credits) > 0), TL_TREE("in_credit", credits),
           TL_TREE("open", open), TL_TREE("closed", closed));
    tl_json_set_bool(page->data, "has_more", tl_portal_visitor(page)->has_more);
}

static void show_account(struct tl_page *page)
{
    const struct tl_json *debts = tl_portal_debts(page);

    tl_json_set_str(page->data, "name", tl_portal_visitor(page)->greeted);
    tl_portal_credit_show(page);
    if (tl_json_count(debts) == 1)
        add_one(page, tl_json_at(debts, 0));
    else
        add_several(page, debts);
    tl_page_show(page, "account/account", TL_IN(page, "Your account", "Su cuenta"));
}

/* ---- charges and payments ---- */

static const char *posting_words(struct tl_page *page, const char *kind, bool lowers)
{
    /* In each language: what raises the balance, and what lowers it. */
    static const char *const words[][5] = {
        {"invoice", "Original amount", "Credit", "Monto original", "Crédito"},
        {"opening", "Starting balance", "Credit", "Saldo inicial", "Crédito"},
        {"payment", "Payment reversed", "Payment", "Pago anulado", "Pago"},
        {"refunded_payment", "Payment reversed", "Payment", "Pago anulado", "Pago"},
        {"returned_payment", "Returned payment", "Payment", "Pago devuelto", "Pago"},
        {"credit_note", "Credit reversed", "Credit", "Crédito anulado", "Crédito"},
        {"credit_applied", "Credit moved", "Credit applied", "Crédito trasladado",
         "Crédito aplicado"},
        {"unexplained", "Adjustment", "Payment or credit", "Ajuste", "Pago o crédito"},
        {"refund", "Refund to you", "Refund reversed", "Reembolso a usted", "Reembolso anulado"},
        {"fee", "Fee", "Fee removed", "Cargo", "Cargo anulado"},
        {"interest", "Interest", "Interest removed", "Intereses", "Intereses anulados"},
        {"accrual", "Interest", "Interest removed", "Intereses", "Intereses anulados"},
        {"cost", "Costs", "Costs removed", "Costos", "Costos anulados"},
        {"tax", "Tax", "Tax removed", "Impuesto", "Impuesto anulado"},
        {"installment", "Interest and fees", "Adjustment", "Intereses y cargos", "Ajuste"},
        {"void", "Adjustment", "Canceled", "Ajuste", "Anulado"},
        {"cancellation", "Adjustment", "Canceled", "Ajuste", "Anulado"},
        {"dispute", "Adjustment", "Credit after your dispute", "Ajuste", "Crédito por su disputa"},
        {"settlement", "Settlement ended", "Forgiven in your settlement", "Acuerdo anulado",
         "Perdonado en su acuerdo"},
        {"discharge", "Adjustment", "Discharged", "Ajuste", "Descargado por bancarrota"},
        {"judgment", "Judgment", "Judgment", "Sentencia", "Sentencia"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(words[i][0], kind) == 0)
            return words[i][TL_IN(page, 1, 3) + lowers];
    return TL_IN(page, "Adjustment", "Ajuste");
}

static struct tl_json *line_words(struct tl_page *page, const struct tl_json *line,
                                  const struct tl_json *currency)
{
    const struct tl_json *date = tl_json_get(line, "date");
    struct tl_json *words = tl_json_object();
    int64_t amount = 0;

    (void)tl_json_number(tl_json_get(line, "amount_minor"), &amount);
    tl_json_set_str(words, "what",
                    posting_words(page, tl_json_get_chars(line, "kind"), amount < 0));
    TL_SET(words, TL_TREE("date", date != NULL ? tl_portal_date(page, date) : tl_json_str("")),
           TL_TREE("amount", tl_say_amount(tl_json_get(line, "amount_minor"), currency)),
           TL_TREE("balance", tl_say_amount(tl_json_get(line, "balance_minor"), currency)));
    return words;
}

static void show_history(struct tl_page *page)
{
    const struct tl_json *debt = tl_portal_debt(page);
    struct tl_json *lines = NULL;
    struct tl_json *rows = tl_json_array();
    struct tl_why why = {0};
    const enum tl_status status = tl_debtor_postings(page->ws, debt, &lines, &why);

    TL_EACH_ITEM (line, lines)
        tl_json_add(rows, line_words(page, line, tl_json_get(debt, "currency")));
    tl_json_free(lines);
    tl_json_set(page->data, "lines", rows);
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "account/history",
                     TL_IN(page, "Charges and payments", "Cargos y pagos"));
}

static void show_debt(struct tl_page *page)
{
    add_one(page, tl_portal_debt(page));
    tl_portal_credit_show(page);
    tl_json_set_bool(page->data, "several", tl_json_count(tl_portal_debts(page)) > 1);
    tl_json_set_str(page->data, "name", tl_portal_visitor(page)->greeted);
    tl_page_show(page, "account/account", TL_IN(page, "Your account", "Su cuenta"));
}

/* ---- the statement ---- */

#define STATEMENT_DAYS 90

/* Oldest first; a row without the date comes before all others. */
TL_ORDER(by_day, struct tl_json *, strcmp(tl_json_get_str(*a, "day"), tl_json_get_str(*b, "day")),
         TL_COMPARE(tl_json_get_int(*a, "place"), tl_json_get_int(*b, "place")));

struct statement_rows {
    struct tl_json **row;
    size_t count;
    size_t cap;
};

/* It takes over `row`. */
static void add_row(struct statement_rows *rows, struct tl_json *row, const char *day)
{
    TL_SET(row, TL_STR("day", day), TL_INT("place", (int64_t)rows->count));
    TL_APPEND(rows->row, rows->count, rows->cap, row);
}

/* It frees the list. */
static struct tl_json *sorted_rows(struct statement_rows *rows)
{
    struct tl_json *sorted = tl_json_array();

    TL_SORT(rows->row, rows->count, by_day);
    for (size_t i = 0; i < rows->count; i++)
        tl_json_add(sorted, rows->row[i]);
    tl_mem_free(rows->row);
    return sorted;
}

static enum tl_status add_activity(struct statement_rows *rows, struct tl_page *page,
                                   const struct tl_json *debt, struct tl_why *why)
{
    const char *since = TL_DATE(tl_today() - STATEMENT_DAYS);
    struct tl_json *lines = NULL;
    const enum tl_status status = tl_debtor_postings(page->ws, debt, &lines, why);

    TL_EACH_ITEM (line, lines) {
        struct tl_json *row;

        if (strcmp(tl_json_get_str(line, "date"), since) < 0)
            continue;
        row = line_words(page, line, tl_json_get(debt, "currency"));
        tl_json_set(row, "on", tl_portal_debt_words(page, debt));
        add_row(rows, row, tl_json_get_str(line, "date"));
    }
    tl_json_free(lines);
    return status;
}

static void show_statement(struct tl_page *page)
{
    struct statement_rows open = {.count = 0};
    struct statement_rows activity = {.count = 0};
    enum tl_status status = TL_OK;
    struct tl_why why = {0};
    struct tl_json *items;

    TL_EACH_ITEM (debt, tl_portal_debts(page)) {
        if (is_open(debt) || tl_json_get(debt, "credit_minor") != NULL)
            add_row(&open, tl_portal_debt_words(page, debt), tl_json_get_str(debt, "due_on"));
        if (status == TL_OK)
            status = add_activity(&activity, page, debt, &why);
    }
    items = sorted_rows(&open);
    (void)describe(page, items);
    tl_portal_credit_show(page);
    TL_SET(page->data, TL_TREE("items", items), TL_TREE("lines", sorted_rows(&activity)),
           TL_TREE("totals", totals_of(tl_portal_debts(page))),
           TL_STR("name", tl_portal_visitor(page)->name),
           TL_TREE("today", tl_portal_day(page, tl_today())),
           TL_TREE("since", tl_portal_day(page, tl_today() - STATEMENT_DAYS)),
           TL_BOOL("has_more", tl_portal_visitor(page)->has_more));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "account/statement",
                     TL_IN(page, "Your statement", "Su estado de cuenta"));
}

const struct tl_page_route tl_balance_routes[] = {
    {"GET", "/statement", show_statement, 0, 0},
    {"GET", "/account", show_account, 0, 0},
    {"GET", "/debts/{debt}", show_debt, 0, 0},
    {"GET", "/debts/{debt}/history", show_history, 0, 0},
    {.method = NULL}};
