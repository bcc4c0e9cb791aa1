/* Finds the known payments that add up to a report, such as the checks of a deposit.
 *
 * Among enough amounts some sum fits by chance.  So the search is bounded, and a fit is certain
 * only if it is the only one and chance is unlikely to have made it. */
#include "payment_sums.h"

#define FEW        8u  /* so few pieces fit by chance too rarely to matter */
#define WINDOW     16u /* the most pieces that are tried in all combinations */
#define STEPS_MAX  200000u
#define ODDS       20.0  /* against chance, for a fit to be certain */
#define LONG_ODDS  500.0 /* for one that no later report would mend */
#define EVEN_MINOR 500   /* and of which anybody's transfer may be one */
#define FEE_USUAL  3000  /* which banks take even of a small wire */
#define FEE_FLAT   6000  /* the most that banks take of a wire, in hundredths */

struct piece {
    const struct tl_known_payment *known;
    size_t place;
};

struct search {
    const struct tl_payment_report *report;
    const struct tl_known_payment *known;
    size_t count;
    struct tl_payment_verdict *out;
    struct piece piece[TL_KNOWN_MAX];
    size_t pieces;
    int64_t sum[TL_KNOWN_MAX + 1u]; /* of the pieces before each */
    int64_t unit;                   /* that all amounts are multiples of */
    size_t steps;
    double chance;   /* how many fits it would make */
    bool twins;      /* a fit differs from the first only by equal amounts */
    bool others;     /* a fit has other amounts */
    bool whole_days; /* the first fit is all that some days had */
};

bool tl_payment_is_fee(int64_t gross_minor, int64_t net_minor)
{
    const int64_t fee = gross_minor - net_minor;

    if (fee > gross_minor / 4)
        return fee <= net_minor && fee <= FEE_USUAL && fee % 500 == 0;
    return fee > 0 && (fee <= gross_minor / 20 + 50 || (fee <= FEE_FLAT && fee % 50 == 0));
}

/* A bank calls a debit a transfer. */
bool tl_payment_methods_agree(enum tl_pay_method a, enum tl_pay_method b)
{
    return a == b || a == TL_PAY_OTHER || b == TL_PAY_OTHER ||
           (a == TL_PAY_TRANSFER && b == TL_PAY_DIRECT_DEBIT) ||
           (a == TL_PAY_DIRECT_DEBIT && b == TL_PAY_TRANSFER);
}

/* ---- the pieces ---- */

static bool is_paper(enum tl_pay_method method)
{
    return method == TL_PAY_CHECK || method == TL_PAY_CASH;
}

/* A card's money reaches the bank only in a payout, less fees. */
static bool is_piece(const struct tl_payment_report *r, const struct tl_known_payment *k,
                     int32_t days, bool cards)
{
    if (k->kind > TL_KNOWN_OPEN || k->divided || abs(k->on - r->on) > days ||
        (tl_known_payment_is_of(k, r->route) && (!k->loose || r->nameless)) ||
        (k->returned_on != 0 && k->returned_on < r->on) ||
        tl_known_payment_is_of(k, TL_ROUTE_DEBIT) ||
        tl_known_payment_is_of(k, TL_ROUTE_CARD) != cards)
        return false;
    if (k->kind == TL_KNOWN_DECREASE)
        return tl_list_may_show(k->on, r->on, r->route != TL_ROUTE_BANK) &&
               k->tie != TL_TIED_ELSEWHERE;
    if (cards)
        return !is_paper(r->method);
    if ((!r->nameless && k->tie == TL_TIED_ELSEWHERE && k->named) ||
        (k->check != 0 && r->check != 0 && k->check != r->check))
        return false;
    return tl_payment_methods_agree(r->method, k->method) ||
           (is_paper(r->method) && is_paper(k->method));
}

TL_ORDER(in_order, struct piece, TL_ASC(known->kind), TL_ASC(known->on), TL_ASC(known->order),
         TL_ASC(place));

int64_t tl_common_divisor(int64_t a, int64_t b)
{
    while (b != 0) {
        const int64_t rest = a % b;

        a = b;
        b = rest;
    }
    return a;
}

