/* Weighs a report against each payment that its route has yet to see (ADR 97).
 *
 * A route sees each payment once.  So a link to the wrong one of two equal payments does no harm:
 * the other's report finds the one that is left. */
#include "payment_sums.h"

#include <strings.h>

#define WEEK_DAYS  7
#define MONTH_DAYS 27 /* less than lies between two monthly payments */
#define EARLY_DAYS 3  /* a bank may credit a debit before its settlement day */
#define ENTRY_DAYS 3  /* people enter most payments within these */
#define SLIP_MINOR 100

enum grade { APART, DOUBTFUL, SAME };

struct same_payment_weights {
    const struct tl_payment_report *r;
    /* Another report of this route has taken the payment with this check's number. */
    bool swapped;
    size_t equals; /* known payments of the report's amount */
};

static int32_t gap_of(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return abs(k->on - r->on);
}

/* The other route may have had the net amount. */
static bool is_exact(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return k->minor == r->minor || k->minor == r->minor - r->fee_minor;
}

static bool has_same_id(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return k->tie == TL_TIED_BY_REFERENCE || (r->check != 0 && k->check == r->check);
}

static bool has_other_check(const struct same_payment_weights *w, const struct tl_known_payment *k)
{
    return w->r->check != 0 && k->check != 0 && k->check != w->r->check && !w->swapped;
}

static bool is_elsewhere(const struct tl_known_payment *k)
{
    return k->tie == TL_TIED_ELSEWHERE && k->named;
}

/* ---- one known payment ---- */

/* Only a person can say more: it may be this route's own, or money that went another way. */
static bool needs_person(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    if (k->returned_on != 0 && k->returned_on < r->on)
        return true;
    if (k->kind == TL_KNOWN_MEMBER)
        return !has_same_id(r, k);
    /* Cash reaches the bank in a deposit, and not under its payer's name. */
    if (r->route == TL_ROUTE_BANK && k->method == TL_PAY_CASH && r->method != TL_PAY_CASH)
        return true;
    if (tl_known_payment_is_of(k, TL_ROUTE_DEBIT) || tl_known_payment_is_of(k, TL_ROUTE_CARD))
        return r->route == TL_ROUTE_BANK || !tl_payment_methods_agree(r->method, k->method) ||
               (r->method != k->method && k->tie != TL_TIED_BY_INVOICE && r->owed);
    return k->routes == 0 && r->route != TL_ROUTE_BANK;
}

/* If the debts could take a second payment, next week's looks like a late report of this one.  The
 * bank sees that one too, and so mends a wrong link; two typed routes may not. */
static int32_t lag_of(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    if (!r->owed)
        return MONTH_DAYS;
    return r->route == TL_ROUTE_BANK || tl_known_payment_is_of(k, TL_ROUTE_BANK) ? TL_LAG_DAYS - 1
                                                                                 : WEEK_DAYS - 1;
}

/* What is dated well after the bank's day may be next week's, and a return must find the right
 * one.  Staff and programs may each miss the payment that the other has, and without a bank nothing
 * would tell, not even the day.  The books have both, unless it is one of a series. */
static int32_t sure_lag_of(const struct same_payment_weights *w, const struct tl_known_payment *k)
{
    const struct tl_payment_report *r = w->r;

    if (r->owed &&
        (r->route == TL_ROUTE_BANK ? k->on > r->on
                                   : tl_known_payment_is_of(k, TL_ROUTE_BANK) && r->on > k->on))
        return TL_ENTERED_DAYS;
    if (!r->unchecked || tl_known_payment_is_of(k, TL_ROUTE_BANK) ||
        tl_known_payment_is_of(k, TL_ROUTE_CARD) || tl_known_payment_is_of(k, TL_ROUTE_DEBIT))
        return lag_of(r, k);
    if (!r->owed)
        return ENTRY_DAYS;
    return w->equals == 1 && tl_known_payment_is_of(k, TL_ROUTE_BOOKS) ? 0 : -1;
}

/* Both routes name an invoice.  That is believed if each asked for the amount, and the second is
 * not the first one issued again. */
static enum grade grade_elsewhere(const struct tl_payment_report *r,
                                  const struct tl_known_payment *k)
{
    const bool believed =
        r->settles && k->routes != 0 && r->billed_on + WEEK_DAYS < k->on && k->on != r->on;

    return believed || gap_of(r, k) > (r->owed ? TL_LAG_DAYS : MONTH_DAYS) ? APART : DOUBTFUL;
}

