# the recovery becomes a credit to refund
setup seed=104158 salt=104158 role=lender consumers=1 people=30 days=12 week=38 route=lists weekly=1 receipts=typed delay=1 early=9 late=17 weekly_cap=1
day 0 05:00 p7 arrives name=185 age=26 state=OH
day 0 05:00 p7 is-billed debt=10 minor=120000 days=16 product=card
day 4 12:00 is-backed-up
day 4 12:00 p7 is-written-off debt=10
day 7 14:00 is-restored
day 8 14:00 p7 pays-written-off
