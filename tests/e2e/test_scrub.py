"""Bits flip in the files of a running member of four: each is repaired, never read or alarmed, and none gives a wrong answer."""
import collections
import json
import pathlib
import random
import re
from collections.abc import Callable
from typing import Any

import join
import privacy
import small
from consortium import Consortium, Node, expect, sized, tail, wait_until
from governance import rotate
from test_documents import Papers, attach

SHARED = [f"c0ffee{number:026x}" for number in range(1, 4)]
UNSHARED = "c0ffee" + "f" * 26  # placed with nobody, so no other member has its person
VAULT_ALARM, READ_LOG_ALARM = 2, 8
JOURNAL_RECORD = 128


class Flip:
    def __init__(self, path: pathlib.Path, at: int, rng: random.Random) -> None:
        self.path, self.at, self.bit = path, at, 1 << rng.randrange(8)
        self.sound = path.read_bytes()[at]
        self.write(self.sound ^ self.bit)

    def write(self, byte: int) -> None:
        with open(self.path, "r+b") as file:
            file.seek(self.at)
            file.write(bytes([byte]))

    def undo(self) -> None:
        self.write(self.sound)

    def is_undone(self) -> bool:
        return self.path.read_bytes()[self.at] == self.sound

    def __str__(self) -> str:
        return f"bit {self.bit} of byte {self.at} in {self.path}"


def flip_in(folder: str, pattern: str, rng: random.Random) -> Flip:
    path = rng.choice(sorted(p for p in pathlib.Path(folder).glob(pattern) if p.is_file() and p.stat().st_size > 0))
    return Flip(path, rng.randrange(path.stat().st_size), rng)


def scrubs_fast(node: Node) -> None:
    join.configure(node, scrub_percent=100, scrub_seconds=1)


def counters(node: Node) -> dict[str, int]:
    expect(node.running(), f"{node.member} ended: {tail(node.log)}")
    done = node.run("status", check=False, json=True)
    found: dict[str, int] = json.loads(done.stdout or "{}").get("counters", {})
    return found


def scrubbed(node: Node) -> int:
    """Waits for a whole pass that began after this call, and for the repairs. Gives the alarms."""
    first = wait_until(lambda: counters(node), 120, "the node to answer")["scrub_passes"]

    def is_over() -> dict[str, int] | None:
        now = counters(node)
        return now if now and now["scrub_passes"] >= first + 2 and (now["damage_alarm"] or not now["damage_repairing"]) else None

    return int(wait_until(is_over, 180, "the scrub and its repairs")["damage_alarm"])


def events(node: Node, event: str) -> collections.Counter[str]:
    return collections.Counter(found[1] for line in join.said(node, event)
                               if (found := re.search(r'\bin="?([a-z -]+?)"?( reason=|$)', line.strip())))


class Victim:
    """The creditor, which is in a later epoch under new keys, and what it must answer."""

    def __init__(self, consortium: Consortium, rng: random.Random) -> None:
        self.consortium, self.rng, self.node = consortium, rng, consortium["creditor"]
        self.papers = Papers(consortium, rng)
        self.writes = 0
        scrubs_fast(self.node)
        consortium.start()
        small.fill(consortium, sized(5, 40), rng)
        privacy.prepare(consortium)
        for case in [*SHARED[:sized(1, 3)], UNSHARED]:
            privacy.agreement(consortium, case, "2013-12-31")
            privacy.put(self.node, case, privacy.PERSON)
        self.contract = self.papers.make("contract.pdf", 3000)
        attach(self.node, SHARED[0], "contract", self.contract)
        for case in SHARED[:sized(1, 3)]:
            privacy.submit(self.node, "PLACEMENT_OFFER", case, "2013-12-31", "agency=agency-a")  # which accepts all
        self.papers.arrives(consortium["agency-a"], SHARED[0], 1, self.contract)
        rotate(consortium, "creditor", "consensus,tls", voters=("agency-a", "agency-b", "bureau"))
        self.restart()  # which makes a table of the store's log
        self.right = self.answers()
        expect(None not in self.right.values(), f"a sound node does not answer: {self.right}")

    def restart(self) -> None:
        self.node.kill()
        self.consortium.start("creditor")

    def answers(self) -> dict[str, Any]:
        """None stands for a refusal."""
        def ask(*words: str, pick: Callable[[Any], Any] = lambda found: found) -> Any:
            done = self.node.run(*words, check=False, json=True)
            return pick(json.loads(done.stdout)) if done.returncode == 0 else None

        document = self.papers.get(self.node, SHARED[0], 1)
        return {"cases": ask("query", pick=lambda rows: {row["case"]: (row["stage"], row["owed_minor"], row["paid_minor"])
                                                         for row in rows if not row["case"].startswith("beef")}),
                "history": ask("case", "history", SHARED[0]),
                "document": (self.papers.base / "got").read_bytes() if document.returncode == 0 else None,
                "shared": privacy.person_at(self.node, SHARED[0]),
                "unshared": privacy.person_at(self.node, UNSHARED)}

    def check(self, flips: object, may_refuse: bool) -> None:
        for name, answer in self.answers().items():
            expect(answer == self.right[name] or (may_refuse and answer is None), f"after {flips}, {name} is {answer}")

    def write(self) -> None:
        self.writes += 1
        privacy.agreement(self.consortium, f"beef{self.writes:028x}", "2013-12-31")

    def flip_journal(self) -> tuple[Flip, bool]:
        """Mostly in a record. The rest of the file is zeros that wait for records."""
        path = pathlib.Path(self.node.dir, self.rng.choice(("journal-a", "journal-b")), "votes.journal")
        data = path.read_bytes()
        used = next((at for at in range(0, len(data), JOURNAL_RECORD) if data[at:at + JOURNAL_RECORD].count(0) > 120), len(data))
        at = self.rng.randrange(len(data) if self.rng.randrange(5) == 0 else used - JOURNAL_RECORD)
        return Flip(path, at, self.rng), at < used - JOURNAL_RECORD