static enum grade grade_exact(const struct same_payment_weights *w,
                              const struct tl_known_payment *k)
{
    const struct tl_payment_report *r = w->r;
    const int32_t gap = gap_of(r, k);

    if (has_same_id(r, k))
        return needs_person(r, k) ? DOUBTFUL : SAME;
    if (has_other_check(w, k))
        return gap == 0 ? DOUBTFUL : APART;
    if (is_elsewhere(k))
        return grade_elsewhere(r, k);
    if (!tl_payment_methods_agree(r->method, k->method))
        return gap < TL_LAG_DAYS && !tl_known_payment_is_of(k, TL_ROUTE_CARD) &&
                       (r->route == TL_ROUTE_BANK || !tl_known_payment_is_of(k, TL_ROUTE_DEBIT))
                   ? DOUBTFUL
                   : APART;
    if (needs_person(r, k))
        return gap <= lag_of(r, k) ? DOUBTFUL : APART;
    /* It has paid one of two equal invoices, and this is just what the other asks for. */
    if (k->tie == TL_TIED_ELSEWHERE && r->settles && r->owed && gap > 0 && gap <= lag_of(r, k))
        return DOUBTFUL;
    if (gap <= sure_lag_of(w, k))
        return SAME;
    return gap <= MONTH_DAYS || !r->owed ? DOUBTFUL : APART;
}

/* Two neighboring digits have changed places. */
static bool is_mistyped(int64_t a, int64_t b)
{
    if (llabs(a - b) <= SLIP_MINOR)
        return llabs(a - b) <= a / 100;
    while (a % 10 == b % 10) {
        a /= 10;
        b /= 10;
    }
    return a / 100 == b / 100 && a % 10 == b / 10 % 10 && b % 10 == a / 10 % 10 && a > 9 && b > 9;
}

/* What a fee would be: the bank has the net amount, and people have the gross one.  Or 0. */
static int64_t fee_between(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    const bool report_is_net = r->route == TL_ROUTE_BANK ||
                               (!tl_known_payment_is_of(k, TL_ROUTE_BANK) && r->minor < k->minor);
    const int64_t gross = report_is_net ? k->minor : r->minor;
    const int64_t net = report_is_net ? r->minor : k->minor;

    if (r->method == TL_PAY_CHECK || k->method == TL_PAY_CHECK || r->method == TL_PAY_CASH ||
        k->method == TL_PAY_CASH || tl_known_payment_is_of(k, TL_ROUTE_CARD) ||
        tl_known_payment_is_of(k, TL_ROUTE_DEBIT))
        return 0;
    return tl_payment_is_fee(gross, net) ? gross - net : 0;
}

/* The books have no invoice for our late fee, and may have booked that part as income. */
static bool lacks_late_fee(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return r->route == TL_ROUTE_BOOKS && !r->owed && k->tie == TL_TIED_BY_INVOICE &&
           gap_of(r, k) <= ENTRY_DAYS && tl_payment_is_fee(k->minor, r->minor);
}

static enum grade grade_near(const struct same_payment_weights *w, const struct tl_known_payment *k)
{
    const struct tl_payment_report *r = w->r;
    const int64_t fee = fee_between(r, k);
    const bool banked = r->route == TL_ROUTE_BANK || tl_known_payment_is_of(k, TL_ROUTE_BANK);
    /* A flat fee is missing, and the debts have no room for a second payment. */
    const bool wired = (r->method == TL_PAY_TRANSFER || k->method == TL_PAY_TRANSFER) &&
                       fee % 50 == 0 && fee <= k->minor / 4 && !r->owed &&
                       k->tie != TL_TIED_ELSEWHERE;

    if (k->kind != TL_KNOWN_RECORDED || k->returned_on != 0 || is_elsewhere(k) ||
        has_other_check(w, k) || gap_of(r, k) > lag_of(r, k) ||
        !tl_payment_methods_agree(r->method, k->method))
        return APART;
    if (fee > 0 && banked && !needs_person(r, k) && (has_same_id(r, k) || wired))
        return SAME;
    if (k->routes == 0 && r->route != TL_ROUTE_BANK && !has_same_id(r, k))
        return APART;
    if (r->converted && tl_rates_may_differ(r->minor, k->minor))
        return DOUBTFUL;
    if (lacks_late_fee(r, k))
        return DOUBTFUL;
    return fee > 0 || has_same_id(r, k) || is_mistyped(r->minor, k->minor) ? DOUBTFUL : APART;
}

/* Without a sign that the bank has collected it, a debtor may have sent the same amount.  One who
 * makes up for a returned debit often quotes its reference. */
