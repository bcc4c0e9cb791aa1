# the books' row is lower than what the agency holds, so the excess shows only with the remittance
setup seed=3003 salt=3003 people=80 days=38 week=6 route=connection receipts=books-only partner=1 debits=1 delay=1 early=8 late=17 weekly_cap=3 statement_day=12 extras=1 collectors=1
day 0 05:00 p72 arrives state=MA parent=11 email=parents
day 0 05:00 p72 is-billed debt=112 minor=50000 days=-11
day 0 05:00 p72 is-billed debt=113 minor=25000 days=-50
day 0 05:00 p72 is-billed debt=114 minor=10000 days=-288
day 0 05:00 p72 is-billed debt=115 minor=77654 days=27
day 2 14:00 debts-are-placed parts=1
day 7 14:00 p72 agrees-plan debt=114 days=10 older=14 parts=4
day 8 14:00 p72 pays debt=112
day 10 12:00 p72 is-billed debt=137 minor=25000 days=12
day 11 14:00 debts-are-placed parts=2
day 11 14:00 p72 pays debt=137
day 15 12:00 p72 is-billed debt=143 minor=25000 days=23
day 17 14:00 p72 pays debt=124 memo=nothing
day 21 14:00 p72 is-written-off debt=114
day 21 14:00 p72 is-voided debt=143
day 22 12:00 p72 consents debt=115
day 22 12:00 p72 is-voided debt=115
day 25 12:00 p72 pays-written-off
day 25 12:00 p72 pays-agency debt=113 minor=12500
day 25 12:00 p72 prepays minor=6250 memo=name
day 25 12:00 p72 is-credited debt=113 minor=2500
day 25 14:00 p72 pays-part debt=113 minor=2000
day 25 14:00 p72 is-held debt=113
day 25 14:00 p72 is-released
day 28 12:00 p72 overpays debt=113 minor=5000 memo=name
day 37 12:00 debts-are-placed
day 37 12:00 p72 is-refunded
day 42 14:00 debts-are-placed parts=1
day 57 12:00 debts-are-placed
day 63 05:00 debts-are-placed parts=1
day 67 05:00 debts-are-placed
day 67 14:00 debts-are-placed parts=1
day 72 12:00 debts-are-placed
day 74 05:00 debts-are-placed parts=2
day 87 14:00 debts-are-placed parts=1
