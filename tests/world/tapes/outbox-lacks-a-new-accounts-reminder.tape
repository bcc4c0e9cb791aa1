# An agency's Outbox has nothing for an account, and two days later its reminder leaves.
setup seed=1001 salt=1001 role=agency people=1 days=1 route=uploads unlicensed=WI early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=38 state=CA
day 0 05:00 p1 is-billed debt=1 minor=278365 days=-202
