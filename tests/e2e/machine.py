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
LOOKS = 200  # for a moment at which there is something to lose


class Machine:
    def __init__(self, node):
        self.node = node
        library = os.path.join(node.consortium.build, "tests", "e2e", "libtally_faults.so")
        path = os.path.join(node.dir, "faults")
        with open(path, "w+b") as f:
            f.truncate(PEER_GONE + 8)
            self.page = mmap.mmap(f.fileno(), 0)
        expect(os.path.exists(library), f"no {library}: build the target tally_faults")
        node.environment = {"LD_PRELOAD": library, "TALLY_FAULTS": path}
        self.full_lately = 0  # rounds in which it may still end over it

    def set(self, clock_ms=0, disk_full=0):
        HEAD.pack_into(self.page, 0, clock_ms, disk_full)
        if disk_full:
            self.full_lately = 2

    def break_next_send(self):
        self.page[PEER_GONE] = 1

    def send_was_broken(self):
        return self.page[PEER_GONE] == 0

    def unsynced(self):
        """(path, bytes on the disk, bytes written) of each file that a power cut would take something of."""
        for where, _, names in os.walk(self.node.dir):
            for path in (os.path.join(where, name) for name in sorted(names)):
                try:
                    about = os.stat(path)
                except FileNotFoundError:
                    continue
                inode, synced = FILE.unpack_from(self.page, HEAD.size + about.st_ino % FILES * FILE.size)
                if inode == about.st_ino and synced < about.st_size:
                    yield path, synced, about.st_size

    def halt_while_writing(self):
        """Most of the time all that matters is on the disk, and a power cut is no more than a kill."""
        before = set(self.unsynced())
        for _ in range(LOOKS):
            self.node.process.send_signal(signal.SIGSTOP)
            if set(self.unsynced()) - before:
                return
            self.node.process.send_signal(signal.SIGCONT)
            time.sleep(0.002)

    def cut_power(self, rng):
        """Each file ends somewhere in what was not synced, or has zeros from there on.  Says which."""
        self.node.kill()
        harmed = []
        for path, synced, size in list(self.unsynced()):
            kept, zeroed = rng.choice((synced, rng.randrange(synced, size))), rng.random() < 0.5
            os.truncate(path, kept)
            if zeroed:
                os.truncate(path, size)
            harmed.append(f"{os.path.relpath(path, self.node.dir)} {'zeroed' if zeroed else 'torn'} at {kept}/{size}")
        return harmed
