"""A sole voter whose data folder is gone or outdated refuses work and backups, and goes on when the folder is back."""
import os
import shutil

from alone import make_key, refused
from consortium import Consortium, expect, tail


def stalls(consortium, node, backup):
    consortium.start()
    said = node.status()["waiting_for"]
    expect("missing from its data folder" in said, f"the node waits for: {said!r}")
    expect("final-blocks-missing" in tail(node.log), f"the log does not say why: {tail(node.log)}")
    refused(consortium, backup, 11, "missing from its data folder")
    for words in (("report", "aging"), ("work",), ("day", "close", "--until", "2000-01-06")):
        done = node.run(*words, check=False)
        expect(done.returncode == 11 and "missing from its data folder" in done.stderr, f"an answer from what is left: {done}")
    consortium.stop()


def goes_on(consortium, node, day):
    consortium.start()
    expect(not node.status().get("waiting_for"), f"a whole store is doubted: {node.status()}")
    node.run("day", "close", until=day)


def lost_store(build, _rng):
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        node = consortium["creditor"]
        data, older, current = (os.path.join(node.dir, name) for name in ("data", "older", "current"))
        backup = ("backup", "make", node.dir, consortium.base, "--for", make_key(consortium) + ".pub", "--keep", "1")
        goes_on(consortium, node, "2000-01-03")
        consortium.kill_all()
        shutil.copytree(data, older)
        goes_on(consortium, node, "2000-01-05")
        consortium.stop()
        os.rename(data, current)
        stalls(consortium, node, backup)
        refused(consortium, backup, 11, "its ledger is empty")
        shutil.rmtree(data)
        os.rename(older, data)
        stalls(consortium, node, backup)
        shutil.rmtree(data)
        os.rename(current, data)
        goes_on(consortium, node, "2000-01-07")
        consortium.tool(*backup)
