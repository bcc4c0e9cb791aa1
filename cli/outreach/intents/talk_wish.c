/* Changes what a writer wants by one message.  What could mean two things is forgotten, and so is
 * asked for. */
#include "cues.h"
#include "private.h"

#include "base/mem.h"

#include "tl/reg_f.h"

#define VALUES_MAX        6u
#define UNCLEAR           (-1)
#define SHARE_ALONE_ATOMS 4u /* as in "half that", which may mean half of the installment */
#define INTENT(name)      TL_INTENT_BIT(TL_INTENT_##name)
#define ASSENTING         (TL_CUE(OK) | TL_CUE(GOOD) | TL_CUE(YES) | TL_CUE(ACCEPT))

struct values {
    int64_t item[VALUES_MAX];
    size_t atom[VALUES_MAX]; /* where each stands */
    size_t reading;          /* and the next will */
    size_t count;
    bool stale; /* a correction follows, so the next one replaces these */
};

struct talk_wish_collector {
    struct tl_wish *wish;
    const struct tl_utterance *u;
    const struct tl_wish_setting *in;
    struct values amounts, days, units, counts, paydays;
    struct values other_days, other_amounts; /* in clauses that seem to be about something else */
    bool starts;                             /* a day is named as the first of several */
    bool discount;                           /* "20% off" */
    const struct tl_atom *window;
    enum tl_time_unit span_unit;
    bool typed;
    bool down;      /* the message offers a down payment */
    bool by_payday; /* "from each check" */
    struct tl_wish_news news;
};

static bool has(const struct talk_wish_collector *g, uint64_t cues)
{
    return (g->u->cues & cues) != 0;
}

static void add(struct values *list, int64_t value)
{
    list->count = list->stale ? 0 : list->count;
    list->stale = false;
    if (list->count == VALUES_MAX) {
        list->item[0] = UNCLEAR;
        return;
    }
    list->atom[list->count] = list->reading;
    list->item[list->count++] = value;
}

/* The one value, however often it was given, leaving out `but`; 0 if there is none. */
static int64_t only(const struct values *list, int64_t but)
{
    int64_t found = 0;

    for (size_t i = 0; i < list->count; i++) {
        if (list->item[i] == but)
            continue;
        if (found != 0 && found != list->item[i])
            return UNCLEAR;
        found = list->item[i];
    }
    return found != 0 || list->count == 0 ? found : but;
}

/* ---- days ---- */

static int32_t after(int32_t day, enum tl_time_unit unit, int32_t count)
{
    static const int32_t days[] = {[TL_UNIT_DAY] = 1, [TL_UNIT_WEEK] = 7, [TL_UNIT_FORTNIGHT] = 14};

    if (unit == TL_UNIT_HALF_MONTH) /* "twice a month" is no distance */
        return UNCLEAR;
    return unit == TL_UNIT_MONTH ? tl_months_later(day, count) : day + days[unit] * count;
}

static bool is_like(const struct tl_atom *atom, int32_t day)
{
    return atom->form == TL_DAY_OF_WEEK
               ? tl_weekday(day) == tl_weekday(atom->on)
               : tl_date_to_civil(day).day == tl_date_to_civil(atom->on).day;
}

/* "Monday" or "the 5th" can be in the window, or near the day that it corrects. */
static int32_t place(const struct talk_wish_collector *g, const struct tl_atom *atom)
{
    const struct tl_wish *wish = g->wish;
    const int32_t from = g->window != NULL ? g->window->on : wish->from_on;
    const int32_t until = g->window != NULL ? g->window->until_on : wish->until_on;
    const int32_t next =
        after(atom->on, atom->form == TL_DAY_OF_WEEK ? TL_UNIT_WEEK : TL_UNIT_MONTH, 1);

    if (from != 0 && (atom->form == TL_DAY_OF_MONTH || until - from < 7))
        for (int32_t day = from > g->in->today ? from : g->in->today; day <= until; day++)
            if (is_like(atom, day))
                return day;
    if (atom->unsure || g->window != NULL)
        return UNCLEAR;
    if (wish->on != 0 && wish->on <= g->in->until_on && is_like(atom, wish->on))
        return has(g, TL_CUE(LATER) | TL_CUE(EARLIER)) ? UNCLEAR : wish->on;
    if (wish->on != 0 && abs(next - wish->on) < abs(atom->on - wish->on) &&
        !has(g, TL_CUE(EARLIER)) && (next <= g->in->until_on || has(g, TL_CUE(LATER))))
        return UNCLEAR;
    return atom->on;
}

