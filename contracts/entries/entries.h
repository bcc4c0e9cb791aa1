/* entries.h -- what each kind of entry does to its case (private). */
#ifndef TL_CONTRACTS_ENTRIES_H
#define TL_CONTRACTS_ENTRIES_H

#include "run/run.h"

/* How a case stood before an entry. */
struct law_before {
    int64_t balance_minor;
    uint32_t reversals;
    uint32_t payments;
    uint8_t stage;
};

/* agreement.c */
void tl_apply_terms(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *b);
void tl_apply_schedule(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_schedule *b);

/* debits.c */
void tl_apply_autopay(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b);
void tl_apply_debit_notice(struct run *r, struct work *w, const struct tl_entry *e,
                           const union tl_body *b);
void tl_apply_return_code(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b);
void tl_debit_announce(struct run *r, struct work *w, struct tl_announced notice);
/* After a payment of any method; `took`: it was booked. */
void tl_debit_note_payment(struct run *r, struct work *w, const struct tl_entry *e,
                           const struct tl_body_payment *b, bool took);
/* After a reversal that took its payment back. */
void tl_debit_note_reversal(struct run *r, struct work *w, const struct tl_entry *e,
                            const struct tl_body_reversal *b);

/* disputes.c */
/* An answer that a collector had sent came back; false: it was something else. */
bool tl_dispute_returned(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_delivery *b);
void tl_dispute_open(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_dispute *b);
/* An OVERRULE: an open dispute was never made, or one was never answered. */
void tl_dispute_drop(struct run *r, struct work *w, const struct tl_open_dispute *dispute,
                     const struct why *why);
void tl_dispute_reopen(struct run *r, struct work *w, const struct tl_entry *e,
                       struct tl_open_dispute dispute);
void tl_apply_notice(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_notice *b);
void tl_apply_furnished(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_furnished *b);
const struct tl_open_dispute *tl_dispute_find(const struct work *w, struct tl_bytes name);
/* The same, but without a name it falls back on the oldest. */
const struct tl_open_dispute *tl_dispute_meant(const struct work *w, struct tl_bytes name);
/* Its notice was acknowledged; false: none of that name is open. */
bool tl_dispute_acknowledge(struct work *w, struct tl_bytes name);

/* inherit.c */
/* Takes over from the seller's case what is true of the debt and of those who owe it. */
void tl_case_inherit(struct run *r, struct work *w, const struct tl_case *old);

