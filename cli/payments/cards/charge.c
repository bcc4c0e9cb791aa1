/* Charges a saved card for the installment that is due.
 *
 * The checkout's id follows from the first debt, the due date and the number of the try, and is the
 * idempotency key.  It is stored before the request, so each try is made at most once, by whichever
 * card.  Only a new authorization or a changed plan gets a new try, once the last has its result;
 * and a try that failed through no fault of the debtor's.
 */
#include "private.h"

#include "autopay/authorization.h"
#include "autopay/installments.h"
#include "autopay/overtaken.h"
#include "base/currency.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "gate/gate.h"
#include "gate/shipping.h"
#include "records/on_way.h"
#include "records/restores.h"
#include "tables/stored_numbers.h"
#include "workspace/certain.h"

#define LOOK_S        3600
#define DOUBLINGS_MAX 5u
#define SOON_S        60  /* after a page that may have been paid, or a hold */
#define BRIEF_S       600 /* a hold that ends within so long of the charge's time needs no person */
#define LOOKS_MAX     3u
/* A day has begun for every debtor once it has begun in American Samoa. */
#define LAST_ZONE_MIN (-11 * 60)

/* Far to the east, that is on the next day here, when the payment would be late.  So the charge
 * waits no longer than these hours of the member's day; the later one is for American debts. */
#define LATEST_HOUR          12
#define LATEST_AMERICAN_HOUR 21
#define CAD                  124

/* `charges` and what is on its way are read before the debt.  So a payment that is posted meanwhile
 * counts twice rather than not at all, and a charge that another program makes meanwhile is
 * noticed. */
struct charge {
    const struct tl_mandate *m;
    struct tl_plan_debts all; /* of the plan, whether or not this card pays them */
    int64_t charges;
    int64_t unposted;
    int64_t in_inbox;
    bool had_page;
    bool waits;    /* for a page */
    bool held;     /* by the gate */
    bool outdated; /* the debt has changed since `from_leaf`, where this look began */
    uint64_t from_leaf;
    struct charged_debt {
        struct tl_autopay_debt *debt;
        int64_t unposted;
        struct tl_taking_room room;
    } share[TL_CARD_DEBTS_MAX]; /* those that may be charged now */
    size_t shares;
    struct tl_arranged *plan;                      /* the whole */
    struct tl_taking_part part[TL_CARD_DEBTS_MAX]; /* of each, in the charge at hand */
    int64_t terms_leaf;
    struct tl_noticed_charges noticed;
};

static int64_t on_way(struct tl_card_session *k, const struct charge *ch, uint32_t kinds)
{
    int64_t sum = 0;

    for (size_t i = 0; i < ch->all.count; i++)
        sum += tl_on_way_minor(&k->ws->records, &ch->all.id[i], kinds);
    return sum;
}

static int64_t day_begun(int64_t at_s, uint16_t currency)
{
    const int32_t hour = currency == TL_USD || currency == CAD ? LATEST_AMERICAN_HOUR : LATEST_HOUR;
    const int32_t here = tl_moment_of(at_s, tl_local_offset_min(at_s) - hour * 60).date;
    const int32_t everywhere = tl_moment_of(at_s, LAST_ZONE_MIN).date;

    return tl_lesser(tl_today(), here > everywhere ? here : everywhere);
}

/* The latest.  A card is never charged for arrears, unless they waited for a notice. */
static const struct tl_arranged_payment *due_of(const struct tl_mandate *m,
                                                const struct tl_arranged *plan, int64_t today)
{
    for (uint32_t i = plan->count; i-- > 0;) {
        const struct tl_arranged_payment *part = &plan->payment[i];

        if (part->due_on <= today)
            return part->due_on >= m->first_on && part->state != TL_PAYMENT_DEFERRED ? part : NULL;
    }
    return NULL;
}

static int64_t charges_of(struct tl_card_session *k, const struct charge *ch)
{
    int64_t count = 0;

    for (size_t i = 0; i < ch->all.count; i++)
        count += tl_db_number(
            k->db,
            "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id = s.checkout"
            " WHERE s.case_id = ? AND c.automatic = 1",
            TL_VALUES(TL_ID_TEXT(&ch->all.id[i])), 0);
    return count;
}

