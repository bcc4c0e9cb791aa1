"""On a large ledger no page or form reads more rows for more debts, before it answers.  meter.c counts them."""
import collections
import pathlib
import tempfile

from consortium import expect
from page_ledger import Ledger
from page_requests import Sites, is_whole, paired

SMALL, LARGE = 2000, 5000
# Reading a row takes at least three steps.  The rest is for lists that are not yet full on the small ledger.
STEPS_FOR_A_DEBT = 1.5


def work_of(build, cases):
    """For each request, its steps by statement.  The first visits of the walk have counted the figures."""
    with tempfile.TemporaryDirectory(prefix="tally-") as folder, Ledger(build, folder, cases) as ledger:
        ledger.complete()
        notes = pathlib.Path(folder, "meter")
        preload = {"LD_PRELOAD": f"{build}/tests/e2e/libtally_meter.so", "TALLY_METER": str(notes), "ASAN_OPTIONS": "verify_asan_link_order=0"}
        with Sites(ledger, "large_from: 1\n", preload) as sites:
            found = {name: request for name, request in sites.requests().items() if not is_whole(request.route)}
            for request in found.values():
                notes.write_text("")
                request.send()
                request.steps = collections.Counter()
                for steps, _, sql in (line.partition("\t") for line in notes.read_text().splitlines()):
                    # A look for a table reads the whole schema.  Only its repeats can grow with the debts.
                    request.steps[sql] += 3 if "sqlite_master" in sql else int(steps)
            return found


def page_work(build, rng):
    """Every request takes about the same work with 5,000 debts as with 2,000."""
    pairs = paired(work_of(build, SMALL), work_of(build, LARGE))
    expect(sum(bool(small.steps) for small, _ in pairs.values()) > 300, "the meter counts nothing")
    # By statement, because the same route can lead to a busier customer or message on the other ledger.
    grown = [f"{name}: {(large.steps - small.steps).most_common(1)[0]}" for name, (small, large) in pairs.items()
             if max((large.steps - small.steps).values(), default=0) > STEPS_FOR_A_DEBT * (LARGE - SMALL)]
    expect(not grown, "these read more for more debts; use an index, tl_page_figures or TL_PAGE_LONG:\n" + "\n".join(grown))
