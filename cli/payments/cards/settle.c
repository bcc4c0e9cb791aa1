/* Posts the entries that a payment's facts call for.
 *
 * Each entry is in the records before it is sent, and its reference follows from its number there.
 * So after a crash the same entry is sent again, and has no second effect. */
#include "private.h"

#include "debtor/left.h"
#include "workspace/recorded_first.h"

#include "tl/debtor.h"

#define BUSY_S    120
#define HELD_S    3600 /* until a debt that holds money back is looked at again */
#define TURNS_MAX 16u

/* ---- the debts ---- */

/* A payment on several debts is never applied to a disputed one (12 CFR 1006.30(c)). */
static const char *held_by(const struct tl_act_debt *debt, size_t shares)
{
    if (debt->hidden)
        return NULL;
    if (debt->c.stage == TL_STAGE_SOLD)
        return "the debt was sold";
    return shares > 1 && debt->c.disputes.count > 0 ? "one of its debts is disputed" : NULL;
}

/* Of a debt whose balance the member cannot read. */
static int64_t reowed_of(struct tl_action_session *a, const struct tl_course *c, size_t share)
{
    int64_t applied = 0;

    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].share == share && c->entry[i].cause == TL_CAUSE_REFUND)
            applied += tl_left_applied(a->book, &c->share[share].case_id, c->entry[i].leaf);
    return applied < 0 ? -applied : 0;
}

/* The portal's key cannot reverse what another has recorded, so a person must say which counts. */
static const char *held_for_twin(struct tl_action_session *a, const struct tl_checkout *checkout,
                                 size_t share)
{
    const struct tl_course *c = &checkout->course;

    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].share == share)
            return NULL;
    if (c->state != TL_COURSE_PAID ||
        !tl_recorded_first(a->ws, &(struct tl_own_payment){
                                      TL_ROUTE_CARD, c->by_bank ? TL_PAY_TRANSFER : TL_PAY_CARD,
                                      c->share[share].case_id, c->share[share].amount_minor,
                                      tl_card_day(c->at_s[TL_CAUSE_PAYMENT]), checkout->made_s}))
        return NULL;
    return "an equal payment was recorded meanwhile; if that is this one, reverse it as an error, "
           "and this one posts";
}

void tl_checkout_look(struct tl_action_session *a, struct tl_checkout *checkout)
{
    struct tl_course *c = &checkout->course;

    for (struct tl_course_share *share = c->share; share < c->share + c->shares; share++) {
        const size_t at = tl_card_debt(a, &share->case_id);

        share->held = at == SIZE_MAX ? "the debt is gone" : held_by(&a->debt[at], c->shares);
        if (at == SIZE_MAX)
            continue;
        share->left = a->debt[at].hidden;
        share->for_dispute = share->held != NULL && a->debt[at].c.stage != TL_STAGE_SOLD;
        if (share->held == NULL && !share->left)
            share->held = held_for_twin(a, checkout, (size_t)(share - c->share));
        share->credit_minor = a->debt[at].c.unapplied_minor;
        /* The member would not see its own REFUND_PAID on a debt that has left it. */
        share->spare_minor =
            share->left ? tl_left_credit(a->book, &share->case_id) : a->debt[at].c.credit_minor;
        share->reowed_minor = share->left ? reowed_of(a, c, (size_t)(share - c->share)) : 0;
        share->paid = !share->left && tl_case_balance(&a->debt[at].c) == 0;
        share->listed = a->debt[at].c.list_rows.count > 0;
        tl_card_effects(a, &a->debt[at], c, (size_t)(share - c->share));
    }
}

int64_t tl_checkout_credit(const struct tl_course *c, size_t share)
{
    const int64_t credit = c->share[share].credit_minor + c->share[share].spare_minor;
    const int64_t posted = tl_course_posted(c, share);

    return posted < credit ? posted : credit;
}

/* ---- entries ---- */

