/* The routes of cases and customers, and their downloads. */
#include "case.h"

#include "pages/areas.h"
#include "web/operations.h"

#include "tl/attachments.h"
#include "tl/customer_records.h"
#include "tl/customers.h"
#include "tl/member_names.h"
#include "tl/person_export.h"
#include "tl/proofs.h"
#include "tl/search.h"
#include "tl/settings.h"

#define INDEX_STEP 1024u

static struct tl_json *own_name(struct tl_page *page)
{
    struct tl_json *own = tl_json_object();
    struct tl_json *name;

    tl_member_describe_own(page->ws, own);
    name = tl_json_keep(tl_json_get(own, "called"));
    tl_json_free(own);
    return name;
}

/* NULL: the member has not said who it is. */
static struct tl_json *sender_of(struct tl_page *page)
{
    struct tl_json *settings = NULL;
    struct tl_json *sender = NULL;

    if (tl_settings_show(page->ws, &settings, &(struct tl_why){0}) == TL_OK) {
        const char *name = tl_json_get_chars(settings, "name");
        const char *address = tl_json_get_chars(settings, "address");

        if (name != NULL && name[0] != '\0')
            sender = tl_say("%s\n%s", name, address != NULL ? address : "");
    }
    tl_json_free(settings);
    return sender != NULL ? sender : own_name(page);
}

static void give_person(struct tl_page *page)
{
    const char *id = tl_page_exact(page, "id");

    if (tl_page_download(page, &tl_op_person_export,
                         TL_OBJECT(TL_STR("case", id), TL_STR(TL_PURPOSE, "privacy-request")),
                         "personal-data.csv"))
        tl_page_saw(page, id);
}

static void give_statement(struct tl_page *page)
{
    struct tl_customer_statement_request request = {.reader.purpose = "statement"};
    struct tl_json *sender;
    struct tl_sink *sink;
    struct tl_open_case c;
    struct tl_why why = {0};
    enum tl_status status;

    if (!tl_case_open_customer(&c, page, TL_CASE_ANONYMOUS))
        return;
    sender = sender_of(page);
    request.customer.text = c.id;
    request.sender = tl_json_chars(sender);
    sink = tl_sink_statement_page(tl_page_document(page));
    status = tl_customer_statement(page->ws, &request, sink, &why);
    tl_sink_free(sink);
    tl_json_free(sender);
    if (tl_page_is_ok(page, status, &why))
        tl_page_saw(page, c.id);
}

static void give_dossier(struct tl_page *page)
{
    struct tl_open_case c;
    char name[32];

    if (!tl_case_open(&c, page, TL_CASE_ANONYMOUS))
        return;
    TL_FORMAT(name, "dossier-%.12s.html", c.id);
    (void)tl_page_download(page, &tl_op_dossier, TL_OBJECT(TL_STR("case", c.id)), name);
}

static void give_proof(struct tl_page *page)
{
    struct tl_open_case c;

    if (tl_case_open(&c, page, TL_CASE_ANONYMOUS))
        tl_page_receipt(page);
}

/* Whatever it is, the browser saves it and never shows it. */
static void give_document(struct tl_page *page)
{
    const int64_t number = tl_page_number(page, "number", 0);
    const struct tl_json *rows;
    const struct tl_json *row;
    struct tl_open_case c;

    if (!tl_case_open(&c, page, TL_CASE_ANONYMOUS))
        return;
    rows = tl_page_ask(page, &tl_op_documents,
                       TL_OBJECT(TL_STR("case", c.id), TL_STR(TL_PURPOSE, "download")));
    row = number > 0 ? tl_json_at(rows, (size_t)number - 1u) : NULL;
    if (rows != NULL && row == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    else if (row != NULL &&
             tl_page_download(page, &tl_op_document,
                              TL_OBJECT(TL_STR("case", c.id), TL_INT("document", number),
                                        TL_STR(TL_PURPOSE, "download")),
                              tl_json_get_str(row, "name")))
        tl_page_saw(page, c.id);
}

static void post_document(struct tl_page *page)
{
    tl_case_form(page, "document");
}

static void post_invoice(struct tl_page *page)
{
    tl_case_form(page, "invoice");
}

/* It has a route of its own, because the log of reads names the route. */
static void post_code(struct tl_page *page)
{
    tl_case_form(page, "code");
}

static void use_form(struct tl_page *page)
{
    tl_case_form(page, tl_page_value(page, "form"));
}

/* A search reports a failure. */
bool tl_index_people(struct tl_workspace *ws)
{
    bool more;

    return tl_search_catch_up(ws, INDEX_STEP, &more, &(struct tl_why){0}) == TL_OK && more;
}

bool tl_make_customer_records(struct tl_workspace *ws)
{
    bool more;

    return tl_customers_catch_up(ws, INDEX_STEP, &more, &(struct tl_why){0}) == TL_OK && more;
}

/* A form checks the abilities that it needs. */
const struct tl_page_route tl_case_routes[] = {
    {"GET", "/search", tl_search_page, TL_CAN_VIEW, 0},
    {"GET", "/cases", tl_cases_page, TL_CAN_VIEW, 0},
    {"GET", "/cases.csv", tl_cases_file, TL_CAN_VIEW, 0},
    {"GET", "/customers/new", tl_customer_add_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"POST", "/customers/new", tl_customer_add_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"GET", "/customers/{id}", tl_customer_page, TL_CAN_VIEW, 0},
    {"GET", "/customers/{id}/credit", tl_customer_credit_page, TL_CAN_PERSONAL | TL_CAN_BOOKKEEP,
     0},
    {"POST", "/customers/{id}/credit", tl_customer_credit_page, TL_CAN_PERSONAL | TL_CAN_BOOKKEEP,
     0},
    {"GET", "/customers/{id}/details", tl_customer_details_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"POST", "/customers/{id}/details", tl_customer_details_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"GET", "/customers/{id}/contact", tl_customer_contact_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"POST", "/customers/{id}/contact", tl_customer_contact_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"GET", "/customers/{id}/remove", tl_customer_remove_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"POST", "/customers/{id}/remove", tl_customer_remove_page, TL_CAN_CHANGE_CUSTOMERS, 0},
    {"GET", "/cases/{id}", tl_case_page, TL_CAN_VIEW, 0},
    {"GET", "/cases/{id}/statement", give_statement, TL_CAN_PERSONAL, 0},
    {"GET", "/cases/{id}/person.csv", give_person, TL_CAN_PERSONAL | TL_CAN_DECIDE, 0},
    {"GET", "/cases/{id}/dossier", give_dossier, TL_CAN_VIEW, 0},
    {"GET", "/cases/{id}/proof/{record}", give_proof, TL_CAN_VIEW, 0},
    {"GET", "/cases/{id}/documents/{number}", give_document, TL_CAN_PERSONAL, 0},
    {"POST", "/cases/{id}/document", post_document, TL_CAN_PERSONAL, TL_PAGE_UPLOAD},
    {"POST", "/cases/{id}/invoice", post_invoice, TL_CAN_BOOKKEEP | TL_CAN_PERSONAL,
     TL_PAGE_UPLOAD},
    {"POST", "/cases/{id}/code", post_code, TL_CAN_PERSONAL, 0},
    {"GET", "/cases/{id}/{form}", use_form, TL_CAN_PERSONAL, 0},
    {"POST", "/cases/{id}/{form}", use_form, TL_CAN_PERSONAL, 0},
    {.method = NULL}};