/* It has its result, and was made under another authorization or other terms. */
static bool is_past(struct tl_card_session *k, const struct charge *ch, const char *id)
{
    return tl_db_number(
               k->db,
               "SELECT count(*) FROM card_checkout c JOIN card_basis b ON b.id = c.id WHERE"
               " c.id = ? AND c.due = c.done AND c.state IN (?, ?) AND (b.mandate <> ? OR"
               " b.terms_leaf <> ?)",
               TL_VALUES(id, TL_COURSE_FAILED, TL_COURSE_PAID, ch->m->id, ch->terms_leaf), 0) > 0;
}

/* Card networks limit retries, so after their faults the wait doubles with each try. */
static bool was_not_tried(struct tl_card_session *k, const char *id, unsigned nth)
{
    const int64_t wait_s = (int64_t)LOOK_S << (nth < DOUBLINGS_MAX ? nth - 1u : DOUBLINGS_MAX - 1u);

    return tl_db_number(k->db,
                        "SELECT count(*) FROM card_checkout c JOIN card_failure f ON f.checkout ="
                        " c.id WHERE c.id = ? AND c.due = c.done AND ((f.reason = ? AND c.made_s"
                        " <= ?) OR (f.reason = ? AND c.made_s <= ?))",
                        TL_VALUES(id, TL_FAILURE_ACCOUNT, k->now_s - LOOK_S, TL_FAILURE_NETWORK,
                                  k->now_s - wait_s),
                        0) > 0;
}

static void find_try(struct tl_card_session *k, const struct charge *ch, int32_t due_on,
                     char id[TL_CARD_ID])
{
    const struct tl_bytes debt = tl_bytes(ch->m->case_id.b, TL_ID_BYTES);
    char key[40];

    TL_FORMAT(key, "charge %d", (int)due_on);
    tl_card_session_id(k, id, key, debt);
    for (unsigned nth = 2; is_past(k, ch, id) || was_not_tried(k, id, nth - 1u); nth++) {
        TL_FORMAT(key, "charge %d %u", (int)due_on, nth);
        tl_card_session_id(k, id, key, debt);
    }
}

/* A stop or a page that was stored before this transaction wins. */
static void intend(struct tl_card_session *k, struct charge *ch, const char *id)
{
    const struct tl_mandate *m = ch->m;
    struct tl_checkout checkout = {.debtor = m->debtor, .automatic = true, .live = m->live};
    bool active = true;

    (void)memcpy(checkout.id, id, TL_CARD_ID);
    (void)memcpy(checkout.message, m->message, sizeof checkout.message);
    checkout.course.currency = m->currency;
    tl_db_begin(k->db);
    for (size_t i = 0; i < ch->shares; i++) {
        const struct tl_id *debt = &ch->share[i].debt->case_id;

        if (ch->part[i].minor > 0)
            checkout.course.share[checkout.course.shares++] =
                (struct tl_course_share){.case_id = *debt, .amount_minor = ch->part[i].minor};
        active = active &&
                 tl_db_number(k->db, "SELECT state FROM card_mandate WHERE id = ? AND case_id = ?",
                              TL_VALUES(m->id, TL_ID_TEXT(debt)), -1) == TL_MANDATE_ACTIVE;
    }
    for (size_t i = 0; i < ch->all.count && active; i++) /* it has yet to reach this card */
        active = tl_db_number(k->db,
                              "SELECT count(*) FROM card_stop WHERE case_id = ? AND whole = 1 AND"
                              " done = 0 AND made_s >= ?",
                              TL_VALUES(TL_ID_TEXT(&ch->all.id[i]), m->made_s), 0) == 0;
    ch->waits = ch->had_page || on_way(k, ch, TL_ON_WAY(PAGE)) > 0;
    if (!ch->waits && active && charges_of(k, ch) == ch->charges &&
        on_way(k, ch, TL_ON_WAY_SURE) <= ch->unposted) {
        tl_checkout_insert(k, &checkout);
        tl_basis_insert(k, id, m->id, ch->terms_leaf);
    }
    tl_card_session_commit(k);
}

