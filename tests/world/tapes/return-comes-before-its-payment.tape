# the bank file with the return loads before the failed one with the payment
setup seed=107002 salt=107002 role=lender consumers=1 people=28 days=32 week=16 route=lists partner=1 portal=1 debits=1 delay=1 calls=1 early=9 late=17 weekly_cap=3
day 0 05:00 p1 arrives name=263 age=45 state=MA
day 0 05:00 p1 is-billed debt=1 minor=120000 days=-42 product=card
day 1 12:00 p1 visits older=1
day 1 12:00 p1 consents debt=1
day 1 12:00 p1 is-credited debt=1 minor=40000
day 1 14:00 p1 pays debt=1
day 1 14:00 p1 loses-email
day 2 05:00 bank-file-fails
day 2 12:00 p1 opts-out
day 2 12:00 p1 bounces
day 2 14:00 p1 is-billed debt=45 minor=326259 days=30 product=medical
day 2 14:00 p1 pays-by-card debt=1
day 2 14:00 p1 visits
day 2 14:00 p1 changes-email
day 3 12:00 p1 is-held debt=45
day 3 12:00 p1 disputes debt=45
day 3 12:00 p1 pays-part debt=45 minor=65251
day 3 14:00 p1 loses-dispute
day 3 14:00 p1 moves state=MA
day 4 12:00 p1 promises days=6
day 4 12:00 p1 hires-attorney debt=45
day 4 14:00 p1 goes-bankrupt debt=45
day 7 12:00 p1 bounces
day 7 12:00 p1 opts-out
day 7 14:00 p1 is-billed debt=47 minor=367142 days=18 product=card
day 7 14:00 p1 loses-email
day 8 12:00 p1 visits
day 8 14:00 p1 changes-email
day 11 14:00 p1 opts-out
day 16 05:00 bank-file-fails
day 16 05:00 bank-is-late days=9
day 16 05:00 machine-restarts
day 16 12:00 debts-are-placed parts=2
day 16 14:00 node-stalls days=4
day 16 14:00 restarts-in-a-stall
day 17 05:00 machine-restarts
day 17 05:00 restarts-in-a-stall
day 17 12:00 answer-is-lost
day 17 12:00 restarts-in-a-stall
day 18 05:00 bank-file-fails
day 18 05:00 restarts-in-a-stall
day 18 12:00 restarts-in-a-stall
day 30 14:00 node-stalls days=3
