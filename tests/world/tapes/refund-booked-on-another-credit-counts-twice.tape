# Staff refund one of two credits, and the bookkeeper takes the refund from the other.
setup seed=1 salt=1 people=1 days=12 week=49 route=lists early=9 late=17 weekly_cap=2
day 0 05:00 p1 arrives name=13 state=OH
day 0 05:00 p1 is-billed debt=1 minor=100000 days=-2
day 1 14:00 p1 prepays minor=90000 memo=name
day 1 14:00 p1 prepays minor=30000 memo=name
day 8 12:00 p1 is-refunded
