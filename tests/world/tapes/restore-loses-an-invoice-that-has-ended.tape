# Only a list of the lost period had these invoices.  One is then written off, and the other is paid.
setup seed=3 salt=3 role=lender consumers=1 people=2 days=9 route=lists weekly=1 delay=2 early=9 late=16 weekly_cap=1 part_time=1
day 0 05:00 p1 arrives name=387 age=41
day 0 05:00 p2 arrives name=180 age=45
day 1 14:00 p1 is-billed debt=1 minor=45719 days=13 product=card
day 1 14:00 p2 is-billed debt=2 minor=470000 days=9 product=card
day 4 05:00 is-backed-up
day 7 12:00 is-restored
day 7 14:00 p1 is-written-off debt=1
day 7 14:00 p2 pays debt=2
