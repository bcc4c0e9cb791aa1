# a check is taken out of the books, and their earlier decrease passes for the agency's money
setup seed=3003 salt=3003 people=80 days=47 week=6 route=connection receipts=books-only partner=1 debits=1 delay=1 early=8 late=17 weekly_cap=3 statement_day=12 extras=1 collectors=1
day 0 05:00 p41 arrives name=304 state=CT
day 0 05:00 p48 arrives name=331 state=CA
day 0 05:00 p48 is-billed debt=73 minor=70926 days=-5
day 0 05:00 p48 is-billed debt=74 minor=241022 days=29 email=buyers
day 0 05:00 p48 is-billed debt=75 minor=69064 days=13
day 0 05:00 p48 is-billed debt=76 minor=315018 days=-93 email=buyers
day 2 14:00 debts-are-placed parts=1
day 8 12:00 machine-restarts
day 11 14:00 debts-are-placed parts=2
day 16 12:00 p41 is-billed debt=145 minor=90000 days=27
day 17 14:00 p48 promises days=5
day 17 14:00 p48 is-rebilled debt=73 other=41
day 18 12:00 p48 is-extended debt=74 days=10
day 18 12:00 p48 pays-agency debt=76 minor=157509
day 18 14:00 p48 is-voided debt=74
day 18 14:00 p48 pays debt=75
day 21 14:00 p48 overpays debt=76 minor=5000 memo=name
day 23 14:00 answer-is-lost
day 24 14:00 p48 bounces
day 24 14:00 p48 is-held debt=76
day 24 14:00 p48 pays-agency debt=76 minor=78754
day 25 14:00 p48 opts-out
day 25 14:00 p48 is-released
day 28 12:00 node-stalls days=1
day 28 12:00 p48 disputes debt=76
day 29 12:00 p48 loses-dispute
day 29 14:00 p48 pays-agency debt=76 minor=39377
day 36 12:00 debts-are-placed
day 46 14:00 p41 agrees-plan debt=145 days=7 older=7 parts=6
