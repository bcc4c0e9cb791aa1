# the statement's total is linked to the books' unapplied payment, and the later lockbox file moves nothing
setup seed=183018 salt=183018 people=24 days=12 week=24 route=connection lockbox=1 fee=monthly delay=2 early=8 late=17 weekly_cap=1
day 0 05:00 p17 arrives name=20 state=CT
day 0 05:00 p17 is-billed debt=25 minor=10000 days=-138
day 1 14:00 p17 is-written-off debt=25
day 7 12:00 p17 pays-written-off
