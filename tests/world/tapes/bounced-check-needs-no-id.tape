# checks bounce before connected books have them, so no id ever comes
setup seed=12021 salt=12021 people=20 days=21 week=1 route=connection lockbox=1 fee=monthly portal=1 debits=1 early=9 late=15 weekly_cap=1
day 0 05:00 p1 arrives name=82 state=WI
day 0 05:00 p5 arrives name=204 state=MA
day 0 05:00 p14 arrives name=75 state=NY
day 0 05:00 p1 is-billed debt=1 minor=254359 days=-8
day 0 05:00 p5 is-billed debt=4 minor=90000 days=-35
day 0 05:00 p14 is-billed debt=15 minor=342727 days=-288
day 0 05:00 p14 is-billed debt=16 minor=345104 days=-30
day 0 05:00 p14 is-billed debt=17 minor=10000 days=10
day 0 05:00 p14 is-billed debt=18 minor=330848 days=-35
day 1 12:00 p1 is-held debt=1
day 1 12:00 p1 is-released
day 1 12:00 p1 is-billed debt=25 minor=470000 days=25
day 1 14:00 p1 pays-part debt=1 minor=127179
day 1 14:00 p1 reuses-a-number debt=26 minor=159070 days=30
day 2 05:00 is-backed-up parts=1
day 2 12:00 p1 is-voided debt=25
day 2 12:00 p1 gets-a-limit minor=190000
day 2 12:00 p1 bounces
day 2 14:00 p1 asks-for-data debt=1
day 2 14:00 p1 is-approved debt=1
day 2 14:00 p1 loses-email
day 2 14:00 p5 pays debt=4
day 2 14:00 p14 pays debt=17
day 3 12:00 is-restored
day 3 12:00 p1 pays-with-advice debt=1 memo=name
day 3 12:00 p1 moves state=WI
day 3 14:00 p1 opts-out
day 3 14:00 p1 changes-email
day 4 12:00 p5 is-billed debt=27 minor=294575 days=5 email=buyers
day 4 12:00 p1 is-billed debt=28 minor=81021 days=12
day 4 12:00 p14 is-written-off debt=18
day 4 12:00 p14 prepays minor=1719575 memo=name
day 4 14:00 p5 loses-email
day 4 14:00 p1 visits older=1
day 4 14:00 p14 is-paused debt=16
day 4 14:00 p14 is-approved debt=16
day 7 12:00 p1 overpays debt=28 minor=15000
day 7 12:00 p1 reuses-a-number debt=29 minor=10000 days=30
day 7 14:00 p14 pays-misapplied debt=15 minor=102818
day 7 14:00 p14 visits
day 8 12:00 p14 pays-written-off
day 8 12:00 p14 pays-by-card debt=16
day 8 14:00 p14 promises debt=16 days=9
day 8 14:00 p14 goes-bankrupt debt=15 way=email
day 9 12:00 p14 calls-the-line debt=16 days=9
day 9 12:00 p1 visits
day 9 14:00 p14 is-approved debt=16
day 9 14:00 p14 opts-out
day 10 12:00 p1 is-refunded
day 10 12:00 p14 bounces
day 10 14:00 office-crashes parts=43
day 10 14:00 p1 opts-out
day 10 14:00 p14 loses-email
day 11 12:00 p14 gets-a-limit minor=10000
day 11 12:00 p14 is-billed debt=30 minor=25000 days=30
day 11 12:00 p14 moves state=WI
day 11 14:00 p1 reuses-a-number debt=31 minor=189067 days=30
day 11 14:00 p14 asks-for-data debt=15
day 11 14:00 p5 is-extended debt=27 days=12 older=2
day 14 12:00 p14 is-approved debt=15
day 14 12:00 p14 visits older=1
day 14 14:00 p5 disputes debt=27
day 14 14:00 p5 pays-by-card debt=27
day 15 12:00 p14 calls-the-line debt=15 days=6
day 15 12:00 p5 loses-dispute
day 15 14:00 p14 changes-email
day 15 14:00 p5 consents debt=27
day 16 12:00 p5 agrees-plan debt=27 days=9 older=14 parts=3
day 16 12:00 p5 ends-plan
day 16 12:00 p5 is-credited debt=27 minor=98191
day 16 14:00 p5 is-held debt=27
day 16 14:00 p5 overpays debt=27 minor=20000
day 16 14:00 p14 is-billed debt=31 minor=90000 days=18
day 17 12:00 p5 reuses-a-number debt=31 minor=246459 days=30
day 17 12:00 p5 bounces
day 17 12:00 p5 is-approved debt=27
day 17 14:00 p5 pays debt=27
day 17 14:00 p5 visits older=1
day 18 12:00 p5 is-billed debt=31 minor=340929 days=16
day 18 12:00 p5 opts-out
day 18 12:00 p5 moves state=NY
day 18 14:00 p5 is-released
day 18 14:00 p14 visits older=1
day 18 14:00 p14 is-approved debt=15
