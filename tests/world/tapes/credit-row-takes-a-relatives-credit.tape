# a credit row takes the equal credit of a relative, whose own row then counts again
setup seed=2 salt=2 people=80 days=40 week=39 route=lists weekly=1 fee=monthly portal=1 delay=1 early=8 late=17 weekly_cap=3
day 0 05:00 p27 arrives name=253 state=NY
day 0 05:00 p65 arrives state=NY parent=27
day 0 05:00 p65 is-billed debt=106 minor=50000 days=23
day 0 05:00 p27 is-billed debt=137 minor=46464 days=5
day 2 12:00 p65 overpays debt=106 minor=10000
day 30 14:00 p27 overpays debt=137 minor=10000
