/* Decides when a card charge is announced, and on which days it may then be made. */
#include "charge_notices.h"

#include "private.h"

#include "autopay/forecast.h"
#include "autopay/installments.h"
#include "autopay/started_payments.h"
#include "base/mem.h"
#include "reporting/policies.h"
#include "tables/stored_numbers.h"

#include "tl/basics.h"
#include "tl/law.h"

/* Business days of the notice's term that are kept for mailing it and for a late charge. */
#define SPARE_DAYS 3u
/* The ledger waits 30 days for a started payment, which may be recorded a week before it is due. */
#define WAIT_DAYS  21
#define FIGURE_MAX 60
/* About so long before its charge, a notice is due. */
#define NOTICE_DAYS 9

struct notice_judgment {
    struct tl_debit_session *d;
    const struct tl_case *c;
    const struct tl_policy *policy;
    const struct tl_authorization *given;
    struct tl_plan_debts debts; /* of its plan, if one charge pays several */
    uint8_t debtor;
    uint32_t least; /* business days between a notice and its charge */
    uint32_t most;
};

static int32_t business_after(const struct notice_judgment *j, int32_t day, uint32_t days)
{
    const struct tl_business_days week = tl_law_business(j->policy, false);
    int32_t after;

    return tl_business_days_after(&after, &week, day, days) == TL_OK ? after : day;
}

/* A policy without the rule's row still gets the federal figure. */
static uint32_t figure(const struct notice_judgment *j, uint32_t at, uint32_t federal)
{
    const int64_t number = tl_law_number(j->policy, j->c, TL_LAW_RF_17, at, j->d->today);

    return number > 0 && number < FIGURE_MAX ? (uint32_t)number : federal;
}

/* The notice may be on any debt of the charge, because a hold changes which one stands for all. */
static int32_t sent_on(const struct notice_judgment *j, const struct tl_hash *step)
{
    struct tl_given given = {.db = j->d->db};
    struct tl_due key = {.case_id = j->c->id, .step = *step};
    int32_t sent = j->debts.count == 0 ? tl_given_sent_on(&given, &key) : TL_DATE_NONE;

    for (size_t i = 0; i < j->debts.count; i++) {
        int32_t on;

        key.case_id = j->debts.id[i];
        on = tl_given_sent_on(&given, &key);
        if (on != TL_DATE_NONE && (sent == TL_DATE_NONE || on > sent) &&
            tl_authorization_covers(j->d->book, j->given, &key.case_id))
            sent = on;
    }
    return sent;
}

/* Without the ledger's wait, a later notice would collect arrears, such as those of a pause. */
static enum tl_charge_state unsent_state(const struct notice_judgment *j,
                                         const struct tl_noticed_charge *charge)
{
    const int32_t today = j->d->today;
    const uint32_t ahead = j->most > j->least + SPARE_DAYS ? j->most - SPARE_DAYS : j->most;

    if (charge->due_on > business_after(j, today, ahead))
        return TL_CHARGE_EARLY;
    if (charge->from_on > charge->due_on + WAIT_DAYS ||
        (today > charge->due_on + TL_CHARGE_LATE_DAYS && !tl_late_is_awaited(j->c, charge->due_on)))
        return TL_CHARGE_LAPSED;
    return TL_CHARGE_UNANNOUNCED;
}

static struct tl_noticed_charge judge(const struct notice_judgment *j, int32_t due_on,
                                      int64_t minor)
{
    struct tl_noticed_charge charge = {.due_on = due_on, .minor = minor, .until_on = TL_DATE_NONE};
    struct tl_hasher hasher;
    int32_t sent;

    tl_hasher_domain(&hasher, "charge notice");
    tl_hasher_u64(&hasher, (uint64_t)due_on);
    tl_hasher_u64(&hasher, (uint64_t)minor);
    tl_hasher_u64(&hasher, j->debtor);
    tl_hasher_done(&hasher, &charge.step);
    sent = sent_on(j, &charge.step);
    charge.from_on =
        tl_later(due_on, business_after(j, sent != TL_DATE_NONE ? sent : j->d->today, j->least));
    if (sent == TL_DATE_NONE) {
        charge.state = unsent_state(j, &charge);
        return charge;
    }
    charge.until_on =
        tl_earlier(tl_earlier(charge.from_on, due_on + WAIT_DAYS) + TL_CHARGE_LATE_DAYS,
                   business_after(j, sent, j->most));
    charge.state = tl_later(j->d->today, charge.from_on) > charge.until_on ? TL_CHARGE_LAPSED
                                                                           : TL_CHARGE_ANNOUNCED;
    return charge;
}

