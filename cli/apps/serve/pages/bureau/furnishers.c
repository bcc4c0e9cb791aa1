/* How well each furnisher reports, for a bureau. */
#include "private.h"

#define DISPUTES_SHOWN 10u

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *, struct tl_json **out,
                            struct tl_why *why)
{
    return tl_credit_count(ws, &tl_op_furnishers, out, why);
}

static const struct tl_figures_kind figures = {"furnishers", count};

/* Sets {rate, part, whole}, which stays away if there is nothing to take a share of. */
static void set_share(struct tl_json *to, const char *name, int64_t part, int64_t whole)
{
    if (whole > 0)
        tl_json_set(to, name,
                    TL_OBJECT(TL_TREE("rate", tl_say_rate(part * 10000 / whole)),
                              TL_TREE("part", tl_say_number(part)),
                              TL_TREE("whole", tl_say_number(whole))));
}

static struct tl_json *worded(struct tl_page *page, const struct tl_json *row)
{
    const char *id = tl_json_get_str(row, "furnisher");
    struct tl_json *out =
        TL_OBJECT(TL_STR("furnisher", id), TL_STR("from", tl_page_member(page, id)),
                  TL_TREE("last", tl_say_date(tl_json_get(row, "last_month"))));

    set_share(out, "timely", tl_json_get_int(row, "on_time"), tl_json_get_int(row, "months"));
    set_share(out, "rejections", tl_json_get_int(row, "rejected"),
              tl_json_get_int(row, "tradelines"));
    set_share(out, "lost", tl_json_get_int(row, "disputes_lost"), tl_json_get_int(row, "disputes"));
    if (tl_json_get_int(row, "days_late") > 0)
        tl_json_set(out, "late", tl_say_count(tl_json_get_int(row, "days_late"), "day", "days"));
    return out;
}

void tl_credit_furnishers_page(struct tl_page *page)
{
    struct tl_credit_side side;
    struct tl_json *rows;

    if (!tl_credit_side_open(&side, page))
        return;
    rows = tl_json_array();
    TL_EACH_ITEM (row, tl_page_figures(page, &figures, NULL))
        tl_json_add(rows, worded(page, row));
    tl_json_set(page->data, "rows", rows);
    tl_page_show(page, "bureau/furnishers", "Furnishers");
}

void tl_credit_furnisher_page(struct tl_page *page)
{
    const char *id = tl_page_exact(page, "furnisher");
    struct tl_credit_disputes list = {"all", "furnisher", id, .most = DISPUTES_SHOWN};
    struct tl_credit_side side;
    const struct tl_json *all;
    const struct tl_json *row;
    struct tl_json *disputes;

    if (!tl_credit_side_open(&side, page))
        return;
    all = tl_page_figures(page, &figures, NULL);
    row = tl_json_find(all, "furnisher", id);
    if (all == NULL) {
        tl_credit_furnishers_page(page);
    } else if (row == NULL) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    } else if ((disputes = tl_credit_disputes(&side, &list)) != NULL) {
        TL_SET(page->data, TL_TREE("one", worded(page, row)), TL_TREE("disputes", disputes),
               TL_TREE("files", tl_credit_file_rows(&side, id)));
        tl_page_show(page, "bureau/furnisher", "Furnisher");
    }
}
