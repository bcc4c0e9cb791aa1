# A charge, a debit and a reminder fall due, and only the charge's invoice cannot be read.
setup seed=1 salt=1 people=3 days=19 route=connection portal=1 debits=1 early=9 late=16 weekly_cap=2
day 0 05:00 p1 arrives name=11
day 0 05:00 p2 arrives name=72
day 0 05:00 p3 arrives name=133
day 0 05:00 p1 is-billed debt=1 minor=50000 days=-6
day 0 05:00 p2 is-billed debt=2 minor=60000 days=-6
day 0 05:00 p3 is-billed debt=3 minor=70000 days=3
day 0 14:00 p1 agrees-plan debt=1 days=8 older=14 parts=2
day 0 14:00 p1 saves-card
day 0 14:00 p2 agrees-plan debt=2 days=9 older=14 parts=2
day 0 14:00 p2 authorizes-debit
day 3 12:00 invoice-is-garbled debt=1 days=11
