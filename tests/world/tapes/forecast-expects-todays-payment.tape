# A customer pays after the morning's forecast, and the owner reads it that evening.
setup seed=3 salt=3 people=2 days=5 route=commands receipts=typed early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p2 arrives name=90
day 0 05:00 p1 is-billed debt=1 minor=128722 days=2
day 0 05:00 p2 is-billed debt=2 minor=328722 days=2
day 4 12:00 p1 pays debt=1
