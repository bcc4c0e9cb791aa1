# The bank shows a payment.  The books lack it for two weeks, and the bureau must not get their balance.
setup seed=92953 salt=92953 role=lender consumers=1 people=1 days=15 week=12 route=lists weekly=1 early=9 late=15 weekly_cap=1 part_time=1
day 0 05:00 p1 arrives name=397 age=37 email=none
day 0 05:00 p1 is-billed debt=1 minor=369131 days=-169 product=card
day 8 12:00 p1 pays-part debt=1 minor=184565
day 14 05:00 receipts-pile-up days=15
