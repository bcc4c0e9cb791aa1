# a cease comes while the debt is paid, and a returned check brings a new validation notice
setup seed=310022 salt=310022 role=agency consumers=1 people=24 days=17 week=51 route=uploads portal=1 debits=1 eager=1 unlicensed=WI calls=1 early=8 late=15 weekly_cap=2
day 0 05:00 p1 arrives name=83 age=46 state=MA email=none
day 0 05:00 p1 is-billed debt=1 minor=120000 days=-418 product=medical
day 1 12:00 p1 overpays debt=1 minor=15000
day 8 12:00 p1 is-refunded
day 8 12:00 p1 changes-email
day 8 14:00 p1 moves state=MA
day 8 14:00 p1 is-billed debt=48 minor=287740 days=-115 thin=1 client=2 product=rent
day 9 12:00 p1 consents debt=48 way=email
day 9 12:00 p1 agrees-plan debt=48 days=8 older=14 parts=6
day 9 14:00 p1 authorizes-debit
day 9 14:00 p1 is-held debt=48
day 10 12:00 p1 is-released
day 10 12:00 p1 disputes debt=48
day 10 14:00 p1 loses-dispute
day 10 14:00 p1 revokes
day 11 12:00 p1 promises days=6
day 11 12:00 p1 opts-out
day 11 12:00 p1 pays-client debt=48 minor=230192
day 11 14:00 p1 asks-for-data debt=48 way=email
day 11 14:00 p1 is-credited debt=48 minor=19182
day 11 14:00 p1 pays-by-card debt=48
day 14 12:00 p1 overpays debt=48 minor=20000
day 14 12:00 p1 changes-email
day 14 14:00 p1 visits older=1
day 14 14:00 p1 moves state=MA
day 15 12:00 p1 is-billed debt=51 minor=160 days=-289 product=medical
day 15 12:00 p1 bounces
day 15 12:00 p1 asks-to-cease debt=48 way=email
day 15 14:00 p1 pays debt=48
