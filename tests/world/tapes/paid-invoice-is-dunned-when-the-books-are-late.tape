# The bank shows a payment in full, and the bookkeeper enters it two weeks later.
setup seed=3 salt=3 people=1 days=2 route=lists early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-5
day 1 12:00 receipts-pile-up days=16
day 1 14:00 p1 pays debt=1
