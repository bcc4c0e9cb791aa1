/* Stops automatic payments: in the records at once, and on the ledger as soon as it answers. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/labels.h"
#include "records/on_way.h"
#include "tables/stored_numbers.h"

struct stop {
    struct tl_id case_id;
    int64_t made_s;
    bool was_on;
    bool done;
    bool found;
};

static struct stop stop_load(struct tl_card_session *k, const char *id)
{
    struct stop s = {.found = false};

    if (tl_card_session_ok(k))
        TL_FIRST_ROW (row, k->db,
                      "SELECT case_id, made_s, was_on, done FROM card_stop WHERE id = ?",
                      TL_VALUES(id)) {
            s.found = tl_cell_to_case(&s.case_id, tl_row_cell(row, "case_id"));
            s.made_s = tl_row_int(row, "made_s");
            s.was_on = tl_row_int(row, "was_on") != 0;
            s.done = tl_row_int(row, "done") != 0;
        }
    return s;
}

/* It stands on the ledger, and is not a card that the debtor has authorized since. */
static bool is_to_revoke(struct tl_card_session *k, const struct stop *s)
{
    struct tl_autopay_debt *debt = tl_autopay_debt_new(k, &s->case_id);
    struct tl_mandate m;
    const bool revoke = debt->authorized &&
                        !(tl_mandate_load(k, debt->mandate, &m) && m.state < TL_MANDATE_STOPPED);

    tl_mem_free(debt);
    return revoke;
}

/* Gives the revocation's record, or 0. */
static uint64_t record(struct tl_card_session *k, const char *id, const struct stop *s)
{
    const bool revoke = !s->done && is_to_revoke(k, s);
    struct tl_act_step step = {.type = TL_ENTRY_AUTOPAY_REVOKE};
    struct tl_action_session a;
    uint64_t leaf = 0;

    TL_FORMAT(step.ref, "stop-%s", id);
    tl_card_debts_open(k, &a);
    step.debt = tl_card_debt(&a, &s->case_id);
    a.on = tl_card_day(s->made_s);
    if (revoke && step.debt != SIZE_MAX)
        (void)tl_card_entry_post(&a, step, &(union tl_body){0}, &leaf);
    else
        (void)tl_card_entry_find(&a, &s->case_id, step.type, step.ref, &leaf);
    tl_card_debts_close(k, &a);
    (void)tl_card_session_write(k, "UPDATE card_stop SET done = 1 WHERE id = ? AND done = 0",
                                TL_VALUES(id));
    return leaf;
}

void tl_stop_record(struct tl_card_session *k, const char *id)
{
    const struct stop s = stop_load(k, id);

    if (s.found)
        (void)record(k, id, &s);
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
    out->in_flight =
        tl_on_way_minor(&ws->records, case_id, TL_ON_WAY(DEBIT)) > 0 ||
        tl_db_number(k.db,
                     "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id = s.checkout"
                     " WHERE s.case_id = ? AND c.automatic = 1 AND c.state = " SQL_COURSE_OPEN
                     " AND c.answered < 2",
                     TL_VALUES(TL_ID_TEXT(case_id)), 0) > 0;
    if (!tl_card_session_ok(&k))
        return k.status;
    k.why = &cause;
    out->leaf = record(&k, id, &s);
    out->recorded = tl_card_session_ok(&k);
    out->was_on = s.was_on || out->leaf != 0;
    if (!out->recorded)
        tl_warn(tl_workspace_listener(ws), NULL,
                "a stop of automatic payments is stored, but not on the ledger yet: %s",
                cause.text);
    return TL_OK;
}
