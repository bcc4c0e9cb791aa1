/* Stops automatic payments: in the records at once, and on the ledger as soon as it answers. */
#include "private.h"

#include "autopay/authorization.h"
#include "base/mem.h"
#include "base/tell.h"
#include "records/labels.h"
#include "records/on_way.h"
#include "tables/stored_numbers.h"

struct stop {
    struct tl_id case_id;
    int64_t made_s;
    bool was_on;
    bool whole; /* it is for all debts of the plan */
    bool done;
    bool found;
};

static struct stop stop_load(struct tl_card_session *k, const char *id)
{
    struct stop s = {.found = false};

    if (tl_card_session_ok(k))
        TL_FIRST_ROW (row, k->db,
                      "SELECT case_id, made_s, was_on, whole, done FROM card_stop WHERE id = ?",
                      TL_VALUES(id)) {
            s.found = tl_cell_to_case(&s.case_id, tl_row_cell(row, "case_id"));
            s.made_s = tl_row_int(row, "made_s");
            s.was_on = tl_row_int(row, "was_on") != 0;
            s.whole = tl_row_int(row, "whole") != 0;
            s.done = tl_row_int(row, "done") != 0;
        }
    return s;
}

/* It stands on the ledger, and is not a card that the debtor has authorized since.  `*goes_on`:
 * that card still pays other debts. */
static bool is_to_revoke(struct tl_card_session *k, const struct tl_id *case_id, bool *goes_on)
{
    struct tl_autopay_debt *debt = tl_autopay_debt_new(k, case_id);
    struct tl_mandate m;
    const struct tl_mandate_share *share = debt->authorized && tl_mandate_load(k, debt->mandate, &m)
                                               ? tl_mandate_share_of(&m, case_id)
                                               : NULL;
    const bool revoke = debt->authorized && (share == NULL || share->state >= TL_MANDATE_STOPPED);

    *goes_on = share != NULL && m.state < TL_MANDATE_STOPPED;
    tl_mem_free(debt);
    return revoke;
}

static bool is_in_flight(struct tl_card_session *k, const struct tl_id *case_id)
{
    return tl_on_way_minor(&k->ws->records, case_id, TL_ON_WAY(DEBIT)) > 0 ||
           tl_db_number(k->db,
                        "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id ="
                        " s.checkout WHERE s.case_id = ? AND c.automatic = 1 AND c.state "
                        "= " SQL_COURSE_OPEN " AND c.answered < 2",
                        TL_VALUES(TL_ID_TEXT(case_id)), 0) > 0;
}

static struct tl_plan_debts debts_of(struct tl_card_session *k, const struct stop *s)
{
    struct tl_plan_debts all = {.id = NULL};
    struct tl_action_session a;

    if (!s->whole) {
        TL_APPEND(all.id, all.count, all.cap, s->case_id);
        return all;
    }
    tl_card_debts_open(k, &a);
    if (a.status == TL_OK)
        all = tl_autopay_debts_of(a.book, &s->case_id);
    tl_card_debts_close(k, &a);
    return all;
}

/* Revokes what stands on each debt, in one envelope.  Only the ledger tells which debts a plan has,
 * so the cards of the others are stopped here.  No card is charged while it does not answer. */
static void record(struct tl_card_session *k, const char *id, const struct stop *s,
                   struct tl_autopay_stopped *out)
{
    const struct tl_plan_debts all = debts_of(k, s);
    bool *revoke = tl_mem_new(all.count + 1u, sizeof *revoke);
    struct tl_act_step step = {.type = TL_ENTRY_AUTOPAY_REVOKE};
    struct tl_action_session a;
    bool goes_on = false;

    for (size_t i = 0; i < all.count && !s->done; i++) {
        if (memcmp(all.id[i].b, s->case_id.b, TL_ID_BYTES) != 0)
            (void)tl_card_session_write(
                k,
                "UPDATE card_mandate SET state = " SQL_MANDATE_STOPPED
                " WHERE case_id = ? AND made_s <= ? AND state < " SQL_MANDATE_STOPPED,
                TL_VALUES(TL_ID_TEXT(&all.id[i]), s->made_s));
        revoke[i] = is_to_revoke(k, &all.id[i], &goes_on);
    }
    TL_FORMAT(step.ref, "%s%s", goes_on && !s->whole ? TL_SHARE_END_PREFIX : "stop-", id);
    tl_card_debts_open(k, &a);
    a.on = tl_card_day(s->made_s);
    (void)tl_card_entries_post(&a, step, &(struct tl_card_entries){all.id, all.count, revoke, NULL},
                               &out->leaf);
    tl_card_debts_close(k, &a);
    for (size_t i = 0; i < all.count && tl_card_session_ok(k); i++)
        out->in_flight = out->in_flight || is_in_flight(k, &all.id[i]);
    (void)tl_card_session_write(k, "UPDATE card_stop SET done = 1 WHERE id = ? AND done = 0",
                                TL_VALUES(id));
    tl_mem_free(revoke);
    tl_mem_free(all.id);
}

void tl_stop_record(struct tl_card_session *k, const char *id)
{
    const struct stop s = stop_load(k, id);

    if (s.found)
        record(k, id, &s, &(struct tl_autopay_stopped){.leaf = 0});
}

enum tl_status tl_autopay_stop(struct tl_workspace *ws, const struct tl_id *case_id,
                               const char *key, struct tl_autopay_stopped *out, struct tl_why *why)
{
    struct tl_why cause = {0};
    struct tl_card_session k;
    char id[TL_CARD_ID];
    struct stop s;

    *out = (struct tl_autopay_stopped){.was_on = false};
    tl_card_session_open(&k, ws, NULL, why);
    if (k.status != TL_OK)
        return k.status;
    tl_card_session_id(&k, id, key, tl_bytes(case_id->b, TL_ID_BYTES));
    tl_stop_keep(&k, case_id, id);
    s = stop_load(&k, id);
    out->in_flight = is_in_flight(&k, case_id);
    if (!tl_card_session_ok(&k))
        return k.status;
    k.why = &cause;
    record(&k, id, &s, out);
    out->recorded = tl_card_session_ok(&k);
    out->was_on = s.was_on || out->leaf != 0;
    if (!out->recorded)
        tl_warn(tl_workspace_listener(ws), NULL,
                "a stop of automatic payments is stored, but not on the ledger yet: %s",
                cause.text);
    return TL_OK;
}
