"""Random small files: what --dry-run announces is what the ledger has afterwards, and nothing is recorded twice."""
import json
import os

from consortium import ALONE, Consortium, expect, sized

MAP = """format: 1
name: understood
csv: {{delimiter: "{delimiter}"}}
case: {{column: account, salt: understood}}
date: {{column: day, format: "{day}"}}
ref: "{{number}}"
event: {{column: what}}
money: {money}
not_personal: [account]
events:
  debt:
    - entry: AGREEMENT
      body: {{debt_class: commercial, product: trade, jurisdiction: US-XX, currency: 840, policy: plain,
              opened_on: {{column: day}}, due_on: {{column: day}}, principal_minor: {{column: amount}}}}
  paid:
    - entry: PAYMENT
      when: {{amount: {{above: 0}}}}
      body: {{amount_minor: {{column: amount}}, method: transfer}}
"""
POLICY = "policy: plain\nversion: 1\ntitle: plain\nrules: []\n"
FILES = sized(4, 30)


def english(cents):
    return f"{cents // 100:,}.{cents % 100:02}"


def german(cents):
    return english(cents).translate(str.maketrans(",.", ".,"))


STYLES = (("major", english), ("major", german), ("minor", str), ("major", lambda cents: "$" + english(cents)),
          ("major", lambda cents: german(cents).replace(".", "\N{NO-BREAK SPACE}") + " \N{EURO SIGN}"),
          ("{unit: major, point: \",\"}", german))
DAYS = (("%Y-%m-%d", "{0:04}-{1:02}-{2:02}"), ("%d.%m.%Y", "{2:02}.{1:02}.{0}"), ("%-m/%-d/%Y", "{1}/{2}/{0}"))


class Table:
    """A file that somebody could have sent, and what it says, worked out without the product."""

    def __init__(self, rng, number):
        self.money, self.amount = rng.choice(STYLES)
        self.format, self.day = rng.choice(DAYS)
        self.delimiter = rng.choice(",;")
        self.rows, self.sums, self.rejected, self.repeated, self.changed = [], {}, 0, 0, 0
        for i in range(rng.randint(2, 9)):
            account, owed = f"{number}-{i}", rng.choice((1, 99, 125000, rng.randint(1, 10**8)))
            self.add("debt", account, f"{account}/d", owed)
            # One amount shows which way decimals are written.
            self.add("paid", account, f"{account}/p", min(owed, 1 + rng.randint(0, 98)))
            self.trouble(rng, account, owed)
        self.add("debt", f"{number}-x", f"{number}-x/d", 123456)

    def line(self, what, account, ref, amount):
        cells = what, account, ref, self.day.format(2001, 2, 3), amount
        self.rows.append(self.delimiter.join(f'"{cell}"' for cell in cells))

    def add(self, what, account, ref, cents):
        self.line(what, account, ref, self.amount(cents))
        count, sum_minor = self.sums.get(what, (0, 0))
        self.sums[what] = count + 1, sum_minor + cents

    def trouble(self, rng, account, owed):
        kind = rng.randrange(6)
        if kind == 0:  # the same row again
            self.line("debt", f" {account} ", f"{account}/d", self.amount(owed))
            self.repeated += 1
        elif kind == 1:  # corrected by hand
            self.line("debt", account, f"{account}/d", self.amount(owed + 1))
            self.repeated += 1
            self.changed += 1
        elif kind == 2:
            self.line("debt", account, f"{account}/bad", "n/a")
            self.rejected += 1
        elif kind == 3:  # nothing was paid
            self.line("PAID", account, f"{account}/none", self.amount(0))

    def write(self, folder, name):
        path = os.path.join(folder, name)
        with open(path + ".yaml", "w", encoding="utf-8") as file:
            file.write(MAP.format(delimiter=self.delimiter, day=self.format, money=self.money))
        with open(path + ".csv", "w", encoding="utf-8") as file:
            file.write("\n".join([self.delimiter.join(("what", "account", "number", "day", "amount")), *self.rows, ""]))
        return path


