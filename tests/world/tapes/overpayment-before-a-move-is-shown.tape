# the second customer overpays before a list shows the move
setup seed=104038 salt=104038 role=lender consumers=1 people=30 days=16 route=lists weekly=1 partner=1 portal=1 debits=1 delay=2 calls=1 early=9 late=15 weekly_cap=1
expect cash-too-high
expect cash-too-low
day 0 05:00 p16 arrives name=214 age=46 state=MD
day 0 05:00 p21 arrives name=119 age=32 state=WI
day 0 05:00 p26 arrives name=24 age=68 state=CA
day 0 05:00 p16 is-billed debt=24 minor=239280 days=6 product=medical
day 0 05:00 p16 is-billed debt=25 minor=50000 days=-295 product=card
day 0 05:00 p16 is-billed debt=26 minor=25000 days=-288 product=card
day 0 05:00 p26 is-billed debt=42 minor=50000 days=-192 product=medical
day 3 14:00 p16 is-voided debt=25
day 10 12:00 p16 pays debt=24
day 10 14:00 p16 is-rebilled debt=26 other=26
day 10 14:00 p26 overpays debt=26 minor=15000 memo=nothing
day 11 12:00 p16 bounces
