"""As much of an IMAP server (RFC 3501) as reading a mailbox takes, on loopback, with TLS from the start."""
import datetime
import email.utils
import imaplib
import re
import shlex
import socket
import socketserver
import threading

from mailserver import certificate

ARRIVAL = (" 7-Mar-2026 09:30:00 -0500", 1772893800)


class Session(socketserver.StreamRequestHandler):
    def setup(self):
        self.request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.request = self.server.context.wrap_socket(self.request, server_side=True)
        self.writable, self.folder = False, None
        super().setup()

    def handle(self):
        self.wfile.write(b"* OK ready\r\n")
        for line in self.rfile:
            tag, command = line.decode().strip().split(" ", 1)
            self.server.commands.append(command)
            answer = self.answer(command)
            self.wfile.write((answer or b"") + f"{tag} {'NO' if answer is None else 'OK'} done\r\n".encode())
        self.request.close()

    def answer(self, command):
        """The untagged lines, or None to refuse."""
        server, words = self.server, shlex.split(command)
        if words[0] in ("CAPABILITY", "LOGOUT"):
            return b"* CAPABILITY IMAP4rev1\r\n"
        if words[0] == "LOGIN":
            return b"" if tuple(words[1:]) == server.login else None
        if words[0] == "LIST":
            return "".join(f'* LIST ({folder.use}) "/" "{name}"\r\n' for name, folder in server.folders.items()).encode()
        if words[0] in ("SELECT", "EXAMINE"):
            self.writable, self.folder = words[0] == "SELECT", server.folders.get(words[1])
            return self.folder.summary() if self.folder and self.folder.readable else None
        if words[:3] == ["UID", "SEARCH", "UID"]:
            return f"* SEARCH{''.join(f' {uid}' for uid in self.folder.search(words[3], words[4:]))}\r\n".encode()
        return self.fetch(int(words[2]), words[3]) if words[:2] == ["UID", "FETCH"] else None

    def fetch(self, uid, what):
        message = self.folder.mail.get(uid)
        if message is None:
            return b""
        part = re.fullmatch(r"BODY\[]<0\.(\d+)>", what)
        if not part:
            date = f'"{ARRIVAL[0]}"' if message.arrived == ARRIVAL[1] else imaplib.Time2Internaldate(message.arrived)
            return (f"* 1 FETCH (UID {uid} FLAGS ({' '.join(message.flags)}) INTERNALDATE {date} "
                    f"RFC822.SIZE {len(message.raw)})\r\n").encode()
        if uid in self.server.withheld:
            return None
        if self.writable:
            message.flags.add("\\Seen")
        raw = message.raw[:int(part[1])]
        self.server.sent_bytes += len(raw)
        return f"* 1 FETCH (UID {uid} BODY[]<0> {{{len(raw)}}}\r\n".encode() + raw + b")\r\n"


class Message:
    def __init__(self, raw, flags, arrived):
        self.raw, self.flags, self.arrived = raw, set(flags), arrived
        date = re.search(rb"(?m)^Date: (.*)", raw[:2000])
        self.written = email.utils.parsedate_to_datetime(date[1].decode()).timestamp() if date else 0


class Folder:
    def __init__(self, use=""):
        self.use, self.readable, self.validity, self.next_uid, self.mail, self.flags = use, True, 7, 1_000_000, {}, set()

    def add(self, message):
        self.next_uid += 3
        self.mail[self.next_uid - 1] = message
        self.flags |= message.flags
        return self.next_uid - 1

    def renumber(self):
        messages, self.mail, self.validity, self.next_uid = self.mail.values(), {}, self.validity + 1, 1
        for message in messages:
            self.add(message)

    def summary(self):
        return (f"* FLAGS ({' '.join(self.flags)})\r\n* {len(self.mail)} EXISTS\r\n* OK [UIDVALIDITY {self.validity}] ok\r\n"
                f"* OK [UIDNEXT {self.next_uid}] ok\r\n* OK [PERMANENTFLAGS ()] ok\r\n").encode()

    def search(self, uids, keys):
        first, last = map(int, uids.split(":"))
        tests = []
        while keys:
            tests.append(take_key(keys))
        return [uid for uid, message in self.mail.items() if first <= uid <= last and all(test(message) for test in tests)]


def take_key(words):
    """Takes one search key off the list, and gives its test."""
    key = words.pop(0)
    if key == "OR":
        one, other = take_key(words), take_key(words)
        return lambda message: one(message) or other(message)
    if key == "NOT":
        test = take_key(words)
        return lambda message: not test(message)
    if key == "HEADER":
        name, text = words.pop(0), words.pop(0)
        return lambda message: re.search(f"(?m)^{name}: .*{text}".encode(), message.raw[:2000])
    if key in ("SINCE", "SENTSINCE"):
        since = datetime.datetime.strptime(words.pop(0), "%d-%b-%Y").timestamp()
        return lambda message: (message.arrived if key == "SINCE" else message.written) >= since
    unwanted = words.pop(0) if key == "UNKEYWORD" else {"UNDRAFT": "\\Draft", "ALL": None}[key]
    return lambda message: unwanted not in message.flags


class ImapServer(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, folder, login):
        super().__init__(("127.0.0.1", 0), Session)
        self.ca_file, self.context = certificate(folder)
        self.url = f"imaps://127.0.0.1:{self.server_address[1]}"
        self.login, self.folders = login, {"INBOX": Folder()}
        self.withheld, self.commands, self.sent_bytes = set(), [], 0
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def handle_error(self, request, client_address):
        """A client that rejects the certificate or hangs up is part of the test."""

    def add(self, raw, *flags, folder="INBOX", arrived=ARRIVAL[1]):
        return self.folders[folder].add(Message(raw, flags, arrived))
