# The owner pauses a parent.  Its later invoice and the job that is billed with it get no reminder and no fee.  p3 has its own address.
setup seed=3 salt=3 people=3 days=5 route=lists fee=flat early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p2 arrives name=20 parent=1 email=parents
day 0 05:00 p3 arrives name=40 parent=1
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-2
day 0 05:00 p2 is-billed debt=2 minor=40000 days=-2
day 0 05:00 p3 is-billed debt=3 minor=30000 days=-2
day 1 12:00 p1 is-paused debt=1
day 2 12:00 p1 is-billed debt=4 minor=12000 days=-20
day 2 12:00 p2 is-billed debt=5 minor=15000 days=-20
