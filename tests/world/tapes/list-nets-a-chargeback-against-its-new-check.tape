# one weekly list has a credit memo, a card payment, its chargeback and a larger check
setup seed=240021 salt=240021 people=25 days=12 week=10 route=lists weekly=1 receipts=books-only portal=1 debits=1 delay=3 calls=1 early=9 late=17 weekly_cap=1 statement_day=21
day 0 05:00 p1 arrives name=20
day 0 05:00 p1 is-billed debt=1 minor=470000 days=30
day 0 05:00 p8 arrives name=109 state=MD
day 0 05:00 p8 is-billed debt=8 minor=81008 days=-119
day 1 12:00 p8 is-credited debt=8 minor=16201
day 1 14:00 p8 pays-by-card debt=8
day 3 12:00 p8 bounces
day 3 14:00 p8 overpays debt=8 minor=20000 memo=name
day 11 12:00 p8 pays-written-off
day 14 14:00 p8 bounces
day 16 12:00 p8 is-billed debt=32 minor=203615 days=10
day 22 12:00 p8 chooses-plan debt=32 parts=2
day 22 14:00 p8 pays-part debt=32 minor=101807
day 23 12:00 p8 pays debt=32
day 32 12:00 p8 is-billed debt=40 minor=308222 days=16
