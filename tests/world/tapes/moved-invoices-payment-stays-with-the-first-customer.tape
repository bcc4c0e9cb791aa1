# An invoice's new customer pays it before the office has moved it.
setup seed=2007 salt=2007 people=2 days=3 route=connection delay=2 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p2 arrives name=27 state=NY
day 0 05:00 p1 is-billed debt=1 minor=141125 days=-6
day 1 12:00 p1 is-rebilled debt=1 other=2
day 2 14:00 p2 pays-with-advice debt=1 memo=name
