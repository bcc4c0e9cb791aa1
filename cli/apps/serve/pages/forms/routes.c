/* Shows and saves any form that belongs to no case. */
#include "forms.h"

#include "fact_fields.h"
#include "pages/areas.h"
#include "records/links.h"
#include "web/confirm.h"
#include "web/operations.h"
#include "web/words.h"
#include "workspace/inside.h"

#include "tl/bank.h"
#include "tl/case_names.h"
#include "tl/write_off.h"

/* Staff approve a list, so they must see it.  False: the page has failed. */
static bool list_wrong_fees(struct tl_page *page)
{
    const struct tl_json *rows =
        tl_page_ask(page, &tl_op_wrong_fees_waive, TL_OBJECT(TL_BOOL("dry_run", true)));
    struct tl_json *fees = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        struct tl_json *minor = tl_json_int(tl_json_get_int(row, "waived_minor") +
                                            tl_json_get_int(row, "credited_minor"));
        struct tl_json *fee =
            TL_OBJECT(TL_STR("case", tl_json_get_str(row, "case")),
                      TL_STR("number", tl_json_get_str(row, "number")),
                      TL_STR("reason", tl_json_get_str(row, "reason")),
                      TL_TREE("amount", tl_say_amount(minor, tl_json_get(row, "currency"))));

        tl_json_free(minor);
        tl_json_add(fees, fee);
    }
    if (tl_json_count(fees) == 0)
        tl_json_set_str(page->data, "nothing", "No late fee is wrong.");
    tl_json_set(page->data, "fees", fees);
    return rows != NULL;
}

static bool list_deductions(struct tl_page *page)
{
    const struct tl_json *rows = tl_page_ask(
        page, &tl_op_deductions,
        (page->can & TL_CAN_PERSONAL) != 0 ? TL_OBJECT(TL_STR(TL_PURPOSE, "page")) : NULL);
    struct tl_json *shown;

    if (rows == NULL)
        return false;
    shown = tl_json_array();
    TL_EACH_ITEM (row, rows) {
        struct tl_json *one = TL_OBJECT(TL_TREE("amount", tl_say_row_amount(row, "amount_minor")));

        tl_page_saw(page, tl_json_get_str(row, "case"));
        tl_json_share(one, row, "case number entry");
        TL_SET(one,
               TL_FILLED("customer", tl_json_get_str(row, tl_json_get_str(row, "name")[0] != '\0'
                                                              ? "name"
                                                              : "customer")),
               TL_FILLED("reason", tl_json_get_str(row, "reason")));
        tl_json_add(shown, one);
    }
    TL_SET(page->data, TL_BOOL("no_deductions", tl_json_count(shown) == 0),
           TL_TREE("deductions", shown));
    return true;
}

/* The caller gets the choices of the form that separates customers. */
static struct tl_json *offer_duplicates(struct tl_page *page, struct tl_records *records)
{
    struct tl_json *rows = tl_links_list(records);
    struct tl_json *choices = tl_json_array();

    if (tl_case_names_add(page->ws, rows, "case-list", &(struct tl_why){0}) != TL_OK)
        tl_page_warn(page, "names are missing, because the node does not answer");
    TL_EACH_ITEM (row, rows) {
        const char *name = tl_json_get_str(row, "name");
        const char *other = tl_json_get_str(row, "other");
        const bool numbered = !tl_json_has_str(row, "case", other) && strcmp(name, other) != 0;

        tl_page_saw(page, tl_json_get_str(row, "case"));
        tl_json_add(choices, TL_OBJECT(TL_STR("value", other),
                                       TL_TREE("label", name[0] == '\0' ? tl_json_str(other)
                                                        : numbered ? tl_say("%s (%s)", name, other)
                                                                   : tl_json_str(name))));
    }
    if (tl_json_count(rows) == 0)
        tl_json_set_str(page->data, "nothing", "No customers are joined.");
    tl_json_free(rows);
    return TL_OBJECT(TL_TREE("other", choices));
}

