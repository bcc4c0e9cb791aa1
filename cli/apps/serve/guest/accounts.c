/* A guest's accounts: the list, one account, and its forms. */
#include "guest.h"

#include "web/words.h"

#include "tl/guest_work.h"

#define ACTIONS_SHOWN 3u /* the others stand under "More" */

/* ---- the list ---- */

static struct tl_json *states_of(const char *chosen)
{
    const struct tl_param *param = tl_param_named(tl_op_guest_accounts.params, "state");
    struct tl_json *states = tl_json_array();

    for (size_t i = 0; i < tl_param_words(param); i++)
        tl_json_add(states,
                    TL_OBJECT(TL_STR("word", tl_param_word(param, i)),
                              TL_TREE("text", tl_say_label(tl_param_word(param, i))),
                              TL_BOOL("chosen", chosen != NULL &&
                                                    strcmp(chosen, tl_param_word(param, i)) == 0)));
    return states;
}

static void show_accounts(struct tl_page *page)
{
    const struct tl_json *list =
        tl_guest_look_up(page, &tl_op_guest_accounts, "search state offset");
    const char *search = tl_page_value(page, "search");
    const char *state = tl_page_value(page, "state");
    char next[24];

    if (list == NULL)
        return;
    TL_FORMAT(next, "%lld",
              (long long)tl_json_get_int(list, "offset") +
                  (long long)tl_json_count(tl_json_get(list, "accounts")));
    if (tl_json_get_bool(list, "more"))
        tl_json_set(page->data, "next",
                    TL_LINK("/accounts", "search", search, "state", state, "offset", next));
    TL_SET(page->data, TL_TREE("export", TL_LINK("/export", "search", search, "state", state)),
           TL_TREE("total", tl_say_count(tl_json_get_int(list, "total"), "account", "accounts")),
           TL_TREE("states", states_of(state)));
    tl_json_set(page->data, "table",
                tl_guest_table(page, tl_op_guest_accounts.shape, "accounts", list,
                               "case name state placed_on collected_minor balance_minor"));
    tl_page_show(page, "guest/accounts", "Accounts");
}

static void search(struct tl_page *page)
{
    struct tl_json *link = TL_LINK("/accounts", "search", tl_page_value(page, "q"));

    tl_page_go(page, "%s", tl_json_chars(link));
    tl_json_free(link);
}

static void export_accounts(struct tl_page *page)
{
    tl_guest_download(page, &tl_op_guest_export, "search state", "accounts.csv");
}

/* ---- one account ---- */

/* Reversals are below zero. */
static bool has_own_payment(const struct tl_json *account)
{
    int64_t minor = 0;

    TL_EACH_ITEM (payment, tl_json_get(account, "payments"))
        if (tl_json_has_str(payment, "paid_to", "you"))
            minor += tl_json_get_int(payment, "amount_minor");
    return minor > 0;
}

static bool fits(const struct tl_guest_form *form, const struct tl_json *account)
{
    if (form->when == TL_GUEST_IF_BACK && tl_json_get(account, "obstacle") != NULL)
        return false;
    if (form->when == TL_GUEST_IF_BACK)
        return tl_json_has_str(account, "state", "waiting") ||
               tl_json_has_str(account, "state", "recalled") ||
               tl_json_has_str(account, "state", "returned");
    if (form->operation == &tl_op_guest_pay_reverse)
        return has_own_payment(account);
    if (form->operation == &tl_op_guest_suit_record && tl_json_get(account, "suit") == NULL)
        return false;
    if (form->operation == &tl_op_guest_correct)
        return tl_json_get_bool(account, "may_correct");
    return form->when == TL_GUEST_ALWAYS || tl_json_get_bool(account, "held");
}

