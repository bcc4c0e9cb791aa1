# the days of a stall are closed before the debit that settled in it is posted
setup seed=3003 salt=3003 people=80 days=42 week=14 route=connection receipts=books-only partner=1 debits=1 delay=1 early=8 late=17 weekly_cap=3
day 0 05:00 p63 arrives name=46 state=OH
day 0 05:00 p63 is-billed debt=176 minor=249788 days=7
day 3 14:00 p63 agrees-plan debt=176 days=9 older=7 parts=5
day 4 14:00 p63 authorizes-debit
day 30 05:00 everything-is-stopped days=4
day 36 14:00 node-stalls days=4
