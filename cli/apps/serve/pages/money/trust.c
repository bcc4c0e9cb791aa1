/* The page that ties an agency's trust money. */
#include "money.h"

#include "pages/areas.h"
#include "pages/case/case.h"
#include "web/words.h"

#include "tl/member_names.h"
#include "tl/trust.h"

static void add_rows(struct tl_page *page, const struct tl_json *result, const char *key)
{
    const struct tl_json *rows = tl_json_get(result, key);

    tl_json_set(page->data, key, tl_json_array());
    TL_EACH_ITEM (row, rows) {
        const char *about = tl_json_get_str(row, "about");
        const char *comma = strrchr(about, ',');
        struct tl_json *item = tl_money_add(page->data, key);

        tl_json_share(item, row, "what");
        tl_json_set(item, "amount", tl_say_row_amount(row, "amount_minor"));
        TL_TEXT(id, "%.*s", comma != NULL ? (int)(comma - about) : 0, about);
        tl_json_set(item, "about",
                    comma != NULL ? tl_say("%s%s", tl_page_member(page, id), comma)
                                  : tl_say_date(tl_json_get(row, "about")));
        if (tl_json_get(row, "case") == NULL)
            continue;
        tl_json_set(item, "link", tl_say("/cases/%s", tl_json_get_str(row, "case")));
        tl_json_set(item, "number", tl_case_number(row));
    }
}

static void add_clients(struct tl_page *page, const struct tl_json *rows)
{
    TL_EACH_ITEM (row, rows) {
        struct tl_json *item = tl_money_add(page->data, "clients");

        tl_json_set_str(item, "name", tl_page_member(page, tl_json_get_str(row, "creditor")));
        tl_json_set(item, "amount", tl_say_row_amount(row, "held_minor"));
    }
}

static void add_tie(struct tl_page *page, const struct tl_json *result)
{
    struct tl_json *tie =
        TL_OBJECT(TL_TREE("day", tl_say_date(tl_json_get(result, "as_of"))),
                  TL_TREE("bank", tl_say_row_amount(result, "bank_minor")),
                  TL_BOOL("typed", tl_json_has_str(result, "bank_from", "typed")),
                  TL_TREE("kept", tl_say_row_amount(result, "register_minor")),
                  TL_TREE("due", tl_say_row_amount(result, "owed_minor")),
                  TL_TREE("rest", tl_say_row_amount(result, "unexplained_minor")),
                  TL_BOOL("off", tl_json_get_int(result, "unexplained_minor") != 0));

    if (tl_json_get_int(result, "short_minor") != 0)
        tl_json_set(tie, "short", tl_say_row_amount(result, "short_minor"));
    tl_json_share(tie, result, "tied");
    tl_json_set(page->data, "tie", tie);
    tl_json_share(page->data, result, "has_files");
    tl_json_share(page->data, result, "month");
    add_rows(page, result, "register");
    add_rows(page, result, "owed");
    add_rows(page, result, "differences");
    add_clients(page, tl_json_get(result, "clients"));
}

void tl_money_trust(struct tl_page *page)
{
    struct tl_json *args =
        tl_page_args(page, &tl_op_trust, "month currency account balance deposits checks");
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_page_run(page, &tl_op_trust, args, sink, &why);

    if (status == TL_OK)
        add_tie(page, tl_sink_tree_value(sink));
    if (status == TL_ERR_USAGE)
        tl_page_error(page, why.field, "%s", why.text);
    if (status == TL_OK || status == TL_ERR_USAGE)
        tl_page_show(page, "money/trust", "Trust money");
    else
        (void)tl_page_fail(page, status, &why);
}
