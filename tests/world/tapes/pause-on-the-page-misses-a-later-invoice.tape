# The owner presses Pause for a customer with one invoice, and the next list brings another.
setup seed=3 salt=3 people=1 days=3 route=lists early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=128722 days=20
day 1 12:00 p1 is-paused debt=1
day 2 12:00 p1 is-billed debt=2 minor=12000 days=-6
