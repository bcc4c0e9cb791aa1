"""The machine below one node: its clock, its disk and its power.  faults.c is the other half."""
import mmap
import os
import signal
import struct
import time

from consortium import expect

HEAD = struct.Struct("=qq")  # what the clock is wrong by, whether the disk is full
FILE = struct.Struct("=Qq")  # an inode, and how many of its bytes are on the disk
FILES = 4096
PEER_GONE = HEAD.size + FILES * FILE.size  # where that flag is
SYNC_MS = PEER_GONE + 16
SECTOR = struct.Struct("=Qqq512s")  # an inode, a place and a length in it, and what was there before it was overwritten
SECTORS = 512
LOOKS = 200  # for a moment at which there is something to lose


class Machine:
    def __init__(self, node):
        self.node = node
        library = os.path.join(node.consortium.build, "tests", "e2e", "libtally_faults.so")
        path = os.path.join(node.dir, "faults")
        with open(path, "w+b") as f:
            f.truncate(SYNC_MS + 8)
            self.page = mmap.mmap(f.fileno(), 0)
        with open(path + ".sectors", "w+b") as f:
            f.truncate(SECTORS * SECTOR.size)
            self.sectors = mmap.mmap(f.fileno(), 0)
        expect(os.path.exists(library), f"no {library}: build the target tally_faults")
        node.environment = {"LD_PRELOAD": library, "TALLY_FAULTS": path}
        self.full_lately = 0  # rounds in which it may still end over it

    def set(self, clock_ms=0, disk_full=0):
        HEAD.pack_into(self.page, 0, clock_ms, disk_full)
        if disk_full:
            self.full_lately = 2

    def slow_syncs(self, ms):
        struct.pack_into("=q", self.page, SYNC_MS, ms)

    def break_next_send(self):
        self.page[PEER_GONE] = 1

    def send_was_broken(self):
        return self.page[PEER_GONE] == 0

    def files(self):
        for where, _, names in os.walk(self.node.dir):
            for path in (os.path.join(where, name) for name in sorted(names)):
                try:
                    yield path, os.stat(path)
                except FileNotFoundError:
                    continue

    def unsynced(self):
        """(path, bytes on the disk, bytes written) of each file that a power cut would take something of."""
        for path, about in self.files():
            inode, synced = FILE.unpack_from(self.page, HEAD.size + about.st_ino % FILES * FILE.size)
            if inode == about.st_ino and synced < about.st_size:
                yield path, synced, about.st_size

    def overwritten(self):
        """(inode, place, old bytes) of each sector that was overwritten and not synced."""
        return sorted((inode, at, old[:size]) for inode, at, size, old in SECTOR.iter_unpack(self.sectors[:]) if inode)

    def halt_while_writing(self, inside=False):
        """Most of the time all that matters is on the disk, and a power cut is no more than a kill."""
        at_risk = self.overwritten if inside else self.unsynced
        before = set(at_risk())
        for _ in range(LOOKS):
            self.node.process.send_signal(signal.SIGSTOP)
            if set(at_risk()) - before:
                return
            self.node.process.send_signal(signal.SIGCONT)
            time.sleep(0.002)

    def tear_inside(self, rng):
        """Any overwritten sector may have its old bytes again.  A journal keeps a prefix: after a hole in a group that
        its other copy lacks, the member rightly refuses to vote (PROTOCOL A.7-8)."""
        sectors = self.overwritten()
        for path, about in list(self.files()):
            own = [(at, old) for inode, at, old in sectors if inode == about.st_ino and at + len(old) <= about.st_size]
            lost = own[rng.randint(0, len(own)):] if path.endswith(".journal") else [one for one in own if rng.random() < 0.5]
            if not lost:
                continue
            with open(path, "r+b") as file:
                for at, old in lost:
                    file.seek(at)
                    file.write(old)
            yield f"{os.path.relpath(path, self.node.dir)} torn inside at {[at for at, _ in lost]}"

    def cut_power(self, rng):
        """Each file is torn inside, and ends somewhere in what was not synced or has zeros from there on.  Says which."""
        self.node.kill()
        harmed = list(self.tear_inside(rng))
        for path, synced, size in list(self.unsynced()):
            kept, zeroed = rng.choice((synced, rng.randrange(synced, size))), rng.random() < 0.5
            os.truncate(path, kept)
            if zeroed:
                os.truncate(path, size)
            harmed.append(f"{os.path.relpath(path, self.node.dir)} {'zeroed' if zeroed else 'torn'} at {kept}/{size}")
        return harmed
