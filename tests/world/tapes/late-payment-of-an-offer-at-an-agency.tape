# the rerun had no holder, and so the payment accepted nothing
setup seed=3002 salt=3002 role=agency consumers=1 people=80 days=117 week=19 route=uploads portal=1 eager=1 unlicensed=WI delay=1 early=8 late=16 weekly_cap=2
day 0 05:00 p30 arrives name=32 age=80 state=CT
day 0 05:00 p58 arrives name=140 age=66 state=OH
day 0 05:00 p30 is-billed debt=47 minor=377544 days=-181 client=2 product=rent
day 0 05:00 p30 is-billed debt=48 minor=10000 days=-153 thin=1 client=2 product=rent
day 0 05:00 p30 is-billed debt=49 minor=107866 days=-490 client=1 product=card
day 0 05:00 p30 is-billed debt=50 minor=470000 days=-55 product=medical
day 0 05:00 p58 is-billed debt=97 minor=25000 days=-360 thin=1 client=2 product=rent
day 15 12:00 p58 is-billed debt=166 minor=58707 days=-428 other=39 client=1 product=card
day 31 12:00 p30 is-billed debt=204 minor=19438 days=-281 email=none client=1 product=card
day 32 14:00 p58 is-billed debt=209 minor=105684 days=-367 client=1 product=card
day 37 14:00 p30 pays debt=204 memo=name
day 37 14:00 p58 pays debt=209 memo=nothing
day 39 14:00 p58 is-billed debt=226 minor=25000 days=-266 email=clients client=1 product=card
day 42 12:00 p58 takes-offer
day 42 14:00 p30 takes-offer
day 42 14:00 p58 pays debt=166
day 44 12:00 p58 chooses-plan debt=226 parts=1
day 44 14:00 p30 takes-offer
day 44 14:00 p58 saves-card
day 45 12:00 p58 loses-card
day 45 14:00 p30 is-billed debt=237 minor=25000 days=-386 other=58 email=none client=2 product=rent
day 46 14:00 p30 moves state=CT
day 49 12:00 p58 asks-to-cease debt=226
day 49 12:00 p58 goes-bankrupt debt=226
day 49 12:00 p58 loses-card
day 50 14:00 p30 agrees-plan debt=50 days=10 older=7 parts=2
day 50 14:00 p30 saves-card
day 51 12:00 p30 takes-offer
day 52 14:00 p30 saves-card
day 53 12:00 p30 revokes
day 56 14:00 p30 pays debt=50
day 84 12:00 p58 visits older=1
day 95 12:00 p30 takes-offer