def one_round(victim: Victim, pattern: str, crash: bool, outcomes: collections.Counter[tuple[str, str]]) -> None:
    """Flips a bit each in the ledger, the journal, the vault's keys and its blobs. With `crash`, the node dies before it knows."""
    node, rng = victim.node, victim.rng
    victim.write()
    found, repaired = events(node, "damage-found"), events(node, "damage-repaired")
    blobs = sorted(pathlib.Path(node.dir).glob("vault/blobs/*/*"))
    store = flip_in(node.dir + "/data", pattern, rng)
    journal, in_record = victim.flip_journal()
    key, blob = flip_in(node.dir, "vault-keys-?/vault-keys", rng), flip_in(node.dir, "vault/blobs/*/*", rng)
    flips = [str(flip) for flip in (store, journal, key, blob)]
    if crash:
        victim.restart()
    else:
        victim.check(flips, may_refuse=True)
    alarms = scrubbed(node)
    if alarms:
        expect(alarms == VAULT_ALARM and privacy.person_at(node, UNSHARED) is None, f"after {flips}, the alarms are {alarms}")
        expect("backup" in join.said(node, "damage-not-repaired")[-1], "the alarm does not name the backup")
        blob.undo()
        wait_until(lambda: counters(node).get("damage_alarm") == 0, 120, "the alarm to end")
        scrubbed(node)
    in_ledger = {"ledger", "write-ahead log"}
    if not in_ledger & set(events(node, "damage-repaired") - repaired):
        victim.restart()  # which reads all that the store ever reads
        scrubbed(node)
    victim.check(flips, may_refuse=False)
    keys = {path.read_bytes() for path in pathlib.Path(node.dir).glob("vault-keys-?/vault-keys")}
    expect(len(keys) == 1 and (not in_record or journal.is_undone()), f"a copy is still damaged after {flips}")
    found, repaired = events(node, "damage-found") - found, events(node, "damage-repaired") - repaired
    outcomes["ledger", "repaired" if in_ledger & set(repaired) else "never read"] += 1
    outcomes["journal", "repaired" if in_record else "never read"] += 1
    outcomes["vault keys", "repaired"] += 1
    # A client's read may have asked for the blob before the scrub came to it.
    replaced = ({"personal data", "document"} & set(found) or blobs != sorted(pathlib.Path(node.dir).glob("vault/blobs/*/*"))
                or blob.is_undone())
    outcomes["vault", "alarm" if alarms else "repaired" if replaced else "never read"] += 1


def read_log(victim: Victim, outcomes: collections.Counter[tuple[str, str]]) -> None:
    node = victim.node

    def reads() -> list[dict[str, Any]]:
        rows: list[dict[str, Any]] = node.ask("vault", "log")
        return rows

    right = reads()
    flip = flip_in(node.dir, "vault/reads.log", victim.rng)
    shown = reads()
    expect(all(row in right or row["purpose"] == "log-damaged" for row in shown), f"after {flip}, the read log is wrong")
    expect(any(row["purpose"] == "log-damaged" for row in shown), f"the read log hides {flip}")
    expect(scrubbed(node) == READ_LOG_ALARM, f"{flip} raised no alarm")
    expect("backup" in node.run("status", check=False).stdout.split("read log")[-1], "tally status does not name the backup")
    flip.undo()
    expect(scrubbed(node) == 0, "the alarm outlasts the damage")
    outcomes["read log", "alarm"] += 1


def scrub(build: str, rng: random.Random) -> None:
    with Consortium(build, after_keys=privacy.with_clerks, genesis_options=small.LAST_YEAR) as consortium:
        victim = Victim(consortium, rng)
        outcomes: collections.Counter[tuple[str, str]] = collections.Counter()
        plan = [("*.sst", False), ("*.log", False), ("MANIFEST-*", True)]
        plan += [(rng.choice(("*.sst", "*.sst", "*.log", "*")), rng.randrange(4) == 0) for _ in range(sized(0, 46))]
        for pattern, crash in plan:
            one_round(victim, pattern, crash, outcomes)
        for _ in range(sized(1, 4)):
            read_log(victim, outcomes)
        print("; ".join(f"{place}: {count} {outcome}" for (place, outcome), count in sorted(outcomes.items())))
        expect(outcomes["ledger", "repaired"] > 0, "no flip in the ledger needed a repair")
        consortium["bureau"].stop()  # so that nothing is final without the victim's vote
        victim.write()
        expect(consortium.agree()["blocks_from"] == 1, "a repair lost old blocks")
        consortium.stop()
        join.whole(consortium, victim.node.dir)