static enum grade grade_debit(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    const bool batch = k->kind == TL_KNOWN_BATCH;
    const bool spent = k->canceled || tl_known_payment_is_of(k, r->route);
    const bool replaced = k->returned_on != 0 && k->returned_on < r->on && k->on < r->on;

    if (has_same_id(r, k))
        return is_exact(r, k) && !spent && (batch || !replaced) ? SAME : DOUBTFUL;
    if (!is_exact(r, k) || r->on < k->on - EARLY_DAYS || r->on > k->on + WEEK_DAYS ||
        (spent && !(batch && r->collected)))
        return APART;
    if (!r->collected)
        return batch && !r->plain ? APART : DOUBTFUL;
    return spent || replaced || k->tie == TL_TIED_ELSEWHERE ? DOUBTFUL : SAME;
}

/* This route's earlier report was linked to it, but had another day than both it and this one. */
static bool fits_better(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return r->route != TL_ROUTE_BANK && tl_known_payment_is_of(k, r->route) &&
           k->minor == r->minor && !r->owed && k->tie == TL_TIED_BY_INVOICE &&
           k->returned_on == 0 && k->on == r->on && k->own_on != k->on;
}

/* A card's money comes only in a payout, and a returned payment's came before the return. */
static bool cannot_be_banked(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return r->route == TL_ROUTE_BANK && (tl_known_payment_is_of(k, TL_ROUTE_CARD) ||
                                         (k->returned_on != 0 && k->returned_on < r->on));
}

static enum grade grade_of(const struct same_payment_weights *w, const struct tl_known_payment *k)
{
    const struct tl_payment_report *r = w->r;

    if (k->kind >= TL_KNOWN_DEBIT)
        return grade_debit(r, k);
    if (fits_better(r, k))
        return DOUBTFUL;
    if ((tl_known_payment_is_of(k, r->route) && (!k->loose || r->nameless)) ||
        gap_of(r, k) > TL_FAR_DAYS)
        return APART;
    if (k->kind == TL_KNOWN_PAYOUT) /* a debtor may have sent the same amount */
        return is_exact(r, k) && has_same_id(r, k) && gap_of(r, k) <= TL_LAG_DAYS ? SAME : APART;
    if (k->kind == TL_KNOWN_DECREASE || k->kind == TL_KNOWN_OPEN || cannot_be_banked(r, k))
        return APART;
    /* A check's number and amount name its payment.  A sum takes care of the others. */
    if (r->nameless && !(is_exact(r, k) && r->check != 0 && k->check == r->check))
        return is_exact(r, k) && tl_known_payment_is_of(k, TL_ROUTE_DEBIT) &&
                       gap_of(r, k) <= WEEK_DAYS
                   ? DOUBTFUL
                   : APART;
    return is_exact(r, k) ? grade_exact(w, k) : grade_near(w, k);
}

/* ---- the best ones ---- */

struct ranked {
    size_t place;
    enum grade grade;
    int64_t rank;
};

/* Checks reach the bank in turn, so the oldest is next; other money is dated alike. */
static int64_t rank_of(const struct tl_payment_report *r, const struct tl_known_payment *k,
                       enum grade grade)
{
    const bool paper = r->method == TL_PAY_CHECK || k->method == TL_PAY_CHECK;
    const bool tests[] = {grade == SAME,
                          is_exact(r, k),
                          has_same_id(r, k),
                          !k->loose,
                          k->tie == TL_TIED_BY_INVOICE,
                          k->on == r->on && !paper,
                          r->route == TL_ROUTE_BANK || !tl_known_payment_is_of(k, TL_ROUTE_BANK) ||
                              k->on >= r->on};
    int64_t rank = 0;

    for (size_t i = 0; i < TL_COUNT(tests); i++)
        rank = 2 * rank + tests[i];
    /* A reference finds a debit of any age. */
    return rank * 4 * TL_FAR_DAYS + (gap_of(r, k) <= TL_FAR_DAYS ? r->on - k->on : 0) + TL_FAR_DAYS;
}

static void rank_in(struct ranked best[TL_FITS_MAX], size_t *count, struct ranked one)
{
    size_t at = *count < TL_FITS_MAX ? (*count)++ : TL_FITS_MAX;

    for (; at > 0 && best[at - 1u].rank < one.rank; at--)
        if (at < TL_FITS_MAX)
            best[at] = best[at - 1u];
    if (at < TL_FITS_MAX)
        best[at] = one;
}

static void add_single(struct tl_payment_verdict *out, const struct tl_known_payment *known,
                       size_t place)
{
    if (out->fits == TL_FITS_MAX)
        return;
    out->fit[out->fits] = (struct tl_payment_fit){.count = 0};
    tl_payment_fit_add(&out->fit[out->fits++], known, place);
}

static bool is_twin(const struct tl_payment_report *r, const struct tl_known_payment *k)
{
    return !r->has_id && k->kind == TL_KNOWN_RECORDED && k->minor == r->minor &&
           k->returned_on == 0 && k->tie != TL_TIED_ELSEWHERE &&
           (tl_known_payment_is_of(k, r->route) ? k->own_on == r->on
                                                : k->routes == 0 && k->on == r->on);
}

