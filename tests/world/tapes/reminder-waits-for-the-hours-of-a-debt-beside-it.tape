# A reminder names a debt whose joint debtor lives three hours to the west.  It waits for that hour, and has what the Outbox showed.
setup seed=12007 salt=12007 role=lender consumers=1 people=20 days=16 week=16 route=lists portal=1 debits=1 early=9 late=15 weekly_cap=2
day 0 05:00 p3 arrives name=129 age=57 state=MA
day 0 05:00 p13 arrives age=38 state=NY
day 0 05:00 p16 arrives name=183 age=59 state=CA email=filler
day 0 05:00 p3 is-billed debt=5 minor=77803 days=-105 other=16 product=medical
day 0 05:00 p13 is-billed debt=12 minor=147768 days=-24 product=card
day 0 05:00 p13 is-billed debt=13 minor=90000 days=-10 product=card
day 2 14:00 p13 pays debt=12
day 3 05:00 bank-file-fails
day 4 12:00 p16 is-billed debt=24 minor=220055 days=15 other=13 product=card
day 4 14:00 p13 pays debt=13
day 7 14:00 p16 is-voided debt=24
day 8 12:00 bookkeeper-is-away days=5
day 9 14:00 p3 is-billed debt=26 minor=125649 days=12 product=card
day 10 12:00 p16 is-billed debt=27 minor=868 days=-31 product=card