/* Amounts are at most TL_AMOUNT_MAX, so the sums cannot overflow. */
static void gather(struct search *s, int32_t days, int64_t most, bool cards)
{
    s->pieces = 0;
    s->unit = s->report->minor;
    for (size_t i = 0; i < s->count; i++)
        if (s->known[i].minor <= most && is_piece(s->report, &s->known[i], days, cards))
            s->piece[s->pieces++] = (struct piece){&s->known[i], i};
    TL_SORT(s->piece, s->pieces, in_order);
    s->sum[0] = 0;
    for (size_t i = 0; i < s->pieces; i++) {
        s->sum[i + 1u] = s->sum[i] + s->piece[i].known->minor;
        s->unit = tl_common_divisor(s->piece[i].known->minor, s->unit);
    }
}

static bool begins_day(const struct search *s, size_t at)
{
    return at == 0 || at == s->pieces || s->piece[at].known->on != s->piece[at - 1u].known->on ||
           s->piece[at].known->kind != s->piece[at - 1u].known->kind;
}

/* ---- fits ---- */

static size_t count_of(const struct search *s, const struct tl_payment_fit *fit,
                       enum tl_known_kind kind, int64_t minor)
{
    size_t count = 0;

    for (size_t i = 0; i < s->pieces; i++)
        count += tl_payment_fit_has(fit, s->piece[i].place) && s->piece[i].known->kind == kind &&
                 (minor == 0 || s->piece[i].known->minor == minor);
    return count;
}

static bool are_twins(const struct search *s, const struct tl_payment_fit *a,
                      const struct tl_payment_fit *b)
{
    for (size_t i = 0; i < s->pieces && a->count == b->count; i++) {
        const struct tl_known_payment *k = s->piece[i].known;

        if (tl_payment_fit_has(a, s->piece[i].place) != tl_payment_fit_has(b, s->piece[i].place) &&
            count_of(s, a, k->kind, k->minor) != count_of(s, b, k->kind, k->minor))
            return false;
    }
    return a->count == b->count;
}

/* They differ only by which of a customer's equal decreases they have.  The one that is left stays
 * for that customer's other payment. */
static bool are_alike(const struct search *s, const struct tl_payment_fit *a,
                      const struct tl_payment_fit *b)
{
    for (size_t i = 0; i < s->pieces; i++) {
        const struct tl_known_payment *k = s->piece[i].known;
        int more = 0;

        if (tl_payment_fit_has(a, s->piece[i].place) == tl_payment_fit_has(b, s->piece[i].place))
            continue;
        for (const struct piece *p = s->piece; p < s->piece + s->pieces; p++)
            if (p->known->kind == k->kind && p->known->order == k->order &&
                p->known->minor == k->minor)
                more += tl_payment_fit_has(a, p->place) - tl_payment_fit_has(b, p->place);
        if (more != 0 || k->kind != TL_KNOWN_DECREASE || !s->report->nameless)
            return false;
    }
    return true;
}

/* Transfers and cards reach the bank by themselves, and fit a plain deposit's sum only by chance.
 */
static bool mixes_in_transfer(const struct search *s, const struct tl_payment_fit *fit)
{
    const struct tl_payment_report *r = s->report;

    for (size_t i = 0; i < s->pieces && r->plain && r->method != TL_PAY_TRANSFER; i++)
        if (tl_payment_fit_has(fit, s->piece[i].place) &&
            (s->piece[i].known->method == TL_PAY_TRANSFER ||
             s->piece[i].known->method == TL_PAY_CARD))
            return r->nameless && fit->count > 1;
    return false;
}

/* One recorded payment of a customer is judged by more than its amount, in same_payment.c. */
static void keep(struct search *s, const struct tl_payment_fit *fit)
{
    struct tl_payment_verdict *out = s->out;
    const size_t recorded = count_of(s, fit, TL_KNOWN_RECORDED, 0);

    s->steps += s->pieces;
    if ((recorded == 0 && count_of(s, fit, TL_KNOWN_OPEN, 0) > 0) ||
        (recorded == 1 && fit->count == 1 && !s->report->nameless) || mixes_in_transfer(s, fit))
        return;
    for (size_t i = 0; i < out->fits; i++)
        if (are_alike(s, &out->fit[i], fit))
            return;
    if (out->fits > 0 && !s->others)
        *(are_twins(s, &out->fit[0], fit) ? &s->twins : &s->others) = true;
    if (out->fits < TL_FITS_MAX)
        out->fit[out->fits++] = *fit;
}