/* Gives why it failed, if it did.  `first`: no request with this id has left before. */
static enum tl_failure send_charge(struct tl_card_session *k, const struct tl_mandate *m,
                                   const struct tl_checkout *checkout, bool first,
                                   const struct tl_clearance *clearance)
{
    struct tl_card_fact failed = {.kind = TL_FACT_FAILED, .live = m->live, .at_s = k->now_s};
    char copy[TL_CARD_COPY];
    enum tl_status status;

    tl_clearance_require(clearance, TL_GATE_TAKE);
    status = k->processor->kind->charge(
        k->processor,
        &(struct tl_card_order){.id = checkout->id,
                                .amount_minor = tl_course_asked_minor(&checkout->course),
                                .currency = m->currency,
                                .customer = m->customer,
                                .card = m->card,
                                .copy = tl_checkout_copy(k, checkout, copy)},
        &failed.failure, k->why);
    if (first && failed.failure != TL_FAILURE_NONE)
        status = TL_ERR_REFUSED;
    tl_card_fault_tell(k, TL_FAULT_CHARGES,
                       status == TL_OK ||
                               (status == TL_ERR_REFUSED && !tl_failure_is_ours(failed.failure))
                           ? NULL
                           : k->why->text);
    if (status != TL_OK && status != TL_ERR_REFUSED) {
        k->status = status;
        return TL_FAILURE_NONE;
    }
    (void)memcpy(failed.ours, checkout->id, TL_CARD_ID);
    (void)memcpy(failed.object, checkout->id, TL_CARD_ID);
    tl_db_begin(k->db);
    tl_db_put(k->db, "UPDATE card_checkout SET answered = 1 WHERE id = ?", TL_VALUES(checkout->id));
    if (status == TL_ERR_REFUSED)
        tl_fact_insert(k, &failed);
    tl_card_session_commit(k);
    if (status == TL_ERR_REFUSED)
        tl_checkout_settle(k, checkout->id);
    return failed.failure;
}

static bool is_to_send(struct tl_card_session *k, const struct tl_mandate *m,
                       const struct tl_checkout *checkout, int64_t amount)
{
    return checkout->course.state == TL_COURSE_OPEN &&
           tl_course_asked_minor(&checkout->course) <= amount &&
           k->now_s < checkout->made_s + TL_CARD_REPEAT_S &&
           tl_db_number(k->db,
                        "SELECT count(*) FROM card_checkout c, card_mandate m WHERE c.id = ? AND"
                        " c.answered = 0 AND m.id = ? AND m.state = " SQL_MANDATE_ACTIVE,
                        TL_VALUES(checkout->id, m->id), 0) > 0;
}

/* Restored records lack the later charges and payments, and the processor forgets an idempotency
 * key after a day.  A machine's image leaves no mark of a restore, so there only the facts tell. */
static bool may_be_lost(struct tl_card_session *k, const struct tl_mandate *m, const char *id,
                        int32_t due_on)
{
    int64_t restored_s = 0;

    k->status = tl_restores_last(&k->ws->records, &restored_s, k->why);
    return k->status != TL_OK ||
           (restored_s != 0 && due_on <= day_begun(restored_s, m->currency)) ||
           tl_db_number(k->db,
                        "SELECT count(*) FROM card_fact f WHERE ours = ? AND NOT EXISTS (SELECT 1"
                        " FROM card_checkout c WHERE c.id = f.ours)",
                        TL_VALUES(id), 0) > 0;
}

/* Divides the charge for an installment among the debts, and gives its amount.  It is no more than
 * the whole plan lacks, on whichever debt money came.  `*open` ignores what is on its way. */
static int64_t divide(struct charge *ch, const struct tl_arranged_payment *part, int64_t *open)
{
    const size_t nth = (size_t)(part - ch->plan->payment);
    int64_t lack = 0;
    int64_t unposted = 0;

    for (size_t i = 0; i < ch->shares; i++) {
        const struct charged_debt *share = &ch->share[i];
        const struct tl_arranged *own = &share->debt->plan;
        int64_t missing = 0;

        for (size_t at = 0; at <= nth && at < own->count; at++)
            missing += own->payment[at].open_minor;
        ch->part[i] = (struct tl_taking_part){.lack_minor = missing - share->unposted,
                                              .usual_minor = own->payment[nth].amount_minor,
                                              .most_minor = own->owed_minor - share->unposted};
        lack +=
            tl_lesser(ch->m->shares > 1 ? missing : own->payment[nth].open_minor, own->owed_minor);
        unposted += share->unposted;
    }
    *open = tl_lesser(part->open_minor, lack);
    return tl_taking_divide(
        ch->part, ch->shares,
        tl_lesser(tl_lesser(part->open_minor - ch->unposted, lack - unposted), ch->m->most_minor));
}

