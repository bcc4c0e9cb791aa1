/* Ties a typed reversal or refund to what other routes have reported (ADR 98). */
#include "act.h"

#include "move_payment.h"

#include "base/mem.h"
#include "records/sightings.h"
#include "workspace/known_payments.h"
#include "workspace/same_return.h"

static enum tl_route own_route(const struct tl_action_session *a)
{
    return a->target->by_program ? TL_ROUTE_API : TL_ROUTE_STAFF;
}

void tl_act_note_went_back(struct tl_action_session *a, uint16_t type)
{
    const bool refund = type == TL_ENTRY_REFUND_PAID;

    if (a->status != TL_OK)
        return;
    tl_db_begin(a->records->db);
    for (const struct tl_act_step *step = a->step; step != NULL && step < a->step + a->steps;
         step++)
        if (step->type == type && step->outcome != TL_STEP_DENIED && step->ref[0] != '\0' &&
            (step->bytes != NULL || !refund || strcmp(step->ref, a->ref) != 0))
            tl_sighting_put(
                a->records->db,
                &(struct tl_sighting){.route = own_route(a),
                                      .id = step->ref,
                                      .kind = refund ? TL_SIGHTED_REFUND : TL_SIGHTED_REVERSAL,
                                      .case_id = a->debt[step->debt].c.id,
                                      .payment = step->ref,
                                      .day = a->on,
                                      .currency = a->debt[step->debt].c.currency,
                                      .gross_minor = step->amount_minor,
                                      .reference = refund ? a->target->ref : NULL,
                                      .named = !a->whole,
                                      .linked = step->bytes == NULL});
    a->status = tl_records_commit(a->records->db, a->why);
}

/* ---- payments ---- */

struct return_view {
    const char *ref;
    enum tl_route own;
    bool by_ref;   /* a route knows it by that reference */
    bool by_own;   /* this route has reported it */
    bool by_other; /* another has */
};

static struct return_view seen(const struct tl_action_session *a, const struct tl_act_entry *one,
                               const char *kind)
{
    struct return_view seeing = {.ref = a->target->ref, .own = own_route(a)};

    TL_SIGHTINGS_WHERE (s, a->records->db, "case_id = ? AND payment = ? AND kind = ?",
                        TL_VALUES(TL_ID_TEXT(&a->debt[one->debt].c.id), one->name, kind)) {
        seeing.by_ref = seeing.by_ref ||
                        (seeing.ref != NULL &&
                         (strcmp(s->id, seeing.ref) == 0 || strcmp(s->reference, seeing.ref) == 0));
        seeing.by_own = seeing.by_own || s->route == seeing.own;
        seeing.by_other = seeing.by_other || s->route != seeing.own;
    }
    return seeing;
}

bool tl_act_goes_by_ref(const struct tl_action_session *a, const struct tl_act_entries *payments,
                        const struct tl_act_entry *one)
{
    char moved[TL_ACT_REF];

    TL_FORMAT(moved, "%.*s" TL_MOVED_SUFFIX, (int)(sizeof moved - sizeof TL_MOVED_SUFFIX),
              a->target->ref);
    for (size_t i = 0; i < payments->count; i++)
        if (strcmp(payments->item[i].name, moved) == 0)
            return strcmp(one->name, moved) == 0;
    for (size_t i = 0; i < payments->count; i++)
        if (strcmp(payments->item[i].name, a->target->ref) == 0)
            return strcmp(one->name, a->target->ref) == 0;
    return seen(a, one, "payment").by_ref;
}

/* Staff and programs take their word from the bank, so only the bank reports a return by itself. */
static void see_reversal(struct tl_returnable *known, const struct tl_sighting *s)
{
    if (s->route == TL_ROUTE_BANK)
        known->sign = TL_SIGN_NAME;
    else
        known->seen = true;
}

static struct tl_returnable returned_of(const struct tl_action_session *a,
                                        const struct tl_paid_parts *parts,
                                        const struct tl_paid_part *part, int64_t amount)
{
    struct tl_returnable known = {TL_SIGN_NONE, part->known.on, .back_on = part->known.returned_on};

    if (part->known.returned_on == 0 || part->currency != a->currency)
        return known;
    for (size_t i = 0; i < parts->count; i++)
        amount -= tl_paid_parts_belong(part, &parts->part[i]) ? parts->part[i].known.minor : 0;
    if (amount == 0)
        TL_SIGHTINGS_WHERE (s, a->records->db, "case_id = ? AND payment = ? AND kind = 'reversal'",
                            TL_VALUES(TL_ID_TEXT(&part->case_id), part->name))
            see_reversal(&known, s);
    return known;
}

