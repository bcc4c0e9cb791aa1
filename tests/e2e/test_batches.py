"""An import reads people in batches: each gets their own data compared, and one entry in the read log."""
import collections
import os

from consortium import MEMBERS, Consortium, expect
from privacy import person_at, prepare
from test_lost_people import MAP

PEOPLE = 300  # more than one batch


def write_rows(path, names):
    with open(path, "w") as file:
        file.write("invoice,name,date,amount\n")
        file.writelines(f"n{i},{name},2000-01-02,250.00\n" for i, name in enumerate(names))


def compared_once(consortium, people, rng):
    """Imports a file, and again with three names changed.  Returns the reads of the second import."""
    node = consortium["creditor"]
    prepare(consortium)
    rows, mapping = (os.path.join(consortium.base, name) for name in ("rows.csv", "map.yaml"))
    with open(mapping, "w") as file:
        file.write(MAP)
    names = [f"Pat {i}" for i in range(people)]
    write_rows(rows, names)
    first = node.ask("import", rows, map=mapping)
    expect(first["people"] == people, f"the first import says {first}")

    changed = rng.sample(range(people), 3)
    for i in changed:
        names[i] = f"Sam {i}"
    write_rows(rows, names)
    again = node.ask("import", rows, map=mapping)
    expect(again["people"] == len(changed) and again["sent"] == 0, f"the second import says {again}")

    log = node.ask("vault", "log")
    reads = [row for row in log if row["method"] == "VAULT_GET" and row["purpose"] == "import"]
    times = collections.Counter(row["case"] for row in reads)
    expect(len(times) == people and set(times.values()) == {1}, f"{len(reads)} reads of {len(times)} people")
    expect(all(row["member"] == "creditor" and not row["refused"] for row in reads), f"a read is {reads[0]}")
    histories = {row["case"] for row in log if row["method"] == "HISTORY"}
    expect(histories >= set(times), f"only {len(histories)} reads of a history are logged")
    expect(all(row["method"] != "BATCH" for row in log), "the log names a batch instead of its questions")
    for i in changed:
        person = person_at(node, f"n{i}", map=mapping)
        expect(person is not None and person.get("name") == names[i], f"the vault has {person} for n{i}")
    return reads


def batches(build, rng):
    with Consortium(build, members=MEMBERS[:1]) as consortium:
        consortium.start()
        reads = compared_once(consortium, PEOPLE, rng)
        # The reads of one request have one time.
        expect(len({row["time_ms"] for row in reads}) <= 2, "people were read one by one")
