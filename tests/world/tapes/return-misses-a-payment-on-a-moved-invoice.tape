# a customer's bounced check is not found once its invoice belongs to another customer
setup seed=131065 salt=131065 role=lender consumers=1 people=28 days=10 week=6 route=lists weekly=1 receipts=typed partner=1 itemized=1 portal=1 debits=1 early=9 late=15 weekly_cap=1
day 0 05:00 p4 arrives name=399 age=52 state=OH home=2 email=homes
day 0 05:00 p22 arrives name=7 age=32 state=CT email=none
day 0 05:00 p4 is-billed debt=6 minor=90000 days=17 product=medical
day 0 05:00 p4 is-billed debt=7 minor=120000 days=-196 product=card
day 0 05:00 p4 is-billed debt=8 minor=377946 days=-62 product=medical
day 0 05:00 p4 is-billed debt=9 minor=470000 days=-1372 product=card
day 0 05:00 p22 is-billed debt=24 minor=389941 days=28 product=card
day 0 05:00 p22 is-billed debt=25 minor=343207 days=-139 older=2582 product=card
day 0 05:00 p22 is-billed debt=26 minor=67903 days=25 product=medical
day 1 14:00 p4 is-billed debt=36 minor=120000 days=25 product=card
day 1 14:00 p4 is-credited debt=7 minor=120000
day 1 14:00 p4 is-rebilled debt=9 other=22
day 1 14:00 p4 is-written-off debt=8
day 1 14:00 p4 pays debt=6
day 2 12:00 p4 loses-email
day 2 12:00 p4 visits older=1
day 2 12:00 p4 moves state=CA
day 2 14:00 p4 bounces
day 2 14:00 p4 changes-email
day 3 12:00 p4 is-held debt=6
day 3 12:00 p4 disputes debt=6
day 3 14:00 p4 pays-by-card debt=6
day 3 14:00 p4 asks-to-cease debt=6
day 4 12:00 p4 prepays minor=105000 memo=name
day 4 12:00 p4 loses-dispute
day 4 12:00 p4 is-released
day 4 14:00 p4 goes-bankrupt debt=6
day 4 14:00 p4 is-billed debt=38 minor=10000 days=6 product=medical
day 9 12:00 p4 is-billed debt=41 minor=25000 days=-88 product=card
day 9 14:00 p4 bounces
