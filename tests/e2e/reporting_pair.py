"""A creditor that has reported five consumers' debts to a bureau, and the pages of both."""
import contextlib
import datetime
import pathlib
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

import serving
import small
from consortium import Consortium, wait_until

POLICY = """policy: cards
version: 1
title: reported at once
law: us-consumer
rules:
  - {id: furnish, citation: a test, stages: open, when: {since: due_on, days: 1}, do: furnish_eligible}
"""
# Account number, first name, last name and date of birth.  Each owes $900.
CONSUMERS = (("P-1", "Nora", "Vellan", "1984-02-14"), ("P-2", "Omar", "Tessin", "1975-07-01"), ("P-3", "Ida", "Marrow", "1990-11-30"),
             ("P-4", "Luis", "Okarro", "1968-03-09"), ("P-5", "Wen", "Halvard", "1981-05-22"))
LETTER = ("letter.txt", b"To whom it may concern: I have never had this card.\n")


class Pair(NamedTuple):
    consortium: Any
    furnisher: Any  # a serving.Server, as is the bureau
    bureau: Any
    file: bytes  # what the creditor would have sent by SFTP
    numbers: dict[str, str]  # the reported account number, by last name


def last_month() -> datetime.date:
    """The last day of the month before that of the file."""
    return datetime.date.fromisoformat(serving.today(-1)).replace(day=1) - datetime.timedelta(1)


def report(consortium: Any) -> bytes:
    creditor, folder = consortium["creditor"], pathlib.Path(consortium.base)
    began, due = serving.today(-5), serving.today(-50)
    rows = "Invoice,Customer No,First Name,Last Name,Date of Birth,SSN,Street,City,State,ZIP,Invoice Date,Due Date,Balance,Product,DOFD\n"
    for place, (number, first, last, born) in enumerate(CONSUMERS, 1):
        rows += (f"{number},K{place},{first},{last},{born},078-05-112{place},{place} Mill Road,Austin,TX,78701,{serving.today(-80)},{due},"
                 f"900.00,credit card,{due}\n")
    (folder / "policy.yaml").write_text(POLICY)
    (folder / "list.csv").write_text(rows)
    creditor.run("policy", "publish", str(folder / "policy.yaml"))
    plan = re.findall(r"[0-9a-f]{64}", creditor.run("law", "adopt", "US-TX", "--accept-unreviewed").stdout)[0]
    consortium.agree()
    consortium["bureau"].run("law", "approve", plan)
    consortium.agree()
    creditor.run("reconcile", str(folder / "list.csv"), "--yes", "--class", "consumer", currency="USD", jurisdiction="US", as_of=began)
    for number, *_ in CONSUMERS:
        creditor.run("submit", "NOTICE", "--set", "kind=negative", "--set", "channel=letter", case=number, date=began)
    creditor.run("day", "close", catch_up=True)
    # The same records, dated a month earlier, stand for the last file, so that there is a payment history.
    profile, earlier = f"{small.EXAMPLES}/metro2/creditor.yaml", folder / "earlier.txt"
    creditor.run("metro2", "export", str(earlier), "--vault", profile=profile)
    earlier.write_text(earlier.read_text().replace(f"{datetime.date.fromisoformat(serving.today(-1)):%m%d%Y}", f"{last_month():%m%d%Y}"))
    creditor.run("metro2", "export", str(folder / "month.txt"), "--vault", "--record", profile=profile, previous=str(earlier))
    consortium.agree()
    return (folder / "month.txt").read_bytes()


@contextlib.contextmanager
def reported(build: str, rules: int | None = None) -> Iterator[Pair]:
    members = (("creditor", "creditor,servicer,admin"), ("bureau", "bureau"))
    with Consortium(build, members, rules=rules, seats=3, genesis_options=("--first-date", serving.today(-5))) as consortium:
        consortium.start()
        file = report(consortium)
        numbers = {line[231:256].strip().title(): line[42:72].strip() for line in file.decode().splitlines()[1:-1]}
        if rules is None:
            wait_until(lambda: consortium["bureau"].ask("metro2", "search", account=numbers["Vellan"]), 60, "the file at the bureau")
        with serving.Server(consortium["creditor"]) as furnisher, serving.Server(consortium["bureau"]) as bureau:
            yield Pair(consortium, furnisher, bureau, file, numbers)
