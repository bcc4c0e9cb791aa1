/* A guest's uploads and statements. */
#include "guest.h"

#include "pages/guests/terms.h"
#include "web/words.h"

#include "tl/guest_work.h"

/* ---- uploads ---- */

static void add_outcome(struct tl_page *page, const struct tl_guest_form *form,
                        const struct tl_json *result)
{
    const struct tl_shape *shape = form->operation->shape;
    const bool preview = tl_json_get_bool(result, "preview");
    struct tl_json *count = tl_say_count(tl_json_get_int(result, form->done), "row", "rows");

    if (preview)
        tl_page_notice(page,
                       "Nothing is recorded yet.  %s can be %s; choose the file again to do so",
                       tl_json_chars(count), form->done);
    else
        tl_page_notice(page, "%s %s", tl_json_chars(count), form->done);
    if (tl_json_get_int(result, "rejected") > 0)
        tl_page_warn(page,
                     "rows with a problem are left out.  Correct them, and send the file again");
    tl_json_set_bool(page->data, "has_outcome", true);
    tl_json_set(page->data, "outcome",
                tl_guest_facts(shape->section, result, "rows known rejected amount_minor"));
    tl_json_set(page->data, "problems",
                tl_guest_table(page, shape, "problems", result, "line number text"));
    tl_json_set(page->data, "columns",
                tl_guest_table(page, shape, "columns", result, "column read_as"));
    tl_json_free(count);
}

/* The result is shown at once, without a redirect: sending a file again adds nothing twice. */
static void upload(struct tl_page *page)
{
    const struct tl_guest_form *form =
        tl_guest_is_client(page) ? &tl_guest_place_form : &tl_guest_payments_form;
    struct tl_form_fields room;
    const struct tl_form_field *fields = tl_guest_fields(&room, form);
    struct tl_why why = {0};
    const struct tl_json *result =
        strcmp(page->ask->method, "POST") == 0 ? tl_guest_save(page, form, fields, &why) : NULL;

    if (result != NULL)
        add_outcome(page, form, result);
    tl_json_set_str(page->data, "about", form->about);
    tl_json_set_str(page->data, "button", form->button);
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){.fields = fields, .invalid = why.field}));
    tl_page_show(page, "guest/upload", form->title);
}

/* ---- statements ---- */

static void show_statements(struct tl_page *page)
{
    const struct tl_json *list = tl_guest_look_up(page, &tl_op_guest_statements, NULL);

    if (list == NULL)
        return;
    tl_json_set(page->data, "table",
                tl_guest_table(page, tl_op_guest_statements.shape, "statements", list,
                               "month state collected_minor direct_minor commission_minor "
                               "costs_minor remitted_minor"));
    tl_page_show(page, "guest/statements", "Statements");
}

#define NO_REMITTANCE "Settle the month without a remittance"

/* The caller gets the words of the button that settles the month, or NULL if none waits.  They name
 * the money, because the ledger takes it out of the agency's trust account. */
static struct tl_json *settling_words(const struct tl_page *page, const struct tl_json *rows)
{
    TL_EMPTY_TEXT(amounts);
    bool waits = false;

    TL_EACH_ITEM (row, rows) {
        struct tl_json *amount = tl_say_row_amount(row, "remitted_minor");

        waits = waits || tl_json_get_bool(row, "to_agree");
        if (tl_json_get_bool(row, "to_agree") && tl_json_get_int(row, "remitted_minor") != 0)
            tl_text_add(&amounts, "%s%s", amounts[0] != '\0' ? " and " : "", tl_json_chars(amount));
        tl_json_free(amount);
    }
    if (amounts[0] == '\0')
        return waits ? tl_json_str(NO_REMITTANCE) : NULL;
    return tl_say(tl_guest_is_client(page) ? "We have received %s" : "We have sent %s", amounts);
}

