# a check is spread over invoices, listed as credit, and then returned
setup seed=105142 salt=105142 role=lender consumers=1 people=28 days=32 week=20 route=lists weekly=1 partner=1 itemized=1 debits=1 calls=1 early=8 late=16 weekly_cap=3
day 0 05:00 p28 arrives name=50 age=75 state=CA email=none
day 0 05:00 p28 is-billed debt=43 minor=285570 days=-32 product=medical
day 0 05:00 p28 is-billed debt=44 minor=470000 days=-12 product=card
day 0 05:00 p28 is-billed debt=45 minor=470000 days=-52 product=card
day 0 05:00 p28 is-billed debt=46 minor=50000 days=26 product=card
day 3 12:00 p28 prepays minor=2551140 memo=name
day 7 12:00 p28 agrees-plan debt=46 days=4 older=14 parts=4
day 7 14:00 p28 hires-attorney debt=44
day 7 14:00 p28 authorizes-debit
day 7 14:00 p28 consents debt=43
day 8 12:00 p28 dies debt=44
day 8 14:00 p28 bounces
day 9 14:00 p28 loses-email
day 18 14:00 bank-is-late days=5
day 28 14:00 bank-file-repeats
