# A debtor pays the client for an account that looks paid.  The check comes back, and the client recalls the account.
setup seed=3 salt=3 role=agency people=1 days=5 route=uploads unlicensed=WI early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=50000 days=-60
day 1 12:00 p1 pays debt=1
day 2 12:00 p1 bounces
day 2 14:00 p1 pays-client debt=1 minor=10000
day 3 12:00 p1 is-recalled debt=1
