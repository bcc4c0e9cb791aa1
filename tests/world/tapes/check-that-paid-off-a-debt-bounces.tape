# the return of a check found no payment once that had paid off its debt at the agency
setup seed=130058 salt=130058 role=agency consumers=1 people=28 days=16 week=37 route=uploads eager=1 unlicensed=WI delay=3 early=9 late=17 weekly_cap=3
day 0 05:00 p11 arrives other=6 name=20 age=31 state=NY home=6
day 0 05:00 p11 is-billed debt=10 minor=50000 days=-285 client=2 product=rent
day 0 05:00 p11 is-billed debt=11 minor=203973 days=-301 client=1 product=card
day 2 12:00 everything-is-stopped days=4
day 3 14:00 p11 is-billed debt=42 minor=25000 days=-442 client=1 product=card
day 3 14:00 p11 pays debt=11 memo=name
day 7 14:00 p11 agrees-plan debt=10 days=7 older=7 parts=3
day 8 14:00 p11 moves state=NY
day 11 12:00 p11 pays-client debt=42 minor=5000
day 11 14:00 p11 pays debt=42
day 14 14:00 p11 pays-installment
day 14 14:00 p11 bounces
day 15 12:00 p11 dies debt=10
