# The owner approves the second reminder some days ahead.
setup seed=3 salt=3 people=1 days=9 route=lists early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=128722 days=-5
day 7 12:00 p1 is-approved debt=1