/* The cue before a value, past words such as "on". */
static enum tl_cue cue_before(const struct tl_utterance *u, size_t at)
{
    while (at > 0 && tl_atom_is(&u->atoms, at - 1u, "on|the|el|de|del|is|be|it|by|at|with|right"))
        at--;
    return at > 0 ? u->cue[at - 1u] : TL_CUE_UNKNOWN;
}

/* "The Friday after" is another day, and "Friday after work" is not. */
static bool is_shifted(const struct tl_atoms *atoms, size_t day)
{
    return tl_atom_is(atoms, day + 1u, "after|before|siguiente") &&
           !tl_atom_is(atoms, day + 2u, "work|lunch|dinner|breakfast|school|class|church|noon");
}

static int32_t day_of(const struct talk_wish_collector *g, size_t at)
{
    const struct tl_atom *atom = &g->u->atoms.item[at];
    const enum tl_cue before = cue_before(g->u, at);

    if (atom->on == TL_DATE_NONE || before == TL_CUE_EARLIER ||
        (before == TL_CUE_LATER && !tl_atom_is(&g->u->atoms, at - 1u, "it|to")) ||
        is_shifted(&g->u->atoms, at))
        return UNCLEAR;
    if (atom->form == TL_DAY_OF_WEEK || atom->form == TL_DAY_OF_MONTH)
        return place(g, atom);
    /* The writer may confirm the reading that we had. */
    return atom->unsure && atom->on != g->wish->on ? UNCLEAR : atom->on;
}

/* "Every Friday, from March 12" names one day. */
static bool only_recurs(const struct talk_wish_collector *g, size_t at)
{
    const struct tl_atoms *atoms = &g->u->atoms;
    const struct tl_atom *atom = &atoms->item[at];

    if (atom->on == TL_DATE_NONE || (atom->form != TL_DAY_OF_WEEK && atom->form != TL_DAY_OF_MONTH))
        return false;
    for (size_t i = 0; i < atoms->count; i++)
        if (i != at && atoms->item[i].kind == TL_ATOM_DAY && g->u->role[i] == TL_USE_OFFERED &&
            atoms->item[i].form != atom->form && !atoms->item[i].unsure &&
            (atoms->item[i].form == TL_DAY_EXACT || atom->form == TL_DAY_OF_WEEK) &&
            is_like(atom, atoms->item[i].on) && g->amounts.count < 2 && !has(g, TL_CUE(REST)))
            return true;
    return false;
}

static bool ends_clause(const struct tl_utterance *u, size_t at)
{
    return at >= u->atoms.count || u->atoms.item[at].kind == TL_ATOM_BREAK ||
           u->cue[at] == TL_CUE_AND || u->cue[at] == TL_CUE_BUT;
}

/* "I am selling my bike on the 19th" has unknown words, and none about paying. */
static bool is_in_passing(const struct tl_utterance *u, size_t value)
{
    const uint64_t paying = TL_CUE(PAY) | TL_CUE(START) | TL_CUE(OFFER) | TL_CUE(ALL) |
                            TL_CUE(PAY_OFF) | TL_CUE(SETTLE) | TL_CUE(LESS) | TL_CUE(LATER) |
                            TL_CUE(FIX);
    bool strange = false;
    size_t at = value;

    while (!ends_clause(u, at - 1u))
        at--;
    for (; !ends_clause(u, at); at++) {
        if ((paying >> u->cue[at] & 1u) != 0 ||
            (at != value && tl_atom_is(&u->atoms, at, "<amount>|<share>|<period>")))
            return false;
        strange |= u->cue[at] == TL_CUE_UNKNOWN || tl_atom_is(&u->atoms, at, "thats|been|was");
    }
    return strange;
}

static void take_day(struct talk_wish_collector *g, size_t at)
{
    const struct tl_atom *atom = &g->u->atoms.item[at];

    if (atom->form == TL_DAY_AHEAD && atom->unit == TL_UNIT_MONTH && atom->count > 1 &&
        (g->wish->kind == TL_TERMS_PLAN ||
         has(g, TL_CUE(PLAN) | TL_CUE(PAY_OFF) | TL_CUE(START)))) {
        add(&g->counts, atom->count);
        g->span_unit = TL_UNIT_MONTH;
    } else if (atom->on == TL_DATE_NONE || (atom->on >= g->in->today && !only_recurs(g, at))) {
        add(is_in_passing(g->u, at) ? &g->other_days : &g->days, day_of(g, at));
        g->starts |= cue_before(g->u, at) == TL_CUE_START;
    }
}

