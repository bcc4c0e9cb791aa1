# a customer calls the phone line while its invoice waits to move to another
setup seed=3006 salt=3006 people=80 days=16 week=39 route=lists weekly=1 fee=monthly portal=1 delay=1 early=8 late=17 weekly_cap=3 extras=1 collectors=1
day 0 05:00 p7 arrives name=233 state=CT
day 0 05:00 p63 arrives name=49 state=WI
day 0 05:00 p7 is-billed debt=8 minor=356551 days=-18
day 0 05:00 p7 is-billed debt=9 minor=254 days=17
day 0 05:00 p7 is-billed debt=10 minor=50000 days=21
day 0 05:00 p63 is-billed debt=97 minor=159154 days=-16
day 3 14:00 p7 agrees-plan debt=9 days=10 older=14 parts=3
day 4 14:00 p7 visits
day 4 14:00 p7 chooses-plan debt=10 parts=3
day 4 14:00 p7 is-written-off debt=9
day 7 14:00 p7 is-rebilled debt=8 other=63
day 7 14:00 p7 saves-card
day 8 12:00 p7 pays-written-off
day 8 12:00 p7 loses-card
day 8 12:00 p7 revokes way=portal
day 8 12:00 p7 promises debt=10 days=7
day 8 14:00 p7 is-credited debt=10 minor=12500
day 8 14:00 p7 pays-by-card debt=10
day 8 14:00 p7 pays-part debt=10 minor=8750
day 8 14:00 p7 consents debt=10
day 9 12:00 p7 gets-a-limit minor=100000
day 9 12:00 p7 pays debt=10
day 9 14:00 p7 loses-email
day 9 14:00 p7 moves state=CT
day 9 14:00 p7 opts-out
day 9 14:00 p7 bounces
day 10 12:00 p7 changes-email
day 10 12:00 p7 prepays minor=20000 memo=name
day 10 12:00 p7 overpays debt=10 minor=20000
day 10 12:00 p7 is-billed debt=139 minor=97672 days=26
day 10 14:00 p7 visits
day 14 12:00 p7 is-held debt=139
day 14 12:00 p7 is-released
day 14 12:00 p7 promises debt=139 days=5
day 14 14:00 p7 calls-the-line debt=139 days=13
day 14 14:00 p7 pays-by-card debt=139
day 15 12:00 p7 is-credited debt=139 minor=48836
day 15 14:00 p7 opts-out
day 15 14:00 p7 asks-for-data debt=139
day 16 12:00 p7 pays-part debt=139 minor=9767
day 17 12:00 p7 consents debt=139
day 17 12:00 p7 pays debt=139
day 18 12:00 p63 agrees-plan debt=8 days=11 older=14 parts=6
day 24 12:00 p7 opts-out
day 25 14:00 p7 is-billed debt=155 minor=90000 days=9
day 31 14:00 p63 pays debt=8
day 38 14:00 p7 consents debt=155
day 38 14:00 p7 opts-out
day 42 14:00 p7 consents debt=155
day 43 12:00 p7 opts-out
day 43 14:00 p7 consents debt=155
day 44 12:00 p7 consents debt=155
day 44 14:00 p7 consents debt=155
day 45 12:00 p7 consents debt=155
day 45 14:00 p7 pays-by-card debt=155
day 49 12:00 p7 consents debt=155
day 49 14:00 p63 is-held debt=97
day 50 12:00 p7 consents debt=155
day 52 14:00 p7 consents debt=155
day 56 12:00 p7 is-billed debt=194 minor=25000 days=22
day 58 12:00 p7 promises debt=155 days=8
day 58 12:00 p7 consents debt=155
day 59 14:00 p7 pays-by-card debt=155
day 67 12:00 p7 consents debt=194
day 72 14:00 p7 gets-a-limit minor=390000
day 73 12:00 p7 consents debt=194
day 77 14:00 p7 pays debt=194 memo=name
day 80 12:00 p7 is-billed debt=226 minor=44630 days=23
day 87 12:00 p7 opts-out
day 87 14:00 p7 is-billed debt=239 minor=101209 days=25
day 87 14:00 p63 is-released
day 92 14:00 p7 is-credited debt=239 minor=33736
day 93 12:00 p63 goes-bankrupt debt=97 way=email
day 93 12:00 p7 calls-the-line debt=239 days=13
day 93 12:00 p7 is-credited debt=239 minor=22491
day 94 12:00 p7 asks-for-data debt=226
