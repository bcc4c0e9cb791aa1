# 100.00 is offered back, where the excess is 0.00
setup seed=150007 salt=150007 role=lender consumers=1 people=28 days=32 week=25 route=lists weekly=1 receipts=typed delay=1 early=9 late=17 weekly_cap=1
day 0 05:00 p22 arrives name=149 age=29 state=CA
day 0 05:00 p22 is-billed debt=29 minor=10000 days=-2036 product=medical
day 4 12:00 p22 is-written-off debt=29
day 9 12:00 p22 pays-written-off
day 18 14:00 p22 is-billed debt=52 minor=218588 days=-36 product=card
day 25 12:00 p22 overpays debt=52 minor=10000
