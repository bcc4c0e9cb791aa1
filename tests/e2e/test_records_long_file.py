"""At the end of a long file, a known account number still leads to its case, and never opens a second one."""
from office import Clerk, Office
from receivables import same

# More than an import looks up one by one.
LONG = range(100, 2500)


def records_long_file(build, _rng):
    with Office(build) as office:
        office.start()
        ann = Clerk(office, "ann")
        ann.load((1, 2), case=", salt: first", vault="")
        done = ann.load((*LONG, 1, 3), vault="")
        same((done["known"], done["sent"]), (1, len(LONG) + 1), "without a salt")
        done = ann.load((*LONG, 2, 4), case=", salt: second", vault="", code=8)
        same((done["rejected"], done["sent"]), (len(LONG) + 1, 1), "under a second salt")
        done = ann.load((*LONG, 1, 2, 3, 4), vault="")
        same((done["known"], done["sent"]), (len(LONG) + 4, 0), "all of them again")
