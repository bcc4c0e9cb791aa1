#!/usr/bin/env python3
"""stripe-mock, which checks requests against Stripe's API description, accepts each of ours.

Usage: stripe_mock.py STRIPE_REQUESTS     (77: the program stripe-mock is not in PATH)
"""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

REQUESTS = ("page", "charge", "refund", "forget", "poll", "save")


def port_of(mock):
    for line in mock.stdout:
        if found := re.search(r"Listening for HTTP (?:at address|on port): \S*?(\d+)$", line):
            return found[1]
    sys.exit("stripe-mock did not start")


def main():
    program = shutil.which("stripe-mock")
    if program is None:
        print("skipped: no stripe-mock; run make stripe")
        return 77
    # With only the first address, it would serve HTTPS on every interface.
    command = [program, "-http-addr", "127.0.0.1:0", "-https-addr", "127.0.0.1:0", "-strict-version-check"]
    with tempfile.TemporaryDirectory() as name, subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as mock:
        try:
            folder = pathlib.Path(name)
            (folder / "key").touch(0o600)
            (folder / "key").write_text("sk_test_123\n")
            (folder / "portal.yaml").write_text(
                f"cards: {{processor: stripe, url: 'http://127.0.0.1:{port_of(mock)}', key_file: key, secret_file: key}}\n")
            said = subprocess.run([sys.argv[1], folder / "portal.yaml"], capture_output=True, text=True, check=True).stdout
        finally:
            mock.terminate()
    print(said, end="")
    answers = dict(line.split(": ", 1) for line in said.splitlines())
    return 0 if all(answers.get(request) == "accepted" for request in REQUESTS) and "404" in answers["wrong path"] else 1


if __name__ == "__main__":
    sys.exit(main())