/* The reference of an entry, which is also the name of a payment. */
/* The first payments share one name, as the parts of any payment do. */
static void tl_checkout_ref(char out[TL_ACT_REF], const struct tl_checkout *checkout, size_t entry)
{
    const struct tl_course_entry *all = checkout->course.entry;
    size_t nth = 0;

    if (all[entry].type == TL_ENTRY_PAYMENT_REVERSAL && all[entry].undoes < entry)
        entry = all[entry].undoes;
    for (size_t i = 0; i < entry; i++)
        nth += all[i].share == all[entry].share;
    if (nth == 0)
        TL_FORMAT_INTO(out, TL_ACT_REF, TL_CARD_PREFIX "%s", checkout->id);
    else
        TL_FORMAT_INTO(out, TL_ACT_REF, TL_CARD_PREFIX "%s.%zu", checkout->id, entry);
}

static void intend(struct tl_card_session *k, const struct tl_checkout *checkout, size_t from)
{
    const struct tl_course *c = &checkout->course;

    tl_db_begin(k->db);
    for (const struct tl_course_entry *e = c->entry + from; e < c->entry + c->entries; e++)
        tl_db_put(k->db, "INSERT INTO card_entry VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 0)",
                  TL_VALUES(checkout->id, e - c->entry, (int64_t)e->share, e->type,
                            (int64_t)e->undoes, e->amount_minor, e->at_s, e->cause));
    tl_card_session_commit(k);
}

static void add_step(struct tl_action_session *a, const struct tl_checkout *checkout,
                     const struct tl_course_entry *entry, struct tl_act_step step)
{
    const struct tl_course *c = &checkout->course;
    union tl_body body = {.refund = {entry->amount_minor}};

    if (entry->type == TL_ENTRY_PAYMENT)
        body.payment =
            (struct tl_body_payment){.amount_minor = entry->amount_minor,
                                     .method = c->by_bank ? TL_PAY_TRANSFER : TL_PAY_CARD};
    if (entry->type == TL_ENTRY_PAYMENT_REVERSAL)
        body.reversal = (struct tl_body_reversal){
            .payment = tl_bytes_str(step.ref),
            .reason = entry->cause == TL_CAUSE_REFUND ? TL_REVERSAL_ERROR : TL_REVERSAL_CHARGEBACK};
    a->on = tl_card_day(entry->at_s);
    if (entry->type == TL_ENTRY_PAYMENT && entry->at_s == c->at_s[TL_CAUSE_PAYMENT])
        a->on = tl_card_payment_day(a, &step, tl_card_day(checkout->made_s), a->on);
    tl_act_add(a, step, &body);
}

/* Gives how many intended entries the ledger lacks; with `add`, it plans them. */
static size_t look_up(struct tl_action_session *a, struct tl_checkout *checkout, bool add)
{
    struct tl_course *c = &checkout->course;
    size_t lacking = 0;

    for (struct tl_course_entry *e = c->entry; e != NULL && e < c->entry + c->entries; e++) {
        const struct tl_id *id = &c->share[e->share].case_id;
        struct tl_act_step step = {.type = e->type};

        if (e->outcome != TL_OUTCOME_INTENDED)
            continue;
        step.debt = tl_card_debt(a, id);
        tl_checkout_ref(step.ref, checkout, (size_t)(e - c->entry));
        e->outcome = tl_card_entry_find(a, id, e->type, step.ref, &e->leaf);
        if (e->outcome == TL_OUTCOME_INTENDED && step.debt == SIZE_MAX && a->status == TL_OK)
            e->outcome = TL_OUTCOME_DENIED;
        lacking += e->outcome == TL_OUTCOME_INTENDED;
        if (e->outcome == TL_OUTCOME_INTENDED && add)
            add_step(a, checkout, e, step);
    }
    return lacking;
}

