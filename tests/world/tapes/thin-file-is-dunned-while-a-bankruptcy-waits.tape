# A caller reports her bankruptcy, and another client's thin file may be hers.
setup seed=2048 salt=2048 role=agency consumers=1 people=1 days=21 week=2 route=uploads portal=1 unlicensed=MD delay=2 early=9 late=17 weekly_cap=2
day 0 05:00 p1 arrives name=258 age=39
day 0 05:00 p1 is-billed debt=1 minor=90000 days=-90 product=medical
day 0 05:00 p1 is-billed debt=2 minor=25000 days=-263 thin=1 email=none client=2 product=rent
day 18 14:00 p1 goes-bankrupt debt=1 way=line
