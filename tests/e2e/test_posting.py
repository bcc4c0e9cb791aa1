"""`submit` ignores no key or option, and reports a denial that the author may not read."""
import json
import os

import privacy
from consortium import Consortium, expect

MEMBERS = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("agency-b", "agency"))


def from_file(node, base, code, words, *options, **more):
    path = os.path.join(base, "entry.json")
    entry = {"type": "CHARGE", "case": privacy.CASE, "date": "2000-01-03", "at": None, "body": {"amount_minor": 5}}
    with open(path, "w", encoding="utf-8") as file:
        json.dump(entry | more, file)
    done = node.run("submit", "--file", path, *options, check=False)
    said = " ".join((done.stdout + done.stderr).split())
    expect(done.returncode == code and words in said, f"{more} {options}: {done.returncode}, {said}")


def posting(build, rng):
    with Consortium(build, members=MEMBERS, after_keys=privacy.with_clerks) as consortium:
        creditor, agency = consortium.start()["creditor"], consortium["agency-b"]
        privacy.prepare(consortium)
        privacy.agreement(consortium, privacy.CASE)
        from_file(creditor, consortium.base, 2, 'unknown key "reff"', reff="a")
        from_file(creditor, consortium.base, 2, '"ref" must be text', ref=17)
        from_file(creditor, consortium.base, 2, "must be a JSON object", body=[1])
        from_file(creditor, consortium.base, 2, "--ref has no effect", "--ref", "a")
        from_file(creditor, consortium.base, 0, "final at height")
        consortium.agree()
        done = agency.run("submit", "PLACEMENT_ACCEPT", case=privacy.CASE, date="2000-01-03", check=False,
                          key=privacy.clerk(agency))
        expect(done.returncode == 6 and "not this member's" in done.stderr, f"an outsider: {done.returncode}, {done.stderr}")
