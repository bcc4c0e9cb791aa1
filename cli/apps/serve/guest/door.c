/* A guest's invitation, overview and terms. */
#include "guest.h"

#include "pages/areas.h"
#include "pages/guests/terms.h"
#include "pages/staff/rows.h"
#include "web/words.h"

#include "tl/guest_work.h"
#include "tl/hosting.h"
#include "tl/staff.h"

/* False: it has answered. */
static bool add_terms(struct tl_page *page)
{
    const struct tl_json *guest = tl_guest_look_up(page, &tl_op_guest_terms, NULL);
    const struct tl_json *offered = tl_json_get(guest, "offered");
    const int64_t others = tl_json_get_int(guest, "other_members");

    if (guest == NULL)
        return false;
    tl_json_set_str(page->data, "business", tl_json_get_str(guest, "name"));
    tl_json_set_str(page->data, "host", tl_json_get_str(guest, "host"));
    tl_json_share(page->data, guest, "host_phone");
    tl_json_set_bool(page->data, "client", tl_guest_is_client(page));
    tl_json_set(page->data, "organization",
                tl_say("%lld", (long long)tl_json_get_int(guest, "organization")));
    if (others > 0)
        tl_json_set(page->data, "others", tl_say_count(others, "other member", "other members"));
    TL_SET(page->data, TL_TREE("ends", tl_say_date(tl_json_get(guest, "ends_at"))),
           TL_TREE("offered", tl_say_terms(offered, NULL)),
           TL_TREE("offer", tl_say("%lld", (long long)tl_json_get_int(offered, "offer"))));
    return true;
}

/* False: the page has the error. */
static bool accept_offer(struct tl_page *page, const struct tl_operation *operation)
{
    return tl_page_change(page, operation,
                          tl_page_args(page, operation, operation->params->name)) != NULL;
}

/* ---- the invitation ---- */

/* Any other link, and the rest of an invitation, is as the staff's. */
static void welcome_as_staff(struct tl_page *page)
{
    const bool post = strcmp(page->ask->method, "POST") == 0;
    const struct tl_page_route *route = tl_sign_in_routes;

    while (strcmp(route->path, "/welcome/{secret}") != 0 || (route->method[0] == 'P') != post)
        route++;
    route->handle(page);
}

static bool is_invitation(struct tl_page *page)
{
    return tl_guest_is_invited(page) &&
           tl_staff_link_find(page->ws, tl_page_value(page, "secret"), &(struct tl_staff_member){0},
                              &(struct tl_why){0}) == TL_OK;
}

static void show_invitation(struct tl_page *page)
{
    if (!is_invitation(page)) {
        welcome_as_staff(page);
    } else if (add_terms(page)) {
        tl_json_set_int(page->data, "least", TL_STAFF_PASSWORD_MIN);
        tl_page_show(page, "guest/invitation", "Invitation");
    }
}

/* The link is used up last.  After a crash or a mistyped password it still leads in. */
static void accept_invitation(struct tl_page *page)
{
    const bool invited = is_invitation(page);

    if (invited && tl_page_value(page, "accept") == NULL) {
        tl_page_error(page, "accept", "check the box to accept the terms");
        show_invitation(page);
    } else if (invited && !accept_offer(page, &tl_op_guest_terms_accept)) {
        show_invitation(page);
    } else {
        welcome_as_staff(page);
    }
}

/* ---- the overview ---- */

static struct tl_json *need_of(const struct tl_json *row)
{
    return TL_OBJECT(
        TL_TREE("text", tl_say_sentence(tl_json_get_str(row, "text"))), TL_SHARED("number", row),
        TL_TREE("link",
                tl_json_get(row, "case") != NULL
                    ? tl_say("/accounts/%s", tl_json_get_str(row, "case"))
                : tl_json_get(row, "month") != NULL
                    ? tl_say("/statements/%s", tl_json_get_str(row, "month"))
                    : tl_json_str(tl_json_has_str(row, "kind", "facts") ? "/facts" : "/accounts")));
}

