/* The host's pages about its guests. */
#include "terms.h"

#include "pages/areas.h"
#include "pages/staff/rows.h"
#include "web/fields.h"
#include "web/operations.h"
#include "web/words.h"

#include "tl/hosting.h"
#include "tl/member_names.h"
#include "tl/staff.h"

#define PATH "/settings/guests"

#define POWER(NAME, LABEL, PRESET)                                                                 \
    {                                                                                              \
        NAME, LABEL, .look = TL_INPUT_SELECT, .preset = (PRESET),                                  \
                     TL_CHOICES("yes", "Yes", "no", "No")                                          \
    }
#define TERMS_FIELDS                                                                               \
    {"commission", "Commission, in percent", .look = TL_INPUT_SHORT, .required = true},            \
        {"settle_percent", "Least settlement without approval, in percent", .preset = "100",       \
         .note = "With 100, the agency must ask before every settlement."},                        \
        {"share", "Share of placements",                                                           \
         .note =                                                                                   \
             "An agency’s weight when your policy places accounts. With 0, you place by hand."},   \
        POWER("reports", "May the agency report debtors to credit bureaus?", "no"),                \
        POWER("corrects", "May it lower a balance that is wrong?", "yes"),                         \
        POWER("refunds", "May it refund without a review, and resume after a bounce?", "yes"),     \
        POWER("sues", "May it give an approved suit to an attorney?", "yes"),                      \
        {"legal_commission", "Commission in a suit, in percent", .look = TL_INPUT_SHORT,           \
         .rare = true},                                                                            \
        {"attorney_fee", "The attorney’s fee, in percent", .look = TL_INPUT_SHORT, .rare = true},  \
        {"cost_limit", "Costs that it may advance on one account", .look = TL_INPUT_AMOUNT,        \
         .rare = true},                                                                            \
        {"clearing_days", "Days until a check has cleared", .preset = "10", .rare = true},         \
        {"remit", "Remittance", .rare = true, .preset = "net",                                     \
         TL_CHOICES("net", "Net: the agency keeps its commission", "gross",                        \
                    "Gross: it invoices all commission", "combined",                               \
                    "Combined: it invoices only that on direct payments")},                        \
        {"tail_days", "Days of commission after a placement ends", .rare = true},                  \
    {                                                                                              \
        "contact", "Contact", .rare = true, .note = "For your own notes. No email is sent."        \
    }

static const struct tl_form_field client_fields[] = {
    {"name", .label = "Business name"},
    {"kind", "The client is", .preset = "creditor",
     TL_CHOICES("creditor", "A creditor", "debt_buyer", "A debt buyer")},
    TERMS_FIELDS,
    {"policy", "Policy for its debts", .rare = true, .note = "The name of one that you published."},
    {.name = NULL}};
static const struct tl_form_field agency_fields[] = {
    {"name", .label = "Business name"},
    {"kind", "It is", .preset = "agency",
     TL_CHOICES("agency", "A collection agency", "law_firm", "A law firm")},
    TERMS_FIELDS,
    {.name = NULL}};
static const struct tl_form_field change_fields[] = {
    {"name", .label = "Business name"},
    {"contact", "Contact", .note = "For your own notes. No email is sent."},
    {"policy", "Policy for its debts", .note = "The name of one that you published."},
    {.name = NULL}};
static const struct tl_form_field link_fields[] = {
    {"login", "The user’s login", .note = "Leave it empty for its first admin."}, {.name = NULL}};
static const struct tl_form_field end_fields[] = {
    {"days", "Days in which it can still sign in", .preset = "60"}, {.name = NULL}};

/* A client has no share, and only a client has a policy.  Terms change on a page of their own. */
static const struct tl_form_field *fields_of(struct tl_form_fields *room,
                                             const struct tl_operation *operation,
                                             const struct tl_form_field *wording, bool client)
{
    size_t kept = 0;

    (void)tl_form_fields(room, operation, wording,
                         operation == &tl_op_host_change
                             ? "guest commission settle_percent share remit tail_days"
                             : "guest url");
    for (size_t i = 0; i <= room->count; i++)
        if (room->at[i].name == NULL || strcmp(room->at[i].name, client ? "share" : "policy") != 0)
            room->at[kept++] = room->at[i];
    return room->at;
}

static struct tl_json *item_of(const struct tl_json *row)
{
    static const struct {
        const char *state;
        const char *text;
        const char *tone;
    } tags[] = {{"active", "Active", "good"},
                {"invited", "Invited", "info"},
                {"expired", "Link expired", "warn"},
                {"leaving", "Leaving", "warn"},
                {"ended", "Ended", "plain"}};
    struct tl_json *item = tl_staff_row_copy(row);

