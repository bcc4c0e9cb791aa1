# staff type a payment on a written-off invoice after a list has shown it as credit
setup seed=191029 salt=191029 role=lender consumers=1 people=24 days=26 week=25 route=lists weekly=1 receipts=typed delay=3 early=8 late=15 weekly_cap=1
day 0 05:00 p20 arrives name=164 age=57 state=NY home=12 email=homes
day 0 05:00 p20 is-billed debt=30 minor=25000 days=-13 product=medical
day 11 14:00 p20 is-written-off debt=30
day 15 05:00 is-backed-up
day 15 05:00 is-restored
day 16 14:00 p20 pays-written-off