/* "A week later" moves the day before it, and "over six months" counts installments. */
static void take_span(struct talk_wish_collector *g, size_t at)
{
    const struct tl_utterance *u = g->u;
    const struct tl_atom *atom = &u->atoms.item[at];
    const enum tl_cue next = at + 1u < u->atoms.count ? u->cue[at + 1u] : TL_CUE_UNKNOWN;
    const int32_t sign = next == TL_CUE_EARLIER                                      ? -1
                         : next == TL_CUE_LATER || cue_before(u, at) == TL_CUE_LATER ? 1
                                                                                     : 0;
    const int32_t from =
        g->days.count > 0 ? (int32_t)g->days.item[g->days.count - 1u] : g->wish->on;

    if (sign == 0 && is_in_passing(u, at))
        return;
    if (sign != 0) {
        add(&g->days, from > 0 ? after(from, atom->unit, sign * atom->count) : UNCLEAR);
    } else if (atom->unit == TL_UNIT_DAY || atom->count == 1 ||
               tl_atom_is(&u->atoms, at - 1u, "me|need|wait|another|deme|denme|necesito")) {
        add(&g->days, UNCLEAR);
    } else if (tl_atom_is(&u->atoms, at + 1u, "apart")) {
        add(&g->units,
            atom->unit == TL_UNIT_WEEK && atom->count == 2 ? TL_UNIT_FORTNIGHT : UNCLEAR);
    } else {
        add(&g->counts, atom->count);
        g->span_unit = atom->unit;
    }
}

/* ---- amounts ---- */

static bool is_day_number(const struct talk_wish_collector *g, size_t at)
{
    const struct tl_atoms *atoms = &g->u->atoms;
    const struct tl_atom *atom = &atoms->item[at];

    return atom->kind == TL_ATOM_AMOUNT && !atom->is_money && atom->cents % 100 == 0 &&
           atom->cents > 0 && atom->cents <= 3100 && !tl_atom_is(atoms, at + 1u, "<period>") &&
           (g->in->asked_day || tl_atom_is(atoms, at - 1u, "on|starting|start|beginning"));
}

static void take_day_number(struct talk_wish_collector *g, int32_t number)
{
    struct tl_atom day = {.kind = TL_ATOM_DAY, .form = TL_DAY_OF_MONTH, .on = g->in->today};

    while (tl_date_to_civil(day.on).day != number)
        day.on++;
    day.unsure = day.on == g->in->today;
    add(&g->days, place(g, &day));
}

static int64_t cents_of(const struct tl_atom *atom, int64_t owed)
{
    if (atom->kind != TL_ATOM_SHARE)
        return atom->cents;
    return owed / atom->of * atom->count +
           (owed % atom->of * atom->count + atom->of - 1) / atom->of;
}

static bool is_discount(const struct tl_atoms *atoms, size_t at)
{
    size_t next = at;

    return (tl_atoms_take(atoms, &next, "<share>|<amount> de? off|discount|descuento") &&
            (tl_atom_is(atoms, at, "<share>") ||
             !tl_atom_is(atoms, at - 1u, "pay|the|all|whole|paying")));
}

static int64_t amount_of(const struct talk_wish_collector *g, size_t at)
{
    const struct tl_atom *atom = &g->u->atoms.item[at];
    const bool relative =
        tl_atom_is(&g->u->atoms, at + 1u, "more|less|extra|off|higher|lower|mas|menos") ||
        tl_atom_is(&g->u->atoms, at - 1u, "add|extra|another|by|minus|off") ||
        (atom->kind == TL_ATOM_SHARE && g->wish->amount_minor != 0 &&
         g->wish->kind == TL_TERMS_PLAN &&
         (has(g, TL_CUE(OFFER) | TL_CUE(FIX)) || g->u->atoms.count <= SHARE_ALONE_ATOMS) &&
         !has(g, TL_CUE(REST)) && g->days.count == 0);
    const int64_t cents = cents_of(atom, g->in->owed_minor);

    if (atom->kind == TL_ATOM_SHARE && g->in->owed_minor == TL_AMOUNT_MAX)
        return UNCLEAR;
    return atom->unsure || relative || cents <= 0 ? UNCLEAR : cents;
}

static void take_unit(struct talk_wish_collector *g, const struct tl_atom *atom)
{
    char *words = tl_cues_fold(atom->text);
    const bool by_payday = tl_cue_found(words, "pay|check|cheque|time|vez");

    tl_mem_free(words);
    g->by_payday |= by_payday;
    if (!by_payday)
        add(&g->units, atom->unit != TL_UNIT_OTHER ? (int32_t)atom->unit : UNCLEAR);
}

/* ---- gathering ---- */

/* The whole balance "a week from Friday" is paid once. */
static bool is_distance(const struct talk_wish_collector *g, size_t at)
{
    const struct tl_atoms *atoms = &g->u->atoms;
    size_t next = at - 1u;

    return tl_atoms_take(atoms, &next, "<amount> <period> from <day>") &&
           atoms->item[at - 1u].cents >= g->in->owed_minor;
}

