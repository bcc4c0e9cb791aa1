#!/bin/sh
# Fresh copies of a Debian root, for the checks that source this file as root; their first
# argument is the suite: bookworm (Debian 12) or trixie (Debian 13).
#
#   ROOTS=DIR  where pristine roots are kept (default build/roots); a missing one is made
#              with debootstrap, a kept one is copied and never changed
#   MIRROR=URL what debootstrap fetches from (default: its own)

[ "$(id -u)" -eq 0 ] || {
    echo "$(basename "$0"): chroot needs root" >&2
    exit 2
}
# What is mounted is seen by these scripts alone, and gone with them: whoever removes the folders
# of one that was killed removes no devices of this machine.
[ -n "${TALLY_APART:-}" ] || TALLY_APART=1 exec unshare --mount "$0" "$@"
suite=${1:?usage: see the top of this script}
source=$(git -C "$(dirname -- "$0")" rev-parse --show-toplevel)
roots=${ROOTS:-$source/build/roots}

section() {
    printf '\n== %s: %s\n' "$suite" "$*"
}

# root_copy RUN: a new root that reaches what this machine reaches.  Where the kernel can, only what
# changes is written, beside it.
root_copy() {
    if [ ! -d "$roots/$suite" ]; then
        section "debootstrap"
        mkdir -p "$roots"
        debootstrap --variant=minbase --include=git,make,ca-certificates \
            "$suite" "$roots/$suite.part" ${MIRROR:+"$MIRROR"}
        mv "$roots/$suite.part" "$roots/$suite"
    fi
    section "a fresh copy of the root"
    rm -rf "$1" "$1.changes"
    mkdir -p "$1" "$1.changes/upper" "$1.changes/work"
    mount -t overlay overlay "$1" \
        -o "lowerdir=$roots/$suite,upperdir=$1.changes/upper,workdir=$1.changes/work" 2>/dev/null ||
        cp -a "$roots/$suite/." "$1"
    for file in /etc/resolv.conf /etc/hosts; do
        cp "$file" "$1/etc/"
    done
    # It fetches the compiler, CMake and Python, of which Debian's are too old.
    cp "$(command -v micromamba)" "$1/usr/bin/"
    # Nobody needs it after a power cut.
    echo force-unsafe-io >"$1/etc/dpkg/dpkg.cfg.d/unsafe-io"
}

# root_mount RUN: devices and processes.
root_mount() {
    mount -t proc proc "$1/proc"
    mount --rbind /dev "$1/dev" 2>/dev/null || mount --bind /dev "$1/dev"
}

# root_run RUN COMMAND...: as a person would type it there, with nothing of our environment.
root_run() {
    run_in=$1
    shift
    chroot "$run_in" /usr/bin/env -i HOME=/srv TERM=dumb PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"
}
