# connected books leave a typed payment unapplied, and the agency holds an equal amount
setup seed=420018 salt=420018 people=24 days=35 week=24 route=connection receipts=typed fee=flat partner=1 itemized=1 delay=1 calls=1 early=9 late=16 weekly_cap=1 statement_day=24 extras=1 collectors=1
day 0 05:00 p6 arrives name=384 state=CT
day 0 05:00 p6 is-billed debt=7 minor=365616 days=-39
day 0 05:00 p6 is-billed debt=8 minor=10000 days=16
day 0 05:00 p6 is-billed debt=9 minor=25000 days=-208
day 0 05:00 p6 is-billed debt=10 minor=120000 days=-167
day 1 14:00 machine-restarts
day 2 05:00 debts-are-placed
day 2 14:00 p6 pays debt=9
day 8 12:00 debts-are-placed parts=1
day 9 14:00 p6 pays-agency debt=10 minor=60000
day 10 12:00 p6 opts-out
day 10 12:00 p6 pays-agency debt=10 minor=60000
day 10 14:00 sending-is-paused days=3
day 10 14:00 p6 pays-part debt=7 minor=146246
day 11 05:00 node-stalls days=3
day 11 12:00 p6 loses-email
day 11 12:00 p6 is-held debt=8
day 11 14:00 p6 overpays debt=8 minor=15000 memo=nothing
day 11 14:00 p6 disputes debt=7
day 14 12:00 p6 loses-dispute
day 14 12:00 p6 pays-agency debt=7 minor=109685
day 14 12:00 p6 bounces
day 14 14:00 p6 prepays minor=299210 memo=name
day 15 05:00 node-stalls days=1
day 15 12:00 p6 is-billed debt=48 minor=120000 days=20
day 15 12:00 p6 changes-email
day 15 12:00 p6 goes-bankrupt debt=7
day 15 14:00 answer-is-lost
day 15 14:00 p6 moves state=CT
day 16 05:00 restarts-in-a-stall
day 17 12:00 p6 gets-a-limit minor=90000
day 21 12:00 sending-is-paused days=2
day 21 12:00 machine-restarts
day 22 14:00 debts-are-placed parts=2
day 30 14:00 debts-are-placed parts=2
day 31 12:00 debts-are-placed parts=2
day 32 12:00 debts-are-placed parts=1
