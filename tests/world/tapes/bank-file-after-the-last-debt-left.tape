# an agency's only debts have left it, and its bank's files name no currency
setup seed=310046 salt=310046 role=agency consumers=1 people=24 days=35 week=34 route=uploads portal=1 debits=1 unlicensed=MA delay=2 calls=1 early=9 late=15 weekly_cap=1 collectors=1
day 0 05:00 p23 arrives name=249 age=68 state=WI
day 0 05:00 p23 is-billed debt=45 minor=394151 days=-1174 client=2 product=rent
day 0 05:00 p23 is-billed debt=46 minor=276805 days=-1337 product=medical
day 1 14:00 p23 is-billed debt=48 minor=10000 days=-72 product=medical
day 2 12:00 p23 agrees-plan debt=46 days=8 older=7 parts=4
day 2 12:00 p23 pays-part debt=45 minor=275905
day 2 14:00 p23 asks-for-data debt=45
day 2 14:00 p23 saves-card
day 3 12:00 p23 loses-card
day 3 12:00 p23 loses-card
day 3 14:00 p23 is-recalled debt=46
day 3 14:00 p23 visits
day 3 14:00 p23 goes-bankrupt debt=45
day 7 12:00 p23 bounces
day 7 14:00 p23 is-billed debt=50 minor=132886 days=-62 email=none client=2 product=rent
day 7 14:00 p23 changes-email
day 8 12:00 p23 moves state=WI
day 11 14:00 p23 asks-for-data debt=48
day 11 14:00 p23 visits
