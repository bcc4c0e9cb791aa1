# a lockbox's total equals a list's decreases, of which one is a recovery's row
setup seed=310239 salt=310239 people=24 days=12 week=22 route=lists lockbox=1 fee=flat portal=1 debits=1 calls=1 early=8 late=16 weekly_cap=1 statement_day=16 extras=1
day 0 05:00 p3 arrives name=22 state=OH email=none
day 0 05:00 p11 arrives parent=10
day 0 05:00 p14 arrives name=293 state=CA
day 0 05:00 p17 arrives name=76 state=CT
day 0 05:00 p3 is-billed debt=5 minor=328623 days=-298
day 0 05:00 p3 is-billed debt=6 minor=165828 days=29
day 0 05:00 p11 is-billed debt=25 minor=50000 days=-12
day 0 05:00 p14 is-billed debt=27 minor=227991 days=16
day 0 05:00 p17 is-billed debt=30 minor=342117 days=-21
day 1 14:00 p17 pays debt=30
day 2 12:00 p11 visits older=1
day 2 14:00 p17 is-billed debt=41 minor=175986 days=12
day 3 14:00 p14 is-written-off debt=27
day 4 12:00 answer-is-lost
day 4 14:00 p11 visits older=1
day 8 12:00 p17 chooses-plan debt=41 parts=11
day 8 12:00 p17 opts-out
day 8 14:00 p14 pays-written-off
day 8 14:00 p17 prepays minor=527958 memo=name
day 8 14:00 p17 pays-by-card debt=41
day 9 05:00 is-backed-up
day 10 05:00 is-restored
day 11 05:00 answer-is-lost
day 11 12:00 p17 pays debt=41
day 11 12:00 p14 moves state=CA
