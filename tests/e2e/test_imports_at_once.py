"""Simultaneous imports of one file all succeed, and each person is in the vault once."""
import concurrent.futures
import json
import os

from consortium import MEMBERS, Consortium, expect
from privacy import person_at, prepare
from test_lost_people import MAP

PEOPLE = 200


def imports_at_once(build, rng):
    with Consortium(build, members=MEMBERS[:1]) as consortium:
        node = consortium.start()["creditor"]
        prepare(consortium)
        rows, mapping = (os.path.join(consortium.base, name) for name in ("rows.csv", "map.yaml"))
        with open(mapping, "w") as file:
            file.write(MAP)
        with open(rows, "w") as file:
            file.write("invoice,name,date,amount\n" + "".join(f"n{i},Pat,2000-01-02,250.00\n" for i in range(PEOPLE)))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            runs = list(pool.map(lambda _: node.run("import", rows, map=mapping, json=True, check=False), range(3)))
        expect(all(run.returncode == 0 for run in runs), f"an import failed: {[run.stdout for run in runs]}")
        put = sum(json.loads(run.stdout).get("people", 0) for run in runs)
        expect(put == PEOPLE, f"{put} people were put, not {PEOPLE}")
        cases = [row["case"] for row in node.ask("query")]
        expect(len(cases) == PEOPLE, f"there are {len(cases)} cases")
        for case in rng.sample(cases, 10):
            person = person_at(node, case)
            expect(person is not None and person.get("name") == "Pat", f"the vault has {person}")
