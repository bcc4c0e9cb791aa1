# the books take the refund from a recovery, and list the credit again
setup seed=104106 salt=104106 people=30 days=33 week=22 route=connection receipts=typed fee=flat portal=1 debits=1 delay=3 calls=1 early=9 late=16 weekly_cap=1
day 0 05:00 p19 arrives name=65 state=NY
day 0 05:00 p25 arrives name=20 state=CA parent=11
day 0 05:00 p3 is-billed debt=2 minor=90000 days=27
day 0 05:00 p25 is-billed debt=39 minor=90000 days=15
day 0 05:00 p25 is-billed debt=40 minor=194715 days=20
day 1 14:00 p11 agrees-plan debt=16 days=5 older=14 parts=5
day 2 14:00 p25 pays debt=40 memo=name
day 3 12:00 p25 overpays debt=37 minor=5000
day 3 14:00 p25 agrees-plan debt=39 days=4 older=7 parts=4
day 3 14:00 p25 saves-card
day 4 14:00 p25 is-billed debt=53 minor=50000 days=27
day 4 14:00 p25 overpays debt=39 minor=15000
day 8 14:00 p25 is-written-off debt=53
day 9 14:00 p11 pays-installment
day 9 14:00 p11 authorizes-debit
day 11 14:00 p25 is-voided debt=38
day 14 12:00 p25 pays-written-off
day 17 14:00 p25 changes-email
day 17 14:00 p25 visits older=1
day 21 12:00 p25 is-refunded
