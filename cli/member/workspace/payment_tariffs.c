/* Finds the card payments in a processor's payout by its fee, to the cent.
 *
 * That a sum is a little more than a payout proves nothing: the payout may also hold a payment that
 * nobody has recorded.  That a common tariff leaves just the payout does. */
#include "payment_sums.h"

#define ODDS       20u /* against chance, for a fit to be certain */
#define PAIRS_MOST 64u /* among more pieces, pairs would fit by chance */

/* Flat rates for each payment, in hundredths of a percent and of the currency. */
static const struct tariff {
    int64_t rate;
    int64_t flat_minor;
} tariffs[] = {{150, 25}, {169, 0}, {175, 0},  {229, 9},  {250, 0},  {260, 10}, {260, 15}, {270, 5},
               {290, 30}, {299, 0}, {299, 49}, {330, 30}, {340, 30}, {349, 49}, {350, 15}};
/* Each is tried with its fee rounded down, and to the nearest. */
#define TRIALS (2u * (TL_COUNT(tariffs)))

struct search {
    const struct tl_payment_report *report;
    const struct tl_known_payment *known;
    struct tl_payment_verdict *out;
    const struct tl_known_payment *piece[TL_KNOWN_MAX]; /* by day */
    size_t pieces;
    /* A card was charged once for the pieces from `start` up to the next one's. */
    size_t start[TL_KNOWN_MAX + 1u];
    int64_t gross[TL_KNOWN_MAX];
    size_t charges;
    bool whole_days; /* the first fit is all that some days had */
};

static int64_t net_of(int64_t gross, size_t trial)
{
    const struct tariff *t = &tariffs[trial / 2u];
    const int64_t half = trial % 2u != 0 ? 5000 : 0;

    return gross - gross / 10000 * t->rate - (gross % 10000 * t->rate + half) / 10000 -
           t->flat_minor;
}

/* The member's own card pages have their own payouts. */
static bool is_piece(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    const unsigned taken = 1u << TL_ROUTE_BANK | 1u << TL_ROUTE_CARD | 1u << TL_ROUTE_DEBIT;

    return k->kind <= TL_KNOWN_DECREASE && !k->divided && (k->routes & taken) == 0 &&
           k->returned_on == 0 && k->check == 0 && abs(k->on - r->on) <= TL_LAG_DAYS &&
           (k->method == TL_PAY_CARD || k->method == TL_PAY_OTHER) && k->minor > 100 &&
           k->minor <= r->minor + r->minor / 20 + 100;
}

TL_POINTER_ORDER(by_day, struct tl_known_payment, TL_ASC(kind), TL_ASC(on), TL_ASC(payer),
                 TL_COMPARE_PLACES(a, b));

static bool begins_day(const struct search *s, size_t at)
{
    return at == 0 || at == s->pieces || s->piece[at]->on != s->piece[at - 1u]->on ||
           s->piece[at]->kind != s->piece[at - 1u]->kind;
}

/* One payment for several invoices may be recorded for each, so both readings are tried. */
static void find_charges(struct search *s, bool joined)
{
    s->charges = 0;
    for (size_t i = 0; i < s->pieces; i++) {
        if (!joined || begins_day(s, i) || s->piece[i]->payer != s->piece[i - 1u]->payer) {
            s->gross[s->charges] = 0;
            s->start[s->charges++] = i;
        }
        s->gross[s->charges - 1u] += s->piece[i]->minor;
    }
    s->start[s->charges] = s->pieces;
}

static bool has(const struct search *s, const struct tl_payment_fit *fit, size_t piece)
{
    return tl_payment_fit_has(fit, (size_t)(s->piece[piece] - s->known));
}

/* They differ only by which of a customer's equal payments they have.  The oldest is found first,
 * and the others stay for the next payouts. */
static bool are_alike(const struct search *s, const struct tl_payment_fit *a,
                      const struct tl_payment_fit *b)
{
    for (size_t i = 0; i < s->pieces; i++) {
        const struct tl_known_payment *k = s->piece[i];
        int more = 0;

        for (size_t at = 0; at < s->pieces && has(s, a, i) != has(s, b, i); at++)
            if (s->piece[at]->payer == k->payer && s->piece[at]->minor == k->minor &&
                s->piece[at]->kind == k->kind)
                more += has(s, a, at) - has(s, b, at);
        if (more != 0)
            return false;
    }
    return true;
}

