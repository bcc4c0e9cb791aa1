/* Lists the areas, the kinds of deeds and the chores. */
#include "portal_areas.h"

/* clang-format off: one a line, so that a new one is one line. */
static const struct tl_deed_kind *const kinds[] = {
    /* plans */
    tl_plan_deeds,

    /* cards */
    tl_paying_kinds,

    /* rights */
    tl_rights_deeds,

    /* the assistant */
    tl_ask_deeds,

    /* opting out */

    NULL};
/* clang-format on */

static void list_receipts(struct tl_page *page)
{
    tl_show_receipts(page, kinds);
}

static void show_receipt(struct tl_page *page)
{
    tl_show_receipt(page, kinds);
}

static const struct tl_page_route receipt_routes[] = {{"GET", "/receipts", list_receipts, 0, 0},
                                                      {"GET", "/receipts/{id}", show_receipt, 0, 0},
                                                      {.method = NULL}};

/* clang-format off */
static const struct tl_page_route *const areas[] = {
    tl_door_routes, tl_brand_routes, tl_balance_routes, receipt_routes, tl_receipt_file_routes,

    /* plans */
    tl_plan_routes, tl_together_routes,

    /* cards */
    tl_pay_routes, tl_processor_routes, tl_autopay_routes,

    /* rights */
    tl_rights_routes,

    /* the assistant */
    tl_ask_routes,

    /* opting out, and documents */
    tl_stop_routes, tl_document_routes,

    /* calls that come in */
    tl_call_routes,

    NULL};

static const struct tl_chore chores[] = {
    /* cards */
    {tl_paying_chore},

    /* rights */
    {tl_rights_catch_up},

    {NULL}};
/* clang-format on */

const struct tl_web_pages tl_portal_pages = {&tl_portal_gate, areas, chores};
