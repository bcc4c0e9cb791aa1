# an overpayment bounces and is made good, and the bank's file comes only after the next list
setup seed=510019 salt=510019 role=lender consumers=1 people=28 days=35 week=37 route=lists weekly=1 early=8 late=17 weekly_cap=1
day 0 05:00 p1 arrives name=80 age=73 state=WI email=none
day 0 05:00 p1 is-billed debt=2 minor=18131 days=15 product=card
day 16 14:00 bank-file-fails
day 23 05:00 bank-is-late days=15
day 25 12:00 p1 agrees-plan debt=2 days=4 older=14 parts=6
day 25 14:00 p1 overpays debt=2 minor=10000 memo=name
day 29 12:00 p1 bounces
day 29 14:00 p1 pays-installment
day 30 12:00 p1 pays-part debt=2 minor=3021
day 30 12:00 p1 pays debt=2
day 32 05:00 bank-file-fails