    for (size_t i = 0; i < TL_COUNT(tags); i++)
        if (tl_json_has_str(row, "state", tags[i].state))
            tl_staff_row_tag(item, tl_json_str(tags[i].text), tags[i].tone);
    TL_SET(item, TL_TREE("kind", tl_say_label(tl_json_get_str(row, "kind"))),
           TL_TREE("commission", tl_say_exact_rate(tl_json_get_int(row, "commission_bp"))),
           TL_TREE("ends", tl_say_date(tl_json_get(row, "ends_at"))));
    return item;
}

static bool hosts_clients(struct tl_page *page)
{
    struct tl_json *own = tl_json_object();
    bool agency;

    tl_member_describe_own(page->ws, own);
    agency = tl_json_get_bool(own, "agency");
    tl_json_free(own);
    return agency;
}

static void show_list(struct tl_page *page)
{
    const int64_t offset = tl_page_number(page, "offset", 0) % INT32_MAX;
    const char *search = tl_page_value(page, "search");
    struct tl_json *args = TL_OBJECT(TL_INT("offset", offset), TL_INT("limit", TL_PAGE_ROWS + 1u));
    struct tl_json *items;
    const struct tl_json *rows;
    char next[24];

    tl_json_set_given(args, "search", search);
    rows = tl_page_ask(page, &tl_op_host_list, args);
    if (rows == NULL)
        return;
    items = tl_json_array();
    for (size_t i = 0; i < tl_json_count(rows) && i < TL_PAGE_ROWS; i++)
        tl_json_add(items, item_of(tl_json_at(rows, i)));
    TL_FORMAT(next, "%lld", (long long)offset + TL_PAGE_ROWS);
    if (tl_json_count(rows) > TL_PAGE_ROWS)
        tl_json_set(page->data, "next", TL_LINK(PATH, "search", search, "offset", next));
    TL_SET(page->data, TL_BOOL("any", tl_json_count(items) > 0),
           TL_BOOL("finds", search != NULL || offset > 0 || tl_json_count(rows) > 10),
           TL_TREE("guests", items));
    tl_json_set_bool(page->data, "clients", hosts_clients(page));
    tl_page_show(page, "guests/list", "Clients and agencies");
}

/* ---- one guest ---- */

static struct tl_json *args_of(struct tl_page *page, const struct tl_operation *operation)
{
    struct tl_json *args = tl_json_object();
    char url[TL_STAFF_URL_TEXT];

    if (tl_param_named(operation->params, "guest") != NULL)
        tl_json_set_str(args, "guest", tl_page_exact(page, "guest"));
    if (tl_param_named(operation->params, "url") != NULL)
        tl_json_set_str(args, "url", tl_page_own_url(page, url));
    if (operation == &tl_op_host_file)
        tl_json_set_str(args, TL_PURPOSE, "download");
    return args;
}

static void show_guest(struct tl_page *page)
{
    const struct tl_json *row =
        tl_page_ask(page, &tl_op_host_show, args_of(page, &tl_op_host_show));

    if (row == NULL)
        return;
    tl_json_set(page->data, "one", item_of(row));
    TL_SET(page->data, TL_BOOL("joined", tl_json_get(row, "joined_at") != NULL),
           TL_BOOL("admitted", !tl_json_has_str(row, "state", "ended")),
           TL_BOOL("staying", tl_json_get(row, "ends_at") == NULL),
           TL_STR("organization", tl_json_get_str(row, "guest") + strlen("guest_")));
    tl_page_show(page, "guests/one", "Client or agency");
}

/* ---- forms ---- */

struct host_form {
    const char *title;
    const char *about;
    const char *button;
    const struct tl_operation *operation;
    const struct tl_form_field *fields;
};

static void tell(struct tl_page *page, const struct tl_json *row)
{
    const char *name = tl_json_get_str(row, "name");

    if (tl_json_get(row, "link") != NULL) {
        tl_page_notice(page, "Give this link to %s.  It works once, within %d days", name,
                       TL_STAFF_LINK_DAYS);
        tl_page_secret(page, tl_json_get_str(row, "link"));
    } else if (tl_json_get(row, "recalled") != NULL) {
        tl_page_notice(page, "%s is %s.  Placements ended now: %lld", name,
                       tl_json_get_str(row, "state"), (long long)tl_json_get_int(row, "recalled"));
    } else {
        tl_page_notice(page, "The change is saved");
    }
    tl_page_go(page, PATH "/%s", tl_json_get_str(row, "guest"));
}