static void keep_stretch(struct search *s, size_t from, size_t to)
{
    struct tl_payment_fit fit = {.count = 0};

    for (size_t i = from; i < to; i++)
        tl_payment_fit_add(&fit, s->known, s->piece[i].place);
    if (s->out->fits == 0)
        s->whole_days = begins_day(s, from) && begins_day(s, to);
    keep(s, &fit);
}

/* Checks are banked in about the order in which they were entered. */
static void try_stretches(struct search *s)
{
    for (size_t from = 0, to = 1; to <= s->pieces && s->steps < STEPS_MAX; to++) {
        while (s->sum[to] - s->sum[from] > s->report->minor)
            from++;
        if (s->sum[to] - s->sum[from] == s->report->minor)
            keep_stretch(s, from, to);
    }
    s->chance = (double)s->pieces * (double)s->pieces * (double)s->unit / (double)s->sum[s->pieces];
}

struct window {
    size_t from;
    size_t to;
};

/* It recurses at most WINDOW deep.  `taken` has a bit for each piece of the window. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static void combine(struct search *s, struct window w, size_t at, int64_t left, uint32_t taken)
{
    if (left == 0) {
        struct tl_payment_fit fit = {.count = 0};

        for (size_t i = w.from; i < at; i++)
            if ((taken >> (i - w.from) & 1u) != 0)
                tl_payment_fit_add(&fit, s->known, s->piece[i].place);
        keep(s, &fit);
        return;
    }
    for (; at < w.to && s->sum[w.to] - s->sum[at] >= left && s->steps++ < STEPS_MAX; at++)
        if (s->piece[at].known->minor <= left)
            combine(s, w, at + 1u, left - s->piece[at].known->minor,
                    taken | UINT32_C(1) << (at - w.from));
}

/* All pieces together if they are few; or else those that follow each day's first. */
static void try_windows(struct search *s)
{
    s->chance = 0;
    for (struct window w = {0, 0}; w.to < s->pieces && s->steps < STEPS_MAX; w.from++) {
        if (!begins_day(s, w.from))
            continue;
        w.to = s->pieces - w.from > WINDOW ? w.from + WINDOW : s->pieces;
        if (s->sum[w.to] - s->sum[w.from] < s->report->minor)
            continue;
        s->chance += (double)(UINT32_C(1) << (w.to - w.from)) * (double)s->unit /
                     (double)(s->sum[w.to] - s->sum[w.from]);
        combine(s, w, w.from, s->report->minor, 0);
    }
}

/* ---- the verdict ---- */

static bool is_unlikely_chance(const struct search *s)
{
    return s->steps < STEPS_MAX && (s->pieces <= FEW || s->whole_days || s->chance * ODDS <= 1.0);
}

/* How likely a payment that nobody has reported is to equal some of the pieces.  Round amounts meet
 * far more often than others, so each kind of them that the fit has is weighed by itself. */
static double chance_of_stranger(const struct search *s, const struct tl_payment_fit *fit)
{
    static const int64_t units[] = {1, 100, TL_ROUND_MINOR};
    double most = 0;

    for (size_t u = 0; u < TL_COUNT(units); u++) {
        double sums = 1;
        double range = 0;
        bool taken = false;

        for (size_t i = 0; i < s->pieces; i++) {
            if (s->piece[i].known->minor % units[u] != 0)
                continue;
            sums *= 2;
            range += (double)s->piece[i].known->minor;
            taken = taken || tl_payment_fit_has(fit, s->piece[i].place);
        }
        if (taken && (sums - 1) * (double)units[u] / range > most)
            most = (sums - 1) * (double)units[u] / range;
    }
    return most;
}

/* An unrecorded payment of the same amount may have come just before the report's. */
static bool may_be_earlier(const struct search *s, const struct tl_payment_fit *fit)
{
    for (size_t i = 0; i < s->pieces; i++)
        if (tl_payment_fit_has(fit, s->piece[i].place) && s->piece[i].known->on < s->report->on)
            return s->report->owed;
    return false;
}

static bool has_all(const struct search *s, const struct tl_payment_fit *fit,
                    bool (*test)(const struct tl_payment_report *, const struct tl_known_payment *))
{
    for (size_t i = 0; i < s->pieces; i++)
        if (tl_payment_fit_has(fit, s->piece[i].place) &&
            s->piece[i].known->kind == TL_KNOWN_RECORDED && !test(s->report, s->piece[i].known))
            return false;
    return true;
}

