# nothing tells staff of the debit that was on its way
setup seed=150008 salt=150008 role=agency consumers=1 people=28 days=32 week=34 route=uploads portal=1 debits=1 eager=1 unlicensed=CT early=9 late=16 weekly_cap=2
day 0 05:00 p8 arrives name=252 age=25 state=MD
day 0 05:00 p17 arrives name=245 age=74 state=OH
day 0 05:00 p8 is-billed debt=12 minor=120000 days=-1542 product=medical
day 0 05:00 p8 is-billed debt=14 minor=345686 days=-163 other=17 thin=1 client=2 product=rent
day 23 14:00 p8 chooses-plan debt=14 parts=10
day 23 14:00 p8 authorizes-debit
day 30 14:00 p8 goes-bankrupt debt=12
