"""Credit reporting: files out of certified state, cycle after cycle, and what a bureau answers."""
import csv
import datetime
import functools
import gzip
import hashlib
import json
import os
import shutil
import tempfile

import scan
import small
from consortium import Consortium, expect, sized, wait_until

PORTFOLIO = os.path.join(small.EXAMPLES, "portfolio.csv.gz")
MAP = os.path.join(small.EXAMPLES, "maps", "portfolio.yaml")
PROFILES = os.path.join(small.EXAMPLES, "metro2")
SALT = b"portfolio-demo"
CYCLES = ("2024-12-31", "2025-01-31", "2025-02-28", "2025-03-31")
LINE = 426
RECENT = ("--first-date", "2022-12-31")  # for the genesis file: spares a ledger of the portfolio 23 years of empty days
# Debts of the shipped portfolio that together have all its events, kinds of debts and stages.
EVERY_KIND = {"D00003", "D00009", "D00012", "D00019", "D00022", "D00028", "D00032", "D00033", "D00038", "D00069", "D00079",
              "D00085", "D00091", "D00098", "D00131", "D00139", "D00188", "D00213", "D00228", "D00352", "D00392", "D00432",
              "D01216", "D01291"}
DISCHARGED = "D01390"  # reported in January and February, and discharged in March
# The portfolio's events after which a creditor deletes a tradeline, and with which status: see docs/reference/credit-reports.md.
DELETING = {"discharged": b"DA", "cancelled": b"DA", "idtheft": b"DF"}


def case_id(name, salt=None):
    salt = salt or SALT
    return hashlib.sha256(b"tallystick/import-case/v1\0" + len(salt).to_bytes(8, "big") + salt
                          + name.encode()).hexdigest()[:32]


@functools.cache
def portfolio():
    with gzip.open(PORTFOLIO, "rt", newline="") as stream:
        return list(csv.DictReader(stream))


def sample(first=60, also=()):
    """Rows of the first debts, of one of every kind, and of those named; at the large size, the whole portfolio."""
    chosen = EVERY_KIND | set(also) | {f"D{number + 1:05}" for number in range(first)}
    return sized([row for row in portfolio() if row["case_id"] in chosen], portfolio())


def write_rows(out, rows):
    writer = csv.DictWriter(out, portfolio()[0].keys(), lineterminator="\n")
    writer.writeheader()
    writer.writerows(rows)


def prepare(consortium):
    for policy in ("us-consumer", "us-commercial"):
        consortium["creditor"].run("policy", "publish", os.path.join(small.EXAMPLES, "portfolio", "policies", policy + ".yaml"))
    for agency in ("agency-a", "agency-b"):
        standing = ["--set", "accepts=true", "--set", "from_on=2000-01-01", "--set", "terms=test"]
        consortium[agency].run("submit", "PLACEMENT_STANDING", *standing, date="2000-01-01")


def import_until(consortium, day, rows=None):
    """Imports `rows` (default: the whole portfolio) up to `day`, and closes the days; the height after it."""
    path = os.path.join(consortium.base, f"until-{day}.csv")
    with open(path, "w", newline="") as out:
        write_rows(out, (r for r in rows or portfolio() if r["date"] <= day))
    done = consortium["creditor"].run("import", path, map=MAP, until=day, quarantine=path + ".quarantine", check=False)
    expect(done.returncode == 0, f"import until {day}: {done.stderr}")
    return consortium.agree()["height"]


def few(consortium, day, count):
    """Imports the first debts of the portfolio up to `day`."""
    import_until(consortium, day, [row for row in portfolio() if int(row["case_id"][1:]) <= count])


def write_side(path, rows, rng):
    """A person for each consumer debt; a few have a second one, an employer, another number."""
    columns = ("case,segment,ConsumerAccountNumber,Surname,FirstName,SocialSecurityNumber,DateBirth,ECOACode,"
               "CountryCode,FirstLineAddress,City,State,ZipCode,EmployerName").split(",")
    names = sorted({r["case_id"] for r in rows})
    with open(path, "w", newline="") as out:
        writer = csv.DictWriter(out, columns, lineterminator="\n")
        writer.writeheader()
        for number, name in enumerate(names):
            person = {"case": name, "SocialSecurityNumber": f"{900000000 + number:09}", "DateBirth": "1980-01-15"}
            joint = rng.random()
            writer.writerow({**person, "segment": "base", "ConsumerAccountNumber": "LN" + name, "Surname": "quillfeather",
                             "FirstName": "Ada", "ECOACode": "2" if joint < .2 else "1", "CountryCode": "US",
                             "FirstLineAddress": "100 Test St", "City": "Houston", "State": "TX", "ZipCode": "77002"})
            if joint < .1:
                writer.writerow({**person, "segment": "J1", "Surname": "quillfeather", "FirstName": "Bo", "ECOACode": "2"})
            elif joint < .2:
                writer.writerow({**person, "segment": "J2", "Surname": "Other", "FirstName": "Cy", "ECOACode": "2",
                                 "FirstLineAddress": "7 Far Rd", "City": "Dallas", "State": "TX", "ZipCode": "75001"})
            elif joint < .3:
                writer.writerow({"case": name, "segment": "N1", "EmployerName": "Acme"})


