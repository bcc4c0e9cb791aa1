# All messages wait for approval.  On day 9 the owner approves the second reminders, and then rewords them.
setup seed=3 salt=3 people=2 days=12 route=lists fee=flat early=9 late=15 weekly_cap=3 approves=1
day 0 05:00 p1 arrives name=70
day 0 05:00 p2 arrives name=91
day 0 05:00 p1 is-billed debt=1 minor=128722 days=-5
day 0 05:00 p2 is-billed debt=2 minor=40000 days=-7