static void mark(struct tl_card_session *k, const struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;

    tl_db_begin(k->db);
    for (size_t i = 0; i < c->entries; i++)
        tl_db_put(
            k->db,
            "UPDATE card_entry SET outcome = ?, leaf = ? WHERE checkout = ? AND number = ?"
            " AND outcome = 0",
            TL_VALUES(c->entry[i].outcome, (int64_t)c->entry[i].leaf, checkout->id, (int64_t)i));
    tl_card_session_commit(k);
}

static bool has_outcome(const struct tl_course *c, enum tl_course_outcome outcome)
{
    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].outcome == outcome)
            return true;
    return false;
}

/* One envelope, so that a reversal and the payment of its rest come together.  False: none. */
static bool turn(struct tl_card_session *k, struct tl_checkout *checkout)
{
    struct tl_course *c = &checkout->course;
    struct tl_action_session a;
    size_t before;
    bool sends;

    tl_card_debts_open(k, &a);
    tl_checkout_look(&a, checkout);
    tl_checkout_adopt_refund(k, &a, checkout);
    before = c->entries;
    sends = a.status == TL_OK && (has_outcome(c, TL_OUTCOME_INTENDED) || tl_course_plan(c));
    if (c->entries > before)
        intend(k, checkout, before);
    if (sends && k->status == TL_OK && look_up(&a, checkout, true) > 0) {
        tl_act_send(&a);
        if (look_up(&a, checkout, false) > 0)
            tl_act_fail(&a, TL_ERR_TIMEOUT, NULL, "the ledger does not show card payment %s yet",
                        checkout->id);
    }
    tl_card_debts_close(k, &a);
    if (sends && k->status == TL_OK)
        mark(k, checkout);
    return sends && k->status == TL_OK;
}

/* ---- what a person must know ---- */

static void say(char note[TL_CARD_NOTE], const char *amount, const char *words, const char *cause)
{
    const size_t len = strlen(note);

    tl_shorten_more(note, TL_CARD_NOTE, "%s%s%s%s", len > 0 ? "; " : "", amount, words, cause);
}

static const char *why_held(const struct tl_course *c)
{
    if (c->unexpected)
        return "it is not the amount that was asked for";
    for (size_t i = 0; i < c->shares; i++)
        if (c->share[i].held != NULL)
            return c->share[i].held;
    return has_outcome(c, TL_OUTCOME_DENIED) ? "the contract denied it" : "it was paid twice";
}

static int64_t owed_again(const struct tl_course *c)
{
    int64_t sum = 0;
    int64_t elsewhere = 0;
    bool owed = false;

    for (size_t i = 0; i < c->shares; i++)
        elsewhere += c->share[i].reowed_minor;
    for (const struct tl_course_entry *e = c->entry; e != NULL && e < c->entry + c->entries; e++) {
        if (e->cause != TL_CAUSE_REFUND || e->type == TL_ENTRY_REFUND_PAID ||
            c->share[e->share].left)
            continue;
        sum += e->type == TL_ENTRY_PAYMENT ? -e->amount_minor : e->amount_minor;
        owed = owed || !c->share[e->share].paid;
    }
    return elsewhere + (sum < 0 || owed ? sum : 0); /* or the debt's credit has paid it */
}

/* The member's work list and reports have nothing on such a debt. */
static int64_t credit_left_behind(const struct tl_course *c)
{
    int64_t sum = 0;

    for (size_t i = 0; i < c->shares; i++)
        sum += c->share[i].left ? tl_checkout_credit(c, i) : 0;
    return sum;
}

static bool was_absorbed(const struct tl_course *c)
{
    for (size_t i = 0; i < c->shares; i++)
        if (c->share[i].absorbed && tl_course_posted(c, i) > 0)
            return true;
    return false;
}

static bool lost_a_deal(const struct tl_course *c)
{
    for (size_t i = 0; i < c->shares; i++)
        if (c->share[i].lost && tl_course_posted(c, i) > 0)
            return true;
    return false;
}

