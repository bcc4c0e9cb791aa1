/* Finds the reasons not to believe a list. */
#include "plan.h"

#include "base/tell.h"

#include <stdarg.h>

/* The share of the open invoices that a list may close grows with the days since the last list. */
#define CLOSING_PERCENT     30
#define CLOSING_PERCENT_MAX 75
#define CLOSING_FIRST_DAYS  20
#define CLOSING_LEAST       3u

TL_PRINTF(4, 5)
static void stop(struct tl_reconcile *r, enum tl_reconcile_check check, const char *field,
                 const char *format, ...)
{
    char *text = r->stop[r->stops].text;
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, TL_WHY_MAX, format, args);
    va_end(args);
    r->stop[r->stops].check = check;
    r->stop[r->stops++].field = field;
}

/* The open items of a kind that an export's filter may leave out. */
struct kind {
    size_t open;
    size_t gone;
    size_t listed;
};

static void kind_count(struct kind *kind, const struct tl_list_debt *debt, bool was, bool is)
{
    kind->open += was;
    kind->gone += was && debt->difference.kind == TL_CHANGE_GONE && debt->closed == NULL &&
                  !(debt->difference.holds_credit && debt->estimate.payer_falls);
    kind->listed += is;
}

static void check_filtered(struct tl_reconcile *r)
{
    struct kind undue = {0};
    struct kind credits = {0};

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        const struct tl_open_item *item = debt->item;
        const int64_t net = debt->difference.net_minor;

        kind_count(&undue, debt, net > 0 && debt->due_on > r->as_of,
                   item != NULL && item->open_minor > 0 && item->due_on > r->as_of);
        kind_count(&credits, debt, net < 0 && debt->listed && debt->difference.holds_credit,
                   item != NULL && item->open_minor < 0);
    }
    if (undue.listed == 0 && undue.gone >= CLOSING_LEAST)
        stop(r, TL_RECONCILE_CLOSING, "allow_closing",
             "the list has no invoice that is not yet due, and would close %zu; it may be "
             "filtered to past-due invoices",
             undue.gone);
    else if (credits.listed == 0 && credits.open >= CLOSING_LEAST &&
             credits.gone * 2u > credits.open)
        stop(r, TL_RECONCILE_CLOSING, "allow_closing",
             "the list has no credit rows, and would close %zu credits; it may be filtered to "
             "invoices",
             credits.open);
}

static void check_closing(struct tl_reconcile *r)
{
    const int32_t days =
        r->before_on == TL_DATE_NONE ? CLOSING_FIRST_DAYS : r->run.list_on - r->before_on;
    const int32_t percent =
        days < CLOSING_PERCENT_MAX - CLOSING_PERCENT ? CLOSING_PERCENT + days : CLOSING_PERCENT_MAX;
    size_t open = 0;
    size_t gone = 0;

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_difference *d = &r->debt[i].difference;

        if (d->net_minor <= 0 || d->kind >= TL_CHANGE_NEWER)
            continue;
        open++;
        gone += d->kind == TL_CHANGE_GONE && r->debt[i].closed == NULL;
    }
    if (gone >= CLOSING_LEAST && gone * 100u > open * (size_t)percent)
        stop(r, TL_RECONCILE_CLOSING, "allow_closing",
             "the list would close %zu of %zu open invoices; it may be filtered, cut off, or from "
             "another source",
             gone, open);
    else
        check_filtered(r);
}

static void check_older(struct tl_reconcile *r)
{
    if (r->as_of >= r->last_on)
        return;
    stop(r, TL_RECONCILE_OLDER, "allow_older",
         "the list is as of %s, which is before the last list, of %s", TL_DATE(r->as_of),
         TL_DATE(r->last_on));
}

static void check_duplicates(struct tl_reconcile *r)
{
    size_t fresh = 0;

    for (size_t i = 0; i < r->debts; i++)
        fresh += r->debt[i].difference.kind == TL_CHANGE_NEW;
    if (r->twins == 0 || r->twins * 4u < fresh)
        return;
    if (r->twin_source[0] == '\0')
        stop(r, TL_RECONCILE_DUPLICATES, "allow_duplicates",
             "%zu of the %zu new items are on the ledger already, without a source", r->twins,
             fresh);
    else
        stop(r, TL_RECONCILE_DUPLICATES, "allow_duplicates",
             "%zu of the %zu new items are on the ledger already, in source \"%s\"", r->twins,
             fresh, r->twin_source);
}

void tl_list_stops_find(struct tl_reconcile *r)
{
    const struct tl_open_totals *totals = &r->list.totals;

    if (totals->tie == TL_TIE_DIFFERS || totals->tie == TL_TIE_CUT_OFF)
        stop(r, TL_RECONCILE_TOTALS, "allow_totals", "%s", totals->text);
    check_older(r);
    check_closing(r);
    check_duplicates(r);
    for (size_t i = 0; i < r->stops; i++) {
        const bool allowed = (r->request->allow & r->stop[i].check) != 0;

        tl_warn(tl_workspace_listener(r->ws), allowed ? NULL : r->stop[i].field, "%s: %s",
                allowed ? "allowed" : "stopped", r->stop[i].text);
    }
}
