# borrowers promise to pay, before and after they have missed installments
setup seed=7 salt=7 role=lender consumers=1 people=4 days=26 week=6 route=lists portal=1 early=8 late=17 weekly_cap=3
day 0 05:00 p1 arrives name=80 age=43 state=TX
day 0 05:00 p1 is-billed debt=1 minor=400000 days=12 product=card
day 0 05:00 p2 arrives name=99 age=43 state=TX
day 0 05:00 p2 is-billed debt=2 minor=400000 days=12 product=card
day 1 12:00 p1 becomes-a-loan debt=1 parts=8
day 1 12:00 p2 becomes-a-loan debt=2 parts=8
day 2 12:00 p1 calls-the-line debt=1 days=9
day 21 12:00 p2 calls-the-line debt=2 days=3
