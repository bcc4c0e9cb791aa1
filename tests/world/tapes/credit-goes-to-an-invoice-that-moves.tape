# An older invoice waits to move to another customer, so it must not use up this one's credit.
setup seed=82089 salt=82089 people=28 days=8 week=14 route=connection fee=monthly portal=1 debits=1 delay=3 calls=1 early=9 late=16 weekly_cap=1
day 0 05:00 p11 arrives name=360 state=CA
day 0 05:00 p14 arrives name=143 state=CA email=none
day 0 05:00 p11 is-billed debt=16 minor=232735 days=-24
day 0 05:00 p11 is-billed debt=17 minor=219577 days=-21
day 0 05:00 p11 is-billed debt=18 minor=680 days=9
day 3 12:00 p11 is-written-off debt=16
day 4 12:00 p11 is-rebilled debt=17 other=14
day 4 14:00 p11 prepays minor=25000 memo=name
day 4 14:00 p11 opts-out
