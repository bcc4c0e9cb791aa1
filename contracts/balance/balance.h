/* balance.h -- what is owed on a case, and how it changes: buckets, interest, parts, payments
 * (private). */
#ifndef TL_CONTRACTS_BALANCE_H
#define TL_CONTRACTS_BALANCE_H

#include "run/run.h"

#include "tl/loss.h"

/* A part of the plan or settlement at hand. */
struct part {
    int32_t due_on;
    int64_t amount_minor;
    int64_t sum_minor;      /* of the parts up to it */
    int64_t interest_minor; /* in it, not charged yet */
};
struct tl_plan;

/* accrual.c */
/* Interest runs in segments, from a change of principal, rate or cap to the next. */
struct segments {
    struct tl_segment at[TL_SEGMENTS_MAX + 1u];
    uint32_t count;
};
/* tl_interest_principal: from w->on on the principal was that much more. */
void tl_interest_principal(struct work *w, int64_t change);
/* tl_credit_note: money that was over has paid principal on w->on; tl_credit_back takes
 * up to `wanted` of the latest such back and gives how much, and its day. */
void tl_credit_note(struct work *w, int64_t principal);
int64_t tl_credit_back(struct work *w, int64_t wanted, int32_t *on);
/* What a court found besides principal earns, too, until it is paid: what came to be owed since
 * is paid first.  After a payment, or with what a payment that is taken back had paid. */
void tl_judged_follow(struct work *w, int64_t taken_back);
/* Puts in force what holds now say of interest. */
void tl_interest_follow(struct work *w);
/* tl_interest_served caps interest on the days a debtor is known to have served; false: he
 * took the debt on in service. */
bool tl_interest_served(struct work *w, const struct tl_debtor *d);
/* Before the days of a debtor's service are corrected tl_interest_unserved takes their cap
 * back; after it tl_interest_serve caps those of all who served. */
void tl_interest_unserved(struct work *w, const struct tl_debtor *d);
void tl_interest_serve(struct work *w);
void tl_segments_read(const struct work *w, struct segments *s);
void tl_segments_write(struct work *w, const struct segments *s);
/* tl_segments_cut makes a segment begin on that day, and gives its place. */
uint32_t tl_segments_cut(struct work *w, struct segments *s, int32_t on);
/* From that day on that rate; no more than that rate. */
void tl_rate_set(struct work *w, int32_t on, uint32_t rate_bp);
void tl_cap_set(struct work *w, int32_t on, uint32_t cap_bp);
struct tl_segment tl_segment_last(const struct work *w);
/* The cap of today's holds. */
uint32_t tl_cap_besides(const struct work *w);

/* buckets.c */
/* Its totals are near the end of int64: money is recorded, and not posted. */
bool tl_amount_out_of_range(const struct tl_case *c);
/* What holds after every single movement of money. */
bool tl_owed_ok(const struct tl_case *c);
/* tl_charge_reverse takes a charge back, out of what was paid on it if need be; gives
 * how much it could. */
int64_t tl_charge_reverse(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount);
/* tl_credit_lower gives back up to `amount` of what was paid and should not have been owed;
 * gives how much. */
int64_t tl_credit_lower(struct run *r, struct work *w, int64_t amount);
void tl_charge_add(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount);
/* Interest and fees of that day are waived for good. */
bool tl_charge_waived(const struct run *r, const struct work *w, enum tl_bucket bucket, int32_t on);
/* Money that was over pays what is owed now. */
void tl_credit_apply(struct run *r, struct work *w, const struct why *why);
/* tl_balance_lower lowers what is owed by up to `amount`, in the order of
 * allocation, and gives what it lowered it by. */
int64_t tl_balance_lower(struct run *r, struct work *w, int64_t amount);
/* tl_balance_forgive writes off what is left of a settled debt, by bucket;
 * tl_forgiveness_reverse takes exactly that back; both give the sum. */
