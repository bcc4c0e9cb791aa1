/* Opens the hosted page for a payment, and tells the debtor what became of it. */
#include "mandate.h"

#include "autopay/store.h"
#include "records/labels.h"
#include "work/due.h"

#include <string.h>

/* ---- opening ---- */

static void check_share(struct tl_action_session *a, struct tl_course *c,
                        const struct tl_card_share *share, bool alone)
{
    const size_t before = a->debts;
    const size_t at = tl_card_debt(a, &share->case_id);
    const struct tl_act_debt *debt = at != SIZE_MAX ? &a->debt[at] : NULL;

    if (debt == NULL || a->debts == before || debt->former || debt->c.holder != a->self ||
        !tl_act_owes(debt) || (debt->c.disputes.count > 0 && !alone)) {
        tl_act_fail(a, TL_ERR_REFUSED, "debt", "a debt cannot be paid here now");
        return;
    }
    if (c->shares == 0)
        c->currency = debt->c.currency;
    if (debt->c.currency != c->currency || !tl_card_takes(c->currency))
        tl_act_fail(a, TL_ERR_REFUSED, "debt", "a debt's currency cannot be paid by card");
    if (share->amount_minor <= 0 ||
        share->amount_minor > tl_undisputed(&debt->c, tl_case_owed(&debt->c, a->book->closed_on)))
        tl_act_fail(a, TL_ERR_REFUSED, "amount", "an amount is not between zero and the balance");
    c->share[c->shares++] =
        (struct tl_course_share){.case_id = share->case_id, .amount_minor = share->amount_minor};
}

static int64_t sum_of(const struct tl_course *c)
{
    int64_t sum = 0;

    for (size_t i = 0; i < c->shares; i++)
        sum += c->share[i].amount_minor;
    return sum;
}

static void keep_new(struct tl_card_session *k, const struct tl_card_visit *visit,
                     const struct tl_card_shares *shares, const char *id)
{
    struct tl_checkout checkout = {.debtor = visit->debtor};
    struct tl_action_session a;

    (void)memcpy(checkout.id, id, TL_CARD_ID);
    (void)snprintf(checkout.message, sizeof checkout.message, "%s",
                   visit->message != NULL ? visit->message : "");
    tl_card_debts_open(k, &a);
    for (size_t i = 0; i < shares->count && a.status == TL_OK; i++)
        check_share(&a, &checkout.course, &shares->item[i], shares->count == 1);
    tl_card_debts_close(k, &a);
    if (tl_card_session_ok(k) && (sum_of(&checkout.course) < TL_CARD_LEAST_MINOR ||
                                  sum_of(&checkout.course) > TL_CARD_MOST_MINOR))
        tl_card_session_fail(k, TL_ERR_RANGE, "amount", "a card cannot pay that amount");
    if (tl_card_session_ok(k))
        k->status = k->processor->kind->is_live(k->processor, &checkout.live, k->why);
    if (k->status != TL_OK)
        return;
    tl_db_begin(k->db);
    tl_checkout_insert(k, &checkout);
    tl_card_session_commit(k);
}

enum tl_status tl_card_checkout(struct tl_workspace *ws, const struct tl_processor *processor,
                                const struct tl_card_visit *visit,
                                const struct tl_card_shares *shares, struct tl_card_page *page,
                                struct tl_why *why)
{
    struct tl_checkout checkout;
    struct tl_card_session k;

    *page = (struct tl_card_page){.id = ""};
    tl_card_session_open(&k, ws, processor, why);
    if (shares->count == 0 || shares->count > TL_CARD_DEBTS_MAX)
        tl_card_session_fail(&k, TL_ERR_RANGE, "debt", "a card payment is for 1 to 32 debts");
    if (k.status != TL_OK)
        return k.status;
    tl_card_session_id(&k, page->id, visit->key,
                       tl_bytes(shares->item, shares->count * sizeof shares->item[0]));
    if (!tl_checkout_load(&k, page->id, &checkout)) {
        keep_new(&k, visit, shares, page->id);
        (void)tl_checkout_load(&k, page->id, &checkout);
    }
    /* For a repeat, the processor gives the page that it made before. */
    if (checkout.course.state == TL_COURSE_OPEN && k.now_s < checkout.made_s + TL_CARD_PAGE_S)
        tl_card_page_ask(&k,
                         &(struct tl_card_order){.id = page->id,
                                                 .amount_minor = sum_of(&checkout.course),
                                                 .currency = checkout.course.currency,
                                                 .until_s = checkout.made_s + TL_CARD_PAGE_S,
                                                 .visit = visit},
                         page);
    tl_checkout_free(&checkout);
    return tl_card_session_end(&k);
}

/* ---- afterward ---- */

static struct tl_json *outcome_of(const char *state, const struct tl_id *case_id, uint8_t debtor,
                                  const char *deed)
{
    struct tl_json *out = tl_json_object();

    tl_json_set_str(out, "state", state);
    tl_json_set(out, "case", tl_json_hex(tl_bytes(case_id->b, TL_ID_BYTES)));
    tl_json_set_int(out, "debtor", debtor);
    if (deed[0] != '\0')
        tl_json_set_str(out, "deed", deed);
    return out;
}