static const char *doubt_of(const struct charge *ch)
{
    const char *doubt = NULL;

    for (size_t i = 0; i < ch->shares && doubt == NULL; i++) {
        const struct tl_taking_part *part = &ch->part[i];
        const int64_t unposted = ch->share[i].unposted;
        const int64_t lack = part->lack_minor > part->minor ? part->lack_minor : part->minor;

        if (part->minor > 0)
            doubt =
                tl_taking_doubt(&ch->share[i].room,
                                (struct tl_taking_plan){part->minor, lack + unposted, unposted});
    }
    return doubt;
}

/* A pause, a hold or an outage outlasted the days that the authorization allows. */
static const char too_late[] = "was not charged to the card, and it is too late to charge it. Ask "
                               "the debtor to pay it, or move it";
static const char left_out[] =
    "was charged only in part, because a debt of the plan was held or had nothing due then. The "
    "card is not charged twice, so ask the debtor to pay the rest, or move it";
static const char not_tried[] = "could not be charged, through no fault of the debtor's. The "
                                "portal tries again for up to three "
                                "days. If the agreement would end first, move the installment";
static const char unannounced[] =
    "is not charged yet, because its notice has not gone out. Fix what blocks the notice, or mail "
    "its letter. The charge then follows in three business days";
static const char in_doubt[] =
    "is not charged, because a restore may have lost its payment. If the "
    "processor has one, record it. If not, move the installment";

/* The debtor counts on the charge, and nothing excuses the installment. */
static void tell_uncharged(struct tl_card_session *k, const struct tl_mandate *m, const char *id,
                           int32_t due_on, const char *cause)
{
    TL_TEXT(text, "The installment of %s %s.", TL_DATE(due_on), cause);

    if (tl_card_session_ok(k))
        tl_card_ask(k, (struct tl_card_payer){m->case_id, m->debtor, m->message}, id, text,
                    TL_URGENCY_TODAY);
}

/* Once for an installment and a kind of trouble, however many tries meet it. */
static void tell_once(struct tl_card_session *k, const struct tl_mandate *m, const char *kind,
                      int32_t due_on, const char *cause)
{
    char id[TL_CARD_ID];
    TL_TEXT(key, "%s %d", kind, (int)due_on);

    tl_card_session_id(k, id, key, tl_bytes(m->case_id.b, TL_ID_BYTES));
    tell_uncharged(k, m, id, due_on, cause);
}

/* A receipt may be another debt's, so it never makes a charge smaller. */
static bool may_be_received(const struct charge *ch, int64_t amount)
{
    return ch->in_inbox > 0 &&
           (ch->in_inbox >= amount || amount > ch->plan->owed_minor - ch->unposted - ch->in_inbox);
}

/* Our wait must not count against the debtor, and a plan may break as soon as the day is closed. */
static void tell_held(struct tl_card_session *k, const struct tl_mandate *m, int32_t due_on,
                      const char *hold)
{
    TL_TEXT(cause,
            "is not charged yet: %s. The charge follows if that ends within three days. Unless "
            "it ends today, move the installment, so that our wait does not make it late",
            hold);

    if (day_begun(k->now_s - BRIEF_S, m->currency) >= due_on)
        tell_once(k, m, "held", due_on, cause);
}

/* NULL: the charge waits.  A stored fact loses its hold only once it is final, so the ledger is
 * read after the holds. */
static const struct tl_clearance *clear(struct tl_card_session *k, struct charge *ch,
                                        int32_t due_on)
{
    const struct tl_clearance *clearance = NULL;
    struct tl_gate_verdict verdict;
    struct tl_casebook *book;
    struct tl_gate gate;

    k->status = tl_gate_open(&gate, k->ws, NULL, k->why);
    if (k->status != TL_OK)
        return NULL;
    if (!tl_cards_are_current(k))
        (void)tl_gate_raise(&gate, TL_CAUSE_PAYMENTS_MISSING, "cards",
                            "the card processor has not been read since the restore");
    if (!tl_gate_check(&gate, TL_GATE_TAKE, &ch->share[0].debt->case_id, &verdict))
        (void)tl_gate_prove(&gate);
    for (size_t i = 0; i < ch->shares && (i > 0 ? clearance != NULL : verdict.causes == 0); i++)
        clearance = tl_gate_clear(&gate, TL_GATE_TAKE, &ch->share[i].debt->case_id, &verdict);
    ch->held = clearance == NULL;
    if (ch->held) {
        tell_held(k, ch->m, due_on, verdict.text);
        return NULL;
    }
    k->status = tl_workspace_book(k->ws, &book, k->why);
    if (k->status == TL_OK) {
        for (size_t i = 0; i < ch->all.count && !ch->outdated; i++)
            ch->outdated = tl_debt_has_news(book, &ch->all.id[i], ch->from_leaf);
        k->status = tl_casebook_status(book, k->why);
    }
    return k->status == TL_OK && !ch->outdated ? clearance : NULL;
}

