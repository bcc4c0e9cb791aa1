"""A sole voter whose data folder is gone or outdated says so, and goes on when the folder is back."""
import os
import shutil

from consortium import Consortium, expect, tail


def stalls(consortium, node):
    consortium.start()
    said = node.status()["waiting_for"]
    expect("missing from its data folder" in said, f"the node waits for: {said!r}")
    expect("final-blocks-missing" in tail(node.log), f"the log does not say why: {tail(node.log)}")
    consortium.stop()


def goes_on(consortium, node, day):
    consortium.start()
    expect(not node.status().get("waiting_for"), f"a whole store is doubted: {node.status()}")
    node.run("day", "close", until=day)


def lost_store(build, _rng):
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        node = consortium["creditor"]
        data, older, current = (os.path.join(node.dir, name) for name in ("data", "older", "current"))
        goes_on(consortium, node, "2000-01-03")
        consortium.kill_all()
        shutil.copytree(data, older)
        goes_on(consortium, node, "2000-01-05")
        consortium.stop()
        os.rename(data, current)
        stalls(consortium, node)
        shutil.rmtree(data)
        os.rename(older, data)
        stalls(consortium, node)
        shutil.rmtree(data)
        os.rename(current, data)
        goes_on(consortium, node, "2000-01-07")
