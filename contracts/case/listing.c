/* Which movements each list shows, and what it leaves unexplained (ADR 44). */
#include "tl/listing.h"

#include "money/lesser.h"
#include "shown.h"

#include "tl/check.h"

/* Lists fall for many reasons and seldom rise.  A rise taken in error also duns a customer who has
 * paid, so it needs a fit that is this much closer. */
enum { RISE_WEIGHT = 4 };

bool tl_listing_follows(const struct tl_case *c)
{
    return (!tl_case_ended(c) || c->stage == TL_STAGE_PAID || c->stage == TL_STAGE_UNCOLLECTIBLE) &&
           (c->fact_holds >> TL_HOLD_DISCHARGED & 1u) == 0;
}

void tl_listing_read(struct tl_listing *listing, const struct tl_case *c)
{
    struct tl_list movements = c->movements;
    struct tl_list rows = c->list_rows;

    *listing = (struct tl_listing){.due_on = c->list_due_on,
                                   .base_on = c->list_base_on,
                                   .base_minor = c->list_base_minor,
                                   .own_minor = c->list_own_minor};
    if (!c->list_begun) { /* a new case, or one of older rules: lists know all but our charges */
        listing->due_on = c->due_on;
        listing->base_minor =
            c->principal_charged_minor + c->tax_charged_minor + c->adjusted_minor - c->paid_minor;
    }
    while (listing->movements < TL_MOVEMENTS_MAX &&
           tl_list_next(&movements, &tl_movement_record, &listing->movement[listing->movements]))
        listing->movements++;
    while (listing->rows < TL_LIST_ROWS_MAX &&
           tl_list_next(&rows, &tl_list_row_record, &listing->row[listing->rows]))
        listing->rows++;
}

/* ---- from one list to the next ----------------------------------------- */

struct walk {
    int64_t listed_minor;
    int64_t own_minor; /* not shown so far */
    uint32_t shown;    /* a set of movements */
};

/* One way to read a row. */
struct reading {
    uint32_t shown;
    int64_t own_minor; /* shown */
    int64_t unexplained_minor;
    bool unlikely;
};

static int64_t size_of(int64_t amount)
{
    return amount < 0 ? -amount : amount;
}

static uint32_t members(uint32_t set)
{
    uint32_t count = 0;

    for (; set != 0; set &= set - 1u)
        count++;
    return count;
}

static uint32_t movements_until(const struct tl_listing *listing, int32_t on)
{
    uint32_t count = 0;

    while (count < listing->movements && listing->movement[count].on <= on)
        count++;
    return (1u << count) - 1u;
}

/* `open`: the movements that the row may show; `shown`: those that it does. */
static struct reading reading_of(const struct tl_listing *listing, const struct walk *walk,
                                 const struct tl_list_row *row, uint32_t open, uint32_t shown)
{
    struct reading reading = {.shown = shown};
    int64_t rest = row->open_minor - walk->listed_minor;
    bool payment_left = false;

    for (uint32_t i = 0; i < listing->movements; i++) {
        if ((shown >> i & 1u) != 0)
            rest -= listing->movement[i].amount_minor;
        else if ((open >> i & 1u) != 0 && listing->movement[i].amount_minor < 0)
            payment_left = true;
    }
    if ((rest < 0) == (walk->own_minor < 0))
        reading.own_minor = size_of(rest) < size_of(walk->own_minor) ? rest : walk->own_minor;
    reading.unexplained_minor = rest - reading.own_minor;
    /* An invoice that is gone was closed by the payment, even by one that is too large. */
    reading.unlikely = row->open_minor == 0 && reading.unexplained_minor < 0 && payment_left;
    return reading;
}

static int64_t misfit(const struct reading *reading)
{
    int64_t rest = reading->unexplained_minor;

    return rest > 0 ? rest * RISE_WEIGHT : -rest;
}

static bool fits_better(const struct reading *a, const struct reading *b)
{
    if (a->unlikely != b->unlikely)
        return b->unlikely;
    if (misfit(a) != misfit(b))
        return misfit(a) < misfit(b);
    if (size_of(a->own_minor) != size_of(b->own_minor))
        return size_of(a->own_minor) < size_of(b->own_minor);
    if (members(a->shown) != members(b->shown))
        return members(a->shown) > members(b->shown);
    return a->shown < b->shown; /* the older ones */
}

