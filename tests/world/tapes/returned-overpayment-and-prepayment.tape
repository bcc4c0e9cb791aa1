# An overpayment bounces, and a list without credits lacks the invoice. Its excess does not stay as credit.
setup seed=510291 salt=510291 people=36 days=28 week=35 route=lists weekly=1 fee=monthly portal=1 debits=1 delay=2 calls=1 early=9 late=17 weekly_cap=2 extras=1 collectors=1
day 0 05:00 p26 arrives name=277
day 0 05:00 p26 is-billed debt=40 minor=315021 days=-24
day 0 05:00 p26 is-billed debt=41 minor=175461 days=-22
day 1 12:00 p26 visits
day 1 12:00 p26 is-billed debt=60 minor=89495 days=13
day 1 12:00 p26 asks-for-data debt=41
day 1 12:00 p26 is-extended debt=40 days=17 older=11
day 1 14:00 p26 is-written-off debt=40
day 1 14:00 p26 overpays debt=41 minor=10000
day 1 14:00 p26 changes-email
day 2 12:00 p26 bounces
day 2 12:00 p26 pays-by-card debt=41
day 2 12:00 p26 is-held debt=41
day 2 14:00 p26 is-credited debt=41 minor=87730
day 2 14:00 p26 loses-email
day 2 14:00 p26 is-released
day 3 12:00 p26 pays-with-advice debt=41 memo=name
day 3 12:00 p26 opts-out
day 3 14:00 p26 is-billed debt=63 minor=120000 days=-222
day 3 14:00 p26 moves
day 4 12:00 p26 visits older=1
day 4 14:00 p26 visits older=1
day 7 12:00 p26 pays-written-off
day 7 12:00 p26 prepays minor=523735 memo=name
day 7 12:00 p26 promises debt=60 days=6
day 7 14:00 p26 pays debt=63
day 7 14:00 p26 pays-by-card debt=60
day 7 14:00 p26 opts-out
day 8 12:00 p26 changes-email
day 8 12:00 p26 moves
day 8 12:00 p26 bounces
day 8 14:00 answer-is-lost
day 8 14:00 p26 gets-a-limit minor=180000
day 8 14:00 p26 calls-the-line debt=60 days=11
day 8 14:00 p26 is-held debt=60
day 9 12:00 p26 consents debt=60
day 9 14:00 p26 pays-part debt=60 minor=17899
day 9 14:00 p26 overpays debt=60 minor=15000
day 10 12:00 p26 is-released
day 10 14:00 p26 loses-email
day 14 12:00 office-crashes parts=37
day 14 14:00 p26 opts-out
day 15 12:00 p26 visits older=1
day 15 14:00 p26 is-released
day 15 14:00 p26 is-billed debt=71 minor=187654 days=21
day 17 12:00 p26 is-billed debt=73 minor=248292 days=18
day 18 14:00 p26 is-released
day 22 12:00 p26 opts-out
day 22 14:00 p26 is-released
day 23 14:00 p26 pays-by-card debt=71
day 24 12:00 p26 promises debt=73 days=12
day 25 12:00 p26 pays-part debt=71 minor=56296
day 25 14:00 p26 is-released
day 25 14:00 p26 pays debt=73
day 25 14:00 p26 pays-with-advice debt=71 minor=5254 memo=name
