# A saved card pays a plan for two invoices, until the customer stops it on the portal.
setup seed=3 salt=3 people=1 days=20 route=lists portal=1 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-6
day 0 05:00 p1 is-billed debt=2 minor=40000 days=-6
day 1 12:00 p1 agrees-plan debt=1 days=9 older=7 parts=4 other=1
day 3 12:00 p1 saves-card
day 19 12:00 p1 revokes way=portal
