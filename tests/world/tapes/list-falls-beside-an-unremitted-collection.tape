# a decrease in the list is taken for the booking of what the agency collected
setup seed=106033 salt=106033 role=lender consumers=1 people=28 days=32 route=lists receipts=books-only partner=1 itemized=1 portal=1 delay=3 calls=1 early=9 late=16 weekly_cap=3
day 0 05:00 p6 arrives name=399 age=54 state=CT
day 0 05:00 p6 is-billed debt=5 minor=220099 days=-292 product=medical
day 1 05:00 answer-is-lost
day 7 05:00 debts-are-placed parts=2
day 7 12:00 answer-is-lost
day 7 14:00 node-stalls days=1
day 7 14:00 restarts-in-a-stall
day 8 05:00 restarts-in-a-stall
day 8 12:00 p6 pays-agency debt=5 minor=110049
day 8 14:00 answer-is-lost
day 8 14:00 p6 pays-agency debt=5 minor=55025
day 10 12:00 p6 is-held debt=5
day 10 12:00 p6 is-released
day 10 12:00 p6 changes-email
day 10 14:00 p6 pays-part debt=5 minor=16507 memo=nothing
day 10 14:00 p6 pays-agency debt=5 minor=19259
day 10 14:00 p6 overpays debt=5 minor=5000 memo=name
day 11 05:00 debts-are-placed parts=1
day 11 14:00 debts-are-placed parts=1
day 14 14:00 p6 visits
day 16 14:00 debts-are-placed parts=2
day 22 05:00 everything-is-stopped days=4
day 29 12:00 debts-are-placed
day 29 14:00 p6 is-billed debt=52 minor=328093 days=9 product=card
