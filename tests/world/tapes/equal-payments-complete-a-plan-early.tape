# two equal installments by two routes completed the plan, and the rest was demanded
setup seed=104061 salt=104061 people=30 days=15 week=9 route=connection portal=1 delay=2 calls=1 early=8 late=16 weekly_cap=2
day 0 05:00 p23 arrives name=264 state=CA
day 0 05:00 p23 is-billed debt=40 minor=470000 days=-206
day 3 14:00 p23 agrees-plan debt=40 days=3 older=14 parts=3
day 4 14:00 p23 pays-installment
day 8 14:00 p23 pays-by-card debt=40
