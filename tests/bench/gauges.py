"""What running nodes and an audit take of the machine."""
import json
import os
import resource
import subprocess
import time


def tool(build, name, *words):
    """What a benchmark's program says, as JSON."""
    done = subprocess.run([os.path.join(build, "tests", "bench", name), *map(str, words)], capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"bench: {name} ended with {done.returncode}: {done.stderr.strip()}")
    return json.loads(done.stdout)


def memory_mib(pid):
    """Resident memory now and at its highest, in MiB."""
    with open(f"/proc/{pid}/status") as f:
        found = dict(line.split(":", 1) for line in f)
    return [int(found[name].split()[0]) // 1024 for name in ("VmRSS", "VmHWM")]


def disk_bytes(node):
    return sum(os.stat(os.path.join(where, name)).st_blocks * 512
               for where, _, names in os.walk(os.path.join(node.dir, "data")) for name in names)


def ticks(node):
    with open(f"/proc/{node.process.pid}/stat") as f:
        return sum(map(int, f.read().rsplit(")", 1)[1].split()[11:13]))


def processor_seconds(node):
    return ticks(node) / os.sysconf("SC_CLK_TCK")


def settle(consortium):
    """Waits until the stores have merged what earlier work left: the nodes take less than a tenth of a core."""
    for _ in range(300):
        before = sum(map(ticks, consortium.nodes))
        time.sleep(1)
        if sum(map(ticks, consortium.nodes)) - before < os.sysconf("SC_CLK_TCK") / 10:
            return
    raise SystemExit("bench: the nodes do not come to rest")


def audit_rate(consortium, path):
    """Leaves for each second of processor time."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    said = json.loads(consortium.tool("audit", path, "--json").stdout)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return said["leaves"] / (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
