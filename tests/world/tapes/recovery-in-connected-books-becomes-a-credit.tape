# A check for a written-off invoice comes from the books as unapplied, before the bank names it.
setup seed=1 salt=1 people=1 days=16 week=18 route=connection delay=3 early=9 late=16 weekly_cap=3
day 0 05:00 p1 arrives name=13 state=OH
day 0 05:00 p1 is-billed debt=2 minor=25000 days=-20
day 1 12:00 p1 is-written-off debt=2
day 8 12:00 bank-is-late days=6
day 8 12:00 p1 pays-written-off
