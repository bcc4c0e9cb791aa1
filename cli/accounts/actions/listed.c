/* Keeps a payment or credit note from counting twice, where a list has shown it first (ADR 44). */
#include "booked.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "workspace/same_payment.h"

#include "tl/listing.h"

/* What the lists from a day on took off a debt without explanation. */
struct fall {
    int64_t minor;
    int32_t on; /* of the last such list */
};

/* The books may have a bounce that no route has reported yet. */
static bool may_be_bounce(const struct tl_act_debt *debt, const struct tl_list_row *row)
{
    struct tl_list movements = debt->c.movements;
    struct tl_movement paid;

    while (tl_list_next(&movements, &tl_movement_record, &paid))
        if (paid.amount_minor == -row->unexplained_minor && paid.loss == 0 && paid.on < row->on)
            return true;
    return false;
}

static struct fall fall_of(const struct tl_act_debt *debt, int32_t from)
{
    const struct fall none = {0, TL_DATE_NONE};
    struct fall fall = none;
    struct tl_list rows = debt->c.list_rows;
    struct tl_list_row row;
    int64_t in_all = debt->c.unexplained_minor;
    int64_t bounced = 0;

    while (tl_list_next(&rows, &tl_list_row_record, &row)) {
        if (row.on >= from && row.unexplained_minor < 0)
            fall = (struct fall){fall.minor - row.unexplained_minor, row.on};
        /* This rise took back a movement of ours, not a decrease. */
        if (row.unexplained_minor > 0 && row.complete_on != TL_DATE_NONE)
            in_all -= row.unexplained_minor;
        else if (row.unexplained_minor > 0 && may_be_bounce(debt, &row))
            bounced += row.unexplained_minor;
        /* What follows a bounce is its replacement, and corrects nothing. */
        if (row.unexplained_minor < 0) {
            in_all -= bounced;
            bounced = 0;
        }
    }
    return in_all < 0 ? fall : none;
}

static bool has_row_of(const struct tl_act_debt *debt, int64_t minor, int32_t from)
{
    struct tl_list rows = debt->c.list_rows;
    struct tl_list_row row;

    while (tl_list_next(&rows, &tl_list_row_record, &row))
        if (row.on >= from && row.unexplained_minor == -minor)
            return true;
    return false;
}

/* A list numbers its credit rows KIND-NUMBER-DIGEST (lists/open_list.h). */
bool tl_act_is_numbered(const struct tl_act_debt *debt, const char *ref)
{
    const char *first = strchr(debt->number, '-');
    const char *last = strrchr(debt->number, '-');

    if (ref == NULL)
        return false;
    return strcmp(debt->number, ref) == 0 ||
           (debt->c.principal_charged_minor == 0 && first != last &&
            tl_bytes_eq(tl_bytes(first + 1, (size_t)(last - first - 1)), tl_bytes_str(ref)));
}

/* That may be after the last day that was closed. */
int32_t tl_act_billed_on(const struct tl_action_session *a, const struct tl_case *c)
{
    int32_t listed_on = c->came_on;

    TL_FEW_ROWS (row, a->book->db, "SELECT date FROM leaf WHERE leaf = ? AND ref LIKE 'list/%'",
                 TL_VALUES((int64_t)c->opened_leaf))
        if (tl_date_parse(tl_row_bytes(row, "date"), &listed_on))
            break;
    return listed_on;
}

/* The list that dropped it brought the customer an invoice of the same date, which has all of its
 * amount but `paid`. */
static bool is_carried_over(const struct tl_action_session *a, const struct tl_act_debt *old,
                            int64_t paid)
{
    const struct fall fall = fall_of(old, TL_DATE_MIN);

    for (size_t i = 0; i < a->debts && fall.minor > paid && tl_case_net(&old->c) == 0; i++) {
        const struct tl_case *c = &a->debt[i].c;

        if (c->opened_on == old->c.opened_on && c->principal_charged_minor == fall.minor - paid &&
            c->currency == old->c.currency && c->owner == old->c.owner &&
            tl_act_billed_on(a, c) == fall.on && tl_act_billed_on(a, &old->c) < fall.on)
            return true;
    }
    return false;
}

static bool is_renumbered(const struct tl_action_session *a, const struct tl_act_debt *old)
{
    return is_carried_over(a, old, 0);
}

/* How well a debt's decrease fits the step. */
enum fit { FIT_NONE, FIT_PART, FIT_AMOUNT, FIT_REF };

