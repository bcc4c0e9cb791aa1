/* A month's statement between agency and client, as PDF. */
#include "money.h"

#include "pages/areas.h"
#include "workspace/inside.h"

#include "paper/pdf.h"

#include "tl/case_names.h"
#include "tl/remittance.h"
#include "tl/settings.h"

#include <pthread.h>

/* The renderer is made for one thread. */
static pthread_mutex_t printing = PTHREAD_MUTEX_INITIALIZER;

static struct tl_json *texts_of(const char *const *texts)
{
    struct tl_json *array = tl_json_array();

    for (; *texts != NULL; texts++)
        tl_json_add(array, tl_json_str(*texts));
    return array;
}
#define TEXTS(...) texts_of((const char *const[]){__VA_ARGS__, NULL})

static struct tl_json *add_block(struct tl_json *document, const char *type, const char *text)
{
    struct tl_json *block = tl_money_add(document, "blocks");

    tl_json_set_str(block, "type", type);
    tl_json_set_given(block, "text", text);
    return block;
}

static void add_money(struct tl_json *cells, const struct tl_json *row, int64_t minor)
{
    struct tl_json *amount = tl_json_int(minor);

    tl_json_add(cells, tl_say_amount(amount, tl_json_get(row, "currency")));
    tl_json_free(amount);
}

static bool belongs(const struct tl_json *payment, const struct tl_json *statement)
{
    static const char *const keys[] = {"agency", "creditor", "mode", "currency"};
    bool same = true;

    for (size_t i = 0; i < TL_COUNT(keys); i++)
        same = same && tl_json_has_str(payment, keys[i], tl_json_get_str(statement, keys[i])) &&
               tl_json_get_int(payment, keys[i]) == tl_json_get_int(statement, keys[i]);
    return same;
}

void tl_money_next_payments(struct tl_money_payments *span, const struct tl_json *result,
                            const struct tl_json *statement)
{
    const struct tl_json *payments = tl_json_get(result, "payments");

    *span = (struct tl_money_payments){span->to, span->to, 0};
    for (; span->to < tl_json_count(payments) && belongs(tl_json_at(payments, span->to), statement);
         span->to++) {
        const struct tl_json *row = tl_json_at(payments, span->to);

        if (tl_json_has_str(row, "kind", "reversal") || tl_json_has_str(row, "kind", "refund"))
            span->reversed += tl_json_get_int(row, "collected_minor");
    }
}

static void add_summary(struct tl_json *document, const struct tl_json *s, int64_t reversed)
{
    const struct {
        const char *title;
        int64_t minor;
    } lines[] = {
        {"Paid to the agency", tl_json_get_int(s, "collected_minor") - reversed},
        {"Reversals and refunds", reversed},
        {"Paid to the client (not part of the remittance)", tl_json_get_int(s, "direct_minor")},
        {"Commission", tl_json_get_int(s, "commission_minor")},
        {"Advanced costs and attorneys’ fees", tl_json_get_int(s, "costs_minor")},
        {"Invoiced to the client", tl_json_get_int(s, "invoice_minor")},
        {"Of that, unpaid", tl_json_get_int(s, "open_minor")}};
    struct tl_json *table = add_block(document, "table", NULL);
    struct tl_json *rows = tl_json_array();
    struct tl_json *total = TEXTS("Remittance to the client");

    for (size_t i = 0; i < TL_COUNT(lines); i++) {
        struct tl_json *cells;

        if (i > 3u && lines[i].minor == 0)
            continue;
        cells = TEXTS(lines[i].title);
        add_money(cells, s, lines[i].minor);
        tl_json_add(rows, cells);
    }
    add_money(total, s, tl_json_get_int(s, "remitted_minor"));
    tl_json_set(table, "rows", rows);
    tl_json_set(table, "total", total);
}

static const struct column {
    const char *key;
    const char *title;
    bool always; /* else only if the statement has such an amount */
} columns[] = {{"collected_minor", "To the agency", true},
               {"direct_minor", "Direct", false},
               {"costs_minor", "Costs", false},
               {"rate_bp", "Rate", true},
               {"commission_minor", "Commission", true}};
#define COLUMNS TL_COUNT(columns)

static bool is_shown(const struct column *column, const struct tl_json *s)
{
    return column->always || tl_json_get_int(s, column->key) != 0;
}

static struct tl_json *with_figures(struct tl_json *cells, const struct tl_json *row,
                                    const struct tl_json *s)
{
    for (size_t i = 0; i < COLUMNS; i++) {
        const int64_t figure = tl_json_get_int(row, columns[i].key);

        if (strcmp(columns[i].key, "rate_bp") == 0)
            tl_json_add(cells,
                        figure != 0 ? tl_say("%g%%", (double)figure / 100) : tl_json_str(""));
        else if (is_shown(&columns[i], s))
            add_money(cells, row, figure);
    }
    return cells;
}

