# a credit memo equals one collection less the commission of another
setup seed=107002 salt=107002 role=lender consumers=1 people=28 days=32 week=16 route=lists partner=1 portal=1 debits=1 delay=1 calls=1 early=9 late=17 weekly_cap=3
day 0 05:00 p25 arrives name=127 age=78 state=MD
day 0 05:00 p25 is-billed debt=40 minor=18162 days=21 product=medical
day 0 05:00 p25 is-billed debt=41 minor=120000 days=-103 product=card
day 0 05:00 p25 is-billed debt=42 minor=50146 days=19 product=card
day 2 05:00 bank-file-fails
day 8 14:00 p25 pays debt=40
day 16 05:00 bank-file-fails
day 16 05:00 bank-is-late days=9
day 16 05:00 machine-restarts
day 16 12:00 debts-are-placed parts=2
day 16 12:00 p25 pays-agency debt=41 minor=60000
day 16 12:00 p25 pays-agency debt=41 minor=30000
day 16 14:00 node-stalls days=4
day 16 14:00 restarts-in-a-stall
day 17 05:00 machine-restarts
day 17 05:00 restarts-in-a-stall
day 17 12:00 answer-is-lost
day 17 12:00 restarts-in-a-stall
day 18 05:00 bank-file-fails
day 18 05:00 restarts-in-a-stall
day 18 12:00 restarts-in-a-stall
day 18 14:00 p25 is-credited debt=41 minor=15000
day 18 14:00 p25 is-rebilled debt=42 other=23
day 18 14:00 p25 promises days=3
day 21 12:00 p25 pays-agency debt=41 minor=7500
day 22 14:00 p25 pays-agency debt=41 minor=3750
day 23 12:00 p25 pays-part debt=41 minor=2625
day 23 12:00 p25 pays-by-card debt=41
day 23 14:00 p25 goes-bankrupt debt=41
day 23 14:00 p25 visits
day 24 12:00 p25 opts-out
day 28 14:00 p25 moves state=MD
day 30 14:00 node-stalls days=3
day 31 14:00 p25 is-billed debt=62 minor=140686 days=25 product=card
