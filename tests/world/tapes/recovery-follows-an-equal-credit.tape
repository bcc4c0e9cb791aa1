# an older row of credit has the amount of the recovery
setup seed=230013 salt=230013 people=25 days=32 week=40 route=lists weekly=1 receipts=books-only fee=monthly partner=1 portal=1 debits=1 delay=3 calls=1 early=9 late=17 weekly_cap=2 collectors=1
day 0 05:00 p3 arrives name=196 state=OH
day 0 05:00 p7 arrives name=40 state=MD
day 0 05:00 p11 arrives name=284 state=MA
day 0 05:00 p15 arrives name=128
day 0 05:00 p19 arrives name=372 state=OH
day 0 05:00 p23 arrives name=216 state=CT
day 0 05:00 p3 is-billed debt=2 minor=364767 days=-266
day 0 05:00 p3 is-billed debt=3 minor=385650 days=-74
day 0 05:00 p3 is-billed debt=4 minor=170911 days=-5
day 0 05:00 p7 is-billed debt=11 minor=25000 days=-188
day 0 05:00 p7 is-billed debt=12 minor=120000 days=-198 email=buyers
day 0 05:00 p11 is-billed debt=21 minor=90000 days=7
day 0 05:00 p15 is-billed debt=26 minor=25000 days=-253
day 0 05:00 p19 is-billed debt=29 minor=59991 days=-164
day 0 05:00 p23 is-billed debt=35 minor=81603 days=-59
day 0 05:00 p23 is-billed debt=36 minor=209662 days=-248
day 0 05:00 p23 is-billed debt=37 minor=90000 days=10
day 1 12:00 p7 is-billed debt=39 minor=391168 days=29
day 1 12:00 p7 is-rebilled debt=11 other=16
day 1 14:00 p7 is-credited debt=12 minor=30000
day 1 14:00 p7 gets-a-limit minor=250000
day 1 14:00 p7 visits older=1
day 2 12:00 p3 is-held debt=3
day 2 12:00 p7 consents debt=12
day 2 12:00 p7 pays-part debt=12 minor=27000
day 2 12:00 p7 pays-by-card debt=12
day 2 14:00 p7 asks-for-data debt=12
day 2 14:00 p7 moves state=MD
day 3 12:00 p7 opts-out
day 3 12:00 p7 bounces
day 3 12:00 p7 changes-email
day 3 14:00 p7 is-held debt=12
day 3 14:00 p7 promises days=12
day 4 12:00 debts-are-placed parts=2
day 4 12:00 p15 consents debt=26
day 4 12:00 p7 prepays minor=1443504 memo=name
day 4 14:00 p7 is-released
day 4 14:00 p7 goes-bankrupt debt=12
day 4 14:00 p7 loses-email
day 7 12:00 p15 pays-agency debt=26 minor=25000
day 7 14:00 p7 visits older=1
day 7 14:00 p7 is-billed debt=43 minor=389172 days=5
day 7 14:00 p11 agrees-plan debt=21 days=8 older=14 parts=2
day 7 14:00 p11 saves-card
day 8 12:00 p7 gets-a-limit minor=120000
day 8 12:00 p11 loses-card
day 8 12:00 p11 loses-card
day 8 14:00 p11 pays-by-card debt=21
day 8 14:00 p11 disputes debt=21
day 9 05:00 node-stalls days=3
day 9 05:00 restarts-in-a-stall
day 9 12:00 p11 revokes way=portal
day 9 12:00 p11 promises days=7
day 9 12:00 p11 changes-email
day 9 14:00 p23 changes-email
day 9 14:00 p11 bounces
day 9 14:00 p11 is-held debt=21
day 9 14:00 p11 opts-out
day 10 12:00 p11 pays debt=21 memo=name
day 10 12:00 p11 moves state=OH
day 10 14:00 p7 is-billed debt=43 minor=180776 days=8
day 10 14:00 p11 is-released
day 10 14:00 p11 loses-email
day 14 12:00 p23 disputes debt=36
day 14 12:00 p11 bounces
day 14 12:00 p11 overpays debt=21 minor=10000 memo=nothing
day 14 14:00 p23 pays-agency debt=35 minor=40801
day 14 14:00 p23 is-extended debt=37 days=44 older=5
day 14 14:00 p23 loses-dispute
day 15 12:00 p23 chooses-plan debt=37 parts=6
day 15 12:00 p23 authorizes-debit
day 15 12:00 p23 pays-agency debt=35 minor=20401
day 15 14:00 p23 is-rebilled debt=36 other=19
day 15 14:00 p23 revokes way=portal
day 16 12:00 p23 pays-part debt=35 minor=10200
day 16 12:00 p23 pays-by-card debt=35
day 16 12:00 p23 promises days=3
day 16 14:00 p23 asks-for-data debt=35
day 16 14:00 p23 consents debt=37
day 16 14:00 p23 goes-bankrupt debt=37
day 17 12:00 p11 is-released
day 17 12:00 p23 is-billed debt=47 minor=117733 days=13
day 17 12:00 p11 opts-out
day 17 14:00 p23 changes-email
day 17 14:00 p11 is-billed debt=48 minor=10000 days=22 email=buyers
day 17 14:00 p11 visits
day 17 14:00 p3 is-released
day 18 12:00 p23 gets-a-limit minor=190000
day 18 12:00 p23 loses-email
day 18 14:00 p23 moves state=CT
day 18 14:00 p23 opts-out
day 21 12:00 p11 promises days=13
day 21 14:00 p23 is-billed debt=50 minor=383638 days=12
day 21 14:00 p11 is-written-off debt=48
day 23 05:00 node-stalls days=2
day 23 12:00 p23 opts-out
day 23 12:00 p11 is-released
day 25 12:00 p11 pays-written-off
day 25 14:00 p11 loses-email
day 28 12:00 p3 disputes debt=3
day 28 12:00 p11 is-released
day 28 12:00 p11 changes-email
day 28 14:00 p23 is-voided debt=35
day 28 14:00 p11 is-released
day 29 14:00 p11 bounces
day 29 14:00 p11 opts-out
day 30 12:00 p11 loses-email
day 31 12:00 p3 loses-dispute
day 31 12:00 p11 is-refunded
