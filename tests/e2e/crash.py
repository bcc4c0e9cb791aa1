"""Crashes lose nothing that was acknowledged, double nothing, and stop nobody who can go on."""
import contextlib
import datetime
import functools
import glob
import json
import os
import random
import subprocess
import time

import small
import synthetic
from consortium import Consortium, Failure, expect, sized, tail
from machine import Machine

CASES = sized(200, 4000)
POWER_CUTS = sized(3, 20)
PARTS = sized(16, 40)  # of the log; more than there are faults, as an import can end before its fault comes


def books(node):
    """What every case is, whatever block or leaf it is in: the facts to compare two ledgers by."""
    rows = node.ask("query", seconds=300)
    cases = rows["cases"] if isinstance(rows, dict) else rows
    keep = ("case", "stage", "holder", "principal_minor", "fee_minor", "cost_minor", "owed_minor", "paid_minor",
            "unapplied_minor", "holds", "placement", "placements",
            "recalls", "penalty_on", "paid_on", "reporting", "charged_off", "entries", "duplicates", "violations",
            "denials", "leaves", "next_due")
    return {case["case"]: {k: case[k] for k in keep if k in case} for case in cases}


def same_books(a, b, what):
    expect(a, f"{what}: there are no cases to compare")
    expect(a.keys() == b.keys(), f"{what}: {len(a)} cases in one, {len(b)} in the other")
    for case, facts in a.items():
        expect(facts == b[case], f"{what}: case {case} differs: {facts} and {b[case]}")


def no_doubles(books_):
    doubled = [case for case, facts in books_.items() if facts.get("duplicates")]
    expect(not doubled, f"{len(doubled)} cases hold an entry twice, first '{doubled[:1]}'")


def start_import(consortium, path, **options):
    argv = consortium["creditor"].command("import", path, map=small.MAP, quarantine=path + ".quarantine", timeout=120,
                                          json=True, **options)
    return subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def finish_import(process):
    out, err = process.communicate(timeout=300)
    expect(process.returncode == 0 or (process.returncode == 8 and json.loads(out)["rejected"] == 0),
           f"the import ended with {process.returncode}: {(err + out).strip()[-400:]}")
    return json.loads(out)


def written(node):
    """Bytes in the write-ahead log of the node's store."""
    size = 0
    for path in glob.glob(os.path.join(node.dir, "data", "*.log")):
        with contextlib.suppress(FileNotFoundError):
            size += os.path.getsize(path)
    return size