static enum fit fit_of(const struct tl_action_session *a, const struct tl_act_debt *debt,
                       const struct tl_act_step *step, int32_t from)
{
    const int64_t fall = fall_of(debt, from).minor;
    const bool is_credit = debt->c.principal_charged_minor == 0;

    if (is_credit && fall_of(debt, TL_DATE_MIN).minor > 0 &&
        tl_act_is_numbered(debt, a->target->ref))
        return FIT_REF;
    if (fall == 0)
        return FIT_NONE;
    if (fall == step->amount_minor || has_row_of(debt, step->amount_minor, from) ||
        is_carried_over(a, debt, step->amount_minor))
        return FIT_AMOUNT;
    if (is_credit && (step->type != TL_ENTRY_PAYMENT || strncmp(debt->number, "payment-", 8) != 0))
        return FIT_NONE;
    return FIT_PART;
}

/* The debt whose decrease fits best, and among those is the latest. */
struct suspect {
    enum fit fit;
    size_t debt;
    struct fall fall;
};

static struct suspect suspect_of(const struct tl_action_session *a, const struct tl_act_step *step,
                                 int32_t from)
{
    struct suspect best = {.fall = {0, TL_DATE_NONE}};

    for (size_t i = 0; i < a->debts; i++) {
        const enum fit fit = fit_of(a, &a->debt[i], step, from);
        const struct fall fall = fall_of(&a->debt[i], fit == FIT_REF ? TL_DATE_MIN : from);

        if (a->whole && is_renumbered(a, &a->debt[i]))
            continue;
        if (fit > best.fit || (fit == best.fit && fit != FIT_NONE && fall.on > best.fall.on))
            best = (struct suspect){fit, i, fall};
    }
    return best;
}

/* The entry may have gone to another row before.  Or one check paid two equal amounts: only the
 * user can tell. */
static void check_not_moved(struct tl_action_session *others, const struct tl_act_step *step)
{
    const char *ref = others->target->ref;
    struct tl_act_entries entries;

    if (ref == NULL)
        return;
    entries = tl_act_entries(others, step->type);
    for (size_t i = 0; i < entries.count; i++) {
        const struct tl_act_entry *one = &entries.item[i];

        if (!one->reversed && one->amount_minor == step->amount_minor &&
            strcmp(one->name, ref) == 0)
            tl_act_fail(others, TL_ERR_CONFLICT, "ref",
                        "reference '%s' is already recorded with this amount, on '%s'; for a "
                        "second %s, name the row that the list lowered",
                        ref, others->debt[one->debt].number, step->what);
    }
    tl_mem_free(entries.item);
}

/* The decrease is what a reversed payment of this amount has left behind.  Taking it would repeat
 * the mistake, and leaving it would count the money twice until the next list. */
static void check_not_misplaced(struct tl_action_session *others, size_t debt, const char *named,
                                const struct tl_act_step *step, enum tl_pay_listed listed)
{
    const struct tl_act_entries entries = tl_act_entries(others, step->type);

    for (size_t i = 0; i < entries.count; i++) {
        const struct tl_act_entry *one = &entries.item[i];

        if (one->debt == debt && one->reversed && one->amount_minor == step->amount_minor &&
            fall_of(&others->debt[debt], one->on).minor >= one->amount_minor)
            tl_act_fail(others, TL_ERR_CONFLICT, listed == TL_PAY_LISTED_YES ? NULL : "listed",
                        "nothing was recorded, because your books still have the reversed %s '%s' "
                        "on '%s'; if this is that one, move it to '%s' in your books, load a new "
                        "list, and then record it",
                        step->what, one->name, others->debt[debt].number, named);
    }
    tl_mem_free(entries.item);
}

/* A check that is typed again, whatever its new reference, is what the list has shown. */
static void check_not_retyped(struct tl_action_session *a, const struct tl_act_step *step)
{
    struct tl_action_session others = {
        .ws = a->ws, .book = a->book, .target = a->target, .why = a->why, .self = a->self};
    const char *ref = a->target->automatic_ref ? NULL : a->target->ref;
    const uint64_t check = ref != NULL ? tl_check_number_of(ref, TL_PAY_CHECK) : 0;
    struct tl_act_entries entries;

    if (step->type != TL_ENTRY_PAYMENT || check == 0 || a->customer == NULL)
        return;
    others.owners = tl_party_set_of(a->debt[0].c.owner);
    tl_act_load(&others, "n.customer = ?", a->customer);
    entries = tl_act_entries(&others, TL_ENTRY_PAYMENT);
    for (size_t i = 0; i < entries.count; i++) {
        const struct tl_act_entry *one = &entries.item[i];

        if (one->reversed && one->amount_minor == step->amount_minor &&
            tl_check_number_of(one->name, TL_PAY_CHECK) == check &&
            fall_of(&others.debt[one->debt], one->on).minor >= one->amount_minor)
            tl_act_fail(&others, TL_ERR_CONFLICT, NULL,
                        "nothing was recorded, because your list still shows this check, as the "
                        "reversed '%s' on '%s'; once your books and a list have it on the right "
                        "invoice, record it as one that the list shows",
                        one->name, others.debt[one->debt].number);
    }
    tl_mem_free(entries.item);
    a->status = tl_act_free(&others);
}

