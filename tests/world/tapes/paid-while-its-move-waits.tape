# An invoice is paid by its new customer before the move is allowed. The former one is not asked for its late fee.
setup seed=510297 salt=510297 people=28 days=35 week=50 route=connection lockbox=1 fee=monthly portal=1 debits=1 delay=1 early=9 late=15 weekly_cap=3
day 0 05:00 p5 arrives name=19 state=MA
day 0 05:00 p20 arrives name=317 state=WI
day 0 05:00 p20 is-billed debt=20 minor=124112 days=18
day 1 14:00 p5 is-billed debt=35 minor=141847 days=11
day 3 14:00 bank-file-fails
day 7 12:00 invoice-is-garbled debt=5 days=8
day 8 14:00 p5 agrees-plan debt=35 days=11 older=14 parts=3
day 9 14:00 bank-file-fails
day 9 14:00 p5 saves-card
day 10 14:00 p5 loses-card
day 14 14:00 is-backed-up
day 15 05:00 sending-is-paused days=4
day 15 12:00 invoice-is-garbled debt=37 days=3
day 16 14:00 invoice-is-garbled debt=35 days=10
day 17 14:00 bank-is-late days=11
day 21 14:00 bank-is-late days=12
day 23 05:00 invoice-is-garbled debt=26 days=6
day 23 12:00 bank-is-late days=13
day 24 12:00 invoice-is-garbled debt=19 days=5
day 25 12:00 bank-file-fails
day 31 12:00 p20 visits older=1
day 31 12:00 p20 is-rebilled debt=20 other=5
day 31 14:00 p5 pays debt=20
day 32 14:00 invoice-is-garbled debt=19 days=4
day 32 14:00 p5 is-held debt=35
