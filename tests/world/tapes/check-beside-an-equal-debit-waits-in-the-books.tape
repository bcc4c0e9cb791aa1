# The books have a check, and an equal debit that was written back.  Staff are asked whether they are the same.
setup seed=3003 salt=3003 people=35 days=40 week=6 route=connection receipts=books-only partner=1 debits=1 delay=1 early=8 late=17 weekly_cap=3 statement_day=12 extras=1 collectors=1
day 0 05:00 p35 arrives name=338 state=OH
day 0 05:00 p35 is-billed debt=53 minor=90000 days=7 email=buyers
day 8 14:00 p35 agrees-plan debt=53 days=10 older=7 parts=6
day 9 14:00 p35 authorizes-debit
day 37 14:00 p35 revokes
day 37 14:00 p35 pays-installment
