/* Undoes a credit or a refund that was entered by mistake. */
#include "undoable.h"

#include "act.h"

#include "base/tell.h"
#include "customer/copies.h"
#include "gate/deductions.h"
#include "records/sightings.h"
#include "reporting/posting.h"
#include "reporting/table.h"
#include "workspace/customer_holds.h"

#include "tl/listing.h"

/* ---- finding ---- */

/* The bank or the processor says that the money has left, so only its own record can change that.
 */
static const char *refund_obstacle(struct tl_records *records, const struct tl_id *case_id,
                                   const char *ref)
{
    enum tl_route route = tl_route_of_name(ref);

    TL_SIGHTINGS_WHERE (seen, records->db, "case_id = ? AND payment = ? AND kind = 'refund'",
                        TL_VALUES(TL_ID_TEXT(case_id), ref))
        if (seen->route == TL_ROUTE_BANK || seen->route == TL_ROUTE_CARD)
            route = seen->route;
    if (route == TL_ROUTE_BANK)
        return "a bank file has this refund; undo the bank's entry first";
    return route == TL_ROUTE_CARD ? "the card processor has paid this refund" : NULL;
}

/* Without the credit that is left, undoing a credit memo would turn it into a debt. */
static const char *credit_obstacle(const struct tl_case *c, int64_t minor)
{
    return c->principal_charged_minor == 0 && -tl_case_net(c) < minor
               ? "this credit has been applied or refunded since"
               : NULL;
}

/* NULL: it was undone already. */
static struct tl_json *row_of(struct tl_casebook *book, struct tl_records *records,
                              const struct tl_db_row *found, const struct tl_case *c, uint32_t self)
{
    const bool refund = tl_bytes_eq(tl_row_bytes(found, "kind"), tl_bytes_str("refund"));
    const char *ref = tl_cell_chars(tl_row_cell(found, "ref"));
    uint8_t mark[TL_CASE_REF_BYTES];
    struct tl_json *body;
    struct tl_json *row;
    int64_t minor;

    tl_case_ref(mark, self, refund ? TL_ENTRY_REFUND_PAID : TL_ENTRY_ADJUSTMENT, tl_bytes_str(ref));
    if (c->owner != self || !tl_case_has_ref(c, mark))
        return NULL;
    body = tl_book_body(book, tl_row_cell(found, "body"), tl_row_int(found, "leaf"));
    minor = llabs(tl_json_get_int(body, "amount_minor"));
    tl_json_free(body);
    row =
        TL_OBJECT(TL_STR("kind", refund ? "refund" : "credit"), TL_STR("case", TL_ID_TEXT(&c->id)),
                  TL_BYTES("number", tl_row_bytes(found, "number")), TL_STR("ref", ref),
                  TL_INT("leaf", tl_row_int(found, "leaf")),
                  TL_BYTES("date", tl_row_bytes(found, "date")), TL_INT("amount_minor", minor));
    tl_json_set_given(row, "obstacle",
                      !tl_listing_follows(c) ? "the debt has ended since"
                      : refund               ? refund_obstacle(records, &c->id, ref)
                                             : credit_obstacle(c, minor));
    return row;
}

/* A reference that was undone may have been used again, and then only its last entry stands.  What
 * a list has recorded is undone with that list. */
struct tl_json *tl_undoable_of(struct tl_casebook *book, struct tl_records *records,
                               const struct tl_id *case_id, uint32_t self)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *seen = tl_json_object();
    const struct tl_cell id = tl_cell_text(TL_ID_TEXT(case_id));

    TL_EACH_ROW (
        found, book->db,
        "SELECT p.case_id, p.kind, l.leaf, l.ref, l.date, l.body, (SELECT number FROM name WHERE"
        " case_id = p.case_id) AS number FROM (SELECT CAST(? AS TEXT) AS case_id UNION SELECT"
        " n.case_id FROM name own CROSS JOIN name n WHERE own.case_id = ? AND own.customer <> '' "
        "AND"
        " n.customer = own.customer) d CROSS JOIN posting p CROSS JOIN leaf l WHERE p.case_id ="
        " d.case_id AND p.kind IN ('credit_note', 'refund') AND l.leaf = p.leaf AND l.type IN"
        " ('ADJUSTMENT', 'REFUND_PAID') AND l.ref <> '' AND l.ref NOT LIKE 'list/%' AND"
        " (SELECT currency FROM case_now WHERE case_id = d.case_id) = (SELECT currency FROM "
        "case_now"
        " WHERE case_id = ?) ORDER BY l.leaf DESC",
        TL_VALUES(id, id, id)) {
        const char *debt = tl_cell_chars(tl_row_cell(found, "case_id"));
        TL_TEXT(key, "%s %s %s", debt, tl_cell_chars(tl_row_cell(found, "kind")),
                tl_cell_chars(tl_row_cell(found, "ref")));

        if (tl_json_get(seen, key) != NULL)
            continue;
        tl_json_set_bool(seen, key, true);
        TL_CASE_OF (c, book, debt) {
            struct tl_json *row = row_of(book, records, found, c, self);

            if (row != NULL)
                tl_json_add(rows, row);
        }
    }
    tl_json_free(seen);
    return rows;
}

