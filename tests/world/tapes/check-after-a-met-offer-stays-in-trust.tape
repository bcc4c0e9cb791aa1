# A check above the offer settles the debt, so only that one is remitted.  Both of p2's fall short of it, and both are.
setup seed=1 salt=1 role=agency consumers=1 people=2 days=53 route=uploads eager=1 unlicensed=MA early=9 late=16 weekly_cap=2
day 0 05:00 p1 arrives name=11 age=30
day 0 05:00 p2 arrives name=72 age=30
day 0 05:00 p1 is-billed debt=1 minor=90000 days=-400 client=2 product=rent
day 0 05:00 p2 is-billed debt=2 minor=90000 days=-400 client=2 product=rent
day 50 12:00 p1 pays-part debt=1 minor=81000
day 50 12:00 p2 pays-part debt=2 minor=40000
day 52 12:00 p1 pays-part debt=1 minor=5000
day 52 12:00 p2 pays-part debt=2 minor=41000
