# An invoice's new customer pays it while the move waits for consent.
setup seed=1 salt=1 people=2 days=12 week=10 route=connection receipts=typed delay=1 early=8 late=16 weekly_cap=2
day 0 05:00 p1 arrives name=13 state=OH
day 0 05:00 p2 arrives name=206 state=MD
day 0 05:00 p1 is-billed debt=2 minor=10000 days=21
day 0 05:00 p2 is-billed debt=1 minor=470000 days=-29
day 2 14:00 p2 is-rebilled debt=1 other=1
day 3 14:00 p1 pays debt=1
