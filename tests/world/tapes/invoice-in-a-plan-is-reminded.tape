# A plan covers invoices that are not due yet.  One reminder arose before it, and one falls in it.
setup seed=82086 salt=82086 people=2 days=12 week=29 route=lists receipts=typed delay=2 calls=1 early=8 late=16 weekly_cap=1
day 0 05:00 p1 arrives name=235 state=CT
day 0 05:00 p2 arrives name=148
day 0 05:00 p1 is-billed debt=1 minor=329759 days=-54
day 0 05:00 p1 is-billed debt=2 minor=90000 days=8
day 0 05:00 p2 is-billed debt=3 minor=313706 days=14
day 2 14:00 p1 agrees-plan debt=1 days=20 older=7 parts=6 other=1
day 2 14:00 p2 agrees-plan debt=3 days=20 older=7 parts=3
