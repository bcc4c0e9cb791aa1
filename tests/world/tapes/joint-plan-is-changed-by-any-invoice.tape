# Staff change, move and end plans for two invoices, and name the first or the second.  p3's debits need a new consent.
setup seed=3 salt=3 people=3 days=12 route=lists debits=1 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p2 arrives name=91
day 0 05:00 p3 arrives name=112
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-6
day 0 05:00 p1 is-billed debt=2 minor=40000 days=-6
day 0 05:00 p2 is-billed debt=3 minor=90000 days=-6
day 0 05:00 p2 is-billed debt=4 minor=50001 days=-7
day 0 05:00 p3 is-billed debt=5 minor=70000 days=-6
day 0 05:00 p3 is-billed debt=6 minor=60000 days=-6
day 1 12:00 p1 agrees-plan debt=1 days=9 older=7 parts=4 other=1
day 1 12:00 p2 agrees-plan debt=3 days=9 older=7 parts=4 other=1
day 1 12:00 p3 agrees-plan debt=5 days=12 older=7 parts=4 other=1
day 1 14:00 p3 authorizes-debit
day 2 12:00 p1 changes-plan parts=3 days=6
day 2 14:00 p2 changes-plan days=2
day 3 12:00 p2 changes-plan parts=2 days=5
day 3 14:00 p3 changes-plan parts=3 days=6
day 7 14:00 p1 pays-installment
day 8 14:00 p1 changes-plan days=3
day 10 12:00 p2 ends-plan
