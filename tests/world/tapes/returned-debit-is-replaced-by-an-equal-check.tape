# Staff say that the check is no copy of the debit, so it stays in the books.
setup seed=82032 salt=82032 people=28 days=28 week=40 route=connection fee=flat portal=1 debits=1 delay=1 calls=1 early=9 late=15 weekly_cap=2
day 0 05:00 p20 arrives name=52 state=CA
day 0 05:00 p20 is-billed debt=33 minor=10000 days=-59
day 0 05:00 p20 is-billed debt=34 minor=470000 days=6
day 0 05:00 p20 is-billed debt=35 minor=332773 days=-192
day 0 05:00 p20 is-billed debt=36 minor=50000 days=22
day 10 14:00 p20 is-billed debt=56 minor=90000 days=25
day 15 12:00 p20 promises days=8
day 15 14:00 p20 pays debt=56 memo=name
day 16 14:00 p20 opts-out
day 17 12:00 p20 agrees-plan debt=34 days=5 older=14 parts=3
day 18 12:00 p20 authorizes-debit
day 21 12:00 p20 promises days=9
day 21 14:00 p20 is-held debt=36
day 22 12:00 p20 revokes
day 22 14:00 p20 is-released
day 22 14:00 p20 moves state=CA
day 23 12:00 p20 pays-part debt=33 minor=3000 memo=name
day 23 12:00 p20 visits
day 23 14:00 p20 prepays minor=1406212 memo=name
day 23 14:00 p20 bounces
day 23 14:00 p20 pays-installment
day 24 14:00 p20 pays debt=34 memo=name
day 25 12:00 p20 promises days=13
day 25 12:00 p20 is-held debt=36
day 25 12:00 p20 is-credited debt=35 minor=83193
day 25 14:00 p20 changes-email
day 25 14:00 p20 goes-bankrupt debt=35
day 25 14:00 p20 is-billed debt=65 minor=25000 days=9
