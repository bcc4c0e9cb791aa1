# The weekly list fails to come.  That evening, the Outbox no longer counts on it.
setup seed=12028 salt=12028 role=lender consumers=1 people=20 days=17 route=lists weekly=1 receipts=books-only partner=1 itemized=1 portal=1 debits=1 delay=3 calls=1 early=9 late=15 weekly_cap=3 careless=1
day 0 05:00 p1 arrives name=89 age=54
day 0 05:00 p1 is-billed debt=1 minor=470000 days=-128 other=9 product=card
day 0 05:00 p1 is-billed debt=2 minor=87126 days=-24 product=medical
day 0 05:00 p1 is-billed debt=3 minor=90000 days=-17 product=card
day 0 05:00 p1 is-billed debt=4 minor=120000 days=-233 other=18 product=card
day 2 14:00 debts-are-placed parts=2
day 3 14:00 everything-is-stopped days=2
day 7 12:00 machine-restarts
day 7 14:00 machine-restarts
day 8 05:00 debts-are-placed parts=2
day 8 12:00 debts-are-placed
day 9 05:00 bookkeeper-is-away days=11
day 9 12:00 node-stalls days=2
