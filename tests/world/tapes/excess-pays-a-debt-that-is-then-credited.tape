# credit INV-1012 6.25 --reason returned_goods --dat: the case is not this member's to act on
setup seed=150026 role=agency people=28 days=10 week=23 route=uploads unlicensed=MD early=9 late=15 weekly_cap=2
expect refused
day 0 05:00 p8 arrives name=114 state=OH
day 0 05:00 p8 is-billed debt=12 minor=50000 days=-342 client=1
day 0 05:00 p8 is-billed debt=15 minor=368132 days=-459 email=none client=1
day 7 14:00 p8 pays-client debt=12 minor=45000
day 8 14:00 p8 overpays debt=15 minor=5000
day 9 12:00 p8 is-credited debt=12 minor=625
