# The books get a credit memo on the day on which the agency collects the rest, which is a cent more.
setup seed=3003 salt=3003 people=54 days=71 week=6 route=connection receipts=books-only partner=1 debits=1 delay=1 early=8 late=17 weekly_cap=3
day 0 05:00 p54 arrives name=297
day 0 05:00 p54 is-billed debt=87 minor=319767 days=-161
day 0 05:00 p54 is-billed debt=88 minor=10000 days=19 email=buyers
day 21 05:00 debts-are-placed parts=1
day 38 14:00 p54 pays debt=88
day 42 12:00 debts-are-placed parts=2
day 42 14:00 p54 pays-agency debt=87 minor=159883
day 52 12:00 p54 pays-misapplied debt=87 minor=63953
day 57 12:00 p54 is-extended debt=87 days=40 older=12
day 57 14:00 p54 is-paused debt=87
day 59 12:00 p54 disputes debt=87
day 59 12:00 p54 loses-dispute
day 59 12:00 p54 pays-agency debt=87 minor=47965
day 59 14:00 p54 pays-misapplied debt=87 minor=9593
day 66 12:00 p54 promises debt=87 days=7
day 70 12:00 p54 is-credited debt=87 minor=19186
day 70 12:00 p54 pays-agency debt=87 minor=19187
