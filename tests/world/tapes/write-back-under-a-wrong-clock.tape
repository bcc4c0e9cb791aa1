# a date from before the clock jumped outvoted the one that showed the jump
setup seed=104073 salt=104073 people=30 days=30 week=49 route=connection fee=monthly portal=1 early=9 late=17 weekly_cap=2
expect cash-too-high
day 0 05:00 p14 arrives name=127 state=MA
day 0 05:00 p14 is-billed debt=20 minor=10000 days=-33
day 0 05:00 p14 is-billed debt=21 minor=25000 days=-40 email=buyers
day 21 12:00 p14 is-refunded
day 21 14:00 p14 is-billed debt=66 minor=25000 days=-7
day 22 14:00 p14 pays debt=66
day 24 12:00 bank-is-late days=15
day 25 12:00 p14 bounces
day 25 14:00 p14 is-credited debt=66 minor=12500
day 28 12:00 p14 moves state=OH
day 28 14:00 p14 pays-by-card debt=66
day 28 14:00 p14 changes-email
day 29 05:00 clock-jumps days=1 older=7
