# Trade debts between firms in the United States.
#
# Amounts are US cents.  Days are calendar days; dpd is days past due.  Defaults
# a consortium is meant to change: where a source is a regulation it is cited,
# the rest is the consortium's own choice and says so.  Rules of the engine that
# no policy can switch off (double entry, custody, holds) are not repeated here.
policy: us-commercial
version: 6
title: US commercial debts

# Each step waits until the letter before it was sent, and up to 14 days for a call.  A demand
# leaves 14 days to pay, from the day it is sent.
waiting: {demand_days: 14, call_days: 14}

# A fee, a placement, a credit report or a broken agreement waits this long at most for the lists and
# bank files to reach its day.
confirm_days: 45

# What a customer may choose without a person's consent.  The figures are the consortium's choice.
menu:
  installments: [2, 3, 6]
  every: [week, fortnight, month]
  smallest: 25_000
  first_within_days: 14
  grace_days: 5
  misses: 2
  moves: 1
  move_days: 7
  tries: 1
  settle_percent: 90
  settle_after_days: 180

allocation: [cost, fee, tax, interest, principal]

# What a dispute under each regime sets.
disputes:
  commercial: dispute
  contract: dispute

# What an agency earns, by how much of a debt it has collected so far.  The
# figures are the consortium's choice.
commissions:
  - name: by-size
    remit: combined
    costs_first: true
    brackets: {30_000: 5000, 200_000: 2800, rest: 2000}

agencies:
  agency-a: {weight: 1, commission: by-size}
  agency-b: {weight: 1, commission: by-size}

