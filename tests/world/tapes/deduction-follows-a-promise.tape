# a customer promises to pay in full, and its advice then deducts a tenth
setup seed=510171 salt=510171 people=36 days=28 week=27 route=lists lockbox=1 fee=monthly portal=1 debits=1 calls=1 early=9 late=16 weekly_cap=3 extras=1
day 0 05:00 p35 arrives name=306 state=MD
day 0 05:00 p35 is-billed debt=51 minor=10237 days=-13
day 0 05:00 p35 is-billed debt=52 minor=701 days=6
day 2 05:00 bookkeeper-is-away days=7
day 9 12:00 bank-file-repeats
day 9 14:00 p35 pays debt=52
day 15 05:00 bank-file-repeats
day 15 12:00 clock-jumps days=1 older=10
day 16 12:00 p35 promises debt=51 days=8
day 16 14:00 bank-file-repeats
day 16 14:00 p35 is-extended debt=51 days=28
day 17 12:00 clock-jumps days=1 older=8
day 17 12:00 p35 is-rebilled debt=51 other=13
day 18 05:00 bank-file-repeats
day 21 12:00 bank-file-repeats
day 21 14:00 p35 promises debt=51 days=4
day 21 14:00 p35 pays-with-advice debt=51 minor=1023 memo=name
day 23 05:00 bookkeeper-is-away days=11
day 23 14:00 p35 opts-out
