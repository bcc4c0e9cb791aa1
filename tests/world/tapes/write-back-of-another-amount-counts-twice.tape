# staff say that a payment in the books is the same, although its amount differs
setup seed=110133 salt=110133 people=28 days=32 route=connection fee=monthly portal=1 debits=1 delay=1 calls=1 early=9 late=17 weekly_cap=2
day 0 05:00 p9 arrives name=282 state=OH
day 0 05:00 p12 arrives name=40 state=MD parent=9 email=parents
day 0 05:00 p9 is-billed debt=8 minor=136035 days=-52
day 0 05:00 p9 is-billed debt=9 minor=50000 days=-37
day 0 05:00 p9 is-billed debt=10 minor=90000 days=7
day 0 05:00 p9 is-billed debt=11 minor=188988 days=-284
day 1 14:00 p9 pays debt=10
day 2 05:00 bank-file-repeats
day 2 14:00 p9 agrees-plan debt=8 days=3 older=14 parts=2
day 3 12:00 invoice-is-garbled debt=10 days=6
day 3 14:00 p9 pays-installment
day 3 14:00 p9 saves-card
day 11 14:00 p12 prepays minor=180000 memo=name
day 18 14:00 p9 pays-installment
day 22 12:00 invoice-is-garbled debt=7 days=9
day 23 12:00 p12 is-billed debt=49 minor=361439 days=-54
day 28 14:00 invoice-is-garbled debt=21 days=12
day 28 14:00 p12 pays debt=49 memo=name
