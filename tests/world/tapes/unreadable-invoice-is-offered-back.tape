# a payment bounces while the books' invoice cannot be read
setup seed=191199 salt=191199 people=24 days=26 week=27 route=connection partner=1 itemized=1 portal=1 debits=1 delay=1 calls=1 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=60 state=CT
day 0 05:00 p10 arrives name=40 state=WI parent=1
day 0 05:00 p19 arrives name=358 state=MA
day 0 05:00 p10 is-billed debt=8 minor=50000 days=-183
day 0 05:00 p10 is-billed debt=9 minor=18386 days=-181
day 0 05:00 p10 is-billed debt=10 minor=120000 days=-40
day 0 05:00 p10 is-billed debt=11 minor=90000 days=-242
day 0 05:00 p19 is-billed debt=19 minor=219443 days=-194
day 0 05:00 p19 is-billed debt=20 minor=120000 days=9
day 0 05:00 p19 is-billed debt=21 minor=470000 days=6
day 1 14:00 p19 opts-out
day 3 12:00 p19 is-written-off debt=19
day 3 14:00 p10 changes-email
day 3 14:00 p19 is-extended debt=21 days=10
day 3 14:00 p19 is-voided debt=21
day 3 14:00 p19 is-credited debt=20 minor=30000
day 4 14:00 p19 pays-by-card debt=20
day 7 12:00 p19 pays-written-off
day 7 12:00 p19 visits
day 7 14:00 p19 changes-email
day 8 12:00 p19 is-billed debt=34 minor=274564 days=11
day 8 12:00 p19 moves state=MA
day 8 14:00 p19 bounces
day 8 14:00 p19 agrees-plan debt=20 days=4 older=7 parts=6
day 8 14:00 p19 authorizes-debit
day 9 12:00 p19 is-rebilled debt=34 other=20
day 9 12:00 p19 revokes way=portal
day 9 14:00 p19 is-credited debt=20 minor=45000
day 9 14:00 p19 loses-email
day 10 12:00 p19 pays-part debt=20 minor=36000
day 10 12:00 p19 is-held debt=20
day 10 12:00 p19 is-released
day 10 12:00 p19 pays debt=20
day 10 14:00 p19 is-billed debt=36 minor=120000 days=7
day 10 14:00 p19 visits
day 10 14:00 p19 bounces
day 11 12:00 p19 is-voided debt=36
day 11 12:00 p19 changes-email
day 11 12:00 p10 consents debt=10
day 11 14:00 p19 moves state=MA
day 15 12:00 p19 visits
day 15 14:00 p10 pays-agency debt=11 minor=90000
day 17 12:00 p10 is-rebilled debt=9 other=19
day 17 14:00 p19 promises days=10
day 17 14:00 p19 pays-by-card debt=9
day 18 12:00 p10 pays-with-advice debt=8 minor=1470 memo=name
day 21 12:00 p10 pays-agency debt=10 minor=120000
day 21 12:00 p10 disputes debt=8
day 21 14:00 p10 loses-dispute
day 22 05:00 invoice-is-garbled debt=8 days=10
day 22 12:00 p10 is-held debt=8
day 22 12:00 p10 consents debt=8
day 22 12:00 p10 is-released
day 22 14:00 p10 overpays debt=8 minor=20000 memo=name
day 22 14:00 p10 bounces
day 22 14:00 p10 pays-agency debt=10
day 23 12:00 p10 prepays minor=14265 memo=name
day 23 12:00 p10 pays-by-card debt=8
day 23 14:00 p10 disputes debt=8
day 23 14:00 p10 is-credited debt=8 minor=9510
day 24 12:00 p10 visits older=1
day 24 14:00 p10 loses-dispute
day 24 14:00 p10 loses-email
