"""The directory that release 0.4.0 left to a member gets its index of people, and keeps its debts, ties and holds."""
import contextlib
import sqlite3

from agencies import same
from consortium import shared
from test_rules_released import Stored


def people_released(build, _):
    with Stored(build, shared("released/v4-83a236f/alone.tar.xz")) as ledger:
        node = ledger["acme"]
        before = node.ask("query", limit=1000)
        node.run("work", **{"for": "letters"}, check=False)
        matched = node.ask("person", "match")
        same((matched["tied"], matched["denied"], node.ask("person", "questions")), (0, 0, []), "new keys, denials and questions")
        same(node.ask("query", limit=1000), before, "the debts")
        with contextlib.closing(sqlite3.connect(f"{node.dir}/records/records.db")) as records:
            [(debtors, people, waiting)] = records.execute(
                "SELECT count(*), count(DISTINCT r.person), (SELECT count(*) FROM person_unread) + (SELECT count(*) FROM person_unsettled)"
                " FROM person_debtor d JOIN person_record r ON r.id = d.record")
        same((debtors, waiting), (matched["debts"], 0), "the debtors in the index, and those that wait")
        print(f"{debtors} debts of {people} customers")