/* law_effects.c */
/* A share of a payment on several debts, booked as a payment. */
void tl_apply_share(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_share *b);
/* Whether it is one of tl/law_entries.h, and what it does. */
bool tl_law_entry(uint16_t type);
void tl_apply_law(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
/* After an entry: is what bureaus were told still so, was much forgiven? */
void tl_law_after(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                  const struct law_before *before);
void tl_apply_reage(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_reage *b);

/* legal.c */
void tl_apply_legal(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *b);

/* open_items.c */
void tl_apply_listed(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_listed *b);
/* Takes back the last LISTED of that day and amount; else says why it cannot. */
const char *tl_listed_undo(struct run *r, struct work *w, int32_t on, int64_t open_minor);
void tl_apply_due_date(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_reage *b);
void tl_apply_credit_moved(struct run *r, struct work *w, const struct tl_entry *e,
                           const struct tl_body_credit_moved *b);

/* void_note.c */
/* Before a debt is cancelled as an error: remembers what an UNDO restores. */
void tl_void_note(const struct run *r, struct work *w);
/* The same for an OVERRULE, before a discharge or an upheld dispute takes off what is owed. */
void tl_void_note_fact(const struct run *r, struct work *w);

/* undo.c */
void tl_apply_undo(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_undo *b);
/* What was noted is owed again, and the case is where it was. */
void tl_void_restore(struct run *r, struct work *w);
/* Undoes that member's payment or reversal for the owner; else says why it cannot. */
const char *tl_undo_money_of(struct run *r, struct work *w, const struct tl_entry *e,
                             const struct tl_body_undo *b, uint32_t member);

/* payments.c */
/* A payment stands again whose reversal of that day was a mistake. */
void tl_payment_restore(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_payment *b, int32_t reversed_on);
void tl_apply_refund(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_refund *b);
void tl_apply_charge(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_charge *b);
void tl_apply_adjustment(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_adjustment *b);
void tl_apply_payment(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_payment *b);
void tl_apply_reversal(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_reversal *b);

/* blocks.c */
/* Whether the bureau that sends an IDTHEFT_RESCIND or TRAFFICKING_ENDED has anything to end. */
bool tl_block_is_own(const struct run *r, const struct work *w, uint16_t type);
/* Denies an owner's or holder's IDTHEFT_RESCIND, unless it ends a block that such a member passed
 * on. */
bool tl_rescind_denied(struct run *r, struct work *w, const struct tl_entry *e);
/* Notes whose reports stand after an entry that sets or lifts `holds`, and gives those of them that
 * it does set or lift. */
uint32_t tl_blocks_change(const struct run *r, struct work *w, uint16_t type, uint32_t holds);

/* person.c */
void tl_apply_person(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b);
bool tl_person_entry(uint16_t type);

/* person_effects.c: the entries of tl/person_entries.h but LOCATION_CALL */
bool tl_about_person(uint16_t type);
void tl_apply_about_person(struct run *r, struct work *w, const struct tl_entry *e,
                           const union tl_body *b);
/* Whether the case has anything that this end would lift. */
bool tl_protection_stands(const struct work *w, const struct tl_body_protection_end *b);
/* Whether it names a state of the debt's country. */
bool tl_move_is_domestic(const struct work *w, struct tl_bytes to);

/* report_answer.c */
void tl_apply_report_answer(struct run *r, struct work *w, const struct tl_entry *e,
                            const struct tl_body_report_answer *b);

/* person_ties.c */
void tl_apply_match(struct run *r, struct work *w, const struct tl_body_person_match *b);
/* After an entry took effect: a new debtor gets its key, and a fact is reported under the keys. */
void tl_person_report(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b);

/* spoken.c */
/* Before a contact or a consent is kept: what it means for who stands for the consumer. */
void tl_person_spoken(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_contact *b);
/* What the attorney was asked by came back: he was not asked. */
void tl_person_returned(struct run *r, struct work *w, const struct tl_body_delivery *b);
void tl_person_consents(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_consent *b, bool given);

/* given.c: to the member that writes the entry, since rules 14 */
bool tl_given_directly(uint8_t scope);
void tl_given_consent(const struct run *r, struct tl_debtor_facts *debtor, const struct tl_entry *e,
                      const struct tl_body_consent *b, bool given);
void tl_given_address(const struct run *r, const struct work *w, struct tl_debtor_facts *debtor,
                      const struct tl_entry *e, const struct tl_body_address *b);
void tl_given_contact(const struct run *r, struct tl_debtor_facts *debtor, const struct tl_entry *e,
                      const struct tl_body_contact *b);
void tl_given_attempt(const struct run *r, const struct work *w, struct tl_debtor_facts *debtor,
                      const struct tl_entry *e, const struct tl_body_contact *b);
/* Refused, or somebody else's: nobody may go on using it. */
void tl_given_way_closes(struct tl_debtor_facts *debtor, uint8_t channel);

/* reach.c */
/* A former holder's call counts toward its own cap, and has no other effect. */
void tl_past_call_count(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *b);
void tl_apply_location_call(struct run *r, struct work *w, const struct tl_entry *e,
                            const struct tl_body_location_call *b);
void tl_apply_contact(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_contact *b);
/* Whom one may reach, and what was said. */
void tl_apply_joint_debtor(struct run *r, struct work *w, const struct tl_entry *e,
                           const struct tl_body_joint *b);
void tl_apply_preferences(struct work *w, const struct tl_body_preferences *b);
/* The same since rules 14: what is not said stays. */
void tl_apply_said(struct work *w, const struct tl_entry *e, const struct tl_body_preferences *b);
void tl_apply_unsaid(struct work *w, const struct tl_body_preferences_end *b);
void tl_apply_zones_found(struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_zones_found *b);
void tl_apply_consent(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_consent *b, bool given);
void tl_apply_opt_out(const struct run *r, struct work *w, const struct tl_body_opt_out *b);
void tl_apply_address(const struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_address *b);

/* sale.c */
/* Of an entry on a case that was sold; false: it is denied, since it would set what is owed. */
bool tl_sold_admits(struct run *r, struct work *w, const struct tl_entry *e);
/* Whatever a case that was sold has come to owe goes the way of the rest. */
void tl_sold_clear(struct run *r, struct work *w, const struct tl_entry *e);
void tl_apply_sale(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
/* tl_debt_inherit gives a new case what an earlier case of the debt knew; text when
 * the debt is not this member's to open, or not for so much. */
const char *tl_debt_inherit(struct run *r, struct work *w, int64_t principal_minor);
/* The last sale of the case's debt, which borrows `room`.  False: it was never sold. */
bool tl_debt_load(struct run *r, const struct work *w, uint8_t room[TL_DEBT_BYTES_MAX],
                  struct tl_debt *debt);

/* bought.c */
/* The second half of tl_debt_inherit, once the new case has its first leaf. */
void tl_debt_bought(struct run *r, struct work *w, int64_t principal_minor);

/* taken_over.c */
/* The policy's charges that fell due before the debt came count as made on that day. */
void tl_past_charges_pass(struct work *w, int32_t on);
/* A debt comes to the ledger with its past. */
void tl_apply_taken_over(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_taken_over *b);

/* debt_facts.c */
void tl_apply_debt_facts(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_debt_facts *b);
void tl_debt_facts_inherit(const struct run *r, struct work *w, const struct tl_case *old);

/* forwarding.c */
void tl_apply_forwarded(struct run *r, struct work *w, const struct tl_body_forwarded *b);
void tl_apply_cost_advanced(struct run *r, struct work *w, const struct tl_body_amount *b);

#endif
