# staff type the check that a list's decrease was, and its excess counts twice until the next list
setup seed=240028 salt=240028 role=lender consumers=1 people=25 days=12 week=20 route=lists receipts=books-only partner=1 itemized=1 calls=1 early=8 late=17 weekly_cap=2
day 0 05:00 p13 arrives name=21 age=40 state=OH
day 0 05:00 p13 is-billed debt=19 minor=10000 days=30 other=3 product=card
day 0 05:00 p13 is-billed debt=20 minor=470000 days=-41 product=card
day 0 05:00 p13 is-billed debt=21 minor=335508 days=9 product=card
day 1 14:00 p13 pays debt=21
day 7 05:00 debts-are-placed parts=2
day 7 14:00 p13 pays-agency debt=20 minor=235000
day 7 14:00 p13 opts-out
day 8 14:00 debts-are-placed parts=1
day 9 12:00 p13 promises days=5
day 9 12:00 p13 moves state=OH
day 9 14:00 p13 is-voided debt=19
day 9 14:00 p13 overpays debt=20 minor=20000
