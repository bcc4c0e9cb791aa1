/* What a person decides: a refund to the card, or that nothing is left to do.
 *
 * Staff only note a refund.  The program that has the processor's key sends it. */
#include "private.h"

#include "base/tell.h"

#define BEGIN_LEAST 6u

static void find(struct tl_card_session *k, const char *begin, char id[TL_CARD_ID])
{
    const char *typed = strncmp(begin, TL_CARD_PREFIX, strlen(TL_CARD_PREFIX)) == 0
                            ? begin + strlen(TL_CARD_PREFIX)
                            : begin;
    const size_t len = strspn(typed, "0123456789abcdef");
    char pattern[TL_CARD_ID + 1u];
    struct tl_json *ids;

    id[0] = '\0';
    if (len < BEGIN_LEAST || len >= TL_CARD_ID || typed[len] != '\0') {
        tl_card_session_fail(k, TL_ERR_USAGE, "id", "a card payment's id has 6 to 20 hex digits");
        return;
    }
    TL_FORMAT(pattern, "%.20s%%", typed);
    ids = tl_card_session_texts(k, "SELECT id FROM card_checkout WHERE id LIKE ? LIMIT 2",
                                TL_VALUES(pattern));
    if (tl_json_count(ids) == 1)
        TL_FORMAT_INTO(id, TL_CARD_ID, "%s", tl_json_chars(tl_json_at(ids, 0)));
    else if (tl_json_count(ids) == 0)
        tl_card_session_fail(k, TL_ERR_NOT_FOUND, "id", "no card payment has that id");
    else
        tl_card_session_fail(k, TL_ERR_USAGE, "id", "the ids of several card payments begin so");
    tl_json_free(ids);
}

/* For a person, who must decide on the whole story. */
static void load_quiet(struct tl_card_session *k, const char *begin, struct tl_checkout *checkout)
{
    char id[TL_CARD_ID];

    find(k, begin, id);
    if (tl_checkout_load(k, id, checkout) && checkout->due != checkout->done)
        tl_card_session_fail(k, TL_ERR_CONFLICT, "portal",
                             "its latest event is not on the ledger yet");
}

static void check_no_refund(struct tl_card_session *k, const char *id)
{
    if (tl_db_number(k->db, "SELECT count(*) FROM card_refund WHERE checkout = ? AND done = 0",
                     TL_VALUES(id), 0) > 0)
        tl_card_session_fail(k, TL_ERR_REFUSED, "portal", "a refund of this payment is on its way");
}

/* Counts the other payments `c` on a debt of this one that meet a condition. */
#define OTHERS(condition)                                                                          \
    "SELECT count(*) FROM card_share mine JOIN card_share s ON s.case_id = mine.case_id AND"       \
    " s.checkout <> mine.checkout JOIN card_checkout c ON c.id = s.checkout WHERE mine.checkout =" \
    " ? AND (" condition ")"
#define REFUNDING "SELECT 1 FROM card_refund r WHERE r.checkout = c.id AND r.done = 0"

/* Each payment on a debt counts the debt's credit as its own until a refund of it is posted. */
static void check_no_rival(struct tl_card_session *k, const char *id)
{
    check_no_refund(k, id);
    if (tl_db_number(k->db, OTHERS("EXISTS (" REFUNDING ")"), TL_VALUES(id), 0) > 0)
        tl_card_session_fail(k, TL_ERR_REFUSED, "portal",
                             "a refund of another payment on the same debt is on its way");
}

/* Money of another payment may have gone back, and the ledger would not show it yet. */
static bool is_credit_in_doubt(struct tl_card_session *k, const char *id)
{
    return tl_db_number(k->db,
                        OTHERS("(c.state = ? AND c.due <> c.done) OR EXISTS (" REFUNDING
                               " AND r.tried_s <> 0)"),
                        TL_VALUES(id, TL_COURSE_PAID), 0) > 0;
}

/* What waits, and the credit that it left on its debts.  It reads `amount`, if there is one. */
static int64_t refundable(struct tl_card_session *k, struct tl_checkout *checkout,
                          const struct tl_amount *amount, int64_t *minor)
{
    const struct tl_course *c = &checkout->course;
    int64_t room = tl_course_target(c) - tl_course_posted(c, TL_COURSE_ALL);
    struct tl_action_session a;

    tl_card_debts_open(k, &a);
    tl_checkout_look(&a, checkout);
    if (amount != NULL && (amount->text != NULL || amount->minor != 0) && a.status == TL_OK)
        *minor = tl_act_new_amount(&a, amount, c->currency);
    if (a.currency != 0 && a.currency != c->currency)
        tl_act_fail(&a, TL_ERR_USAGE, "amount", "the payment was in another currency");
    tl_card_debts_close(k, &a);
    for (size_t i = 0; i < c->shares; i++)
        room += tl_checkout_credit(c, i);
    return room > 0 ? room : 0;
}