int64_t tl_balance_forgive(struct run *r, struct work *w);
int64_t tl_forgiveness_reverse(struct run *r, struct work *w);
/* tl_balance_sell takes what is owed out of the owner's books. */
void tl_balance_sell(struct run *r, struct work *w);
/* tl_bucket_restate moves what is owed in a bucket to what a court found. */
void tl_bucket_restate(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount);
/* What was charged in a bucket, is owed, was paid, and what of that by money that was over. */
int64_t *tl_bucket_charged(struct tl_case *c, enum tl_bucket bucket);
int64_t *tl_bucket_owed(struct tl_case *c, enum tl_bucket bucket);
int64_t *tl_bucket_paid(struct tl_case *c, enum tl_bucket bucket);
int64_t *tl_bucket_credited(struct tl_case *c, enum tl_bucket bucket);
/* The owner's claim rises by `amount` against an account; after charge-off it is only remembered.
 */
void tl_claim_change(struct run *r, struct work *w, struct side against, int64_t amount);
/* What is owed rises or falls without money. */
void tl_bucket_adjust(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount);
/* The same against another account of the owner. */
void tl_bucket_change(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount,
                      enum tl_account_no against);
/* Money out of `from` fills buckets in the policy's order; gives what is left. */
int64_t tl_payment_allocate(struct run *r, struct work *w, int64_t amount, struct side from,
                            int64_t to[TL_PARTS_MAX]);
struct tl_body_allocation tl_allocation_body(const int64_t *to, int64_t unapplied, bool reversed);
/* What is charged off leaves the books; what of it is a loss: interest and fees that were never
 * received are income that was none. */
int64_t tl_loss_of(const struct tl_case *c);
/* Money that counts from before the charge-off, though it is told after it: it was never lost. */
bool tl_before_loss(const struct run *r, const struct work *w);
void tl_loss_post(struct run *r, const struct work *w);

/* credit.c */
/* tl_net_move moves the net balance from w->on on, without money.  A rise uses up credit and is
 * principal beyond that; a fall lowers principal first, and what exceeds the debt is credit.  Gives
 * the change in the debt.  tl_net_change also records it.  The caller settles the case. */
int64_t tl_net_move(struct run *r, struct work *w, int64_t amount, enum tl_account_no against);
void tl_net_change(struct run *r, struct work *w, int64_t amount, enum tl_account_no against,
                   const struct why *why);
/* The customer's credit rises or falls against an account of the owner. */
void tl_credit_change(struct run *r, struct work *w, int64_t amount, enum tl_account_no against);
/* The customer's credit pays what is owed now. */
void tl_credit_use(struct run *r, struct work *w, const struct why *why);
/* Records BALANCE_ADJUSTED, unless nothing changed. */
void tl_adjusted_note(struct run *r, struct work *w, int64_t owed, int64_t credit,
                      const struct why *why);

/* listed.c: each does nothing under rules without lists.  The caller settles the case. */
/* Before an entry touches the case. */
void tl_listed_begin(const struct run *r, struct work *w);
/* An entry of that day moves the net balance by `amount`, and explains what lists showed of it.
 * Called before a fall and after a rise, so that neither finds the debt gone. */
void tl_listed_move(struct run *r, struct work *w, int32_t on, int64_t amount);
void tl_listed_add(struct run *r, struct work *w, struct tl_movement movement);
/* That much of the rises that let money pay a loss was a mistake. */
void tl_listed_cancel(struct run *r, struct work *w, int32_t on, int64_t amount);
/* The same as tl_listed_move for the entry that takes back, as a mistake, a movement of that day
 * and amount. */
void tl_listed_unmove(struct run *r, struct work *w, int32_t on, int64_t amount);
/* What tl_listed_move would add to the net balance. */
int64_t tl_listed_would(const struct run *r, const struct work *w, int32_t on, int64_t amount);
/* Whether the customer had that much credit to give on that day, though a list may have shown
 * it gone since. */
bool tl_credit_covers(const struct run *r, const struct work *w, int32_t on, int64_t amount);
/* Keeps a changed listing and posts what is unexplained now. */
void tl_listed_keep(struct run *r, struct work *w, struct tl_listing *listing, const char *rule);
/* Takes back what that row posted. */
void tl_listed_drop(struct run *r, struct work *w, const struct tl_list_row *row);

