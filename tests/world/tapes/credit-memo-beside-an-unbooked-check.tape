# connected books lower an invoice by a credit memo, and lack a smaller check
setup seed=320151 salt=320151 people=24 days=23 week=7 route=connection receipts=typed fee=flat debits=1 delay=3 calls=1 early=9 late=17 weekly_cap=2 statement_day=23 collectors=1
expect cash-too-high
expect cash-too-low
day 0 05:00 p11 arrives name=40 state=MA parent=2 email=parents
day 0 05:00 p23 arrives name=354 state=OH
day 0 05:00 p11 is-billed debt=13 minor=48602 days=-52
day 0 05:00 p23 is-billed debt=32 minor=25000 days=9
day 7 14:00 p11 agrees-plan debt=13 days=9 older=14 parts=4
day 8 14:00 p23 is-billed debt=38 minor=30136 days=24
day 8 14:00 p11 authorizes-debit
day 9 12:00 p11 revokes
day 9 14:00 p11 loses-email
day 9 14:00 p11 prepays minor=24301 memo=name
day 10 12:00 p11 pays debt=13
day 11 14:00 p23 agrees-plan debt=32 days=3 older=7 parts=6
day 11 14:00 p23 authorizes-debit
day 14 14:00 p23 promises days=3
day 16 12:00 p23 overpays debt=32 minor=10000
day 16 14:00 p23 is-voided debt=38
day 16 14:00 p23 opts-out
day 17 14:00 p23 is-billed debt=43 minor=120000 days=22
day 18 12:00 p23 is-rebilled debt=43 other=11
day 18 14:00 p11 overpays debt=43 minor=15000
day 21 12:00 p23 bounces
day 21 14:00 p23 pays-installment
day 21 14:00 p23 revokes
day 21 14:00 p23 is-credited debt=32 minor=16666
