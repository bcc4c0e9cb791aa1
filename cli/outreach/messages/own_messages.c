/* Sends the drafts that no due step asks for: staff's own, thanks, statements and early reminders.
 */
#include "drafts.h"

#include "monthly.h"
#include "thanks.h"

#include "base/today.h"
#include "tables/stored_numbers.h"

/* Each try reads the vault, so a lasting cause is not looked at in every pass. */
#define LATER_S        900
#define THANKS_LATER_S 3600

static enum tl_status drop(struct tl_pass *p, const struct tl_stored_draft *draft,
                           const struct tl_own_row *own, struct tl_why *why)
{
    tl_db_begin(p->records->db);
    if (tl_drafts_drop(p->records, draft) && tl_draft_is_monthly(draft) && !own->outdated)
        tl_monthly_note_refusal(p->records, own->reason);
    return tl_records_commit(p->records->db, why);
}

/* Nobody needs to mend thanks or a monthly statement that no hour of today allows. */
static enum tl_status drop_if_blocked(struct tl_pass *p, const struct tl_stored_draft *draft,
                                      struct tl_why *why)
{
    struct tl_own_row own;
    enum tl_status status = tl_own_row_make(&own, p, draft, 0, why);

    if (status == TL_OK && own.reason[0] != '\0')
        status = drop(p, draft, &own, why);
    tl_own_row_free(&own);
    return status;
}

static enum tl_status send_one(struct tl_pass *p, const struct tl_stored_draft *draft,
                               struct tl_why *why)
{
    const bool thanks = tl_draft_is_thanks(draft);
    const int64_t later_s = tl_now_s() + (thanks ? THANKS_LATER_S : LATER_S);
    struct tl_own_row own;
    enum tl_status status = tl_own_row_make(&own, p, draft, tl_now_s(), why);

    if (status == TL_OK && own.outdated) {
        status = drop(p, draft, &own, why);
    } else if (status == TL_OK && own.reason[0] != '\0') {
        tl_own_message_waits(p, draft, (struct tl_delay){.reason = own.reason, .retry_s = later_s});
        if (tl_draft_is_automatic(draft))
            status = drop_if_blocked(p, draft, why);
    } else if (status == TL_OK) {
        const struct tl_outgoing_step *step = &own.o.step[own.row->place[0].step];

        p->first_new_leaf = own.o.book->next;
        p->own = draft;
        p->own_export = &own.o;
        p->statement = own.statement;
        status = tl_handoff_row(p, &own.o, own.row, why);
        p->own = NULL;
        p->own_export = NULL;
        p->statement = NULL;
        if (step->out)
            tl_own_message_waits(
                p, draft,
                (struct tl_delay){
                    step->reason, step->code,
                    step->retry_s > (thanks ? TL_NEXT_PASS : 0) ? step->retry_s : later_s, false});
    }
    tl_own_row_free(&own);
    return status == TL_OK ? tl_db_status(p->records->db, why) : status;
}

enum tl_status tl_own_messages_send(struct tl_pass *p, struct tl_why *why)
{
    struct tl_gate_verdict verdict;
    struct tl_stored_drafts all;
    enum tl_status status;

    if (p->request->mode != TL_SEND_LIVE)
        return TL_OK;
    status = tl_thanks_collect(p, why);
    if (status == TL_OK)
        status = tl_monthly_collect(p, why);
    /* A wait of over two days was set while the clock was ahead. */
    all = tl_drafts_read(p->records,
                         TL_DRAFT_SELECT "d.kind IN (" SQL_DRAFT_OWN ", " SQL_DRAFT_EARLY
                                         ") AND ? NOT BETWEEN d.retry_s - 172800 "
                                         "AND d.retry_s - 1 AND d.code <> " TL_DRAFT_AHEAD
                                         " AND" TL_DRAFT_PENDING " ORDER BY d.changed_s, d.id",
                         TL_VALUES(tl_now_s()));
    p->served = tl_json_object();
    for (size_t i = 0; i < all.count && status == TL_OK; i++)
        if (tl_guards_hold(p, tl_draft_is_thanks(&all.item[i]) ? TL_GATE_NOTIFY : TL_GATE_ASK,
                           &all.item[i].case_id, &verdict))
            tl_own_message_waits(p, &all.item[i], tl_delay_held(&verdict));
        else
            status = send_one(p, &all.item[i], why);
    tl_json_free(p->served);
    p->served = NULL;
    tl_thanks_note_coming(p);
    if (status == TL_OK && all.count > 0)
        status = tl_ledger_record(p->ws, &p->flagged, why);
    tl_drafts_free(&all);
    return status == TL_OK ? tl_db_status(p->records->db, why) : status;
}
