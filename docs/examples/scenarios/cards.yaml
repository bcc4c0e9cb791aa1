policy: cards
version: 1
title: Card debts, with two tiers of agencies
law: us-consumer
rules:
  - {id: late, citation: Our policy, stages: [current],
     when: {since: due_on, days: 1}, if: ["balance > 0"],
     do: {set_stage: overdue}}
  - {id: remind, citation: Our policy, stages: [overdue],
     when: {since: due_on, days: 5, every: 10}, times: 3,
     do: {action_due: reminder}}
  - {id: report, citation: 15 USC 1681s-2(a),
     when: {since: due_on, days: 30}, if: ["balance > 0"],
     do: furnish_eligible}
  - {id: first-tier, citation: Our policy, stages: [overdue],
     when: {since: due_on, days: 60}, if: ["balance >= 5_000"],
     do: {offer_placement: {agencies: [north], commission: 25%}}}
  - {id: validation, citation: 12 CFR 1006.34,
     when: {since: placed_on, days: 1}, times: 2,
     do: {action_due: notice}}
  - {id: take-back, citation: Our policy, times: 2,
     when: {since: placed_on, days: 90, every: 30}, if: ["days_since_paid >= 60"],
     do: recall_placement}
  - {id: second-tier, citation: Our policy,
     when: {since: recalled_on, days: 7}, if: ["balance >= 5_000"],
     do: {offer_placement: {agencies: [south], commission: 40%}}}
  - {id: charge-off, citation: FFIEC retail credit policy, class: none,
     when: {since: due_on, days: 180}, if: ["balance > 0"],
     do: charge_off}
