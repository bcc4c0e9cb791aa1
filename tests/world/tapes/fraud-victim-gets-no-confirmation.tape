# A debt is paid, and found to be fraud before the collector confirms the payoff.
setup seed=2 salt=2 role=agency consumers=1 people=1 days=70 week=3 route=uploads unlicensed=MA early=9 late=15 weekly_cap=3 part_time=1
day 0 05:00 p1 arrives name=70 age=40 state=TX
day 0 05:00 p1 is-billed debt=1 minor=120000 days=-200 product=card
day 85 12:00 p1 disputes-at-bureau debt=1
day 85 14:00 p1 pays debt=1
day 92 12:00 p1 is-found-fraud debt=1
