"""What earlier releases stored opens: their folders lie beside the source tree, with a script that checks them."""
import os
import pathlib
import subprocess
import sys

from consortium import Failure, shared


def released(build, _rng):
    """Files and commands of earlier releases still work."""
    script = pathlib.Path(shared("released/check.py"))
    # The first release has a run of its own, with TALLY_RELEASE=0.1.0.
    first = os.environ.get("TALLY_RELEASE") == "0.1.0"
    folders = [path.parent for path in sorted(script.parent.glob("*/version")) if ("0.1.0" in path.read_text()) == first]
    done = subprocess.run([sys.executable, script, build, *folders], capture_output=True, text=True, check=False)
    print(done.stdout, end="")
    if done.returncode != 0:
        wrong = [line for line in done.stdout.splitlines() if line.startswith("not ok")]
        raise Failure(wrong[0] if wrong else done.stderr.strip()[-300:])
