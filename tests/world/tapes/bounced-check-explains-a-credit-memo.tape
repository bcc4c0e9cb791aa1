# a payment that no list had is taken for part of a credit memo's decrease, and has bounced
setup seed=230026 salt=230026 role=lender consumers=1 people=25 days=9 week=30 route=lists portal=1 debits=1 delay=2 calls=1 early=9 late=17 weekly_cap=1
day 0 05:00 p1 arrives name=87 age=66 state=MA
day 0 05:00 p1 is-billed debt=1 minor=150293 days=-2581 product=medical
day 1 14:00 p1 pays-part debt=1 minor=15029
day 1 14:00 p1 is-credited debt=1 minor=45088
day 2 12:00 p1 pays debt=1
day 2 12:00 p1 bounces
day 2 14:00 p1 overpays debt=1 minor=5000
day 10 14:00 p1 is-billed debt=40 minor=29419 days=8 product=card
day 11 12:00 p1 is-written-off debt=40
day 15 14:00 p1 pays-written-off
day 22 12:00 p1 is-refunded
day 29 14:00 p1 is-billed debt=51 minor=470000 days=20 other=16 product=card
day 30 12:00 p1 becomes-a-loan debt=51 parts=3
day 30 14:00 p1 is-rebilled debt=51 other=15
day 30 14:00 p1 asks-for-data debt=51
day 31 12:00 p1 disputes debt=51
day 31 12:00 p1 pays debt=51