static bool is_on_the_check(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return (r->check != 0 && k->check == r->check) || k->tie == TL_TIED_BY_REFERENCE;
}

static bool is_of_another_route(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return k->routes != 0 || r->route == TL_ROUTE_BANK;
}

static bool is_on_its_invoices(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    (void)r;
    return k->tie > TL_TIED_NOT;
}

/* Or it may have replaced one of the deposit's checks. */
static bool is_in_time(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return !r->nameless || k->on < r->on + TL_LAG_DAYS / 2;
}

/* Lists hide a check that bounced, or came with another, and a round amount makes up for it easily.
 * A recorded one may take another's place, because the link can be taken back. */
static bool has_round_ones(const struct search *s, const struct tl_payment_fit *fit,
                           size_t recorded_most)
{
    size_t recorded = 0;

    for (size_t i = 0; i < s->pieces; i++) {
        const struct tl_known_payment *k = s->piece[i].known;

        if (tl_payment_fit_has(fit, s->piece[i].place) && k->minor % TL_ROUND_MINOR == 0 &&
            (k->kind == TL_KNOWN_DECREASE || ++recorded > recorded_most))
            return true;
    }
    return false;
}

/* Two customers' equal payments are in it, and may as well be the parts of one customer's check. */
static bool mixes_equals(const struct search *s, const struct tl_payment_fit *fit)
{
    for (const struct piece *a = s->piece; a < s->piece + s->pieces; a++)
        for (const struct piece *b = s->piece; b < a && tl_payment_fit_has(fit, a->place); b++)
            if (tl_payment_fit_has(fit, b->place) && a->known->minor == b->known->minor &&
                a->known->payer != b->known->payer)
                return true;
    return false;
}

static bool is_certain(const struct search *s, bool far)
{
    const struct tl_payment_report *r = s->report;
    const struct tl_payment_fit *fit = &s->out->fit[0];
    const size_t recorded = count_of(s, fit, TL_KNOWN_RECORDED, 0);

    if (s->others || !is_unlikely_chance(s) || (far && fit->count == 1) ||
        !has_all(s, fit, is_of_another_route) || !has_all(s, fit, is_in_time))
        return false;
    if (r->nameless && ((far && has_round_ones(s, fit, 0)) || (s->twins && mixes_equals(s, fit))))
        return false;
    for (size_t i = 0; i < s->pieces; i++)
        if (s->piece[i].known->reissued && tl_payment_fit_has(fit, s->piece[i].place))
            return false;
    if (count_of(s, fit, TL_KNOWN_OPEN, 0) > 0)
        return has_all(s, fit, is_on_the_check);
    if (!r->nameless)
        return recorded > 0 || !may_be_earlier(s, fit);
    /* What only a list has shown is posted, and cannot be handed to another entry later. */
    if (recorded < fit->count)
        return r->plain && !s->twins;
    /* A stranger may send a round amount too, but hardly the odd one of a payment that is due. */
    return r->plain || fit->count > 1 || has_all(s, fit, is_on_its_invoices) ||
           (!s->twins && !r->processor && r->minor % EVEN_MINOR != 0);
}

/* It is all that one list took off, and all of that from one customer. */
static bool is_one_check(const struct search *s, const struct tl_payment_fit *fit)
{
    const struct tl_known_payment *first = NULL;

    for (size_t i = 0; i < s->pieces; i++) {
        const struct tl_known_payment *k = s->piece[i].known;

        if (!tl_payment_fit_has(fit, s->piece[i].place))
            continue;
        first = first != NULL ? first : k;
        if (k->kind != TL_KNOWN_DECREASE || k->order != first->order || k->on != first->on)
            return false;
    }
    return s->whole_days;
}

/* A deposit posts what only lists have shown, for good.  That only one sum fits says little, unless
 * the lists have all of its checks and all sums were tried. */
static bool may_post_by_chance(const struct search *s)
{
    const struct tl_payment_fit *fit = &s->out->fit[0];

    return s->report->nameless && !is_one_check(s, fit) &&
           count_of(s, fit, TL_KNOWN_DECREASE, 0) > 0 &&
           chance_of_stranger(s, fit) * LONG_ODDS > 1.0;
}