/* A doubtful payment with the report's own number outweighs a likely one without. */
static bool is_outweighed(const struct tl_payment_report *r, const struct tl_known_payment *known,
                          const struct ranked *best, size_t count)
{
    for (size_t i = 1; i < count && !has_same_id(r, &known[best[0].place]); i++)
        if (has_same_id(r, &known[best[i].place]))
            return true;
    return false;
}

/* Puts the doubtful payments behind exact sums, and before mere hints. */
static void add_doubts(struct tl_payment_verdict *out, const struct tl_known_payment *known,
                       const struct ranked *best, size_t count)
{
    if (out->kind == TL_PAYMENT_NEW)
        out->fits = 0;
    out->kind = TL_PAYMENT_ASK;
    for (size_t i = 0; i < count; i++)
        add_single(out, known, best[i].place);
}

static void weigh(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                  const struct tl_known_payment *known, size_t count)
{
    struct same_payment_weights w = {.r = report};
    struct ranked best[TL_FITS_MAX];
    size_t found = 0;
    bool exact;

    *out = (struct tl_payment_verdict){.kind = TL_PAYMENT_NEW};
    for (size_t i = 0; i < count; i++) {
        w.swapped = w.swapped || (tl_known_payment_is_of(&known[i], report->route) &&
                                  report->check != 0 && known[i].check == report->check &&
                                  is_exact(report, &known[i]) && known[i].returned_on == 0);
        w.equals += known[i].kind == TL_KNOWN_RECORDED && known[i].minor == report->minor;
        if (is_twin(report, &known[i])) {
            out->kind = TL_PAYMENT_TWIN;
            add_single(out, known, i);
            return;
        }
    }
    for (size_t i = 0; i < count; i++) {
        const enum grade grade = grade_of(&w, &known[i]);

        if (grade != APART)
            rank_in(best, &found, (struct ranked){i, grade, rank_of(report, &known[i], grade)});
    }
    exact = found > 0 && is_exact(report, &known[best[0].place]);
    if (!exact || best[0].grade != SAME)
        tl_payment_sums(out, report, known, count);
    if (out->kind == TL_PAYMENT_SAME && !exact)
        return;
    if (found > 0 && best[0].grade == SAME && out->kind == TL_PAYMENT_NEW &&
        !is_outweighed(report, known, best, found)) {
        *out = (struct tl_payment_verdict){.kind = TL_PAYMENT_SAME};
        add_single(out, known, best[0].place);
    } else if (found > 0) {
        add_doubts(out, known, best, found);
    } else if (out->fits > 0 && !report->nameless) {
        out->kind = TL_PAYMENT_ASK;
    }
}

/* It may as well be a payment that the member has received itself. */
static bool has_own_fit(const struct tl_payment_verdict *verdict,
                        const struct tl_known_payment *known, size_t count)
{
    for (size_t i = 0; i < count && verdict->kind != TL_PAYMENT_NEW; i++)
        for (size_t fit = 0; fit < verdict->fits; fit++)
            if (tl_payment_fit_has(&verdict->fit[fit], i) && !tl_known_is_collection(&known[i]))
                return true;
    return false;
}

void tl_same_payment(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                     const struct tl_known_payment *known, size_t count)
{
    struct tl_payment_verdict remitted;

    if (report->payout) {
        tl_payment_sums(out, report, known, count);
        return;
    }
    if (report->from_agency) {
        tl_payment_remitted(out, report, known, count);
        return;
    }
    weigh(out, report, known, count);
    if (out->kind == TL_PAYMENT_SAME || has_own_fit(out, known, count))
        return;
    tl_payment_remitted(&remitted, report, known, count);
    if (remitted.kind != TL_PAYMENT_NEW)
        *out = remitted;
}

uint64_t tl_check_number_of(const char *reference, enum tl_pay_method method)
{
    static const char *const words[] = {"check", "cheque", "chk", "chq", "ck"};
    const char *digits = method == TL_PAY_CHECK ? reference : NULL;
    const char *rest;
    size_t len;

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strncasecmp(reference, words[i], strlen(words[i])) == 0)
            digits = reference + strlen(words[i]);
    if (digits == NULL)
        return 0;
    digits += strspn(digits, " -#.:_/");
    len = strspn(digits, "0123456789");
    /* A check that was typed again has a letter more, and one that was moved has a word. */
    rest = digits + len;
    rest += (*rest | 0x20) >= 'a' && (*rest | 0x20) <= 'z';
    if (strcmp(rest, "-moved") == 0)
        rest = "";
    return len > 0 && len <= 15 && *rest == '\0' ? strtoull(digits, NULL, 10) : 0;
}
