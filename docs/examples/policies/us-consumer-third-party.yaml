# Consumer debts in the United States, collected by agencies from the start: the
# creditor writes once and hands over; everything else an agency does under the Fair
# Debt Collection Practices Act and Regulation F.  What the law says are its rows
# below (docs/reference/rules.md); the rules are the consortium's own cadence.
#
# Amounts are US cents.  Days are calendar days.
policy: us-consumer-third-party
version: 5
title: US consumer debts, collected by agencies

# Each step waits until the letter before it was sent, and up to 14 days for a call.  A demand
# leaves 14 days to pay, from the day it is sent.
waiting: {demand_days: 14, call_days: 14}

# A fee, a placement, a credit report or a broken agreement waits this long at most for the lists and
# bank files to reach its day.
confirm_days: 45

# What a consumer may choose without a person's consent.  The figures are the consortium's choice.
menu:
  installments: [3, 6, 12, 24]
  every: [week, fortnight, month]
  smallest: 2_500
  first_within_days: 30
  grace_days: 5
  misses: 2
  moves: 3
  move_days: 14
  tries: 3
  settle_percent: 75
  settle_after_days: 90
  pause_days: 30

allocation: [cost, fee, tax, interest, principal]

disputes:
  fdcpa: dispute_validation     # 15 USC 1692g(b); 12 CFR 1006.38
  fcra_direct: dispute_fcra     # 12 CFR 1022.43
  fcra_acdv: dispute_fcra       # 15 USC 1681s-2(b)
  fcba: dispute_fcba            # 12 CFR 1026.13
  contract: dispute

# Beside the usual ones: who serves in the military may be sued, and pays less interest (50 USC
# 3931, 3937); no step asks for what a billing error is about (12 CFR 1026.13(d)(1)).
holds:
  scra: [interest]
  hardship: [contact, escalate, place, sue, fee]
  dispute_fcba: [contact, escalate, place, sell, sue, furnish, interest, fee, erase]

agencies: {agency-a: 1, agency-b: 1}

