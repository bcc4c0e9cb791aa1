# a customer's plan took a share of a debt that an agency has, and its notices lacked that share
setup seed=112113 salt=112113 people=28 days=32 week=20 route=commands fee=monthly partner=1 portal=1 delay=2 calls=1 early=8 late=17 weekly_cap=3
day 0 05:00 p8 arrives name=201
day 0 05:00 p8 is-billed debt=6 minor=50000 days=-46
day 0 05:00 p8 is-billed debt=7 minor=10000 days=-292
day 0 05:00 p8 is-billed debt=8 minor=254432 days=-239
day 0 05:00 p8 is-billed debt=9 minor=113494 days=-224
day 2 05:00 node-stalls days=4
day 2 12:00 restarts-in-a-stall
day 7 14:00 node-stalls days=2
day 7 14:00 restarts-in-a-stall
day 8 14:00 restarts-in-a-stall
day 14 12:00 debts-are-placed parts=1
day 15 05:00 debts-are-placed parts=2
day 15 14:00 p8 pays-agency debt=8 minor=254432
day 18 12:00 p8 agrees-plan debt=6 days=8 older=7 parts=6 other=1
day 23 14:00 p8 pays debt=6
day 25 12:00 sending-is-paused days=4
day 29 14:00 debts-are-placed parts=1
day 31 14:00 p8 pays-installment