static struct tl_json *line_of(const struct tl_json *row, const struct tl_json *s)
{
    struct tl_json *cells = TEXTS(tl_json_get_str(row, "date"));
    struct tl_json *account = tl_json_get(row, "number") != NULL
                                  ? tl_page_account(tl_json_get_str(row, "number"))
                                  : tl_say("%.12s", tl_json_get_str(row, "case"));
    const char *name = tl_json_get_str(row, "name");

    tl_json_add(cells, tl_say("%s%s%s", name, name[0] != '\0' ? ", " : "", tl_json_chars(account)));
    tl_json_add(cells, tl_say_label(tl_json_get_str(row, "kind")));
    tl_json_free(account);
    return with_figures(cells, row, s);
}

/* It moves only the debtor's own money. */
static bool is_trust_only(const struct tl_json *row)
{
    return tl_json_get_int(row, "trust_minor") != 0 && tl_json_get_int(row, "collected_minor") == 0;
}

static void add_payments(struct tl_json *document, const struct tl_json *result,
                         const struct tl_json *s, const struct tl_money_payments *span)
{
    const struct tl_json *payments = tl_json_get(result, "payments");
    struct tl_json *table = add_block(document, "table", NULL);
    struct tl_json *header = TEXTS("Date", "Debtor and account", "Kind");
    struct tl_json *align = TEXTS("left", "left", "left");
    struct tl_json *rows = tl_json_array();
    bool in_trust = false;

    for (size_t i = 0; i < COLUMNS; i++) {
        if (!is_shown(&columns[i], s))
            continue;
        tl_json_add(header, tl_json_str(columns[i].title));
        tl_json_add(align, tl_json_str("right"));
    }
    for (size_t i = span->from; i < span->to; i++) {
        in_trust = in_trust || tl_json_get_int(tl_json_at(payments, i), "trust_minor") != 0;
        if (!is_trust_only(tl_json_at(payments, i)))
            tl_json_add(rows, line_of(tl_json_at(payments, i), s));
    }
    TL_SET(table, TL_TREE("header", header), TL_TREE("align", align), TL_TREE("rows", rows),
           TL_TREE("total", with_figures(TEXTS("Total", "", ""), s, s)));
    if (tl_json_get_int(s, "costs_minor") != 0)
        (void)add_block(document, "paragraph",
                        "A payment first repays advanced costs. The rates apply to the rest.");
    if (in_trust)
        (void)add_block(document, "paragraph",
                        "What a debtor overpaid is kept for the debtor, and is in none of these "
                        "figures.");
}

static const char *terms_of(const struct tl_json *s)
{
    if (tl_json_has_str(s, "mode", "gross"))
        return "The agency remits all that it collected, and invoices its commission and costs.";
    if (tl_json_has_str(s, "mode", "combined"))
        return "The agency keeps its commission on what it collected, and invoices that on direct "
               "payments.";
    return "The agency keeps its commission and costs out of what it collected.";
}

static const char *state_of(const struct tl_json *s)
{
    if (tl_json_has_str(s, "state", "running"))
        return "The month is not over, so these figures can still change.";
    return tl_json_has_str(s, "state", "due") ? "The remittance is not recorded yet."
                                              : "The remittance is recorded.";
}

/* The agency's address is known only to the agency. */
static struct tl_json *sender_of(struct tl_page *page, const char *agency)
{
    struct tl_json *lines = TEXTS(tl_page_member(page, agency));
    struct tl_json *settings = NULL;

    if (strcmp(agency, page->ws->key.member) == 0 &&
        tl_settings_show(page->ws, &settings, &(struct tl_why){0}) == TL_OK &&
        tl_json_get_str(settings, "name")[0] != '\0') {
        const char *rest = tl_json_get_str(settings, "address");

        tl_json_free(lines);
        lines = TEXTS(tl_json_get_str(settings, "name"));
        for (size_t i = 0; i < 4u && *rest != '\0'; i++) {
            const size_t len = strcspn(rest, "\n");

            tl_json_add(lines, tl_json_text(tl_bytes(rest, len)));
            rest += len + (rest[len] != '\0');
        }
    }
    tl_json_free(settings);
    return lines;
}

static bool is_same_pair(const struct tl_json *a, const struct tl_json *b)
{
    return tl_json_has_str(a, "agency", tl_json_get_str(b, "agency")) &&
           tl_json_has_str(a, "creditor", tl_json_get_str(b, "creditor"));
}

