/* lifecycle.h -- how a case goes on: stages, holds, deals, placement,
 * what may be done (private). */
#ifndef TL_CONTRACTS_LIFECYCLE_H
#define TL_CONTRACTS_LIFECYCLE_H

#include "run/run.h"

/* A hold in a set of holds. */
#define BIT(name) (1u << TL_HOLD_##name)

/* acts.c */
/* tl_law_admits judges what the entry did or asks for.  What has happened
 * gets a VIOLATION for each rule it broke; what is only asked for is DENIED, and
 * then false. */
bool tl_law_admits(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
/* tl_law_allows: may the engine itself do this on that day?  `about`: the member it is done
 * with. */
bool tl_law_allows(struct run *r, const struct work *w, enum tl_act_kind kind, uint32_t about,
                   int32_t on);
/* An answer on the record: may this be done? */
void tl_permit_request(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_act *b);
bool tl_is_licensed(struct run *r, const struct tl_case *c, uint32_t member, int32_t on);
void tl_apply_licence(struct run *r, const struct tl_entry *e, const struct tl_body_licence *b);
struct tl_act tl_act_of_entry(struct run *r, const struct work *w, const struct tl_entry *e);
/* Makes it the act that leave is asked for. */
void tl_act_planned(const struct run *r, struct tl_act *act, const struct tl_body_act *plan);
void tl_act_judge(struct run *r, const struct work *w, struct tl_act *act,
                  struct tl_judgment *judgment);

/* deals.c */
/* An instalment of the agreement falls due. */
void tl_schedule_due(struct run *r, struct work *w, const struct why *why);
/* Before a payment is applied: it may accept an open settlement offer. */
void tl_offer_paid(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_payment *b);
void tl_apply_deal(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
bool tl_deal_entry(uint16_t type);
bool tl_choice_entry(uint16_t type); /* those among them that choices.c has */
/* An offer takes the place of the deal before it; tl_deal_begin makes it an agreement. */
void tl_offer_keep(struct run *r, struct work *w, enum tl_deal deal, int64_t amount);
void tl_deal_begin(struct run *r, struct work *w);
/* The day the next promise or part of a deal is judged; TL_DATE_NONE: none. */
int32_t tl_deals_due(const struct tl_case *c);
/* A late case goes to RESOLUTION while a deal runs. */
void tl_collection_rests(struct run *r, struct work *w, const struct why *why);
void tl_deals_judge(struct run *r, struct work *w, int32_t day);
/* A payment of that day is told late: the deal it kept goes on. */
void tl_deals_late(struct run *r, struct work *w, int32_t on, const struct why *why);
/* Who debits hears of a plan's next part when the day before it is over, 12 CFR 1005.10(b). */
void tl_deals_debit(struct run *r, struct work *w);

/* endings.c */
/* A late fact changed interest that is booked. */
void tl_interest_correct(struct run *r, struct work *w, const struct why *why);
/* After money moved: nothing owed ends a case, something owed again takes the end back. */
void tl_case_settle(struct run *r, struct work *w, const struct why *why);
void tl_case_cancel(struct run *r, struct work *w, const struct why *why);
/* The debt was recorded by mistake: it is cancelled, and was no loss. */
void tl_case_withdraw(struct run *r, struct work *w, const struct why *why);
bool tl_case_charge_off(struct run *r, struct work *w, const struct why *why);
/* The loss was none: the claim is back in the books, and the case where it was. */
void tl_charge_off_undo(struct run *r, struct work *w, enum tl_stage before, const struct why *why);
/* After money moved: is the settlement fulfilled, or broken again? */
void tl_deals_settle(struct run *r, struct work *w, const struct why *why);
/* Money of the payment of that leaf, or of none (0), is more or less than it was: what was
 * paid since a deal or a promise began is what it was, unless the payment came after. */
void tl_deals_rebase(struct work *w, uint64_t paid_leaf, int64_t change);
/* Agreed on, and judged part by part. */
bool tl_deal_in_parts(const struct tl_case *c);
int64_t tl_deal_paid(const struct tl_case *c);
void tl_deal_end(struct run *r, struct work *w, enum tl_type type, const struct why *why);

/* holds.c */
/* tl_holds_gather puts together what holds the case; tl_personal_gather what befell its debtors. */
void tl_holds_gather(struct work *w);
void tl_hold_change(struct run *r, struct work *w, const struct tl_body_hold *b, bool set);
/* Until that day; TL_DATE_NONE: until a fact lifts it. */
void tl_hold_until(struct run *r, struct work *w, const struct tl_entry *e, enum tl_hold hold,
                   int32_t until_on);
void tl_hold_end(struct work *w, enum tl_hold hold);
void tl_personal_gather(struct work *w);
/* Since when all who owe it are bankrupt, after a change on that day. */
void tl_bankruptcy_clock(struct work *w, int32_t on);

/* letters.c */
/* What was sent, and what came back. */
void tl_letter_add(struct work *w, const struct tl_entry *e, bool spoken, bool validation);
void tl_validation_notice(struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_validation *b);
void tl_apply_delivery(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_delivery *b);
/* A collector began: what another one sent does not count for it. */
void tl_collector_changes(const struct run *r, struct work *w);
void tl_collector_leaves(const struct run *r, struct work *w);
/* The author, a collector, communicated on that day; its first time starts the validation term. */
void tl_collector_begins(const struct run *r, struct work *w, int32_t on);

/* choices.c */
void tl_apply_choice(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b);

/* shifts.c */
/* An installment is due on that day; with TL_DATE_NONE, at the end.  The list must have room. */
void tl_plan_shift(struct run *r, struct work *w, uint32_t index, int32_t due_on);
/* The installment that was just judged and missed moves to the end; false: the plan is broken. */
bool tl_plan_defer(struct run *r, struct work *w, const struct why *why);

/* offers.c: why nobody may offer or accept such an arrangement, as static text; NULL: one may. */
const char *tl_offer_held(const struct run *r, const struct work *w);
const char *tl_offer_needs_owner(const struct work *w, int64_t amount_minor);
const char *tl_offer_too_low(const struct run *r, const struct work *w, int64_t amount_minor);
const char *tl_offer_too_short(const struct run *r, const struct work *w, int32_t expires_on);
const char *tl_offer_too_high(struct run *r, const struct work *w, const struct tl_body_plan *b);

/* tradelines.c */
/* tl_tradelines_follow runs after anything that may change what a furnisher must report. */
void tl_tradelines_follow(struct run *r, struct work *w);
/* The entry's author has reported the debt, or deleted its tradeline; false: it had none. */
void tl_tradeline_reported(struct run *r, struct work *w, uint8_t account_status);
bool tl_tradeline_deleted(struct run *r, struct work *w);

/* placement.c */
bool tl_placement_possible(const struct work *w);
/* `terms`: the policy's terms of commission by name; the agency's own if empty. */
bool tl_placement_offer(struct run *r, struct work *w, uint32_t agency, struct tl_bytes terms,
                        struct why *why);
/* After a reversal: under a mandate, the placement that the payment had ended goes on. */
void tl_placement_resume(struct run *r, struct work *w, const struct why *why);
/* After each entry: the last agency gives up what is no longer the debtor's, and invoices costs. */
void tl_agent_follow(struct run *r, struct work *w);
/* As a RECALL_NOTICE of the owner; false: not placed, or announced already. */
bool tl_recall_announce(struct run *r, struct work *w, const struct why *why);
/* One of the rule's agencies that may have the case on that day; false: none. */
bool tl_placement_choose(struct run *r, const struct work *w, const struct tl_rule *rule,
                         int32_t on, uint32_t *agency);
/* Offers the case to that agency, on the rule's terms; false: no offer was made. */
bool tl_placement_by_rule(struct run *r, struct work *w, const struct tl_rule *rule,
                          struct why *why);
/* Ends a placement, or an offer that its agency has declined or left unanswered. */
void tl_placement_give_up(struct run *r, struct work *w, const struct why *why);
void tl_apply_placement(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *b);
void tl_apply_standing(struct run *r, const struct tl_entry *e, const struct tl_body_standing *b);

/* started_payments.c */
void tl_apply_started(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_started *b);
/* It has arrived, or will not. */
void tl_started_end(struct work *w, struct tl_bytes payment);
/* Gives up those whose last day that is. */
void tl_started_expire(struct work *w, int32_t day);
/* Copies a rerun's. */
void tl_started_take(struct work *w, const struct tl_case *from);
/* On its day.  True: what is missing was started in time, and the deadline waits another day. */
bool tl_deal_waits(struct run *r, struct work *w);
bool tl_promise_waits(struct work *w);

/* confirmation.c */
void tl_apply_confirmed(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_confirmed *b);
/* Before a rule is tried on why->date: the day for its guard, which for a fee that has waited is
 * its deadline.  TL_DATE_NONE: it does not act now, because it waits or has lapsed. */
int32_t tl_rule_judged_on(struct run *r, struct work *w, uint32_t index, const struct why *why);
/* On its day.  True: it is judged on the next one. */
bool tl_deal_awaits_books(struct run *r, struct work *w, const struct why *why);
bool tl_promise_awaits_books(struct run *r, struct work *w, const struct why *why);

/* promises.c */
/* The day on which the promise is judged; TL_DATE_NONE: there is none. */
int32_t tl_promise_day(const struct tl_case *c);
/* tl_promise_due judges a promise on its day, tl_promise_ends before the debt ends. */
void tl_promise_due(struct run *r, struct work *w, const struct why *why);
void tl_promise_ends(struct run *r, struct work *w, const struct why *why);
/* A payment of that day is told late: the promise it kept is kept. */
void tl_promise_late(struct run *r, struct work *w, int32_t on, const struct why *why);
/* A payment was taken back, and the case is where it then stands. */
void tl_promise_bounced(struct run *r, struct work *w, const struct tl_paid *paid,
                        const struct why *why);

/* relief.c */
/* Holds with an end, terms of law that pass: the next day of one, and what that day brings. */
int32_t tl_terms_due(const struct work *w);
void tl_terms_judge(struct run *r, struct work *w, int32_t day);
void tl_apply_service(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_service *b);

/* returned.c */
/* What a payment made of the days past due: asked before it is taken back, and given to
 * tl_standing_resume after it. */
struct standing {
    bool ended;       /* nothing was owed */
    int32_t due_on;   /* what the debtor was late with, or is to pay next */
    int32_t since_on; /* so it has been from that day on */
};
struct standing tl_standing(const struct work *w, const struct tl_paid *paid);
void tl_standing_resume(struct run *r, struct work *w, const struct standing *was);

/* score.c */
void tl_apply_scorecard(struct run *r, const struct tl_entry *e, const struct tl_body_scorecard *b);
bool tl_score_act(struct run *r, struct work *w, const struct why *why);

/* stages.c */
/* The stage a case goes back to that was at `back`. */
enum tl_stage tl_stage_again(const struct work *w, enum tl_stage back);
/* tl_case_reopen takes an end back: the case is where it was. */
void tl_case_reopen(struct run *r, struct work *w, const struct why *why);
void tl_stage_set(struct run *r, struct work *w, enum tl_stage to, const struct why *why);
/* The policy's step to a stage. */
void tl_stage_reach(struct run *r, struct work *w, enum tl_stage to, const struct why *why);
/* Back to where collection was, once nothing is left to resolve. */
void tl_stage_resume(struct run *r, struct work *w, const struct why *why);
/* Back to the owner. */
void tl_placement_end(struct run *r, struct work *w, const struct why *why);
void tl_deals_clear(struct work *w);
bool tl_deal_runs(const struct tl_case *c);
struct tl_body_placement tl_placement_body(const struct work *w);

/* personal_data.c */
/* Who is entitled to personal data; no effect on a case that has none. */
bool tl_vault_entry(uint16_t type);
void tl_apply_vault(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *b);
void tl_vault_grant(struct run *r, struct work *w, uint32_t member, const struct why *cause);
void tl_vault_revoke(struct run *r, struct work *w, uint32_t member, const struct why *cause);
/* `named` is the field `bureaus` of the report. */
void tl_vault_furnished(struct run *r, struct work *w, uint32_t named);
/* Exactly the members of tl_tradeline_former have the data as furnishers. */
void tl_vault_furnishers(struct run *r, struct work *w);
/* An erasure that is under way no longer waits for members that are removed; false: the
 * case has no personal data. */
bool tl_vault_settle(struct run *r, struct work *w);
/* Nodes look at the case's vault again. */
void tl_vault_notify(struct run *r, const struct work *w);
/* The same after a change to its documents: whoever may have them must attest an erasure. */
void tl_vault_share(struct run *r, struct work *w);

/* documents.c */
/* These types are among those of tl_vault_entry. */
bool tl_document_entry(uint16_t type);
void tl_apply_document(struct run *r, struct work *w, const struct tl_entry *e,
                       const union tl_body *b);
/* A case that was just opened gets the documents of the case that its debt was sold from. */
void tl_documents_inherit(struct run *r, struct work *w);
/* Custody has changed, which may leave the entitlement to personal data as it is. */
void tl_documents_custody(struct run *r, const struct work *w);

#endif
