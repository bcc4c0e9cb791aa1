# Both get an offer by mail and agree to a plan.  They then pay what was offered, in time.
setup seed=1 salt=1 role=agency consumers=1 people=2 days=58 route=uploads portal=1 eager=1 unlicensed=MA early=9 late=16 weekly_cap=2
day 0 05:00 p1 arrives name=11 age=30
day 0 05:00 p2 arrives name=72 age=30
day 0 05:00 p1 is-billed debt=1 minor=90000 days=-400 client=2 product=rent
day 0 05:00 p2 is-billed debt=2 minor=90000 days=-400 client=2 product=rent
day 50 14:00 p1 agrees-plan debt=1 parts=6 days=12 older=14
day 50 14:00 p2 chooses-plan debt=2 parts=1
day 52 14:00 p1 takes-offer
day 52 14:00 p2 takes-offer