/* The charge is shipped before its checkout is stored, because the time in which a request may be
 * repeated counts from then, and the destination can be away for longer. */
static bool is_shipped(struct tl_card_session *k, struct charge *ch, const char *id, int32_t due_on)
{
    const enum tl_departure departure = tl_departure_ask(k->ws, id, TL_CARD_REPEAT_S);

    ch->held = departure == TL_DEPARTURE_WAITS;
    if (departure == TL_DEPARTURE_IN_DOUBT)
        tell_uncharged(k, ch->m, id, due_on,
                       "is not charged, because this machine stopped just before its charge, and "
                       "a copy of it may have gone on. If the processor has a payment, record it. "
                       "If not, move the installment");
    return departure == TL_DEPARTURE_GOES;
}

/* `checkout` is stored, and may have been sent before unless there is a clearance already. */
static void send_part(struct tl_card_session *k, struct charge *ch,
                      const struct tl_checkout *checkout, int32_t due_on,
                      const struct tl_clearance *clearance)
{
    const bool first = clearance != NULL;

    if (!first)
        clearance = clear(k, ch, due_on);
    if (clearance != NULL && tl_failure_is_ours(send_charge(k, ch->m, checkout, first, clearance)))
        tell_once(k, ch->m, "fault", due_on, not_tried);
}

/* The charge needs a notice, which has not gone out or not had its days. */
static bool awaits_notice(const struct tl_noticed_charge *notice, int64_t today)
{
    return notice != NULL && notice->state != TL_CHARGE_LAPSED &&
           (notice->state != TL_CHARGE_ANNOUNCED || today < notice->from_on);
}

/* Tells staff if the installment's charge was paid without a debt that now lacks its share. */
static void tell_left_out(struct tl_card_session *k, const struct charge *ch,
                          const struct tl_course *made, int32_t due_on, int64_t amount)
{
    if (made->state != TL_COURSE_PAID || may_be_received(ch, amount))
        return;
    for (size_t i = 0; i < ch->shares; i++) {
        bool paid = false;

        for (size_t at = 0; at < made->shares && !paid; at++)
            paid =
                memcmp(made->share[at].case_id.b, ch->share[i].debt->case_id.b, TL_ID_BYTES) == 0;
        if (!paid && ch->part[i].minor > 0 && ch->part[i].lack_minor > 0) {
            tell_once(k, ch->m, "rest", due_on, left_out);
            return;
        }
    }
}

static void charge_part(struct tl_card_session *k, struct charge *ch,
                        const struct tl_arranged_payment *part, int64_t today)
{
    const struct tl_mandate *m = ch->m;
    const struct tl_noticed_charge *notice = tl_noticed_charge_on(&ch->noticed, part->due_on);
    const struct tl_clearance *clearance = NULL;
    struct tl_checkout checkout;
    char id[TL_CARD_ID];
    int64_t open;
    int64_t amount;
    bool in_time;
    bool first;

    if (notice != NULL && notice->state == TL_CHARGE_UNANNOUNCED)
        tell_once(k, m, "notice", part->due_on, unannounced);
    if (awaits_notice(notice, today))
        return;
    amount = divide(ch, part, &open);
    in_time = notice != NULL ? notice->state == TL_CHARGE_ANNOUNCED
                             : part->due_on + TL_MANDATE_LATE_DAYS >= today;
    find_try(k, ch, part->due_on, id);
    first = !tl_checkout_load(k, id, &checkout);
    tell_left_out(k, ch, &checkout.course, part->due_on, amount);
    if (first && tl_card_session_ok(k) && amount >= TL_CARD_LEAST_MINOR &&
        !may_be_received(ch, amount)) {
        const char *doubt = doubt_of(ch);
        TL_TEXT(doubted, "is not charged, because %s", doubt != NULL ? doubt : "");

        if (may_be_lost(k, m, id, part->due_on))
            tell_uncharged(k, m, id, part->due_on, in_doubt);
        else if (doubt != NULL)
            tell_uncharged(k, m, id, part->due_on, doubted);
        else if (!in_time)
            tell_uncharged(k, m, id, part->due_on, too_late);
        else
            clearance = clear(k, ch, part->due_on);
        if (clearance != NULL && is_shipped(k, ch, id, part->due_on))
            intend(k, ch, id);
        (void)tl_checkout_load(k, id, &checkout);
    }
    if (in_time && checkout.id[0] != '\0' && tl_card_session_ok(k) &&
        is_to_send(k, m, &checkout, open))
        send_part(k, ch, &checkout, part->due_on, clearance);
    tl_checkout_free(&checkout);
}

