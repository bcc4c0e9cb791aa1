#!/bin/sh
# clang-tidy over the C files of the product and of tests/world, in parallel, remembering what passed.
#
# Usage: run_tidy.sh BUILD_DIR
#   BASE=REV   only files changed since REV; all when REV is not in this copy's history
#   TIDY=all   all files, and the analyzer looks three times as far (make long)
#   TIDY_SHARE=K/N  only the K-th of every N files
#   JOBS=N     at once (default: number of processors)
#
# A file that passed is not looked at again until it, any header of ours or a
# .clang-tidy changes; marks lie in BUILD_DIR/tidy.  The analyzer takes nine tenths of
# the time, in proportion to its limit of steps in a function (max-nodes, 225,000 by default).
set -eu

build=${1:?usage: run_tidy.sh BUILD_DIR}
cd "$(dirname -- "$0")/../.."
marks=$build/tidy
mkdir -p "$marks"

shared=$(git ls-files -co --exclude-standard '*.h' '*.def' '*.clang-tidy' '.clang-tidy' | sort | xargs cat | sha256sum)

# Of the tests, only the world is younger than this check.
checked() {
    awk '!/^tests\// || /^tests\/world\//'
}

# changed PATTERN...: the product's new and changed files; one that only moved has no new code.
changed() {
    {
        git diff --name-status --find-renames -l0 --diff-filter=d "$BASE" -- "$@" | awk '$1 != "R100" { print $NF }'
        git ls-files -o --exclude-standard "$@"
    } | checked
}

# includer_of HEADER: a C file through which clang-tidy sees the header; a changed one if possible.
includer_of() {
    # shellcheck disable=SC2086  # lists of files
    grep -lE "^#include \"(.*/)?$(basename "$1")\"" $sources $every_source | head -n 1
}

every_source=$(git ls-files -co --exclude-standard '*.c' | checked)
files=$every_source
export TIDY_STEPS=25000
if [ "${TIDY:-}" = all ]; then
    TIDY_STEPS=75000
elif [ -n "${BASE:-}" ] && git cat-file -e "$BASE^{commit}" 2>/dev/null &&
    git diff --quiet --find-renames --diff-filter=AM "$BASE" -- '*.clang-tidy'; then
    sources=$(changed '*.c')
    files=$({
        echo "$sources"
        for header in $(changed '*.h'); do includer_of "$header"; done
    } | sort -u)
fi
share=${TIDY_SHARE:-1/1}
files=$(echo "$files" | awk -v k="${share%/*}" -v n="${share#*/}" 'NR % n == k % n')

todo=$(for file in $files; do
    # Only what this build compiles can be checked with the right flags.
    grep -q "\"file\": \"$PWD/$file\"" "$build/compile_commands.json" || continue
    mark=$marks/$(printf '%s' "$shared $TIDY_STEPS" | cat - "$file" | sha256sum | cut -c 1-32)
    [ -f "$mark" ] || printf '%s %s\n' "$file" "$mark"
done)
[ -n "$todo" ] || {
    echo 'tidy: nothing changed since it last passed'
    exit 0
}
echo "tidy: $(printf '%s\n' "$todo" | wc -l) files"
# shellcheck disable=SC2016  # expanded by the inner shell
printf '%s\n' "$todo" | xargs -P "${JOBS:-$(nproc)}" -n 2 sh -c '
    # With fewer steps the analyzer takes a path through tally-verify.c that cannot happen.
    case $1 in cli/verify/*) TIDY_STEPS=75000 ;; esac
    steps="--extra-arg=-Xclang --extra-arg=-analyzer-config --extra-arg=-Xclang --extra-arg=max-nodes=$TIDY_STEPS"
    # shellcheck disable=SC2086  # four words
    out=$(clang-tidy-22 --quiet $steps -p "$0" "$1" 2>/dev/null) && : >"$2" || { printf "%s\n" "$out"; exit 1; }' "$build"
