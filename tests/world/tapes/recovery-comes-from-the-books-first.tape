# the books bring a recovery as an unapplied payment before staff can type it
setup seed=182067 salt=182067 people=20 days=14 week=6 route=connection receipts=typed debits=1 delay=3 calls=1 early=9 late=15 weekly_cap=2
day 0 05:00 p11 arrives name=338 state=CT email=none
day 0 05:00 p11 is-billed debt=13 minor=269851 days=-46
day 4 12:00 p11 is-written-off debt=13
day 7 12:00 is-backed-up
day 7 12:00 is-restored
day 10 12:00 p11 pays-written-off
