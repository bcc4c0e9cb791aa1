# The bank sends an old file again.  The backup is made before the routine has loaded it, so staff load it after the restore.
setup seed=3 salt=3 role=lender consumers=1 people=1 days=17 route=lists weekly=1 delay=2 early=9 late=16 weekly_cap=2 part_time=1
day 0 05:00 p1 arrives name=292 age=26
day 0 05:00 p1 is-billed debt=1 minor=348943 days=-315 product=card
day 1 12:00 bank-file-fails
day 1 14:00 p1 pays debt=1
day 14 14:00 is-backed-up
day 16 05:00 is-restored