/* ---- undoing ---- */

/* The place of the row's debt, or a->debts. */
static size_t debt_of(const struct tl_action_session *a, const struct tl_json *row)
{
    size_t at = 0;

    while (at < a->debts && !tl_json_has_str(row, "case", TL_ID_TEXT(&a->debt[at].c.id)))
        at++;
    return at;
}

static const struct tl_json *meant_in(struct tl_action_session *a, const struct tl_json *rows,
                                      const struct tl_money_undo *request)
{
    const char *kind = request->refund ? "refund" : "credit";

    TL_EACH_ITEM (row, rows) {
        const size_t debt = debt_of(a, row);
        TL_TEXT(leaf, "#%" PRId64, tl_json_get_int(row, "leaf"));

        if (tl_json_has_str(row, "kind", kind) &&
            (a->whole ? debt < a->debts : debt == tl_act_named(a)) &&
            (request->which == NULL || tl_json_has_str(row, "ref", request->which) ||
             strcmp(leaf, request->which) == 0))
            return row;
    }
    tl_act_fail(a, TL_ERR_REFUSED, NULL, "'%s' has no %s%s to undo", tl_act_target_name(a), kind,
                request->which != NULL ? " with that reference" : "");
    return NULL;
}

static void add_undo(struct tl_action_session *a, const struct tl_json *row, bool refund)
{
    const int64_t minor = tl_json_get_int(row, "amount_minor");
    struct tl_body_undo body = {.about = refund ? TL_ENTRY_REFUND_PAID : TL_ENTRY_ADJUSTMENT,
                                .entry_ref = tl_bytes_str(tl_json_get_str(row, "ref")),
                                .bucket = TL_BUCKET_PRINCIPAL,
                                .amount_minor = refund ? minor : -minor};

    if (tl_json_get(row, "obstacle") != NULL)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "%s", tl_json_get_str(row, "obstacle"));
    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(row, "date")), &body.entry_on))
        tl_act_fail(a, TL_ERR_CORRUPT, NULL, "an entry in the reporting database is damaged");
    tl_act_add(a,
               (struct tl_act_step){debt_of(a, row), TL_ENTRY_UNDO,
                                    refund ? "refund undone" : "credit undone",
                                    .amount_minor = minor},
               &body);
}

/* One refund may have come from the credit of several debts. */
static bool is_same_refund(const struct tl_json *a, const struct tl_json *b)
{
    return tl_json_has_str(a, "kind", "refund") && tl_json_has_str(b, "kind", "refund") &&
           tl_json_has_str(a, "ref", tl_json_get_str(b, "ref")) &&
           tl_json_has_str(a, "date", tl_json_get_str(b, "date"));
}

/* Otherwise the next reminder would ask for it, although nobody has decided that. */
static void reopen_deduction(struct tl_action_session *a, const struct tl_json *credit)
{
    const char *ref = tl_json_get_str(credit, "ref");
    char entry[48] = "";

    if (a->status != TL_OK || !tl_is_deduction(ref) || a->step[0].outcome != TL_STEP_RECORDED)
        return;
    ref += strlen(TL_DEDUCTION_PREFIX);
    TL_TEXT(end, "%sg", ref);
    TL_FIRST_ROW (row, a->records->db, "SELECT id FROM bank_entry WHERE id >= ? AND id < ?",
                  TL_VALUES(ref, end))
        TL_ROW_COPY(entry, row, "id");
    if (entry[0] != '\0') {
        tl_deduction_put(a->records, &a->debt[a->step[0].debt].c.id, entry,
                         tl_json_get_int(credit, "amount_minor"));
        tl_inform(tl_workspace_listener(a->ws), NULL, "the deduction waits for an answer again");
    }
    a->status = tl_db_status(a->records->db, a->why);
}

enum tl_status tl_money_undo(struct tl_workspace *ws, const struct tl_money_undo *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_action_session a;
    const struct tl_json *meant;
    struct tl_json *rows;

    tl_act_open(&a, ws, &request->target, why);
    a.money = true;
    tl_act_find(&a, TL_TARGET_EITHER);
    (void)tl_act_amount(&a, &(struct tl_amount){0}, false);
    tl_act_widen(&a, request->refund ? TL_UNIT_RECEIPT : TL_UNIT_INVOICE);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    rows = tl_undoable_of(a.book, a.records, &a.named, a.self);
    a.status = tl_databases_status(a.book, a.records->db, why);
    meant = meant_in(&a, rows, request);
    tl_act_name(&a, "undo", tl_json_get_int(meant, "leaf"));
    TL_EACH_ITEM (row, rows)
        if (row == meant || (is_same_refund(row, meant) && debt_of(&a, row) < a.debts))
            add_undo(&a, row, request->refund);
    tl_act_try(&a);
    tl_act_send(&a);
    reopen_deduction(&a, meant);
    tl_json_free(rows);
    if (a.status == TL_OK && !request->refund) /* a paid invoice may be open again */
        tl_customer_holds_extend_to(ws, &a.debt[a.step[0].debt].c.id);
    tl_act_report(&a, sink);
    if (a.status == TL_OK && !request->refund)
        tl_customers_follow_reopened(ws);
    return tl_act_free(&a);
}
