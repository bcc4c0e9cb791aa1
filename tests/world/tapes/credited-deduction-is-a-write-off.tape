# A clerk answers a deduction with a credit note.
setup seed=3 salt=3 people=1 days=2 route=commands early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70
day 0 05:00 p1 is-billed debt=2 minor=251250 days=10
day 1 12:00 p1 pays-with-advice debt=2 minor=5025 memo=name
