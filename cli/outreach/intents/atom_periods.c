/* Reads how often, how long and how many times. */
#include "private.h"

#include "tl/basics.h"

#define EVERY "every|each|cada"
#define PER   "a|per|every|each|al|por|x|cada"

static bool period(struct tl_atom *out, enum tl_time_unit unit)
{
    *out = (struct tl_atom){.kind = TL_ATOM_PERIOD, .unit = unit};
    return true;
}

static enum tl_time_unit unit_of(const struct tl_atom *span)
{
    const int32_t days = span->count * (span->unit == TL_UNIT_WEEK ? 7 : 1);

    if (span->unit == TL_UNIT_MONTH)
        return span->count == 1 ? TL_UNIT_MONTH : TL_UNIT_OTHER;
    /* Spanish counts both ends: "cada ocho dias", "cada quince dias". */
    if (days == 7 || days == 8)
        return TL_UNIT_WEEK;
    return days == 14 || days == 15 ? TL_UNIT_FORTNIGHT
           : days == 30             ? TL_UNIT_MONTH
                                    : TL_UNIT_OTHER;
}

/* "Every Friday" leaves its day as the next atom. */
static bool read_by_day(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const bool other = tl_cursor_take(c, "every other|<ordinal>") || tl_cursor_take(c, "cada otro");
    const struct tl_atom *day;

    if ((!other && !tl_cursor_take(c, EVERY) && !tl_cursor_take(c, "todos? los")) ||
        !tl_cursor_sees(c, "<day>"))
        return false;
    day = &c->all->item[c->at];
    if (day->form == TL_DAY_OF_WEEK)
        return period(out, other ? TL_UNIT_FORTNIGHT : TL_UNIT_WEEK);
    return !other && day->form == TL_DAY_OF_MONTH && period(out, TL_UNIT_MONTH);
}

static bool read_period(struct tl_atom_cursor *c, struct tl_atom *out)
{
    static const struct {
        const char *words;
        enum tl_time_unit unit;
    } periods[] = {{"twice a|per|every|each? month|monthly", TL_UNIT_HALF_MONTH},
                   {"semi monthly", TL_UNIT_HALF_MONTH},
                   {"semimonthly", TL_UNIT_HALF_MONTH},
                   {"twice a|per|every|each? week|weekly", TL_UNIT_OTHER},
                   {"<amount> times|veces|x a|per|al|por la? month|week|mes|semana", TL_UNIT_OTHER},
                   {"bi monthly", TL_UNIT_OTHER},
                   {"bimonthly|quarterly|daily|yearly|diario|diarios", TL_UNIT_OTHER},
                   {"every other month", TL_UNIT_OTHER},
                   {"per|every|each|por|cada pay|paycheck|payday|check|chequ*|day|dia period|day?",
                    TL_UNIT_OTHER},
                   {"a paycheck", TL_UNIT_OTHER},
                   {"every|each|cada time|vez", TL_UNIT_OTHER},
                   {"bi weekly", TL_UNIT_FORTNIGHT},
                   {"biweekly|quincenal*|bisemanal*|catorcenal*", TL_UNIT_FORTNIGHT},
                   {"every other|<ordinal> week", TL_UNIT_FORTNIGHT},
                   {PER " la? fortnight|quincena|catorcena", TL_UNIT_FORTNIGHT},
                   {"una? semana si ,? y? una|otra no", TL_UNIT_FORTNIGHT},
                   {"weekly|semanal*", TL_UNIT_WEEK},
                   {"once? " PER " la? week|semana", TL_UNIT_WEEK},
                   {"todas las semanas", TL_UNIT_WEEK},
                   {"monthly|mensual|mensuales|mensualmente", TL_UNIT_MONTH},
                   {"once? " PER " month|mes", TL_UNIT_MONTH},
                   {"en|por|con mensualidades", TL_UNIT_MONTH},
                   {"todos los meses", TL_UNIT_MONTH}};
    struct tl_atom_cursor next = *c;

    if (tl_cursor_sees(c, "<amount>") && c->all->item[c->at].cents == 200 &&
        tl_cursor_take(c, "<amount> times|veces|x a|per|al|por month|mes"))
        return period(out, TL_UNIT_HALF_MONTH);
    for (size_t i = 0; i < TL_COUNT(periods); i++)
        if (tl_cursor_take(c, periods[i].words))
            return period(out, periods[i].unit);
    if (tl_atom_is(c->all, c->at - 1u, "<amount>") &&
        tl_cursor_take(c, "for|by|in|la|el? the? week|month|semana|mes"))
        return period(out,
                      tl_atom_is(c->all, c->at - 1u, "week|semana") ? TL_UNIT_WEEK : TL_UNIT_MONTH);
    if (tl_cursor_take(&next, EVERY "|per") && tl_cursor_span(&next, out)) {
        *c = next;
        return period(out, unit_of(out));
    }
    return read_by_day(c, out);
}

/* "3 equal monthly payments" leaves the words after its number. */
static bool read_count(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const int32_t count = tl_cursor_number(c, 120);
    struct tl_atom_cursor next = *c;

    *out = (struct tl_atom){.kind = TL_ATOM_COUNT, .count = count};
    if (count > 0 && count <= 24 && tl_cursor_take(&next, "x <amount>"))
        return true;
    /* "Split it in four" */
    if (count > 1 && count <= 12 && tl_atom_is(c->all, c->at - 2u, "in|into|en") &&
        (tl_atom_is(c->all, c->at - 3u, "split|divid*|up|part*") ||
         tl_atom_is(c->all, c->at - 4u, "split|divid*|break")))
        return true;
    (void)tl_cursor_take(&next,
                         "equal|even|easy|smaller|separate|more? bi? monthly|weekly|biweekly?");
    /* "50 monthly payments" may as well be payments of 50. */
    out->unsure = count > 24;
    return count > 0 &&
           tl_cursor_sees(&next, "payments|pmts|pymts|instal*|parts|chunks|pieces|halves|pagos|"
                                 "cuotas|abonos|partes|plazos|mensualidades|quincenas");
}

bool tl_period_read(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const struct tl_atom_cursor start = *c;
    struct tl_atom_cursor next = *c;
    /* "A month" is how long, and not how often, beside these. */
    const bool lasts =
        tl_atom_is(c->all, c->at - 1u, "for|over|by|back|out|up|me|wait|need|about") ||
        tl_atom_is(c->all, c->at + 2u, "later|after|earlier|sooner|apart");

    if (!(lasts && tl_cursor_sees(c, "a")) && read_period(c, out))
        return true;
    *c = start;
    *out = (struct tl_atom){.kind = TL_ATOM_SPAN};
    if (tl_cursor_span(c, out))
        return true;
    if (!read_count(&next, out))
        return false;
    *c = next;
    return true;
}