/* The next installment may have fallen due during the wait for a notice.  Each look makes at most
 * one charge, because the next depends on its result. */
static void charge(struct tl_card_session *k, struct charge *ch)
{
    const int64_t today = day_begun(k->now_s, ch->m->currency);
    const struct tl_arranged_payment *latest = due_of(ch->m, ch->plan, today);
    struct tl_debit_session d;

    if (latest == NULL)
        return;
    tl_debiting_open(&d, k->ws, k->why);
    tl_debiting_book(&d);
    ch->noticed = tl_noticed_charges_of(&d, &ch->share[0].debt->case_id);
    if (tl_debiting_ok(&d)) {
        struct tl_positions positions = {.records = d.records, .book = d.book};

        for (size_t i = 0; i < ch->shares; i++)
            ch->share[i].room = tl_taking_room_of(&positions, &ch->share[i].debt->case_id);
        tl_positions_free(&positions);
    }
    k->status = tl_debiting_ok(&d) ? TL_OK : d.status;
    for (const struct tl_arranged_payment *part = ch->plan->payment;
         part <= latest && !ch->outdated && tl_card_session_ok(k) &&
         charges_of(k, ch) == ch->charges;
         part++) {
        const struct tl_noticed_charge *notice = tl_noticed_charge_on(&ch->noticed, part->due_on);

        if (part == latest || (notice != NULL && notice->from_on > notice->due_on &&
                               notice->state != TL_CHARGE_LAPSED))
            charge_part(k, ch, part, today);
    }
    tl_mem_free(ch->noticed.item);
}

/* The debtor did all that was agreed, so a person must know that the agreement broke anyway. */
static void tell_broken(struct tl_card_session *k, const struct tl_mandate *m,
                        const struct tl_autopay_debt *debt)
{
    struct tl_failed_payment failed = {.reason = TL_FAILURE_NONE};
    struct tl_action_session a;

    if (!debt->ours || debt->broken == tl_mandate_share_of(m, &debt->case_id)->broken)
        return;
    tl_card_debts_open(k, &a);
    if (a.status == TL_OK)
        failed = tl_failed_payment_of(k->db, a.book, &debt->case_id);
    tl_card_debts_close(k, &a);
    if (tl_card_session_ok(k) && tl_failure_is_ours(failed.reason))
        tl_card_ask(k, (struct tl_card_payer){m->case_id, m->debtor, m->message}, m->id,
                    "The plan or settlement ended after an automatic charge failed through no "
                    "fault of the debtor's. Agree on it again if it should stand.",
                    TL_URGENCY_TODAY);
}

/* Only this one: the debtor may be entering a card for the next arrangement. */
static void end(struct tl_card_session *k, const struct tl_mandate *m,
                const struct tl_autopay_debt *debt)
{
    char stop[TL_CARD_ID];

    tell_broken(k, m, debt);
    if (!tl_card_session_ok(k))
        return;
    TL_TEXT(key, "ended %s", m->id);
    tl_card_session_id(k, stop, key, tl_bytes(debt->case_id.b, TL_ID_BYTES));
    tl_db_begin(k->db);
    tl_db_put(k->db, "INSERT INTO card_stop VALUES (?, ?, ?, 1, 0, 0) ON CONFLICT DO NOTHING",
              TL_VALUES(stop, TL_ID_TEXT(&debt->case_id), k->now_s));
    tl_db_put(k->db,
              "UPDATE card_mandate SET state = " SQL_MANDATE_STOPPED
              " WHERE id = ? AND case_id = ? AND state < " SQL_MANDATE_STOPPED,
              TL_VALUES(m->id, TL_ID_TEXT(&debt->case_id)));
    tl_card_session_commit(k);
}

