/* Checks the file's subtotals and its total against its rows. */
#include "reader.h"

#include "base/mem.h"
#include "base/money_text.h"

#define CURRENCIES_MAX 1000u /* their numbers have three digits */
#define LEVELS         3u    /* sums of sums, where no heading tells what they cover */

/* A file adds up its rows as it prints them, or as they count. */
struct sum {
    int64_t written;
    int64_t net;
    size_t rows;
};

/* The running sums at some row. */
struct mark {
    struct sum of[CURRENCIES_MAX];
};

struct check {
    struct tl_open_reader *r;
    const struct tl_currency *currency[CURRENCIES_MAX];
    size_t currencies;
    struct mark now;
    struct mark start;
    struct mark group[TL_GROUPS_MAX]; /* at each open heading */
    struct mark level[LEVELS];        /* at the last sum that followed this many sums */
    size_t streak;                    /* sums since the last item */
    size_t last_item;                 /* SIZE_MAX: none */
    size_t leading;                   /* the sum above the current rows; SIZE_MAX: none */
    size_t subtotals;
    bool plain_subtotals; /* some name neither a customer nor a heading */
};

static void mark_set(const struct check *c, struct mark *mark)
{
    (void)memcpy(mark->of, c->now.of, c->currencies * sizeof *mark->of);
}

static void add(struct check *c, const struct tl_entry_row *entry)
{
    size_t at = 0;

    while (at < c->currencies && c->currency[at] != entry->currency)
        at++;
    c->currencies += at == c->currencies;
    c->currency[at] = entry->currency;
    c->now.of[at].written += entry->written_minor;
    c->now.of[at].net += entry->signed_minor;
    c->now.of[at].rows++;
}

/* The rows since the mark that the sum can be of.  False: they are in several currencies, and the
 * sum names none, so it is converted at rates that the file does not state. */
static bool rows_since(const struct check *c, const struct mark *mark,
                       const struct tl_currency **currency, struct sum *sum)
{
    const struct tl_currency *named = *currency;

    *sum = (struct sum){0};
    for (size_t i = 0; i < c->currencies; i++) {
        if (c->now.of[i].rows == mark->of[i].rows || (named != NULL && named != c->currency[i]))
            continue;
        if (sum->rows > 0)
            return false;
        *currency = c->currency[i];
        *sum =
            (struct sum){c->now.of[i].written - mark->of[i].written,
                         c->now.of[i].net - mark->of[i].net, c->now.of[i].rows - mark->of[i].rows};
    }
    return true;
}

static bool agrees(const struct check *c, size_t row, const struct mark *mark)
{
    const struct tl_entry_row *entry = &c->r->entries[row];
    const struct tl_currency *currency = entry->currency;
    struct sum sum;

    return rows_since(c, mark, &currency, &sum) &&
           (entry->written_minor == sum.written || entry->written_minor == sum.net);
}

static void verify(struct check *c, size_t row, const struct mark *mark)
{
    struct tl_open_totals *totals = &c->r->list->totals;
    struct tl_entry_row *entry = &c->r->entries[row];
    const struct tl_currency *currency = entry->currency;
    struct sum sum;
    uint32_t number;

    if (!entry->has_amount || !rows_since(c, mark, &currency, &sum))
        return;
    totals->checked++;
    entry->currency = currency != NULL ? currency : c->r->currency;
    if (agrees(c, row, mark) || totals->tie == TL_TIE_DIFFERS)
        return;
    number = entry->currency != NULL ? entry->currency->number : 0;
    totals->tie = TL_TIE_DIFFERS;
    TL_SHORTEN(totals->text, "the %s on line %u is %s, but its rows add up to %s",
               tl_open_skip_word(entry->reason), c->r->cells.rows[row].line,
               TL_MONEY(entry->written_minor, number, TL_MONEY_FULL),
               TL_MONEY(sum.net, number, TL_MONEY_FULL));
}

static void total_take(struct check *c, size_t row)
{
    c->r->entries[row].reason = TL_SKIP_TOTAL;
    c->r->list->totals.has_total = true;
    c->r->list->totals.total_minor = c->r->entries[row].written_minor;
    verify(c, row, &c->start);
}

static const struct mark *level_of(const struct check *c, size_t row)
{
    for (size_t i = 0; i < LEVELS; i++)
        if (agrees(c, row, &c->level[i]))
            return &c->level[i];
    return NULL;
}

/* Below the last item, a sum that names no customer is the total, unless it can be the last of
 * subtotals that are just as plain. */
