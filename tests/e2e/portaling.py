"""`tally portal` on a free loopback port, a creditor with consumers' debts, and debtors who sign in."""
import contextlib
import subprocess
import urllib.parse

import paging
from consortium import expect
from serving import Creditor, Server, today

SETTINGS = """address: 12 Mill Road, Albany, NY 12207
phone: (518) 555-0100
hours: Monday to Friday, 8 am to 6 pm
hours_es: de lunes a viernes, de 8 a 18 h
"""
BIRTH = {"month": "3", "day": "27", "year": "1985"}
ZIP = "78701"


class Portal(Server):
    command = "portal"

    def __init__(self, node, more="", name="Hollis Furniture"):
        """`more` is added to portal.yaml."""
        super().__init__(node, f"name: {name}\n{SETTINGS}{more}")
        self.cases = {}

    def case(self, number):
        if number not in self.cases:
            self.cases[number] = self.node.ask("case", "show", number)["case"]
        return self.cases[number]

    def link(self, number, **options):
        """The path of a new link."""
        return urllib.parse.urlsplit(self.node.ask("portal", "link", number, config=str(self.settings), **options)["link"]).path

    def sign_in(self, number, language="en"):
        """A paging.Visitor; `visitor.debt` is the path of that debt."""
        visitor = paging.Visitor(self)
        answer(visitor.get(f"{self.link(number)}?lang={language}"))
        visitor.debt = "/debts/" + self.case(number)
        return visitor


def answer(page):
    """Gives the second fact, and returns the account's page."""
    form = next(page.main.all("form"))
    by_birth = any(field.get("name") == "year" for field in form.all("input"))
    account = paging.Form(page, next(form.all("button")), BIRTH if by_birth else {"fact": ZIP}).send()
    expect(account.path == "/account", f"the debtor is not signed in: {account.text}")
    return account


def verified(receipt, build, folder):
    """What tally-verify says of each proof on a confirmation page."""
    genesis, proof = folder / "their-genesis.tally", folder / "their.receipt"
    genesis.write_bytes(receipt.visitor.get("/genesis.tally").raw)
    links = [link for link in receipt.links if link.startswith(receipt.path + "/")]
    expect(links, f"{receipt.path} has no proof: {receipt.text}")
    said = []
    for link in links:
        proof.write_bytes(receipt.visitor.get(link).raw)
        done = subprocess.run([f"{build}/cli/tally-verify", "receipt", proof, "--genesis", genesis],
                              capture_output=True, text=True, check=False)
        expect(done.returncode == 0, f"tally-verify refuses {link}: {done.stdout}{done.stderr}")
        said.append(done.stdout)
    return said


class Lender(Creditor):
    """A creditor under the policy us-consumer."""

    def __init__(self, build, *options):
        super().__init__(build, "--policy", "us-consumer", "--sender", "Hollis Furniture", "--sender-address",
                         "12 Mill Road, Albany, NY 12207", *options)

    def load(self, rows, *options):
        """Rows of (number, customer, name, days past due, amount).  Everybody has the same ZIP code."""
        path = self.home / "list.csv"
        path.write_text("Invoice,Customer No,Customer,Email,Phone,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n" + "".join(
            f"{number},{customer},{name},{customer.lower()}@example.com,512-555-{1000 + sum(map(ord, customer))},"
            f"{sum(map(ord, customer))} Elm Street,Austin,TX,{ZIP},{today(-late - 30)},{today(-late)},{amount}\n"
            for number, customer, name, late, amount in rows))
        self.node.run("reconcile", str(path), "--yes", *options)


DEBTS = (("A-0418", "C1", "Maya Able", 45, "1248.00"), ("B-1001", "C2", "Luis Baker", 70, "300.10"),
         ("B-1002", "C2", "Luis Baker", 20, "99.95"))


@contextlib.contextmanager
def portal(build, debts=DEBTS, more=""):
    """Gives the running portal.  Its member is `portal.node`, and the Lender `portal.node.consortium`."""
    with Lender(build) as lender:
        lender.load(debts)
        with Portal(lender.node, more) as running:
            yield running
