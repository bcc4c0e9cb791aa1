#!/bin/sh
# Builds Debian packages of this source tree for the Debian it runs on: `make deb`.
#
# Usage: build_deb.sh [OUT]        (default: build/deb)
#
# The tree is copied to OUT/source and gets its debian/ folder there.  The version is that of
# the project and, until a tag vVERSION names the commit, its time, so that a later build is an
# upgrade of an earlier one.  Packages with debug symbols go to OUT/debug.
set -eu

top=$(cd "$(dirname "$0")/../.." && pwd)
out=${1:-$top/build/deb}

# tracked: the tree's files, without what git ignores; of an unpacked archive all but build/.
tracked() {
    if git rev-parse --git-dir >/dev/null 2>&1; then
        git ls-files -co --exclude-standard
    else
        find . -path ./build -prune -o -type f -print
    fi | while read -r file; do
        [ ! -e "$file" ] || printf '%s\n' "$file"
    done
}

# built_at: when this source came to be, in seconds.
built_at() {
    if [ -n "$(git status --porcelain 2>/dev/null)" ]; then
        date +%s
    else
        git log -1 --format=%ct 2>/dev/null || date -r CMakeLists.txt +%s
    fi
}

version() {
    number=$(sed -n 's/^project(tallystick VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt)
    if [ -e .git ] && ! git tag --points-at HEAD | grep -qx "v$number"; then
        number=$number~$(date -u -d "@$1" +%Y%m%d%H%M%S)
    fi
    printf '%s-1+deb%s\n' "$number" "$(sed -n 's/^VERSION_ID="\(.*\)"/\1/p' /etc/os-release)"
}

cd "$top"
time=$(built_at)
version=$(version "$time")
rm -rf "$out/source"
mkdir -p "$out/source" "$out/debug"
tracked | tar -cf - -T - | tar -xf - -C "$out/source"

cd "$out/source"
cp -r cli/packaging/debian .
cat >debian/changelog <<EOF
tallystick ($version) unstable; urgency=medium

  * Built from the project's source; changelog.gz says what changed.

 -- $(sed -n 's/^Maintainer: //p' debian/control)  $(date -uR -d "@$time")
EOF
rm -f "$out"/*.deb "$out"/debug/*.deb
DEB_BUILD_OPTIONS="terse parallel=${JOBS:-$(nproc)} ${DEB_BUILD_OPTIONS:-}" dpkg-buildpackage -b -us -uc
cd "$out"
mv -f ./*-dbgsym_*.deb debug/
ls ./*.deb
