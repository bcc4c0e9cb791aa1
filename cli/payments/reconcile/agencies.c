/* What the books cannot have of the money that agencies collect.
 *
 * They lack all of it until the remittance comes.  If that is then booked as it came, the invoice
 * stays open by the commission, which the debtor has paid. */
#include "plan.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "gate/own_holds.h"
#include "records/sightings.h"
#include "remittance/incoming.h"
#include "reporting/commissions.h"

#define NAMED_MAX 10u /* in warnings; one more counts the rest */

/* ---- money that an agency still holds ---- */

/* r->unremitted has a stage under each case and day, that day's sum under its negative, and each
 * case's sum under no day. */
enum { REMITTED, SENT, NOT_SENT };
#define KEY_TEXT (2u * TL_ID_BYTES + 16u)

static const char *key_of(char out[KEY_TEXT], const struct tl_id *case_id, int32_t on)
{
    TL_FORMAT_INTO(out, KEY_TEXT, "%s %d", TL_ID_TEXT(case_id), (int)on);
    return out;
}

static int64_t noted(const struct tl_reconcile *r, const struct tl_id *case_id, int32_t on)
{
    char key[KEY_TEXT];

    return r->unremitted != NULL ? tl_json_get_int(r->unremitted, key_of(key, case_id, on)) : 0;
}

static void note_month(struct tl_reconcile *r, const struct tl_incoming_month *month)
{
    for (size_t i = 0; i < month->lines; i++) {
        const struct tl_incoming_line *line = &month->line[i];
        const int64_t sum = noted(r, &line->case_id, TL_DATE_NONE) + line->amount_minor;
        char key[KEY_TEXT];

        tl_json_set_int(r->unremitted, key_of(key, &line->case_id, TL_DATE_NONE), sum);
        tl_json_set_int(r->unremitted, key_of(key, &line->case_id, line->on),
                        month->sent ? SENT : NOT_SENT);
        (void)key_of(key, &line->case_id, -line->on);
        tl_json_set_int(r->unremitted, key,
                        tl_json_get_int(r->unremitted, key) + line->amount_minor);
    }
}

enum tl_status tl_list_unremitted_find(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_incoming_statement incoming;
    const enum tl_status status =
        tl_incoming_read(&incoming, r->ws, r->book, r->as_of - (int32_t)r->terms.lag_days + 1, why);

    tl_json_free(r->unremitted);
    r->unremitted = incoming.count > 0 ? tl_json_object() : NULL;
    for (size_t i = 0; i < incoming.count; i++)
        note_month(r, &incoming.month[i]);
    tl_incoming_free(&incoming);
    return status;
}

bool tl_list_is_unremitted(const struct tl_reconcile *r, const struct tl_case *c, int32_t on)
{
    return noted(r, &c->id, on) != REMITTED;
}

int64_t tl_list_unremitted_minor(const struct tl_reconcile *r, const struct tl_case *c)
{
    return noted(r, &c->id, TL_DATE_NONE);
}

/* Of equal amounts, the contract takes the oldest for shown, though the list may have the other. */
static bool has_equal_since(const struct tl_listing *listing, uint32_t at, int32_t ahead_on)
{
    for (uint32_t i = at; i < listing->movements && ahead_on != TL_DATE_NONE; i++)
        if (listing->movement[i].on >= ahead_on &&
            listing->movement[i].amount_minor == listing->movement[at].amount_minor)
            return true;
    return false;
}

static int64_t unremitted_sum(const struct tl_reconcile *r, const struct tl_case *c,
                              const struct tl_listing *listing)
{
    int64_t sum = 0;

    for (uint32_t i = 0; i < listing->movements; i++)
        if (tl_list_is_unremitted(r, c, listing->movement[i].on))
            sum += listing->movement[i].amount_minor;
    return sum;
}

int32_t tl_list_unremitted_since(const struct tl_reconcile *r, const struct tl_case *c)
{
    struct tl_listing listing;
    struct tl_listing_sums sums;

    if (r->unremitted == NULL || c->movements.count == 0)
        return TL_DATE_NONE;
    tl_listing_read(&listing, c);
    sums = tl_listing_sums(c);
    for (uint32_t i = 0; i < listing.movements; i++) {
        const int32_t on = listing.movement[i].on;

        if (!tl_list_is_unremitted(r, c, on))
            continue;
        /* Of equal sums it takes the most payments, and so may leave a remitted one in their place.
         */
        if (on > sums.ahead_on && sums.ahead_on != TL_DATE_NONE &&
            sums.ahead_minor == unremitted_sum(r, c, &listing))
            return sums.ahead_on;
        if (on >= sums.ahead_on || has_equal_since(&listing, i, sums.ahead_on))
            return on;
    }
    return TL_DATE_NONE;
}

