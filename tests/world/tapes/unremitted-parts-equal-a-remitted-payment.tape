# the list lacked 150.00 twice, and was taken to lack the remitted 300.00
setup seed=106054 salt=106054 role=lender consumers=1 people=28 days=32 week=28 route=lists weekly=1 partner=1 itemized=1 portal=1 debits=1 delay=1 early=8 late=16 weekly_cap=2
day 0 05:00 p20 arrives name=74 age=57 state=MD
day 0 05:00 p21 arrives name=135 age=71 state=MD
day 0 05:00 p21 is-billed debt=24 minor=120000 days=-41 other=20 product=card
day 15 05:00 debts-are-placed parts=2
day 16 12:00 debts-are-placed
day 16 12:00 p21 pays-agency debt=24 minor=60000
day 16 12:00 p21 pays-agency debt=24 minor=30000
day 17 12:00 debts-are-placed
day 18 12:00 p21 pays-agency debt=24 minor=15000
day 18 12:00 p21 pays-agency debt=24 minor=15000
day 28 12:00 debts-are-placed
