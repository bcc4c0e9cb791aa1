#!/bin/sh
# The same blocks give the same roots with every compiler and optimization.
#
# Usage: check_same_root.sh [all]
#
# Builds test_released with gcc at -O3 with unsigned char, and with clang at -O0 with signed char;
# with "all" also the other way round.  Each build replays the recorded ledgers of every release,
# which hold every type of entry, and must reach the recorded roots.  It then executes them by the
# newest rules, which nothing has recorded: those roots must be the same in all builds.
set -eu

cd "$(dirname -- "$0")/../.."
work=build/same-root
mkdir -p "$work"

# replay COMPILER FLAGS: writes the roots to build/same-root/NAME.roots.
replay() {
    dir=$work/$1$(printf '%s' "$2" | tr -d ' ')
    if ! {
        cmake -S . -B "$dir" -G Ninja -DCMAKE_C_COMPILER="$1" -DCMAKE_BUILD_TYPE=None -DCMAKE_C_FLAGS="$2" &&
            cmake --build "$dir" -j "${JOBS:-$(nproc)}" --target test_released &&
            printf '%s\n' tests/released/*.ledgers | xargs -n 1 "$dir/tests/released/test_released"
    } >"$dir.log" 2>&1; then
        tail -n 40 "$dir.log"
        return 1
    fi
    sed -n 's/^roots by the newest rules: //p' "$dir.log" | xargs >"$dir.roots"
    printf '%-28s %s\n' "$(basename "$dir")" "$(cat "$dir.roots")"
}

rm -f "$work"/*.roots
pids=''
for compiler in gcc clang-22; do
    for flags in '-O0 -fsigned-char' '-O3 -funsigned-char'; do
        case "${1:-} $compiler $flags" in
        all* | *'gcc -O3'* | *'clang-22 -O0'*) ;;
        *) continue ;;
        esac
        replay "$compiler" "$flags" &
        pids="$pids $!"
    done
done
failed=0
for pid in $pids; do
    wait "$pid" || failed=1
done
if [ "$failed" -ne 0 ] || [ "$(sort -u "$work"/*.roots | wc -l)" -ne 1 ] || ! grep -q . "$work"/*.roots; then
    echo 'same-root: the builds do not agree'
    exit 1
fi
echo 'same-root: every build agrees'