static void try_exact(struct search *s, int32_t days)
{
    bool certain;

    gather(s, days, s->report->minor, false);
    if (s->sum[s->pieces] < s->report->minor)
        return;
    try_stretches(s);
    if (s->out->fits == 0 || s->pieces <= WINDOW - 4u ||
        (s->pieces <= WINDOW && may_post_by_chance(s)))
        try_windows(s);
    if (s->out->fits == 0)
        return;
    certain = is_certain(s, days > TL_LAG_DAYS);
    if (certain && may_post_by_chance(s)) {
        s->out->early = !s->report->listed && !has_round_ones(s, &s->out->fit[0], 1);
        certain = s->report->listed && (s->pieces <= WINDOW || s->whole_days) &&
                  !has_round_ones(s, &s->out->fit[0], 1);
    }
    s->out->kind = certain ? TL_PAYMENT_SAME : TL_PAYMENT_ASK;
    s->out->loose =
        s->report->nameless && (s->twins || s->out->fit[0].count == 1 ||
                                chance_of_stranger(s, &s->out->fit[0]) * LONG_ODDS > 1.0);
}

/* Whole days, from the oldest on or up to the report's. */
static void try_with_fee(struct search *s, bool cards)
{
    gather(s, TL_LAG_DAYS, s->report->minor + s->report->minor / 3, cards);
    while (s->pieces > 0 && s->piece[s->pieces - 1u].known->kind != TL_KNOWN_RECORDED)
        s->pieces--;
    for (size_t from = 0; from < s->pieces; from++)
        for (size_t to = from + 1u; begins_day(s, from) && to <= s->pieces; to++) {
            const int64_t sum = s->sum[to] - s->sum[from];

            if (begins_day(s, to) && s->out->fits < TL_FITS_MAX &&
                (tl_payment_is_fee(sum, s->report->minor) || (cards && sum == s->report->minor)))
                keep_stretch(s, from, to);
        }
}

/* A processor keeps a share and a flat amount of each payment. */
static bool is_payout_of(const struct search *s, size_t from, size_t to)
{
    const int64_t sum = s->sum[to] - s->sum[from];
    const int64_t fee = sum - s->report->minor;

    return begins_day(s, to) && fee >= 0 && fee <= sum / 20 + 50 * (int64_t)(to - from);
}

/* A payout has whole days, and the oldest that are left if those fit.  Its fee is only known if
 * all fits agree on it. */
static void try_payout(struct search *s)
{
    struct tl_payment_verdict *out = s->out;

    gather(s, TL_LAG_DAYS, TL_AMOUNT_MAX, true);
    while (s->pieces > 0 && s->piece[s->pieces - 1u].known->on > s->report->on)
        s->pieces--;
    for (size_t from = 0; from < s->pieces; from++) {
        for (size_t to = from + 1u; begins_day(s, from) && to <= s->pieces; to++) {
            if (!is_payout_of(s, from, to))
                continue;
            if (out->fits == 0)
                keep_stretch(s, from, to);
            s->others = s->others || out->fit[0].minor != s->sum[to] - s->sum[from];
        }
        if (from == 0 && out->fits > 0)
            break;
    }
    if (out->fits > 0)
        out->kind = s->others ? TL_PAYMENT_ASK : TL_PAYMENT_SAME;
}

void tl_payment_sums(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                     const struct tl_known_payment *known, size_t count)
{
    struct search s;

    *out = (struct tl_payment_verdict){.kind = TL_PAYMENT_NEW};
    s.report = report;
    s.known = known;
    s.count = count;
    s.out = out;
    s.steps = 0;
    s.twins = s.others = s.whole_days = false;
    if (report->payout) {
        try_payout(&s);
        return;
    }
    if (report->processor)
        tl_payment_tariffs(out, report, known, count);
    if (out->fits == 0)
        try_exact(&s, TL_LAG_DAYS);
    if (out->fits == 0 && (report->nameless || !report->owed))
        try_exact(&s, TL_FAR_DAYS);
    if (out->fits > 0 || report->route != TL_ROUTE_BANK)
        return;
    try_with_fee(&s, false);
    if (report->nameless && !report->plain)
        try_with_fee(&s, true);
}

bool tl_known_payment_is_of(const struct tl_known_payment *k, enum tl_route route)
{
    return (k->routes >> route & 1u) != 0;
}
