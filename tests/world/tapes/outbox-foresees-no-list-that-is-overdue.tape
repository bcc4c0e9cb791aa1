# The bookkeeper is away, so the Outbox names no day for a notice that needs the next list.
setup seed=11002 salt=11002 role=lender consumers=1 people=20 days=21 week=41 route=lists portal=1 debits=1 delay=3 early=8 late=15 weekly_cap=3 late_books=1
day 0 05:00 p9 arrives name=351 age=33 state=NY email=none
day 0 05:00 p9 is-billed debt=20 minor=199 days=-19 product=medical
day 0 05:00 p9 is-billed debt=21 minor=145121 days=-88 product=card
day 0 05:00 p9 is-billed debt=22 minor=120000 days=-51 product=card
day 1 05:00 office-crashes parts=56
day 4 14:00 bookkeeper-is-away days=6
day 15 12:00 bank-is-late days=14
day 16 12:00 sending-is-paused days=1
