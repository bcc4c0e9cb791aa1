# a later payment is entered first, and leaves no room for the credit
setup seed=191186 salt=191186 role=agency consumers=1 people=24 days=22 week=29 route=uploads receipts=typed portal=1 debits=1 unlicensed=WI delay=2 early=8 late=17 weekly_cap=2
day 0 05:00 p11 arrives name=257 age=63 state=NY
day 0 05:00 p11 is-billed debt=18 minor=10000 days=-447 older=1101 client=1 product=card
day 0 05:00 p11 is-billed debt=19 minor=246406 days=-2046 product=medical
day 0 05:00 p11 is-billed debt=20 minor=120000 days=-303 client=1 product=card
day 0 05:00 p11 is-billed debt=21 minor=64592 days=-416 thin=1 client=2 product=rent
day 4 14:00 p11 pays debt=19
day 7 14:00 p11 pays-by-card debt=18
day 7 14:00 p11 hires-attorney debt=21
day 8 05:00 is-backed-up parts=1
day 9 14:00 p11 consents debt=21 way=email
day 9 14:00 p11 is-credited debt=21 minor=21530
day 10 05:00 is-restored
day 10 12:00 p11 pays-part debt=20 minor=48000 memo=nothing
day 10 12:00 p11 overpays debt=21 minor=20000
day 10 12:00 p11 disputes debt=18
day 10 14:00 p11 is-held debt=20
day 10 14:00 p11 is-released
day 10 14:00 p11 pays-part debt=18 minor=3000
day 11 12:00 p11 pays debt=20
day 11 12:00 p11 bounces
day 11 14:00 p11 changes-email
day 17 05:00 is-backed-up parts=1
day 17 05:00 is-restored
day 21 14:00 p11 is-refunded

