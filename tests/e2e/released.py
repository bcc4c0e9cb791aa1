"""What earlier releases stored opens: their folders lie beside the source tree, with a script that checks them."""
import os
import pathlib
import subprocess
import sys

from consortium import Failure, shared


def released(build, _rng):
    """Files and commands of earlier releases still work."""
    script = pathlib.Path(shared("released/check.py"))
    # The earlier releases have runs of their own, with TALLY_RELEASE.
    versions, release = sorted(script.parent.glob("*/version")), os.environ.get("TALLY_RELEASE")
    folders = [path.parent for path in versions if release in path.read_text()] if release else [versions[-1].parent]
    done = subprocess.run([sys.executable, script, build, *folders], capture_output=True, text=True, check=False)
    print(done.stdout, end="")
    if done.returncode != 0:
        wrong = [line for line in done.stdout.splitlines() if line.startswith("not ok")]
        raise Failure(wrong[0] if wrong else done.stderr.strip()[-300:])