static void add_actions(struct tl_page *page, const struct tl_json *account)
{
    struct tl_json *lists[] = {tl_json_array(), tl_json_array()};

    for (const struct tl_guest_form *form = tl_guest_account_forms; form->path != NULL; form++) {
        struct tl_json *action;

        if (!tl_guest_may_use(page, form) || !fits(form, account))
            continue;
        action = TL_OBJECT(TL_STR("path", form->path), TL_STR("title", form->title));
        tl_json_add(lists[tl_json_count(lists[0]) >= ACTIONS_SHOWN], action);
    }
    TL_SET(page->data, TL_TREE("actions", lists[0]), TL_TREE("more", lists[1]));
}

/* Each row becomes {label, text}. */
static struct tl_json *pairs_of(const struct tl_json *rows, const char *label, const char *text)
{
    struct tl_json *pairs = tl_json_array();

    TL_EACH_ITEM (row, rows)
        tl_json_add(pairs,
                    TL_OBJECT(TL_TREE("label", strcmp(label, "date") == 0
                                                   ? tl_say_date(tl_json_get(row, label))
                                                   : tl_say_label(tl_json_get_str(row, label))),
                              TL_STR("text", tl_json_get_str(row, text))));
    return pairs;
}

static struct tl_json *requests_of(const struct tl_page *page, const struct tl_json *rows)
{
    struct tl_json *requests = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        const bool open = tl_json_has_str(row, "state", "open");
        struct tl_json *request = TL_OBJECT(
            TL_TREE("text", tl_say_sentence(tl_json_get_str(row, "text"))), TL_BOOL("open", open),
            TL_BOOL("answers",
                    open && tl_guest_is_client(page) && (page->can & TL_CAN_MANAGE) != 0),
            TL_STR("yes", tl_json_has_str(row, "kind", "verification") ? "Send the documents"
                          : tl_json_get_bool(row, "may_decline")       ? "Approve"
                                                                       : "Seen"));

        tl_json_share(request, row, "request may_approve may_decline");
        tl_json_add(requests, request);
    }
    return requests;
}

/* A form makes up a reference where none is typed.  The reader needs that only to say which of two
 * equal payments to reverse. */
static bool shows_reference(const struct tl_json *payments, const struct tl_json *row)
{
    static const char made_up[] = "page-";

    TL_EACH_ITEM (other, payments)
        if (other != row &&
            tl_json_get_int(other, "amount_minor") == tl_json_get_int(row, "amount_minor") &&
            tl_json_has_str(other, "paid_on", tl_json_get_str(row, "paid_on")))
            return true;
    return strncmp(tl_json_get_str(row, "payment"), made_up, strlen(made_up)) != 0;
}

static struct tl_json *payments_table(struct tl_page *page, const struct tl_json *account)
{
    const struct tl_json *payments = tl_json_get(account, "payments");
    struct tl_json *rows = tl_json_array();
    struct tl_json *shown;
    struct tl_json *table;

    TL_EACH_ITEM (payment, payments) {
        struct tl_json *row = tl_json_object();

        tl_json_share(row, payment, "date paid_to to_agency amount_minor currency");
        if (shows_reference(payments, payment))
            tl_json_share(row, payment, "payment");
        tl_json_add(rows, row);
    }
    shown = TL_OBJECT(TL_TREE("payments", rows));
    table = tl_guest_table(page, tl_op_guest_account.shape, "payments", shown,
                           "date paid_to payment amount_minor");
    tl_json_free(shown);
    return table;
}

/* An agency has the documents only while it holds the account.  NULL: it has answered. */
static const struct tl_json *documents_of(struct tl_page *page, const struct tl_json *account)
{
    return tl_guest_is_client(page) || tl_json_get_bool(account, "held")
               ? tl_guest_look_up(page, &tl_op_guest_documents, "case")
               : account;
}

