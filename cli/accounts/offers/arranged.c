/* The running plan or settlement with every date and amount, and what is due next. */
#include "offers.h"

#include "autopay/authorization.h"
#include "autopay/installments.h"
#include "base/among.h"
#include "base/mem.h"
#include "reporting/table.h"

#include "tl/deadlines.h"

#define PROMISE_DAYS        30 /* where the policy has no menu */
#define SHORTEST_MONTH_DAYS 28

/* A credit may have left less owed than the installments come to. */
static void take_payments(struct tl_arranged *out, const struct tl_installments *list,
                          const struct tl_case *c)
{
    int64_t left = out->owed_minor;

    for (; out->count < list->count && out->count < TL_DEAL_PARTS_MAX; out->count++) {
        const struct tl_installment *part = &list->item[out->count];
        struct tl_arranged_payment *payment = &out->payment[out->count];

        left += part->unbilled_minor;
        *payment = (struct tl_arranged_payment){
            .due_on = part->due_on,
            .amount_minor = part->amount_minor,
            .open_minor = tl_within(tl_within(part->missing_minor, part->amount_minor), left)};
        left -= payment->open_minor;
        if (tl_plan_deferred(c, out->count)) {
            payment->amount_minor = tl_plan_part_at(c, out->count).amount_minor;
            payment->state = TL_PAYMENT_DEFERRED;
        } else if (payment->open_minor > 0) {
            payment->state = part->due_on < out->today ? TL_PAYMENT_LATE : TL_PAYMENT_COMING;
        }
    }
}

static void find_pauses(struct tl_arranged *out, struct tl_casebook *book, const struct tl_case *c)
{
    out->excused = c->deal == TL_DEAL_PLAN && c->deal_total_minor != 0 &&
                   (c->holds & 1u << TL_HOLD_HARDSHIP) != 0;
    /* The contract judges a payment on its last day of grace. */
    TL_EACH_ROW (row, book->db,
                 "SELECT body, leaf, date FROM leaf WHERE case_id = ? AND type = 'HARDSHIP' AND"
                 " void = 0",
                 TL_VALUES(TL_ID_TEXT(&c->id))) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        const int32_t from_on = tl_book_date(*tl_row_cell(row, "date"), TL_DATE_MAX);
        const int32_t until_on = tl_book_date(tl_book_word(body, "until_on"), TL_DATE_MAX);

        for (uint32_t i = 0; i < out->count; i++) {
            struct tl_arranged_payment *payment = &out->payment[i];
            const int32_t judged_on = payment->due_on + (int32_t)out->grace_days;

            if (judged_on >= from_on && judged_on <= until_on &&
                (payment->state == TL_PAYMENT_DEFERRED ||
                 (payment->state == TL_PAYMENT_LATE && out->excused)))
                payment->paused = true;
        }
        tl_json_free(body);
    }
}

static void find_next(struct tl_arranged *out)
{
    while (out->next < out->count && out->payment[out->next].open_minor == 0)
        out->next++;
    if (out->next == out->count)
        return;
    out->next_on = out->payment[out->next].due_on;
    for (uint32_t i = out->next;
         i < out->count && (i == out->next || out->payment[i].due_on <= out->today); i++)
        out->next_minor += out->payment[i].open_minor;
    out->next_minor = tl_within(out->next_minor, out->owed_minor);
}

/* The contract bounds the last move of a share with equal parts by one more period. */
static int32_t period_after_last(const struct tl_arranged *plan)
{
    const int32_t last_on = plan->payment[plan->count - 1u].due_on;
    const int32_t days = last_on - plan->payment[plan->count - 2u].due_on;

    return last_on + (days < SHORTEST_MONTH_DAYS ? days : SHORTEST_MONTH_DAYS);
}

static void find_move(struct tl_arranged *out, const struct tl_menu *menu, const struct tl_case *c,
                      bool shared)
{
    const int32_t from_on = (out->next_on > out->today ? out->next_on : out->today) + 1;
    int32_t after_on = TL_DATE_MAX;
    int32_t until_on;

    if (c->deal != TL_DEAL_PLAN || out->next == out->count || out->next < c->deal_done)
        return;
    if (c->deal_step != TL_STEP_LISTED)
        after_on = tl_plan_part_at(c, out->next + 1u).due_on;
    else if (out->next + 1u < out->count)
        after_on = out->payment[out->next + 1u].due_on;
    else if (shared && out->count > 1)
        after_on = period_after_last(out);
    until_on = tl_menu_move_until(menu, c, out->next, out->next_on, after_on);
    if (until_on >= from_on) {
        out->move_from_on = from_on;
        out->move_until_on = until_on;
    }
}

