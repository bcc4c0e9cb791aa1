"""The real sample of road-traffic fines: the ledger decides what an independent count says."""
import collections
import contextlib
import datetime
import gzip
import hashlib
import json
import os
import random
import subprocess
import sys
import tempfile

import crash
import small
from consortium import TRIO, Consortium, expect, shared, sized

HERE = os.path.dirname(os.path.abspath(__file__))
COUNT = os.path.join(HERE, "..", "tools", "fines_matrix.py")
SAMPLE = "data/road-traffic-fines/road_fines_events_sample10k.csv.gz"
SALT = b"road-traffic-fines-demo"  # of the mapping under docs/examples
LAST_PENALTY = "2012-05-30"
# The one hand-off of strict that the town's own totals do not give: see docs/reference/contract.md.
BY_TABLE_ONLY = {"S117982": "the town asked 285.00 and was paid it, its table says 286.50"}
# Fines of the same amounts as two odd ones in the small sample, with the usual penalty, which must be the majority there, too.
USUAL = ("C17436", "C17727", "C10607", "C14575")
RESTART_AFTER = ("2004-06-30", "2009-02-28")
DISMISSED_TWICE = "S106487"  # the contract denies the second dismissal, which lies between the restarts


def sample():
    """The log, or Skip: data of others is not part of the project."""
    return shared(SAMPLE)


@contextlib.contextmanager
def sized_log(*also):
    """The path of a copy of the log, which has every 25th case at the small size."""
    with gzip.open(sample(), "rt", newline="") as source:
        head, *lines = source
    names = list(dict.fromkeys(line.split(",")[0] for line in lines))
    chosen = {*names[::sized(25, 1)], *BY_TABLE_ONLY, *USUAL, *also}
    with tempfile.TemporaryDirectory(prefix="tally-") as folder:
        path = os.path.join(folder, "fines.csv.gz")
        with gzip.open(path, "wt", newline="", compresslevel=1) as out:
            out.writelines([head, *(line for line in lines if line.split(",")[0] in chosen)])
        yield path


def count(path, *words):
    return subprocess.run([sys.executable, COUNT, path, *words], capture_output=True, text=True, check=True).stdout


def case_id(name):
    """The ledger's id of a case of the source, as docs/reference/mapping.md says it is made."""
    return hashlib.sha256(b"tallystick/import-case/v1\0" + len(SALT).to_bytes(8, "big") + SALT
                          + name.encode()).hexdigest()[:32]


def handed_over(cases):
    """Ids of cases an agency holds at the end of the calendar, penalty by the last recorded batch."""
    return {c["case"] for c in cases if c["holder"] != c["owner"] and c.get("penalty_on", "9999") <= LAST_PENALTY}


def matrix(chosen, recorded, total):
    tp = len(chosen & recorded)
    return {"tp": tp, "fp": len(chosen) - tp, "fn": len(recorded) - tp, "tn": total - len(chosen | recorded)}


def same_set(said, wanted, what):
    expect(said == wanted, f"{what}: {len(said - wanted)} too many {sorted(said - wanted)[:3]}, "
                           f"{len(wanted - said)} missing {sorted(wanted - said)[:3]}")


class Penalties:
    """The town's penalties, and which of their amounts a tariff table can give.

    Some fines of one amount became different totals in the town's records, so no table from fine to
    total matches all of them; the best one matches all but `odd`."""

    def __init__(self, path):
        self.rows = {}
        for line in count(path, "--list", "penalty").split():
            name, *row = line.split(",")
            self.rows[case_id(name)] = row
        self.odd = set()

    def check(self, cases):
        """Every penalty on its day, and no other; amounts as near the town's as a table can be.

        The town added some to fines it had dismissed before; the ledger does not."""
        void = {c["case"] for c in cases if c["stage"] == "cancelled" and c["fees"] == 0}
        rows = {k: row for k, row in self.rows.items() if k not in void}
        said = {c["case"]: c for c in cases if c["fees"] > 0}
        same_set({(k, c["penalty_on"]) for k, c in said.items()}, {(k, row[0]) for k, row in rows.items()},
                 "penalties (case, day)")
        self.odd = {k for k, c in said.items()
                    if c["principal_charged_minor"] + c["fee_charged_minor"] != int(rows[k][2])}
        usual = collections.defaultdict(collections.Counter)
        for _, fine, total in rows.values():
            usual[fine][total] += 1
        least = sum(sum(c.values()) - max(c.values()) for c in usual.values())
        expect(len(self.odd) == least,
               f"{len(self.odd)} penalties differ in amount from the town's, {least} is what no table can avoid")
        print(f"{len(said)} penalties on their day; {len(self.odd)} amounts no table can match; "
              f"{len(self.rows) - len(rows)} of dismissed fines left out")


