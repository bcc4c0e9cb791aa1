# A reminder waits for the weekly cap, and the consumer asks her lender to cease before it leaves.
setup seed=2173 salt=2173 role=lender consumers=1 people=20 days=21 week=10 route=lists weekly=1 partner=1 itemized=1 portal=1 debits=1 delay=1 calls=1 early=8 late=16 weekly_cap=2 collectors=1
day 0 05:00 p14 arrives name=227 age=57 state=CA email=none
day 0 05:00 p14 is-billed debt=25 minor=120000 days=8 product=card
day 0 05:00 p14 is-billed debt=26 minor=90000 days=28 product=card
day 0 05:00 p14 is-billed debt=27 minor=187214 days=21 product=card
day 0 05:00 p14 is-billed debt=28 minor=161711 days=-40 product=medical
day 4 05:00 node-stalls days=2
day 9 14:00 p14 is-billed debt=43 minor=128 days=30 product=card
day 15 12:00 p14 asks-to-cease debt=43
day 17 14:00 node-stalls days=3
day 17 14:00 restarts-in-a-stall
day 18 12:00 restarts-in-a-stall
day 18 14:00 p14 pays debt=43
