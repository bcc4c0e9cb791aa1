# a list shows a credit memo that is a cent below a payment that it lacks
setup seed=107022 salt=107022 people=28 days=5 week=43 route=lists receipts=typed partner=1 itemized=1 portal=1 debits=1 delay=1 calls=1 early=8 late=16 weekly_cap=2
day 0 05:00 p7 arrives name=249 state=CA
day 0 05:00 p7 is-billed debt=12 minor=304539 days=-55
day 3 14:00 p7 is-credited debt=12 minor=152269
day 3 14:00 p7 pays debt=12
