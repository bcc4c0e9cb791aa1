# The office puts a check on one invoice and the books on another, beside an agency's collections.
setup seed=2133 salt=2133 people=20 days=19 week=13 route=lists weekly=1 fee=monthly partner=1 itemized=1 portal=1 debits=1 delay=1 early=8 late=15 weekly_cap=1
day 0 05:00 p6 arrives name=99 state=OH
day 0 05:00 p6 is-billed debt=11 minor=90000 days=-208
day 2 14:00 p6 is-billed debt=36 minor=99291 days=25
day 7 05:00 debts-are-placed parts=2
day 7 14:00 p6 pays-agency debt=11 minor=45000
day 8 12:00 debts-are-placed parts=1
day 8 12:00 p6 pays-misapplied debt=11 minor=9000 memo=nothing
day 8 12:00 p6 pays-agency debt=11 minor=18000
day 11 12:00 debts-are-placed parts=2
day 14 12:00 p6 pays-agency debt=11 minor=27000
day 15 05:00 debts-are-placed
