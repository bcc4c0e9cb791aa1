#!/bin/sh
# Starts a Debian root's own systemd, apart from this machine: processes, network, mounts and control
# groups of its own, so that units run as they will on a real one.
#
# Usage: boot_root.sh RUN        (as root; ends when it is powered off)
#
# Its first process is the child of this one: nsenter --all --target PID COMMAND...
set -eu

run=${1:?usage: boot_root.sh RUN}
groups=/sys/fs/cgroup
group=booted-$$

# Each step begins the next one in more namespaces.
case ${2:-apart} in
apart)
    exec unshare --mount --net --uts --ipc "$0" "$run" grouped
    ;;
grouped)
    # A machine may use no control groups, or the older ones.
    mount -t cgroup2 cgroup2 "$groups"
    mkdir -p "$groups/$group"
    echo $$ >"$groups/$group/cgroup.procs"
    exec unshare --cgroup --pid --fork --kill-child "$0" "$run" boot
    ;;
boot)
    mount --bind "$run" "$run"
    cd "$run"
    mount -t proc proc proc
    mount -t sysfs sysfs sys
    mount -t cgroup2 cgroup2 sys/fs/cgroup
    mount -t tmpfs tmpfs run
    mount -t tmpfs -o mode=755 tmpfs dev
    for device in null zero full random urandom tty; do
        touch "dev/$device"
        mount --bind "/dev/$device" "dev/$device"
    done
    mkdir dev/pts dev/shm run/outside
    mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts
    ln -s pts/ptmx dev/ptmx
    pivot_root . run/outside
    umount -l /run/outside
    # systemd does this itself outside a container.  Without it, a unit gets no credentials.
    mount --make-rshared /
    # This machine's kernel and clock are not its to change.
    exec env -i container=test PATH=/usr/sbin:/usr/bin:/sbin:/bin \
        setpriv --bounding-set=-sys_module,-sys_time /sbin/init
    ;;
esac
