# a check bounces and is replaced on one day, by a deposit that names nobody
setup seed=510234 salt=510234 people=36 days=11 route=lists fee=monthly partner=1 itemized=1 debits=1 calls=1 early=8 late=17 weekly_cap=3 extras=1 collectors=1
day 0 05:00 p13 arrives name=227 email=none
day 0 05:00 p13 is-billed debt=14 minor=25000 days=-239
day 2 14:00 p13 agrees-plan debt=14 days=10 older=14 parts=6
day 2 14:00 p13 authorizes-debit
day 4 14:00 p13 revokes
day 7 12:00 p13 loses-email
day 7 12:00 p13 consents debt=14
day 7 14:00 p13 asks-for-data debt=14
day 7 14:00 p13 is-billed debt=55 minor=120000 days=24
day 7 14:00 p13 is-held debt=14
day 8 12:00 p13 is-released
day 8 12:00 p13 is-extended debt=55 days=26 older=10
day 8 12:00 p13 is-written-off debt=55
day 8 14:00 p13 overpays debt=14 minor=20000
day 8 14:00 p13 moves state=NY
day 9 12:00 p13 bounces
day 9 12:00 p13 pays debt=14 memo=nothing
day 10 12:00 p13 changes-email
day 10 12:00 p13 is-billed debt=58 minor=25000 days=30
day 11 12:00 p13 goes-bankrupt debt=58
day 11 12:00 p13 gets-a-limit minor=10000
day 11 14:00 p13 loses-email
day 16 12:00 debts-are-placed parts=1
day 18 12:00 node-stalls days=4
day 18 12:00 restarts-in-a-stall
day 21 05:00 restarts-in-a-stall
day 22 12:00 debts-are-placed parts=2
