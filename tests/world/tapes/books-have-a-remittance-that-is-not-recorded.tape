# The books have a check and an agency's remittance, which the office refuses to record because a collection has not cleared.
setup seed=2119 salt=2119 role=lender consumers=1 people=20 days=18 week=46 route=lists receipts=books-only partner=1 itemized=1 delay=3 calls=1 early=8 late=16 weekly_cap=3
day 0 05:00 p9 arrives name=268 age=43 state=WI
day 0 05:00 p9 is-billed debt=9 minor=369 days=-20 product=card
day 0 05:00 p9 is-billed debt=10 minor=328485 days=-2396 older=273 other=13 product=card
day 2 12:00 p9 prepays minor=986562 memo=name
day 3 14:00 debts-are-placed
day 4 12:00 debts-are-placed
day 10 05:00 debts-are-placed parts=1
day 10 14:00 p9 pays-agency debt=10 minor=164242
day 11 14:00 p9 pays-misapplied debt=9 minor=295 memo=name
day 14 12:00 p9 prepays minor=25000 memo=name
day 14 14:00 p9 pays-part debt=10 minor=114763 memo=name
day 15 12:00 p9 is-credited debt=9 minor=369
day 15 14:00 p9 pays-agency debt=10 minor=49185
day 16 14:00 debts-are-placed
