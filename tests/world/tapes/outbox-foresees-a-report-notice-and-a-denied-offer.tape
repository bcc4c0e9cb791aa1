# The Outbox has the notice before p1's credit report, and no offer for p20, which the ledger would deny.
setup seed=3002 salt=3002 role=agency consumers=1 people=20 days=38 week=19 route=uploads eager=1 unlicensed=WI delay=1 early=8 late=16 weekly_cap=2
day 0 05:00 p1 arrives name=263 age=57 email=none
day 0 05:00 p20 arrives name=222 age=69
day 0 05:00 p20 is-billed debt=20 minor=76243 days=-187 email=clients product=medical
day 4 14:00 p1 is-billed debt=145 minor=325217 days=-159 older=1751 email=none client=1 product=card
