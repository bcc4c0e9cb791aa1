#!/bin/sh
# The parts of `make long`.  Each is sized to take less than 30 minutes on two cores, and prints what it took.
#
# Usage: long.sh BUILD_DIR [PART...]     (default: every part; a failed one does not stop the others)
#        long.sh --list
#   CTEST     the ctest command with its options
#   RELEASES  the commits of the releases
#   SEEDS=N   simulated histories in all (default 2000)
#   MINUTES=N of chaos in all (default 30)
set -u

PARTS='more core upgrades rolling features-1 features-2 asan tsan fuzz
walks servers api-schema large-1 large-2 large-3 half-year portal-half-year-1 portal-half-year-2
histories stories any-order-1 any-order-2 properties-1 properties-2 every-byte sim-1 sim-2 sim-3 world chaos-1 chaos-2
world-tapes-1 world-tapes-2 world-tapes-3 releases-1 releases-2 releases-3 releases-4 tidy-1 tidy-2 tidy-3 tidy-4'

if [ "${1:-}" = --list ]; then
    echo "$PARTS" | tr ' ' '\n'
    exit 0
fi
cd "$(dirname -- "$0")/../.." || exit 2
build=${1:?usage: long.sh BUILD_DIR [PART...]}
shift

tests() {
    # shellcheck disable=SC2086  # a command with its options
    (cd "$build" && TALLY_NEED_TOOLS=1 ${CTEST:-ctest --output-on-failure --no-tests=error} "$@")
}

# How many parts begin with this name.
count_of() {
    echo "$PARTS" | tr ' ' '\n' | grep -c "^$1-[0-9]$"
}

# share_of PART CTEST_OPTION...: the tests that the options select, dealt out in turn to the parts of one name.
share_of() {
    number=${1##*-}
    parts=$(count_of "${1%-*}")
    shift
    names=$(cd "$build" && ctest --show-only "$@" |
        awk -v part="$number" -v parts="$parts" '/^ *Test +#/ && n++ % parts == part - 1 { print $NF }' | paste -sd '|')
    tests --tests-regex "^($names)\$"
}

simulate() {
    seeds=$(((${SEEDS:-2000} + $(count_of sim) - 1) / $(count_of sim)))
    later=''
    [ "$1" -eq 1 ] || later=1
    HISTORIES_ONLY=$later SEED=${SEED:+$((SEED + ($1 - 1) * seeds))} tests/tools/run_sim.sh "$build" "$seeds"
}

# replay_releases FIELDS: those of RELEASES, as cut counts them.
replay_releases() {
    for release in $(echo "$RELEASES" | cut -d ' ' -f "$1"); do
        tests/tools/replay_release.sh "$release" "$build" && tests/tools/replay_exports.sh "$release" "$build" || return
    done
}

run_part() {
    case $1 in
    more) tests --label-regex '^more$' ;;
    features-?) share_of "$1" --label-regex '^part-features$' ;;
    large-?) share_of "$1" --label-regex '^long$' --label-exclude '^(more|part-.*)$' ;; # what no other part takes
    asan | tsan) make "$1" ;;
    fuzz) make fuzz FUZZ_PRESET=asan FUZZ_SECONDS=20 ;;
    every-byte) TALLY_EVERY_BYTE=1 TMPDIR=${TMPDIR:-/tmp} tests --tests-regex '^(test|replay)_' --label-exclude long ;;
    sim-?) simulate "${1#sim-}" ;;
    world) "$build/tests/world/world" --seed "${SEED:-$(date +%s | cut -c 5-)}" --seeds 100 --aimed 100 --people 25 --days 28 --shrink new ;;
    world-tapes-?) share_of "$1" --label-regex '^part-world-tapes$' ;;
    chaos-?) TALLY_CHAOS_SECONDS=$((60 * ${MINUTES:-30} / $(count_of chaos))) tests/e2e/run.py --build "$build" chaos ;;
    releases-1) tests/tools/check_same_root.sh all && replay_releases 1,2 ;;
    releases-?) replay_releases "$((${1#releases-} + 1))" ;; # each later release has enough ledgers for a part
    tidy-?) make lint TIDY=all TIDY_SHARE="${1#tidy-}/$(count_of tidy)" ;;
    *) tests --label-regex "^part-$1\$" ;;
    esac
}

for part in "$@"; do
    echo "$PARTS" | tr ' ' '\n' | grep -qxF -- "$part" || {
        printf 'make long has no part "%s". Its parts are:\n%s\n' "$part" "$PARTS" >&2
        exit 2
    }
done
# shellcheck disable=SC2086  # a list of names
[ $# -gt 0 ] || set -- $PARTS
summary=''
status=0
for part in "$@"; do
    printf '\n==== long: %s\n' "$part"
    began=$(date +%s)
    verdict=passed
    (run_part "$part") || { verdict=FAILED; status=1; }
    summary="$summary$(printf '%-20s %s in %s s' "$part" "$verdict" "$(($(date +%s) - began))")
"
done
printf '\n%s' "$summary"
exit "$status"
