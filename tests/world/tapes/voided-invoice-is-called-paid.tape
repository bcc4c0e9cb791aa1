# A list drops a voided invoice, and the portal must not say that it is paid in full.
setup seed=3 salt=3 people=1 days=4 route=lists portal=1 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-6
day 0 05:00 p1 is-billed debt=2 minor=40000 days=-6
day 1 12:00 p1 is-voided debt=2
day 3 12:00 p1 visits
