# The portal spreads one card payment over a plan's invoices, and the books get each share.
setup seed=83010 salt=83010 people=28 days=33 week=31 route=connection receipts=typed fee=flat portal=1 debits=1 calls=1 early=8 late=16 weekly_cap=1
day 0 05:00 p13 arrives name=203 state=WI email=none
day 0 05:00 p13 is-billed debt=14 minor=139514 days=-42
day 0 05:00 p13 is-billed debt=15 minor=199431 days=-49
day 0 05:00 p13 is-billed debt=16 minor=314097 days=6
day 4 12:00 p13 is-billed debt=43 minor=25000 days=10
day 7 14:00 p13 agrees-plan debt=14 days=8 older=7 parts=5 other=1
day 14 14:00 p13 pays-installment
day 22 14:00 p13 pays-installment
day 29 14:00 p13 pays-installment
day 31 14:00 p13 pays-by-card debt=16