static void take_sums(struct tl_arranged *out, const struct tl_shared_agreement *all)
{
    out->owed_minor = tl_shared_owed(all);
    out->paid_minor = tl_shared_met(all);
    for (size_t i = 0; i < all->count; i++)
        out->paid_minor -= all->share[i].covered_minor;
}

static void take_deal(struct tl_offer_session *o, struct tl_arranged *out,
                      const struct tl_shared_agreement *all)
{
    const struct tl_menu *menu = &o->law.policy->menu;
    const struct tl_case *c = o->c;
    const struct tl_installments list = tl_installments_shared(o->a.book, c, all);
    const bool plan = c->deal == TL_DEAL_PLAN;

    out->kind = plan ? TL_ARRANGED_PLAN : TL_ARRANGED_SETTLEMENT;
    out->paid_minor = plan ? tl_deal_met(c) : c->paid_minor - c->deal_base_minor;
    out->grace_days = plan || c->deal_step == TL_STEP_LISTED ? c->deal_grace_days : 0;
    out->spare_misses = c->deal_spare;
    out->moves_left =
        plan && menu->moves > c->deal_moves ? (uint32_t)(menu->moves - c->deal_moves) : 0u;
    if (all->count > 1)
        take_sums(out, all);
    take_payments(out, &list, c);
    for (uint32_t i = 0; all->count > 1 && i < out->count; i++)
        for (size_t k = 0; all->deferred[i] && k < all->count; k++)
            out->payment[i].amount_minor =
                (k > 0 ? out->payment[i].amount_minor : 0) + all->share[k].part_minor;
    tl_mem_free(list.item);
    find_pauses(out, o->a.book, c);
    find_next(out);
    find_move(out, menu, c, all->count > 1);
    o->a.status = tl_casebook_status(o->a.book, o->a.why);
}

/* A card's authorization ends with its arrangement. */
static void take_autopay(struct tl_offer_session *o, struct tl_arranged *out)
{
    const struct tl_authorization given = tl_authorization_of(o->a.book, &o->c->id);

    out->autopay_by_card = given.by_card;
    if (!given.by_card || out->kind != TL_ARRANGED_NONE)
        out->autopay_minor = tl_authorization_most(&given, &o->law.facets->f);
    /* What another member does with its authorization is not known here. */
    out->autopay_lapsed = given.ours && out->autopay_minor == 0;
    if (o->a.status == TL_OK)
        o->a.status = tl_casebook_status(o->a.book, o->a.why);
}

static void read_shares(struct tl_offer_session *o, struct tl_arranged *arranged,
                        const struct tl_shared_agreement *all)
{
    const struct tl_policy *policy = o->law.policy;
    const struct tl_case *c = o->c;

    *arranged = (struct tl_arranged){
        .barrier = tl_menu_barrier(policy, c, o->law.facets, o->today),
        .currency = c->currency,
        .today = o->today,
        .owed_minor = tl_case_balance(c) + tl_case_pending(c, o->today),
        .next_on = TL_DATE_NONE,
        .move_from_on = TL_DATE_NONE,
        .move_until_on = TL_DATE_NONE,
        .promise_on = c->promise_on,
        .promise_minor = c->promise_on != TL_DATE_NONE ? c->promise_minor : 0,
        .promise_until_on =
            o->today + (policy->has_menu ? policy->menu.first_within_days : PROMISE_DAYS)};
    /* An open promise holds back a waiting policy's steps, so promises must not go on forever. */
    if (arranged->barrier != TL_MENU_OPEN || c->promise_on != TL_DATE_NONE ||
        c->promises_broken >= (policy->has_menu ? policy->menu.tries : 2u))
        arranged->promise_until_on = TL_DATE_NONE;
    if (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT)
        take_deal(o, arranged, all);
    if (o->law.facets->f.autopay)
        take_autopay(o, arranged);
}

