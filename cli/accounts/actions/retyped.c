/* Hands a bank entry from a payment that was a mistake to the one that replaces it. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/register.h"
#include "workspace/same_payment.h"

/* The bank's rows of reversed payments that their entries still hold. */
#define HELD                                                                                       \
    "route = 'bank' AND kind = 'payment' AND linked <> 0 AND day BETWEEN ? AND ? AND EXISTS"       \
    " (SELECT 1 FROM sighting r WHERE r.case_id = sighting.case_id AND r.payment ="                \
    " sighting.payment AND r.kind = 'reversal' AND (r.route <> 'books' OR r.linked = 0)) AND "     \
    "EXISTS (SELECT 1 FROM bank_share b WHERE"                                                     \
    " b.case_id = sighting.case_id AND b.payment = sighting.payment AND b.entry = sighting.id AND" \
    " b.choice = 0)"

struct mistakes {
    struct tl_action_session *a;
    uint64_t check;
    struct tl_sighting *row; /* their texts are owned */
    size_t count;
    size_t cap;
};

/* It never was money, and has the new payment's check number, or its customer and day. */
static bool is_replaced(const struct mistakes *m, const struct tl_sighting *s)
{
    const struct tl_action_session *a = m->a;
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&s->case_id)), tl_cell_text(s->payment),
                                    tl_cell_int(a->on),
                                    tl_cell_text(a->customer != NULL ? a->customer : "")};
    struct tl_db *db = a->book->db;

    if (s->currency != a->currency || tl_db_number(db,
                                                   "SELECT CAST(coalesce(sum(amount_minor), 1) AS "
                                                   "BIGINT) FROM posting WHERE case_id = ? AND"
                                                   " ref = ? AND kind = 'payment'",
                                                   cells, 2, 1) != 0)
        return false;
    if (m->check != 0 && tl_check_number_of(s->payment, TL_PAY_CHECK) == m->check)
        return true;
    return tl_db_number(db,
                        "SELECT 1 FROM payment p JOIN name n ON n.case_id = p.case_id WHERE"
                        " p.case_id = ? AND p.payment = ? AND p.paid_day = ? AND n.customer = ?",
                        cells, 4, 0) != 0;
}

static bool belong(const struct tl_sighting *a, const struct tl_sighting *b)
{
    return strcmp(a->id, b->id) == 0 && strcmp(a->payment, b->payment) == 0;
}

/* One payment has a row for each of its invoices. */
static struct tl_sighting whole_of(const struct mistakes *m, size_t at)
{
    struct tl_sighting whole = m->row[at];

    for (size_t i = 0; i < m->count; i++)
        if (i != at && belong(&m->row[i], &whole)) {
            whole.gross_minor += m->row[i].gross_minor;
            whole.fee_minor += m->row[i].fee_minor;
            whole.received_minor += m->row[i].received_minor;
        }
    return whole;
}

/* The old rows stay, so that the correction shows which deposit it concerns. */
static enum tl_status hand_over(const struct mistakes *m, const struct tl_sighting *old,
                                struct tl_why *why)
{
    const struct tl_action_session *a = m->a;
    struct tl_sighting row = *old;

    tl_db_begin(a->records->db);
    for (size_t i = 0; i < a->steps; i++) {
        row.case_id = a->debt[a->step[i].debt].c.id;
        row.payment = a->step[i].ref;
        row.gross_minor = a->step[i].amount_minor;
        tl_sighting_put(a->records->db, &row);
        tl_register_add_link(a->records, old->id, &row.case_id, row.payment, row.gross_minor);
        row.fee_minor = row.received_minor = 0;
    }
    for (size_t i = 0; i < m->count; i++)
        if (belong(&m->row[i], old))
            tl_register_drop_link(a->records, old->id, &m->row[i].case_id, old->payment);
    return tl_records_commit(a->records->db, why);
}

static bool is_new_money(const struct tl_action_session *a)
{
    for (size_t i = 0; i < a->steps; i++)
        if (a->step[i].type != TL_ENTRY_PAYMENT || a->step[i].bytes == NULL ||
            a->step[i].outcome == TL_STEP_DENIED)
            return false;
    return a->status == TL_OK && a->steps > 0;
}

void tl_act_follow_retyped(struct tl_action_session *a, int64_t minor, uint64_t check)
{
    const struct tl_cell days[] = {tl_cell_int(a->on - TL_FAR_DAYS),
                                   tl_cell_int(a->on + TL_FAR_DAYS)};
    struct mistakes m = {.a = a, .check = check};
    struct tl_why why = {0};

    if (!is_new_money(a))
        return;
    TL_SIGHTINGS_WHERE (s, a->records->db, HELD, days, 2) {
        struct tl_sighting row = *s;

        if (!is_replaced(&m, s))
            continue;
        row.id = tl_text_copy(s->id);
        row.payment = tl_text_copy(s->payment);
        row.reference = tl_text_copy(s->reference);
        row.deposit = tl_text_copy(s->deposit);
        TL_APPEND(m.row, m.count, m.cap, row);
    }
    for (size_t i = 0; i < m.count; i++) {
        const struct tl_sighting whole = whole_of(&m, i);

        if (whole.gross_minor != minor)
            continue;
        if (hand_over(&m, &whole, &why) == TL_OK)
            tl_inform(tl_workspace_listener(a->ws), NULL,
                      "it takes the place of '%s' in the bank entry %.8s", whole.payment, whole.id);
        else
            tl_warn(tl_workspace_listener(a->ws), NULL, "cannot link it to the bank entry %.8s: %s",
                    whole.id, why.text);
        break;
    }
    for (size_t i = 0; i < m.count; i++) {
        tl_mem_free((void *)m.row[i].id);
        tl_mem_free((void *)m.row[i].payment);
        tl_mem_free((void *)m.row[i].reference);
        tl_mem_free((void *)m.row[i].deposit);
    }
    tl_mem_free(m.row);
}
