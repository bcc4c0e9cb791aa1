/* Plans the entries with which an owner accepts or undoes an earlier one. */
#include "overrule.h"

#include "base/mem.h"
#include "reporting/table.h"

/* In letters, since a long number looks like personal data. */
static void name_answer(struct tl_act_step *step, const char *prefix, int64_t leaf)
{
    size_t len = (size_t)snprintf(step->ref, sizeof step->ref, "%s-", prefix);

    do {
        step->ref[len++] = "bcdfghjkmn"[leaf % 10];
        leaf /= 10;
    } while (leaf > 0);
    step->ref[len] = '\0';
}

void tl_act_accept(struct tl_action_session *a, size_t debt, int64_t leaf)
{
    struct tl_act_step step = {.debt = debt, .type = TL_ENTRY_REVIEWED, .what = "accept"};
    const struct tl_body_reviewed body = {(uint64_t)leaf};

    name_answer(&step, "accept", leaf);
    tl_act_add(a, step, tl_act_has_ref(a, debt, step.type, step.ref) ? NULL : &body);
}

struct overrule_planner {
    struct tl_action_session *a;
    struct tl_act_step step;
    const char *reason;
    bool found;
};

static void take_entry(struct overrule_planner *p, const struct tl_db_row *row)
{
    const struct tl_type_info *type = tl_type_named(tl_row_bytes(row, "type"));
    struct tl_json *said =
        tl_book_body(p->a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    struct tl_body_overrule body = {.entry_leaf = (uint64_t)tl_row_int(row, "leaf"),
                                    .about = type != NULL ? type->code : 0,
                                    .member = tl_row_bytes(row, "author"),
                                    .note = tl_bytes_str(p->reason)};
    const bool reversal = body.about == TL_ENTRY_PAYMENT_REVERSAL;

    if (reversal || body.about == TL_ENTRY_PAYMENT || body.about == TL_ENTRY_PAYMENT_SHARE) {
        body.payment = tl_bytes_str(tl_json_get_str(said, "payment"));
        if (body.payment.len == 0 && tl_row_cell(row, "ref")->kind == TL_CELL_TEXT)
            body.payment = tl_row_bytes(row, "ref");
        body.amount_minor = tl_json_get_int(said, reversal ? "fee_minor" : "amount_minor");
    } else if (body.about == TL_ENTRY_REFUND_PAID) {
        body.amount_minor = tl_json_get_int(said, "amount_minor");
    }
    p->found = true;
    if (body.about == TL_ENTRY_VAULT_PUT)
        tl_act_fail(p->a, TL_ERR_REFUSED, NULL,
                    "the vault keeps no earlier version of personal data; enter the right data "
                    "on the case, then accept this record");
    p->step.amount_minor = reversal ? 0 : body.amount_minor;
    tl_act_add(p->a, p->step,
               tl_act_has_ref(p->a, p->step.debt, p->step.type, p->step.ref) ? NULL : &body);
    tl_json_free(said);
}

static void overrule(struct overrule_planner *p, int64_t leaf)
{
    p->step.type = TL_ENTRY_OVERRULE;
    name_answer(&p->step, "undo", leaf);
    TL_FIRST_ROW (
        row, p->a->book->db,
        "SELECT leaf, type, author, ref, body FROM leaf WHERE leaf = ? AND author IS NOT NULL",
        TL_VALUES(leaf))
        take_entry(p, row);
    if (p->a->status == TL_OK)
        p->a->status = tl_casebook_status(p->a->book, p->a->why);
    if (!p->found)
        tl_act_fail(p->a, TL_ERR_NOT_FOUND, NULL,
                    "record %" PRId64 " is from before the debt was your member's", leaf);
}

void tl_act_overrule(struct tl_action_session *a, size_t debt, int64_t leaf, const char *reason)
{
    overrule(&(struct overrule_planner){a, {.debt = debt, .what = "undo"}, reason, false}, leaf);
}

/* ---- discharges ---- */

#define DISCHARGES_MAX 64u

static bool is_discharged(const struct tl_case *c, uint8_t debtor)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    bool discharged;

    tl_facets_read(facets, c->facets);
    discharged = (facets->debtor[debtor].d.holds >> TL_HOLD_DISCHARGED & 1u) != 0;
    tl_mem_free(facets);
    return discharged;
}

static void discharges_plan(struct tl_action_session *a, size_t debt, uint8_t debtor,
                            const char *reason)
{
    int64_t leaf[DISCHARGES_MAX] = {0};
    size_t count = 0;

    TL_FEW_ROWS (
        row, a->book->db,
        "SELECT l.leaf, l.body FROM leaf l WHERE l.case_id = ? AND l.type ="
        " 'BANKRUPTCY_DISCHARGED' AND l.void = 0 AND NOT EXISTS (SELECT 1 FROM review v WHERE"
        " v.leaf = l.leaf AND v.answer = 'undone') ORDER BY l.leaf DESC",
        TL_VALUES(TL_ID_TEXT(&a->debt[debt].c.id))) {
        struct tl_json *body =
            tl_book_body(a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (tl_json_get_bool(body, "in_scope") && tl_json_get_int(body, "debtor") == debtor)
            leaf[count++] = tl_row_int(row, "leaf");
        tl_json_free(body);
        if (count >= DISCHARGES_MAX)
            break;
    }
    for (size_t i = 0; i < count; i++)
        overrule(
            &(struct overrule_planner){a, {.debt = debt, .what = "undo discharge"}, reason, false},
            leaf[i]);
}

static void read_again(struct tl_action_session *a, struct tl_act_debt *debt)
{
    struct tl_action_session now = {.book = a->book, .why = a->why, .self = a->self};
    const struct tl_act_debt old = *debt;

    tl_act_load(&now, "c.case_id = ?", TL_ID_TEXT(&debt->c.id));
    if (now.debts == 1) {
        *debt = now.debt[0];
        now.debt[0] = old;
    }
    a->status = tl_act_free(&now);
}

void tl_act_undo_discharges(struct tl_action_session *a, uint8_t debtor, const char *reason)
{
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++)
        if (a->debt[i].c.owner == a->self && is_discharged(&a->debt[i].c, debtor))
            discharges_plan(a, i, debtor, reason);
    if (a->steps == 0)
        return;
    tl_act_send(a);
    for (size_t i = 0; i < a->steps; i++) { /* they keep their outcomes, and are not sent again */
        tl_mem_free(a->step[i].bytes);
        a->step[i].bytes = NULL;
    }
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++)
        read_again(a, &a->debt[i]);
}
