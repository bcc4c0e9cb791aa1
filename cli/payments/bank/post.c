/* Sends what the register intends, and notes what became of it.
 *
 * Each entry's reference follows from its item, so sending one again has no effect. */

#include "private.h"

#include "base/tell.h"
#include "base/today.h"
#include "client/names.h"
#include "import/import.h"
#include "reporting/table.h"

#include "tl/contract.h"

#define BATCH    1024u
#define CODE_MAX 4u

struct post_sender {
    struct tl_bank_session *b;
    struct tl_batch batch;
    size_t item;
    bool fits;
};

static void add(struct post_sender *s, const struct tl_share *share, struct tl_entry entry,
                const void *body)
{
    entry.case_id = share->id;
    s->fits = s->fits && tl_batch_add_entry(&s->batch, &entry, body, s->item + 1u);
}

/* Equal payments may be linked crosswise, so the one that goes back may be dated after the return.
 * An earlier reversal would pass for what an earlier list has shown. */
static int32_t return_day(const struct post_sender *s, const struct tl_bank_item *item,
                          const struct tl_share *share)
{
    return (int32_t)tl_greater(item->line.booked_on,
                               tl_db_number(s->b->book->db,
                                            "SELECT max(paid_day) FROM payment WHERE case_id = ? "
                                            "AND payment = ? AND amount_minor > 0",
                                            TL_VALUES(TL_ID_TEXT(&share->id), share->payment), 0));
}

/* Earlier releases always gave the reversal the bank's day. */
static int32_t reversed_on(const struct post_sender *s, const struct tl_bank_item *item,
                           const struct tl_share *share)
{
    const int32_t on = return_day(s, item, share);

    return tl_db_number(s->b->book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND type = 'PAYMENT_REVERSAL' AND "
                        "ref = ? AND date = ?",
                        TL_VALUES(TL_ID_TEXT(&share->id), share->payment, TL_DATE(on)), 0) != 0
               ? on
               : item->line.booked_on;
}

static void add_return(struct post_sender *s, const struct tl_bank_item *item,
                       const struct tl_share *share)
{
    const struct tl_bytes name = tl_bytes_str(share->payment);
    const struct tl_bytes code = tl_bytes_str(item->line.code);
    struct tl_entry entry = {.type = TL_ENTRY_PAYMENT_REVERSAL,
                             .value_date = return_day(s, item, share),
                             .ext_ref = name};

    add(s, share, entry,
        &(struct tl_body_reversal){.payment = name,
                                   .reason = (uint8_t)tl_bank_return_reason(&item->line)});
    entry.type = TL_ENTRY_RETURN_CODE;
    /* A debit's code follows from its record. */
    if (code.len > 0 && code.len <= CODE_MAX && !tl_bank_session_is_debit(s->b, share) &&
        tl_rules_have_type(tl_names(s->b->ws->client)->rules, entry.type))
        add(s, share, entry, &(struct tl_body_return_code){.payment = name, .code = code});
}

static void add_undo(struct post_sender *s, const struct tl_bank_item *item,
                     const struct tl_share *share)
{
    const struct tl_bytes name = tl_bytes_str(share->payment);
    const int32_t today = tl_today();
    struct tl_entry entry = {.type = TL_ENTRY_PAYMENT_REVERSAL,
                             .value_date =
                                 today > item->line.booked_on ? today : item->line.booked_on,
                             .ext_ref = name};

    if (item->line.amount_minor > 0) {
        add(s, share, entry,
            &(struct tl_body_reversal){.payment = name, .reason = TL_REVERSAL_ERROR});
        return;
    }
    entry.type = TL_ENTRY_UNDO;
    if (tl_item_is_refund(item)) {
        add(s, share, entry,
            &(struct tl_body_undo){.about = TL_ENTRY_REFUND_PAID,
                                   .entry_ref = name,
                                   .entry_on = tl_refund_day(item),
                                   .amount_minor = share->minor});
        return;
    }
    entry.ext_ref = tl_bytes_str(tl_item_payment(&s->b->all, item));
    add(s, share, entry,
        &(struct tl_body_undo){.about = TL_ENTRY_PAYMENT_REVERSAL,
                               .entry_ref = name,
                               .entry_on = reversed_on(s, item, share),
                               .payment = name});
}

/* The parts of a divided payment take its place, on its own day. */
static void add_divisions(struct post_sender *s, const struct tl_bank_item *item,
                          struct tl_share share)
{
    while (tl_bundle_step_back(&s->b->all, &share))
        add(s, &share,
            (struct tl_entry){.type = TL_ENTRY_PAYMENT_REVERSAL,
                              .value_date = tl_item_paid_on(item),
                              .ext_ref = tl_bytes_str(share.payment)},
            &(struct tl_body_reversal){.payment = tl_bytes_str(share.payment),
                                       .reason = TL_REVERSAL_ERROR});
}