static void take_offered(struct talk_wish_collector *g, size_t at)
{
    const struct tl_atom *atom = &g->u->atoms.item[at];

    if (is_distance(g, at))
        return;
    if (atom->kind == TL_ATOM_DAY && is_distance(g, at - 2u)) {
        add(&g->days, atom->unsure ? UNCLEAR : after(atom->on, g->u->atoms.item[at - 2u].unit, 1));
    } else if (is_day_number(g, at)) {
        take_day_number(g, (int32_t)(atom->cents / 100));
    } else if (is_discount(&g->u->atoms, at)) {
        const int64_t rest = g->in->owed_minor - cents_of(atom, g->in->owed_minor);

        add(&g->amounts, rest > 0 && !atom->unsure ? rest : UNCLEAR);
        g->discount = true;
    } else if (atom->kind == TL_ATOM_AMOUNT || atom->kind == TL_ATOM_SHARE) {
        add(is_in_passing(g->u, at) ? &g->other_amounts : &g->amounts, amount_of(g, at));
        g->typed = atom->kind == TL_ATOM_AMOUNT;
    } else if (atom->kind == TL_ATOM_DAY) {
        take_day(g, at);
    } else if (atom->kind == TL_ATOM_PERIOD) {
        take_unit(g, atom);
    } else if (atom->kind == TL_ATOM_SPAN) {
        take_span(g, at);
    } else if (atom->kind == TL_ATOM_COUNT) {
        add(&g->counts, atom->unsure ? UNCLEAR : atom->count);
    }
}

static void forget_amount(struct tl_wish *wish)
{
    wish->amount_minor = wish->count = 0;
    wish->all = wish->least = wish->typed = false;
}

static void take_rejected(struct talk_wish_collector *g, const struct tl_atom *atom)
{
    struct tl_wish *wish = g->wish;

    if (atom->kind == TL_ATOM_AMOUNT && atom->cents == wish->amount_minor) {
        forget_amount(wish);
        g->news.values = true;
    } else if (atom->kind == TL_ATOM_DAY && wish->on != 0) {
        g->paydays.stale = true;
        add(&g->paydays, UNCLEAR);
        g->paydays.stale = true;
    } else if (atom->kind == TL_ATOM_PERIOD && (int32_t)atom->unit == wish->unit) {
        wish->unit = 0;
        g->news.values = true;
    }
}

/* "Half now" names a day, and "right now I can pay 50" does not. */
static bool means_today(const struct tl_utterance *u, size_t at)
{
    const enum tl_cue before = cue_before(u, at);

    return u->cue[at] == TL_CUE_NOW && before != TL_CUE_NOW &&
           (before == TL_CUE_START || before == TL_CUE_ALL || before == TL_CUE_PAY_OFF ||
            tl_atom_is(&u->atoms, at - 1u, "<amount>|<share>"));
}

static void look_ahead(struct talk_wish_collector *g)
{
    for (size_t at = 0; at < g->u->atoms.count; at++) {
        const struct tl_atom *atom = &g->u->atoms.item[at];

        if (atom->kind == TL_ATOM_WINDOW && g->u->role[at] == TL_USE_OFFERED &&
            atom->until_on >= g->in->today)
            g->window = atom;
        if (atom->kind == TL_ATOM_PERIOD && g->u->role[at] == TL_USE_FALLBACK)
            g->wish->pay_unit = (int32_t)atom->unit;
    }
}

static void gather(struct talk_wish_collector *g)
{
    const struct tl_utterance *u = g->u;

    look_ahead(g);
    for (size_t at = 0; at < u->atoms.count; at++) {
        const struct tl_atom *atom = &u->atoms.item[at];

        g->amounts.reading = g->days.reading = at;
        if (u->cue[at] == TL_CUE_FIX || u->cue[at] == TL_CUE_NO)
            g->amounts.stale = g->days.stale = g->units.stale = g->counts.stale = true;
        if (u->role[at] == TL_USE_OFFERED && means_today(u, at))
            add(&g->days, g->in->today);
        else if (u->role[at] == TL_USE_OFFERED)
            take_offered(g, at);
        else if (u->role[at] == TL_USE_REJECTED)
            take_rejected(g, atom);
        else if (u->role[at] == TL_USE_FALLBACK && atom->kind == TL_ATOM_DAY &&
                 atom->on >= g->in->today)
            add(&g->paydays, has(g, TL_CUE(LATER)) ? UNCLEAR : day_of(g, at));
    }
}

/* What was said in passing counts only where nothing else was said. */
static void fall_back(struct talk_wish_collector *g)
{
    if (g->days.count == 0)
        g->days = g->other_days;
    if (g->amounts.count == 0)
        g->amounts = g->other_amounts;
    if (g->by_payday && g->units.count == 0)
        add(&g->units, g->wish->pay_unit != 0 ? g->wish->pay_unit : UNCLEAR);
}

