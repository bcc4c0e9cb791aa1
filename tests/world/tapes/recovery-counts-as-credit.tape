# the aging is too low by the amount of a written-off invoice that was paid later
setup seed=3004 salt=3004 role=lender consumers=1 people=80 days=98 week=34 route=lists portal=1 debits=1 delay=3 early=8 late=16 weekly_cap=2
day 0 05:00 p33 arrives name=136 age=67 state=CT
day 0 05:00 p44 arrives name=88 age=40 state=CT
day 0 05:00 p53 arrives name=10 age=50 state=WI home=36
day 0 05:00 p44 is-billed debt=64 minor=52477 days=10 product=card
day 0 05:00 p44 is-billed debt=65 minor=27236 days=-2 older=1584 product=card
day 0 05:00 p44 is-billed debt=66 minor=50000 days=-111 product=card
day 0 05:00 p53 is-billed debt=76 minor=384406 days=-12 product=medical
day 0 05:00 p53 is-billed debt=77 minor=134274 days=-56 product=card
day 0 05:00 p53 is-billed debt=78 minor=120000 days=-23 product=medical
day 0 05:00 p53 is-billed debt=79 minor=325902 days=-9 product=card
day 8 14:00 p44 pays debt=66
day 24 12:00 p53 is-billed debt=147 minor=366805 days=21 product=medical
day 24 12:00 p53 chooses-plan debt=79 parts=4
day 29 14:00 p44 pays debt=64 memo=name
day 37 12:00 p53 pays debt=76
day 39 12:00 p53 promises days=8
day 49 14:00 p53 pays-installment
day 50 12:00 p53 is-written-off debt=77
day 50 14:00 p53 overpays debt=79 minor=5000
day 51 14:00 p53 is-rebilled debt=147 other=44
day 51 14:00 p53 prepays minor=575110 memo=name
day 56 12:00 p53 pays-written-off
day 56 12:00 p53 consents debt=78
day 59 12:00 p53 is-billed debt=187 minor=10000 days=15 product=card
day 59 14:00 p53 loses-email
day 63 12:00 p53 hires-attorney debt=187
day 63 12:00 p53 asks-to-cease debt=78
day 63 14:00 p33 is-billed debt=190 minor=120000 days=10 product=card
day 63 14:00 p53 pays debt=78 memo=name
day 63 14:00 p53 consents debt=187
day 64 12:00 p53 pays-part debt=187 minor=7000 memo=nothing
day 64 12:00 p53 is-billed debt=192 minor=50000 days=13 product=card
day 65 12:00 p53 overpays debt=192 minor=20000 memo=name
day 66 12:00 p53 moves state=WI
day 66 14:00 p53 moves state=WI
day 70 12:00 p44 consents debt=65
day 71 14:00 p53 pays debt=187 memo=nothing
day 77 12:00 p33 is-billed debt=204 minor=239354 days=25 product=card
day 78 12:00 p53 is-refunded
day 91 12:00 p53 visits
day 92 14:00 p44 overpays debt=65 minor=15000 memo=nothing
day 93 12:00 p33 agrees-plan debt=204 days=7 older=7 parts=3
day 93 14:00 p33 is-rebilled debt=190 other=53
day 93 14:00 p44 prepays minor=527706 memo=name
day 93 14:00 p33 saves-card
day 94 12:00 p44 loses-email
day 95 12:00 p44 prepays minor=10000 memo=name
day 95 12:00 p44 overpays debt=147 minor=5000