/* losses.c: nothing here changes a case under rules without losses.  The caller settles it. */
struct net_change {
    int64_t owed;
    int64_t credit;
};
/* A payment was reversed. */
struct loss_return {
    int32_t on;
    int32_t paid_on;
    int64_t owed_minor; /* again, by the reversal */
    bool mistake;       /* the payment never was this debt's */
};
/* What an ADJUSTMENT of that day is, and what the one was that an UNDO names. */
enum tl_loss_kind tl_loss_kind_of(const struct run *r, const struct work *w, int32_t on,
                                  const struct tl_body_adjustment *b);
enum tl_loss_kind tl_loss_undone(const struct work *w, const struct tl_body_undo *b);
/* These two are for the kinds that money can recover.  tl_loss_undo gives NULL, or changes nothing
 * and says why. */
void tl_loss_write_off(struct run *r, struct work *w, struct tl_movement entry);
const char *tl_loss_undo(struct run *r, struct work *w, const struct tl_body_undo *b,
                         const struct why *why);
/* Before a payment is allocated: what it recovers is owed again. */
void tl_loss_recover(struct run *r, struct work *w, int32_t on, int64_t amount);
/* After a reversal: what the payment had recovered is lost again. */
void tl_loss_return(struct run *r, struct work *w, const struct loss_return *back);
/* The debt never was, and so nothing was lost. */
void tl_loss_withdraw(struct run *r, struct work *w);
/* tl_loss_correct takes over a rerun's losses, and gives the change in the debt that it has
 * recorded. */
int64_t tl_loss_correct(struct run *r, struct work *w, const struct tl_case *to);

/* instalments.c */
/* Charges that no installment accounts for rise or fall; tl_schedule_unpaid: by a payment of
 * `amount` that was taken back out of these buckets. */
void tl_schedule_besides(const struct run *r, struct work *w, int64_t amount);
void tl_schedule_unpaid(struct run *r, struct work *w, int64_t amount,
                        const int64_t back[TL_BUCKETS]);
/* What is past due of the installments themselves. */
int64_t tl_schedule_late(const struct run *r, const struct work *w);
/* The due date of the oldest part that is not paid. */
void tl_schedule_follow(struct run *r, struct work *w);
/* Its parts into r->k->row; what one comes to, and how much of it may be missing when it
 * counts as paid. */
bool tl_schedule_load(struct run *r, const struct work *w);
int64_t tl_instalment_total(const struct tl_schedule_row *row);
int64_t tl_instalment_tolerance(const struct work *w, const struct tl_schedule_row *row);
/* What the debtor is asked for: what is late, before that the next part; all that is owed if
 * there are no parts. */
int64_t tl_schedule_asked(struct run *r, const struct work *w);
/* Whether a part to come has interest. */
bool tl_schedule_interest(struct run *r, const struct work *w);
/* Fills instalments one by one and gives what is left; -1: there are none, or
 * the policy does not say so. */
int64_t tl_schedule_pay(struct run *r, const struct work *w, const struct tl_part_order *order,
                        int64_t amount, const int64_t owed[TL_PARTS_MAX], int64_t to[TL_PARTS_MAX]);
/* The rows of a schedule into r->k->row; how many. */
uint32_t tl_schedule_take(struct run *r, struct tl_list list);

/* interest_book.c */
/* Books what interest comes to by a day, less what was booked before. */
void tl_interest_book(struct run *r, struct work *w, int32_t to, const struct why *why);
/* Records that so much interest was booked, or taken back, for the days since `from`. */
void tl_interest_record(struct run *r, struct work *w, int32_t from, int64_t amount,
                        const struct why *why);
/* A judgment's figures take the place of all that ran before. */
void tl_interest_judged(const struct run *r, struct work *w, int32_t on, uint32_t rate_bp);
void tl_interest_begin(struct work *w, int32_t from, uint32_t rate_bp, uint8_t daycount);
/* A judgment is none any more: what was agreed on runs again, on principal alone.  Vacated, with
 * other figures in its place; or dismissed with the suit, what is owed being as it was. */
void tl_interest_vacated(const struct run *r, struct work *w);
void tl_interest_dismissed(const struct run *r, struct work *w);

