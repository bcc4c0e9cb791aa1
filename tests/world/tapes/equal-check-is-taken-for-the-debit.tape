# A check that equals the last debit is in the books, and the next debit falls due before staff answer.
setup seed=5013 salt=5013 people=1 days=19 week=24 route=connection debits=1 delay=3 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=179 state=OH
day 0 05:00 p1 is-billed debt=2 minor=60000 days=-7
day 0 14:00 p1 agrees-plan debt=2 parts=4 days=7 older=7
day 0 14:00 p1 authorizes-debit
day 8 12:00 bank-is-late days=6
day 9 14:00 p1 pays-part debt=2 minor=15000