/* ---- what a row still has of it ---- */

struct tl_agency_part tl_list_agency_part(struct tl_records *records, const struct tl_id *case_id)
{
    struct tl_agency_part stored = {0, 0};

    TL_FIRST_ROW (row, records->db,
                  "SELECT commission_minor, held_minor FROM list_agency WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(case_id)))
        stored = (struct tl_agency_part){tl_row_int(row, "commission_minor"),
                                         tl_row_int(row, "held_minor")};
    return stored;
}

struct agency_weights {
    const struct tl_reconcile *r;
    const struct tl_case *c;
    struct tl_body_listed row;
};

static struct tl_listing_plan plan_less(const struct agency_weights *w, int64_t minor)
{
    struct tl_body_listed row = w->row;

    row.open_minor -= minor;
    row.complete_on = TL_DATE_NONE;
    return tl_listing_plan(w->c, w->r->run.list_on, row);
}

/* The collections that no list has shown and that the agency has not sent, if the contract would
 * take the row, less `minor`, to show one of them; or 0. */
static int64_t taken_for_shown(const struct agency_weights *w, int64_t minor)
{
    const struct tl_listing_sums before = tl_listing_sums(w->c);
    const struct tl_listing_sums after = plan_less(w, minor).after;
    struct tl_listing listing;
    int64_t sum = 0;

    if (w->r->unremitted == NULL || after.ahead_minor <= before.ahead_minor)
        return 0;
    tl_listing_read(&listing, w->c);
    for (uint32_t i = 0; i < listing.movements; i++) {
        const struct tl_movement *m = &listing.movement[i];

        if (m->on >= before.ahead_on && m->on <= w->r->run.list_on &&
            noted(w->r, &w->c->id, m->on) == NOT_SENT)
            sum -= m->amount_minor;
    }
    return after.ahead_minor > -sum ? sum : 0;
}

/* The row, less `commission`, is explained, and shows the collections from `newest` back. */
static bool is_booked_net(const struct agency_weights *w, const struct tl_commissions *all,
                          size_t newest, int64_t commission)
{
    const struct tl_listing_plan plan = plan_less(w, commission);
    int64_t shown = w->c->paid_minor + plan.after.ahead_minor;

    for (size_t i = newest; i < all->count; i++)
        shown -= all->minor[i] + all->net_minor[i];
    return plan.change_minor == 0 && (shown >= 0 || taken_for_shown(w, commission) == 0);
}

/* Remittances are booked in turn, and so are their commissions.  Those between are left.  False: no
 * such amount explains the row. */
static bool commission_find(const struct agency_weights *w, int64_t *commission)
{
    struct tl_commissions all;

    if (plan_less(w, *commission).change_minor == 0)
        return true;
    all = tl_commissions_of_case(w->r->book, &w->c->id);
    for (size_t from = 0; from < all.count; from++) {
        int64_t sum = 0;

        for (size_t to = from; to < all.count; to++) {
            sum += all.minor[to];
            if (sum > 0 && is_booked_net(w, &all, from, sum)) {
                *commission = sum;
                return true;
            }
        }
    }
    if (plan_less(w, 0).change_minor != 0)
        return false;
    *commission = 0;
    return true;
}

/* Connected books say whether they have a collection as a payment. */
static bool is_booked(const struct agency_weights *w)
{
    bool booked = false;

    if (w->r->live != NULL)
        TL_SIGHTINGS_WHERE (sighting, w->r->records->db,
                            "case_id = ? AND route || '' = 'books' AND linked = 1 AND kind ="
                            " 'payment'",
                            TL_VALUES(TL_ID_TEXT(&w->c->id)))
            booked =
                booked || tl_db_number(w->r->book->db,
                                       "SELECT 1 FROM payment WHERE case_id = ? AND payment = ? AND"
                                       " received_by = agency LIMIT 1",
                                       TL_VALUES(TL_ID_TEXT(&w->c->id), sighting->payment), 0) != 0;
    return booked;
}

/* The row less `minor`, or an earlier one, is taken to show money that the agency has not sent. */
static bool rests_on_unsent(const struct agency_weights *w, int64_t minor)
{
    struct tl_listing listing;
    int64_t unsent = 0;

    tl_listing_read(&listing, w->c);
    for (uint32_t i = 0; i < listing.movements; i++)
        if (noted(w->r, &w->c->id, listing.movement[i].on) == NOT_SENT)
            unsent -= listing.movement[i].amount_minor;
    unsent = unsent < noted(w->r, &w->c->id, TL_DATE_NONE) ? unsent
                                                           : noted(w->r, &w->c->id, TL_DATE_NONE);
    return unsent > 0 && -plan_less(w, minor).after.ahead_minor + minor < unsent && !is_booked(w);
}

/* What the agency has not sent, of the collections that earlier rows are taken to show. */
static int64_t shown_before(const struct agency_weights *w)
{
    const int32_t ahead_on = tl_listing_sums(w->c).ahead_on;
    struct tl_listing listing;
    int64_t sum = 0;

    tl_listing_read(&listing, w->c);
    for (uint32_t i = 0; i < listing.movements; i++)
        if ((ahead_on == TL_DATE_NONE || listing.movement[i].on < ahead_on) &&
            noted(w->r, &w->c->id, listing.movement[i].on) == NOT_SENT)
            sum -= listing.movement[i].amount_minor;
    return sum;
}

static int64_t within(int64_t minor, int64_t most)
{
    return minor < most ? minor : most > 0 ? most : 0;
}

/* The contract takes any decrease that is near a payment for it.  Where that would be money which
 * the books cannot have, the row goes to the contract as if they had it too. */
static struct tl_agency_part part_of(const struct agency_weights *w, struct tl_agency_part last)
{
    struct tl_agency_part now = {last.commission_minor,
                                 within(last.held_minor, noted(w->r, &w->c->id, TL_DATE_NONE))};
    int64_t shown;