/* ---- several payments ---- */

static bool says_at(const struct talk_wish_collector *g, size_t at, const char *pattern)
{
    return tl_atoms_take(&g->u->atoms, &at, pattern);
}

static bool is_named_down(const struct talk_wish_collector *g, size_t at)
{
    return says_at(g, at + 1u, "as? a? de? down|downpayment|upfront|enganche|entrada|inicial") ||
           says_at(g, at + 1u, "up front") || says_at(g, at - 2u, "down payment") ||
           says_at(g, at - 3u, "down payment of|to|is") ||
           says_at(g, at - 2u, "downpayment|enganche|inicial of|de");
}

/* The place of the amount that is paid once, ahead of smaller installments; UNCLEAR if none is. */
static int down_place(const struct talk_wish_collector *g)
{
    const struct values *sums = &g->amounts;
    const int place = sums->count == 2 && sums->item[1] > sums->item[0];
    const bool rest =
        sums->count == 2 ? sums->item[!place] > 0 && says_at(g, sums->atom[!place] + 1u, "<period>")
                         : has(g, TL_CUE(REST)) && g->counts.count > 0;
    const bool dated = place == 0 && g->days.count > 0 && has(g, TL_CUE(THEN) | TL_CUE(AND));

    if (sums->count == 0 || sums->count > 2 || sums->item[place] <= 0 ||
        sums->item[place] >= g->in->owed_minor || says_at(g, sums->atom[place] + 1u, "<period>"))
        return UNCLEAR;
    if (sums->count == 2 && (!rest || sums->item[0] == sums->item[1]))
        return UNCLEAR;
    return is_named_down(g, sums->atom[place]) || (rest && dated) ? place : UNCLEAR;
}

/* "200 on Friday, then 50 a month from the 1st" leaves the 50 and Friday to be read as usual. */
static void take_down_payment(struct talk_wish_collector *g)
{
    const int place = down_place(g);
    const struct values sums = g->amounts;
    const struct values days = g->days;

    for (size_t at = 0; at < g->u->atoms.count; at++)
        if (says_at(g, at, "no|without|sin|nothing the|a|el? down|downpayment|enganche") ||
            (sums.count > 0 && days.count > 0 && g->units.count > 0))
            g->wish->down_minor = g->wish->then_on = 0;
    if (place == UNCLEAR)
        return;
    g->down = g->news.values = true;
    g->wish->down_minor = sums.item[place];
    g->amounts.count = g->days.count = 0;
    if (sums.count == 2)
        add(&g->amounts, sums.item[!place]);
    for (size_t i = 0; i < days.count; i++) {
        const bool later = sums.count == 2 ? (days.atom[i] > sums.atom[1]) == (place == 0) : i > 0;

        if (later && days.item[i] != UNCLEAR && g->wish->then_on == 0)
            g->wish->then_on = (int32_t)days.item[i];
        else if (!later || days.item[i] == UNCLEAR)
            add(&g->days, days.item[i]);
    }
    if (g->days.count == 0 && days.count > 0)
        add(&g->days, g->in->today);
}

/* "The 1st and the 15th" are one period.  Of the days gathered, only the first payment's stays. */
static void take_month_days(struct talk_wish_collector *g, size_t at, size_t other)
{
    const struct tl_atom *one = &g->u->atoms.item[at];
    const struct tl_atom *two = &g->u->atoms.item[other];
    const int32_t days[] = {tl_date_to_civil(one->on).day, tl_date_to_civil(two->on).day};
    const int32_t next_on = one->on < two->on ? one->on : two->on;
    const struct values all = g->days;

    if (!tl_plan_days_alternate(days[0], days[1]) || g->u->role[at] > TL_USE_FALLBACK)
        return;
    (void)memcpy(g->wish->month_day, days, sizeof days);
    if (g->u->role[at] == TL_USE_FALLBACK) {
        g->wish->pay_unit = TL_UNIT_HALF_MONTH;
        return;
    }
    if (g->amounts.count > 0 &&
        (g->amounts.item[0] * 2 >= g->in->owed_minor ||
         (only(&g->units, 0) == TL_UNIT_MONTH && says_at(g, g->amounts.atom[0] + 1u, "<period>"))))
        return;
    g->days.count = g->units.count = 0;
    for (size_t i = 0; i < all.count; i++)
        if (all.atom[i] != at && all.atom[i] != other) {
            g->days.reading = all.atom[i];
            add(&g->days, all.item[i]);
        }
    if (g->days.count == 0 && g->wish->down_minor == 0)
        add(&g->days, next_on);
    add(&g->units, TL_UNIT_HALF_MONTH);
}

