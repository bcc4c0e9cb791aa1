# the books keep a payment as credit after its invoice got a credit memo
setup seed=112323 salt=112323 people=28 days=32 week=4 route=connection fee=monthly portal=1 delay=1 early=9 late=16 weekly_cap=3
day 0 05:00 p8 arrives name=11 state=CA
day 0 05:00 p17 arrives state=CA parent=8 email=parents
day 0 05:00 p8 is-billed debt=8 minor=82709 days=18
day 2 05:00 invoice-is-garbled debt=28 days=12
day 2 12:00 p8 agrees-plan debt=8 days=7 older=14 parts=4
day 4 12:00 invoice-is-garbled debt=28 days=15
day 4 14:00 p8 is-billed debt=34 minor=10000 days=17
day 7 05:00 invoice-is-garbled debt=27 days=4
day 7 14:00 p8 pays-installment
day 7 14:00 p8 saves-card
day 8 05:00 everything-is-stopped days=4
day 8 12:00 p8 loses-card
day 8 14:00 p8 loses-card
day 8 14:00 p8 revokes way=portal
day 9 12:00 p17 is-billed debt=36 minor=115634 days=25
day 9 12:00 p8 pays-by-card debt=34
day 10 14:00 p8 visits
day 11 12:00 p8 consents debt=8
day 11 12:00 p8 bounces
day 11 12:00 p8 disputes debt=8
day 11 14:00 p8 prepays minor=72030 memo=name
day 11 14:00 p8 overpays debt=8 minor=10000 memo=nothing
day 14 12:00 clock-jumps days=1 older=12
day 14 12:00 p8 is-credited debt=34 minor=3333
day 14 14:00 p8 pays debt=34
day 14 14:00 p8 loses-email
day 15 12:00 p8 is-billed debt=41 minor=225191 days=14
day 15 14:00 invoice-is-garbled debt=34 days=9
day 16 12:00 p8 is-rebilled debt=41 other=11
day 16 12:00 p8 moves state=CA
day 16 14:00 p17 pays debt=36
day 17 12:00 answer-is-lost
day 17 14:00 p8 changes-email
day 17 14:00 p8 visits