void tl_checkout_note(char note[TL_CARD_NOTE], const struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    const int64_t waits = tl_course_target(c) - tl_course_posted(c, TL_COURSE_ALL);
    const struct {
        int64_t minor;
        const char *words;
        const char *cause;
    } parts[] = {{waits, " is not posted: ", why_held(c)},
                 {-waits, " went back, but the contract denied the entry", ""},
                 {c->back_minor[TL_CAUSE_CHARGEBACK], " was charged back",
                  c->failure == TL_FAILURE_REVOKED
                      ? " as not authorized, which ends automatic payments"
                      : ""},
                 {owed_again(c), " was refunded, and is owed again", ""},
                 {-owed_again(c), " is credit again, because its refund failed", ""},
                 {credit_left_behind(c), " was overpaid on a debt that has left you", ""}};

    note[0] = '\0';
    for (size_t i = 0; i < TL_COUNT(parts); i++)
        if (parts[i].minor > 0)
            say(note, TL_MONEY(parts[i].minor, c->currency, TL_MONEY_FULL), parts[i].words,
                parts[i].cause);
    if (was_absorbed(c))
        say(note, "", "it was taken for a decrease on a list, so the balance may be too high", "");
    if (lost_a_deal(c))
        say(note, "", "a plan or settlement ended after money went back", "");
    if (c->foreign)
        say(note, "", "money in another currency is not posted", "");
    if (has_outcome(c, TL_OUTCOME_FLAGGED))
        say(note, "", "the contract flagged an entry", "");
    if (checkout->alarm[0] != '\0')
        say(note, "", checkout->alarm, "");
}

