# A customer pays off a plan before its first installment is due, and the check comes back.
setup seed=3 salt=3 people=1 days=4 route=commands receipts=typed early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-12
day 1 12:00 p1 agrees-plan debt=1 days=12 older=14 parts=4
day 2 12:00 p1 pays debt=1
day 3 12:00 p1 bounces
