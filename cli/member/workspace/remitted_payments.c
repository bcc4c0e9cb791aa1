/* Finds the collections of an agency that a report may be the remittance of.
 *
 * An agency hands over all that it has collected in some time, so only unbroken runs are tried. */
#include "payment_sums.h"

/* Equal installments are common, so a sum without the commission says less, and for less long. */
#define GROSS_DAYS (31 + TL_FAR_DAYS)

struct piece {
    const struct tl_known_payment *known;
    size_t place;
};

struct search {
    const struct tl_payment_report *report;
    const struct tl_known_payment *known;
    struct tl_payment_verdict *out;
    struct piece piece[TL_KNOWN_MAX];
    size_t pieces;
    bool certain; /* the first fit */
};

static bool is_piece(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return tl_known_is_collection(k) && (k->routes >> r->route & 1u) == 0 && !k->divided &&
           k->returned_on == 0 && k->on <= r->on && r->on - k->on <= TL_REMIT_DAYS;
}

TL_ORDER(in_order, struct piece, TL_ASC(known->order));

static void gather(struct search *s, size_t count, enum tl_known_tie least)
{
    s->pieces = 0;
    for (size_t i = 0; i < count; i++)
        if (is_piece(s->report, &s->known[i]) && s->known[i].tie >= least)
            s->piece[s->pieces++] = (struct piece){&s->known[i], i};
    TL_SORT(s->piece, s->pieces, in_order);
}

/* The books are not asked, and a wrong link there heals when the remittance is booked. */
static bool is_sure_of(const struct tl_payment_report *r, const struct tl_known_payment *k,
                       bool net)
{
    if (r->route == TL_ROUTE_BOOKS)
        return k->tie != TL_TIED_ELSEWHERE && (net || k->remitted);
    return r->from_agency && k->tie != TL_TIED_ELSEWHERE;
}

static void keep(struct search *s, size_t from, size_t to, bool net)
{
    struct tl_payment_fit fit = {.count = 0};
    bool certain = true;

    for (size_t i = from; i < to; i++) {
        const struct tl_known_payment *k = s->piece[i].known;

        if (!net && !s->report->from_agency &&
            (k->tie == TL_TIED_ELSEWHERE || s->report->on - k->on > GROSS_DAYS))
            return;
        tl_payment_fit_add(&fit, s->known, s->piece[i].place);
        certain = certain && is_sure_of(s->report, k, net);
    }
    if (s->out->fits == 0)
        s->certain = certain;
    s->out->fit[s->out->fits++] = fit;
}

static void try_runs(struct search *s)
{
    for (size_t from = 0; from < s->pieces; from++) {
        int64_t gross = 0;
        int64_t net = 0;

        for (size_t to = from + 1u;
             to <= s->pieces && net < s->report->minor && s->out->fits < TL_FITS_MAX; to++) {
            const struct tl_known_payment *k = s->piece[to - 1u].known;

            gross += k->minor;
            net += k->minor - k->commission_minor;
            if (gross == s->report->minor || net == s->report->minor)
                keep(s, from, to, gross != s->report->minor);
        }
    }
}

void tl_payment_remitted(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                         const struct tl_known_payment *known, size_t count)
{
    struct search s = {.report = report, .known = known, .out = out};

    *out = (struct tl_payment_verdict){.kind = TL_PAYMENT_NEW};
    if (report->route == TL_ROUTE_CARD || report->route == TL_ROUTE_DEBIT)
        return;
    gather(&s, count, TL_TIED_BY_INVOICE);
    try_runs(&s);
    if (out->fits == 0) {
        gather(&s, count, TL_TIED_ELSEWHERE);
        try_runs(&s);
    }
    /* Of one customer's equal collections, the oldest is remitted first. */
    if (out->fits > 0)
        out->kind =
            s.certain && (!report->nameless || out->fits == 1) ? TL_PAYMENT_SAME : TL_PAYMENT_ASK;
}
