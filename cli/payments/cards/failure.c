/* Stores why a payment failed, and ends the automatic payments that its payer has disowned. */
#include "private.h"

#include "records/labels.h"
#include "tables/stored_numbers.h"

/* An authorization that the debtor gave after the failure stands. */
static void stop(struct tl_card_session *k, const struct tl_checkout *checkout,
                 const struct tl_id *case_id)
{
    char hex[TL_ACT_HEX];
    char id[TL_CARD_ID];

    if (tl_db_number(
            k->db,
            "SELECT count(*) FROM card_mandate WHERE case_id = ? AND state = " SQL_MANDATE_ACTIVE
            " AND made_s"
            " > ?",
            TL_VALUES(tl_cell_case(hex, case_id), checkout->course.failed_s), 0) > 0)
        return;
    TL_TEXT(key, "disowned %s", checkout->id);
    tl_card_session_id(k, id, key, tl_bytes(case_id->b, TL_ID_BYTES));
    tl_stop_keep(k, case_id, id);
}

/* We cannot tell cards apart, so the payer's card on another debt may be the same one. */
static void stop_customer(struct tl_card_session *k, const struct tl_checkout *checkout)
{
    struct tl_json *ids = tl_json_array();
    struct tl_action_session a;
    char hex[TL_ACT_HEX];

    tl_card_debts_open(k, &a);
    if (a.status == TL_OK)
        TL_EACH_ROW (
            row, a.book->db,
            "SELECT o.case_id FROM name n JOIN case_now c ON c.case_id = n.case_id JOIN name"
            " o ON o.customer = n.customer JOIN case_now d ON d.case_id = o.case_id WHERE"
            " n.case_id = ? AND n.customer <> '' AND d.owner = c.owner",
            TL_VALUES(tl_cell_case(hex, &checkout->course.share[0].case_id)))
            tl_json_add(ids, tl_json_text(tl_row_bytes(row, "case_id")));
    tl_card_debts_close(k, &a);
    TL_EACH_ITEM (item, ids) {
        const char *other = tl_json_chars(item);
        struct tl_id id;

        if (tl_unhex(id.b, TL_ID_BYTES, other) &&
            tl_db_number(k->db,
                         "SELECT count(*) FROM card_mandate WHERE case_id = ? AND debtor = ? AND"
                         " state = " SQL_MANDATE_ACTIVE,
                         TL_VALUES(other, checkout->debtor), 0) > 0)
            stop(k, checkout, &id);
    }
    tl_json_free(ids);
}

static enum tl_failure reason_of(const struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;

    if (c->state == TL_COURSE_PAID)
        return c->back_minor[TL_CAUSE_CHARGEBACK] > 0 ? c->failure : TL_FAILURE_NONE;
    if (c->state != TL_COURSE_FAILED || c->failure != TL_FAILURE_NONE)
        return c->failure;
    return checkout->automatic ? TL_FAILURE_DECLINED : TL_FAILURE_REFUSED;
}

void tl_checkout_keep_failure(struct tl_card_session *k, const struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    const struct tl_cell id = tl_cell_text(checkout->id);
    const enum tl_failure reason = reason_of(checkout);

    if (reason != TL_FAILURE_NONE)
        (void)tl_card_session_write(
            k,
            "INSERT INTO card_failure VALUES (?, ?, ?, ?) ON CONFLICT (checkout) DO UPDATE SET"
            " reason = excluded.reason, at_s = excluded.at_s, back_minor = excluded.back_minor",
            TL_VALUES(id, reason, c->failed_s, c->back_minor[TL_CAUSE_CHARGEBACK]));
    else if (tl_db_number(k->db, "SELECT count(*) FROM card_failure WHERE checkout = ?", &id, 1,
                          0) > 0)
        (void)tl_card_session_write(k, "DELETE FROM card_failure WHERE checkout = ?", &id, 1);
    /* Also if the chargeback was won: the payer's word stands until a new authorization. */
    if (c->failure != TL_FAILURE_REVOKED)
        return;
    for (size_t i = 0; i < c->shares; i++)
        stop(k, checkout, &c->share[i].case_id);
    stop_customer(k, checkout);
}