/* Gives what the row leaves unexplained.  It tries at most 2^(TL_MOVEMENTS_MAX + 1) readings. */
static int64_t walk_on(const struct tl_listing *listing, struct walk *walk,
                       const struct tl_list_row *row)
{
    uint32_t open = movements_until(listing, row->on) & ~walk->shown;
    uint32_t sure = movements_until(listing, row->complete_on) & open;
    uint32_t doubtful = open & ~sure;
    struct reading best;

    walk->own_minor += row->own_minor;
    best = reading_of(listing, walk, row, open, sure);
    for (uint32_t some = doubtful; some != 0; some = (some - 1u) & doubtful) {
        struct reading other = reading_of(listing, walk, row, open, sure | some);

        if (fits_better(&other, &best))
            best = other;
    }
    if (row->open_minor == 0 && !row->with_credits && best.unexplained_minor > 0) {
        best.own_minor += best.unexplained_minor; /* the overpayment stays the customer's */
        best.unexplained_minor = 0;
    }
    walk->listed_minor = row->open_minor;
    walk->own_minor -= best.own_minor;
    walk->shown |= best.shown;
    return best.unexplained_minor;
}

static struct walk walk_start(const struct tl_listing *listing)
{
    return (struct walk){listing->base_minor, listing->own_minor, 0};
}

int64_t tl_listing_solve(const struct tl_listing *listing,
                         int64_t unexplained[TL_LIST_ROWS_MAX + 1u])
{
    struct walk walk = walk_start(listing);
    int64_t more = 0;

    for (uint32_t i = 0; i < listing->rows; i++) {
        unexplained[i] = walk_on(listing, &walk, &listing->row[i]);
        more += unexplained[i] - listing->row[i].unexplained_minor;
    }
    return more;
}

uint32_t tl_listing_shown(const struct tl_listing *listing)
{
    struct walk walk = walk_start(listing);

    for (uint32_t i = 0; i < listing->rows; i++)
        (void)walk_on(listing, &walk, &listing->row[i]);
    return walk.shown;
}

/* ---- changes ----------------------------------------------------------- */

static bool comes_after(struct tl_movement a, struct tl_movement b)
{
    return a.on != b.on ? a.on > b.on : a.amount_minor > b.amount_minor;
}

void tl_listing_add_movement(struct tl_listing *listing, struct tl_movement movement)
{
    uint32_t at = listing->movements++;

    TL_CHECK(at <= TL_MOVEMENTS_MAX);
    for (; at > 0 && comes_after(listing->movement[at - 1u], movement); at--)
        listing->movement[at] = listing->movement[at - 1u];
    listing->movement[at] = movement;
}

static void movements_remove(struct tl_listing *listing, uint32_t set)
{
    uint32_t kept = 0;

    for (uint32_t i = 0; i < listing->movements; i++) {
        if ((set >> i & 1u) == 0)
            listing->movement[kept++] = listing->movement[i];
    }
    listing->movements = kept;
}

bool tl_listing_remove_movement(struct tl_listing *listing, struct tl_movement movement)
{
    for (uint32_t i = 0; i < listing->movements; i++) {
        if (listing->movement[i].on == movement.on &&
            listing->movement[i].amount_minor == movement.amount_minor) {
            movements_remove(listing, 1u << i);
            return true;
        }
    }
    return false;
}

/* The net balance, if nothing but movements and lists had changed it since the last row came. */
static int64_t net_expected(const struct tl_listing *listing)
{
    int64_t net = listing->base_minor + listing->own_minor;

    for (uint32_t i = 0; i < listing->movements; i++)
        net += listing->movement[i].amount_minor;
    for (uint32_t i = 0; i < listing->rows; i++)
        net += listing->row[i].own_minor + listing->row[i].unexplained_minor;
    return net;
}

uint32_t tl_listing_add_row(struct tl_listing *listing, const struct tl_case *c, int32_t on,
                            const struct tl_body_listed *body)
{
    const struct tl_list_row row = {.on = on,
                                    .open_minor = body->open_minor,
                                    .complete_on = body->complete_on,
                                    .with_credits = body->with_credits,
                                    .own_minor = tl_case_net(c) - net_expected(listing),
                                    .due_before_on = TL_DATE_NONE};
    uint32_t at = listing->rows++;

    TL_CHECK(at <= TL_LIST_ROWS_MAX);
    for (; at > 0 && listing->row[at - 1u].on > on; at--)
        listing->row[at] = listing->row[at - 1u];
    listing->row[at] = row;
    return at;
}

static void rows_close_up(struct tl_listing *listing, uint32_t index)
{
    listing->rows--;
    for (uint32_t i = index; i < listing->rows; i++)
        listing->row[i] = listing->row[i + 1u];
}

void tl_listing_remove_row(struct tl_listing *listing, uint32_t index)
{
    TL_CHECK(index < listing->rows);
    if (index + 1u < listing->rows)
        listing->row[index + 1u].own_minor += listing->row[index].own_minor;
    rows_close_up(listing, index);
}

/* The oldest row stands as it is read now, with the movements that it shows. */
static void row_fold(struct tl_listing *listing)
{
    struct walk walk = walk_start(listing);

    (void)walk_on(listing, &walk, &listing->row[0]);
    listing->base_on = listing->row[0].on;
    listing->base_minor = walk.listed_minor;
    listing->own_minor = walk.own_minor;
    movements_remove(listing, walk.shown);
    rows_close_up(listing, 0);
}

