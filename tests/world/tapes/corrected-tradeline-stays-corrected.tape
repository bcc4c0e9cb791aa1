# An answer corrects the day on which an account was opened, and a second dispute verifies it.
setup seed=1 salt=1 role=lender consumers=1 people=3 days=45 week=3 route=lists early=9 late=15 weekly_cap=3 part_time=1
day 0 05:00 p1 arrives name=70 age=40 state=TX
day 0 05:00 p1 is-billed debt=1 minor=120000 days=-90 product=card
day 22 12:00 p1 disputes-at-bureau debt=1
day 43 12:00 p1 is-modified debt=1 days=30
day 57 12:00 p1 disputes-at-bureau debt=1
day 58 12:00 p1 is-verified debt=1