# For less than five dollars nobody is reminded, called or charged off.
rules:
  # Preventive: the debt is not due yet, and the creditor asks in its own name.
  - id: commercial.predue
    citation: Policy of the consortium, reminder seven days before the due date
    stages: [current]
    when: {since: due_on, days: -7}
    if: ["balance >= 500"]
    do: {action_due: predue_reminder}

  # Ten steps, each as often as the debt is cured and late again, five times at most.
  # Days count from the due date.  A step that comes late, after a hold or a dispute, moves
  # those after it: the days between two steps are kept, so a demand has its deadline.
  # 1: overdue by a day, five dollars at least.
  - id: commercial.overdue
    citation: Policy of the consortium, step 1, past due
    stages: [current, predue]
    when: {since: due_on, days: 1}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: overdue}

  # 2: reminders.
  - id: commercial.remind
    citation: Policy of the consortium, step 2, reminders begin
    stages: [overdue]
    when: {since: due_on, days: 5}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: reminding}

  - id: commercial.reminder-1
    citation: Policy of the consortium, reminder 1 at 5 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 5}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: reminder}

  - id: commercial.reminder-2
    citation: Policy of the consortium, reminder 2 at 15 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 15}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: reminder}

  # 3: somebody calls.
  - id: commercial.contact
    citation: Policy of the consortium, step 3, direct communication
    stages: [overdue, reminding]
    when: {since: due_on, days: 25}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: contact}

  - id: commercial.call
    citation: Policy of the consortium, a call at 25 days past due
    stages: [contact]
    when: {since: due_on, days: 25}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: call}

  # 4: formal demand.  (5, negotiation and dispute, follows from facts.)
  - id: commercial.demand
    citation: Policy of the consortium, step 4, formal demand with a deadline of 14 days
    stages: [overdue, reminding, contact]
    when: {since: due_on, days: 35}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: demand}

  - id: commercial.demand-letter
    citation: Policy of the consortium, demand letter
    stages: [demand]
    when: {since: due_on, days: 35}
    times: 5
    if: ["balance >= 500"]
    do: {action_due: demand}

  # 6: internal collections.
  - id: commercial.internal
    citation: Policy of the consortium, step 6, the deadline of the demand has passed
    stages: [demand]
    when: {since: due_on, days: 50}
    times: 5
    if: ["balance >= 500"]
    do: {set_stage: internal}

  # 7: an agency gets it, 250 dollars at least, with no dispute open.
  - id: commercial.place
    citation: Policy of the consortium, step 7, agency at 60 days past due
    stages: [internal, charged_off]
    when: {since: due_on, days: 60, facts: true}
    if: ["balance >= 25000", "cancelled = 0", "disputes_open = 0", "is_placed + is_offered = 0", "recalls = 0"]
    do: offer_placement

  # A debt that no agency has keeps coming back to the list until it ends.
  - id: commercial.after-demand
    citation: Policy of the consortium, a call when the demand's deadline has passed, or the debt comes back
    stages: [internal, charged_off]
    when: {since: stage_on, days: 0}
    times: 20
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  - id: commercial.follow-up
    citation: Policy of the consortium, a call every 14 days
    stages: [internal]
    when: {since: worked_on, days: 14, every: 14}
    times: 100
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  - id: commercial.follow-up-loss
    citation: Policy of the consortium, a reminder every 90 days after the charge-off
    stages: [charged_off, reactivated]
    when: {since: worked_on, days: 90, every: 90}
    times: 40
    if: ["balance >= 500", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: reminder}

  # For a debt that the steps above passed by: it was too small on their day, or is late a sixth time.
  - id: commercial.keep-reminding
    citation: Policy of the consortium, a reminder after 45 days without a step
    stages: [current, predue, overdue, reminding, contact, demand]
    when: {since: worked_on, days: 45, every: 45}
    times: 30
    if: ["balance >= 500", "days_past_due > 0", "is_placed + is_offered = 0", "in_deal + disputes_open = 0"]
    do: {action_due: reminder}

  - id: commercial.promise-broken
    citation: Policy of the consortium, a call after a broken promise to pay
    stages: [current, predue, overdue, reminding, contact, demand, internal, placed, charged_off, reactivated]
    when: {since: promise_broken_on, days: 1}
    times: 30
    if: ["balance >= 500", "in_deal + disputes_open = 0"]
    do: {action_due: call}

  # The agency's course.  A charge-off is the owner's bookkeeping, and does not interrupt it.
  - id: commercial.agency-call
    citation: Policy of the consortium, a call every 3 days for 60 days, until somebody is reached
    stages: [placed, charged_off]
    when: {since: agency_worked_on, days: 3, every: 3}
    times: 40
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30",
         "is_reached = 0", "today <= placed_on + 60"]
    do: {action_due: call}

  - id: commercial.agency-call-again
    citation: Policy of the consortium, otherwise a call after 10 days without contact
    stages: [placed, charged_off]
    when: {since: agency_worked_on, days: 10, every: 10}
    times: 60
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30"]
    do: {action_due: call}

  # By email where that is allowed, else by letter.
  - id: commercial.agency-reminder
    citation: Policy of the consortium, the agency's first letter, then one every 30 days
    stages: [placed, charged_off]
    when: {since: placed_on, days: 1, every: 30}
    times: 20
    if: ["balance >= 500", "in_deal + disputes_open = 0", "days_since_paid >= 30", "is_placed = 1"]
    do: {action_due: reminder}

  - id: commercial.agency-offer-1
    citation: Policy of the consortium, an offer to settle for 90 %, 75 days after the placement
    stages: [placed, charged_off]
    when: {since: placed_on, days: 75}
    times: 3
    if: ["balance >= 5_000", "in_deal + disputes_open = 0", "days_since_paid >= 60", "is_placed = 1"]
    do: {offer_settlement: 90%}

  - id: commercial.agency-offer-2
    citation: Policy of the consortium, an offer to settle for 75 %, 135 days after the placement
    stages: [placed, charged_off]
    when: {since: placed_on, days: 135}
    times: 3
    if: ["balance >= 5_000", "in_deal + disputes_open = 0", "days_since_paid >= 60", "is_placed = 1"]
    do: {offer_settlement: 75%}

  # An agency never keeps what is paid or void.
  - id: commercial.recall-paid
    citation: Policy of the consortium, a paid debt is not placed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "balance <= 0"]
    do: recall_placement

  - id: commercial.recall-cancelled
    citation: Policy of the consortium, a void debt is not placed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "cancelled = 1"]
    do: recall_placement

  # After half a year without any payment a recall is announced, charged off meanwhile or not ...
  - id: commercial.recall-stale
    citation: Policy of the consortium, recall announced after 180 days without a payment
    stages: [placed, charged_off]
    when: {since: placed_on, days: 180, every: 30}
    times: 5
    if: ["balance >= 500", "days_since_paid >= 180"]
    do: announce_recall

  # ... and the agency has fifteen days to object; after an objection the next month asks again.
  - id: commercial.recall-announced
    citation: Policy of the consortium, recall fifteen days after its announcement
    stages: [placed, charged_off]
    when: {since: recall_notice_on, days: 15}
    times: 5
    do: recall_placement

  # What an agency may offer in the owner's name.
  - id: commercial.settle
    citation: Policy of the consortium, an agency may settle for 75 % and more
    stages: [placed, charged_off]
    when: asked
    if: ["deal_amount >= 75% of balance"]
    do: permit_settlement

  - id: commercial.plan
    citation: Policy of the consortium, an agency may agree to parts of 250 dollars and more
    stages: [placed, charged_off]
    when: asked
    if: ["deal_amount >= 25_000"]
    do: permit_plan

  # 8: a person decides about a suit; the ledger only asks.
  - id: commercial.legal-review
    citation: Policy of the consortium, step 8, review by a person before any suit
    stages: [internal, charged_off]
    when: {since: recalled_on, days: 15}
    class: sue
    if: ["balance >= 100_000"]
    do: {action_due: legal_review}

  # The gate for it: a person releases the suit and names the last day for it.
  - id: commercial.release-suit
    citation: Policy of the consortium, suits of 1,000 dollars at least, not time-barred
    stages: [internal, placed, charged_off]
    when: asked
    if: ["balance >= 100_000", "today <= sue_until_on", "disputes_open = 0"]
    do: permit_suit

  # No late charge: the agreement must provide for one, and not all do.  Where all do, it is
  # of what is late: when: {since: due_on, days: 30}, class: interest,
  # do: {assess_fee: {bucket: interest, rate_bp: 150, basis: past_due, cap_minor: 50_000}}

  # 10: charge-off, but not before the debt has had its demand.
  - id: commercial.charge-off
    citation: Policy of the consortium, loss recognised at 180 days past due
    stages: [resolution, internal, placed, legal, reactivated]
    when: {since: due_on, days: 180}
    if: ["balance >= 500", "is_charged_off = 0"]
    do: charge_off

  - id: commercial.reactivate
    citation: Policy of the consortium, campaign a year after charge-off
    stages: [charged_off]
    when: {since: charged_off_on, days: 365}
    if: ["balance >= 500", "is_placed + is_offered = 0"]
    do: {set_stage: reactivated}

  - id: commercial.campaign
    citation: Policy of the consortium, reactivation campaign
    stages: [reactivated]
    when: {since: charged_off_on, days: 365}
    if: ["balance >= 500"]
    do: {action_due: campaign}

  # The person's data may go when the debt has ended and the term of retention is
  # over; a hold that blocks "erase" is a legal hold and keeps it.
  - id: commercial.erase
    citation: Policy of the consortium, records are kept for seven years
    stages: [paid, settled, sold, discharged, cancelled, uncollectible]
    when: asked
    if: ["today > activity_on + 2_557"]
    do: permit_erasure

