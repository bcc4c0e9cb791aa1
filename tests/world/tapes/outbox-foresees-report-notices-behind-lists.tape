# A debt becomes eligible for a credit report only once the lists have reached the day of its stage.
setup seed=1 salt=1 people=12 days=21 week=20 delay=1 early=9 late=16 weekly_cap=3 role=lender consumers=1 route=lists receipts=typed
day 0 05:00 p1 arrives name=27 age=50
day 0 05:00 p2 arrives name=34 age=50
day 0 05:00 p3 arrives name=41 age=50
day 0 05:00 p4 arrives name=48 age=50
day 0 05:00 p5 arrives name=55 age=50
day 0 05:00 p6 arrives name=62 age=50
day 0 05:00 p7 arrives name=69 age=50
day 0 05:00 p8 arrives name=76 age=50
day 0 05:00 p9 arrives name=83 age=50
day 0 05:00 p10 arrives name=90 age=50
day 0 05:00 p11 arrives name=97 age=50
day 0 05:00 p12 arrives name=104 age=50
day 0 05:00 p1 is-billed debt=1 minor=91311 days=-44 product=card
day 0 05:00 p2 is-billed debt=2 minor=92622 days=-27 product=card
day 0 05:00 p3 is-billed debt=3 minor=93933 days=-12 product=card
day 0 05:00 p4 is-billed debt=4 minor=95244 days=-3 product=card
day 0 05:00 p5 is-billed debt=5 minor=96555 days=2 product=card
day 0 05:00 p6 is-billed debt=6 minor=97866 days=6 product=card
day 0 05:00 p7 is-billed debt=7 minor=99177 days=-20 product=card
day 0 05:00 p8 is-billed debt=8 minor=100488 days=-6 product=card
day 0 05:00 p9 is-billed debt=9 minor=101799 days=-9 product=card
day 0 05:00 p10 is-billed debt=10 minor=103110 days=-2 product=card
day 0 05:00 p11 is-billed debt=11 minor=104421 days=-15 product=card
day 0 05:00 p12 is-billed debt=12 minor=105732 days=-1 product=card
day 0 05:00 p4 is-billed debt=13 minor=41000 days=4 product=card
day 0 05:00 p9 is-billed debt=14 minor=52000 days=7 product=card
day 1 14:00 p7 agrees-plan debt=7 days=4 older=7 parts=4
day 1 14:00 p8 agrees-plan debt=8 days=9 older=14 parts=3
day 2 14:00 p9 promises debt=9 days=8
day 2 14:00 p10 promises debt=10 days=14
day 3 14:00 p11 agrees-plan debt=11 days=8 older=7 parts=3
