/* Lists the areas and the chores. */
#include "areas.h"

#include "workspace/map.h"

#include "tl/portfolio.h"

/* clang-format off: one a line, so that a new one is one line. */
static const struct tl_page_route *const areas[] = {
    /* signing in, staff, compliance and the node */
    tl_sign_in_routes, tl_account_routes, tl_people_routes, tl_token_routes, tl_compliance_routes,
    tl_provider_sign_in_routes, tl_security_routes, tl_reads_routes, tl_erasure_routes,
    tl_node_routes, tl_bureau_routes,

    /* credit bureaus, and disputes and tradelines as their furnishers see them */
    tl_credit_routes,

    /* today */
    tl_today_routes,

    /* cases */
    tl_closed_file_routes, tl_case_routes, tl_form_routes, tl_customer_list_routes,

    /* money */
    tl_money_routes,

    /* portfolio */
    tl_portfolio_routes, tl_forecast_routes,

    /* settings */
    tl_settings_routes, tl_host_routes, tl_mandate_routes,

    /* the explorer */
    tl_ledger_routes,

    /* the manual */
    tl_help_routes,

    NULL};
/* clang-format on */

static bool note_signers(struct tl_workspace *ws)
{
    bool more;

    return tl_portfolio_keep_up(ws, &more, &(struct tl_why){0}) == TL_OK && more;
}

static bool store_salts(struct tl_workspace *ws)
{
    tl_workspace_store_salts(ws);
    return false;
}

static const struct tl_chore chores[] = {{store_salts},       {note_signers},
                                         {tl_index_people},   {tl_make_customer_records},
                                         {tl_see_guests_out}, {NULL}};

const struct tl_web_pages tl_staff_pages = {&tl_staff_gate, areas, chores};
