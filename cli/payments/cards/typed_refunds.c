/* Takes the processor's report of a refund for the one that staff have recorded (ADR 98). */
#include "private.h"

#include "records/sightings.h"
#include "workspace/same_return.h"

#define REFUNDS_MOST 16u /* of one amount, on one debt */

/* What the processor has refunded, and no entry has taken. */
static int64_t unposted_of(const struct tl_course *c)
{
    const int64_t excess = tl_course_posted(c, TL_COURSE_ALL) - tl_course_target(c);
    int64_t left = c->back_minor[TL_CAUSE_REFUND];

    for (size_t i = 0; i < c->entries; i++)
        if (c->entry[i].cause == TL_CAUSE_REFUND && c->entry[i].outcome != TL_OUTCOME_DENIED)
            left += c->entry[i].type == TL_ENTRY_PAYMENT ? c->entry[i].amount_minor
                                                         : -c->entry[i].amount_minor;
    return left < excess ? left : excess;
}

struct typed_refund_search {
    struct tl_card_session *k;
    const struct tl_id *case_id;
    struct tl_returnable known[REFUNDS_MOST];
    struct typed_refund {
        char ref[TL_ACT_REF];
        int64_t leaf;
    } refund[REFUNDS_MOST];
    size_t count;
};

/* One that the bank has paid did not go to the card. */
static bool take_refund(struct typed_refund_search *f, const struct tl_db_row *row)
{
    struct typed_refund *refund = &f->refund[f->count];
    const int32_t on = (int32_t)tl_row_int(row, "day");
    bool seen;

    TL_ROW_COPY(refund->ref, row, "ref");
    refund->leaf = tl_row_int(row, "leaf");
    seen = tl_route_of_name(refund->ref) != TL_ROUTES;
    TL_SIGHTINGS_WHERE (sighting, f->k->db, "case_id = ? AND payment = ? AND kind = 'refund'",
                        TL_VALUES(TL_ID_TEXT(f->case_id), refund->ref))
        seen |= sighting->route == TL_ROUTE_CARD || sighting->route == TL_ROUTE_BANK;
    f->known[f->count++] = (struct tl_returnable){TL_SIGN_NUMBER, on, on, .seen = seen};
    return f->count < REFUNDS_MOST;
}

static void adopt(const struct typed_refund_search *f, const struct typed_refund *refund,
                  struct tl_checkout *checkout, size_t share, int64_t minor)
{
    struct tl_course *c = &checkout->course;
    const int64_t at_s = c->at_s[TL_CAUSE_REFUND];

    tl_db_begin(f->k->db);
    tl_db_put(f->k->db, "INSERT INTO card_entry VALUES (?, ?, ?, ?, 0, ?, ?, ?, ?, ?)",
              TL_VALUES(checkout->id, (int64_t)c->entries, (int64_t)share, TL_ENTRY_REFUND_PAID,
                        minor, at_s, TL_CAUSE_REFUND, TL_OUTCOME_RECORDED, refund->leaf));
    tl_sighting_put(f->k->db, &(struct tl_sighting){.route = TL_ROUTE_CARD,
                                                    .id = checkout->id,
                                                    .kind = TL_SIGHTED_REFUND,
                                                    .case_id = *f->case_id,
                                                    .payment = refund->ref,
                                                    .day = tl_card_day(at_s),
                                                    .currency = c->currency,
                                                    .gross_minor = minor,
                                                    .linked = true});
    tl_card_session_commit(f->k);
    tl_course_append(c, (struct tl_course_entry){.share = share,
                                                 .type = TL_ENTRY_REFUND_PAID,
                                                 .amount_minor = minor,
                                                 .at_s = at_s,
                                                 .cause = TL_CAUSE_REFUND,
                                                 .outcome = TL_OUTCOME_RECORDED,
                                                 .leaf = (uint64_t)refund->leaf});
}

static bool has_ordered(struct tl_card_session *k, const struct tl_checkout *checkout,
                        int64_t minor)
{
    return tl_db_number(k->db, "SELECT 1 FROM card_refund WHERE checkout = ? AND amount_minor = ?",
                        TL_VALUES(checkout->id, minor), 0) != 0;
}

/* If the credit would cover both, they may be two refunds.  They are if staff have ordered the
 * processor's here; otherwise they count as one, and a person is told. */
void tl_checkout_adopt_refund(struct tl_card_session *k, struct tl_action_session *a,
                              struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    const int64_t minor = unposted_of(c);
    const int32_t on = minor > 0 ? tl_card_day(c->at_s[TL_CAUSE_REFUND]) : 0;
    int64_t credit = 0;

    for (size_t i = 0; i < c->shares; i++)
        credit += c->share[i].credit_minor + c->share[i].spare_minor;
    if (minor <= 0 || (credit >= minor && has_ordered(k, checkout, minor)))
        return;
    for (size_t i = 0; i < c->shares && a->status == TL_OK; i++) {
        struct typed_refund_search f = {.k = k, .case_id = &c->share[i].case_id};
        struct tl_return_verdict verdict;

        TL_FEW_ROWS (
            row, a->book->db,
            "SELECT l.leaf, l.ref, p.day FROM posting p JOIN leaf l ON l.leaf = p.leaf WHERE"
            " p.case_id = ? AND p.kind = 'refund' AND p.amount_minor = ? AND l.author = ? AND"
            " l.leaf > ? ORDER BY l.leaf DESC",
            TL_VALUES(TL_ID_TEXT(f.case_id), minor, a->ws->key.member, (int64_t)c->entry[0].leaf))
            if (!take_refund(&f, row))
                break;
        tl_same_return(&verdict, &(struct tl_return_report){.on = on}, f.known, f.count);
        if (verdict.kind == TL_RETURN_KNOWN && tl_course_posted(c, i) >= minor) {
            adopt(&f, &f.refund[verdict.best[0]], checkout, i, minor);
            if (credit >= minor)
                tl_checkout_alarm(k, checkout->id,
                                  "its refund is taken for the one that staff recorded; if there "
                                  "were two, record the other");
            return;
        }
    }
}