def exported(node, name, profile, side, **options):
    """A cycle's file: its path, its tradelines by account, and what was said about them."""
    path = os.path.join(node.consortium.base, name)
    done = node.run("metro2", "export", path, profile=os.path.join(PROFILES, profile), side=side, map=MAP, json=True,
                    check=False, **options)
    expect(done.returncode in (0, 8), f"export of {name} ended with {done.returncode}: {done.stderr}")
    return path, json.loads(done.stdout)


def clean(node, path, previous):
    """The checker, which knows nothing of ledgers, finds nothing."""
    words = ["--previous", previous] if previous else []
    done = node.consortium.tool("metro2", "check", path, "--json", *words, check=False)
    expect(done.returncode == 0, f"the checker finds in {path}: {done.stdout[:800]}")


def bases(path):
    with open(path, "rb") as stream:
        return [line for line in stream.read().split(b"\n") if line[4:5] == b"1"]


def history_goes_on(before, now):
    """Last month's status, then last month's history: as the standard has it, counted here again."""
    codes = {"11": "0", "71": "1", "78": "2", "80": "3", "82": "4", "83": "5", "84": "6", "93": "G", "97": "L"}
    known = {line[42:72]: line for line in before}
    compared = 0
    for line in now:
        old = known.get(line[42:72])
        if old is None:
            continue
        compared += 1
        status = old[123:125].decode()
        if line[123:125] in DELETING.values():
            expect(line[126:150] == b"B" * 24, f"the deletion of {line[42:72]} reports a history")
        elif status in codes:
            nothing = status == "11" and int(old[154:163]) == 0  # current, and nothing owed
            expect(line[126:127].decode() == ("E" if nothing else codes[status]), f"history of {line[42:72]} begins with {line[126:127]}")
            expect(line[127:150] == old[126:149], f"history of {line[42:72]} did not move on by a month")
        first, last = old[189:197], line[189:197]
        if first != b"0" * 8 and last != b"0" * 8:
            expect(last[4:] + last[:4] <= first[4:] + first[:4], f"first delinquency of {line[42:72]} moved later")
    return compared


def deletions_are_due(before, now, rows, day):
    """Of last month's accounts, the file deletes those whose rows give a cause, and no other; gives their names."""
    def statuses(lines):
        return {line[44:72].decode().rstrip(): line[123:125] for line in lines}

    standing = {name for name, status in statuses(before).items() if status not in DELETING.values()}
    due = {r["case_id"]: DELETING[r["event"]] for r in rows if r["event"] in DELETING and r["date"] <= day and r["case_id"] in standing}
    deleted = {name: status for name, status in statuses(now).items() if status in DELETING.values()}
    expect(deleted == due, f"{day}: deleted without a cause {deleted.items() - due.items()}, not deleted {due.items() - deleted.items()}")
    return set(deleted)


def leaves_are_named(consortium, path, rng):
    """Each leaf a record names is in the log, under the hash it is named by: the log's own tiles say so."""
    tiles = os.path.join(consortium.base, "tiles-" + os.path.basename(path))
    consortium["bureau"].run("tiles", tiles)
    hashes = b""
    level = os.path.join(tiles, "tile", "0")
    for folder, _, files in sorted(os.walk(level)):
        for name in sorted(files):
            with open(os.path.join(folder, name), "rb") as stream:
                hashes += stream.read()
    with open(path + ".sources.csv", newline="") as stream:
        next(stream)
        rows = list(csv.DictReader(stream))
    records = len(bases(path))
    expect({int(r["record"]) for r in rows} == set(range(2, records + 2)), "a record names no leaves")
    whole = {hashes[i:i + 32].hex() for i in range(0, len(hashes), 32)}
    expect({r["leaf_hash"] for r in rows} <= whole, "a leaf is named by a hash the log does not have")
    for row in rng.sample(rows, 5):
        receipt = os.path.join(consortium.base, f"receipt-{row['leaf']}")
        consortium["bureau"].run("receipt", "get", row["leaf"], out=receipt)
        said = json.loads(consortium.tool("receipt", "verify", receipt, "--genesis", consortium.genesis, "--json").stdout)
        expect(said["type"] == row["type"] and said["date"] == row["date"], f"the receipt of leaf {row['leaf']}: {said}")
    return len(rows)