static bool is_total(const struct check *c, size_t row)
{
    const struct tl_entry_row *entry = &c->r->entries[row];

    if (entry->named || (c->last_item != SIZE_MAX && row < c->last_item))
        return false;
    return entry->grand || c->streak > 0 || !c->plain_subtotals;
}

static void sum_take(struct check *c, size_t row)
{
    struct tl_entry_row *entry = &c->r->entries[row];
    const struct mark *mark = entry->depth > 0 ? &c->group[entry->depth - 1u] : level_of(c, row);
    bool again = c->r->list->totals.has_total && !entry->grand && !agrees(c, row, &c->start);

    if (again && c->r->list->totals.tie != TL_TIE_DIFFERS) {
        entry->reason = TL_SKIP_NOTE; /* a recap below the total */
        return;
    }
    if (is_total(c, row) &&
        (c->streak == 0 || mark == NULL || agrees(c, row, &c->start) || entry->grand ||
         row + 1u == c->r->cells.count || c->r->entries[row + 1u].class != TL_IS_SUM)) {
        total_take(c, row);
    } else {
        verify(c, row, mark != NULL ? mark : &c->level[0]);
        c->subtotals++;
        c->plain_subtotals = c->plain_subtotals || !entry->named;
    }
    for (size_t i = 0; i <= c->streak && i < LEVELS; i++)
        mark_set(c, &c->level[i]);
    c->streak++;
}

static void leading_end(struct check *c)
{
    if (c->leading == SIZE_MAX)
        return;
    verify(c, c->leading, &c->level[0]);
    mark_set(c, &c->level[0]);
    c->leading = SIZE_MAX;
}

/* A file whose rows are all complete, except for the last, was cut inside that row. */
static bool ends_inside_row(const struct check *c)
{
    const struct tl_cells *cells = &c->r->cells;

    if (c->last_item + 1u != cells->count || c->last_item == 0 || c->last_item == SIZE_MAX)
        return false;
    for (size_t i = 0; i < c->last_item; i++)
        if (c->r->entries[i].class == TL_IS_ITEM && cells->rows[i].width < cells->columns)
            return false;
    return cells->rows[c->last_item].width < cells->columns;
}

static const char *cut_off(const struct check *c)
{
    if (c->r->list->totals.has_total)
        return NULL;
    if (c->subtotals > 0 && c->streak == 0)
        return "its last rows have no subtotal";
    if (tl_layout_is(c->r, "has_total", "yes"))
        return "it has no total, unlike the last list with these columns";
    if (c->subtotals > 0 && !tl_layout_is(c->r, "has_total", "no"))
        return "it has subtotals but no total";
    if (c->r->cells.found.cut)
        return "it ends in the middle of its last row";
    return ends_inside_row(c) ? "its last row is shorter than the others" : NULL;
}

static void conclude(struct check *c)
{
    struct tl_open_totals *totals = &c->r->list->totals;
    const char *cut = cut_off(c);

    if (totals->tie != TL_TIE_DIFFERS && cut != NULL) {
        totals->tie = TL_TIE_CUT_OFF;
        TL_SHORTEN(totals->text, "the file may be cut off: %s", cut);
    } else if (totals->tie != TL_TIE_DIFFERS && totals->checked > 0) {
        totals->tie = TL_TIE_AGREES;
    }
    if (totals->has_total)
        tl_layout_found(c->r, "has_total", "yes");
}

void tl_totals_check(struct tl_open_reader *r)
{
    struct check *c = tl_mem_new(1, sizeof *c);
    size_t on_top = SIZE_MAX;

    c->r = r;
    c->last_item = c->leading = SIZE_MAX;
    for (size_t i = 0; i < r->cells.count; i++)
        c->last_item = r->entries[i].class == TL_IS_ITEM ? i : c->last_item;
    for (size_t i = 0; i < r->cells.count; i++) {
        const struct tl_entry_row *entry = &r->entries[i];

        if (entry->class == TL_IS_ITEM) {
            add(c, entry);
            c->streak = 0;
        } else if (entry->class == TL_IS_HEADING) {
            mark_set(c, &c->group[entry->depth - 1u]);
        } else if (entry->class == TL_IS_LEADING_SUM) {
            leading_end(c);
            mark_set(c, &c->group[entry->depth - 1u]);
            c->leading = i;
        } else if (entry->class == TL_IS_SUM && i == 0 && c->last_item != SIZE_MAX) {
            on_top = i;
        } else if (entry->class == TL_IS_SUM) {
            leading_end(c);
            sum_take(c, i);
        }
    }
    leading_end(c);
    if (on_top != SIZE_MAX)
        total_take(c, on_top);
    conclude(c);
    tl_mem_free(c);
}
