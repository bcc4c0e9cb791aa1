"""A client finds its node again after a connection that ended before the greeting."""
import json
import subprocess

from consortium import Consortium, expect, wait_until
from machine import Machine
from privacy import CASE, agreement, prepare


def redial(build, _rng):
    """A client finds its node again after a connection that ended before the greeting."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        node = consortium["creditor"]
        machine = Machine(node)
        faulty, node.environment = {**consortium.environment, **node.environment}, {}  # the client's machine
        consortium.start()
        prepare(consortium)
        argv = node.command("feed", follow=True, json=True, timeout=8)
        with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, env=faulty) as follower:
            try:
                follower.stdout.readline()
                node.kill()
                machine.break_next_send()
                consortium.start()
                wait_until(machine.send_was_broken, 30, "the follower to call again")
                agreement(consortium, CASE)
                pages = (json.loads(line) for line in follower.stdout)
                expect(any(leaf["type"] == "AGREEMENT" for page in pages for leaf in page.get("leaves", ())),
                       "the follower never reached the node again")
            finally:
                follower.kill()
