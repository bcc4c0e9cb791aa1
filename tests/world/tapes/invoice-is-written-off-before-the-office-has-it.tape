# a list drops the invoice before staff can enter its write-off
setup seed=190036 salt=190036 role=lender consumers=1 people=30 days=8 week=27 route=lists receipts=typed partner=1 portal=1 debits=1 delay=3 early=8 late=15 weekly_cap=2
day 0 05:00 p8 arrives name=124 age=28 state=MA
day 1 14:00 p8 is-billed debt=52 minor=75923 days=7 product=card
day 2 05:00 node-stalls days=1
day 2 05:00 restarts-in-a-stall
day 2 12:00 restarts-in-a-stall
day 2 12:00 p8 is-extended debt=52 days=30
day 2 12:00 p8 is-written-off debt=52
day 2 14:00 restarts-in-a-stall
day 7 12:00 p8 pays-written-off
