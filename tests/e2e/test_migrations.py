"""The databases that each release stored are migrated whole, also if the program is killed or two run at once."""
import contextlib
import datetime
import itertools
import os
import pathlib
import shutil
import signal
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterator
from typing import Any

from consortium import COMMAND_SECONDS, expect, shared, sized, wait_until

PACKS = ("v2-bba9788/alone", "v3-d071170/office", "v4-83a236f/office", "v5-000bd73/office")
OFFICE_CLOCK = datetime.datetime(2031, 3, 4, 18, tzinfo=datetime.UTC)
STORED = ("acme/records/*.db*", "acme/records/witness", "acme/records-witness", "home/.local/share/tallystick/*.db*")
RECORDS = ("part, number FROM step", "* FROM debtor_link", "id, reason FROM bank_entry", "id, detail FROM message", "* FROM given",
           "case_id FROM label", "* FROM restore_step")
BOOK = ("format FROM progress", "* FROM payment", "* FROM posting", "* FROM tie", "* FROM agreement_share",
        "* FROM due_date", "case_id, number FROM name")


def rows(path: pathlib.Path, queries: tuple[str, ...]) -> dict[str, list[Any]]:
    with contextlib.closing(sqlite3.connect(path)) as db:
        return {query: sorted(db.execute(f"SELECT {query}"), key=repr) for query in queries}


class Member:
    """A release's member with its clerk's home folder, whose databases can be put back as the release left them."""

    def __init__(self, build: str, folder: pathlib.Path) -> None:
        self.build, self.folder = os.path.abspath(build), folder
        self.book: pathlib.Path | None = None
        self.released = {path: path.read_bytes() for path in self.files()}
        self.env = {key: value for key, value in os.environ.items() if not key.startswith(("XDG_", "TALLY_"))}
        self.env.update(HOME=str(folder / "home"), TALLY_NODE=f"ipc://{folder}/acme/api.sock", TALLY_GENESIS="acme/genesis.tally",
                        TALLY_KEY="acme/keys/author-main.key", ASAN_OPTIONS="verify_asan_link_order=0", LD_PRELOAD="")
        shutil.rmtree(folder / "home/.config")
        if folder.name == "office":
            (folder / "shift").write_bytes(int(OFFICE_CLOCK.timestamp() - time.time()).to_bytes(8, sys.byteorder, signed=True))
            self.env.update(LD_PRELOAD=f"{self.build}/cli/libtally_demo_clock.so", TALLY_DEMO_CLOCK=str(folder / "shift"))

    def files(self) -> list[pathlib.Path]:
        return [path for pattern in STORED for path in self.folder.glob(pattern)]

    def put_back(self) -> None:
        for path in self.files():
            path.unlink()
        for path, content in self.released.items():
            path.write_bytes(content)

    def start(self, *words: str, kill_at: int = 0) -> subprocess.Popen[str]:
        killer = {"LD_PRELOAD": f"{self.env['LD_PRELOAD']} {self.build}/tests/e2e/libtally_killer.so",
                  "TALLY_KILL_AT": str(kill_at), "TALLY_KILL_SYNCS": "1"} if kill_at else {}
        return subprocess.Popen([f"{self.build}/cli/tally", *words], cwd=self.folder, env=self.env | killer, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)

    def state(self) -> dict[str, Any]:
        """A whole run leaves one reporting database.  After a kill, another key's may stay until that key is used."""
        if self.book is None:
            [self.book] = self.folder.glob("acme/records/book-*.db")
        left = [path.name for path in self.folder.glob("home/.local/share/tallystick/*.db")]
        return rows(self.folder / "acme/records/records.db", RECORDS) | rows(self.book, BOOK) | {"in the home folder": left}


def was_killed(process: subprocess.Popen[str]) -> bool:
    said = process.communicate(timeout=COMMAND_SECONDS)[1]
    expect(process.returncode in (0, -signal.SIGKILL), f"tally ended with {process.returncode}: {said}")
    return process.returncode != 0


def answers(process: subprocess.Popen[str]) -> bool:
    process.communicate(timeout=COMMAND_SECONDS)
    return process.returncode == 0


@contextlib.contextmanager
def running(build: str, pack: str) -> Iterator[Member]:
    with tempfile.TemporaryDirectory() as name:
        with tarfile.open(shared(f"released/{pack}.tar.xz")) as tar:
            tar.extractall(name)
        member = Member(build, pathlib.Path(name, os.path.basename(pack)))
        with subprocess.Popen([f"{member.build}/node/tallyd", "acme"], cwd=member.folder, env=member.env,
                              stderr=subprocess.DEVNULL) as node:
            try:
                wait_until(lambda: answers(member.start("members")), COMMAND_SECONDS, "the node starts")
                member.put_back()
                yield member
            finally:
                node.terminate()


def compare(found: dict[str, Any], wanted: dict[str, Any], when: str) -> None:
    for what, value in found.items():
        expect(value == wanted[what], f"{when}: {what} is {value!s:.300}, not {wanted[what]!s:.300}")


def migrations(build: str, _rng: object) -> None:
    for pack in PACKS:
        with running(build, pack) as member:
            was_killed(member.start("book"))
            was_killed(member.start("book", "check"))
            wanted = member.state()
            expect(not wanted["in the home folder"] and wanted["case_id, number FROM name"], f"{pack} is not taken over")
            was_killed(member.start("book", "--book", "new.db"))
            compare(rows(member.folder / "new.db", BOOK), wanted, f"{pack}, built anew")

            member.put_back()
            for process in [member.start("book") for _ in range(2)]:
                was_killed(process)
            compare(member.state(), wanted, f"{pack}, with two programs")

            for step in itertools.count(1, sized(7, 1)):
                member.put_back()
                if not was_killed(member.start("book", kill_at=step)):
                    break
                was_killed(member.start("book"))
                compare(member.state(), wanted, f"{pack}, killed at step {step}")
            expect(step > 1, f"{pack}: nothing was killed")
            print(f"{pack}: {step} steps")
