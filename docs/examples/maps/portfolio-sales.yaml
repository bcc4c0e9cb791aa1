# Sells debts from the sample portfolio after its last day.  The seller imports the "offered"
# rows with its key.  The buyer, a member named "buyer", imports the "bought" rows with its key.
format: 1
name: portfolio-sales

case:
  column: case_id
  salt: portfolio-demo

date: {column: date, format: "%Y-%m-%d"}
ref: "{case_id}/{seq}"
event: {column: event}
money: minor

calendar: close
until: 2025-04-02

events:
  offered:
    - entry: DEBT_SALE
      body: {buyer: buyer}
  bought:
    - entry: DEBT_SALE_ACCEPT
      body: {reason: bought}