# The figures of the law (docs/reference/rules.md); see us-consumer.yaml.  US-XX is a made-up
# state, of the made-up debts in docs/examples.
law:
  - {rules: [JU-01], area: US, from: 1978-03-20, reviewed: "domain reference, sections 3.1 to 3.3"}
  - {rules: [PM-03], area: US, from: 2000-01-01, reviewed: "the consortium: opt-outs are honored"}
  - {rule: PM-05, area: US, from: 2000-01-01, reviewed: "the consortium: no settlement below a tenth", percent: 10}
  - {rule: RF-19, area: US-XX, from: 2000-01-01, reviewed: "made-up state", years: 4, revives: 0}
  - {rules: [US-06], area: US, from: 1979-10-01, reviewed: "11 USC 362, 524"}
  - {rule: US-09, area: US, from: 1996-01-01, reviewed: "26 CFR 1.6050P-1", least_minor: 60000}
  - {rule: US-13, area: US, from: 2015-09-18, reviewed: "Nacha rules, by a bank's guide", retries: 2}
  - {rule: US-16, area: US-XX, from: 2000-01-01, reviewed: "made-up state", rate_bp: 900}

# 5 USC 6103(a), for business days.  Weekdays count from Monday, 0; the fifth is the last.
holidays:
  - {month: 1, day: 1}
  - {month: 1, weekday: 0, nth: 3, since: 1986}
  - {month: 2, weekday: 0, nth: 3, since: 1971}
  - {month: 5, weekday: 0, nth: 5, since: 1971}
  - {month: 6, day: 19, since: 2021}
  - {month: 7, day: 4}
  - {month: 9, weekday: 0, nth: 1}
  - {month: 10, weekday: 0, nth: 2, since: 1971}
  - {month: 11, day: 11}
  - {month: 11, weekday: 3, nth: 4}
  - {month: 12, day: 25}
