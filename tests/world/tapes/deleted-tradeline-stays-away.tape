# One item is deleted by the answer, one for want of an answer, and one is certified again after its deletion.
setup seed=1 salt=1 role=lender consumers=1 people=3 days=45 week=3 route=lists early=9 late=15 weekly_cap=3 part_time=1
day 0 05:00 p1 arrives name=70 age=40 state=TX
day 0 05:00 p2 arrives name=131 age=52 state=OH
day 0 05:00 p3 arrives name=192 age=33 state=TX
day 0 05:00 p1 is-billed debt=1 minor=120000 days=-90 product=card
day 0 05:00 p2 is-billed debt=2 minor=90000 days=-90 product=card
day 0 05:00 p3 is-billed debt=3 minor=50000 days=-90 product=card
day 22 12:00 p1 disputes-at-bureau debt=1
day 22 12:00 p2 disputes-at-bureau debt=2
day 22 12:00 p3 disputes-at-bureau debt=3
day 23 12:00 p3 is-deleted debt=3
day 43 12:00 p1 is-deleted debt=1
day 57 12:00 p3 is-certified debt=3
