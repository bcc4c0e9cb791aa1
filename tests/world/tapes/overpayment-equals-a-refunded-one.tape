# a parent overpays by the amount that was refunded to its job, whose row the books still have
setup seed=3003 salt=3003 people=80 days=38 week=6 route=connection receipts=books-only partner=1 delay=1 early=8 late=17 weekly_cap=3
day 0 05:00 p5 arrives name=108
day 0 05:00 p26 arrives state=CA parent=5
day 0 05:00 p26 is-billed debt=37 minor=146946 days=-182
day 0 05:00 p26 is-billed debt=38 minor=378906 days=-57
day 2 14:00 debts-are-placed parts=1
day 7 12:00 p26 is-credited debt=37 minor=73473
day 7 14:00 p26 is-written-off debt=38
day 7 14:00 p26 pays-agency debt=37 minor=36736
day 7 14:00 p26 pays debt=37
day 8 14:00 p26 bounces
day 8 14:00 p26 pays-agency debt=37 minor=18368
day 9 14:00 p26 overpays debt=37 minor=5000
day 11 12:00 p26 pays-written-off
day 21 12:00 p26 is-refunded
day 36 12:00 p5 is-billed debt=225 minor=50000 days=14
day 37 12:00 p5 overpays debt=225 minor=5000