def imported(build, path, policy, wanted):
    """The cases after the log was imported under `policy`; every row is accounted for, all nodes agree."""
    with Consortium(build, members=TRIO) as consortium:
        consortium.start()
        small.prepare(consortium, policy)
        said = json.loads(small.import_log(consortium, path, json=True).stdout)
        expect(said["rows"] == wanted["rows"] == said["mapped"] + said["skipped"] + said["rejected"],
               f"{policy}: rows do not add up: {said}")
        consortium.agree()
        notes = {n.run("checkpoint").stdout.split("\n\n")[0] for n in consortium.nodes}
        expect(len(notes) == 1, f"the nodes print different checkpoints: {notes}")
        cases = consortium["agency-a"].ask("query")
    expect(len(cases) == wanted["cases"], f"{policy}: {len(cases)} cases on the ledger, not {wanted['cases']}")
    print(f"{policy}: {said['sent']} entries in {said['time_ms']} ms")
    return cases


def fines(build, _rng):
    """Decisions on real fines equal an independent count."""
    with sized_log() as path:
        as_counted(build, path)


def as_counted(build, path):
    wanted = json.loads(count(path, "--json"))
    ids = {kind: {case_id(name) for name in count(path, "--list", kind).split()}
           for kind in ("conservative", "strict", "recorded")}
    penalties = Penalties(path)

    cases = imported(build, path, "conservative", wanted)
    penalties.check(cases)
    chosen = handed_over(cases)
    same_set(chosen, ids["conservative"], "hand-offs of conservative")
    found = matrix(chosen, ids["recorded"], len(cases))
    expect(found == wanted["conservative"], f"conservative: {found}, the independent count {wanted['conservative']}")
    print(f"conservative: {found}")

    cases = imported(build, path, "strict", wanted)
    chosen = handed_over(cases)
    known = {case_id(name) for name in BY_TABLE_ONLY}
    same_set(chosen, ids["strict"] | known, "hand-offs of strict")
    expect(known <= penalties.odd - ids["strict"], "the stated difference of strict is none: state it no longer")
    print(f"strict: {matrix(chosen, ids['recorded'], len(cases))}, the independent count {wanted['strict']}")
    for name, why in BY_TABLE_ONLY.items():
        print(f"strict: {name} is handed over by the table alone: {why}")


def shadow(node, *words, **options):
    """Ids of the cases that `tally policy diff` lists, and the rows."""
    rows = node.ask("policy", "diff", *words, **options)
    return {row["case"] for row in rows}, rows


