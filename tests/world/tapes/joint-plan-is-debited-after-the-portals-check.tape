# A consumer chooses one plan for two debts on the portal, and authorizes debits there.  The first payment is due before
# the account is checked, so it comes by check.  The second is debited, and then the consumer stops the debits.
setup seed=3 salt=3 role=lender consumers=1 people=1 days=46 route=lists portal=1 debits=1 early=9 late=15 weekly_cap=3
day 0 05:00 p1 arrives name=70 age=40 state=TX
day 0 05:00 p1 is-billed debt=1 minor=80000 days=-40
day 0 05:00 p1 is-billed debt=2 minor=40000 days=-40
day 3 12:00 p1 chooses-plan debt=1 parts=1 other=1
day 3 14:00 p1 authorizes-debit way=portal
day 8 12:00 p1 pays-installment
day 45 12:00 p1 revokes way=portal
