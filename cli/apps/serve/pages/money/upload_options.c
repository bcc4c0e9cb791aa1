/* The questions about an upload, and the form that corrects how it is read. */
#include "money.h"

#include "intake/encoding.h"

#include "tl/uploads.h"

#define LAYOUT TL_UPLOAD_LAYOUT

static const char *const orders[] = {"mdy", "Month first: 03/31/2026", "dmy",
                                     "Day first: 31/03/2026", NULL};
static const char *const marks[] = {"point", "A point: 1,250.00", "comma", "A comma: 1.250,00",
                                    NULL};
static const char *const classes[] = {"commercial", "Businesses",
                                      "consumer",   "People, for personal use",
                                      "public",     "Those who owe fines, fees or taxes",
                                      NULL};
static const char *const kinds[] = {"advice", "A payer's advice: it says what a payment is for",
                                    "statement", "Money that the bank has booked", NULL};
static const char *const encodings[] = {TL_ENCODING_CHOICES, NULL};
static const char *const totals[] = {"yes", "Yes", "no", "No, this report never has one", NULL};

static const struct option {
    const char *name;
    const char *kinds;
    const char *label;
    const char *note;
    const char *found; /* the result's key with the value in use */
    const char *const *choices;
} options[] = {
    {"as_of", "list", "Day that the list shows", NULL, "as_of", NULL},
    {"source", "list", "Accounting system",
     "Only if you have several. Use the same name every time.", NULL, NULL},
    {"account", "bank", "Bank account", "Only if you have several, and the file names none.", NULL,
     NULL},
    {"currency", "list bank", "Currency", "If the file states none, such as USD.", NULL, NULL},
    {"sheet", "list bank", "Sheet of the workbook", NULL, NULL, NULL},
    {"encoding", "list bank", "Where the file comes from",
     "Only if it is not UTF-8. It is remembered.", NULL, encodings},
    {"kind", "bank", "What the table is", NULL, NULL, kinds},
    {"date_order", "bank", "Dates", NULL, NULL, orders},
    {LAYOUT "dates", "list", "Dates", NULL, NULL, orders},
    {LAYOUT "decimals", "list", "Before the cents", NULL, NULL, marks},
    {LAYOUT "has_total", "list", "The list ends with a total", NULL, NULL, totals},
    {LAYOUT "number", "list", "Column of the invoice number", NULL, NULL, NULL},
    {LAYOUT "customer_name", "list", "Column of the customer's name", NULL, NULL, NULL},
    {LAYOUT "customer_number", "list", "Column of the customer's number", NULL, NULL, NULL},
    {LAYOUT "issued_on", "list", "Column of the invoice date", NULL, NULL, NULL},
    {LAYOUT "due_on", "list", "Column of the due date", NULL, NULL, NULL},
    {LAYOUT "open_amount", "list", "Column of the open amount", NULL, NULL, NULL},
    {LAYOUT "amount", "list", "Column of the original amount", NULL, NULL, NULL},
    {LAYOUT "paid_amount", "list", "Column of the amount paid", NULL, NULL, NULL},
    {LAYOUT "terms", "list", "Column of the payment terms", NULL, NULL, NULL},
    {LAYOUT "po_number", "list", "Column of the PO number", NULL, NULL, NULL},
    {LAYOUT "description", "list", "Column of what it was for", "Customers see it.", NULL, NULL},
    {LAYOUT "billed_to", "list", "Column of the email address that was billed", NULL, NULL, NULL},
    {LAYOUT "currency", "list", "Column of the currency", NULL, NULL, NULL},
    {LAYOUT "type", "list", "Column of the row's type", NULL, NULL, NULL},
    {LAYOUT "status", "list", "Column of the status", NULL, NULL, NULL},
    {"policy", "list", "Policy for new invoices", NULL, "policy", NULL},
    {"debt_class", "list", "Who owes them", NULL, "debt_class", classes},
    {"jurisdiction", "list", "State of customers without one", "Such as US-NY, or US.",
     "jurisdiction", NULL},
    {"lag_days", "list", "Days until your books show a payment", "7, unless you have changed it.",
     NULL, NULL}};
#define OPTIONS TL_COUNT(options)

struct tl_json *tl_money_options_typed(struct tl_page *page)
{
    struct tl_json *typed = tl_json_object();
    const char *asked = tl_page_value(page, "option");

    for (size_t i = 0; i < OPTIONS; i++) {
        const char *value = tl_page_value(page, options[i].name);

        if (tl_page_values(page, options[i].name) != NULL)
            tl_json_set_str(typed, options[i].name, value != NULL ? value : "");
    }
    if (asked != NULL && tl_page_value(page, "answer") != NULL)
        tl_json_set_str(typed, asked, tl_page_exact(page, "answer"));
    return typed;
}

