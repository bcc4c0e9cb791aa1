# a deposit without a name is linked to the unapplied row of a recovery
setup seed=190002 salt=190002 people=30 days=35 week=17 route=lists weekly=1 lockbox=1 fee=monthly portal=1 calls=1 early=8 late=17 weekly_cap=2
day 0 05:00 p29 arrives name=171 state=MD email=none
day 0 05:00 p29 is-billed debt=50 minor=44140 days=-31
day 0 05:00 p29 is-billed debt=51 minor=90000 days=26
day 0 05:00 p29 is-billed debt=52 minor=25000 days=-57
day 3 12:00 p29 is-billed debt=59 minor=178304 days=15
day 11 12:00 p29 moves state=MD
day 11 12:00 p29 is-extended debt=59 days=39 older=9
day 11 14:00 p29 is-voided debt=52
day 11 14:00 p29 pays-by-card debt=59
day 14 14:00 p29 is-written-off debt=50
day 14 14:00 p29 pays-part debt=51 minor=18000
day 15 14:00 p29 visits older=1
day 16 12:00 p29 changes-email
day 16 12:00 p29 disputes debt=51
day 16 14:00 p29 loses-dispute
day 16 14:00 p29 consents debt=51
day 17 12:00 p29 overpays debt=51 minor=15000
day 18 12:00 p29 pays-written-off
day 18 12:00 p29 is-billed debt=65 minor=90000 days=12
day 21 12:00 p29 chooses-plan debt=65 parts=9
day 21 12:00 p29 is-extended debt=65 days=23
day 21 14:00 p29 is-rebilled debt=65 other=10
day 24 14:00 p29 opts-out
