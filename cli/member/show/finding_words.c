/* Puts the figures of a judged contact into words. */
#include "finding_words.h"

#include "base/date_read.h"

#include "tl/basics.h"

#include <stdio.h>

enum { DAY_TEXT = 32 };

/* 9 September 2026; the year, and the month, are left out where `next` has the same. */
static void day(char out[DAY_TEXT], int32_t on, int32_t next)
{
    struct tl_civil date = tl_date_to_civil(on);
    struct tl_civil other = {0};

    if (next != TL_DATE_NONE)
        other = tl_date_to_civil(next);
    if (other.year == date.year && other.month == date.month)
        TL_FORMAT_INTO(out, DAY_TEXT, "%d", (int)date.day);
    else if (other.year == date.year)
        TL_FORMAT_INTO(out, DAY_TEXT, "%d %s", (int)date.day, tl_month_name(date.month));
    else
        TL_FORMAT_INTO(out, DAY_TEXT, "%d %s %d", (int)date.day, tl_month_name(date.month),
                       (int)date.year);
}

static void calls(char out[TL_FINDING_WORDS], const struct tl_law_figures *f)
{
    char from[DAY_TEXT];
    char until[DAY_TEXT];
    char next[DAY_TEXT];

    day(from, f->from_on, f->until_on);
    day(until, f->until_on, TL_DATE_NONE);
    day(next, f->free_on, TL_DATE_NONE);
    if (f->from_on == f->until_on)
        TL_FORMAT_INTO(out, TL_FINDING_WORDS, "%u call%s on %s, one more is allowed on %s",
                       (unsigned)f->calls, f->calls == 1 ? "" : "s", until, next);
    else
        TL_FORMAT_INTO(out, TL_FINDING_WORDS,
                       "%u calls between %s and %s, one more is allowed on %s", (unsigned)f->calls,
                       from, until, next);
}

static void spoke(char out[TL_FINDING_WORDS], const struct tl_law_figures *f)
{
    char on[DAY_TEXT];
    char next[DAY_TEXT];

    day(on, f->from_on, TL_DATE_NONE);
    day(next, f->free_on, TL_DATE_NONE);
    TL_FORMAT_INTO(out, TL_FINDING_WORDS, "you spoke on %s, a call is allowed on %s", on, next);
}

/* What the clocks show wherever the person may be. */
static void clocks(char out[TL_FINDING_WORDS], const struct tl_clocks *where, int64_t time_s)
{
    size_t at;

    if (time_s == 0) {
        TL_FORMAT_INTO(out, TL_FINDING_WORDS, "the time of the contact is missing");
        return;
    }
    if (where->count == 0 || where->unknown) {
        TL_FORMAT_INTO(out, TL_FINDING_WORDS,
                       "the consumer's time zone is unknown: record it with PREFERENCES, "
                       "zones=America/Chicago");
        return;
    }
    at = (size_t)snprintf(out, TL_FINDING_WORDS, "where the person may be it is ");
    for (uint32_t i = 0; i < where->count; i++) {
        int64_t minute = (time_s / 60 + where->offset_min[i]) % 1440;

        minute += minute < 0 ? 1440 : 0;
        at += (size_t)snprintf(out + at, TL_FINDING_WORDS - at, "%s%02d:%02d",
                               i == 0                  ? ""
                               : i + 1 == where->count ? " or "
                                                       : ", ",
                               (int)(minute / 60), (int)(minute % 60));
    }
}

void tl_finding_words(char out[TL_FINDING_WORDS], enum tl_law rule,
                      const struct tl_law_figures *figures, const struct tl_act *act)
{
    out[0] = '\0';
    if (rule == TL_LAW_RF_06 || rule == TL_LAW_RF_07 ||
        (rule == TL_LAW_PM_02 && figures->clocks.count != 0))
        clocks(out, &figures->clocks, act->time_s);
    else if (rule == TL_LAW_RF_13 || rule == TL_LAW_RF_15)
        TL_FORMAT_INTO(out, TL_FINDING_WORDS, "%s with marks=%s",
                       act->planned ? "if it will, ask" : "if it did, record it",
                       rule == TL_LAW_RF_13 ? "opt_out" : "disclosed");
    else if (figures->from_on == TL_DATE_NONE || figures->free_on == TL_DATE_NONE)
        return;
    else if (rule == TL_LAW_RF_02)
        spoke(out, figures);
    else
        calls(out, figures);
}