/* Adds the debt to the charge, or ends the authorization for it, or leaves it out while it is held.
 */
static void look_at(struct tl_card_session *k, struct charge *ch, const struct tl_id *case_id)
{
    const struct tl_mandate *m = ch->m;
    const int64_t unposted = tl_on_way_minor(&k->ws->records, case_id, TL_ON_WAY_SURE);
    struct tl_autopay_debt *debt = tl_autopay_debt_new(k, case_id);

    if (!debt->authorized || strcmp(debt->mandate, m->id) != 0) { /* revoked or replaced */
        (void)tl_card_session_write(k,
                                    "UPDATE card_mandate SET state = " SQL_MANDATE_STOPPED
                                    " WHERE id = ? AND case_id = ?",
                                    TL_VALUES(m->id, TL_ID_TEXT(case_id)));
    } else if (!debt->ours || tl_mandate_is_outlived(m, debt)) {
        /* A plan may have broken before the ledger knew of a payment, which then restores it. */
        if (!debt->ours || debt->plan.count > 0 || ch->unposted == 0)
            end(k, m, debt);
    } else if (!debt->held) {
        ch->share[ch->shares++] = (struct charged_debt){.debt = debt, .unposted = unposted};
        return;
    }
    tl_mem_free(debt);
}

/* Of the result, only the flags last. */
static struct charge look(struct tl_card_session *k, const struct tl_mandate *m,
                          const struct tl_plan_debts *all)
{
    struct charge ch = {
        .m = m, .all = *all, .from_leaf = k->ws->book.db != NULL ? k->ws->book.next : 0};
    bool live = false;

    if (tl_card_session_ok(k))
        k->status = k->processor->kind->is_live(k->processor, &live, k->why);
    ch.charges = charges_of(k, &ch);
    ch.had_page = on_way(k, &ch, TL_ON_WAY(PAGE)) > 0;
    ch.unposted = on_way(k, &ch, TL_ON_WAY_SURE);
    ch.in_inbox = on_way(k, &ch, TL_ON_WAY(RECEIPT));
    for (size_t i = 0; i < m->shares; i++)
        if (m->share[i].state == TL_MANDATE_ACTIVE)
            look_at(k, &ch, &m->share[i].case_id);
    if (ch.shares > 0 && live == m->live) {
        /* Only the plan of one debt can change and keep its authorization. */
        ch.terms_leaf = m->shares > 1 ? m->terms_leaf : ch.share[0].debt->terms_leaf;
        ch.plan = tl_autopay_whole_new(k, &ch.share[0].debt->case_id, NULL);
        if (tl_card_session_ok(k))
            charge(k, &ch);
        tl_mem_free(ch.plan);
    }
    for (size_t i = 0; i < ch.shares; i++)
        tl_mem_free(ch.share[i].debt);
    return ch;
}

static bool expire_pages(struct tl_card_session *k, const struct tl_plan_debts *all)
{
    bool expired = true;

    for (size_t i = 0; i < all->count; i++)
        expired = tl_pages_expire(k, &all->id[i]) && expired;
    return expired;
}

void tl_mandate_charge(struct tl_card_session *k, const char *id)
{
    struct tl_plan_debts all = {.id = NULL};
    struct tl_action_session a;
    struct tl_mandate m;
    struct charge ch;

    if (!tl_mandate_load(k, id, &m) || m.state != TL_MANDATE_ACTIVE)
        return;
    tl_card_debts_open(k, &a);
    for (size_t i = 0; i < m.shares && a.status == TL_OK && all.count == 0; i++)
        if (m.share[i].state == TL_MANDATE_ACTIVE)
            all = tl_autopay_debts_of(a.book, &m.share[i].case_id);
    tl_card_debts_close(k, &a);
    ch = look(k, &m, &all);
    for (unsigned looks = 1;
         looks < LOOKS_MAX && (ch.outdated || (ch.waits && expire_pages(k, &all))); looks++)
        ch = look(k, &m, &all);
    tl_mem_free(all.id);
    for (size_t i = 0; i < m.shares && tl_card_session_ok(k); i++)
        tl_late_charges_tell(k->ws, &m.share[i].case_id);
    (void)tl_card_session_write(
        k, "UPDATE card_mandate SET again_s = ? WHERE id = ?",
        TL_VALUES(k->now_s + (ch.waits || ch.held || ch.outdated ? SOON_S : LOOK_S), id));
}
