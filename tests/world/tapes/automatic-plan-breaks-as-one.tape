# A joint plan has automatic payments, and some of its invoices are paid ahead.  When the whole falls behind, all of them leave it.
setup seed=11010 salt=11010 people=20 days=21 week=46 route=connection receipts=typed partner=1 itemized=1 portal=1 delay=2 early=8 late=16 weekly_cap=3 extras=1
day 0 05:00 p20 arrives name=230 state=WI
day 0 05:00 p20 is-billed debt=31 minor=320348 days=-7
day 0 05:00 p20 is-billed debt=32 minor=470000 days=-239
day 0 05:00 p20 is-billed debt=33 minor=160286 days=-284
day 0 05:00 p20 is-billed debt=34 minor=25000 days=-75
day 3 14:00 p20 agrees-plan debt=31 days=5 older=14 parts=5 other=1
day 9 14:00 p20 pays-installment
day 11 14:00 p20 saves-card
day 14 12:00 p20 loses-card
day 15 14:00 p20 loses-card
day 16 12:00 p20 pays-part debt=33 minor=96171
day 16 14:00 p20 overpays debt=34 minor=10000
day 17 14:00 p20 is-held debt=32
day 17 14:00 p20 is-credited debt=32 minor=156666
