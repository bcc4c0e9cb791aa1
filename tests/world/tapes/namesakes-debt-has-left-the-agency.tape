# person report INV-1038 bankrupt --chapter 7 --date: your member owns or holds no debt 'INV-1038'
setup seed=3020 role=agency people=80 days=5 week=15 route=uploads debits=1 unlicensed=CT delay=1 calls=1 early=9 late=15 weekly_cap=1
expect refused
day 0 05:00 p5 arrives name=125 state=NY
day 0 05:00 p25 arrives name=125 state=CT
day 0 05:00 p50 arrives name=125 state=MD
day 0 05:00 p5 is-billed debt=4 minor=180316 days=-324 client=2
day 0 05:00 p5 is-billed debt=5 minor=470000 days=-158
day 0 05:00 p25 is-billed debt=36 minor=25000 days=-254
day 0 05:00 p25 is-billed debt=37 minor=59752 days=-221 client=2
day 0 05:00 p25 is-billed debt=38 minor=10000 days=-470
day 0 05:00 p50 is-billed debt=85 minor=16748 days=-343 client=2
day 0 05:00 p50 is-billed debt=86 minor=153430 days=-61 client=1
day 0 05:00 p50 is-billed debt=87 minor=119495 days=-298
day 0 05:00 p50 is-billed debt=88 minor=101911 days=-266 client=1
day 1 14:00 p25 pays debt=36
day 2 12:00 p50 is-billed debt=136 minor=25000 days=-466 client=1
day 2 12:00 p25 overpays debt=38 minor=5000
day 2 14:00 p25 is-recalled debt=37
day 2 14:00 p25 changes-email
day 3 12:00 p25 moves state=WI
day 3 14:00 p25 bounces
day 3 14:00 p25 promises days=6
day 3 14:00 p25 goes-bankrupt debt=38 way=email
day 4 12:00 p25 is-billed debt=141 minor=90000 days=-63 client=2
day 4 12:00 p25 changes-email
day 4 12:00 p25 moves state=MA
