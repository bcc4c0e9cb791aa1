#!/bin/sh
# Builds the programs of an earlier release out of the repository's own history, once.
#
# usage: build_release.sh REV [TARGET...]      (default: tally tallyd)
#
# They lie in build/released/REV, laid out as in any build folder (cli/tally, node/tallyd), with the
# release's source in build/released/REV/source; the folder's name is all that goes to stdout.
# Exit status 77, with a word, where there is no history or no such commit: who asked skips.
set -eu

top=$(cd "$(dirname "$0")/../.." && pwd)
rev=${1:?usage: build_release.sh REV [TARGET...]}
shift
[ $# -gt 0 ] || set -- tally tallyd
folder=$top/build/released/$rev

if [ ! -d "$folder/source" ] && ! git -C "$top" cat-file -e "$rev^{commit}" 2>/dev/null; then
    echo "release \"$rev\" cannot be built: its commit is not in this copy's history" >&2
    exit 77
fi
mkdir -p "$folder"
exec 9>"$folder/lock"
flock 9 # two tests may ask at once

if [ ! -d "$folder/source" ]; then
    rm -rf "$folder/source.new"
    mkdir "$folder/source.new"
    git -C "$top" archive --format=tar --output="$folder/source.tar" "$rev"
    tar -xf "$folder/source.tar" -C "$folder/source.new"
    rm "$folder/source.tar"
    mv "$folder/source.new" "$folder/source"
fi
# Unoptimized and without debug information: the tests give these programs little to do, so
# compiling is most of their cost.  No warnings: a newer compiler finds some, and 0.1.0 stops at one.
[ -f "$folder/build.ninja" ] || cmake -S "$folder/source" -B "$folder" -G Ninja \
    -DCMAKE_BUILD_TYPE=None -DCMAKE_C_FLAGS='-O0 -w -pipe' >&2
cmake --build "$folder" -j "${JOBS:-$(nproc)}" --target "$@" >&2
echo "$folder"
