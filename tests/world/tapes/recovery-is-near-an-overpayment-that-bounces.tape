# A recovery is near an overpayment that bounces, and the books list the overpayment first.
setup seed=12043 salt=12043 role=lender consumers=1 people=20 days=21 week=45 route=lists receipts=books-only partner=1 portal=1 debits=1 delay=3 early=8 late=16 weekly_cap=1 collectors=1
day 0 05:00 p14 arrives name=97 age=56 state=NY email=none
day 0 05:00 p20 arrives name=63 age=10 state=CA
day 0 05:00 p14 is-billed debt=18 minor=25000 days=-266 product=medical
day 0 05:00 p14 is-billed debt=19 minor=10000 days=20 product=card
day 0 05:00 p14 is-billed debt=20 minor=211170 days=-57 older=2175 other=9 product=card
day 0 05:00 p20 is-billed debt=25 minor=214412 days=7 product=card
day 1 05:00 sending-is-paused days=3
day 1 05:00 debts-are-placed parts=2
day 1 14:00 p14 pays-agency debt=20 minor=211170
day 3 12:00 partner-is-removed
day 3 14:00 p14 pays debt=19
day 7 12:00 p20 consents debt=25
day 9 14:00 p20 is-billed debt=29 minor=120000 days=29 product=card
day 9 14:00 p14 pays-by-card debt=18
day 10 14:00 node-stalls days=3
day 10 14:00 p14 is-rebilled debt=18 other=5
day 10 14:00 p14 is-written-off debt=18
day 11 14:00 p20 is-rebilled debt=25 other=14
day 11 14:00 p14 asks-to-cease debt=25 way=line
day 14 12:00 debts-are-placed parts=2
day 14 12:00 p20 prepays minor=60000 memo=name
day 14 12:00 p14 pays-written-off
day 14 12:00 p14 pays-misapplied debt=25 minor=21441
day 14 14:00 p14 is-credited debt=25 minor=96485
day 14 14:00 p14 consents debt=25
day 15 05:00 node-stalls days=4
day 15 05:00 restarts-in-a-stall
day 15 12:00 restarts-in-a-stall
day 15 12:00 p14 changes-email
day 15 12:00 p14 hires-attorney debt=25
day 15 12:00 p14 dies debt=25
day 15 14:00 p14 overpays debt=25 minor=15000 memo=name
day 16 05:00 restarts-in-a-stall
day 16 12:00 p14 is-billed debt=34 minor=84570 days=12 product=card
day 16 12:00 p20 asks-to-cease debt=29
day 16 14:00 p14 moves state=NY
day 16 14:00 p14 bounces
day 16 14:00 p14 prepays minor=90528 memo=name
day 17 12:00 restarts-in-a-stall
day 17 12:00 p14 is-held debt=34
day 17 12:00 p14 pays debt=34
day 17 14:00 p14 pays-part debt=25 minor=48243
day 17 14:00 p14 is-released
day 17 14:00 p14 goes-bankrupt debt=25
day 18 12:00 p14 pays-misapplied debt=25 minor=19297 memo=name
day 18 12:00 p14 loses-email
day 18 14:00 p14 pays debt=25
