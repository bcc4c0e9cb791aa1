/* The form that connects to one vendor, or signs in again. */
#include "private.h"

#include "web/fields.h"

#include "tl/staff.h"

#define NAME_FIELD                                                                                 \
    {                                                                                              \
        "name", "Name",                                                                            \
            .note = "What this connection is called here: lowercase letters, digits "              \
                    "and dashes.",                                                                 \
            .look = TL_INPUT_SHORT                                                                 \
    }
#define API_FIELD                                                                                  \
    {                                                                                              \
        "address", "Address of the API", .note = "Only for a sandbox or a proxy.", .rare = true    \
    }
#define SINCE_FIELD                                                                                \
    {                                                                                              \
        "since", "First day to read", .note = "At first, a week ago.", .rare = true                \
    }

static const struct tl_form_field app_fields[] = {
    NAME_FIELD,
    {"redirect", "Redirect address", .note = "Enter exactly the same address in your app.",
     .required = true},
    {"client_id", "Client ID", .note = "Your app shows it.", .required = true},
    API_FIELD,
    {"authorize_url", "Sign-in address", .rare = true},
    {"token_url", "Token address", .rare = true},
    {.name = NULL}};
static const struct tl_form_field key_fields[] = {NAME_FIELD, API_FIELD, {.name = NULL}};
static const struct tl_form_field server_fields[] = {
    NAME_FIELD,
    {"address", "Address",
     .note = "With the name of the database, such as https://tryton.example.com/books",
     .required = true},
    {"user", "User",
     .note = "One in the group Account or Accounting, whose current company is yours.",
     .required = true},
    {.name = NULL}};
static const struct tl_form_field sftp_fields[] = {
    NAME_FIELD,
    {"address", "Address", .note = "Such as sftp://files.bank.example/outbound", .required = true},
    {"user", "User", .required = true},
    {"fingerprint", "Fingerprint of the bank’s host key",
     .note = "Leave it empty to see the server’s, and check that with the bank."},
    {"files", "Names of the files", .note = "A pattern, such as *.bai", .rare = true},
    {"account", "Bank account", .note = "For files that name none.", .rare = true},
    {"use_key", "Forget the password, and sign in with the key", .rare = true},
    SINCE_FIELD,
    {.name = NULL}};
static const struct tl_form_field simplefin_fields[] = {
    NAME_FIELD,
    {"accounts", "Accounts to read",
     .note = "Leave it empty to see them. Then enter each with its number at the bank, such as "
             "Checking=4417, with commas between them."},
    SINCE_FIELD,
    {.name = NULL}};

static const struct vendor {
    const char *name;
    const char *system;
    const char *about;
    const struct tl_operation *operation;
    const struct tl_form_field *fields;
    const char *secret;      /* its label */
    const char *secret_note; /* NULL: it is required */
    const char *help;
} vendors[] = {{"quickbooks", "QuickBooks Online", "With an app that you register at Intuit",
                &tl_op_connect, app_fields, "Client secret", NULL, "connections#quickbooks-online"},
               {"xero", "Xero", "With an app that you register at Xero", &tl_op_connect, app_fields,
                "Client secret", "Only if your app has one.", "connections#xero"},
               {"stripe", "Stripe Billing", "With a restricted key", &tl_op_connect, key_fields,
                "Restricted key", NULL, "connections#stripe-billing"},
               {"tryton", "Tryton", "With a user of your own server", &tl_op_connect, server_fields,
                "Password", NULL, "connections#tryton"},
               {"sftp", "SFTP", "Files from your bank’s server", &tl_op_connect_sftp, sftp_fields,
                "Password", "Only if the bank takes no key.", "bank-files#fetch-from-your-bank"},
               {"simplefin", "SimpleFIN", "Transactions from many US banks",
                &tl_op_connect_simplefin, simplefin_fields, "Setup token", NULL,
                "bank-files#fetch-from-your-bank"}};
#define VENDORS TL_COUNT(vendors)

static bool is_bank(const struct vendor *vendor)
{
    return vendor->operation != &tl_op_connect;
}

struct tl_json *tl_connect_offers(bool banks)
{
    struct tl_json *offers = tl_json_array();

    for (const struct vendor *vendor = vendors; vendor < vendors + VENDORS; vendor++) {
        struct tl_json *offer = is_bank(vendor) == banks ? tl_json_object() : NULL;

        if (offer == NULL)
            continue;
        TL_SET(offer, TL_STR("vendor", vendor->name), TL_STR("system", vendor->system),
               TL_STR("about", vendor->about));
        tl_json_add(offers, offer);
    }
    return offers;
}

