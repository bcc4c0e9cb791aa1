# A consumer overpays one account at an agency, which ends its placement.  The excess covers the other account, and the aging has both.
setup seed=2 salt=2 role=agency consumers=1 people=1 days=5 route=uploads unlicensed=MD early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=63
day 0 05:00 p1 is-billed debt=1 minor=50000 days=-60 client=1
day 0 05:00 p1 is-billed debt=2 minor=50000 days=-50 client=1
day 1 12:00 p1 overpays debt=1 minor=2000
