#!/bin/sh
# Run the simulators: every seed that ever failed first, then fresh ones.
#
# Usage: run_sim.sh BUILD_DIR [SEEDS]
#   SEED=N   where the fresh seeds begin (printed when drawn)
#   JOBS=N   how many at once (default: one per processor)
#   HISTORIES_ONLY=1   fresh seeds alone
# The sums also go to BUILD_DIR/tests/sim/summary.txt.
set -eu

build=${1:?usage: run_sim.sh BUILD_DIR [SEEDS]}
seeds=${2:-200}
jobs=${JOBS:-$(nproc 2>/dev/null || echo 2)}
root=$(cd "$(dirname -- "$0")/../.." && pwd)
from=${SEED:-$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')}
TALLY_COMMIT=$(git -C "$root" describe --always --dirty 2>/dev/null || echo unknown)
export TALLY_COMMIT
# Machines boot and crash all the time: memory that goes back to the system has to be cleared anew.
export GLIBC_TUNABLES=glibc.malloc.mmap_max=0:glibc.malloc.trim_threshold=2000000000

if [ -z "${HISTORIES_ONLY:-}" ]; then
    for core in "$build"/tests/consensus/test_cluster_sim "$build"/tests/consensus/test_cluster_flaws; do
        printf '== %s\n' "$(basename "$core")"
        "$core"
    done
    printf '== tallysim: kept seeds\n'
    "$build/tests/sim/tallysim" -f "$root/tests/sim/seeds.txt"
fi

printf '== tallysim: %s fresh seeds from SEED=%s, %s at once, commit %s\n' \
    "$seeds" "$from" "$jobs" "$TALLY_COMMIT"
# A process takes seconds to touch its memory, so a long run gives each more seeds.
chunk=25
[ "$seeds" -lt 400 ] || chunk=100
[ "$seeds" -lt 4000 ] || chunk=200
[ "$seeds" -ge $((chunk * jobs)) ] || chunk=$(((seeds + jobs - 1) / jobs))
log=$(mktemp)
trap 'rm -f "$log"' EXIT
failed=0
at=0
began=$(date +%s)
while [ "$at" -lt "$seeds" ]; do
    left=$((seeds - at))
    echo "$((from + at)) $((left < chunk ? left : chunk))"
    at=$((at + chunk))
done | xargs -P "$jobs" -L 1 "$build/tests/sim/tallysim" >"$log" || failed=1
# What failed in full, the rest as sums: a count and its words to a line.
grep -v '^ *[0-9][0-9]* [a-z]' "$log" || true
summary="$build/tests/sim/summary.txt"
{
    printf 'commit %s, seeds %s to %s, %s at once, %s s, %s\n' "$TALLY_COMMIT" "$from" \
        "$((from + seeds - 1))" "$jobs" "$(($(date +%s) - began))" \
        "$([ "$failed" = 0 ] && echo 'no violation' || echo 'VIOLATIONS')"
    awk '/^ *[0-9]+ [a-z]/ {
            name = $0
            sub(/^ *[0-9]+ /, "", name)
            if (!(name in sum)) order[++n] = name
            sum[name] += $1
         }
         END {
            for (i = 1; i <= n; i++) printf "%12d %s\n", sum[order[i]], order[i]
            printf "%12.1f simulated hours\n", sum["simulated seconds"] / 3600
         }' "$log"
} | tee "$summary"
printf 'sim: also in %s\n' "$summary"
exit "$failed"
