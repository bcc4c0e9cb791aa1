#!/bin/sh
# Proof that a bare Debian machine with only git, make and micromamba is enough.
#
# Usage: check_bare_root.sh SUITE [TARGET...]       (as root; default targets: check demo)
#   SUITE      bookworm (Debian 12) or trixie (Debian 13)
#   DATA=FILE  handed to make; copied into the root
#   ROOTS, MIRROR: see bare_root.sh
#
# A fresh copy of the root gets a clone of this repository's HEAD and nothing
# else; each target then runs in it through chroot, first to last.
set -eu

# shellcheck source=tests/tools/bare_root.sh
. "$(dirname -- "$0")/bare_root.sh"
shift
[ $# -gt 0 ] || set -- check demo
run=$roots/$suite.run

root_copy "$run"
root_mount "$run"

section "a clone of $(git -C "$source" rev-parse --short HEAD)"
git clone -q --no-hardlinks "$source" "$run/srv/tallystick"
data=
if [ -n "${DATA:-}" ]; then
    cp "$DATA" "$run/srv/"
    data=DATA=/srv/$(basename "$DATA")
fi

for target in "$@"; do
    section "make $target $data"
    started=$(date +%s)
    # shellcheck disable=SC2086  # no DATA means no word at all
    root_run "$run" make -C /srv/tallystick "$target" $data
    section "make $target succeeded in $(($(date +%s) - started)) s"
done