static void keep_request(struct tl_card_session *k, const char *id, int64_t minor)
{
    const struct tl_cell checkout = tl_cell_text(id);
    char refund[TL_CARD_ID];
    char key[32];

    tl_db_begin(k->db);
    check_no_rival(k, id);
    TL_FORMAT(key, "refund %d",
              (int)tl_db_number(k->db, "SELECT count(*) FROM card_refund WHERE checkout = ?",
                                &checkout, 1, 0));
    tl_card_session_id(k, refund, key, tl_bytes_str(id));
    tl_db_put(k->db, "INSERT INTO card_refund VALUES (?, ?, ?, ?, 0, 0)",
              TL_VALUES(refund, checkout, minor, k->now_s));
    tl_card_session_commit(k);
}

enum tl_status tl_card_refund(struct tl_workspace *ws, const char *id,
                              const struct tl_amount *amount, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_checkout checkout;
    struct tl_card_session k;
    int64_t minor = 0;
    int64_t room;

    tl_card_session_open(&k, ws, NULL, why);
    load_quiet(&k, id, &checkout);
    room = refundable(&k, &checkout, amount, &minor);
    if (tl_card_session_ok(&k))
        check_no_rival(&k, checkout.id);
    if (tl_card_session_ok(&k) && (room == 0 || minor > room))
        k.status = tl_why_field(why, TL_ERR_REFUSED, "credit",
                                "only %s of this payment is credit or waits",
                                TL_MONEY(room, checkout.course.currency, TL_MONEY_FULL));
    if (tl_card_session_ok(&k))
        keep_request(&k, checkout.id, minor != 0 ? minor : room);
    tl_checkout_free(&checkout);
    tl_checkout_show(&k, checkout.id, sink);
    if (tl_card_session_ok(&k))
        tl_inform(tl_workspace_listener(ws), NULL, "the portal sends the refund when it next runs");
    return k.status;
}

/* What the portal would post by itself, once no dispute is open. */
static int64_t to_be_posted(const struct tl_course *c)
{
    int64_t parts[TL_CARD_DEBTS_MAX];
    int64_t sum = 0;

    (void)tl_course_waiting(c, parts);
    for (size_t i = 0; i < c->shares && !c->unexpected; i++)
        if ((c->share[i].held == NULL || c->share[i].for_dispute) && !tl_course_is_stuck(c, i))
            sum += parts[i];
    return sum;
}

/* A person who deals with another part of the note does not mean the money that needs nobody.
 * Gives that money, which still waits. */
static int64_t set_aside(struct tl_checkout *checkout)
{
    struct tl_course *c = &checkout->course;
    const int64_t waits = tl_course_target(c) - tl_course_posted(c, TL_COURSE_ALL);
    const int64_t kept = to_be_posted(c);
    char note[TL_CARD_NOTE];

    c->aside_minor = tl_course_aside(c) + (waits > 0 ? waits : 0);
    c->aside_after_minor = tl_course_back(c);
    tl_checkout_note(note, checkout);
    if (note[0] == '\0')
        return 0;
    c->aside_minor -= kept;
    return kept;
}