static void add_reference(struct tl_json *to, const char *label, const char *value)
{
    struct tl_json *reference = tl_money_add(to, "references");

    tl_json_set_str(reference, "label", label);
    tl_json_set_str(reference, "value", value);
}

/* `part` is the document, or the break that begins the sheets of another pair. */
static void add_references(struct tl_page *page, struct tl_json *part, const struct tl_json *s,
                           bool several)
{
    add_reference(part, "Month", tl_json_get_str(s, "month"));
    if (!several)
        return;
    add_reference(part, "Client", tl_page_member(page, tl_json_get_str(s, "creditor")));
    add_reference(part, "Agency", tl_page_member(page, tl_json_get_str(s, "agency")));
}

static struct tl_json *document_of(struct tl_page *page, const struct tl_json *result)
{
    const struct tl_json *statements = tl_json_get(result, "statements");
    const struct tl_json *first = tl_json_at(statements, 0);
    struct tl_json *document = tl_json_object();
    struct tl_money_payments span = {0};
    bool several = false;

    for (size_t i = 1; i < tl_json_count(statements); i++)
        several = several || !is_same_pair(first, tl_json_at(statements, i));
    add_references(page, document, first, several);
    TL_SET(document, TL_STR("language", "en"), TL_STR("title", "Client statement"),
           TL_BOOL("window", false),
           TL_TREE("sender", sender_of(page, several ? page->ws->key.member
                                                     : tl_json_get_str(first, "agency"))));
    if (!several)
        tl_json_set(document, "recipient",
                    TEXTS(tl_page_member(page, tl_json_get_str(first, "creditor"))));
    for (size_t i = 0; i < tl_json_count(statements); i++) {
        const struct tl_json *s = tl_json_at(statements, i);
        const bool further = i > 0 && is_same_pair(s, tl_json_at(statements, i - 1u));
        struct tl_json *terms = tl_say("%s %s", terms_of(s), state_of(s));

        if (i > 0 && !further)
            add_references(page, add_block(document, "break", NULL), s, true);
        tl_money_next_payments(&span, result, s);
        (void)add_block(document, "heading", further ? "Further statement" : "Client statement");
        (void)add_block(document, "paragraph", tl_json_chars(terms));
        add_summary(document, s, span.reversed);
        (void)add_block(document, "heading", "Payments recorded in the month");
        add_payments(document, result, s, &span);
        tl_json_free(terms);
    }
    return document;
}

static enum tl_status print(struct tl_page *page, const struct tl_json *result, struct tl_why *why)
{
    struct tl_json *document = document_of(page, result);
    struct tl_json *name =
        tl_say("statement-%s-%s.pdf", tl_page_value(page, "with"),
               tl_json_get_str(tl_json_at(tl_json_get(result, "statements"), 0), "month"));
    struct tl_pdf_maker *maker;
    struct tl_bytes pdf;
    enum tl_status status;

    (void)pthread_mutex_lock(&printing);
    maker = tl_pdf_maker_new(&(struct tl_pdf_style){.paper = TL_PAPER_LETTER});
    status = tl_pdf_make(maker, document, &pdf, why);
    if (status == TL_OK)
        (void)fwrite(pdf.ptr, 1, pdf.len,
                     tl_page_file(page, "application/pdf", tl_json_chars(name)));
    tl_pdf_maker_free(maker);
    (void)pthread_mutex_unlock(&printing);
    tl_json_free(document);
    tl_json_free(name);
    return status;
}

static enum tl_status add_names(struct tl_page *page, const struct tl_json *payments,
                                struct tl_why *why)
{
    struct tl_json *rows = tl_json_keep(payments);
    const enum tl_status status = (page->can & TL_CAN_PERSONAL) != 0
                                      ? tl_case_names_add(page->ws, rows, "statement", why)
                                      : TL_OK;

    tl_json_free(rows);
    return status;
}

void tl_money_client_statement(struct tl_page *page)
{
    const struct tl_remittance_request request = {.month = tl_page_value(page, "month"),
                                                  .with = tl_page_value(page, "with"),
                                                  .currency = tl_page_value(page, "currency")};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    enum tl_status status =
        request.with != NULL ? tl_remittance(page->ws, &request, sink, &why) : TL_ERR_NOT_FOUND;

    if (status == TL_OK && tl_json_count(tl_json_get(tl_sink_tree_value(sink), "statements")) == 0)
        status = TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        status = add_names(page, tl_json_get(tl_sink_tree_value(sink), "payments"), &why);
    if (status == TL_OK) {
        tl_page_saw(page, NULL);
        status = print(page, tl_sink_tree_value(sink), &why);
    }
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}