/* The accounting system may have put the money on another row of the invoice's customer.  That row
 * then takes the invoice's place. */
static bool look_elsewhere(struct tl_action_session *a, const struct tl_act_step *step,
                           enum tl_pay_listed listed)
{
    struct tl_action_session others = {
        .ws = a->ws, .book = a->book, .target = a->target, .why = a->why, .self = a->self};
    struct suspect suspect;
    size_t kept = 0;
    bool found;

    tl_act_load(&others, "n.customer = ?", a->customer);
    tl_act_load_related(&others, a->customer, &a->debt[0].c.id);
    for (size_t i = 0; i < others.debts; i++) {
        const struct tl_act_debt one = others.debt[i];

        if (one.c.currency != a->currency || one.c.owner != a->debt[0].c.owner ||
            (listed != TL_PAY_LISTED_YES && is_renumbered(&others, &one)))
            continue;
        others.debt[i] = others.debt[kept];
        others.debt[kept++] = one;
    }
    suspect = suspect_of(
        &(struct tl_action_session){
            .book = a->book, .target = a->target, .debt = others.debt, .debts = kept},
        step, a->on - TL_FAR_DAYS);
    found = suspect.fit >= FIT_AMOUNT;
    if (listed == TL_PAY_LISTED_YES && (found || fall_of(&a->debt[0], TL_DATE_MIN).minor == 0))
        check_not_moved(&others, step);
    if (found && strcmp(others.debt[suspect.debt].number, a->debt[0].number) != 0)
        check_not_misplaced(&others, suspect.debt, a->debt[0].number, step, listed);
    found = found && others.status == TL_OK;
    if (found) {
        const struct tl_act_debt named = a->debt[0];

        if (listed == TL_PAY_LISTED_YES &&
            strcmp(others.debt[suspect.debt].number, named.number) != 0)
            tl_warn(tl_workspace_listener(a->ws), NULL,
                    "your books have this %s on '%s', so it goes there, and not to '%s'",
                    step->what, others.debt[suspect.debt].number, named.number);
        a->debt[0] = others.debt[suspect.debt];
        others.debt[suspect.debt] = named;
        tl_act_name(a, "listed", step->amount_minor);
    }
    a->status = tl_act_free(&others);
    return found;
}

static void ask(struct tl_action_session *a, const struct tl_act_step *step,
                const struct suspect *suspect)
{
    const struct tl_act_debt *debt = &a->debt[suspect->debt];
    char money[TL_MONEY_TEXT];

    (void)tl_act_money(money, a, suspect->fall.minor);
    if (debt->c.principal_charged_minor == 0)
        tl_act_fail(a, TL_ERR_CONFLICT, "listed",
                    "the list of %s has '%s', a credit of %s for this customer; was that this %s?",
                    TL_DATE(suspect->fall.on), debt->number, money, step->what);
    else
        tl_act_fail(a, TL_ERR_CONFLICT, "listed",
                    "the list of %s lowered '%s' by %s without explanation; was that this %s?",
                    TL_DATE(suspect->fall.on), debt->number, money, step->what);
}

/* Gives what the lists from the operation's day on cannot have shown. */
static int64_t divide(struct tl_action_session *a, const struct tl_act_step *step)
{
    int64_t left = step->amount_minor;

    for (size_t i = 0; i < a->debts; i++)
        a->debt[i].share = 0;
    for (int fit = FIT_REF; fit > FIT_NONE; fit--)
        for (size_t i = 0; i < a->debts && left > 0; i++) {
            const int64_t fall = fall_of(&a->debt[i], a->on).minor;

            if ((int)fit_of(a, &a->debt[i], step, a->on) != fit)
                continue;
            a->debt[i].share = fall < left ? fall : left;
            left -= a->debt[i].share;
        }
    return left;
}

/* The contract may have taken most of a decrease for another payment, such as an agency's, which
 * the books lack.  This one then fits the list exactly. */
