#!/bin/sh
# Lets an earlier release execute its own tests' ledgers and random histories, and writes down what
# came of every block, for test_released to execute anew.
#
# usage: record_release.sh REV OUT BYTES [SEEDS]
#
# BYTES is about how large OUT may be (0: everything); SEEDS how many random histories of each
# policy (default 3).  Exit status 77 where the release cannot be built, as build_release.sh.
set -eu

top=$(cd "$(dirname "$0")/../.." && pwd)
rev=${1:?usage: record_release.sh REV OUT BYTES [SEEDS]}
out=${2:?usage: record_release.sh REV OUT BYTES [SEEDS]}
bytes=${3:?usage: record_release.sh REV OUT BYTES [SEEDS]}
seeds=${4:-3}

folder=$("$top/tests/tools/build_release.sh" "$rev")
cmake -DCMAKE_PROJECT_INCLUDE="$top/tests/released/recording.cmake" "$folder" >&2
"$top/tests/tools/build_release.sh" "$rev" recording >&2

played=$(mktemp -d)
trap 'rm -rf "$played"' EXIT
# What others wrote is not for the record.
export TALLY_SOURCE="$folder/source" TALLY_BUILD="$folder" TALLY_SHARED=/nonexistent
while read -r test; do
    name=$(basename "$test")
    case $name in
    test_properties) set -- $((100 * seeds)) 1 ;;
    *) set -- ;;
    esac
    (cd "$played" && TALLY_CAPTURE="$played/$name" "$folder/$test" "$@" >"$played.log" 2>&1 </dev/null) ||
        { tail -5 "$played.log" >&2; exit 1; }
done <"$folder/recorded_tests"
rm -f "$played.log"
while read -r policy area; do
    seed=0
    while [ "$seed" -lt "$seeds" ]; do
        seed=$((seed + 1))
        TALLY_CAPTURE="$played/$policy-$seed" "$folder/released_histories" \
            "$TALLY_SOURCE/docs/examples/policies/$policy.yaml" "$area" "$seed" 600
    done
done <<EOT
fines-conservative IT
fines-strict IT
uk-eu-unreviewed GB
us-commercial US-XX
us-consumer US-XX
us-consumer-segments US-XX
us-consumer-third-party US-XX
EOT
"$folder/released_record" "$out" "$bytes" "$played"/*
