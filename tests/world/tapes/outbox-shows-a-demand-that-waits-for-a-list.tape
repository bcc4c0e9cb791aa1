# A demand waits because the last list may lack a payment.  The Outbox shows it before a later list releases it.
setup seed=12012 salt=12012 people=20 days=11 week=5 route=lists receipts=typed early=8 late=15 weekly_cap=2
day 0 05:00 p2 arrives name=134 state=WI
day 0 05:00 p2 is-billed debt=5 minor=318017 days=-57
day 1 12:00 p2 pays-part debt=5 minor=286215
day 18 14:00 p2 is-written-off debt=5
