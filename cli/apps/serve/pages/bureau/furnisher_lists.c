/* What a furnisher has to mend: the tradelines that a bureau rejected, and those that a dispute
 * deleted, which it may report again only after it has certified them. */
#include "private.h"

#include "tl/bureau_disputes.h"

#define DELETED "/compliance/bureaus/deleted"

static void show_list(struct tl_page *page, const struct tl_json *all, const char *path)
{
    struct tl_credit_side side;
    struct tl_json *rows = tl_json_array();

    (void)tl_credit_side_open(&side, page);
    TL_EACH_ITEM (row, tl_page_slice(page, all))
        tl_json_add(rows, tl_credit_row(&side, row));
    tl_json_set(page->data, "rows", rows);
    tl_page_pager(page, &(struct tl_page_list){path, .total = (int64_t)tl_json_count(all)});
}

static enum tl_status count_rejections(struct tl_workspace *ws, const struct tl_json *,
                                       struct tl_json **out, struct tl_why *why)
{
    return tl_credit_count(ws, &tl_op_bureau_rejections, out, why);
}

void tl_credit_rejections_page(struct tl_page *page)
{
    static const struct tl_figures_kind kind = {"bureau rejections", count_rejections};

    show_list(page, tl_page_figures(page, &kind, NULL), "/compliance/bureaus/rejections");
    tl_page_show(page, "bureau/rejections", "Rejected tradelines");
}

void tl_credit_deleted_page(struct tl_page *page)
{
    const struct tl_json *all = tl_page_ask(page, &tl_op_barred_tradelines, NULL);

    if (all == NULL)
        return;
    show_list(page, all, DELETED);
    tl_page_show(page, "bureau/deleted", "Deleted tradelines");
}

void tl_credit_certify(struct tl_page *page)
{
    if (tl_page_value(page, "accurate") == NULL) {
        tl_page_error(page, NULL,
                      "check the box to certify that the information is complete and accurate");
    } else if (tl_page_change(
                   page, &tl_op_tradeline_certify,
                   tl_page_args(page, &tl_op_tradeline_certify, "tradeline not_fraud")) != NULL) {
        tl_page_notice(
            page,
            "your certification is on the ledger.  The next file can report the account again");
        tl_page_go(page, DELETED);
        return;
    }
    tl_credit_deleted_page(page);
}
