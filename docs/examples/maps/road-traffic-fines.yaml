# The road-traffic-fines log of an Italian municipality (de Leoni and Mannhardt,
# 4TU.ResearchData, doi 10.4121/uuid:270fd440-1057-4fb9-89a9-b699b47990f5),
# flattened to one row per event.  Amounts are euro cents.
format: 1
name: road-traffic-fines

case:
  column: case_id
  salt: road-traffic-fines-demo

date: {column: date, format: "%Y-%m-%d"}
ref: "{case_id}/{seq}"
event: {column: activity}
money: minor

calendar: close
until: 2013-12-31

events:
  # The fine is owed from the day of the offense; it is due 60 days after it was
  # served, which the policy counts from the notice.
  Create Fine:
    - entry: AGREEMENT
      body:
        debt_class: public
        product: traffic-fine
        jurisdiction: IT
        currency: 978
        policy: fines
        opened_on: {column: date}
        due_on: {column: date, plus_days: 60}
        principal_minor: {column: amount_cents}
        subject: {column: case_id}
    # A dismissal code other than NIL means that the fine was dismissed.
    - entry: CANCEL_DEBT
      when: {dismissal: {not: [NIL, ""]}}
      ref: "{case_id}/{seq}/dismissed"
      body: {reason: court}

  # Postage is charged to the debtor; the notice is recorded even if the row has
  # no postage.
  Send Fine:
    - entry: NOTICE
      body: {kind: sent, channel: post, template: fine}
    - entry: CHARGE
      when: {expense_cents: {above: 0}}
      ref: "{case_id}/{seq}/postage"
      body:
        bucket: cost
        amount_minor: {column: expense_cents}
        due_on: {column: date}
        authority: statute
        clause: "CdS art. 201(4)"

  Insert Fine Notification:
    - entry: NOTICE
      body: {kind: served, channel: post, template: fine}

  # The ledger derives the penalty itself; the town's figure is recorded for comparison.
  Add penalty:
    - entry: RECORD
      body: {act: penalty, amount_minor: {column: amount_cents}, note: new total}

  Payment:
    - entry: PAYMENT
      body:
        payment: "{case_id}/{seq}"
        amount_minor: {column: payment_cents}
        method: other

  # One appeal to the prefect has up to four rows, and some cases lack the first.
  # The earliest row opens the dispute; the others share its reference, so they are repeats.
  Insert Date Appeal to Prefecture:
    - entry: DISPUTE_OPENED
      ref: "{case_id}/prefecture"
      body: {dispute: prefecture, regime: appeal, reason: other, written: "true"}
    - entry: RECORD
      body: {act: appeal filed, amount_minor: 0}
  Send Appeal to Prefecture:
    - entry: DISPUTE_OPENED
      ref: "{case_id}/prefecture"
      body: {dispute: prefecture, regime: appeal, reason: other, written: "true"}
    - entry: RECORD
      body: {act: appeal sent, amount_minor: 0}
    - entry: CANCEL_DEBT
      when: {dismissal: {not: [NIL, ""]}}
      ref: "{case_id}/{seq}/dismissed"
      body: {reason: court}
  Receive Result Appeal from Prefecture:
    - entry: DISPUTE_OPENED
      ref: "{case_id}/prefecture"
      body: {dispute: prefecture, regime: appeal, reason: other, written: "true"}
    - entry: DISPUTE_RESOLVED
      ref: "{case_id}/prefecture/result"
      body: {dispute: prefecture, outcome: rejected}
    - entry: RECORD
      body: {act: appeal result, amount_minor: 0}
  Notify Result Appeal to Offender:
    - entry: DISPUTE_OPENED
      ref: "{case_id}/prefecture"
      body: {dispute: prefecture, regime: appeal, reason: other, written: "true"}
    - entry: DISPUTE_RESOLVED
      ref: "{case_id}/prefecture/result"
      body: {dispute: prefecture, outcome: rejected}
    - entry: RECORD
      body: {act: appeal result notified, amount_minor: 0}

  Appeal to Judge:
    - entry: DISPUTE_OPENED
      ref: "{case_id}/judge"
      body: {dispute: judge, regime: appeal, reason: other, written: "true"}
    - entry: CANCEL_DEBT
      when: {dismissal: {not: [NIL, ""]}}
      ref: "{case_id}/{seq}/dismissed"
      body: {reason: court}

  Send for Credit Collection:
    - entry: RECORD
      body: {act: handoff, amount_minor: 0}
