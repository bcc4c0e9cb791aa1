# A schedule for promised gifts: docs/reference/staff-pages.md.  Days count from the pledged date.
schedule: pledges
version: 1
debts: commercial        # no rule for consumers' debts applies to a gift
pledges: true
remind_before_due: none
reminders: [14, 45]
call: none
demand: none
demand_deadline: none
follow_up_every: none
minimum_balance: 5.00
handoff: none
charge_off: none
