# advice takes a deduction while the invoice waits to move to the payer
setup seed=190074 salt=190074 people=30 days=35 week=3 route=lists lockbox=1 fee=monthly portal=1 debits=1 calls=1 early=9 late=16 weekly_cap=3
day 0 05:00 p7 arrives name=101 state=CT
day 0 05:00 p13 arrives name=67 state=NY
day 0 05:00 p7 is-billed debt=10 minor=155134 days=-175
day 14 12:00 p7 is-rebilled debt=10 other=13
day 14 14:00 p13 pays-with-advice debt=10 minor=3525 memo=name