static void add_installments(struct tl_noticed_charges *all, struct notice_judgment *j,
                             int32_t after_on, int64_t most_minor)
{
    const struct tl_shared_agreement shared = all->other_debts > 0
                                                  ? tl_shared_agreement_of(j->d->book, j->c)
                                                  : (struct tl_shared_agreement){.share = NULL};
    const struct tl_installments parts = tl_installments_shared(j->d->book, j->c, &shared);
    const struct tl_installments own = tl_installments_of(j->d->book, j->c);

    if (all->other_debts > 0)
        j->debts = tl_autopay_debts_of(j->d->book, &j->c->id);
    j->least = figure(j, 1, 3);
    j->most = figure(j, 2, 10);
    for (size_t i = 0; i < parts.count; i++) {
        const struct tl_installment *part = &parts.item[i];

        if (part->due_on <= after_on || part->missing_minor <= 0 || part->amount_minor <= 0)
            continue;
        TL_APPEND(all->item, all->count, all->cap,
                  judge(j, part->due_on,
                        part->amount_minor < most_minor ? part->amount_minor : most_minor));
        all->item[all->count - 1u].own_minor = tl_lesser(own.item[i].amount_minor, most_minor);
        if (all->item[all->count - 1u].state == TL_CHARGE_EARLY)
            break;
    }
    tl_mem_free(parts.item);
    tl_mem_free(own.item);
    tl_mem_free(shared.share);
    tl_mem_free(j->debts.id);
}

static void read_case(struct tl_noticed_charges *all, struct tl_debit_session *d,
                      const struct tl_case *c)
{
    const struct tl_authorization given = tl_authorization_of(d->book, &c->id);
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct notice_judgment j = {
        .d = d, .c = c, .given = &given, .debtor = tl_cardholder_of(d->db, &c->id)};
    int64_t most_minor;

    tl_facets_read(facets, c->facets);
    most_minor = given.by_card ? tl_authorization_most(&given, &facets->f) : 0;
    all->debtor = j.debtor;
    all->authority = given.leaf;
    all->other_debts = given.other_debts;
    all->untold = given.other_debts > 0 && memcmp(given.first.b, c->id.b, TL_ID_BYTES) != 0;
    all->held = c->holds != 0 || c->disputes.count > 0;
    tl_mem_free(facets);
    if (most_minor == 0)
        return;
    if (!tl_book_policy_known(d->book, &c->policy))
        d->status = tl_book_policies_read(d->book, d->why);
    j.policy = d->status == TL_OK ? tl_book_policy(d->book, &c->policy) : NULL;
    if (j.policy != NULL)
        add_installments(all, &j, given.on + (int32_t)figure(&j, 0, 5), most_minor);
    else if (d->status == TL_OK)
        d->status = tl_why_set(d->why, TL_ERR_NOT_FOUND, "a debt's policy is not known yet");
}

struct tl_noticed_charges tl_noticed_charges_of(struct tl_debit_session *d,
                                                const struct tl_id *case_id)
{
    struct tl_noticed_charges all = {.count = 0};
    struct tl_debit_case debt;

    if (!tl_debiting_ok(d))
        return all;
    if (tl_debit_case_load(&debt, d, case_id) && debt.c.holder == d->self &&
        (debt.c.deal == TL_DEAL_PLAN || debt.c.deal == TL_DEAL_SETTLEMENT) &&
        tl_law_binds(TL_LAW_RF_17, &debt.c, d->roles))
        read_case(&all, d, &debt.c);
    tl_debit_case_free(&debt);
    (void)tl_debiting_ok(d);
    return all;
}

