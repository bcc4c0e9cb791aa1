/* The accounts that take our payments in the books, and the answers for payments that wait. */
#include "private.h"

#include "office_settings/changes.h"
#include "web/fields.h"

static const struct tl_form_field fields[] = {
    {"account", "Card payments and debits",
     .note = "Choose a clearing account: they are written before the processor’s fees.",
     .look = TL_INPUT_SELECT},
    {"receipts", "Receipts from bank files",
     .note = "Leave these out if your books have their own bank feed.", .look = TL_INPUT_SELECT},
    {"typed", "Payments that are typed in here", .look = TL_INPUT_SELECT},
    {"agency", "Payments that others collect for you", .look = TL_INPUT_SELECT},
    {.name = NULL}};

static void accounts_show(struct tl_page *page, const struct tl_json *row,
                          const struct tl_json *accounts)
{
    struct tl_json *choices = tl_json_array();
    struct tl_json *offered = tl_json_object();
    const struct tl_form form = {
        .fields = fields, .offered = offered, .presets = tl_json_get(row, "writes")};

    tl_say_choice(choices, "none", "Do not write them");
    TL_EACH_ITEM (account, accounts)
        tl_say_choice(choices, tl_json_get_str(account, "id"), tl_json_get_str(account, "account"));
    for (const struct tl_form_field *field = fields; field->name != NULL; field++)
        tl_json_set(offered, field->name, tl_json_keep(choices));
    TL_SET(page->data, TL_TREE("form", tl_form_tree(page, &form)),
           TL_STR("connection", tl_json_get_str(row, "name")),
           TL_STR("system", tl_json_get_str(row, "system")));
    tl_page_show(page, "settings/connection-accounts", "Write payments");
    tl_json_free(offered);
    tl_json_free(choices);
}

/* `done` is the sentence for a success, after which the routine writes what is due. */
static void tell(struct tl_page *page, enum tl_status status, const struct tl_why *why,
                 const char *done)
{
    const struct tl_poll_request request = {.name = tl_page_exact(page, "name")};

    if (status != TL_OK)
        tl_page_error(page, NULL, "%s", why->text);
    else
        tl_page_notice(page, "%s", done);
    /* Otherwise its next poll does. */
    if (status == TL_OK && tl_connect_ask(page->ws, &request, &(struct tl_why){0}) == TL_OK)
        tl_changes_ring(page->ws);
    tl_connection_go(page, "show", request.name);
}

void tl_connection_accounts_page(struct tl_page *page)
{
    const struct tl_json *row = tl_connection_idle(page);
    const struct tl_write_request request = {.name = tl_json_get_str(row, "name")};
    struct tl_why why = {0};
    struct tl_sink *sink = tl_page_sink(page);
    enum tl_status status;

    if (row == NULL)
        return;
    status = tl_connect_write(page->ws, &request, sink, &why);
    if (status == TL_OK)
        accounts_show(page, row, tl_json_get(tl_sink_tree_value(sink), "accounts"));
    else
        tell(page, tl_why_wrap(&why, status, "cannot read the accounts"), &why, NULL);
}

void tl_connection_accounts_post(struct tl_page *page)
{
    const struct tl_json *row = tl_connection_idle(page);
    const struct tl_write_request request = {.name = tl_json_get_str(row, "name"),
                                             .account = tl_page_value(page, "account"),
                                             .receipts = tl_page_value(page, "receipts"),
                                             .typed = tl_page_value(page, "typed"),
                                             .agency = tl_page_value(page, "agency"),
                                             .off = tl_page_value(page, "off") != NULL};
    struct tl_why why = {0};

    if (row == NULL)
        return;
    tell(page, tl_connect_write(page->ws, &request, TL_UNSEEN, &why), &why,
         request.off ? "nothing more is written to your books" : "the accounts are saved");
}

void tl_connection_answer_post(struct tl_page *page)
{
    struct tl_why why = {0};

    if (tl_connection_idle(page) != NULL)
        tell(page,
             tl_page_run(page, &tl_op_connect_answer,
                         tl_page_args(page, &tl_op_connect_answer, "name mark answer"), TL_UNSEEN,
                         &why),
             &why, "your answer is saved");
}