/* NULL: the page is answered. */
static const struct vendor *vendor_of(struct tl_page *page)
{
    for (size_t i = 0; i < VENDORS; i++)
        if (strcmp(vendors[i].name, tl_page_exact(page, "vendor")) == 0)
            return &vendors[i];
    (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    return NULL;
}

/* The template has the secret's field, which never gets a value. */
static const struct tl_form_field *fields_of(struct tl_form_fields *room,
                                             const struct vendor *vendor)
{
    return tl_form_fields(room, vendor->operation, vendor->fields,
                          "vendor secret secret_file company ca_file client_id user redirect "
                          "authorize_url token_url");
}

/* Vendors return the browser only to https or localhost.  Elsewhere, the address is pasted. */
static struct tl_json *redirect_of(struct tl_page *page)
{
    const char *host = page->ask->header(page->ask, "Host");
    char url[TL_STAFF_URL_TEXT];

    if (tl_staff_url(page->ws, url, &(struct tl_why){0}) == TL_OK &&
        strncmp(url, "https://", 8) == 0)
        return tl_say("%.*s" TL_CONNECTIONS_PATH "/return",
                      (int)strlen(url) - (url[strlen(url) - 1u] == '/'), url);
    if (host != NULL && strncmp(host, "localhost:", 10) == 0)
        return tl_say("http://%s" TL_CONNECTIONS_PATH "/return", host);
    return tl_json_str("http://localhost:8765/");
}

static void show(struct tl_page *page, const struct vendor *vendor, const char *invalid)
{
    const struct tl_json *row = tl_connection_row(page);
    const bool again = tl_json_has_str(row, "vendor", vendor->name);
    struct tl_json *presets = again ? tl_json_keep(tl_json_get(row, "settings")) : tl_json_object();
    struct tl_form_fields room;
    const struct tl_form form = {
        .fields = fields_of(&room, vendor), .presets = presets, .invalid = invalid};

    tl_json_set_str(presets, "name", vendor->name);
    if (tl_json_get(presets, "redirect") == NULL)
        tl_json_set(presets, "redirect",
                    again ? tl_json_str("http://localhost:8765/") : redirect_of(page));
    TL_SET(page->data, TL_TREE("form", tl_form_tree(page, &form)), TL_BOOL("again", again),
           TL_BOOL("by_link", vendor->fields == app_fields), TL_STR("vendor", vendor->name),
           TL_STR("system", vendor->system), TL_STR("help", vendor->help),
           TL_STR("secret_label", vendor->secret));
    tl_json_set_given(page->data, "secret_note", vendor->secret_note);
    tl_page_show(page, "settings/connect", "Connect");
    tl_json_free(presets);
}

void tl_connect_page(struct tl_page *page)
{
    const struct vendor *vendor = vendor_of(page);

    if (vendor != NULL)
        show(page, vendor, NULL);
}

/* A feed takes several steps, and each ends on its form. */
static void step_show(struct tl_page *page, const struct vendor *vendor,
                      const struct tl_json *result)
{
    struct tl_json *step = tl_json_object();
    const struct tl_json *accounts = tl_json_get(result, "accounts");

    if (!tl_json_has_str(result, "fingerprint", "") && tl_page_value(page, "fingerprint") == NULL)
        tl_json_set_str(step, "fingerprint", tl_json_get_str(result, "fingerprint"));
    if (!tl_json_has_str(result, "public_key", ""))
        tl_json_set_str(step, "public_key", tl_json_get_str(result, "public_key"));
    tl_json_set_bool(step, "has_accounts", accounts != NULL);
    tl_json_set(step, "accounts", tl_json_keep(accounts));
    tl_json_set(page->data, "step", step);
    show(page, vendor, NULL);
}

static void outcome_show(struct tl_page *page, const struct vendor *vendor,
                         const struct tl_json *result)
{
    const char *name = tl_page_value(page, "name");

    if (tl_json_get_chars(result, "link") != NULL)
        tl_connection_go(page, "finish", name);
    else if (is_bank(vendor) && !tl_json_get_bool(result, "ready"))
        step_show(page, vendor, result);
    else
        tl_connect_done(page, name, vendor->system);
}

void tl_connect_post(struct tl_page *page)
{
    const struct vendor *vendor = vendor_of(page);
    /* A password may end in a blank, but a pasted key only does by mistake. */
    const char *secret = vendor != NULL && strcmp(vendor->secret, "Password") == 0
                             ? tl_page_exact(page, "secret")
                             : tl_page_value(page, "secret");
    struct tl_form_fields room;
    struct tl_why why = {0};
    struct tl_json *args;
    struct tl_sink *sink = tl_page_sink(page);

    if (vendor == NULL)
        return;
    args = tl_json_object();
    if (!is_bank(vendor))
        tl_json_set_str(args, "vendor", vendor->name);
    tl_json_set_filled(args, "secret", secret);
    if (tl_form_run(page, fields_of(&room, vendor), vendor->operation, args, sink, &why) == TL_OK) {
        outcome_show(page, vendor, tl_sink_tree_value(sink));
    } else if (why.field != NULL && strcmp(why.field, "company") == 0) {
        tl_connection_go(page, "finish", tl_page_value(page, "name"));
    } else {
        tl_page_error(page, why.field, "%s", why.text);
        show(page, vendor, why.field);
    }
    tl_json_free(args);
}