def metro2(build, rng):
    """Four cycles of Metro 2 files pass the checker."""
    with Consortium(build, genesis_options=RECENT) as consortium:
        consortium.start()
        prepare(consortium)
        side = os.path.join(consortium.base, "people.csv")
        rows = sample(also=[DISCHARGED])
        write_side(side, rows, rng)
        heights = {day: import_until(consortium, day, rows) for day in CYCLES}
        export = os.path.join(consortium.base, "ledger.export")
        small.export(consortium, export)

        compared = lines = 0
        node, files = consortium["creditor"], [None]
        before, deleted = [], set()
        for day in CYCLES:
            options = {"previous": files[-1]} if files[-1] else {}
            path, said = exported(node, f"{day}.txt", "creditor.yaml", side, height=heights[day], **options)
            clean(node, path, files[-1])
            now = bases(path)
            expect(len(now) == sum("record" in r for r in said) > 0, f"{path}: {len(now)} records, said {len(said)}")
            compared += history_goes_on(before, now)
            deleted |= deletions_are_due(before, now, rows, day)
            before, lines = now, lines + len(now)
            files.append(path)
        expect(DISCHARGED in deleted, f"{DISCHARGED} was not reported and then deleted")

        owed = {c["case"]: c["owed_minor"] for c in node.ask("query")}
        told = {r["case"]: r["balance"] for r in said if "record" in r}
        expect(all(balance in (0, owed[case] // 100) for case, balance in told.items()), "a balance is not the ledger's")
        packed, again = exported(node, "packed.dat", "creditor.yaml", side, packed=True, height=heights[CYCLES[-1]],
                                 previous=files[-2])
        expect([r for r in again if "record" in r] == [r for r in said if "record" in r],
               "packed and unpacked files say different things")
        clean(node, packed, None)
        same = os.path.join(consortium.base, "same.txt")
        consortium.tool("metro2", "export", same, "--ledger", export, "--profile", os.path.join(PROFILES, "creditor.yaml"),
                        "--side", side, "--map", MAP, "--previous", files[-2], check=False)
        booked, _ = exported(node, "booked.txt", "creditor.yaml", side, previous=files[-2])
        expect(bases(same) == bases(path) == bases(booked), "an export, a node and the reporting database give different files")
        _, untold = exported(consortium["agency-a"], "agency.txt", "agency.yaml", side)
        expect(untold and all("blocked" in r.get("left_out", "") for r in untold), f"an agency that never wrote reports: {untold}")
        leaves_are_named(consortium, booked, rng)
        named = leaves_are_named(consortium, path, rng)
        with open(export, "rb") as stream:
            expect(b"QUILLFEATHER" not in stream.read().upper(), "a name is on the ledger")
    print(f"{lines} tradelines in {len(CYCLES)} files, {compared - len(deleted)} histories moved on, {len(deleted)} deleted; {named} leaves named")


def types_of(node, case):
    return [step["type"] for step in node.ask("case", "history", case)]


def file_against_ledger(bureau, path):
    """A bureau holds a file to the furnisher's entries: the true one, one that was changed, and another member's."""
    def rules(file, furnisher="creditor"):
        done = bureau.run("metro2", "check", file, furnisher=furnisher, json=True, check=False)
        return sorted(row["rule"] for row in json.loads(done.stdout) if row["rule"].startswith("ledger-"))

    expect(rules(path) == [], f"the true file has {rules(path)}")
    expect(rules(path, "agency-a") == ["ledger-unknown"] * len(bases(path)), "another member's reports count")
    with open(path, "rb") as stream:
        lines = stream.read().split(b"\n")
    lines[1] = lines[1][:123] + b"64" + lines[1][125:154] + b"009999999" + lines[1][163:]
    del lines[-3]
    with open(path + ".changed", "wb") as stream:
        stream.write(b"\n".join(lines))
    shutil.copy(path + ".sources.csv", path + ".changed.sources.csv")
    expect(rules(path + ".changed") == ["ledger-balance", "ledger-missing", "ledger-status"], f"{rules(path + '.changed')}")


def history_from_an_export(consortium, case):
    """It needs no key, no node and no genesis file."""
    export, page = (os.path.join(consortium.base, name) for name in ("case.export", "case.html"))
    small.export(consortium, export)
    consortium.tool("case", "dossier", case, "--ledger", export, "--out", page)
    consortium.tool("case", "dossier", "--verify", page, "--genesis", consortium.genesis)
    with open(page, encoding="utf-8") as stream:
        expect("credit bureaus" in stream.read(), "the dossier does not tell of the report")
    expect(consortium.tool("case", "dossier", "1" * 32, "--ledger", export, "--out", page, check=False).returncode == 3, "no such case")


def acdv(build, rng):
    """Bureau disputes are flagged, answered, corrected or late.

    A bureau's dispute, its term, its answer, the correction; acknowledgements and a rejection."""
    with Consortium(build, genesis_options=RECENT) as consortium:
        consortium.start()
        prepare(consortium)
        side = os.path.join(consortium.base, "people.csv")
        debts = sample()
        write_side(side, debts, rng)
        import_until(consortium, CYCLES[-1], debts)
        node, bureau = consortium["creditor"], consortium["bureau"]
        first, said = exported(node, "march.txt", "creditor.yaml", side, record=True)
        sent = [r["case"] for r in said if "record" in r]
        consortium.agree()
        expect(all("FURNISHED" in types_of(node, c) for c in rng.sample(sent, 3)), "what was furnished is not on the ledger")
        file_against_ledger(bureau, first)
        history_from_an_export(consortium, sent[0])

        replies = os.path.join(consortium.base, "replies.csv")
        with open(replies, "w", encoding="ascii") as out:
            out.write("case,cycle,code\n" + "".join(f"{c},202503,{code}\n" for c, code in zip(sent, ("", "", "E-17"))))
        told = bureau.ask("metro2", "answers", replies, date="2025-04-01")
        expect(told == {"accepted": 2, "rejected": 1}, f"answers: {told}")
        consortium.agree()
        expect("BUREAU_ACK" in types_of(node, sent[0]) and "BUREAU_REJECT" in types_of(node, sent[2]), "answers are lost")

        owned = [c["case"] for c in node.ask("query") if c["case"] in sent and c["holder"] == "creditor"
                 and c["owed_minor"] > 5000 and c["stage"] not in ("paid", "cancelled")]
        changed, gone, late = rng.sample(owned, 3)
        for number, case in enumerate((changed, gone, late)):
            bureau.run("metro2", "acdv", "ask", case, control=f"C-{number}", reason="amount", date="2025-04-01")
        consortium.agree()
        waiting = {r["control"]: r for r in node.ask("metro2", "acdv")}
        expect(set(waiting) == {"C-0", "C-1", "C-2"} and waiting["C-0"]["case"] == changed, f"open: {waiting}")
        due = {r.get("due_on") for r in waiting.values()}
        expect(len(due) == 1 and None not in due, f"the last day to answer: {waiting}")
        replayed = {r["control"]: r for r in node.ask("metro2", "acdv", "list", height=node.ask("status")["height"])}
        for key in ("case", "reason", "bureau", "received_on", "due_on", "leaf"):
            expect({name: r[key] for name, r in replayed.items()} == {name: r[key] for name, r in waiting.items()},
                   f"at a past block, the {key} differs: {replayed}")
        flagged = exported(node, "flagged.txt", "creditor.yaml", side, previous=first, only=changed)[0]
        expect(bases(flagged)[0][152:154] == b"XB", "an open dispute is not flagged")
        done = node.run("metro2", "export", flagged + ".none", profile=os.path.join(PROFILES, "creditor.yaml"), side=side,
                        map=MAP, only="1" * 32, json=True)
        expect("is not in the file" in done.stderr, f"an unknown case is left out silently: {done.stderr}")

        before = node.ask("case", "show", changed)["owed_minor"]
        node.run("metro2", "acdv", "answer", changed, control="C-0", outcome="modified", corrected=1000, date="2025-04-05")
        node.run("metro2", "acdv", "answer", gone, control="C-1", outcome="delete", date="2025-04-05")
        consortium.agree()
        expect([r["control"] for r in node.ask("metro2", "acdv")] == ["C-2"], "what was answered is still open")
        expect(node.ask("case", "show", changed)["owed_minor"] == before - 1000, "the correction did not lower the debt")

        corrected, rows = exported(node, "aud.txt", "creditor.yaml", side, previous=flagged, only=changed, aud=True, record=True)
        line = bases(corrected)[0]
        expect(line[19:20] == b"1" and line[152:154] == b"XH" and int(line[154:163]) == (before - 1000) // 100,
               f"the correction: {line[:210]}")
        removed = exported(node, "gone.txt", "creditor.yaml", side, previous=first, only=gone, aud=True, record=True)[0]
        expect(bases(removed)[0][123:125] == b"DA", "what was taken back is not deleted")
        for path in (corrected, removed):
            clean(node, path, None)
        consortium.agree()
        expect("FURNISH_CORRECT" in types_of(node, changed) and "FURNISH_DELETE" in types_of(node, gone),
               "the corrections are not on the ledger")
        node.run("day", "close", until=f"{datetime.date.fromisoformat(max(due)) - datetime.timedelta(1)}")
        consortium.agree()
        early = [s for s in node.ask("case", "history", late) if s.get("rule") == "FC-09"]
        expect(not early, f"before {max(due)} is over it is still in time: {early}")
        node.run("day", "close")
        consortium.agree()
        expect("FC-09" in [s.get("rule") for s in node.ask("case", "history", late)], "nobody says that the answer is late")
    print(f"{len(sent)} furnished, 3 answers of a bureau, 3 disputes: one corrected, one deleted, one late")


# ---- people out of the vault ----

VAULT_MAP = """
vault:
  surname: {column: last_name}
  first_name: {column: first_name}
  ssn: {column: ssn}
  phone: {column: phone}
  street: {column: street}
  city: {column: town}
  state: {column: state}
  zip: {column: zip}
  joint_surname: {column: co_last_name}
  joint_first_name: {column: co_first_name}
  joint_born: {column: co_born}
"""
NAMES = ("Zwetschgenbaum", "Quillfeatherstone", "Brackenburyson")


def person(number):
    """Made up, and found again byte by byte in the file."""
    return {"last_name": NAMES[number % 3] + "abcdefghij"[number // 3 % 10], "first_name": "Ottoline",
            "ssn": f"9{number % 100:02}-{50 + number // 100}-{1000 + number}", "phone": f"+1 (202) 555-0{number:03}",
            "street": f"{number} Quenelle Crescent", "town": "Wexcombe", "state": "TX", "zip": f"77{number:03}",
            "co_last_name": "Jointdebtor" if number % 4 == 0 else "", "co_first_name": "Bo" if number % 4 == 0 else "",
            "co_born": "1980-01-15" if number % 4 == 0 else ""}


def import_people(consortium, folder, day, count, lacks):
    """Debts with their people: facts go to the ledger, people to the importer's vault."""
    people = {f"{name}": person(number) for number, name in enumerate(sorted({r["case_id"] for r in portfolio()})[:count])}
    people[lacks]["zip"] = people[lacks]["town"] = ""
    rows = [{**r, **people[r["case_id"]]} for r in portfolio() if r["case_id"] in people and r["date"] <= day]
    path, mapping = os.path.join(folder, "people.csv"), os.path.join(folder, "people.yaml")
    with open(path, "w", newline="") as out:
        writer = csv.DictWriter(out, rows[0].keys(), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)
    with open(MAP) as source, open(mapping, "w") as out:
        out.write(source.read() + VAULT_MAP)
    done = consortium["creditor"].ask("import", path, map=mapping, until=day, quarantine=path + ".quarantine")
    expect(done["people"] == count and done["rejected"] == 0, f"the import says {done}")
    consortium.agree()
    return {case_id(name): kept for name, kept in people.items()}


def profile_of(folder, name, old, new):
    """The shipped profile with a passage replaced."""
    with open(os.path.join(PROFILES, name)) as source:
        text = source.read()
    expect(old in text, f"{name} has no {old!r}")
    path = os.path.join(folder, f"{len(os.listdir(folder))}-{name}")
    with open(path, "w") as out:
        out.write(text.replace(old, new))
    return path


def out_of_vault(node, folder, name, profile, **options):
    """A file made of ledger and vault alone; nothing of a person is printed."""
    path = os.path.join(folder, name)
    done = node.run("metro2", "export", path, profile=profile, vault=True, json=True, check=False, **options)
    expect(not any(n.lower() in (done.stdout + done.stderr).lower() for n in (*NAMES, "Quenelle")),
           "a person is printed")
    return done, path


def fields_are_the_persons(path, people, said):
    with open(path, "rb") as stream:
        lines = stream.read().split(b"\n")
    told = {r["record"]: r["case"] for r in said if "record" in r}
    for number, case in told.items():
        kept, line = people[case], lines[number - 1]
        expect(line[231:256].rstrip() == kept["last_name"].upper().encode(), f"line {number}: the surname is not the vault's")
        expect(line[297:306] == scan.digits(kept["ssn"]).encode() and line[314:324] == scan.digits(kept["phone"])[1:].encode(),
               f"line {number}: a number is not the vault's")
        expect(line[329:361].rstrip() == kept["street"].upper().encode(), f"line {number}: the address is not the vault's")
        expect((b"JOINTDEBTOR" in line) == bool(kept["co_last_name"]), f"line {number}: the joint debtor")
    return told


def custody_is_kept(consortium, folder, people):
    """An agency reads the people of what was placed with it, and nobody else's."""
    agency = consortium["agency-a"]
    profile = os.path.join(PROFILES, "agency.yaml")
    placed = {c["case"] for c in agency.ask("query") if c["holder"] == "agency-a"}
    wait_until(lambda: all(agency.run("vault", "get", c, check=False, purpose="ready").returncode == 0 for c in placed), 60,
               "the people of what was placed")
    done, path = out_of_vault(agency, folder, "agency.txt", profile)
    expect(done.returncode in (0, 8), f"the agency's export ended with {done.returncode}: {done.stderr}")
    said = json.loads(done.stdout)
    clean(agency, path, None)
    fields_are_the_persons(path, people, said)
    others = profile_of(folder, "creditor.yaml", "report: eligible", "report: all")
    done, _ = out_of_vault(agency, folder, "others.txt", others)
    said = json.loads(done.stdout)
    kept = [r for r in said if "record" in r]
    others = [r for r in said if r["case"] not in placed]
    expect(done.returncode == 8 and others and all("custody" in r["left_out"] or "blocked" in r["left_out"] for r in others),
           f"an agency reads what it does not hold: {others[:3]}")
    expect(all(r["case"] in placed for r in kept), "a person of another's case is in the file")
    return len(others)


def metro2_vault(build, rng):
    """Metro 2 takes personal data from the vault and leaks none.

    People reach a bureau's file from the furnisher's own vault, read by read, and stand nowhere else."""
    with tempfile.TemporaryDirectory(prefix="tally-people-") as folder, Consortium(build, genesis_options=RECENT) as consortium:
        consortium.start()
        prepare(consortium)
        cases = sorted({r["case_id"] for r in portfolio()})[:sized(40, 200)]
        node = consortium["creditor"]
        lacks = rng.choice(cases)
        people = import_people(consortium, folder, CYCLES[-1], len(cases), lacks)
        profile = profile_of(folder, "creditor.yaml", "report: eligible", "report: all")
        done, path = out_of_vault(node, folder, "march.txt", profile)
        expect(done.returncode == 8, f"the export ended with {done.returncode}: {done.stderr}{done.stdout[:400]}")
        said = json.loads(done.stdout)
        clean(node, path, None)
        expect(os.stat(path).st_mode & 0o077 == 0, "others than its owner can read the file")
        told = fields_are_the_persons(path, people, said)
        without = {r["case"]: r["left_out"] for r in said if "left_out" in r}
        missing = without.pop(case_id(lacks), "")
        expect(missing == 'the vault has no "city", "zip" of this person' or "blocked" in missing, f"what is missing: {missing!r}")
        expect(all("blocked" in reason for reason in without.values()), f"left out: {set(without.values())}")
        reads = [r for r in node.ask("vault", "log") if r["purpose"] == "metro2-202503"]
        expect({r["case"] for r in reads} >= set(told.values()) and not any(r["refused"] for r in reads), "reads are not logged")
        leaves_are_named(consortium, path, rng)

        refused = custody_is_kept(consortium, folder, people)
        bare = profile_of(folder, "creditor.yaml", "\nvault:\n  base:", "\nnames_of_people:\n  base:")
        done, _ = out_of_vault(node, folder, "bare.txt", bare)
        expect(done.returncode == 4 and "names_of_people" in done.stdout, f"a profile that is none: {done.stdout}")
        consortium.stop()
        looked = scan.nothing_below(consortium.base, {"name": NAMES[0], "name2": NAMES[1], "street": "Quenelle Crescent"}, build)
    print(f"{len(told)} people read for {len(told)} tradelines, {refused} refused to an agency; {looked}")