/* Keeps every `step`th charge from the first to the last. */
static void keep(struct search *s, size_t first, size_t last, size_t step)
{
    struct tl_payment_verdict *out = s->out;
    struct tl_payment_fit fit = {.count = 0};

    if (out->fits == TL_FITS_MAX)
        return;
    for (size_t charge = first; charge <= last; charge += step)
        for (size_t i = s->start[charge]; i < s->start[charge + 1u]; i++)
            tl_payment_fit_add(&fit, s->known, (size_t)(s->piece[i] - s->known));
    for (size_t i = 0; i < out->fits; i++)
        if (are_alike(s, &out->fit[i], &fit))
            return;
    if (out->fits == 0)
        s->whole_days =
            step == 1 && begins_day(s, s->start[first]) && begins_day(s, s->start[last + 1u]);
    out->fit[out->fits++] = fit;
}

/* Charges in a row, or two with payments between them that came another way. */
static void try_tariff(struct search *s, size_t trial)
{
    int64_t net[TL_KNOWN_MAX];
    int64_t sum = 0;

    for (size_t from = 0, to = 0; to < s->charges; to++) {
        net[to] = net_of(s->gross[to], trial);
        sum += net[to];
        while (sum > s->report->minor && from <= to)
            sum -= net[from++];
        if (sum == s->report->minor)
            keep(s, from, to, 1);
        for (size_t other = 0; other + 1u < to && s->charges <= PAIRS_MOST; other++)
            if (net[other] + net[to] == s->report->minor)
                keep(s, other, to, to - other);
    }
}

/* The sums that were tried lie between nothing and the payout. */
static bool is_unlikely_chance(const struct search *s)
{
    size_t days = 0;
    size_t sums = s->pieces;

    for (size_t i = 0; i < s->pieces; i++)
        days += begins_day(s, i);
    if (s->out->fit[0].count > 1)
        sums = s->whole_days ? days * days : s->pieces * s->pieces;
    return (int64_t)(sums * TRIALS * ODDS) <= s->report->minor;
}

/* What only a list has shown is posted for good, so the lists must have all that could fit. */
static void judge(struct search *s)
{
    struct tl_payment_verdict *out = s->out;
    bool certain = out->fits == 1 && is_unlikely_chance(s);
    bool posts = false;

    for (size_t i = 0; i < s->pieces; i++) {
        if (!has(s, &out->fit[0], i))
            continue;
        posts = posts || s->piece[i]->kind == TL_KNOWN_DECREASE;
        /* What is dated after the payout may be the next installment. */
        certain =
            certain && (s->piece[i]->kind == TL_KNOWN_DECREASE || s->piece[i]->on <= s->report->on);
        /* Somebody else may have paid the same price in another way. */
        certain = certain && !s->piece[i]->reissued &&
                  (s->piece[i]->method == TL_PAY_CARD || s->piece[i]->minor % TL_ROUND_MINOR != 0);
    }
    out->early = certain && posts && !s->report->listed;
    out->kind = certain && !out->early ? TL_PAYMENT_SAME : TL_PAYMENT_ASK;
    out->loose = true;
}

void tl_payment_tariffs(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                        const struct tl_known_payment *known, size_t count)
{
    struct search s = {.report = report, .known = known, .out = out};

    *out = (struct tl_payment_verdict){.kind = TL_PAYMENT_NEW};
    for (size_t i = 0; i < count; i++)
        if (is_piece(report, &known[i]))
            s.piece[s.pieces++] = &known[i];
    TL_SORT(s.piece, s.pieces, by_day);
    for (int joined = 0; joined <= 1; joined++) {
        find_charges(&s, joined != 0);
        for (size_t trial = 0; trial < TRIALS; trial++)
            try_tariff(&s, trial);
    }
    if (out->fits > 0)
        judge(&s);
}