void tl_act_check_returned(struct tl_action_session *a, const struct tl_act_entry *meant,
                           int64_t amount)
{
    struct tl_paid_parts parts = {.count = 0};
    struct tl_return_verdict verdict;
    struct tl_returnable *known;
    char money[TL_MONEY_TEXT];

    tl_paid_parts_load(&parts, a->ws,
                       &(struct tl_paid_query){.route = own_route(a),
                                               .from_on = a->on - TL_FAR_DAYS,
                                               .case_id = &a->debt[meant->debt].c.id,
                                               .customer = a->customer});
    known = tl_mem_new(parts.count + 1u, sizeof *known);
    for (size_t i = 0; i < parts.count; i++)
        known[i] = returned_of(a, &parts, &parts.part[i], amount);
    known[parts.count] = (struct tl_returnable){TL_SIGN_ID, meant->on, .back_on = TL_DATE_NONE};
    tl_same_return(&verdict, &(struct tl_return_report){.on = a->on}, known, parts.count + 1u);
    if (verdict.kind == TL_RETURN_ASK)
        tl_act_fail(a, TL_ERR_CONFLICT, "returned",
                    "nothing was recorded, because the bank's return of %s on %s has reversed "
                    "this customer's payment '%s' already",
                    tl_act_money(money, a, amount), TL_DATE(known[verdict.best[1]].back_on),
                    parts.part[verdict.best[1]].name);
    tl_mem_free(known);
    tl_paid_parts_free(&parts);
}

/* ---- refunds ---- */

static bool has_credit(const struct tl_action_session *a, int64_t amount)
{
    int64_t credit = 0;

    for (size_t i = 0; i < a->debts; i++)
        credit -= tl_case_net(&a->debt[i].c) < 0 ? tl_case_net(&a->debt[i].c) : 0;
    return credit > 0 && credit >= amount;
}

static enum tl_sign sign_of(const struct tl_action_session *a, const struct tl_act_entries *refunds,
                            const struct tl_act_entry *one, int64_t amount)
{
    return one->reversed || one->name[0] == '\0' ||
                   (amount != 0 ? tl_act_entries_sum(refunds, one) != amount : has_credit(a, 0))
               ? TL_SIGN_NONE
               : TL_SIGN_NAME;
}

/* The refund that this reference was taken for before, or else one that may be this one. */
static const struct tl_act_entry *refund_like(const struct tl_action_session *a,
                                              const struct tl_act_entries *refunds, int64_t amount,
                                              bool *repeat)
{
    struct tl_returnable *known = tl_mem_new(refunds->count + 1u, sizeof *known);
    struct tl_return_verdict verdict;
    size_t at = 0;

    for (; at < refunds->count; at++) {
        const struct tl_act_entry *one = &refunds->item[at];
        const struct return_view seeing = seen(a, one, "refund");
        const bool others = seeing.by_other || tl_route_of_name(one->name) == TL_ROUTE_CARD;

        if (a->target->ref != NULL && strcmp(one->name, a->target->ref) == 0)
            break;
        *repeat = seeing.by_ref;
        if (*repeat)
            break;
        known[at] = (struct tl_returnable){sign_of(a, refunds, one, amount), one->on, one->on,
                                           .seen = seeing.by_own || !others};
    }
    tl_same_return(&verdict, &(struct tl_return_report){.on = a->on}, known, at);
    tl_mem_free(known);
    if (at < refunds->count)
        return *repeat ? &refunds->item[at] : NULL;
    return verdict.kind == TL_RETURN_KNOWN ? &refunds->item[verdict.best[0]] : NULL;
}

static void add_known(struct tl_action_session *a, const struct tl_act_entries *refunds,
                      const struct tl_act_entry *like, struct tl_act_step step)
{
    (void)memcpy(step.ref, like->name, sizeof step.ref);
    for (size_t i = 0; i < refunds->count; i++) {
        step.debt = refunds->item[i].debt;
        step.amount_minor = refunds->item[i].amount_minor;
        if (strcmp(refunds->item[i].name, like->name) == 0)
            tl_act_add(a, step, NULL);
    }
}

bool tl_act_is_new_refund(struct tl_action_session *a, struct tl_act_step step, bool again)
{
    const struct tl_act_entries refunds = tl_act_entries(a, TL_ENTRY_REFUND_PAID);
    bool repeat = false;
    const struct tl_act_entry *like = refund_like(a, &refunds, step.amount_minor, &repeat);
    const bool known = like != NULL && (repeat || !again);
    const int64_t sum = like != NULL ? tl_act_entries_sum(&refunds, like) : 0;
    char money[TL_MONEY_TEXT];
    char day[11];

    if (known) {
        tl_date_text(day, like->on);
        if (repeat && step.amount_minor != 0 && step.amount_minor != sum)
            tl_act_fail(a, TL_ERR_CONFLICT, "ref",
                        "reference '%s' is already recorded, for %s on %s", a->ref,
                        tl_act_money(money, a, sum), day);
        else if (!repeat && has_credit(a, step.amount_minor))
            tl_act_fail(a, TL_ERR_CONFLICT, "again",
                        "'%s' already has a refund of %s on %s, so nothing was recorded",
                        tl_act_target_name(a), tl_act_money(money, a, sum), day);
        add_known(a, &refunds, like, step);
    }
    tl_mem_free(refunds.item);
    return !known && tl_act_is_new(a, step, again && (like == NULL || a->target->ref == NULL));
}
