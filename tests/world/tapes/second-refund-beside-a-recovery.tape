# Credit that an earlier list took as refunded stays spent after a later payment and a second refund.
setup seed=3006 salt=3006 people=80 days=98 week=39 route=lists weekly=1 fee=monthly portal=1 delay=1 early=8 late=17 weekly_cap=3
day 0 05:00 p13 arrives name=199 state=WI
day 0 05:00 p40 arrives name=246 state=MD
day 0 05:00 p46 arrives name=212 state=NY
day 0 05:00 p40 is-billed debt=56 minor=98473 days=-24
day 0 05:00 p40 is-billed debt=57 minor=90000 days=-30 email=buyers
day 0 05:00 p40 is-billed debt=58 minor=71399 days=-31
day 11 12:00 p40 agrees-plan debt=57 days=10 older=7 parts=3
day 17 14:00 p40 saves-card
day 22 12:00 p40 is-extended debt=56 days=42 older=11
day 22 12:00 p40 loses-card
day 22 14:00 p40 is-written-off debt=56
day 22 14:00 p40 is-voided debt=58
day 23 12:00 p40 loses-card
day 23 12:00 p40 pays-by-card debt=57
day 23 14:00 p40 revokes
day 24 14:00 p40 prepays minor=90000 memo=name
day 24 14:00 p40 overpays debt=57 minor=10000
day 25 12:00 p40 is-billed debt=154 minor=391320 days=10
day 28 12:00 p40 pays-written-off
day 28 14:00 p40 pays-by-card debt=154
day 32 12:00 p40 pays-part debt=154 minor=273924
day 32 14:00 p40 overpays debt=154 minor=15000
day 42 12:00 p40 is-refunded
day 57 12:00 p40 is-billed debt=191 minor=470000 days=14
day 64 12:00 p40 prepays minor=908800 memo=name
day 70 14:00 p40 pays debt=191 memo=nothing
day 74 14:00 p46 is-billed debt=224 minor=395311 days=8
day 78 12:00 p40 is-refunded
day 79 14:00 p46 is-rebilled debt=224 other=40
day 81 14:00 p40 is-billed debt=232 minor=50000 days=13
day 81 14:00 p40 pays debt=224
day 85 12:00 p40 bounces
day 88 12:00 p13 is-billed debt=241 minor=10000 days=13
day 92 12:00 p13 is-rebilled debt=241 other=40