# For less than five dollars nobody is reminded, called or sent to an agency.
rules:
  - id: third.overdue
    citation: Policy of the consortium, past due
    stages: [current]
    when: {since: due_on, days: 1}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: overdue}

  - id: third.reminder
    citation: Policy of the consortium, one reminder of the creditor at 10 days past due
    stages: [overdue]
    when: {since: due_on, days: 10}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: reminder}

  - id: third.internal
    citation: Policy of the consortium, ready to hand over at 30 days past due
    stages: [overdue]
    when: {since: due_on, days: 30}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: internal}

  - id: third.place
    citation: Policy of the consortium, to an agency at 30 days past due, 25 dollars at least
    stages: [internal, charged_off]
    when: {since: due_on, days: 30, facts: true}
    if: ["balance >= 2500", "cancelled = 0", "disputes_open = 0", "is_placed + is_offered = 0", "recalls = 0"]
    do: offer_placement

  # A debt that no agency has keeps coming back to the list until it ends.
  - id: third.follow-up
    citation: Policy of the consortium, a call every 30 days
    stages: [internal]
    when: {since: worked_on, days: 30, every: 30}
    times: 100
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  - id: third.follow-up-loss
    citation: Policy of the consortium, a reminder every 90 days after the charge-off
    stages: [charged_off, reactivated]
    when: {since: worked_on, days: 90, every: 90}
    times: 40
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: reminder}

  # For a debt that the steps above passed by: it was too small on their day, or is late a sixth time.
  - id: third.keep-reminding
    citation: Policy of the consortium, a reminder after 45 days without a step
    stages: [current, predue, overdue, reminding, contact, demand]
    when: {since: worked_on, days: 45, every: 45}
    times: 30
    if: ["balance >= 500", "days_past_due > 0", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: reminder}

  - id: third.promise-broken
    citation: Policy of the consortium, a call after a broken promise to pay
    stages: [current, predue, overdue, reminding, contact, demand, internal, placed, charged_off, reactivated]
    when: {since: promise_broken_on, days: 1}
    times: 30
    if: ["balance >= 500", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  # The agency's course.  A charge-off is the owner's bookkeeping, and does not interrupt it.
  - id: third.notice
    citation: 12 CFR 1006.34(a)(1), validation information
    stages: [placed, legal, charged_off]
    when: {since: placed_on, days: 1}
    times: 5
    if: ["balance >= 500", "is_placed = 1"]
    do: {action_due: notice}

  # Calls begin when the notice is presumed received, 30 days before its period ends.
  - id: third.call
    citation: Policy of the consortium, a call every 3 days for 60 days, until somebody is reached
    stages: [placed, charged_off]
    when: {since: agency_worked_on, days: 3, every: 3}
    times: 40
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30",
         "is_reached = 0", "today <= placed_on + 60", "today + 30 > validation_until_on"]
    do: {action_due: call}

  - id: third.agency-call-again
    citation: Policy of the consortium, otherwise a call after 10 days without contact
    stages: [placed, charged_off]
    when: {since: agency_worked_on, days: 10, every: 10}
    times: 60
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30",
         "today + 30 > validation_until_on"]
    do: {action_due: call}

  # By email where that is allowed, else by letter.  A dispute from the last day has time to arrive.
  - id: third.agency-reminder
    citation: 12 CFR 1006.38(b), after the validation period; then every 30 days
    stages: [placed, charged_off]
    when: {since: validation_until_on, days: 3, every: 30}
    times: 20
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30", "is_placed = 1"]
    do: {action_due: reminder}

  - id: third.agency-offer-1
    citation: Policy of the consortium, an offer to settle for 75 %, 45 days after the validation period
    stages: [placed, charged_off]
    when: {since: validation_until_on, days: 45}
    times: 3
    if: ["balance >= 5_000", "in_deal + disputes_open = 0", "days_since_paid >= 60", "is_placed = 1"]
    do: {offer_settlement: 75%}

  - id: third.agency-offer-2
    citation: Policy of the consortium, an offer to settle for 50 %, 105 days after the validation period
    stages: [placed, charged_off]
    when: {since: validation_until_on, days: 105}
    times: 3
    if: ["balance >= 5_000", "in_deal + disputes_open = 0", "days_since_paid >= 60", "is_placed = 1"]
    do: {offer_settlement: 50%}

  - id: third.recall-paid
    citation: 12 CFR 1006.30(b), a paid debt is not placed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "balance <= 0"]
    do: recall_placement

  - id: third.recall-stale
    citation: Policy of the consortium, recall announced after 180 days without a payment
    stages: [placed, charged_off]
    when: {since: placed_on, days: 180, every: 30}
    times: 5
    if: ["balance >= 500", "days_since_paid >= 180"]
    do: announce_recall

  - id: third.recall-announced
    citation: Policy of the consortium, recall fifteen days after its announcement
    stages: [placed, charged_off]
    when: {since: recall_notice_on, days: 15}
    times: 5
    do: recall_placement

  - id: third.settle
    citation: Policy of the consortium, an agency may settle for 50 % and more
    stages: [placed, charged_off]
    when: asked
    if: ["deal_amount >= 50% of balance"]
    do: permit_settlement

  - id: third.plan
    citation: Policy of the consortium, an agency may agree to parts of 25 dollars and more
    stages: [placed, charged_off]
    when: asked
    if: ["deal_amount >= 2_500"]
    do: permit_plan

  # The owner approves each suit, after the register was asked in the last 30 days.
  - id: third.release-suit
    citation: 12 CFR 1006.26(b), no suit on a time-barred debt; 50 USC 3931, servicemembers; 1,000 dollars
    stages: [internal, placed, charged_off]
    when: asked
    if: ["balance >= 100_000", "today <= sue_until_on", "today <= scra_checked_on + 30", "disputes_open = 0"]
    do: permit_suit

  - id: third.furnish
    citation: 15 USC 1681s-2(a), 12 CFR 1006.30(a), after the agency has written and waited
    stages: [placed, charged_off]
    when: {since: placed_on, days: 20, facts: true}
    if: ["balance >= 500", "cancelled = 0", "is_furnished = 0"]
    do: furnish_eligible

  # A recalled agency deletes its tradeline, and the next one may then report its own.
  - id: third.furnish-again
    citation: 15 USC 1681s-2(a), 12 CFR 1006.30(a), after the next agency has written and waited
    stages: [placed, charged_off]
    when: {since: placed_on, days: 20, facts: true}
    if: ["balance >= 500", "is_furnished = 0", "placed_on > furnished_on"]
    times: 3
    do: furnish_eligible

  # The regulator sets these days, so they wait for no letter and no hold.
  - id: third.charge-off
    citation: FFIEC Uniform Retail Credit Classification policy (2000), open-end credit, 180 days
    stages: open
    when: {since: due_on, days: 180}
    class: none
    if: ["balance >= 500", "is_charged_off = 0"]
    wait: false
    do: charge_off

  # A small debt is a loss, too, unless nine tenths of it were paid: 65 FR 36903 takes them for all.
  - id: third.charge-off-small
    citation: FFIEC Uniform Retail Credit Classification policy (2000), open-end credit, 180 days
    stages: open
    when: {since: due_on, days: 180}
    class: none
    if: ["balance > 0", "balance < 500", "paid_permille < 900", "is_charged_off = 0"]
    wait: false
    do: charge_off

  - id: third.charge-off-instalments
    citation: FFIEC Uniform Retail Credit Classification policy (2000), closed-end credit, 120 days
    stages: open
    when: {since: due_on, days: 120}
    class: none
    if: ["balance > 0", "paid_permille < 995", "is_charged_off = 0", "instalments > 0"]
    wait: false
    do: charge_off

  - id: third.charge-off-bankruptcy
    citation: FFIEC Uniform Retail Credit Classification policy (2000), 60 days after notice of bankruptcy
    stages: open
    when: {since: bankruptcy_on, days: 60}
    class: none
    if: ["balance > 0", "is_charged_off = 0"]
    wait: false
    do: charge_off

  - id: third.charge-off-fraud
    citation: FFIEC Uniform Retail Credit Classification policy (2000), 90 days after fraud was discovered
    stages: open
    when: {since: idtheft_on, days: 90}
    class: none
    if: ["balance > 0", "is_charged_off = 0"]
    wait: false
    do: charge_off

  - id: third.erase
    citation: 12 CFR 1006.100(a), evidence is kept for three years after the last collection activity
    stages: [paid, settled, sold, discharged, cancelled, uncollectible]
    when: asked
    if: ["today > activity_on + 1_096"]
    do: permit_erasure

# The compliance rows and holidays of us-consumer.yaml (docs/reference/policy.md#figures-of-the-law).
# No row is legal advice: whoever publishes the policy answers for them.
law: us-consumer
