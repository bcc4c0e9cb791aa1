# A check comes before a recall, while a stop keeps an earlier day open.
setup seed=3 salt=3 role=agency people=1 days=5 route=uploads unlicensed=WI delay=3 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-60
day 2 12:00 everything-is-stopped days=4
day 4 12:00 p1 pays-part debt=1 minor=3600
day 4 14:00 p1 is-recalled debt=1