static void show(struct tl_page *page, const struct tl_plain_form *form,
                 const struct tl_form_field *fields, const char *invalid)
{
    struct tl_json *offered = NULL;
    struct tl_records *records = NULL;
    struct tl_why why = {0};

    if ((form->operation == &tl_op_customer_link || form->operation == &tl_op_customer_unlink) &&
        !tl_page_is_ok(page, tl_workspace_records(page->ws, &records, &why), &why))
        return;
    if (form->operation == &tl_op_customer_link)
        tl_json_set_bool(page->data, "joined", tl_links_any(records));
    if (form->operation == &tl_op_customer_unlink)
        offered = offer_duplicates(page, records);
    if ((form->operation == &tl_op_wrong_fees_waive && !list_wrong_fees(page)) ||
        (form->operation == &tl_op_deduction_answer && !list_deductions(page)))
        return;
    TL_SET(page->data, TL_STR("title", form->title),
           TL_STR("about", form->about != NULL ? form->about : ""), TL_STR("button", form->button),
           TL_STR("path", form->path), TL_BOOL("upload", form->operation == &tl_op_invoice),
           TL_STR("back", form->back));
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){fields, offered, .invalid = invalid}));
    tl_json_free(offered);
    tl_page_show(page, "forms/form", form->title);
}

void tl_page_warn_of_gaps(struct tl_page *page, const struct tl_json *result)
{
    TL_EACH_ITEM (gap, tl_json_get(result, "gaps"))
        if (tl_json_get_int(gap, "messages_wait") + tl_json_get_int(gap, "reports_wait") > 0)
            tl_page_warn(page, "a question is still open.  %s", tl_json_get_str(gap, "remedy"));
}

static void leave(struct tl_page *page, const struct tl_plain_form *form,
                  const struct tl_json *result)
{
    const bool complaint =
        form->operation == &tl_op_complaint || form->operation == &tl_op_complaint_answer;
    const struct tl_json *entry =
        tl_json_at(complaint ? result : tl_json_get(result, "entries"), 0);
    const char *id = tl_json_get_chars(entry, "case");
    /* The case has left the member, which cannot open it. */
    const bool left = form->operation == &tl_op_pay && tl_json_get(entry, "balance_minor") == NULL;

    (void)tl_page_confirm(page, form->done, result);
    tl_page_warn_of_gaps(page, result);
    if (id != NULL && !left)
        tl_page_go(page, "/cases/%s", id);
    else
        tl_page_go(page, "%s", form->back);
}

static void save(struct tl_page *page, const struct tl_plain_form *form,
                 const struct tl_form_field *fields)
{
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_form_run(page, fields, form->operation, args, sink, &why);

    if (status == TL_OK) {
        leave(page, form, tl_sink_tree_value(sink));
    } else {
        tl_page_error_of(page, status, &why);
        show(page, form, fields, why.field);
    }
    tl_json_free(args);
}

static void use_path(struct tl_page *page, const char *path)
{
    const struct tl_plain_form *form = tl_plain_forms;
    struct tl_form_fields room;

    while (form->path != NULL && strcmp(form->path, path) != 0)
        form++;
    if (form->path == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    else if (!tl_page_allows(page, form->can))
        return;
    else if (tl_page_is_post(page))
        save(page, form, tl_form_fields(&room, form->operation, form->fields, form->without));
    else
        show(page, form, tl_form_fields(&room, form->operation, form->fields, form->without), NULL);
}

static void use_form(struct tl_page *page)
{
    use_path(page, tl_page_exact(page, "form"));
}

static void post_invoice(struct tl_page *page)
{
    use_path(page, "invoice");
}

/* A form checks the abilities that it needs. */
const struct tl_page_route tl_form_routes[] = {
    {"GET", "/forms/{form}", use_form, TL_CAN_VIEW, 0},
    {"POST", "/forms/invoice", post_invoice, TL_CAN_BOOKKEEP | TL_CAN_PERSONAL, TL_PAGE_UPLOAD},
    {"POST", "/forms/{form}", use_form, TL_CAN_VIEW, 0},
    {.method = NULL}};
