# A customer's first invoice comes after its job's.  The pause covers the job from that list on.
setup seed=12045 salt=12045 people=20 days=19 week=20 route=lists weekly=1 receipts=typed fee=flat portal=1 debits=1 delay=3 early=9 late=15 weekly_cap=3 statement_day=27 extras=1 collectors=1 careless=1
day 0 05:00 p17 arrives name=282 state=MD
day 0 05:00 p20 arrives name=40 state=OH parent=17 email=parents
day 0 05:00 p20 is-billed debt=26 minor=212451 days=-48
day 8 12:00 p17 is-billed debt=30 minor=10000 days=26
day 15 14:00 p17 is-held debt=30
