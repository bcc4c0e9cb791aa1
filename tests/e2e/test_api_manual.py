"""The commands of docs/integrate/api.md run as they stand, with curl, and give the replies that the page shows."""
import json
import os
import pathlib
import re
import subprocess

from consortium import COMMAND_SECONDS, expect
from serving import Creditor, Server

PAGE = pathlib.Path(__file__).parents[2] / "docs/integrate/api.md"
BREAK = "--- next ---"


def steps():
    """Each command, with the reply that is shown after it, or None."""
    for kind, block in re.findall(r"```(sh|console)\n(.*?)```", PAGE.read_text(encoding="utf-8"), re.DOTALL):
        for step in [block] if kind == "sh" else re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
            command, *shown = re.split(r"^(?=[\[{])", step, maxsplit=1, flags=re.MULTILINE)
            if not command.startswith("tally serve"):
                yield command, json.loads(shown[0]) if shown else None


def is_part(shown, real):
    if isinstance(shown, dict):
        return isinstance(real, dict) and all(is_part(value, real.get(key)) for key, value in shown.items())
    if isinstance(shown, list):
        return isinstance(real, list) and all(any(is_part(one, other) for other in real) for one in shown)
    return shown == real


def api_manual(build, _):
    commands, shown = zip(*steps(), strict=True)
    for route in ("token add", "/v1/invoices", "/v1/payments", "/v1/cases/", "/v1/events", "/v1/permits"):
        expect(any(route in command for command in commands), f"the page does not show {route}")
    with Creditor(build) as m, Server(m.node) as server:
        script = f"echo '{BREAK}'\n".join(commands).replace("127.0.0.1:7480", f"127.0.0.1:{server.port}")
        done = subprocess.run(["sh", "-ec", script], capture_output=True, text=True, timeout=COMMAND_SECONDS, check=False,
                              env=m.environment | {"PATH": f"{m.build}/cli:{os.environ['PATH']}", "no_proxy": "*",
                                                   "TALLY_NODE": f"ipc://{m.node.socket}", "TALLY_GENESIS": m.genesis,
                                                   "TALLY_KEY": m.node.key})
        expect(done.returncode == 0, f"the page's commands fail: {done.stderr}")
        for command, wanted, out in zip(commands, shown, done.stdout.split(BREAK), strict=True):
            expect(wanted is None or is_part(wanted, json.loads(out)), f"{command} gives {out}, and the page shows {wanted}")