static void find_month_days(struct talk_wish_collector *g)
{
    const struct tl_atoms *atoms = &g->u->atoms;

    for (size_t at = 0; at < atoms->count; at++) {
        size_t end = at;

        if (tl_atoms_take(atoms, &end, "<day> and|y on? the|el? <day>") &&
            atoms->item[at].form == TL_DAY_OF_MONTH &&
            atoms->item[end - 1u].form == TL_DAY_OF_MONTH && atoms->item[at].on != TL_DATE_NONE &&
            atoms->item[end - 1u].on != TL_DATE_NONE)
            take_month_days(g, at, end - 1u);
    }
}

static bool is_spaced(const struct values *days, enum tl_time_unit unit)
{
    for (size_t i = 0; i < days->count; i++)
        if (days->item[0] == UNCLEAR ||
            days->item[i] != after((int32_t)days->item[0], unit, (int32_t)i))
            return false;
    return true;
}

/* "Half today and half in two weeks" is a plan. */
static void join_payments(struct talk_wish_collector *g)
{
    const int64_t owed = g->in->owed_minor;
    const int64_t amount = only(&g->amounts, owed);
    const bool several = g->amounts.count > 1 || has(g, TL_CUE(REST));
    int64_t count = (int64_t)g->days.count;

    if (count == 1 && several && g->window != NULL && g->days.item[0] != UNCLEAR &&
        g->days.item[0] < g->window->on) {
        add(&g->days, UNCLEAR);
        count++;
    }
    for (int32_t unit = TL_UNIT_WEEK; count > 1 && amount != UNCLEAR && unit <= TL_UNIT_MONTH;
         unit++) {
        const bool adds_up = amount == 0 || amount == owed
                                 ? only(&g->counts, 0) == count
                                 : amount * count >= owed && amount * (count - 1) < owed;

        if (!is_spaced(&g->days, (enum tl_time_unit)unit) ||
            (!adds_up && only(&g->units, 0) != unit))
            continue;
        g->days.count = 1;
        add(&g->units, unit);
        return;
    }
    g->news.tangled =
        (several && only(&g->days, 0) == UNCLEAR && count > 1) ||
        (amount > 0 && has(g, TL_CUE(REST)) && g->units.count + g->counts.count > 0) ||
        (amount == UNCLEAR && g->amounts.count > 1 && has(g, TL_CUE(THEN) | TL_CUE(AND)));
}

/* ---- the wish ---- */

/* Not in "I hate payments.  Put me down for the full amount." */
static bool asks_for_plan(const struct talk_wish_collector *g)
{
    bool plan = false;
    bool in_clause = false;

    for (size_t at = 0; at < g->u->atoms.count; at++) {
        const enum tl_cue cue = g->u->role[at] != TL_USE_REJECTED ? g->u->cue[at] : TL_CUE_WORD;

        in_clause =
            cue == TL_CUE_PLAN || (in_clause && !ends_clause(g->u, at) && cue != TL_CUE_WILL);
        plan = in_clause || (plan && cue != TL_CUE_ALL && cue != TL_CUE_ONCE);
    }
    return plan;
}

/* Of less than the balance: a settlement goes on, or one is offered as a single payment. */
static bool means_settlement(const struct talk_wish_collector *g)
{
    if (g->wish->kind == TL_TERMS_SETTLEMENT && !has(g, TL_CUE(PART)) &&
        (g->u->negated & (TL_CUE(SETTLE) | TL_CUE(LESS))) == 0 &&
        (!has(g, TL_CUE(ALL)) || has(g, TL_CUE(ONCE) | ASSENTING)))
        return true;
    return (g->in->intents & INTENT(SETTLE)) != 0 && has(g, TL_CUE(ONCE)) && !has(g, TL_CUE(ALL));
}

static enum tl_terms_kind kind_without_cue(const struct talk_wish_collector *g, int64_t amount)
{
    const enum tl_terms_kind before = g->wish->kind;

    if (before != TL_TERMS_NONE && (before != TL_TERMS_PLAN || g->wish->unit != 0))
        return before;
    if (has(g, TL_CUE(SETTLE)) || (g->in->intents & INTENT(SETTLE)) != 0)
        return TL_TERMS_SETTLEMENT;
    return (g->in->intents & INTENT(PLAN)) != 0 && amount == 0 ? TL_TERMS_PLAN : before;
}

/* An amount below the balance that is to end the debt. */
static enum tl_terms_kind kind_of_payoff(const struct talk_wish_collector *g)
{
    return g->wish->kind == TL_TERMS_PLAN && !has(g, TL_CUE(SETTLE) | TL_CUE(ONCE))
               ? TL_TERMS_PLAN
               : TL_TERMS_SETTLEMENT;
}