    if (now.held_minor > 0 && plan_less(w, tl_agency_part_sum(now)).change_minor == 0)
        return now;
    if (commission_find(w, &now.commission_minor))
        return (struct tl_agency_part){now.commission_minor, 0};
    now.commission_minor = within(now.commission_minor, w->row.open_minor);
    /* Connected books surely lack it, so a smaller row means that the debtor has paid too much. */
    if (w->r->live == NULL || is_booked(w))
        now.held_minor = within(now.held_minor, w->row.open_minor - now.commission_minor);
    /* Another payment of a collection's day is not with the agency. */
    shown = within(taken_for_shown(w, tl_agency_part_sum(now)),
                   noted(w->r, &w->c->id, TL_DATE_NONE) - now.held_minor);
    if (shown > 0 && tl_agency_part_sum(now) + shown <= w->row.open_minor)
        now.held_minor += shown;
    /* A rise takes back the decrease that was taken for that money, and not the money. */
    shown = within(shown_before(w), noted(w->r, &w->c->id, TL_DATE_NONE)) - now.held_minor;
    if (shown > 0 && plan_less(w, tl_agency_part_sum(now)).change_minor >= shown)
        now.held_minor += shown;
    return now;
}

/* The lists lack a payment to the member itself, and its lag has ended. */
static bool lacks_own_payment(const struct agency_weights *w, int64_t minor)
{
    const struct tl_listing_plan plan = plan_less(w, minor);
    struct tl_listing listing;
    int64_t own = 0;

    tl_listing_read(&listing, w->c);
    for (uint32_t i = 0; i < listing.movements && plan.after.ahead_on != TL_DATE_NONE; i++) {
        const struct tl_movement *m = &listing.movement[i];

        if (m->on < plan.after.ahead_on || m->on > w->row.complete_on || m->loss != 0)
            continue;
        own -= m->amount_minor;
        if (i == 0 || m[-1].on != m->on)
            own -= noted(w->r, &w->c->id, -m->on);
    }
    return own > 0 && plan.change_minor == 0 &&
           -plan.after.ahead_minor + minor >= own + tl_list_unremitted_minor(w->r, w->c);
}

void tl_list_agency_part_find(const struct tl_reconcile *r, struct tl_list_debt *debt,
                              const struct tl_case *c, struct tl_body_listed row)
{
    const struct agency_weights w = {r, c, row};
    struct tl_difference *d = &debt->difference;
    struct tl_agency_part last;

    if (c->placements == 0 || c->payments == 0)
        return;
    last = tl_list_agency_part(r->records, &debt->id);
    if (row.open_minor > 0)
        d->agency = part_of(&w, last);
    /* The lag can end for that payment only if the row has all of the agency's money. */
    if (tl_list_unremitted_minor(r, c) > 0 && d->agency.commission_minor == 0 && !is_booked(&w) &&
        tl_list_unremitted_minor(r, c) < row.open_minor &&
        lacks_own_payment(&w, d->agency.held_minor))
        d->agency.held_minor = tl_list_unremitted_minor(r, c);
    d->agency_is_new = d->agency.commission_minor != last.commission_minor ||
                       d->agency.held_minor != last.held_minor;
    d->shows_unsent = row.open_minor > 0 && r->live == NULL &&
                      d->agency.held_minor <= last.held_minor &&
                      taken_for_shown(&w, tl_agency_part_sum(d->agency)) > 0;
    d->rests_on_unsent = row.open_minor > 0 && rests_on_unsent(&w, tl_agency_part_sum(d->agency));
}

/* ---- the question ---- */

static void question_follow(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    char subject[32];

    TL_FORMAT(subject, TL_QUESTION_AGENCY "%" PRId64,
              tl_db_number(r->book->db, TL_LAST_MONEY, TL_VALUES(TL_ID_TEXT(&debt->id)), 0));
    tl_own_hold_keep(r->records,
                     &(struct tl_stored_hold){
                         TL_CAUSE_POSITION_QUESTION, &debt->id, subject,
                         "the books lowered the debt by just what an agency has collected and not "
                         "yet remitted; if that was another payment or a credit, record it",
                         0});
}

enum tl_status tl_list_agencies_ask(const struct tl_reconcile *r, struct tl_why *why)
{
    const struct tl_debt_holds holds = tl_debt_holds_of(r->records, TL_CAUSE_POSITION_QUESTION);

