# One debt is deleted as fraud, and another is blocked until the bureau rescinds that.  The creditor has an agency.
setup seed=1 salt=1 role=lender consumers=1 people=3 days=45 week=3 route=lists early=9 late=15 weekly_cap=3 part_time=1 partner=1
day 0 05:00 p1 arrives name=70 age=40 state=TX
day 0 05:00 p2 arrives name=131 age=52 state=OH
day 0 05:00 p1 is-billed debt=1 minor=120000 days=-62 product=card
day 0 05:00 p2 is-billed debt=2 minor=90000 days=-62 product=card
day 22 12:00 p1 disputes-at-bureau debt=1
day 22 12:00 p2 is-blocked debt=2
day 23 12:00 p1 is-found-fraud debt=1
day 57 12:00 p2 is-unblocked debt=2
