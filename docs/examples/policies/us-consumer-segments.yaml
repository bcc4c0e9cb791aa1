# Consumer debts in the United States, each treated by its score.
#
# A scorecard (docs/examples/scorecards/us-consumer-segments.yaml) is published for it:
#
#   tally scorecard publish us-consumer-segments.yaml --policy us-consumer-segments
#
# It cuts cases into bands: 0 weak, 1 middling, 2 strong; 255 where no card was in
# force.  With `response` (0 silent, 1 pays in parts, 2 talks) they are the segments
# the rules below compare.  One case in ten, by its random id and nothing else, is
# the challenger's: `arm < 10`.  Which agency gets a case follows from its id and the
# agencies' weights, so nobody picks.  `tally report productivity --by segment` and
# `--by strategy` show what came of it.
#
# Amounts are US cents.  Days are calendar days; dpd is days past due.  The cadence
# is the consortium's own; holds and the law's rows are those of us-consumer.yaml.
policy: us-consumer-segments
version: 5
title: US consumer debts, treated by score and response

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

# What a dispute under each regime sets.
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

commissions:
  - name: by-size
    remit: combined
    tail_days: 30
    costs_first: true
    brackets: {30_000: 5000, 200_000: 2800, rest: 2000}

# Three cases to agency-a for each one to agency-b.
agencies:
  agency-a: {weight: 3, commission: by-size}
  agency-b: {weight: 1, commission: by-size}

