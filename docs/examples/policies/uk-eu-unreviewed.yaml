# A skeleton for the United Kingdom and the European Union, UNREVIEWED: no row of its
# law says who read it, so everything that needs leave is denied until counsel puts a
# name there: contact, placement, suit, sale, furnishing, charges, notices, and what
# the rules below would do by themselves.  The pointers are where counsel begins, not
# findings; no figure of a statute stands here before somebody has read it.
#
# Amounts are pence or cents of the case's currency.  Days are calendar days.
policy: uk-eu-unreviewed
version: 2
title: UK and EU debts, a skeleton nobody reviewed

allocation: [cost, fee, tax, interest, principal]

# A moratorium stops contact, interest and enforcement: Debt Respite Scheme Regulations
# 2020 (SI 2020/1311).  Hardship stops what FCA CONC 7.3 asks to suspend.
holds:
  moratorium_uk: [contact, escalate, place, sell, sue, interest, fee]
  hardship: [contact, escalate, place, sue, interest, fee]

disputes: {contract: dispute}

agencies: {agency-a: 1, agency-b: 1}

rules:
  - id: ukeu.overdue
    citation: Policy of the consortium, past due
    stages: [current]
    when: {since: due_on, days: 1}
    if: ["balance > 0"]
    do: {set_stage: overdue}

  # FCA CONC 7.3.4 R, forbearance and due consideration; GDPR art. 22, no adverse step by
  # a machine alone: a person looks first.
  - id: ukeu.review
    citation: FCA CONC 7.3; regulation (EU) 2016/679 art. 22, a person looks before anything else
    stages: [overdue]
    when: {since: due_on, days: 14}
    if: ["balance > 0"]
    do: {action_due: review}

  # Late Payment of Commercial Debts (Interest) Act 1998; directive 2011/7/EU arts. 3 and 6:
  # statutory interest and a fixed sum.  Whoever watches is told; nothing is charged.
  - id: ukeu.late-payment
    citation: Late Payment Act 1998; directive 2011/7/EU arts. 3 and 6, interest and a fixed sum may be due
    stages: [overdue]
    when: {since: due_on, days: 31}
    if: ["balance > 0", "debt_class = 1"]
    do: alert

  - id: ukeu.internal
    citation: Policy of the consortium, ready to hand over at 60 days past due
    stages: [overdue]
    when: {since: due_on, days: 60}
    if: ["balance > 0"]
    do: {set_stage: internal}

  # A servicer has to be authorised, and the borrower told before the first collection.
  - id: ukeu.place
    citation: Directive (EU) 2021/2167 arts. 4 and 10; FSMA 2000 s. 19, placement with an authorised servicer
    stages: [internal]
    when: {since: due_on, days: 90, facts: true}
    if: ["balance > 0", "notices > 0", "disputes_open = 0", "is_placed + is_offered = 0", "recalls = 0"]
    do: offer_placement

  - id: ukeu.furnish
    citation: Regulation (EU) 2016/679 arts. 5 and 6, accurate data and a ground to tell a bureau
    stages: [internal, placed, legal]
    when: {since: due_on, days: 90, facts: true}
    if: ["balance > 0", "disputes_open = 0", "is_furnished = 0"]
    do: furnish_eligible

  - id: ukeu.release-suit
    citation: Limitation Act 1980; the law of the court, a person releases a suit that is not time-barred
    stages: [internal, placed]
    when: asked
    if: ["today <= sue_until_on", "disputes_open = 0"]
    do: permit_suit

  # Kept as long as records have to be, and then for good gone.
  - id: ukeu.erase
    citation: Regulation (EU) 2016/679 art. 17; directive (EU) 2021/2167 art. 11, five years and more
    stages: [paid, settled, sold, discharged, cancelled, uncollectible]
    when: asked
    if: ["today > activity_on + 3_653"]
    do: permit_erasure

# Each place a row, and no row with a reader's name.  The United Kingdom, and the members
# of the Union.
law:
  - {rules: [JU-01], area: GB, from: 2020-01-01}
  - {rules: [JU-01], area: AT, from: 2020-01-01}
  - {rules: [JU-01], area: BE, from: 2020-01-01}
  - {rules: [JU-01], area: BG, from: 2020-01-01}
  - {rules: [JU-01], area: HR, from: 2020-01-01}
  - {rules: [JU-01], area: CY, from: 2020-01-01}
  - {rules: [JU-01], area: CZ, from: 2020-01-01}
  - {rules: [JU-01], area: DK, from: 2020-01-01}
  - {rules: [JU-01], area: EE, from: 2020-01-01}
  - {rules: [JU-01], area: FI, from: 2020-01-01}
  - {rules: [JU-01], area: FR, from: 2020-01-01}
  - {rules: [JU-01], area: DE, from: 2020-01-01}
  - {rules: [JU-01], area: GR, from: 2020-01-01}
  - {rules: [JU-01], area: HU, from: 2020-01-01}
  - {rules: [JU-01], area: IE, from: 2020-01-01}
  - {rules: [JU-01], area: IT, from: 2020-01-01}
  - {rules: [JU-01], area: LV, from: 2020-01-01}
  - {rules: [JU-01], area: LT, from: 2020-01-01}
  - {rules: [JU-01], area: LU, from: 2020-01-01}
  - {rules: [JU-01], area: MT, from: 2020-01-01}
  - {rules: [JU-01], area: NL, from: 2020-01-01}
  - {rules: [JU-01], area: PL, from: 2020-01-01}
  - {rules: [JU-01], area: PT, from: 2020-01-01}
  - {rules: [JU-01], area: RO, from: 2020-01-01}
  - {rules: [JU-01], area: SK, from: 2020-01-01}
  - {rules: [JU-01], area: SI, from: 2020-01-01}
  - {rules: [JU-01], area: ES, from: 2020-01-01}
  - {rules: [JU-01], area: SE, from: 2020-01-01}