void tl_card_ask(struct tl_card_session *k, struct tl_card_payer payer, const char *key,
                 const char *text, enum tl_urgency urgency)
{
    const enum tl_status status =
        tl_debtor_asks(k->ws,
                       &(struct tl_ask){.case_id = payer.case_id,
                                        .debtor = payer.debtor,
                                        .message = payer.message[0] != '\0' ? payer.message : NULL,
                                        .key = key,
                                        .topic = "card payment",
                                        .note = text,
                                        .urgency = urgency},
                       NULL, k->why);

    /* A debt that has left the member has no queue, but the list of card payments shows it. */
    k->status = status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static void ask_person(struct tl_card_session *k, const struct tl_checkout *checkout,
                       const char *note)
{
    char key[TL_CARD_ID];

    tl_card_session_id(k, key, checkout->id, tl_bytes_str(note));
    TL_TEXT(text, "Card payment %.8s: %s.", checkout->id, note);
    tl_card_ask(k,
                (struct tl_card_payer){checkout->course.share[0].case_id, checkout->debtor,
                                       checkout->message},
                key, text, TL_URGENCY_NEXT_DAY);
}

static void keep_deed(struct tl_card_session *k, struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    struct tl_json *entries = tl_json_array();
    struct tl_json *shares = tl_json_object();
    struct tl_json *facts = TL_OBJECT(TL_TREE("shares", shares));

    for (size_t i = 0; i < c->shares; i++)
        tl_json_set_int(shares, TL_ID_TEXT(&c->share[i].case_id), c->share[i].amount_minor);
    for (const struct tl_course_entry *e = c->entry; e != NULL && e < c->entry + c->entries; e++) {
        if (e->cause != TL_CAUSE_PAYMENT || e->outcome == TL_OUTCOME_DENIED)
            continue;
        tl_json_add(entries, TL_OBJECT(TL_INT("leaf", (int64_t)e->leaf)));
    }
    TL_SET(facts, TL_STR("payment", checkout->id), TL_BOOL("automatic", checkout->automatic),
           TL_BOOL("several", c->shares > 1), TL_BOOL("partly", tl_json_count(entries) < c->shares),
           TL_BOOL("absorbed", was_absorbed(c)));
    if (tl_json_count(entries) > 0)
        k->status = tl_debtor_did(
            k->ws,
            &(struct tl_deed){.kind = "payment",
                              .ref = checkout->id,
                              .case_id = c->share[0].case_id,
                              .debtor = checkout->debtor,
                              .message = checkout->message[0] != '\0' ? checkout->message : NULL,
                              .amount_minor = c->paid_minor,
                              .currency = c->currency,
                              .result = entries,
                              .facts = facts},
            checkout->deed, k->why);
    tl_json_free(entries);
    tl_json_free(facts);
}

static void finish(struct tl_card_session *k, struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    const int64_t posted = tl_course_posted(c, TL_COURSE_ALL);
    char note[TL_CARD_NOTE];

    tl_checkout_note(note, checkout);
    if (tl_card_session_ok(k) && checkout->deed[0] == '\0')
        keep_deed(k, checkout);
    if (tl_card_session_ok(k) && note[0] != '\0' && strcmp(note, checkout->note) != 0)
        ask_person(k, checkout, note);
    (void)tl_card_session_write(
        k,
        "UPDATE card_checkout SET done = ?, again_s = ?, state = ?, paid_s = ?, paid_minor = ?,"
        " refunded_minor = ?, charged_back_minor = ?, posted_minor = ?, closed_minor = ?, note = "
        "?, deed = ? WHERE id"
        " = ?",
        TL_VALUES(checkout->due, posted < tl_course_target(c) ? k->now_s + HELD_S : 0, c->state,
                  c->at_s[TL_CAUSE_PAYMENT], c->paid_minor, c->back_minor[TL_CAUSE_REFUND],
                  c->back_minor[TL_CAUSE_CHARGEBACK], posted, tl_course_aside(c), note,
                  checkout->deed, checkout->id));
}

/* A payer may wait for the page, and the next round posts what this could not. */
static void post(struct tl_card_session *k, struct tl_checkout *checkout)
{
    struct tl_payments_lock lock = {.ws = NULL};

    if (tl_card_session_ok(k))
        k->status = tl_workspace_reach(k->ws, k->why);
    if (k->status == TL_OK)
        k->status = tl_payments_lock_all(&lock, k->ws, TL_LOCK_BRIEFLY, k->why);
    for (uint32_t i = 0; k->status == TL_OK && turn(k, checkout); i++)
        if (i == TURNS_MAX)
            tl_card_session_fail(k, TL_ERR_LIMIT, NULL, "a card payment's entries do not end");
    tl_payments_unlock(&lock);
}

static void settle_once(struct tl_card_session *k, const char *id)
{
    struct tl_checkout checkout;

    if (tl_checkout_load(k, id, &checkout)) {
        tl_checkout_keep_failure(k, &checkout);
        if (checkout.course.state == TL_COURSE_PAID)
            post(k, &checkout);
        finish(k, &checkout);
    }
    tl_checkout_free(&checkout);
}

/* `busy_s` only saves work.  Two programs cannot intend different entries under one number. */
void tl_checkout_settle(struct tl_card_session *k, const char *id)
{
    const struct tl_cell cell = tl_cell_text(id);
    struct tl_why ignored = {0};
    struct tl_card_session after = *k;

    if (tl_card_session_write(
            k,
            "UPDATE card_checkout SET busy_s = ? WHERE id = ? AND busy_s NOT BETWEEN ?"
            " AND ?",
            TL_VALUES(k->now_s, cell, k->now_s - BUSY_S, k->now_s + BUSY_S)) != 1)
        return;
    do
        settle_once(k, id);
    while (tl_card_session_ok(k) &&
           tl_db_number(k->db, "SELECT due - done FROM card_checkout WHERE id = ?", &cell, 1, 0) >
               0);
    after.why = &ignored;
    tl_db_reset(k->db);
    (void)tl_card_session_write(&after, "UPDATE card_checkout SET busy_s = 0 WHERE id = ?", &cell,
                                1);
}