static enum tl_terms_kind kind_of_parts(const struct talk_wish_collector *g, bool partial)
{
    return partial && !has(g, TL_CUE(PLAN)) ? g->wish->kind : TL_TERMS_PLAN;
}

static enum tl_terms_kind kind_of(const struct talk_wish_collector *g, int64_t amount)
{
    const bool whole = amount == 0 || amount >= g->in->owed_minor;
    const bool partial = amount > 0 && !whole;
    const bool recurs = g->units.count + g->counts.count > 0;
    const enum tl_terms_kind before = g->wish->kind;

    if (has(g, TL_CUE(LESS)) || g->discount)
        return TL_TERMS_SETTLEMENT;
    if (recurs || g->down)
        return TL_TERMS_PLAN;
    if (has(g, TL_CUE(SETTLE) | TL_CUE(TAKE) | TL_CUE(ALL) | TL_CUE(PAY_OFF)) && partial)
        return kind_of_payoff(g);
    if (asks_for_plan(g) || (g->u->negated & (TL_CUE(ALL) | TL_CUE(ONCE))) != 0)
        return kind_of_parts(g, partial);
    if (amount < g->in->owed_minor && means_settlement(g))
        return TL_TERMS_SETTLEMENT;
    if (has(g, TL_CUE(ALL) | TL_CUE(ONCE) | TL_CUE(PART)) || (amount > 0 && whole) ||
        before == TL_TERMS_SETTLEMENT)
        return TL_TERMS_PROMISE;
    return kind_without_cue(g, amount);
}

static void set_kind(const struct talk_wish_collector *g, enum tl_terms_kind kind)
{
    struct tl_wish *wish = g->wish;
    const bool keeps = wish->kind == TL_TERMS_NONE || wish->needs_purpose ||
                       (wish->kind == TL_TERMS_PROMISE && !has(g, TL_CUE(PLAN) | TL_CUE(LESS)));

    if (kind != wish->kind && (!keeps || wish->all || g->down))
        forget_amount(wish);
    if (kind != wish->kind && kind != TL_TERMS_PLAN)
        wish->down_minor = wish->unit = wish->then_on = 0;
    if (has(g, TL_CUE(PART) | TL_CUE(SETTLE) | TL_CUE(LESS)) || kind == TL_TERMS_PLAN)
        wish->needs_purpose = false;
    wish->kind = kind;
}

static void set_amount(struct talk_wish_collector *g, int64_t amount)
{
    struct tl_wish *wish = g->wish;
    const int64_t count = only(&g->counts, 0);
    const bool plan = wish->kind == TL_TERMS_PLAN;

    if (amount == g->in->owed_minor && plan)
        amount = 0;
    if (amount != 0 || count != 0 || (has(g, TL_CUE(LEAST)) && wish->kind != TL_TERMS_PROMISE) ||
        (has(g, TL_CUE(MORE)) && g->days.count + g->units.count == 0 && wish->amount_minor != 0)) {
        forget_amount(wish);
        wish->amount_minor = amount > 0 ? amount : 0;
        wish->typed = amount > 0 && g->typed;
        wish->count = amount == 0 && count > 1 ? (int32_t)count : 0;
        wish->least = amount == 0 && count == 0 && has(g, TL_CUE(LEAST));
    } else if (wish->kind == TL_TERMS_PROMISE && !has(g, TL_CUE(PART)) &&
               (has(g, TL_CUE(ALL)) || (has(g, TL_CUE(ONCE)) && wish->amount_minor == 0))) {
        forget_amount(wish);
        wish->all = true;
    }
    if (amount > 0 && count > 0 &&
        (g->span_unit == TL_UNIT_OTHER || (int32_t)g->span_unit == wish->unit))
        g->news.loose = (g->in->owed_minor - wish->down_minor - 1) / amount + 1 != count;
}

static void set_unit(const struct talk_wish_collector *g)
{
    struct tl_wish *wish = g->wish;
    const int64_t unit = only(&g->units, 0);

    if (unit != 0 || has(g, TL_CUE(EVERY))) {
        wish->unit = unit > 0 ? (int32_t)unit : 0;
        wish->kind = wish->kind == TL_TERMS_SETTLEMENT ? wish->kind : TL_TERMS_PLAN;
    } else if (g->span_unit != TL_UNIT_OTHER || (g->counts.count > 0 && wish->unit == 0)) {
        wish->unit = g->span_unit != TL_UNIT_OTHER ? (int32_t)g->span_unit : TL_UNIT_MONTH;
    }
}

