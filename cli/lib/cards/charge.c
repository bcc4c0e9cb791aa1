/* Charges a saved card for the installment that is due.
 *
 * The checkout's id follows from the debt and the due date, and is the idempotency key.  It is
 * stored before the request, so each due date is charged at most once, by whichever card. */
#include "mandate.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "records/labels.h"

#include <string.h>

#define LOOK_S 3600
/* A day has begun for every debtor once it has begun in American Samoa. */
#define LAST_ZONE_MIN (-11 * 60)

static int64_t lesser(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

/* Only the latest: a card is never charged for arrears. */
static const struct tl_arranged_payment *due_of(const struct tl_carding *k,
                                                const struct tl_mandate *m,
                                                const struct tl_arranged *plan)
{
    const int64_t today = lesser(tl_today(), tl_moment_of(k->now_s, LAST_ZONE_MIN).date);

    for (uint32_t i = plan->count; i-- > 0;) {
        const struct tl_arranged_payment *part = &plan->payment[i];

        if (part->due_on > today)
            continue;
        return part->due_on >= m->first_on && part->due_on + TL_MANDATE_LATE_DAYS >= today &&
                       part->state != TL_PAYMENT_DEFERRED
                   ? part
                   : NULL;
    }
    return NULL;
}

/* A stop that was stored before this transaction wins. */
static void intend(struct tl_carding *k, const struct tl_mandate *m, const char *id, int64_t amount)
{
    struct tl_checkout checkout = {.debtor = m->debtor, .automatic = true, .live = m->live};

    (void)memcpy(checkout.id, id, TL_CARD_ID);
    (void)memcpy(checkout.message, m->message, sizeof checkout.message);
    checkout.course.currency = m->currency;
    checkout.course.share[checkout.course.shares++] =
        (struct tl_course_share){.case_id = m->case_id, .amount_minor = amount};
    tl_db_begin(k->db);
    if (tl_db_number(k->db, "SELECT state FROM card_mandate WHERE id = ?",
                     TL_CELLS(tl_cell_text(m->id)), -1) == TL_MANDATE_ACTIVE)
        tl_checkout_insert(k, &checkout);
    tl_carding_commit(k);
}

static void send_charge(struct tl_carding *k, const struct tl_mandate *m,
                        const struct tl_checkout *checkout)
{
    struct tl_card_fact failed = {.kind = TL_FACT_FAILED, .live = m->live, .at_s = k->now_s};
    const enum tl_status status = k->processor->kind->charge(
        k->processor,
        &(struct tl_card_order){.id = checkout->id,
                                .amount_minor = checkout->course.share[0].amount_minor,
                                .currency = m->currency,
                                .customer = m->customer,
                                .card = m->card},
        k->why);

    if (status != TL_OK && status != TL_ERR_REFUSED) {
        k->status = status;
        return;
    }
    (void)memcpy(failed.ours, checkout->id, TL_CARD_ID);
    (void)memcpy(failed.object, checkout->id, TL_CARD_ID);
    tl_db_begin(k->db);
    tl_db_put(k->db, "UPDATE card_checkout SET answered = 1 WHERE id = ?",
              TL_CELLS(tl_cell_text(checkout->id)));
    if (status == TL_ERR_REFUSED)
        tl_fact_insert(k, &failed);
    tl_carding_commit(k);
    if (status == TL_ERR_REFUSED)
        tl_checkout_settle(k, checkout->id);
}

static bool is_to_send(struct tl_carding *k, const struct tl_mandate *m,
                       const struct tl_checkout *checkout, int64_t amount)
{
    return checkout->course.state == TL_COURSE_OPEN &&
           checkout->course.share[0].amount_minor <= amount &&
           k->now_s < checkout->made_s + TL_CARD_REPEAT_S &&
           tl_db_number(k->db,
                        "SELECT count(*) FROM card_checkout c, card_mandate m WHERE c.id = ? AND"
                        " c.answered = 0 AND m.id = ? AND m.state = 1",
                        TL_CELLS(tl_cell_text(checkout->id), tl_cell_text(m->id)), 0) == 1;
}

/* `coming` was read before the plan, so a payment that was posted between the two counts twice
 * rather than not at all. */
static void charge(struct tl_carding *k, const struct tl_mandate *m, const struct tl_arranged *plan,
                   int64_t coming)
{
    const struct tl_arranged_payment *part = due_of(k, m, plan);
    struct tl_checkout checkout;
    char key[24];
    char id[TL_CARD_ID];
    int64_t open;

    if (part == NULL || tl_autopay_debit_sent(k, &m->case_id))
        return;
    open = lesser(part->open_minor, plan->owed_minor);
    (void)snprintf(key, sizeof key, "charge %d", (int)part->due_on);
    tl_carding_id(k, id, key, tl_bytes(m->case_id.b, TL_ID_BYTES));
    if (!tl_checkout_load(k, id, &checkout) && tl_carding_ok(k) &&
        lesser(open - coming, m->most_minor) >= TL_CARD_LEAST_MINOR) {
        intend(k, m, id, lesser(open - coming, m->most_minor));
        (void)tl_checkout_load(k, id, &checkout);
    }
    if (checkout.id[0] != '\0' && tl_carding_ok(k) && is_to_send(k, m, &checkout, open))
        send_charge(k, m, &checkout);
    tl_checkout_free(&checkout);
}

void tl_mandate_charge(struct tl_carding *k, const char *id)
{
    struct tl_autopay_debt *debt;
    struct tl_mandate m;
    char stop[TL_CARD_ID];
    int64_t coming;
    bool live = false;

    if (!tl_mandate_load(k, id, &m) || m.state != TL_MANDATE_ACTIVE)
        return;
    k->status = k->processor->kind->is_live(k->processor, &live, k->why);
    coming = tl_card_coming_of(k, &m.case_id);
    debt = tl_autopay_debt_new(k, &m.case_id);
    tl_carding_id(k, stop, "ended", tl_bytes_str(id));
    if (!debt->authorized || strcmp(debt->mandate, id) != 0) /* revoked or replaced */
        (void)tl_carding_write(k, "UPDATE card_mandate SET state = 2 WHERE id = ?",
                               TL_CELLS(tl_cell_text(id)));
    else if (!debt->ours || debt->plan.count == 0 || debt->broken != m.broken)
        tl_stop_keep(k, &m.case_id, stop);
    else if (!debt->held && live == m.live && tl_carding_ok(k))
        charge(k, &m, &debt->plan, coming);
    tl_mem_free(debt);
    (void)tl_carding_write(k, "UPDATE card_mandate SET again_s = ? WHERE id = ?",
                           TL_CELLS(tl_cell_int(k->now_s + LOOK_S), tl_cell_text(id)));
}