# For less than five dollars nobody is reminded, called or sent to an agency.
rules:
  # Scores: two weeks before the due date, then monthly for a year.
  - id: segments.score
    citation: Policy of the consortium, first score two weeks before the due date
    stages: open
    when: {since: due_on, days: -14}
    class: none
    do: score

  - id: segments.score-again
    citation: Policy of the consortium, scores every thirty days for a year
    stages: open
    when: {since: scored_on, days: 30}
    times: 12
    class: none
    do: score

  # Preventive, in the creditor's own name: who is likely to default hears early, who
  # may be, once, and who is not is left in peace.
  - id: segments.predue-weak
    citation: Policy of the consortium, weak scores are reminded ten days before the due date
    stages: [current]
    when: {since: due_on, days: -10}
    if: ["balance >= 500", "band = 0"]
    do: {action_due: predue_reminder}

  - id: segments.predue-middling
    citation: Policy of the consortium, middling scores are reminded three days before the due date
    stages: [current]
    when: {since: due_on, days: -3}
    if: ["balance >= 500", "band = 1"]
    do: {action_due: predue_reminder}

  - id: segments.overdue
    citation: Policy of the consortium, step 1, past due
    stages: [current, predue]
    when: {since: due_on, days: 1}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: overdue}

  # Champion: letters at 3, 10 and 20 days.  Challenger: one letter, then a call to
  # those who keep silent.
  - id: segments.remind
    citation: Policy of the consortium, step 2, reminders begin
    stages: [overdue]
    when: {since: due_on, days: 3}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: reminding}

  - id: segments.reminder-1
    citation: Policy of the consortium, reminder 1 at 3 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 3}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: reminder}

  - id: segments.champion-2
    citation: Policy of the consortium, champion, reminder 2 at 10 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 10}
    times: 5
    if: ["balance >= 500", "arm >= 10"]
    do: {action_due: reminder}

  - id: segments.challenger-call
    citation: Policy of the consortium, challenger, a call to the silent at 10 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 10}
    times: 5
    if: ["balance >= 500", "arm < 10", "response = 0"]
    do: {action_due: call}

  - id: segments.champion-3
    citation: Policy of the consortium, champion, reminder 3 at 20 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 20}
    times: 5
    if: ["balance >= 500", "arm >= 10"]
    do: {action_due: reminder}

  # Who talks or pays in parts is asked for a plan, not pressed; the silent are called.
  - id: segments.contact
    citation: Policy of the consortium, step 3, direct communication
    stages: [overdue, reminding]
    when: {since: due_on, days: 30}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: contact}

  - id: segments.silent
    citation: Policy of the consortium, the silent are called at 30 days past due
    stages: [contact]
    when: {since: due_on, days: 30}
    times: 5
    if: ["balance >= 500", "response = 0"]
    do: {action_due: call}

  - id: segments.partial
    citation: Policy of the consortium, who pays in parts or talks is offered a plan at 30 days past due
    stages: [contact]
    when: {since: due_on, days: 30}
    times: 5
    if: ["balance >= 500", "response >= 1"]
    do: {action_due: review}

  - id: segments.demand
    citation: Policy of the consortium, step 4, formal demand with a deadline of 14 days
    stages: [overdue, reminding, contact]
    when: {since: due_on, days: 45}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: demand}

  - id: segments.demand-letter
    citation: Policy of the consortium, demand letter
    stages: [demand]
    when: {since: due_on, days: 45}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: demand}

  - id: segments.internal
    citation: Policy of the consortium, step 6, the deadline of the demand has passed
    stages: [demand]
    when: {since: due_on, days: 60}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: internal}

  - id: segments.deadline
    citation: Policy of the consortium, the deadline the demand letter names
    stages: [demand]
    when: {since: demand_until_on, days: 1}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: internal}

  # Weak and silent cases go out early; the others have until 90 days.
  - id: segments.place-weak
    citation: Policy of the consortium, step 7, weak scores to an agency at 75 days past due
    stages: [internal]
    when: {since: due_on, days: 75, facts: true}
    if: ["band = 0", "response = 0", "balance >= 5000", "cancelled = 0", "disputes_open = 0", "is_placed + is_offered = 0", "recalls = 0"]
    do: offer_placement

  - id: segments.place
    citation: Policy of the consortium, step 7, all others to an agency at 90 days past due
    stages: [internal, charged_off]
    when: {since: due_on, days: 90, facts: true}
    if: ["balance >= 5000", "cancelled = 0", "disputes_open = 0", "is_placed + is_offered = 0", "recalls = 0"]
    do: offer_placement

  # A debt that no agency has keeps coming back to the list until it ends.
  - id: segments.after-demand
    citation: Policy of the consortium, a call when the demand's deadline has passed, or the debt comes back
    stages: [internal, charged_off]
    when: {since: stage_on, days: 0}
    times: 20
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  - id: segments.follow-up
    citation: Policy of the consortium, a call every 30 days
    stages: [internal]
    when: {since: worked_on, days: 30, every: 30}
    times: 100
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  - id: segments.follow-up-loss
    citation: Policy of the consortium, a reminder every 90 days after the charge-off
    stages: [charged_off, reactivated]
    when: {since: worked_on, days: 90, every: 90}
    times: 40
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: reminder}

  # For a debt that the steps above passed by: it was too small on their day, or is late a sixth time.
  - id: segments.keep-reminding
    citation: Policy of the consortium, a reminder after 45 days without a step
    stages: [current, predue, overdue, reminding, contact, demand]
    when: {since: worked_on, days: 45, every: 45}
    times: 30
    if: ["balance >= 500", "days_past_due > 0", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: reminder}

  - id: segments.promise-broken
    citation: Policy of the consortium, a call after a broken promise to pay
    stages: [current, predue, overdue, reminding, contact, demand, internal, placed, charged_off, reactivated]
    when: {since: promise_broken_on, days: 1}
    times: 30
    if: ["balance >= 500", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  # The agency's course.  A charge-off is the owner's bookkeeping, and does not interrupt it.
  - id: segments.notice
    citation: 12 CFR 1006.34(a)(1), validation information
    stages: [placed, legal, charged_off]
    when: {since: placed_on, days: 1}
    times: 5
    if: ["balance >= 500", "is_placed = 1"]
    do: {action_due: notice}

  # Calls begin when the notice is presumed received, 30 days before its period ends.
  - id: segments.agency-call
    citation: Policy of the consortium, a call every 3 days for 60 days, until somebody is reached
    stages: [placed, charged_off]
    when: {since: agency_worked_on, days: 3, every: 3}
    times: 40
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30",
         "is_reached = 0", "today <= placed_on + 60", "today + 30 > validation_until_on"]
    do: {action_due: call}

  - id: segments.agency-call-again
    citation: Policy of the consortium, otherwise a call after 10 days without contact
    stages: [placed, charged_off]
    when: {since: agency_worked_on, days: 10, every: 10}
    times: 60
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30",
         "today + 30 > validation_until_on"]
    do: {action_due: call}

  # By email where that is allowed, else by letter.  A dispute from the last day has time to arrive.
  - id: segments.agency-reminder
    citation: 12 CFR 1006.38(b), after the validation period; then every 30 days
    stages: [placed, charged_off]
    when: {since: validation_until_on, days: 3, every: 30}
    times: 20
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30", "is_placed = 1"]
    do: {action_due: reminder}

  - id: segments.agency-offer-1
    citation: Policy of the consortium, an offer to settle for 80 %, 45 days after the validation period
    stages: [placed, charged_off]
    when: {since: validation_until_on, days: 45}
    times: 3
    if: ["balance >= 5_000", "in_deal + disputes_open = 0", "days_since_paid >= 60", "is_placed = 1"]
    do: {offer_settlement: 80%}

  - id: segments.agency-offer-2
    citation: Policy of the consortium, an offer to settle for 60 %, 105 days after the validation period
    stages: [placed, charged_off]
    when: {since: validation_until_on, days: 105}
    times: 3
    if: ["balance >= 5_000", "in_deal + disputes_open = 0", "days_since_paid >= 60", "is_placed = 1"]
    do: {offer_settlement: 60%}

  # An agency never keeps what is paid or void.
  - id: segments.recall-paid
    citation: 12 CFR 1006.30(b), a paid debt is not placed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "balance <= 0"]
    do: recall_placement

  - id: segments.recall-cancelled
    citation: 12 CFR 1006.30(b), a settled or discharged debt is not placed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "cancelled = 1"]
    do: recall_placement

  # After half a year without any payment a recall is announced, charged off meanwhile or not ...
  - id: segments.recall-stale
    citation: Policy of the consortium, recall announced after 180 days without a payment
    stages: [placed, charged_off]
    when: {since: placed_on, days: 180, every: 30}
    times: 5
    if: ["balance >= 500", "days_since_paid >= 180"]
    do: announce_recall

  # ... and the agency has fifteen days to object; after an objection the next month asks again.
  - id: segments.recall-announced
    citation: Policy of the consortium, recall fifteen days after its announcement
    stages: [placed, charged_off]
    when: {since: recall_notice_on, days: 15}
    times: 5
    do: recall_placement

  # 8: a person decides about a suit; the ledger only asks.
  - id: segments.legal-review
    citation: Policy of the consortium, step 8, review by a person before any suit
    stages: [internal, charged_off]
    when: {since: recalled_on, days: 15}
    class: sue
    if: ["balance >= 100_000"]
    do: {action_due: legal_review}

  # The gate for it: a person releases the suit, names the last day for it as
  # counsel found it, and the register was asked in the last 30 days.
  - id: segments.release-suit
    citation: 12 CFR 1006.26(b), no suit on a time-barred debt; 50 USC 3931, servicemembers; 1,000 dollars
    stages: [internal, placed, charged_off]
    when: asked
    if:
      - balance >= 100_000
      - today <= sue_until_on
      - today <= scra_checked_on + 30
      - disputes_open = 0
    do: permit_suit

  # 9: a bureau may be told.  A furnisher never reports what it knows is wrong.
  - id: segments.furnish
    citation: 15 USC 1681s-2(a), accurate furnishing, from 30 days past due
    stages: [contact, demand, internal, placed, legal, charged_off]
    when: {since: due_on, days: 30, facts: true}
    if: ["balance >= 500", "cancelled = 0", "is_furnished = 0"]
    do: furnish_eligible

  # 10: charge-off at 180 days past due, at 120 where the debt was agreed in instalments.
  # The regulator sets these days, so they wait for no letter and no hold.
  - id: segments.charge-off
    citation: FFIEC Uniform Retail Credit Classification policy (2000), open-end credit, 180 days
    stages: open
    when: {since: due_on, days: 180}
    class: none
    if: ["balance >= 500", "is_charged_off = 0"]
    wait: false
    do: charge_off

  # A small debt is a loss, too, unless nine tenths of it were paid: 65 FR 36903 takes them for all.
  - id: segments.charge-off-small
    citation: FFIEC Uniform Retail Credit Classification policy (2000), open-end credit, 180 days
    stages: open
    when: {since: due_on, days: 180}
    class: none
    if: ["balance > 0", "balance < 500", "paid_permille < 900", "is_charged_off = 0"]
    wait: false
    do: charge_off

  - id: segments.charge-off-instalments
    citation: FFIEC Uniform Retail Credit Classification policy (2000), closed-end credit, 120 days
    stages: open
    when: {since: due_on, days: 120}
    class: none
    if: ["balance > 0", "paid_permille < 995", "is_charged_off = 0", "instalments > 0"]
    wait: false
    do: charge_off

  - id: segments.charge-off-bankruptcy
    citation: FFIEC Uniform Retail Credit Classification policy (2000), 60 days after notice of bankruptcy
    stages: open
    when: {since: bankruptcy_on, days: 60}
    class: none
    if: ["balance > 0", "is_charged_off = 0"]
    wait: false
    do: charge_off

  - id: segments.charge-off-fraud
    citation: FFIEC Uniform Retail Credit Classification policy (2000), 90 days after fraud was discovered
    stages: open
    when: {since: idtheft_on, days: 90}
    class: none
    if: ["balance > 0", "is_charged_off = 0"]
    wait: false
    do: charge_off

  # What an agency may offer in the owner's name: more to the weak.
  - id: segments.settle-weak
    citation: Policy of the consortium, an agency may settle weak scores for 50 % and more
    stages: [placed]
    when: asked
    if: ["band = 0", "deal_amount >= 50% of balance"]
    do: permit_settlement

  - id: segments.settle
    citation: Policy of the consortium, an agency may settle for 60 % and more
    stages: [placed, charged_off]
    when: asked
    if: ["deal_amount >= 60% of balance"]
    do: permit_settlement

  - id: segments.plan
    citation: Policy of the consortium, an agency may agree to parts of 25 dollars and more
    stages: [placed, charged_off]
    when: asked
    if: ["deal_amount >= 2_500"]
    do: permit_plan

  - id: segments.reactivate
    citation: Policy of the consortium, campaign a year after charge-off
    stages: [charged_off]
    when: {since: charged_off_on, days: 365}
    if: ["balance >= 500", "is_placed + is_offered = 0"]
    do: {set_stage: reactivated}

  - id: segments.campaign
    citation: Policy of the consortium, reactivation campaign
    stages: [reactivated]
    when: {since: charged_off_on, days: 365}
    if: ["balance >= 500"]
    do: {action_due: campaign}

  # The person's data may go when the debt has ended and the term of retention is
  # over; a hold that blocks "erase" is a legal hold and keeps it.
  - id: segments.erase
    citation: 12 CFR 1006.100(a), evidence is kept for three years after the last collection activity
    stages: [paid, settled, sold, discharged, cancelled, uncollectible]
    when: asked
    if: ["today > activity_on + 1_096"]
    do: permit_erasure

# The compliance rows and holidays of us-consumer.yaml (docs/reference/policy.md#figures-of-the-law).
# No row is legal advice: whoever publishes the policy answers for them.
law: us-consumer