static int64_t day_meant(const struct talk_wish_collector *g)
{
    const int64_t day = only(&g->days, 0);
    const int64_t payday = only(&g->paydays, 0);

    if (day != 0 || g->window != NULL)
        return day != 0 ? day : UNCLEAR;
    if (payday != 0 && (g->wish->on == 0 || !has(g, ASSENTING) || has(g, TL_CUE(BUT))))
        return payday;
    /* "125, to be done sooner" moves no day. */
    if (has(g, TL_CUE(EARLIER)) && (g->amounts.count == 0 || has(g, TL_CUE(START))))
        return UNCLEAR;
    return has(g, TL_CUE(TIME) | TL_CUE(LATER)) && (g->units.count == 0 || has(g, TL_CUE(START)))
               ? UNCLEAR
               : 0;
}

static void set_day(const struct talk_wish_collector *g, int64_t day)
{
    struct tl_wish *wish = g->wish;

    if (day == 0)
        return;
    wish->on = day > 0 ? (int32_t)day : 0;
    wish->needs_day = day == UNCLEAR;
    wish->from_on = day == UNCLEAR && g->window != NULL ? g->window->on : 0;
    wish->until_on = wish->from_on != 0 ? g->window->until_on : 0;
}

/* A word that we could not place may have made the payment the first of several. */
static bool hints_at_more(const struct talk_wish_collector *g)
{
    for (size_t at = 0; at < g->u->atoms.count && !has(g, TL_CUE(ONCE) | TL_CUE(PART)); at++)
        if (g->u->role[at] == TL_USE_OFFERED &&
            (g->u->cue[at] == TL_CUE_START ||
             tl_atom_is(
                 &g->u->atoms, at,
                 "first|each|per|month*|week*|mes*|seman*|quincen*|primer*|regular*|recurr*")))
            return true;
    return false;
}

/* One payment, where nothing says otherwise: "200 on Friday", "I will pay on Friday". */
static void assume_promise(const struct talk_wish_collector *g, int64_t amount)
{
    struct tl_wish *wish = g->wish;
    const bool pays =
        has(g, TL_CUE(PAY) | TL_CUE(PAY_OFF)) ||
        ((g->in->intents & INTENT(PROMISE)) != 0 && !has(g, TL_CUE(PAYDAY) | TL_CUE(ASIDE)));

    if ((wish->kind == TL_TERMS_NONE && g->starts) ||
        (wish->kind != TL_TERMS_SETTLEMENT && amount > 0 && amount < g->in->owed_minor &&
         hints_at_more(g))) {
        wish->kind = TL_TERMS_PLAN;
    } else if (wish->kind == TL_TERMS_NONE && (wish->on != 0 || wish->needs_day) &&
               (wish->amount_minor != 0 ||
                (pays && g->days.count + g->paydays.count + (g->window != NULL) > 0))) {
        wish->kind = TL_TERMS_PROMISE;
        wish->all = wish->amount_minor == 0 && amount != UNCLEAR;
    }
    /* An unknown word may have offered it as a settlement. */
    if (wish->kind == TL_TERMS_PROMISE && amount > 0)
        wish->needs_purpose = amount < g->in->owed_minor && amount * 2 > g->in->owed_minor &&
                              !g->u->covered && !has(g, TL_CUE(PART) | TL_CUE(REST));
}

struct tl_wish_news tl_wish_update(struct tl_wish *wish, const struct tl_utterance *u,
                                   const struct tl_wish_setting *setting)
{
    const uint64_t offering = TL_CUE(PAY) | TL_CUE(OFFER) | TL_CUE(TAKE) | TL_CUE(WILL);
    struct talk_wish_collector g = {.wish = wish, .u = u, .in = setting};
    int64_t amount;
    int64_t day;

    gather(&g);
    find_month_days(&g);
    take_down_payment(&g);
    fall_back(&g);
    if (!g.down)
        join_payments(&g);
    amount = only(&g.amounts, setting->owed_minor);
    day = day_meant(&g);
    set_kind(&g, kind_of(&g, amount));
    set_unit(&g);
    set_amount(&g, amount);
    set_day(&g, day);
    assume_promise(&g, amount);
    wish->autopay |= has(&g, TL_CUE(AUTOPAY));
    g.news.tangled |=
        wish->kind == TL_TERMS_SETTLEMENT && (g.down || g.units.count + g.counts.count > 0);
    g.news.values |= amount != 0 ||
                     g.days.count + g.paydays.count + g.units.count + g.counts.count > 0 ||
                     g.window != NULL;
    g.news.offers = g.down || amount > 0 || day > 0 || g.units.count > 0;
    g.news.names_terms = (amount > 0 || has(&g, TL_CUE(ALL))) && day > 0;
    g.news.opens = wish->kind != TL_TERMS_NONE || (amount != 0 && has(&g, offering));
    return g.news;
}