static void keep_closed(struct tl_card_session *k, struct tl_checkout *checkout, bool handled)
{
    struct tl_course *c = &checkout->course;
    const int64_t waits = tl_course_target(c) - tl_course_posted(c, TL_COURSE_ALL);
    const int64_t kept = handled ? set_aside(checkout) : to_be_posted(c);
    char note[TL_CARD_NOTE];

    if (!handled && waits > kept) {
        k->status = tl_why_field(k->why, TL_ERR_REFUSED, "handled",
                                 "%s of this payment is on no debt yet, so the note stays open; "
                                 "refund it, record it by hand, or pass it on",
                                 TL_MONEY(waits - kept, c->currency, TL_MONEY_FULL));
        return;
    }
    if (!handled) {
        c->aside_minor = tl_course_aside(c);
        c->aside_after_minor = tl_course_back(c);
    }
    tl_checkout_note(note, checkout);
    tl_db_begin(k->db);
    check_no_refund(k, checkout->id);
    if (tl_db_run(k->db,
                  "UPDATE card_checkout SET aside_minor = ?, closed_minor = ?, aside_after_minor ="
                  " ?, note = ?, closed = ?, again_s = ? WHERE id = ? AND due = ? AND posted_minor"
                  " = ? AND busy_s = 0",
                  TL_VALUES(c->aside_minor, c->aside_minor, c->aside_after_minor, note, note,
                            kept > 0 ? k->now_s : 0, checkout->id, checkout->due,
                            tl_course_posted(c, TL_COURSE_ALL))) != 1)
        tl_card_session_fail(k, TL_ERR_CONFLICT, "portal", "the payment is being posted");
    tl_card_session_commit(k);
    if (kept > 0 && tl_card_session_ok(k))
        tl_warn(tl_workspace_listener(k->ws), NULL,
                "%s still waits, and is posted when no dispute is open",
                TL_MONEY(kept, c->currency, TL_MONEY_FULL));
}

enum tl_status tl_card_close(struct tl_workspace *ws, const char *id, bool handled,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_checkout checkout;
    struct tl_card_session k;
    struct tl_action_session a;

    tl_card_session_open(&k, ws, NULL, why);
    load_quiet(&k, id, &checkout);
    /* The answer needs the node.  If that fails, it must do so before the payment is closed. */
    tl_card_debts_open(&k, &a);
    tl_checkout_look(&a, &checkout);
    tl_card_debts_close(&k, &a);
    if (tl_card_session_ok(&k))
        keep_closed(&k, &checkout, handled);
    tl_checkout_show(&k, checkout.id, sink);
    tl_checkout_free(&checkout);
    return tl_card_session_end(&k);
}

/* ---- sending ---- */

struct request {
    const char *id;
    char checkout[TL_CARD_ID];
    int64_t amount_minor;
    int64_t tried_s;
};

/* Gives why it was not sent, or NULL. */
static const char *send_refund(struct tl_card_session *k, const struct request *r,
                               struct tl_checkout *checkout, struct tl_card_fact *fact)
{
    enum tl_status status;

    if (r->tried_s == 0 && r->amount_minor > refundable(k, checkout, NULL, NULL))
        return "a refund was not sent, because the credit is gone";
    if (r->tried_s != 0 && k->now_s > r->tried_s + TL_CARD_REPEAT_S)
        return "the processor never said whether a refund was made";
    (void)tl_card_session_write(k,
                                "UPDATE card_refund SET tried_s = ? WHERE id = ? AND tried_s = 0",
                                TL_VALUES(k->now_s, r->id));
    if (!tl_card_session_ok(k))
        return NULL;
    status = k->processor->kind->refund(
        k->processor,
        &(struct tl_card_order){
            .id = r->id, .amount_minor = r->amount_minor, .payment = checkout->course.payment},
        fact, k->why);
    if (status == TL_ERR_REFUSED || (status == TL_OK && fact->kind != TL_FACT_REFUNDED))
        return "the processor did not make a refund";
    k->status = status;
    return NULL;
}

void tl_refund_send(struct tl_card_session *k, const char *refund)
{
    struct tl_card_fact fact = {.at_s = k->now_s};
    struct request r = {.id = refund};
    struct tl_checkout checkout;
    const char *alarm;

    TL_FIRST_ROW (row, k->db,
                  "SELECT checkout, amount_minor, tried_s FROM card_refund WHERE id = ?",
                  TL_VALUES(refund)) {
        TL_ROW_COPY(r.checkout, row, "checkout");
        r.amount_minor = tl_row_int(row, "amount_minor");
        r.tried_s = tl_row_int(row, "tried_s");
    }
    tl_checkout_settle(k, r.checkout);
    if (tl_checkout_load(k, r.checkout, &checkout) && checkout.due == checkout.done &&
        (r.tried_s != 0 || !is_credit_in_doubt(k, r.checkout))) {
        fact.live = checkout.live;
        alarm = send_refund(k, &r, &checkout, &fact);
        if (alarm != NULL)
            tl_checkout_alarm(k, r.checkout, alarm);
        tl_db_begin(k->db);
        if (alarm == NULL)
            tl_fact_insert(k, &fact);
        tl_db_put(k->db, "UPDATE card_refund SET done = 1 WHERE id = ?", TL_VALUES(refund));
        tl_card_session_commit(k);
        tl_checkout_settle(k, r.checkout);
    }
    tl_checkout_free(&checkout);
}