static void show_statement(struct tl_page *page)
{
    const struct tl_shape *shape = tl_op_guest_statement.shape;
    const struct tl_json *month = tl_guest_look_up(page, &tl_op_guest_statement, "month");
    const struct tl_json *rows = tl_json_get(month, "statements");
    struct tl_json *sums;

    if (month == NULL)
        return;
    sums = tl_json_array();
    TL_EACH_ITEM (row, rows) {
        struct tl_json *facts =
            tl_guest_facts(shape->section, row,
                           "state collected_minor direct_minor commission_minor "
                           "costs_minor remitted_minor invoice_minor open_minor clears_on");

        tl_json_add(sums,
                    TL_OBJECT(TL_TREE("facts", facts),
                              TL_STR("remits", tl_remit_words(tl_json_get_str(row, "mode")))));
        tl_json_set_flag(page->data, "invoiced",
                         tl_json_get_int(row, "open_minor") != 0 && !tl_guest_is_client(page));
    }
    tl_json_set_str(page->data, "month", tl_page_exact(page, "month"));
    tl_json_set(page->data, "called", tl_say_date(tl_json_get(page->data, "month")));
    TL_SET(page->data, TL_TREE("sums", sums), TL_TREE("settle", settling_words(page, rows)));
    tl_json_set(page->data, "table",
                tl_guest_table(page, shape, "payments", month,
                               "case name date kind collected_minor direct_minor rate_bp "
                               "commission_minor costs_minor trust_minor"));
    tl_page_show(page, "guest/statement", "Statement");
}

static void use_month_form(struct tl_page *page, const struct tl_guest_form *form)
{
    TL_TEXT(back, "/statements/%s", tl_page_exact(page, "month"));

    tl_guest_use_form(page, form, "The statement", back);
}

static void record_remittance(struct tl_page *page)
{
    const struct tl_json *month = tl_guest_look_up(page, &tl_op_guest_statement, "month");
    struct tl_json *words = settling_words(page, tl_json_get(month, "statements"));
    struct tl_guest_form form = tl_guest_remittance_form;

    form.title = "Record the remittance";
    form.button = words != NULL ? tl_json_chars(words) : form.title;
    form.about = tl_guest_is_client(page)
                     ? "Do this only once the money is in your bank account. It settles the month: "
                       "the agency then no longer holds this money for you. It cannot be undone."
                     : "Do this only once you have sent the money. It settles the month, and "
                       "cannot be undone.";
    if (strcmp(form.button, NO_REMITTANCE) == 0) {
        form.title = "Settle the month";
        form.about = "The agency has no money to send for this month. This cannot be undone.";
        form.done = "The month is settled.";
    }
    if (month != NULL)
        use_month_form(page, &form);
    tl_json_free(words);
}

static void record_invoice(struct tl_page *page)
{
    if (tl_guest_look_up(page, &tl_op_guest_statement, "month") != NULL)
        use_month_form(page, &tl_guest_invoice_form);
}

static void give(struct tl_page *page, const struct tl_operation *operation, const char *ending)
{
    TL_TEXT(name, "statement-%.7s.%s", tl_page_exact(page, "month"), ending);

    tl_guest_download(page, operation, "month", name);
}

static void give_payments(struct tl_page *page)
{
    give(page, &tl_op_guest_statement_export, "csv");
}

static void give_evidence(struct tl_page *page)
{
    give(page, &tl_op_guest_statement_evidence, "jsonl");
}

const struct tl_page_route tl_guest_money_routes[] = {
    {"GET", "/upload", upload, TL_CAN_COLLECT, 0},
    {"POST", "/upload", upload, TL_CAN_COLLECT, TL_PAGE_UPLOAD},
    {"GET", "/statements", show_statements, 0, TL_PAGE_LONG},
    {"GET", "/statements/{month}", show_statement, 0, TL_PAGE_LONG},
    {"GET", "/statements/{month}/payments", give_payments, 0, 0},
    {"GET", "/statements/{month}/evidence", give_evidence, 0, 0},
    {"GET", "/statements/{month}/agree", record_remittance, TL_CAN_MANAGE, 0},
    {"POST", "/statements/{month}/agree", record_remittance, TL_CAN_MANAGE, 0},
    {"GET", "/statements/{month}/invoice", record_invoice, TL_CAN_MANAGE, 0},
    {"POST", "/statements/{month}/invoice", record_invoice, TL_CAN_MANAGE, 0},
    {.method = NULL}};