static bool displaces(const struct tl_act_debt *debt, struct tl_movement paid)
{
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];
    struct tl_listing listing;
    bool fits = false;

    tl_listing_read(&listing, &debt->c);
    tl_listing_add_movement(&listing, paid);
    (void)tl_listing_solve(&listing, unexplained);
    for (uint32_t i = 0; i < listing.rows; i++)
        fits = fits || (unexplained[i] == 0 && listing.row[i].unexplained_minor != 0);
    return fits;
}

/* A list shows only what is dated up to its own day. */
static void divide_listed(struct tl_action_session *a, const struct tl_act_step *step,
                          const struct suspect *suspect)
{
    const int32_t given = a->on;
    char money[TL_MONEY_TEXT];
    int64_t left;

    if (suspect->fit != FIT_NONE && suspect->fall.on < a->on)
        a->on = suspect->fall.on;
    left = divide(a, step);
    /* A list cannot show more than that the invoice is gone. */
    if (!a->whole && left < step->amount_minor && tl_case_net(&a->debt[0].c) <= 0 &&
        a->debt[0].c.principal_charged_minor > 0)
        a->debt[0].share = step->amount_minor;
    else if (!a->whole && left > 0 &&
             displaces(&a->debt[0],
                       (struct tl_movement){.on = a->on, .amount_minor = -step->amount_minor}))
        a->debt[0].share = step->amount_minor;
    else if (left > 0)
        tl_act_fail(a, TL_ERR_CONFLICT, NULL,
                    "lists from its day on left only %s unexplained on '%s', so they did "
                    "not show this %s",
                    tl_act_money(money, a, step->amount_minor - left), tl_act_target_name(a),
                    step->what);
    if (a->status == TL_OK && a->target->on.given && a->on != given)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "the %s is dated %s, the day of the list that showed it", step->what,
                TL_DATE(a->on));
}

/* ---- a payment that needs no question ---- */

/* Another payment of the amount would be welcome. */
static bool is_asked_for(const struct tl_action_session *a, int64_t amount)
{
    for (size_t i = 0; i < a->debts; i++) {
        const struct tl_act_debt *debt = &a->debt[i];
        const int64_t open = tl_act_owes(debt) ? tl_case_net(&debt->c) : 0;

        if (open == amount || (open > amount && fall_of(debt, a->on - TL_FAR_DAYS).minor > 0))
            return true;
    }
    return false;
}

/* A credit row counts only if the list calls it a payment. */
static size_t decreases_of(struct tl_action_session *a, struct tl_known_payment *known)
{
    size_t count = 0;

    for (size_t i = 0; i < a->debts; i++) {
        struct tl_act_debt *debt = &a->debt[i];
        struct tl_list rows = debt->c.list_rows;
        struct tl_list_row row;

        if (fall_of(debt, TL_DATE_MIN).minor == 0 || is_renumbered(a, debt) ||
            (debt->c.principal_charged_minor == 0 && strncmp(debt->number, "payment-", 8) != 0))
            continue;
        while (tl_list_next(&rows, &tl_list_row_record, &row) && count < TL_KNOWN_MAX)
            if (row.unexplained_minor < 0 && tl_list_may_show(row.on, a->on, true))
                known[count++] = (struct tl_known_payment){.kind = TL_KNOWN_DECREASE,
                                                           .minor = -row.unexplained_minor,
                                                           .on = row.on,
                                                           .order = (int64_t)i,
                                                           .host = debt};
    }
    return count;
}

/* True: lists have certainly shown it, and the date and the shares are those that explain that. */
static bool is_shown(struct tl_action_session *a, const struct tl_act_step *step)
{
    const struct tl_payment_report report = {.route = TL_ROUTE_STAFF,
                                             .minor = step->amount_minor,
                                             .on = a->on,
                                             .has_id = true,
                                             .owed = is_asked_for(a, step->amount_minor)};
    struct tl_known_payment *known = tl_mem_new(TL_KNOWN_MAX, sizeof *known);
    const size_t count = decreases_of(a, known);
    struct tl_payment_verdict verdict;

    tl_same_payment(&verdict, &report, known, count);
    for (size_t i = 0; i < count && verdict.kind == TL_PAYMENT_SAME; i++)
        if (tl_payment_fit_has(&verdict.fit[0], i)) {
            ((struct tl_act_debt *)known[i].host)->share += known[i].minor;
            a->on = known[i].on < a->on ? known[i].on : a->on;
        }
    tl_mem_free(known);
    if (verdict.kind != TL_PAYMENT_SAME)
        return false;
    tl_warn(tl_workspace_listener(a->ws), NULL,
            "a list has shown this payment, so the balance stays; it is dated %s", TL_DATE(a->on));
    return true;
}

