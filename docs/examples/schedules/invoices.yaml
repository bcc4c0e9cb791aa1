# A collection schedule: docs/reference/policy.md explains each line.  Days count from the due date.
schedule: invoices       # the name that debts refer to
version: 1               # raise it with each change
debts: commercial        # or consumer
remind_before_due: 7     # or none
reminders: [5, 15]
call: 25                 # or none
demand: 35
demand_deadline: 14      # days to pay, from the day the demand is sent
follow_up_every: 14      # days between calls after that deadline
minimum_balance: 5.00    # dollars; nobody is contacted for less
handoff: none
# handoff: {day: 60, minimum_balance: 250.00, agencies: [agency-a], commission: 25%}
charge_off: 180          # or none