const struct tl_noticed_charge *tl_noticed_charge_on(const struct tl_noticed_charges *all,
                                                     int32_t due_on)
{
    for (size_t i = 0; i < all->count; i++)
        if (all->item[i].due_on == due_on)
            return &all->item[i];
    return NULL;
}

/* ---- the debts with a saved card ---- */

typedef void charges_visitor(void *host, const struct tl_id *case_id,
                             const struct tl_noticed_charges *charges);

static void each_debt(struct tl_debit_session *d, const struct tl_id *only, charges_visitor *visit,
                      void *host)
{
    struct tl_json *ids = tl_json_array();
    const struct tl_cell cell = only != NULL ? tl_cell_text(TL_ID_TEXT(only)) : tl_cell_text(NULL);

    if (tl_debiting_ok(d))
        TL_EACH_ROW (
            row, d->db,
            only != NULL
                ? "SELECT DISTINCT case_id FROM card_mandate WHERE state = " SQL_MANDATE_ACTIVE
                  " AND case_id = ?"
                : "SELECT DISTINCT case_id FROM card_mandate WHERE state = " SQL_MANDATE_ACTIVE,
            &cell, only != NULL)
            tl_json_add(ids, tl_json_text(row->cell[0].bytes));
    TL_EACH_ITEM (item, ids) {
        struct tl_noticed_charges charges;
        struct tl_id id;

        if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_chars(item)))
            continue;
        charges = tl_noticed_charges_of(d, &id);
        if (!charges.held)
            visit(host, &id, &charges);
        tl_mem_free(charges.item);
    }
    tl_json_free(ids);
}

static void add_notices(void *host, const struct tl_id *case_id,
                        const struct tl_noticed_charges *charges)
{
    struct tl_outgoing *o = host;

    for (size_t i = 0; i < charges->count && !charges->untold; i++) {
        const struct tl_noticed_charge *charge = &charges->item[i];
        struct tl_due *due = charge->state == TL_CHARGE_UNANNOUNCED
                                 ? tl_due_add_debtor(&o->due, o->book, case_id, charges->debtor)
                                 : NULL;

        if (due == NULL)
            continue;
        due->leaf = (uint64_t)charges->authority;
        due->kind = TL_DUE_NOTICE;
        due->writing = TL_WRITING_CHARGE;
        due->step = charge->step;
        due->step_on = charge->due_on - NOTICE_DAYS;
        due->asked_minor = charge->minor;
        due->other_debts = charges->other_debts;
        due->due_on = charge->due_on;
        due->debit_on = charge->from_on;
        due->late = false;
    }
}

enum tl_status tl_outgoing_charge_notices(struct tl_outgoing *o, const struct tl_id *only,
                                          struct tl_why *why)
{
    struct tl_debit_session d;

    tl_debiting_join(&d, o->ws, o->book, why);
    d.today = tl_later(d.today, o->book->closed_on + 1);
    each_debt(&d, only, add_notices, o);
    (void)tl_debiting_ok(&d);
    return d.status;
}

static void add_late(void *host, const struct tl_id *case_id,
                     const struct tl_noticed_charges *charges)
{
    for (size_t i = 0; i < charges->count; i++) {
        const struct tl_noticed_charge *charge = &charges->item[i];

        if (charge->state != TL_CHARGE_LAPSED && charge->from_on > charge->due_on)
            tl_late_payments_add(
                host, (struct tl_late_payment){*case_id, charge->due_on, charge->own_minor});
    }
}

void tl_late_charges_tell(struct tl_workspace *ws, const struct tl_id *only)
{
    struct tl_late_payments late = {.count = 0};
    struct tl_why why = {0};
    struct tl_debit_session d;

    tl_debiting_open(&d, ws, &why);
    if (d.status != TL_OK || !tl_db_any(d.db, "card_mandate"))
        return;
    tl_debiting_book(&d);
    each_debt(&d, only, add_late, &late);
    if (!tl_debiting_ok(&d) ||
        tl_late_payments_tell(ws, TL_LATE_CHARGE, only, &late, &why) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger does not know yet which charges wait for a notice: %s", why.text);
    tl_mem_free(late.item);
}