def answer(creditor, path, code, **options):
    done = creditor.run("import", path + ".csv", map=path + ".yaml", json=True, check=False,
                        quarantine=path + ".refused", **options)
    expect(done.returncode == code, f"{path} ended with {done.returncode}, not {code}: {done.stdout}{done.stderr}")
    return json.loads(done.stdout)


def on_ledger(creditor):
    """How many debts there are, what was charged, and what was paid."""
    cases = creditor.ask("query")
    paid = sum(case["paid_minor"] for case in cases)
    return len(cases), sum(case["owed_minor"] for case in cases) + paid, paid


def one(creditor, table, path):
    code = 8 if table.rejected or table.changed else 0
    before = on_ledger(creditor)
    told = answer(creditor, path, code, dry_run=True)
    sums = {row["entry"]: (row["entries"], row["sum_minor"]) for row in told["sums"]}
    want = {"AGREEMENT": table.sums["debt"], "PAYMENT": table.sums["paid"]}
    expect(sums == want, f"{path}: announced {sums}, the file says {want}")
    counts = told["rejected"], told["repeated"], told.get("changed", 0)
    expect(counts == (table.rejected, table.repeated, table.changed), f"{path}: refused, repeated, changed: {counts}")
    expect(on_ledger(creditor) == before, f"{path}: a dry run recorded something")
    done = answer(creditor, path, code)
    expect(done["sent"] == sum(count for count, _ in sums.values()), f"{path}: recorded {done}, announced {sums}")
    after = on_ledger(creditor)
    grown = tuple(a - b for a, b in zip(after, before))
    expect(grown == (*want["AGREEMENT"], want["PAYMENT"][1]), f"{path}: the ledger grew by {grown}, not by {want}")
    again = answer(creditor, path, code)
    expect(again["sent"] == 0 and on_ledger(creditor) == after, f"{path}: recorded twice: {again}")


def corrected(creditor, folder):
    """A file comes again with another amount: the ledger stays as it is, and that is said."""
    path = os.path.join(folder, "corrected")
    with open(path + ".yaml", "w", encoding="utf-8") as file:
        file.write(MAP.format(delimiter=",", day="%Y-%m-%d", money="major"))
    for amount, code in ("100.00", 0), ("250.00", 8):
        with open(path + ".csv", "w", encoding="utf-8") as file:
            file.write(f"what,account,number,day,amount\ndebt,c,c,2001-02-03,{amount}\n")
        told = answer(creditor, path, code)
    expect((told["sent"], told["changed"], told["changes"][0]["lines"]) == (0, 1, [2]), f"a corrected amount: {told}")


def typed_year(creditor, folder):
    """One year that was typed wrong closes no days: what is closed stays closed."""
    path = os.path.join(folder, "typed")
    with open(path + ".yaml", "w", encoding="utf-8") as file:
        file.write(MAP.format(delimiter=",", day="%Y-%m-%d", money="major") + "calendar: close\n")
    with open(path + ".csv", "w", encoding="utf-8") as file:
        file.write("what,account,number,day,amount\ndebt,t,t,2001-02-03,1.00\npaid,t,p,2999-02-04,1.00\n"
                   "paid,t,q,2001-03-04,1.00\n")
    told = answer(creditor, path, 8, until="2001-02-10")
    expect((told["rejected"], told["business_date"]) == (2, "2001-02-10"), f"rows after --until: {told}")
    told = answer(creditor, path, 8, until="2001-03-04")
    expect((told["rejected"], told["sent"], told["business_date"]) == (1, 1, "2001-03-04"), f"a typed year: {told}")


def understood(build, rng):
    """An import records what its dry run announced, once."""
    with Consortium(build, members=ALONE) as consortium:
        creditor = consortium["creditor"]
        consortium.start()
        policy = os.path.join(consortium.base, "plain.yaml")
        with open(policy, "w", encoding="utf-8") as file:
            file.write(POLICY)
        creditor.run("policy", "publish", policy)
        for number in range(FILES):
            table = Table(rng, number)
            one(creditor, table, table.write(consortium.base, f"file{number}"))
        corrected(creditor, consortium.base)
        typed_year(creditor, consortium.base)
