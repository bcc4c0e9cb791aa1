"""Seven accounting systems' exports give their sums through `tally reconcile FILE --yes`."""
import os
import re

from consortium import Skip, shared
from receivables import TODAY, check_bridge, creditor, net_of, same, tally


def list_layouts(build, rng):
    folder = shared("data/receivables-layouts")
    if TODAY.isoformat() < "2026-11-30":
        raise Skip("the lists are dated after today")
    with open(os.path.join(folder, "README.md"), encoding="utf-8") as file:
        sums = re.findall(r"^\| `(\S+)` .*\| ([\d,.]+) \|$", file.read(), re.MULTILINE)
    same(len(sums), 7, "layouts")
    for name, total in sums:
        with creditor(build) as node:
            check_bridge(tally(node, "reconcile", os.path.join(folder, name), "--yes"))
            nets = [net_of(case) for case in node.ask("query")]
            same((sorted(net for net in nets if net > 0), sum(nets)),
                 ([90000, 98025, 120000, 360050], int(re.sub(r"\D", "", total))), name)