/* False: it has answered. */
static bool add_proposal(struct tl_page *page)
{
    const struct tl_json *result = tl_guest_look_up(page, &tl_op_mandates, NULL);
    const struct tl_json *rows = tl_json_get(result, "mandates");

    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "state", "to_accept"))
            tl_json_set_bool(page->data, "offered", true);
    return result != NULL;
}

static void show_overview(struct tl_page *page)
{
    const struct tl_json *summary = add_terms(page) && add_proposal(page)
                                        ? tl_guest_look_up(page, &tl_op_guest_summary, NULL)
                                        : NULL;
    const struct tl_json *totals = tl_json_get(summary, "totals");
    struct tl_json *figures;
    struct tl_json *needs;

    if (summary == NULL)
        return;
    figures = tl_json_array();
    needs = tl_json_array();
    TL_EACH_ITEM (total, totals)
        tl_json_add(figures,
                    TL_OBJECT(TL_TREE(
                        "facts", tl_guest_facts(
                                     &tl_op_guest_summary.shape->section[1], total,
                                     "open_accounts placed_minor collected_minor balance_minor"))));
    TL_EACH_ITEM (need, tl_json_get(summary, "needs"))
        if (tl_json_has_str(need, "kind", "restored")) /* also for a guest without accounts */
            tl_json_set_str(page->data, "restored", tl_json_get_str(need, "text"));
        else
            tl_json_add(needs, need_of(need));
    TL_SET(page->data, TL_BOOL("any", tl_json_count(totals) > 0),
           TL_BOOL("needed", tl_json_count(needs) > 0), TL_TREE("figures", figures),
           TL_TREE("needs", needs));
    tl_guest_remember(page);
    tl_page_show(page, "guest/overview", "Overview");
}

/* ---- terms and licenses ---- */

static void show_terms(struct tl_page *page)
{
    const struct tl_json *mandates = tl_guest_look_up(page, &tl_op_mandates, NULL);

    if (mandates == NULL)
        return;
    tl_json_set(page->data, "mandates", tl_say_mandates(mandates, "/settings/terms"));
    if (!tl_guest_is_client(page)) {
        const struct tl_json *licenses = tl_guest_look_up(page, &tl_op_guest_licenses, NULL);

        if (licenses == NULL)
            return;
        tl_json_set(page->data, "licenses",
                    tl_guest_table(page, tl_op_guest_licenses.shape, NULL, licenses,
                                   "state number from_on until_on"));
    }
    if (!add_terms(page))
        return;
    tl_page_show(page, "guest/terms", "Terms");
}

static void accept_terms(struct tl_page *page)
{
    if (!accept_offer(page, &tl_op_mandate_accept)) {
        show_terms(page);
        return;
    }
    tl_page_notice(page, "The terms are accepted.  A change to agreed terms counts from tomorrow");
    tl_page_go(page, "/settings");
}

static void use_license_form(struct tl_page *page)
{
    tl_guest_use_form(page, &tl_guest_license_form, "Settings", "/settings");
}

static void use_facts_form(struct tl_page *page)
{
    tl_guest_use_form(page, &tl_guest_facts_form, "Overview", "/");
}

static void give_archive(struct tl_page *page)
{
    tl_guest_download(page, &tl_op_guest_archive, NULL, TL_GUEST_FILE_NAME);
}

const struct tl_page_route tl_guest_door_routes[] = {
    {"GET", "/", show_overview, 0, TL_PAGE_LONG},
    {"GET", "/welcome/{secret}", show_invitation, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"POST", "/welcome/{secret}", accept_invitation, 0, TL_PAGE_OPEN | TL_PAGE_SIGN_IN},
    {"GET", "/facts", use_facts_form, TL_CAN_COLLECT, 0},
    {"POST", "/facts", use_facts_form, TL_CAN_COLLECT, 0},
    {"GET", "/settings", show_terms, 0, 0},
    {"POST", "/settings/terms", accept_terms, TL_CAN_ADMIN, 0},
    {"GET", "/settings/license", use_license_form, TL_CAN_MANAGE, 0},
    {"POST", "/settings/license", use_license_form, TL_CAN_MANAGE, 0},
    {"GET", "/settings/file", give_archive, TL_CAN_MANAGE, 0},
    {.method = NULL}};
