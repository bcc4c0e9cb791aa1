"""What earlier releases stored opens: their folders lie beside the source tree, with a script that checks them."""
import subprocess
import sys

from consortium import Failure, shared


def released(build, _rng):
    """Files and commands of earlier releases still work."""
    done = subprocess.run([sys.executable, shared("released/check.py"), build], capture_output=True, text=True,
                          check=False)
    print(done.stdout, end="")
    if done.returncode != 0:
        wrong = [line for line in done.stdout.splitlines() if line.startswith("not ok")]
        raise Failure(wrong[0] if wrong else done.stderr.strip()[-300:])
