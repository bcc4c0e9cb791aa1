"""docs/start/consortium.md and docs/start/restore.md run as written, and print what they show."""
import contextlib
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import time

import tour
from auditor import blocks_of
from consortium import COMMAND_SECONDS, expect, free_ports

# A script types faster than a node starts or hears of a block, so these reading commands are repeated until they fit.
REPEATED = ("tally status", "tally members", "tally case ")


def on_free_ports(page):
    """Other tests run at the same time, so the nodes cannot have the page's ports or the default one."""
    page = re.sub(r"(?m)^\$ tally init .*", r"\g<0> --address 127.0.0.1:7001", page)
    return re.sub(r"(?<=127\.0\.0\.1:)700\d", lambda _: str(free_ports(1)[0]), page)


def typed(command, where, environment):
    """The exit status and all output.  It goes to a file, because a node in the background would keep a pipe open."""
    with tempfile.TemporaryFile("w+") as output:
        done = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", command], cwd=where, env=environment, stdin=subprocess.DEVNULL,
                              stdout=output, stderr=output, timeout=COMMAND_SECONDS, check=False)
        output.seek(0)
        return done.returncode, re.sub(r"(?m) +$", "", output.read())


def check_step(command, shown, where, environment):
    deadline = time.monotonic() + 60
    while True:
        status, printed = typed(command, where, environment)
        fits = status == 0 and tour.is_said(shown, printed)
        if fits or not command.startswith(REPEATED) or time.monotonic() > deadline:
            break
        time.sleep(0.3)
    expect(fits, f"$ {command}\nexited with {status} and printed:\n{printed}\nbut the page shows:\n{shown}")


def kill_nodes(where):
    """Those that a failed step has left running.  A lock file can name a process that has ended, so its open files are checked."""
    for lock in where.glob("*/data/LOCK.tally"):
        with contextlib.suppress(OSError, ValueError):
            pid = int(lock.read_text())
            if any(file.readlink() == lock for file in pathlib.Path(f"/proc/{pid}/fd").iterdir()):
                os.kill(pid, signal.SIGKILL)


def follow(name, build):
    page = on_free_ports(pathlib.Path(tour.ROOT, "docs/start", name).read_text(encoding="utf-8"))
    steps = [step for block in blocks_of(page) for step in tour.pieces(block)]
    expect(len(steps) > 10, f"{name} has only {len(steps)} commands")
    with tempfile.TemporaryDirectory(prefix="tally-") as folder:
        where = pathlib.Path(folder).resolve()
        environment = os.environ | {"PATH": f"{build}/cli:{build}/node:{os.environ['PATH']}",
                                    "XDG_CONFIG_HOME": f"{where}/config", "XDG_DATA_HOME": f"{where}/share"}
        del environment["TALLY_CONTEXT"]
        for file, content in re.findall(r"(?s)as `([\w.]+)`:\n\n```yaml\n(.*?)```", page):
            (where / file).write_text(content)
        try:
            for command, shown in steps:
                check_step(command, shown, where, environment)
        finally:
            kill_nodes(where)


def tutorials(build, _rng):
    for name in ("consortium.md", "restore.md"):
        follow(name, os.path.abspath(build))
