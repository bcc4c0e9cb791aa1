"""A saved card is charged as its authorization says: not for another arrangement, not for what is paid, and not a day late."""
import subprocess

from alone import back_up, lose, make_key
from carding import hosted, page_for, shop
from consortium import expect

DEBTS = [(n, f"K{n[0]}", f"Pat {n[0] * 4}", 120, "400.00") for n in ("A1", "B1", "C1", "D1", "D2", "E1", "F1", "G1", "H1", "I1", "J1", "K1", "L1")]
LISTED = [(n, f"K{n[0]}", f"Pat {n[0] * 4}", 120, "400.00") for n in ("M1", "N1", "O1", "P1", "Q1")]


def consent(s, number):
    visitor = s.portal.sign_in(number)
    return hosted(visitor.get(visitor.debt + "/autopay?card=new"), "Continue", agree="yes")


def authorize(s, number):
    return s.processor.pay(consent(s, number))


def charged(s, **wanted):
    s.chores("A1", resend=True)
    found = {number: [(row["state"], row["amount_minor"] // 100) for row in s.cards()["payments"] if row["number"] == number and row["automatic"]]
             for number in wanted}
    expect(found == wanted, f"on day {s.day} the charges are {found}, not {wanted}: {s.portal.log.read_text()}")


def replace_plans(s):
    """A1's after the card was saved, and E1's while it was being entered."""
    authorize(s, "A1")
    url = consent(s, "E1")
    for number in ("A1", "E1"):
        s.node.run("plan", "end", number)
        s.node.run("settle", number, "300", str(s.date(1)))
    s.processor.pay(url)
    visitor = s.portal.sign_in("A1")
    visitor.get(visitor.debt + "/autopay").lacks("They are on")


def hold_a_share(s):
    """It is looked at again in an hour, so it is still held when the card is next looked at."""
    url = page_for(s, D1="10", D2="100")
    s.node.run("dispute", "D2")
    s.processor.pay(url)
    s.node.run("dispute", "resolve", "D2", "withdrawn")


def counts_a_debit_in_a_file(s):
    s.node.run("debit", "setup", "ach", name="Hollis", company_id="1234567890", routing="123456780", bank="First")
    for number in ("G1", "I1"):
        s.node.run("plan", number, installments=4, first=str(s.date(s.day + 3)), grace=21)
        subprocess.run(s.node.command("debit", "authorize", number), input="123456780 5550123\n", env=s.lender.environment,
                       capture_output=True, text=True, check=True)
    s.processor.pay(page_for(s, I1="100"), by_bank=True)
    s.go(s.day + 2)
    result = s.node.ask("bank", "debit", out=str(s.lender.home))
    expect([row["number"] for row in result["debits"]] == ["G1"] and "on its way" in result["waiting"][0]["reason"],
           f"a debt that is being paid on the portal is debited: {result}")
    visitor = s.portal.sign_in("G1")
    for path in ("/pay", "/account"):
        visitor.get(path).has("$100.00 is on its way")
    authorize(s, "G1")
    s.go(s.day + 2)
    charged(s, G1=[])


def waits_after_a_restore(s):
    """After the backup, J1 is charged and K1 pays by itself.  L1 falls due after the restore."""
    for number, days in (("J1", 1), ("K1", 2), ("L1", 3)):
        s.node.run("plan", number, installments=4, first=str(s.date(s.day + days)))
        authorize(s, number)
    key, backup = make_key(s.lender), str(s.lender.home / "backup")
    back_up(s.lender, s.node, backup, key)
    s.go(s.day + 1)
    s.processor.pay(page_for(s, K1="100"))
    charged(s, J1=[("paid", 100)])
    s.portal.stop()
    settings = s.portal.settings.read_text()
    lose(s.node)
    s.go(s.day + 1)
    s.lender.tool("restore", backup, s.node.dir, "--secret", key, "--alone")
    s.portal.settings.write_text(settings)
    s.lender.start()
    s.go(s.day + 1)
    s.portal.start(s.portal.port)
    s.node.run("send", "start")
    s.chores("L1")
    paid = {number: len(s.entries(number, "PAYMENT")) for number in ("J1", "K1", "L1")}
    expect(paid == {"J1": 1, "K1": 1, "L1": 0}, f"before the money step, the ledger has these payments: {paid}")
    s.node.run("automation", "sign", "money")
    s.go(s.day, 16)
    before = len(s.processor.all("payment_intent"))
    for _ in range(2):
        s.chores("L1", resend=True)
    paid = {number: len(s.entries(number, "PAYMENT")) for number in paid}
    expect(paid == {"J1": 1, "K1": 1, "L1": 1} and len(s.processor.all("payment_intent")) == before + 1, f"after it: {paid}")
    expect("no checkout" not in s.node.run("card", "list").stderr, "a lost payment is not rebuilt")


def is_on_time_in_new_zealand(s):
    """At UTC+13, the day is over when it begins in Samoa."""
    s.node.run("plan", "H1", installments=4, first=str(s.date(s.day + 2)))
    authorize(s, "H1")
    s.node.environment["TZ"] = s.lender.environment["TZ"] = "NZDT-13"
    s.go(s.day + 2, 7)
    charged(s, H1=[])
    s.go(s.day, 9)
    charged(s, H1=[("paid", 100)])
    expect([row["date"] for row in s.entries("H1", "PAYMENT")] == [str(s.date(s.day))], "the payment is late")


def waits_for_a_lists_decrease(s):
    """The card payer M1 and the debited N1 paid by check, which only a list shows.  O1's decrease is a credit.

    A decrease counts toward those plans at once.  It does not count toward the settlements of P1 and Q1, so staff are asked."""
    s.node.run("debit", "setup", "ach", name="Hollis", company_id="1234567890", routing="123456780", bank="First")
    for number in ("M1", "N1", "O1"):
        s.node.run("plan", number, installments=4, first=str(s.date(2)), every="week", grace=21)
    for number in ("P1", "Q1"):
        s.node.run("settle", number, "100", str(s.date(2)))
    for number in ("M1", "O1", "P1"):
        authorize(s, number)
    for number in ("N1", "Q1"):
        subprocess.run(s.node.command("debit", "authorize", number), input="123456780 5550123\n", env=s.lender.environment,
                       capture_output=True, text=True, check=True)
    s.go(1)
    s.lender.load([(*row[:4], "300.00") for row in LISTED] + DEBTS[:1], "--as-of", str(s.date(1)))
    s.go(2)
    charged(s, M1=[], O1=[], P1=[])
    expect([reply["number"] for reply in s.node.ask("send", "replies")] == ["P1"], "nobody learns why no card is charged")
    result = s.node.ask("bank", "debit", out=str(s.lender.home))
    expect(not result["debits"] and [row["number"] for row in result["waiting"] if "a list shows a decrease" in row["reason"]] == ["Q1"],
           f"the first debits: {result}")
    s.node.run("credit", "O1", "100", "--in-list")
    s.node.run("credit", "P1", "100", "--in-list")
    s.go(3)
    charged(s, M1=[], O1=[("paid", 100)], P1=[("paid", 100)])
    s.go(9)
    charged(s, M1=[("paid", 100)])
    result = s.node.ask("bank", "debit", out=str(s.lender.home))
    expect([row["amount_minor"] for row in result["debits"]] == [10000], f"the second debit: {result}")
    s.lender.load([(*row[:4], "200.00") for row in LISTED] + DEBTS[:1], "--as-of", str(s.date(9)))
    s.go(14)
    expect("a list may have shown debit" in s.node.run("bank").stderr, "a debit counts twice, unnoticed")
    result = s.node.ask("bank", "debit", "--dry-run")
    expect([row["due_on"] for row in result["waiting"]] == [str(s.date(2))], f"the first installment, after the second debit: {result}")


def portal_card_charges(build, rng):
    with shop(build, LISTED + DEBTS[:1]) as s:
        waits_for_a_lists_decrease(s)
    with shop(build, DEBTS) as s:
        for number in ("A1", "B1", "C1", "D2", "E1", "F1"):
            s.node.run("plan", "choose", number, "100", first=str(s.date(1)))
        replace_plans(s)
        for number in ("B1", "C1", "F1"):
            authorize(s, number)
        s.node.run("hold", "F1")
        s.node.run("hold", "C1")
        s.processor.declines = lambda payment: True
        s.go(1, 12)
        hold_a_share(s)
        authorize(s, "D2")
        charged(s, A1=[], E1=[], D2=[], B1=[("failed", 100)])
        s.processor.declines = lambda payment: False
        s.node.run("hold", "release", "C1")
        s.go(1, 14)
        charged(s, B1=[("failed", 100)], C1=[("paid", 100)])
        expect(len(s.entries("A1", "AUTOPAY_REVOKE")) == 1, "the authorization outlives its plan")

        authorize(s, "B1")
        s.node.run("plan", "change", "C1", "100", first=str(s.date(1)))
        for hour in (16, 18):
            s.go(1, hour)
            charged(s, B1=[("failed", 100), ("paid", 100)], C1=[("paid", 100)] * 2, D2=[])
            authorize(s, "C1")

        s.go(5)
        s.node.run("hold", "release", "F1")
        charged(s, F1=[])
        asked = [reply["number"] for reply in s.node.ask("send", "replies")]
        expect(sorted(asked) == ["D1", "F1"], f"the installment that was not charged goes unnoticed: {asked}")
        counts_a_debit_in_a_file(s)
        waits_after_a_restore(s)
        is_on_time_in_new_zealand(s)
