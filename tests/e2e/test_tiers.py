"""Debts go through two tiers of agencies to their statements, and each agency sees its own score and no other."""
from agencies import Agencies, same
from consortium import TRIO, expect
from paging import sign_in
from serving import Server

OWNER, AGENCIES = "creditor", ("agency-a", "agency-b")
POLICY = """policy: cards
version: 1
title: Two tiers
commissions:
  - {name: first, rate_bp: 2500, tail_days: 30}
agencies: [agency-a, agency-b]
law:
  - {rules: [JU-01, US-06], area: US, from: 2000-01-01, reviewed: for the test}
rules:
  - {id: recall, citation: Ours, when: {since: placed_on, days: 20}, times: 2, do: recall_placement}
  - id: first
    citation: Ours
    when: {since: due_on, days: 1}
    do: {offer_placement: {commission: first, by_recovery: {min_debts: 1, ceiling: 150%}}}
  - {id: second, citation: Ours, when: {since: recalled_on, days: 1}, times: 2, do: {offer_placement: {commission: 40%}}}
"""


def go(ledger, closed, today):
    ledger.run(OWNER, "day", "close", "--until", closed)
    ledger.today = today
    ledger.level(OWNER, *AGENCIES)


def open_debt(ledger, n):
    case = f"{n:032d}"
    ledger.submit(OWNER, "AGREEMENT", case, policy="cards", jurisdiction="US", debt_class="commercial", currency="USD",
                  principal_minor=100_000, opened_on=ledger.today, due_on=ledger.today)
    return case


def pays(ledger, member, case, name, minor):
    ledger.submit(member, "PAYMENT", case, payment=name, amount_minor=minor, method="transfer")
    ledger.level(member, OWNER, *AGENCIES)


def commission(ledger, agency, month):
    return [(row["collected_minor"], row["commission_minor"]) for row in ledger.ask(agency, "remittance", "--month", month)["statements"]]


def scores(rows):
    return {row["agency"]: (row["debts"], row["placed_minor"], row["recovered_minor"], row["average_bp"], row["factor_bp"])
            for row in rows if row["rule"] == "first"}


def tiers(build, rng):
    with Agencies(build, "2025-01-06", TRIO, seats=1) as ledger:
        ledger.start()
        ledger.run(OWNER, "policy", "publish", ledger.write("cards.yaml", POLICY))
        for agency in AGENCIES:
            ledger.submit(agency, "PLACEMENT_STANDING", None, accepts="true")
        ledger.level(AGENCIES[1], OWNER)
        cases = [open_debt(ledger, n) for n in range(1, 7)]
        go(ledger, "2025-01-09", "2025-01-10")
        holders = [ledger.ask(OWNER, "case", "show", case)["holder"] for case in cases]
        same(set(holders), set(AGENCIES), "the agencies of the first tier")
        case, first = cases[0], holders[0]
        second = next(agency for agency in AGENCIES if agency != first)
        pays(ledger, first, case, "early", 30_000)

        go(ledger, "2025-02-02", "2025-02-03")
        same(ledger.ask(OWNER, "case", "show", case)["holder"], second, "the agency of the second tier")
        pays(ledger, second, case, "later", 10_000)
        pays(ledger, first, case, "tail", 4_000)
        go(ledger, "2025-03-02", "2025-03-03")
        same(commission(ledger, first, "2025-01"), [(30_000, 7_500)], "the first agency's January")
        same(commission(ledger, first, "2025-02"), [(4_000, 1_000)], "the first agency's tail")
        same(commission(ledger, second, "2025-02"), [(10_000, 4_000)], "the second agency's February")
        same(ledger.ask(OWNER, "case", "show", case)["waits_detail"], "every agency of the rule has had this debt", "a third placement")
        expect("every agency of the rule" in ledger.run(OWNER, "report", "held", "--json").stdout, "the report misses the held rule")

        # March has the figures of January: 300.00 of 6,000.00.
        wanted = {first: (holders.count(first), holders.count(first) * 100_000, 30_000, 500, 15_000),
                  second: (holders.count(second), holders.count(second) * 100_000, 0, 500, 5_000)}
        same(scores(ledger.ask(OWNER, "placement", "scores")), wanted, "the owner's scores")
        same(scores(ledger.ask(OWNER, "placement", "scores", "--month", "2025-04"))[first][2], 34_000, "April's, with the tail")
        for agency in AGENCIES:
            same({row["agency"] for row in ledger.ask(agency, "placement", "scores")}, {agency}, "whose scores an agency sees")
            same(scores(ledger.ask(agency, "placement", "scores")), {agency: wanted[agency]}, "an agency's own score")
        new = open_debt(ledger, 7)
        go(ledger, "2025-03-04", "2025-03-05")
        same(scores(ledger.ask(OWNER, "case", "why", new)["scores"]), wanted, "the figures behind a new offer")
        same({row[4] for row in scores(ledger.ask(OWNER, "case", "why", case)["scores"]).values()}, {10_000}, "those of January's")
        holder = ledger.ask(OWNER, "case", "show", new)["holder"]
        same(scores(ledger.ask(holder, "case", "why", new)["scores"]), {holder: wanted[holder]}, "what its agency is told")
        with Server(ledger[second]) as server:
            sign_in(server, "compliance").get("/").follow("Ledger").follow("Policies").follow("Agency scores").has(second, "50%").lacks(first)
        refused = ledger.run(OWNER, "policy", "place", first, "--commission", "10", code=6)
        expect("change its file" in refused.stdout + refused.stderr, f"policy place says {refused}")