static void add_share(struct post_sender *s, const struct tl_bank_item *item,
                      const struct tl_share *share)
{
    if (item->line.amount_minor > 0 && !tl_item_owns(item, share))
        return;
    if (item->line.amount_minor > 0 && item->state == TL_ITEM_POSTING)
        add_divisions(s, item, *share);
    if (item->state == TL_ITEM_UNDOING)
        add_undo(s, item, share);
    else if (tl_item_is_refund(item))
        add(s, share,
            (struct tl_entry){.type = TL_ENTRY_REFUND_PAID,
                              .value_date = tl_refund_day(item),
                              .ext_ref = tl_bytes_str(share->payment)},
            &(struct tl_body_refund){share->minor});
    else if (item->line.amount_minor < 0)
        add_return(s, item, share);
    else
        add(s, share,
            (struct tl_entry){.type = TL_ENTRY_PAYMENT,
                              .value_date = tl_item_paid_on(item),
                              .ext_ref = tl_bytes_str(share->payment)},
            &(struct tl_body_payment){.amount_minor = share->minor,
                                      .method = (uint8_t)item->line.method});
}

static bool is_intended(const struct tl_bank_item *item)
{
    return item->state == TL_ITEM_POSTING || item->state == TL_ITEM_UNDOING;
}

/* ---- afterward ---- */

static void to_inbox(struct tl_bank_item *item, const char *reason)
{
    item->attempt++;
    item->manual = true;
    item->chosen.count = 0;
    item->chosen.other = "";
    tl_item_end(item, TL_ITEM_WAITING, reason);
}

/* Another program may have finished it, and a person undone it since. */
static bool is_unchanged(const struct tl_bank_session *b, const struct tl_bank_item *item)
{
    return tl_db_number(b->records->db,
                        "SELECT 1 FROM bank_entry WHERE id = ? AND state = ? AND attempt = ?",
                        TL_VALUES(item->id, tl_item_state_names[item->state], item->attempt),
                        0) == 1;
}

static void mark(struct tl_bank_session *b, struct tl_bank_item *item)
{
    bool unchanged;

    if (item->state == TL_ITEM_POSTING && item->denials == 0) {
        tl_db_put(b->records->db,
                  "UPDATE bank_entry SET state = 'posted' WHERE id = ? AND attempt = ? AND state ="
                  " 'posting'",
                  TL_VALUES(item->id, item->attempt));
        item->state = TL_ITEM_POSTED;
        return;
    }
    unchanged = is_unchanged(b, item);
    if (item->state == TL_ITEM_UNDOING && item->denials > 0)
        tl_item_end(item, TL_ITEM_POSTED, "the contract denied its undo");
    else if (item->state == TL_ITEM_UNDOING)
        to_inbox(item, strcmp(item->chosen.reason, tl_item_maybe_listed) == 0
                           ? tl_item_maybe_listed
                           : "a person has undone it");
    else if (item->denials >= item->chosen.count && item->line.amount_minor > 0)
        to_inbox(item, "the contract denied its payment");
    else
        tl_item_end(item, TL_ITEM_POSTED, "the contract denied a part of it");
    if (unchanged)
        tl_bank_session_write_item(b, item);
}

static void take_faults(struct tl_bank_session *b, const struct tl_faults *faults)
{
    for (size_t i = 0; i < faults->count; i++) {
        const struct tl_entry_fault *fault = &faults->item[i];
        struct tl_bank_item *item = fault->line > 0 ? b->all.item[fault->line - 1u] : NULL;

        if (item == NULL)
            continue;
        item->denials += fault->type == TL_DECISION_DENIED && fault->about != TL_ENTRY_RETURN_CODE;
        b->flagged++;
        tl_warn(tl_workspace_listener(b->ws), NULL, "entry %.*s was %s: %s", TL_ITEM_SHOWN,
                item->id, tl_faults_prose(fault), fault->why);
    }
}

enum tl_status tl_bank_session_post(struct tl_bank_session *b, struct tl_why *why)
{
    const struct tl_import_plan plan = {.client = b->ws->client, .batch = BATCH};
    struct post_sender s = {.b = b, .fits = true};
    struct tl_import_result result = {0};
    enum tl_status status = TL_OK;

    for (; s.item < b->all.count; s.item++) {
        const struct tl_bank_item *item = b->all.item[s.item];

        for (size_t i = 0; is_intended(item) && i < item->chosen.count; i++)
            add_share(&s, item, &item->chosen.share[i]);
    }
    if (!s.fits)
        status = tl_why_set(why, TL_ERR_RANGE, "an amount or a date is out of range");
    if (status == TL_OK && s.batch.count > 0)
        status = tl_import_run(&result, &s.batch, &plan, why);
    if (status == TL_OK && s.batch.count > 0) {
        take_faults(b, &result.faults);
        tl_db_begin(b->records->db);
        for (size_t i = 0; i < b->all.count; i++)
            if (is_intended(b->all.item[i]))
                mark(b, b->all.item[i]);
        status = tl_records_commit(b->records->db, why);
    }
    tl_faults_free(&result.faults);
    tl_batch_free(&s.batch);
    return status;
}