static void show_account(struct tl_page *page)
{
    const struct tl_shape *shape = tl_op_guest_account.shape;
    const struct tl_json *account = tl_guest_look_up(page, &tl_op_guest_account, "case");
    const struct tl_json *documents = account != NULL ? documents_of(page, account) : NULL;
    struct tl_json *data = page->data;

    if (documents == NULL)
        return;
    tl_page_saw(page, tl_json_get_str(account, "case"));
    TL_SET(
        data, TL_STR("id", tl_json_get_str(account, "case")),
        TL_STR("number", tl_json_get_str(account, "number")),
        TL_STR("debtor_name", tl_json_get_str(account, "name")),
        TL_TREE("status", tl_guest_facts(shape->section, account, "state")),
        TL_TREE("obstacle", tl_json_keep(tl_json_get(account, "obstacle"))),
        TL_STR("restrictions", tl_json_get_str(account, "restrictions")),
        TL_TREE("figures", tl_guest_facts(shape->section, account,
                                          "balance_minor collected_minor placed_minor placed_on")),
        TL_TREE("facts", tl_guest_facts(shape->section, account,
                                        "due_on principal_minor jurisdiction arrangement suit "
                                        "suit_next suit_deadline_on settle_from_minor ended_on")),
        TL_TREE("debtor", pairs_of(tl_json_get(account, "debtor"), "field", "value")),
        TL_TREE("progress", pairs_of(tl_json_get(account, "progress"), "date", "text")),
        TL_TREE("requests", requests_of(page, tl_json_get(account, "requests"))));
    tl_json_set(data, "payments", payments_table(page, account));
    tl_json_set(data, "documents", tl_json_keep(tl_json_get(documents, "documents")));
    add_actions(page, account);
    tl_page_show(page, "guest/account", "Account");
}

static void give_document(struct tl_page *page)
{
    const struct tl_json *list = tl_guest_look_up(page, &tl_op_guest_documents, "case");
    const char *name = "document";

    TL_EACH_ITEM (row, tl_json_get(list, "documents"))
        if (tl_json_get_int(row, "document") == tl_page_number(page, "document", -1))
            name = tl_json_get_str(row, "name");
    if (list != NULL)
        tl_guest_download(page, &tl_op_guest_document, "case document", name);
}

/* ---- forms ---- */

static void use_path(struct tl_page *page, const char *path)
{
    const struct tl_json *account = tl_guest_look_up(page, &tl_op_guest_account, "case");
    const struct tl_guest_form *form = tl_guest_account_forms;

    if (account == NULL)
        return;
    while (form->path != NULL && strcmp(form->path, path) != 0)
        form++;
    TL_TEXT(back, "/accounts/%s", tl_json_get_str(account, "case"));
    if (form->path == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    else
        tl_guest_use_form(page, form,
                          tl_json_get(account, "number") != NULL
                              ? tl_json_get_str(account, "number")
                              : "The account",
                          back);
}

static void use_form(struct tl_page *page)
{
    use_path(page, tl_page_exact(page, "form"));
}

static void add_document(struct tl_page *page)
{
    use_path(page, "document");
}

static void answer_request(struct tl_page *page)
{
    static const struct tl_guest_form form = {.operation = &tl_op_guest_answer};
    struct tl_form_fields room;

    if (tl_guest_save(page, &form, tl_guest_fields(&room, &form), &(struct tl_why){0}) == NULL) {
        show_account(page);
        return;
    }
    tl_page_notice(page, "Your answer is recorded");
    tl_page_go(page, "/accounts/%s", tl_page_exact(page, "case"));
}

/* A form checks the abilities that it needs. */
const struct tl_page_route tl_guest_account_routes[] = {
    {"GET", "/accounts", show_accounts, 0, TL_PAGE_LONG},
    {"GET", "/search", search, 0, 0},
    {"GET", "/export", export_accounts, 0, 0},
    {"GET", "/accounts/{case}", show_account, 0, 0},
    {"GET", "/accounts/{case}/documents/{document}", give_document, 0, 0},
    {"POST", "/accounts/{case}/requests/{request}", answer_request, TL_CAN_MANAGE, 0},
    {"POST", "/accounts/{case}/document", add_document, TL_CAN_COLLECT, TL_PAGE_UPLOAD},
    {"GET", "/accounts/{case}/{form}", use_form, 0, 0},
    {"POST", "/accounts/{case}/{form}", use_form, 0, 0},
    {.method = NULL}};
