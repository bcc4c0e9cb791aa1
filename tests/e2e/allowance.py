"""A member adds only so much to the ledger a day: its program is told, and its clerks go on."""
import os

import small
from consortium import PAIR, Consortium, expect


def allowance(build, rng):
    """A member's daily allowance stops its import and no one else."""
    with Consortium(build, members=PAIR) as consortium:
        for node in consortium.nodes:
            with open(os.path.join(node.dir, "tallyd.conf"), "a") as f:
                f.write("member-mib-a-day: 1\n")
        consortium.start()
        small.prepare_plain(consortium)
        done = small.try_import(consortium, small.log(consortium, "too-much.csv", 4000, rng))
        expect(done.returncode != 0 and "member-mib-a-day" in done.stderr, f"4,000 cases fit into a day of 1 MiB: {done}")
        consortium["creditor"].run("day", "close", until="2000-01-05")
        consortium["agency-a"].run("submit", "PLACEMENT_STANDING", "--set", "accepts=false", "--set",
                                   "from_on=2000-01-01", "--set", "terms=test", date="2000-01-06")
        consortium.agree()
        consortium.stop()
