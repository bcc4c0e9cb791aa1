/* Weighs a return or refund against the payments that stand, and against what other routes have
 * recorded as gone back (ADR 98).
 *
 * A route sees each return once.  So a link to the wrong one of two recorded returns does no harm:
 * the other's report finds the one that is left. */
#include "same_return.h"

#include <stdlib.h>

struct same_return_weights {
    const struct tl_return_report *r;
    enum tl_sign sign; /* the strongest */
    size_t standing;   /* of that sign */
    size_t prompt;     /* of those, the recent ones */
    size_t recorded;   /* the returns that the report may be */
    size_t stale;      /* of those, the ones that the bank has dated well apart from it */
};

static bool stands(const struct tl_returnable *k)
{
    return k->back_on == TL_DATE_NONE;
}

static bool is_within(const struct tl_return_report *r, const struct tl_returnable *k, int32_t days)
{
    return !stands(k) && abs(k->back_on - r->on) <= days;
}

static bool is_open(const struct tl_return_report *r, const struct tl_returnable *k)
{
    return k->sign != TL_SIGN_NONE && (stands(k) || (!k->seen && is_within(r, k, TL_RECENT_DAYS)));
}

/* The bank's own files date a return alike. */
static bool is_fresh(const struct tl_return_report *r, const struct tl_returnable *k)
{
    return is_within(r, k, k->awaited ? TL_AGREED_DAYS : TL_SOON_DAYS);
}

static bool is_prompt(const struct tl_return_report *r, const struct tl_returnable *k)
{
    return r->prompt_days > 0 && r->on - k->paid_on <= r->prompt_days;
}

/* Routes may have linked equal payments crosswise, and then name one return differently.  So a
 * fresh one counts even against a check's number. */
static bool is_rival(const struct same_return_weights *w, const struct tl_returnable *k)
{
    return is_open(w->r, k) &&
           (k->sign == w->sign || (k->sign >= TL_SIGN_AMOUNT && is_fresh(w->r, k)));
}

static bool is_better(const struct tl_return_report *r, const struct tl_returnable *a,
                      const struct tl_returnable *b)
{
    const int32_t far = TL_SOON_DAYS + 1;
    const int32_t gap[] = {is_fresh(r, a) ? abs(a->back_on - r->on) : far,
                           is_fresh(r, b) ? abs(b->back_on - r->on) : far};

    if (a->sign != b->sign)
        return a->sign > b->sign;
    return gap[0] != gap[1] ? gap[0] < gap[1] : a->paid_on > b->paid_on;
}

static void rank_in(struct tl_return_verdict *out, const struct tl_return_report *r,
                    const struct tl_returnable *known, size_t place)
{
    size_t at = out->count < TL_RETURNS_BEST ? out->count++ : TL_RETURNS_BEST;

    for (; at > 0 && is_better(r, &known[place], &known[out->best[at - 1u]]); at--)
        if (at < TL_RETURNS_BEST)
            out->best[at] = out->best[at - 1u];
    if (at < TL_RETURNS_BEST)
        out->best[at] = place;
}

/* A customer who pays one amount every month has several, but only one that can still bounce. */
static bool is_certain(const struct same_return_weights *w, const struct tl_returnable *best)
{
    const bool named = w->sign > TL_SIGN_AMOUNT;

    if (!stands(best))
        return w->standing == 0 ||
               ((named || best->awaited) && is_within(w->r, best, TL_AGREED_DAYS));
    return (w->recorded == 0 && w->standing == 1) ||
           (w->recorded == w->stale && named && w->prompt == 1);
}

void tl_same_return(struct tl_return_verdict *out, const struct tl_return_report *report,
                    const struct tl_returnable *known, size_t count)
{
    struct same_return_weights w = {.r = report};

    for (size_t i = 0; i < count; i++)
        if (known[i].sign > w.sign && is_open(report, &known[i]))
            w.sign = known[i].sign;
    *out = (struct tl_return_verdict){.kind = TL_RETURN_NONE, .sign = w.sign};
    for (size_t i = 0; i < count; i++) {
        if (!is_rival(&w, &known[i]))
            continue;
        w.recorded += !stands(&known[i]);
        w.stale += !stands(&known[i]) && known[i].awaited && !is_fresh(report, &known[i]);
        w.standing += stands(&known[i]);
        w.prompt += stands(&known[i]) && is_prompt(report, &known[i]);
        rank_in(out, report, known, i);
    }
    if (out->count == 0)
        return;
    out->kind = TL_RETURN_ASK;
    if (is_certain(&w, &known[out->best[0]])) {
        out->kind = stands(&known[out->best[0]]) ? TL_RETURN_TAKES : TL_RETURN_KNOWN;
        out->count = 1;
    }
}
