"""--keep removes only older backups of its ledger and member, whatever the path, the clock or the names say."""
import hashlib
import json
import os
import pathlib
import shutil
import subprocess

from alone import make_key, refused
from consortium import Consortium, expect
from machine import FILE, FILES, HEAD

ONE = (("creditor", "creditor,servicer"),)
YEAR_MS = 365 * 86400 * 1000


class Backups:
    def __init__(self, consortium):
        self.consortium, self.node, self.key = consortium, consortium.nodes[0], make_key(consortium)
        self.base = pathlib.Path(consortium.base)

    def folder(self, name):
        (self.base / name).mkdir()
        return self.base / name

    def words(self, target, *more):
        return ["backup", "make", self.node.dir, str(target), "--for", self.key + ".pub", *more]

    def make(self, target, keep=None, clock_ms=0, **variables):
        """The new file; the whole answer is in self.answer."""
        if clock_ms:
            (self.base / "clock").write_bytes(HEAD.pack(clock_ms, 0) + bytes(FILES * FILE.size))
            variables.update(LD_PRELOAD=os.path.join(self.consortium.build, "tests", "e2e", "libtally_faults.so"),
                             TALLY_FAULTS=str(self.base / "clock"))
        words = self.words(target, "--json", *(("--keep", str(keep)) if keep else ()))
        done = subprocess.run([self.consortium.tally_path, *words], cwd=self.base, capture_output=True, text=True,
                              env={**self.consortium.environment, **variables}, check=False)
        expect(done.returncode == 0, f"the backup to {target} failed: {done.stdout}{done.stderr}")
        self.answer = json.loads(done.stdout)
        return (self.base / self.answer["file"]).resolve()


def holds(folder, *files):
    expect(sorted(os.listdir(folder)) == sorted(f.name for f in files),
           f"{folder} has {sorted(os.listdir(folder))}, not {sorted(f.name for f in files)}")


def status_is_current(b):
    expect(b.node.status()["last_backup"].startswith("none"), "the status names a backup before there is one")
    day = b.make(b.folder("status")).name[len("creditor-"):][:10]
    expect(b.node.status()["last_backup"][:7] >= day[:7] and "none" not in b.node.status()["last_backup"],
           "the status does not name the new backup")


def spellings(b):
    folder = b.folder("paths")
    (b.base / "link").symlink_to(folder)
    for target in (f"{folder}/", "paths//", "./paths/.", "link", "link/../paths"):
        holds(folder, b.make(target, keep=1))


def clocks(b):
    folder = b.folder("clocks")
    ahead = b.make(folder, clock_ms=YEAR_MS)
    now = b.make(folder, TALLY_KEEP="1")
    again = b.make(folder)
    expect(ahead.name > again.name != now.name, f"the clock was not ahead, or a name came twice: {ahead} {again}")
    holds(folder, ahead, now, again)
    behind = b.make(folder, keep=2, clock_ms=-YEAR_MS)
    holds(folder, again, behind)
    holds(folder, behind, b.make(folder, keep=2))


def damage(b):
    folder = b.folder("damage")
    good, bad = b.make(folder), b.make(folder)
    os.truncate(bad, 1000)
    holds(folder, good, bad, b.make(folder, keep=2))
    expect(b.answer["kept_damaged"] == 1, f"the damaged backup is not reported: {b.answer}")
    holds(folder, b.make(folder, keep=1))


def without_label(path):
    """A file with the head and the sum of release 0.2.0."""
    body = b"tallystick/backup/v1".ljust(32, b"\0") + bytes(300)
    body += (len(body) + 40).to_bytes(8, "big")
    path.write_bytes(body + hashlib.sha256(body).digest())
    return path


def others(b, trial):
    folder = b.folder("shared")
    foreign = trial.make(folder)
    old = without_label(folder / "creditor-2020-01-01T0000Z.backup")
    named = b.make(folder / "before-upgrade.backup")
    link = folder / "creditor-2020-01-02T0000Z.backup"
    link.symlink_to(named)
    b.make(folder).rename(folder / "creditor-2099-01-01T0000Z.backup")
    content = foreign.read_bytes()
    holds(folder, foreign, old, named, link, b.make(folder, keep=1))
    expect((b.answer["removed"], b.answer["kept_unknown"]) == (1, 1), f"the answer is {b.answer}")

    refused(b.consortium, b.words(foreign), 6, "another ledger")
    refused(b.consortium, b.words(b.key), 6, "not a backup")
    expect(foreign.read_bytes() == content, "the other ledger's backup was changed")
    content = old.read_bytes()
    b.make(old)
    expect(pathlib.Path(f"{old}.1").read_bytes() == content, "a backup of 0.2.0 was replaced")


def missing_disk(b):
    """An empty mount point gives no backup, so it costs no good one."""
    folder = b.folder("disks")
    good = b.make(folder)
    for part in (pathlib.Path(b.node.dir, name) for name in ("vault", "data")):
        part.rename(b.base / "away")
        part.mkdir()
        done = b.consortium.tool(*b.words(folder, "--keep", "1"), check=False)
        expect(done.returncode != 0 and part.name in done.stderr, f"without {part}: {done.returncode} {done.stderr}")
        holds(folder, good)
        shutil.rmtree(part)
        (b.base / "away").rename(part)


def retention(build, rng):
    with Consortium(build, members=ONE) as real, Consortium(build, members=ONE) as trial:
        b = Backups(real.start())
        status_is_current(b)
        real.stop()  # the node would refuse a request from a wrong clock
        spellings(b)
        clocks(b)
        damage(b)
        others(b, Backups(trial.start()))
        missing_disk(b)
