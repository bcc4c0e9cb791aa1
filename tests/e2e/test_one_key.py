"""Programs that write with one key at once all succeed, each once; one that cannot get its turn says why."""
import fcntl
import shutil
import subprocess

from consortium import expect
from one_member import CASES, DAY, ends, fields, one_member

WRITERS = 8


def at_once(node, case, keys):
    """Payments without a reference or an id: the contract would count one twice if it came twice."""
    running = [subprocess.Popen(node.command("submit", "PAYMENT", *fields(payment="", amount_minor=1 << n), case=case,
                                             date=DAY, key=key), env=node.consortium.environment,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
               for n, key in enumerate(keys)]
    said = [process.communicate(timeout=300)[0] for process in running]
    expect(all(process.returncode == 0 for process in running), f"not every writer succeeded: {said}")
    paid = node.ask("case", "show", case)["paid_minor"]
    expect(paid == (1 << len(keys)) - 1, f"{paid:b} does not show each payment once")


def one_key(build, _rng):
    with one_member(build) as node:
        at_once(node, CASES[0], [node.key] * WRITERS)
        at_once(node, CASES[1], [shutil.copy(node.key, f"{node.consortium.base}/copy{n}.key") for n in range(WRITERS)])
        with open(node.key, "rb") as key:
            fcntl.flock(key, fcntl.LOCK_EX)
            ends(node.run("day", "close", until=DAY, check=False), 6, "another program is writing with this key")
        node.run("day", "close", until=DAY)