def policydiff(build, _rng):
    """`policy diff` lists the cases on which two counts differ.

    The cases that another policy would hand over, or would not, are those of two independent counts."""
    with sized_log() as path, Consortium(build, members=TRIO) as consortium:
        consortium.start()
        small.prepare(consortium)
        small.import_log(consortium, path)
        consortium.agree()
        node = consortium["agency-b"]
        before = node.status()
        # A hand-over is looked at 210 days after the penalty, if the calendar goes on that long.
        last = datetime.date.fromisoformat(before["business_date"]) - datetime.timedelta(days=210)
        ids = {kind: {case_id(name) for name in count(path, "--list", kind, "--last-penalty", str(last)).split()}
               for kind in ("conservative", "strict")}
        wanted = (ids["conservative"] ^ ids["strict"]) | {case_id(name) for name in BY_TABLE_ONLY}

        export = os.path.join(consortium.base, "ledger.export")
        small.export(consortium, export)
        listed, rows = shadow(node, "conservative", "strict", ledger=export)
        same_set(listed, wanted, "cases whose hand-over another policy changes")
        placed = {side: {r["case"] for r in rows if r["under_" + side] == "placed"} for side in "ab"}
        same_set(placed["a"], ids["conservative"] & wanted, "cases that only conservative hands over")
        same_set(placed["b"], wanted - ids["conservative"], "cases that only strict hands over")
        for row in rows:
            expect(row["only"] in "ab" and row["type"].startswith("PLACEMENT_"), f"no decision about custody: {row}")

        same = shadow(node, "fines@1", os.path.join(small.EXAMPLES, "policies", "fines-strict.yaml"))[1]
        expect(same == rows, "the node's own ledger and its export give different lists")
        expect(shadow(node, "fines", "conservative", about="decisions")[0] == set(),
               "the policy that was published differs from itself")
        after = node.status()
        expect({k: before[k] for k in ("log_size", "log_root", "state_root")}
               == {k: after[k] for k in ("log_size", "log_root", "state_root")}, "a shadow run touched the ledger")
        agency = consortium["agency-b"]
        agency.stop()
        stopped = json.loads(consortium.tool("policy", "diff", "conservative", "strict", "--ledger", agency.dir,
                                             "--json").stdout)
        expect(stopped == rows, "a stopped node's directory and its export give different lists")
    print(f"{len(listed)} of {len(rows)} decisions' cases: as two independent counts differ")


def history(node, name):
    """A case's story without the places it happens to stand at."""
    steps = node.ask("case", "history", name, map=small.MAP)
    return [{k: v for k, v in step.items() if k not in ("leaf", "envelope", "inputs")} for step in steps
            if not step["type"].startswith("VAULT_")]


def told(build, path, names, envelope, restarts):
    """Books and stories after an import in envelopes of `envelope` entries, all nodes restarted after each date.

    The stories are those of `names`, and of a case with a denied row, which every import reports and none records."""
    with Consortium(build) as consortium:
        consortium.start()
        small.prepare(consortium)
        for day in restarts:
            head = os.path.join(consortium.base, f"until-{day}.csv")
            small.rows_until(path, head, day)
            small.import_log(consortium, head, envelope=envelope, until=day)
            consortium.stop()
            consortium.start()
        said = small.import_log(consortium, path, envelope=envelope).stderr
        expect(" denied: " in said, f"the denied row of {DISMISSED_TWICE} was not tried: {said}")
        agreed = consortium.agree(120)
        node = consortium["creditor"]
        # An account number goes to the vault if its case is placed when an import ends, which adds records.
        books = {case: {k: v for k, v in facts.items() if k not in ("entries", "leaves")} for case, facts in crash.books(node).items()}
        expect(not any(facts["denials"] for facts in books.values()), "a denied row is on the ledger")
        return books, {name: history(node, name) for name in sorted({*names, DISMISSED_TWICE})}, agreed


def names_in(path):
    with gzip.open(path, "rt") as log:
        return sorted({row.split(",")[0] for row in log.read().splitlines()[1:]})


def reimport(build, rng):
    """Block boundaries and restarts do not change the result."""
    with sized_log(DISMISSED_TWICE) as path:
        names = rng.sample([n for n in names_in(path) if n[:1].isalpha() and n[1:].isdigit()], sized(10, 200))
        once = told(build, path, names, 1024, ())
        again = told(build, path, names, random.Random(rng.random()).randrange(50, 400), RESTART_AFTER)
    for name, wanted in once[1].items():
        expect(again[1][name] == wanted, f"the story of case {name} differs between the runs")
    crash.same_books(once[0], again[0], "one run and another with other blocks and restarts")
    print(f"{len(once[0])} cases equal; {len(once[1])} stories equal; heights {once[2]['height']} and {again[2]['height']}")