void tl_listing_trim(struct tl_listing *listing)
{
    if (listing->rows > TL_LIST_ROWS_MAX)
        row_fold(listing);
    while (listing->movements > TL_MOVEMENTS_MAX && listing->rows > 0 &&
           listing->row[listing->rows - 1u].on >= listing->movement[0].on)
        row_fold(listing);
    if (listing->movements > TL_MOVEMENTS_MAX) { /* no list shows the two oldest: they are one */
        listing->movement[1].amount_minor += listing->movement[0].amount_minor;
        if (listing->movement[0].loss != 0 && listing->movement[0].amount_minor < 0)
            listing->movement[1].loss = listing->movement[0].loss; /* it has yet to be booked */
        movements_remove(listing, 1u);
    }
}

/* ---- for clients ------------------------------------------------------- */

static struct tl_listing_sums sums_of(const struct tl_listing *listing, int64_t net_minor)
{
    struct tl_listing_sums sums = {.listed_on = listing->base_on, .ahead_on = TL_DATE_NONE};
    struct walk walk = walk_start(listing);

    for (uint32_t i = 0; i < listing->rows; i++) {
        (void)walk_on(listing, &walk, &listing->row[i]);
        sums.listed_on = listing->row[i].on;
    }
    for (uint32_t i = listing->movements; i-- > 0;) {
        if ((walk.shown >> i & 1u) != 0)
            continue;
        sums.ahead_minor += listing->movement[i].amount_minor;
        sums.ahead_on = listing->movement[i].on;
    }
    sums.listed_minor = walk.listed_minor;
    sums.own_minor = net_minor - sums.listed_minor - sums.ahead_minor;
    return sums;
}

struct tl_listing_sums tl_listing_sums(const struct tl_case *c)
{
    struct tl_listing listing;

    tl_listing_read(&listing, c);
    return sums_of(&listing, tl_case_net(c));
}

static bool overdue(const struct tl_listing_sums *sums, int32_t complete_on)
{
    return sums->ahead_on != TL_DATE_NONE && sums->ahead_on <= complete_on;
}

/* Whether a payment was reversed after `complete_on`, and a smaller one has its day. */
static bool partly_returned(const struct tl_listing *listing, struct tl_movement paid,
                            int32_t complete_on)
{
    bool reversed = false;
    bool rest = false;

    for (uint32_t i = 0; i < listing->movements; i++) {
        const struct tl_movement other = listing->movement[i];

        reversed = reversed || (other.on > complete_on && other.amount_minor == -paid.amount_minor);
        rest = rest || (other.on == paid.on && other.amount_minor < 0 &&
                        other.amount_minor > paid.amount_minor);
    }
    return reversed && rest;
}

/* When a part of a payment goes back, the whole is reversed and the rest may be entered under the
 * payment's day.  A list cannot have that rest before it has the reversal. */
static int32_t complete_until(const struct tl_listing *listing, int32_t complete_on)
{
    for (uint32_t i = 0; i < listing->movements && listing->movement[i].on <= complete_on; i++) {
        if (partly_returned(listing, listing->movement[i], complete_on))
            return listing->movement[i].on - 1;
    }
    return complete_on;
}

struct tl_listing_plan tl_listing_plan(const struct tl_case *c, int32_t on,
                                       struct tl_body_listed row)
{
    struct tl_listing_plan plan = {.what = TL_LISTING_SAME, .body = row};
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];
    struct tl_listing listing;
    bool changed;

    tl_listing_read(&listing, c);
    plan.after = sums_of(&listing, tl_case_net(c));
    plan.due_moves =
        row.due_on != TL_DATE_NONE && row.due_on != listing.due_on && row.open_minor > 0;
    changed = row.open_minor != plan.after.listed_minor || plan.due_moves;
    plan.body.complete_on = complete_until(&listing, row.complete_on);
    if (!overdue(&plan.after, plan.body.complete_on))
        plan.body.complete_on = TL_DATE_NONE;
    if (!tl_listing_follows(c)) {
        plan.what = changed && row.open_minor != 0 ? TL_LISTING_ENDED : TL_LISTING_SAME;
        return plan;
    }
    if (!changed && (plan.body.complete_on == TL_DATE_NONE || plan.after.ahead_minor == 0))
        return plan;
    if (on < listing.base_on) {
        plan.what = TL_LISTING_TOO_OLD;
        return plan;
    }
    plan.what = TL_LISTING_SEND;
    (void)tl_listing_add_row(&listing, c, on, &plan.body);
    plan.change_minor = tl_listing_solve(&listing, unexplained);
    plan.after = sums_of(&listing, tl_case_net(c) + plan.change_minor);
    return plan;
}
