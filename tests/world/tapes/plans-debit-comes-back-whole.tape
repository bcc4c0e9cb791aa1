# One debit pays an installment of a plan for two invoices, and the bank returns it.
setup seed=3 salt=3 people=1 days=16 route=lists debits=1 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-6
day 0 05:00 p1 is-billed debt=2 minor=40000 days=-6
day 1 12:00 p1 agrees-plan debt=1 days=9 older=7 parts=4 other=1
day 2 12:00 p1 authorizes-debit
day 13 12:00 p1 bounces
