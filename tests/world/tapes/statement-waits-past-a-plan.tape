# a monthly statement waits in the outbox while a plan is agreed
setup seed=3003 salt=3003 people=80 days=20 week=18 route=connection receipts=books-only delay=1 early=8 late=17 weekly_cap=3 statement_day=12 extras=1
day 0 05:00 p22 arrives name=40 state=CA parent=1 email=parents
day 0 05:00 p22 is-billed debt=36 minor=312880 days=-192
day 8 14:00 p22 agrees-plan debt=36 days=12 older=14 parts=5