enum tl_status tl_card_outcome(struct tl_workspace *ws, const char *id, struct tl_json **out,
                               struct tl_why *why)
{
    struct tl_checkout checkout;
    const struct tl_course *c = &checkout.course;
    struct tl_mandate m;
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    if (tl_checkout_load(&k, id, &checkout)) {
        *out = outcome_of(tl_course_states[c->state], &c->share[0].case_id, checkout.debtor,
                          checkout.deed);
        tl_json_set_int(*out, "amount_minor", c->paid_minor > 0 ? c->paid_minor : sum_of(c));
        tl_json_set_int(*out, "currency", c->currency);
    } else if (tl_mandate_load(&k, id, &m)) {
        *out = outcome_of(m.state == TL_MANDATE_ASKED    ? "open"
                          : m.state == TL_MANDATE_ACTIVE ? "saved"
                                                         : "stopped",
                          &m.case_id, m.debtor, m.deed);
    } else {
        tl_card_session_fail(&k, TL_ERR_NOT_FOUND, "id", "there is no such card payment");
    }
    tl_checkout_free(&checkout);
    return k.status;
}

/* Facts that are not posted yet, bank payments that are pending, and charges without an answer. */
static int64_t coming_of(struct tl_card_session *k, const struct tl_id *case_id)
{
    char hex[TL_ACT_HEX];

    if (!tl_card_session_ok(k))
        return 0;
    return tl_db_number(
        k->db,
        "SELECT CAST(coalesce(sum(s.amount_minor), 0) AS INTEGER) FROM card_share s JOIN"
        " card_checkout c ON c.id = s.checkout WHERE s.case_id = ? AND c.state IN (0, 1) AND"
        " (c.due <> c.done OR c.state = 1 OR (c.automatic = 1 AND c.made_s > ?))",
        TL_CELLS(tl_cell_case(hex, case_id), tl_cell_int(k->now_s - TL_CARD_REPEAT_S)), 0);
}

int64_t tl_autopay_debits_coming(struct tl_card_session *k, const struct tl_id *case_id)
{
    char hex[TL_ACT_HEX];

    if (!tl_card_session_ok(k) || !tl_debits_in_use(k->db))
        return 0;
    return tl_db_number(k->db,
                        "SELECT CAST(coalesce(sum(amount_minor), 0) AS INTEGER) FROM debit WHERE"
                        " case_id = ? AND state = ? AND (posted = 0 OR synced <> version)",
                        TL_CELLS(tl_cell_case(hex, case_id), tl_cell_int(TL_DEBIT_SENT)), 0);
}

enum tl_status tl_card_or_debit_coming(struct tl_workspace *ws, const struct tl_id *case_id,
                                       int64_t *minor, struct tl_why *why)
{
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    *minor = coming_of(&k, case_id) + tl_autopay_debits_coming(&k, case_id);
    return tl_card_session_end(&k);
}

/* What no share has room for counts for the last. */
static int64_t held_in(const struct tl_course *c, const struct tl_id *case_id)
{
    int64_t parts[TL_CARD_DEBTS_MAX];
    const int64_t rest = tl_course_waiting(c, parts);

    for (size_t i = 0; i < c->shares; i++)
        if (memcmp(c->share[i].case_id.b, case_id->b, TL_ID_BYTES) == 0)
            return parts[i] + (i + 1u == c->shares ? rest : 0);
    return 0;
}

static int64_t held_of(struct tl_card_session *k, const struct tl_id *case_id)
{
    char hex[TL_ACT_HEX];
    struct tl_json *ids = tl_card_session_texts(
        k,
        "SELECT c.id FROM card_share s JOIN card_checkout c ON c.id = s.checkout WHERE s.case_id ="
        " ? AND (c.again_s > 0 OR (c.state = ? AND c.due <> c.done))",
        TL_CELLS(tl_cell_case(hex, case_id), tl_cell_int(TL_COURSE_PAID)));
    int64_t minor = 0;

    for (size_t i = 0; i < tl_json_count(ids); i++) {
        struct tl_checkout checkout;

        if (tl_checkout_load(k, tl_json_chars(tl_json_at(ids, i)), &checkout))
            minor += held_in(&checkout.course, case_id);
        tl_checkout_free(&checkout);
    }
    tl_json_free(ids);
    return minor;
}

enum tl_status tl_card_held(struct tl_workspace *ws, const struct tl_id *case_id, int64_t *minor,
                            struct tl_why *why)
{
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    *minor = held_of(&k, case_id);
    return tl_card_session_end(&k);
}

/* Money is on its way before it is held, so it is read in that order. */
int64_t tl_card_unposted(struct tl_card_session *k, const struct tl_id *case_id)
{
    const int64_t coming = coming_of(k, case_id) + tl_autopay_debits_coming(k, case_id);

    return coming + held_of(k, case_id);
}
