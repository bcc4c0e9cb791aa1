# a later check is booked as a retainer, while the agency still has its collection
setup seed=110121 salt=110121 people=28 days=32 week=8 route=connection receipts=typed fee=monthly partner=1 itemized=1 delay=2 early=8 late=15 weekly_cap=3
day 0 05:00 p8 arrives name=209
day 0 05:00 p8 is-billed debt=10 minor=158747 days=-49
day 0 05:00 p8 is-billed debt=11 minor=277955 days=-278
day 3 12:00 invoice-is-garbled debt=14 days=7
day 3 12:00 debts-are-placed parts=2
day 4 12:00 invoice-is-garbled debt=44 days=10
day 4 12:00 p8 pays-agency debt=11 minor=277955
day 8 12:00 invoice-is-garbled debt=7 days=10
day 9 14:00 debts-are-placed parts=1
day 9 14:00 p8 pays-agency debt=10 minor=79373
day 11 12:00 node-stalls days=1
day 11 12:00 p8 opts-out
day 11 12:00 p8 prepays minor=79374 memo=name
day 11 14:00 p8 promises days=9
day 14 14:00 p8 pays-agency debt=10 minor=39687
day 16 12:00 p8 promises days=9
day 16 14:00 p8 pays debt=10
day 16 14:00 p8 moves
day 17 14:00 debts-are-placed
day 21 12:00 p8 is-billed debt=65 minor=120000 days=9
day 22 12:00 p8 promises days=3
day 23 12:00 invoice-is-garbled debt=11 days=12
day 25 05:00 debts-are-placed parts=2
day 28 14:00 p8 agrees-plan debt=65 days=12 older=7 parts=2
day 29 14:00 node-stalls days=1