/* ---- the form ---- */

/* A layout has lines of "KEY = VALUE". */
void tl_money_layout_find(char out[128], const char *layout, const char *key)
{
    for (const char *line = layout; *line != '\0'; line += strspn(line, "\n")) {
        const size_t len = strcspn(line, "\n");

        if (strncmp(line, key, strlen(key)) == 0 && strncmp(line + strlen(key), " = ", 3) == 0 &&
            len < 128u)
            TL_FORMAT_INTO(out, 128, "%.*s", (int)(len - strlen(key) - 3u),
                           line + strlen(key) + 3u);
        line += len;
    }
}

static void field_add(struct tl_page *page, const struct tl_json *view, const struct option *option)
{
    const struct tl_json *result = tl_json_get(view, "result");
    const char *value = tl_json_get_str(tl_json_get(view, "options"), option->name);
    struct tl_json *field = tl_money_add(page->data, "options");
    char found[128] = "";

    if (option->found != NULL)
        TL_COPY(found, tl_json_get_str(result, option->found));
    else if (strncmp(option->name, LAYOUT, strlen(LAYOUT)) == 0)
        tl_money_layout_find(found, tl_json_get_str(result, "layout"),
                             option->name + strlen(LAYOUT));
    TL_SET(
        field, TL_INT("place", option - options), TL_STR("name", option->name),
        TL_STR("label", option->label), TL_STR("note", option->note != NULL ? option->note : ""),
        TL_STR("value", value),
        TL_STR("found", option->choices != NULL ? tl_money_wording(option->choices, found) : found),
        TL_STR("type", strcmp(option->name, "as_of") == 0 ? "date" : "text"),
        TL_BOOL("has_choices", option->choices != NULL));
    for (const char *const *at = option->choices; at != NULL && at[0] != NULL; at += 2) {
        struct tl_json *choice = tl_money_add(field, "choices");

        TL_SET(choice, TL_STR("value", at[0]), TL_STR("label", at[1]),
               TL_BOOL("chosen", strcmp(at[0], value) == 0));
    }
}

void tl_money_options(struct tl_page *page, const struct tl_json *view)
{
    for (size_t i = 0; i < OPTIONS; i++)
        if (strstr(options[i].kinds, tl_json_get_str(view, "kind")) != NULL)
            field_add(page, view, &options[i]);
}

/* ---- a question ---- */

static const struct option *option_named(const char *name)
{
    for (size_t i = 0; i < OPTIONS; i++)
        if (strcmp(options[i].name, name) == 0)
            return &options[i];
    return NULL;
}

static void choice_add(struct tl_json *to, const struct option *option,
                       const struct tl_json *choice)
{
    static const char *const words[] = {"none",    "None",
                                        "aging",   "The sum of the aging columns",
                                        "yes",     "Yes",
                                        "no",      "No",
                                        "once",    "It counts once",
                                        "add",     "They add up",
                                        "above",   "The customer above it",
                                        "invoice", "An invoice",
                                        "credit",  "A credit",
                                        "payment", "A payment",
                                        "skip",    "Nothing that is owed: skip it",
                                        "open",    "Open",
                                        "paid",    "Paid",
                                        "void",    "Void",
                                        NULL};
    const bool worded = option != NULL && option->choices != NULL;
    struct tl_json *item = tl_money_add(to, "choices");

    tl_json_share(item, choice, "value");
    tl_json_set_str(
        item, "label",
        tl_money_wording(worded ? option->choices : words, tl_json_get_str(choice, "value")));
    if (!worded)
        tl_json_share(item, choice, "example");
}

/* The page names the file already, and a question is no failure. */
static const char *cause_of(const char *text)
{
    static const char failed[] = "cannot read '";
    const char *end = strncmp(text, failed, strlen(failed)) == 0 ? strstr(text, "': ") : NULL;

    return end != NULL ? end + 3 : text;
}

void tl_money_question(struct tl_page *page, const struct tl_json *view)
{
    const struct tl_json *asked = tl_json_get(view, "question");
    const struct tl_json *choices = tl_json_get(asked, "choices");
    const struct option *option = option_named(tl_json_get_str(asked, "option"));
    struct tl_json *question = tl_json_object();

    tl_json_share(question, asked, "option");
    TL_SET(question, TL_TREE("text", tl_say_sentence(cause_of(tl_json_get_str(asked, "text")))),
           TL_STR("label", option != NULL ? option->label : "Your answer"),
           TL_BOOL("is_day", tl_json_has_str(asked, "option", "as_of")),
           TL_BOOL("has_choices", tl_json_count(choices) > 0));
    TL_EACH_ITEM (choice, choices)
        choice_add(question, option, choice);
    tl_json_set(page->data, "question", question);
}
