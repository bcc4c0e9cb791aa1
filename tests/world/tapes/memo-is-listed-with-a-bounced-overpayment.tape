# a credit memo and an overpayment are in one list, and the payment bounces
setup seed=191097 salt=191097 people=24 days=30 week=39 route=lists receipts=typed fee=monthly partner=1 itemized=1 debits=1 early=8 late=15 weekly_cap=1
day 0 05:00 p2 arrives name=19
day 0 05:00 p3 arrives name=80 state=CT
day 0 05:00 p4 arrives state=OH parent=2 email=parents
day 0 05:00 p13 arrives name=290 state=CA
day 0 05:00 p18 arrives name=40 state=WI parent=2 email=parents
day 0 05:00 p3 is-billed debt=2 minor=50000 days=-265
day 0 05:00 p4 is-billed debt=3 minor=143120 days=-60
day 0 05:00 p4 is-billed debt=4 minor=118233 days=17
day 0 05:00 p4 is-billed debt=5 minor=62305 days=14
day 0 05:00 p4 is-billed debt=6 minor=160664 days=11
day 0 05:00 p13 is-billed debt=22 minor=37331 days=-23
day 0 05:00 p18 is-billed debt=32 minor=130390 days=13 email=buyers
day 0 05:00 p18 is-billed debt=33 minor=596 days=-36
day 3 14:00 p3 pays debt=2 memo=nothing
day 7 14:00 p4 agrees-plan debt=3 days=4 older=14 parts=3
day 7 14:00 p4 authorizes-debit
day 11 12:00 p4 revokes
day 11 14:00 p4 pays debt=6 memo=name
day 14 14:00 p4 is-extended debt=4 days=18
day 15 12:00 p4 is-voided debt=4
day 15 14:00 p4 prepays minor=315436 memo=name
day 15 14:00 p4 is-rebilled debt=5 other=13
day 15 14:00 p4 goes-bankrupt debt=3
day 16 14:00 p4 bounces
day 17 12:00 p18 is-rebilled debt=33 other=3
day 18 12:00 p18 prepays minor=260780 memo=name
day 21 12:00 p2 is-billed debt=52 minor=120000 days=-1
day 22 12:00 p2 disputes debt=52
day 22 12:00 p2 consents debt=52
day 22 14:00 p2 loses-dispute
day 22 14:00 p2 is-extended debt=52 days=12
day 23 12:00 p2 pays-part debt=52 minor=84000
day 23 12:00 p2 prepays minor=72000 memo=name
day 23 14:00 p2 disputes debt=52
day 23 14:00 p2 loses-dispute
day 24 12:00 p2 is-credited debt=52 minor=12000
day 24 12:00 p2 is-held debt=52
day 24 12:00 p2 is-released
day 24 14:00 p2 moves
day 24 14:00 p2 overpays debt=52 minor=5000 memo=name
day 25 14:00 p13 consents debt=22
day 25 14:00 p2 is-billed debt=57 minor=90000 days=29
day 28 12:00 p2 is-voided debt=57
day 29 12:00 p2 loses-email
day 29 14:00 p2 bounces