void tl_arranged_read(struct tl_offer_session *o, struct tl_arranged *arranged)
{
    read_shares(o, arranged, &(struct tl_shared_agreement){.share = NULL});
}

/* Reduces the whole plan in `arranged` and `all` to the other debts.  No installment lacks more
 * than that of the whole plan does, because a payment on a debt that is left out still counts. */
static void leave_out(struct tl_offer_session *o, struct tl_arranged *arranged,
                      struct tl_shared_agreement *all, const struct tl_json *left_out)
{
    int64_t lacks[TL_DEAL_PARTS_MAX] = {0};
    size_t kept = 0;

    for (uint32_t i = 0; i < arranged->count; i++)
        lacks[i] = arranged->payment[i].open_minor;
    for (size_t i = 0; i < all->count; i++)
        if (!tl_json_holds(left_out, TL_ID_TEXT(&all->share[i].case_id)))
            all->share[kept++] = all->share[i];
    all->count = kept;
    read_shares(o, arranged, all);
    for (uint32_t i = 0; i < arranged->count; i++) {
        struct tl_arranged_payment *payment = &arranged->payment[i];

        payment->open_minor = tl_lesser(payment->open_minor, lacks[i]);
        if (payment->open_minor == 0 && payment->state != TL_PAYMENT_DEFERRED)
            payment->state = TL_PAYMENT_PAID;
    }
    arranged->next = arranged->moves_left = 0;
    arranged->next_minor = 0;
    arranged->next_on = arranged->move_from_on = arranged->move_until_on = TL_DATE_NONE;
    find_next(arranged);
}

static struct tl_json *read_plan(struct tl_offer_session *o, struct tl_arranged *arranged,
                                 const struct tl_json *left_out)
{
    struct tl_shared_agreement all = {.share = NULL};
    struct tl_json *rows = tl_json_array();
    int64_t *next;

    if (o->c->deal == TL_DEAL_PLAN)
        all = tl_shared_agreement_of(o->a.book, o->c);
    read_shares(o, arranged, &all);
    if (tl_json_count(left_out) > 0)
        leave_out(o, arranged, &all, left_out);
    next = tl_shared_spread(&all, arranged->next_minor);
    for (size_t i = 0; i < all.count && all.count > 1; i++) {
        const struct tl_agreement_share *share = &all.share[i];

        if (!share->open)
            continue;
        tl_json_add(rows,
                    TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(share->case_id.b, TL_ID_BYTES))),
                              TL_TREE("number", tl_shared_number(o->a.book, share)),
                              TL_INT("currency", arranged->currency),
                              TL_INT("owed_minor", share->owed_minor),
                              TL_INT("next_minor", next[i])));
    }
    tl_mem_free(next);
    tl_mem_free(all.share);
    if (o->a.status == TL_OK)
        o->a.status = tl_casebook_status(o->a.book, o->a.why);
    return rows;
}

struct tl_json *tl_arranged_read_whole(struct tl_offer_session *o, struct tl_arranged *arranged)
{
    return read_plan(o, arranged, NULL);
}

enum tl_status tl_arranged_rest_of(struct tl_workspace *ws, const struct tl_id *case_id,
                                   const struct tl_json *left_out, struct tl_arranged *arranged,
                                   struct tl_json **shares, struct tl_why *why)
{
    struct tl_offer_session o;

    *shares = tl_offer_session_by_id(&o, ws, case_id, why) ? read_plan(&o, arranged, left_out)
                                                           : tl_json_array();
    return tl_offer_session_free(&o);
}

enum tl_status tl_arranged_whole_of(struct tl_workspace *ws, const struct tl_id *case_id,
                                    struct tl_arranged *arranged, struct tl_json **shares,
                                    struct tl_why *why)
{
    return tl_arranged_rest_of(ws, case_id, NULL, arranged, shares, why);
}

enum tl_status tl_arranged_of(struct tl_workspace *ws, const struct tl_id *case_id,
                              struct tl_arranged *arranged, struct tl_why *why)
{
    struct tl_offer_session o;

    if (tl_offer_session_by_id(&o, ws, case_id, why))
        tl_arranged_read(&o, arranged);
    return tl_offer_session_free(&o);
}
