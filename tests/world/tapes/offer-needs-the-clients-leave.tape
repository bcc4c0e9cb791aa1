# Only the second debt's client lets the agency settle.  The bank is late when the bureaus' file is due.
setup seed=1 salt=1 role=agency consumers=1 people=2 days=58 route=uploads eager=1 unlicensed=MA early=9 late=16 weekly_cap=2
day 0 05:00 p1 arrives name=11 age=30
day 0 05:00 p2 arrives name=72 age=30
day 0 05:00 p1 is-billed debt=1 minor=90000 days=-400 product=rent
day 0 05:00 p2 is-billed debt=2 minor=90000 days=-400 client=2 product=rent
day 31 05:00 bank-is-late days=9
day 51 14:00 p1 takes-offer
day 51 14:00 p2 takes-offer