/* A list shows a payment whole or not at all, but a closed invoice hides any excess. */
static bool may_hold(const struct tl_action_session *a, const struct tl_act_step *step)
{
    const int64_t amount = step->amount_minor;
    int64_t fallen = 0;
    int64_t open = 0;
    bool pays_off = false;

    for (size_t i = 0; i < a->debts; i++) {
        const struct tl_act_debt *debt = &a->debt[i];
        const int64_t owed = tl_act_owes(debt) ? tl_case_net(&debt->c) : 0;

        open += owed;
        pays_off = pays_off || owed == amount;
        fallen += fall_of(debt, a->on - TL_LAG_DAYS).minor;
    }
    return open < amount || (5 * fallen > 4 * amount && !pays_off);
}

/* The books have no invoice for a debt that is written off, so they list its payment as credit.
 * Recorded on that row, it would be offered back. */
static bool is_recovery(const struct tl_action_session *a, const struct tl_act_step *step)
{
    return step->type == TL_ENTRY_PAYMENT && !a->whole && tl_case_net(&a->debt[0].c) == 0 &&
           a->debt[0].c.written_off_minor >= step->amount_minor;
}

bool tl_act_is_listed(struct tl_action_session *a, const struct tl_act_step *step,
                      enum tl_pay_listed listed)
{
    const bool recent = a->whole && listed != TL_PAY_LISTED_YES;
    struct suspect suspect;

    if (a->status == TL_OK && listed == TL_PAY_LISTED_NO)
        check_not_retyped(a, step);
    if (a->status != TL_OK || listed == TL_PAY_LISTED_NO)
        return false;
    if (step->type == TL_ENTRY_PAYMENT && listed == TL_PAY_LISTED_UNKNOWN && is_shown(a, step))
        return true;
    suspect = suspect_of(a, step, recent ? a->on - TL_FAR_DAYS : TL_DATE_MIN);
    if (listed == TL_PAY_LISTED_YES && suspect.fall.minor < step->amount_minor &&
        is_recovery(a, step))
        return false;
    if (!a->whole && a->customer != NULL && suspect.fall.minor < step->amount_minor &&
        look_elsewhere(a, step, listed))
        suspect = suspect_of(a, step, TL_DATE_MIN);
    if (listed == TL_PAY_LISTED_YES)
        divide_listed(a, step, &suspect);
    else if (suspect.fit > FIT_PART ||
             (suspect.fit == FIT_PART && (step->type != TL_ENTRY_PAYMENT || may_hold(a, step))))
        ask(a, step, &suspect);
    return listed == TL_PAY_LISTED_YES;
}

/* The day of the last list whose decrease the contract would take the share to explain; or none. */
static int32_t explained_on(const struct tl_act_debt *debt, int32_t on)
{
    int64_t unexplained[TL_LIST_ROWS_MAX + 1u];
    struct tl_listing listing;

    tl_listing_read(&listing, &debt->c);
    tl_listing_add_movement(&listing, (struct tl_movement){.on = on, .amount_minor = -debt->share});
    return tl_listing_solve(&listing, unexplained) > 0 ? listing.row[listing.rows - 1u].on
                                                       : TL_DATE_NONE;
}

void tl_act_check_unlisted(struct tl_action_session *a, const struct tl_act_step *step,
                           enum tl_pay_listed listed)
{
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++) {
        const struct tl_act_debt *debt = &a->debt[i];
        const int32_t on = debt->share > 0 ? explained_on(debt, a->on) : TL_DATE_NONE;
        const struct fall fall = fall_of(debt, a->on);

        if (on == TL_DATE_NONE)
            continue;
        /* Nobody has said that it is new, and a later date would count it twice if it is not. */
        if (on < tl_today() && listed == TL_PAY_LISTED_UNKNOWN && fall.minor > 0)
            ask(a, step, &(struct suspect){FIT_PART, i, fall});
        else if (on < tl_today())
            tl_act_fail(a, TL_ERR_CONFLICT, "on",
                        "a %s dated up to %s counts as shown by that day's list, and would not "
                        "lower '%s' by its amount; give it a later date",
                        step->what, TL_DATE(on), debt->number);
        else
            tl_warn(tl_workspace_listener(a->ws), NULL,
                    "the %s counts as shown by the list of %s, so '%s' does not fall by its "
                    "amount until a later list shows that",
                    step->what, TL_DATE(on), debt->number);
    }
}
