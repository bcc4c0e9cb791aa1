# a reminder by letter for 1200.00 exceeds the cap of 1 a week
setup seed=3020 salt=3020 role=agency people=80 days=3 week=15 route=uploads debits=1 unlicensed=CT delay=1 calls=1 early=9 late=15 weekly_cap=1
day 0 05:00 p15 arrives name=335
day 0 05:00 p15 is-billed debt=19 minor=25000 days=-305 email=clients
day 0 05:00 p15 is-billed debt=20 minor=120000 days=-377 email=none client=1
