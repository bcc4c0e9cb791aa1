# What follows from a road traffic fine of an Italian town, as the town's own
# records show it, with hand-over to an agency on the safe side: a
# case goes out only when nobody can say that it should not have.
#
# Amounts are euro cents.  Days are calendar days.  docs/reference/policy.md explains every
# key.  The law cited is the Codice della Strada (d.lgs. 285/1992); the figures
# of the tariff are those of the records, not of the statute.
# Both shipped policies for fines bear this name: the mapping asks for it, and a
# consortium publishes the one it wants.
policy: fines
version: 1
title: Road traffic fines, conservative hand-over

# Postage first, then the penalty, then the fine itself.
allocation: [cost, fee, tax, interest, principal]

# An appeal (art. 203: to the prefect; art. 204-bis: to the judge) sets the hold
# "dispute" until it is decided.  Here an appealed case is not handed over at
# all; the hold says so in between.
disputes: {appeal: dispute}
holds:
  dispute: [place, sell, sue, furnish]

# Members that may get a case, and their share of the cases.
agencies: {agency-a: 1, agency-b: 1}

tariffs:
  # Art. 203(3): unpaid and not appealed against within 60 days, the report
  # becomes an enforceable title for half of the statutory maximum.  The records
  # do not name the maximum, so this table says what the town charged: fine: new
  # total.  A fine that is not listed doubles, as nearly all of these do.
  - name: enforceable-title
    default_bp: 20000
    totals:
      1878: 3756
      1900: 3900
      1968: 3936
      1995: 4095
      2100: 4250
      2200: 4400
      2300: 4600
      2400: 4700
      2500: 4950
      3130: 6259
      3200: 6550
      3280: 6560
      3360: 6877
      3500: 7150
      3600: 7400
      3756: 7511
      3800: 7750
      3900: 7950
      3935: 7872
      6259: 12519
      6500: 13100
      6560: 13120
      6800: 13750
      6825: 13755
      7000: 14250
      7100: 14300
      7400: 14800
      7600: 15300
      7800: 15550
      8000: 15900
      12519: 25038
      13100: 26200
      13120: 26240
      13755: 27510
      13800: 27500
      14300: 28650
      14800: 29700
      15000: 29950
      15200: 30400
      15400: 30650
      15500: 31200
      15900: 31950
      19950: 39925
      25900: 103600
      31000: 62400
      31297: 62595
      32700: 65550
      32800: 65599
      34335: 68827
      35700: 71650
      37000: 74250
      38900: 77950
      39800: 79800
      51600: 103250
      54180: 108360
      65500: 131150
      68775: 137707
      71600: 143350
      74200: 148500
      77900: 155950
      79800: 159700
      184200: 368450

rules:
  - id: fines.overdue
    citation: Codice della Strada art. 202(1), payment due within 60 days of notification
    stages: [current, predue]
    when: {since: notified_on, days: 60}
    if: ["balance > 0"]
    do: {set_stage: overdue}

  # The town added the penalty to every notified fine, paid or not, on day 60; to some it
  # had dismissed, too, which nothing allows.
  - id: fines.penalty
    citation: Codice della Strada art. 203(3), enforceable title after 60 days
    stages: all
    when: {since: notified_on, days: 60}
    class: none
    if: ["cancelled = 0"]            # art. 204: a dismissed report is void
    do:
      assess_fee: {bucket: fee, tariff: enforceable-title, basis: principal_charged}

  # Reviewed 210 days after the penalty, and from then on after every fact.
  - id: fines.hand-over
    citation: Codice della Strada art. 206, collection of sums due under an enforceable title
    stages: open
    when: {since: penalty_on, days: 210, facts: true}
    times: 0
    if:
      - paid < charged             # penalty and postage are not fully paid
      - paid < principal_charged   # not even the fine itself is
      - disputes_opened = 0        # nobody ever appealed
      - cancelled = 0              # it was not dismissed
      - is_placed + is_offered = 0
    do: offer_placement

  # A later fact that breaks any of these conditions takes the case back.
  - id: fines.recall-paid
    citation: Policy of the consortium, the fine itself has been paid
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "paid >= principal_charged"]
    do: recall_placement
  - id: fines.recall-settled
    citation: Policy of the consortium, everything charged has been paid
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "paid >= charged"]
    do: recall_placement
  - id: fines.recall-appealed
    citation: Codice della Strada art. 203(1) and 204-bis, an appeal was filed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "disputes_opened > 0"]
    do: recall_placement
  - id: fines.recall-dismissed
    citation: Codice della Strada art. 204, the fine was dismissed
    stages: all
    when: facts
    times: 0
    if: ["is_placed + is_offered > 0", "cancelled = 1"]
    do: recall_placement

  # The person's data may go when the debt has ended and the term of retention is
  # over; a hold that blocks "erase" is a legal hold and keeps it.
  - id: fines.erase
    citation: L. 689/1981 art. 28, five years; Regulation (EU) 2016/679 art. 17
    stages: [paid, settled, sold, discharged, cancelled, uncollectible]
    when: asked
    if: ["today > activity_on + 1_826"]
    do: permit_erasure

# Where the debts are, and that somebody looked (docs/reference/rules.md).
law:
  - {rules: [JU-01], area: IT, from: 1993-01-01, reviewed: "Codice della Strada, arts. 201 to 206"}