/* paid.c */
/* The payments of a case, by day. */
enum tl_status tl_paid_load(struct run *r, const struct tl_state_key *key, struct tl_paid *paid);
int64_t tl_paid_total(const struct tl_paid *paid);
/* `name` NULL: it has none to be taken back by. */
void tl_paid_enter(struct run *r, struct work *w, struct tl_paid *paid, int32_t on,
                   const struct tl_hash *name);
void tl_paid_last(struct run *r, struct work *w); /* after one was taken back */
/* Frees the name of a payment that was taken back; false: too many came after it. */
bool tl_paid_forget(struct run *r, struct work *w, const struct tl_hash *name,
                    const struct tl_paid *paid);

/* deal_parts.c */
/* A part is due of what the debtor lets be debited: the debit is too. */
void tl_debit_due(struct run *r, struct work *w, int64_t amount, const struct why *why);
struct part tl_part_at(struct run *r, const struct work *w, uint32_t index);
/* The last day on which part `index` is paid in time. */
int32_t tl_part_until(struct run *r, const struct work *w, uint32_t index);
/* tl_parts_list draws up equal parts of `total`, one due on each day. */
void tl_parts_list(struct run *r, const struct work *w, int64_t total, struct tl_list days);
/* tl_parts_level draws up those of a plan, the first due on deal_due_on; what it comes to. */
struct tl_body_plan_terms tl_parts_level(struct run *r, const struct work *w, struct tl_plan plan);
/* tl_part_bill charges the interest in a part, never more than a period's on what is owed. */
void tl_part_bill(struct run *r, struct work *w, uint32_t index, const struct why *why);
/* Whether the plan that is offered or runs bears interest: a debt does so once, by its
 * terms, its schedule or its plan.  A judgment ends the plan's. */
bool tl_parts_interest(struct run *r, const struct work *w);
void tl_parts_judged(struct run *r, const struct work *w);
/* A part is due on the day of a payment, before it; false: none is. */
bool tl_schedule_reached(struct run *r, struct work *w);
/* Charges it unless interest is waived, barred or held; `amount`: what was charged. */
void tl_part_charge(struct run *r, struct work *w, enum tl_bucket bucket, enum tl_class what,
                    int64_t *amount);
bool tl_part_falls_due(struct run *r, struct work *w, const struct why *why);

/* statements.c */
/* The terms an offer to an agency names, or else the rule's or the policy's for it; 0: none. */
uint8_t tl_commission_terms_of(const struct run *r, const struct work *w,
                               const struct tl_rule *rule, uint32_t agency, struct tl_bytes name);
void tl_commission_begin(struct run *r, struct work *w);
/* What the holder may settle for and report follows its mandate, as that stands today. */
void tl_powers_follow(struct run *r, struct work *w);
/* All but `kept` of the debtor's money in trust is now the owner's, and goes on the statement. */
void tl_trust_release(struct run *r, struct work *w, int64_t kept);
/* Before the payment is booked: an agency's check or debit holds its month back until it clears. */
void tl_clearing_begin(struct run *r, const struct work *w, struct tl_paid *paid, uint8_t method);
/* After a placement, the owner owes the agency the costs that no payment has repaid. */
void tl_costs_invoice(struct run *r, struct work *w, const struct why *why);
void tl_commission_advance(struct run *r, struct work *w, int64_t amount);
/* A payment of `amount`, and its undoing: who holds it, what it earned. */
void tl_commission_earn(struct run *r, struct work *w, struct tl_paid *paid, int64_t amount,
                        const struct why *why);
void tl_commission_back(struct run *r, struct work *w, const struct tl_paid *paid, int64_t amount,
                        const struct why *why);
uint32_t tl_period_now(const struct run *r);
bool tl_statement_load(struct run *r, const struct tl_state_key *key, struct tl_statement *out);
struct tl_remittance tl_remittance_of(const struct tl_statement *s);

/* streak.c */
/* Least payments in a row since the debtor is late. */
int64_t tl_streak_payments(struct run *r, const struct work *w);
/* The years without a payment since the debtor is late, the latest first: how many. */
uint32_t tl_streak_lulls(struct run *r, const struct tl_case *c, const struct tl_facets *facets,
                         struct tl_lull out[TL_LULLS_MAX]);

#endif
