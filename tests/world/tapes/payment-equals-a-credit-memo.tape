# a payment explains the decrease that a credit memo made, and then bounces
setup seed=191103 salt=191103 people=24 days=4 week=1 route=lists lockbox=1 delay=2 early=8 late=15 weekly_cap=1
day 0 05:00 p14 arrives name=357 state=MA
day 0 05:00 p14 is-billed debt=17 minor=50000 days=8
day 1 12:00 p14 is-credited debt=17 minor=25000
day 1 12:00 p14 is-held debt=17
day 1 12:00 p14 pays debt=17
day 2 12:00 p14 bounces
day 2 14:00 p14 is-voided debt=32
day 2 14:00 p14 is-released
