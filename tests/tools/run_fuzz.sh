#!/bin/sh
# Run every fuzzer of a fuzz build for a while each.
#
# Usage: run_fuzz.sh BUILD_DIR SECONDS [FUZZER...]
#   SEED=N     libFuzzer seed; printed, so that a finding can be had again
#   JOBS=N     how many at once (default: one per processor)
#
# Well-formed inputs of today's formats, those kept in tests/fuzz/corpus/NAME.pack and
# what earlier runs of this build found go first.  A finding stays as a file BUILD_DIR/findings/NAME-*, and a fuzzer's
# own words in BUILD_DIR/findings/NAME.log.  The output ends with a few lines for each finding.
set -eu

build=${1:?usage: run_fuzz.sh BUILD_DIR SECONDS [FUZZER...]}
seconds=${2:?usage: run_fuzz.sh BUILD_DIR SECONDS [FUZZER...]}
shift 2
jobs=${JOBS:-$(nproc 2>/dev/null || echo 2)}
seed=${SEED:-$(od -An -N3 -tu4 /dev/urandom | tr -d ' ')}
cd "$(dirname -- "$0")/../.."
export LSAN_OPTIONS="suppressions=$PWD/tests/tools/lsan.supp print_suppressions=0"

if [ $# -gt 0 ]; then
    fuzzers=$(printf "$build/tests/fuzz/fuzz_%s\n" "$@")
else
    fuzzers=$(find "$build/tests/fuzz" -maxdepth 1 -type f -name 'fuzz_*' -perm -u+x | sort)
fi
[ -n "$fuzzers" ] || {
    echo "fuzz: '$build' holds no fuzzers" >&2
    exit 1
}
mkdir -p "$build/findings"
failed=$build/findings/failed.txt
: >"$failed"

# What one fuzzer does; the first of its lines says how far it came.
# shellcheck disable=SC2016  # expanded by the shell that runs it
one='
    fuzzer=$1 build=$2 seconds=$3 seed=$4 failed=$5
    name=$(basename "$fuzzer")
    fresh=$build/corpus/$name
    kept=$build/kept/$name
    pack=tests/fuzz/corpus/${name#fuzz_}.pack
    log=$build/findings/$name.log
    mkdir -p "$fresh" "$kept"
    "$build/tests/fuzz/replay_${name#fuzz_}" --write "$fresh"
    [ ! -f "$pack" ] || python3 tests/tools/fuzz_corpus.py unpack "$pack" "$kept"
    if "$fuzzer" -seed="$seed" -max_total_time="$seconds" -timeout=10 -rss_limit_mb=2048 \
        -artifact_prefix="$build/findings/$name-" "$fresh" "$kept" >"$log" 2>&1; then
        printf "%-20s %s\n" "$name" "$(grep -a DONE "$log" | tail -n 1 | cut -c 1-100)"
    else
        printf "%-20s FINDING\n" "$name"
        tail -n 40 "$log"
        echo "$name" >>"$failed"
        exit 1
    fi
'

# What went wrong, the first frames in our code, and the input.
decisive() {
    grep -a -E -m 4 'ERROR|runtime error|check failed|SUMMARY' "$1" || tail -n 4 "$1"
    grep -a -E '^ +#[0-9]+ .* /[^ ]*\.[ch]:[0-9]+' "$1" | head -n 5
    grep -a -E '^Base64:|Test unit written' "$1" || true
}

count=$(printf '%s\n' "$fuzzers" | wc -l)
printf '== fuzz: %s fuzzers, %s s each, %s at once, seed %s\n' "$count" "$seconds" "$jobs" "$seed"
if ! printf '%s\n' "$fuzzers" |
    xargs -P "$jobs" -I '{}' sh -c "$one" fuzz '{}' "$build" "$seconds" "$seed" "$failed"; then
    sort "$failed" | while read -r name; do
        echo "== $name"
        decisive "$build/findings/$name.log" | cut -c 1-400
    done
    printf 'fuzz: findings in %s; see %s/findings (seed %s)\n' "$(sort "$failed" | paste -s -d ' ' -)" "$build" "$seed"
    exit 1
fi
echo "fuzz: $count fuzzers, no findings (seed $seed)"