    for (size_t i = 0; i < holds.count; i++) {
        const struct tl_debt_hold *hold = &holds.item[i];
        const struct tl_list_debt *debt = tl_list_debt_find(r, &hold->debt);

        if (hold->subject[0] != '\0' && debt != NULL && !debt->unreadable &&
            debt->difference.kind != TL_CHANGE_OUTSIDE && !debt->difference.rests_on_unsent)
            tl_stored_hold_end(r->records, TL_CAUSE_POSITION_QUESTION, &hold->debt, hold->subject);
    }
    tl_mem_free(holds.item);
    for (size_t i = 0; i < r->debts; i++)
        if (r->debt[i].difference.rests_on_unsent)
            question_follow(r, &r->debt[i]);
    return tl_db_status(r->records->db, why);
}

void tl_list_agencies_keep(const struct tl_reconcile *r)
{
    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        const struct tl_agency_part *now = &debt->difference.agency;

        if (debt->difference.agency_is_new && !tl_list_debt_is_blocked(debt))
            tl_db_put(r->records->db,
                      "INSERT INTO list_agency VALUES (?, ?, ?) ON CONFLICT (case_id) DO UPDATE SET"
                      " commission_minor = excluded.commission_minor, held_minor ="
                      " excluded.held_minor",
                      TL_VALUES(TL_ID_TEXT(&debt->id), now->commission_minor, now->held_minor));
    }
}

void tl_list_agencies_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    size_t count = 0;

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];
        const int64_t minor = debt->difference.agency.commission_minor;
        const int64_t held = debt->difference.agency.held_minor;

        if (debt->difference.shows_unsent && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "the list's decrease of '%s' is taken for what an agency has collected and not "
                    "yet remitted; if it is another payment or a credit, record that",
                    debt->number);
        if (held > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "%s of '%s' counts as paid to an agency, and not yet booked; if it is booked, "
                    "confirm the agency's remittance",
                    TL_MONEY(held, debt->currency, TL_MONEY_FULL), debt->number);
        if (minor > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "the list still has %s on '%s' that an agency collected and kept; it is not "
                    "asked for again, so book the commission in the accounting system",
                    TL_MONEY(minor, debt->currency, TL_MONEY_FULL), debt->number);
    }
    if (count > NAMED_MAX)
        tl_warn(listener, NULL, "more such notes about agencies' money: %zu", count - NAMED_MAX);
}
