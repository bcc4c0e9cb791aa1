# a retainer has the amount of two collections, and the agency leaves before it remits
setup seed=320056 salt=320056 role=lender consumers=1 people=24 days=30 week=3 route=lists weekly=1 partner=1 portal=1 debits=1 delay=1 calls=1 early=9 late=17 weekly_cap=2
expect cash-too-high
expect cash-too-low
day 0 05:00 p4 arrives name=300 age=73
day 0 05:00 p24 arrives name=320 age=53 state=CT email=none
day 0 05:00 p4 is-billed debt=10 minor=376476 days=-31 other=24 product=card
day 0 05:00 p24 is-billed debt=36 minor=336521 days=-202 product=card
day 1 12:00 p4 overpays debt=10 minor=10000
day 8 14:00 p4 is-refunded
day 9 12:00 bank-file-repeats
day 10 12:00 p24 is-billed debt=42 minor=389701 days=6 product=card
day 10 14:00 bank-is-late days=14
day 14 12:00 debts-are-placed
day 14 12:00 p24 pays-agency debt=36 minor=168260
day 14 14:00 p24 pays debt=42 memo=nothing
day 15 14:00 p24 pays-agency debt=36 minor=84130
day 16 14:00 p4 is-billed debt=45 minor=138438 days=16 product=card
day 17 14:00 p24 hires-attorney debt=36
day 17 14:00 p24 asks-to-cease debt=36
day 18 12:00 sending-is-paused days=3
day 18 12:00 p24 prepays minor=252390 memo=name
day 18 14:00 p24 pays-agency debt=36 minor=84131
day 21 12:00 bank-file-repeats
day 21 12:00 p24 moves state=NY
day 21 12:00 p24 changes-email
day 21 14:00 p4 is-rebilled debt=45 other=24
day 21 14:00 p24 pays-part debt=45 minor=124594
day 22 12:00 bank-is-late days=4
day 22 12:00 p24 is-credited debt=45 minor=4614
day 22 14:00 bookkeeper-is-away days=6
day 22 14:00 p24 overpays debt=45 minor=10000
day 23 14:00 p24 bounces
day 23 14:00 p24 moves state=NY
day 24 14:00 partner-is-removed
day 25 12:00 bank-file-repeats
day 25 12:00 p4 opts-out
