"""RocksDB, libpq and libzip are loaded on first use: other commands work without them, and the error names the library."""
import os
import re
import subprocess
import zipfile

from consortium import MEMBERS, Consortium, expect, tail

PASSWORD = "hunter2"
EXIT_IO = 13


def hide_libraries(consortium):
    """Puts an empty file of each library's name first on the loader's path; returns that environment."""
    folder = os.path.join(consortium.base, "broken")
    os.mkdir(folder)
    with open(consortium.tally_path, "rb") as program:
        names = set(re.findall(rb"lib(?:rocksdb|pq|zip)\.so[.0-9]+", program.read()))
    for name in names:
        open(os.path.join(folder, name.decode()), "w").close()
    return {"LD_LIBRARY_PATH": folder}, b" ".join(names).decode()


def libraries(build, _rng):
    with Consortium(build, members=MEMBERS[:1]) as consortium:
        node = consortium["creditor"]
        consortium.start()
        hidden, names = hide_libraries(consortium)
        consortium.environment.update(hidden)
        expect(node.ask("status")["member"] == "creditor", "status needs one of the libraries")

        if "libpq" in names:  # PostgreSQL is optional at build time
            server = f"host={consortium.base} password={PASSWORD}"
            done = node.run("book", "update", book=server, check=False)
            expect(done.returncode == EXIT_IO and "cannot load the PostgreSQL client library" in done.stderr
                   and PASSWORD not in done.stderr, f"without libpq: {done.returncode} {done.stderr}")

        workbook = os.path.join(consortium.base, "list.xlsx")
        with zipfile.ZipFile(workbook, "w") as file:
            file.writestr("xl/workbook.xml", "<workbook/>")
        done = node.run("import", workbook, "--suggest-map", check=False)
        expect(done.returncode == EXIT_IO and "cannot load the zip library" in done.stderr,
               f"a workbook without libzip: {done.returncode} {done.stderr}")

        consortium.stop()
        done = consortium.tool("audit", node.dir, check=False)
        expect(done.returncode == EXIT_IO and "cannot load the RocksDB library" in done.stderr,
               f"an audit without RocksDB: {done.returncode} {done.stderr}")
        done = subprocess.run([node.program, node.dir], env={**os.environ, **hidden}, capture_output=True, text=True,
                              timeout=60, check=False)
        expect(done.returncode != 0 and "cannot load the RocksDB library" in done.stderr,
               f"a node without RocksDB: {done.returncode} {done.stderr}")
        consortium.start()
        expect(node.running(), f"the node does not start once the library is back: {tail(node.log)}")