def strike(consortium, path, faults):
    """Imports the log part by part, and calls each of `faults` while an import is under way. Then imports the rest."""
    creditor, faults = consortium["creditor"], list(faults)
    for part in range(1, PARTS + 1):
        day = str(synthetic.FIRST + datetime.timedelta(synthetic.DAYS * part // PARTS))
        small.rows_until(path, path + ".part", day)
        consortium.agree(120)
        before = written(creditor)
        with start_import(consortium, path + ".part", until=day, envelope=sized(4, 100)) as importing:
            try:
                while written(creditor) == before and importing.poll() is None:
                    time.sleep(0.001)
                if importing.poll() is None and faults[0]():
                    faults.pop(0)
                finish_import(importing)
            except Failure as failure:
                states = [(node.member, node.status(), tail(node.log)) for node in consortium.nodes]
                raise Failure(f"{failure}; the members: {states}") from None
            finally:
                importing.kill()
        # Whatever the import was told is final is there: a second one has nothing to send.
        again = json.loads(small.import_log(consortium, path + ".part", until=day, json=True).stdout)
        expect(again["sent"] == 0, f"{again['sent']} entries up to {day} were final and are gone")
        if not faults:
            small.import_log(consortium, path)
            return
    raise Failure(f"{len(faults)} faults never met an import under way")


def kill(consortium, victims):
    for node in victims:
        node.process.kill()
    for node in victims:
        node.process.wait()
    consortium.start(*(node.member for node in victims))
    return True


def quiet_books(build, path_of, cases, rng_seed):
    """The books of the same log on a consortium where nothing went wrong."""
    with Consortium(build) as calm:
        calm.start()
        small.prepare(calm)
        small.import_log(calm, path_of(calm, cases, random.Random(rng_seed)))
        calm.agree()
        return books(calm["creditor"])


def the_log(consortium, cases, rng):
    return small.log(consortium, "crash.csv", cases, rng)


def crash(build, rng):
    """kill -9 during an import loses and doubles nothing."""
    seed = rng.getrandbits(32)
    with Consortium(build) as consortium:
        consortium.start()
        small.prepare(consortium)
        path = the_log(consortium, CASES, random.Random(seed))
        victims = [[node] for node in consortium.nodes] + [consortium.nodes]
        strike(consortium, path, [functools.partial(kill, consortium, nodes) for nodes in victims])
        agreed = consortium.agree(120)
        after = books(consortium["creditor"])
        no_doubles(after)
        # Once more with everything up: the import finds all of its rows there.
        small.import_log(consortium, path)
        expect(consortium.agree()["state_root"] == agreed["state_root"], "a second import changed the state")
    same_books(after, quiet_books(build, the_log, CASES, seed), "after crashes and without")
    print(f"{sum(map(len, victims))} kills, {len(after)} cases")


def powercuts(build, rng):
    """Power cuts at all members lose nothing that was acknowledged.

    The power fails for all members at once, again and again: what was acknowledged was on their disks."""
    harmed = []
    with Consortium(build) as consortium:
        node = consortium["creditor"]
        machines = [Machine(each) for each in consortium.nodes]
        consortium.start()
        small.prepare(consortium)

        def cut():
            """Cuts count from the first one that met a store while it wrote."""
            first, second = rng.sample(machines, 2)
            first.halt_while_writing(inside=True)
            second.halt_while_writing()
            consortium.kill_all()
            harmed.extend(file for machine in machines for file in machine.cut_power(rng))
            consortium.start()
            return any(".log " in file for file in harmed)

        strike(consortium, the_log(consortium, CASES, rng), [cut] * POWER_CUTS)
        no_doubles(books(node))
        consortium.agree(120)
        consortium.stop()
        for each in consortium.nodes:
            consortium.tool("audit", each.dir)
    print("\n".join(harmed))


def stands_still(consortium, member, seconds):
    height = consortium[member].height()
    time.sleep(seconds)
    expect(consortium[member].height() == height, f"{member} made blocks with two members down")


def minority(build, rng):
    """The ledger runs with one of four down, and halts with two."""
    with Consortium(build) as consortium:
        consortium.start()
        small.fill(consortium, 10, rng)
        consortium["bureau"].kill()
        small.import_log(consortium, small.log(consortium, "one-down.csv", 20, rng))
        three = consortium.agree()
        consortium["agency-b"].kill()
        height = consortium["creditor"].height()
        path = small.log(consortium, "two-down.csv", 20, rng)
        done = small.try_import(consortium, path, timeout=2, seconds=120)
        expect(done.returncode != 0, "an import was acknowledged with two of four members down")
        stands_still(consortium, "creditor", 1)
        expect(consortium["creditor"].height() == height, "a block became final with two of four members down")
        said = consortium["creditor"].status()
        expect(said["waiting_for"], "the status does not say what the node waits for")
        down = sorted(m["id"] for m in said["members"] if not m["up"] and not m.get("self"))
        expect(down == ["agency-b", "bureau"], f"the status says {down} are down, not agency-b and bureau")
        expect(said["room_left"].startswith("ledger "), f"the status does not say what room is left: {said['room_left']}")
        consortium.start("agency-b", "bureau")
        small.import_log(consortium, path, timeout=60)
        back = consortium.agree()
        expect(back["height"] > three["height"], "no progress after the members came back")
        no_doubles(books(consortium["creditor"]))
        print(f"two down: '{said['waiting_for']}'")