static bool save(struct tl_page *page, const struct host_form *form,
                 const struct tl_form_field *fields, struct tl_why *why)
{
    struct tl_json *args = args_of(page, form->operation);
    struct tl_sink *sink = tl_page_sink(page);
    enum tl_status status;

    /* An empty field is not sent on, and these may be emptied. */
    if (form->operation == &tl_op_host_change) {
        tl_json_set_str(args, "contact", "");
        tl_json_set_str(args, "policy", "");
    }
    status = tl_form_run(page, fields, form->operation, args, sink, why);
    if (status == TL_OK)
        tell(page, tl_sink_tree_value(sink));
    else
        tl_page_error_of(page, status, why);
    tl_json_free(args);
    return status == TL_OK;
}

/* `row` is NULL for a new guest. */
static void use_form(struct tl_page *page, const struct host_form *form, const struct tl_json *row)
{
    const bool client =
        row != NULL ? tl_json_get(row, "share") == NULL : form->fields == client_fields;
    struct tl_form_fields room;
    const struct tl_form_field *fields = fields_of(&room, form->operation, form->fields, client);
    struct tl_json *presets;
    struct tl_why why = {0};

    if (tl_page_is_post(page) && save(page, form, fields, &why))
        return;
    presets = row != NULL ? tl_staff_row_copy(row) : NULL;
    TL_SET(page->data, TL_STR("about", form->about), TL_STR("button", form->button),
           TL_BOOL("danger", form->operation == &tl_op_host_end),
           TL_TREE("one", row != NULL ? item_of(row) : NULL));
    tl_json_set(page->data, "form",
                tl_form_tree(page, &(struct tl_form){fields, NULL, presets, why.field}));
    tl_page_show(page, "guests/form", form->title);
    tl_json_free(presets);
}

#define INVITE_ABOUT                                                                               \
    "You get a link to pass on, which shows these terms. Whoever accepts them sees only their "    \
    "own accounts, but every voting member of the ledger sees all debts."

static void invite_client(struct tl_page *page)
{
    static const struct host_form form = {"Invite a client", INVITE_ABOUT,
                                          "Invite and show the link", &tl_op_host_invite,
                                          client_fields};

    use_form(page, &form, NULL);
}

static void invite_agency(struct tl_page *page)
{
    static const struct host_form form = {"Invite a collector", INVITE_ABOUT,
                                          "Invite and show the link", &tl_op_host_invite,
                                          agency_fields};

    use_form(page, &form, NULL);
}

static void use_guest_form(struct tl_page *page, const struct host_form *form)
{
    const struct tl_json *row =
        tl_page_ask(page, &tl_op_host_show, args_of(page, &tl_op_host_show));

    if (row != NULL)
        use_form(page, form, row);
}

static void change(struct tl_page *page)
{
    static const struct host_form form = {"Change the profile",
                                          "Letters name a client as it is written here.",
                                          "Save the profile", &tl_op_host_change, change_fields};

    use_guest_form(page, &form);
}

static void link_again(struct tl_page *page)
{
    static const struct host_form form = {"Make a new link",
                                          "It ends that user’s earlier link. The person who opens "
                                          "it chooses a new password, so make sure "
                                          "that it reaches the right person.",
                                          "Show the link", &tl_op_host_link, link_fields};

    use_guest_form(page, &form);
}

static void end(struct tl_page *page)
{
    static const struct host_form form = {
        "End the engagement",
        "Its placements are recalled or returned at once, and an invitation is withdrawn. For some "
        "days it can still report late payments, settle its last statement and download "
        "its file. This cannot be undone.",
        "End the engagement", &tl_op_host_end, end_fields};

    use_guest_form(page, &form);
}

static void give_file(struct tl_page *page)
{
    if (tl_page_download(page, &tl_op_host_file, args_of(page, &tl_op_host_file),
                         TL_GUEST_FILE_NAME))
        tl_page_saw(page, NULL);
}

bool tl_see_guests_out(struct tl_workspace *ws)
{
    /* Ending the guest by hand shows the cause of a failure. */
    (void)!tl_hosting_keep_up(ws, &(struct tl_why){0});
    return false;
}

const struct tl_page_route tl_host_routes[] = {
    {"GET", "/settings/guests", show_list, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/new-client", invite_client, TL_CAN_MANAGE, 0},
    {"POST", "/settings/guests/new-client", invite_client, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/new-collector", invite_agency, TL_CAN_MANAGE, 0},
    {"POST", "/settings/guests/new-collector", invite_agency, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/{guest}", show_guest, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/{guest}/terms", change, TL_CAN_MANAGE, 0},
    {"POST", "/settings/guests/{guest}/terms", change, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/{guest}/link", link_again, TL_CAN_MANAGE, 0},
    {"POST", "/settings/guests/{guest}/link", link_again, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/{guest}/end", end, TL_CAN_MANAGE, 0},
    {"POST", "/settings/guests/{guest}/end", end, TL_CAN_MANAGE, 0},
    {"GET", "/settings/guests/{guest}/file", give_file, TL_CAN_MANAGE | TL_CAN_PERSONAL, 0},
    {.method = NULL}};
