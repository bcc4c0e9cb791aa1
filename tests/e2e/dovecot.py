"""A real Dovecot on loopback, with one mailbox, TLS from the start, and all its files in a folder of its own."""
import grp
import imaplib
import os
import pathlib
import pwd
import shutil
import socket
import ssl
import subprocess
import tempfile
import time

from consortium import Skip, expect, wait_until
from mailserver import certificate

LOGIN = ("billing@example.com", "hunter2")
SPECIAL = {"Junk": "\\Junk", "Archive": "\\Archive", "Trash": "\\Trash", "Sent": "\\Sent", "Drafts": "\\Drafts"}
# IMAP rights (RFC 4314).  Without "w" a mailbox keeps no keywords, like one of Exchange.
NO_KEYWORDS, READ_ONLY = "lrstipekx", "lr"


def program():
    path = shutil.which("dovecot", path=os.environ["PATH"] + ":/usr/sbin")
    if path is None:
        raise Skip("Dovecot is not installed; `make dovecot` installs it")
    version = subprocess.run([path, "--version"], capture_output=True, text=True, check=True).stdout.split()[0]
    if not version.startswith("2.3."):
        raise Skip(f"the settings of this test are those of Dovecot 2.3, which Dovecot {version} does not read")
    return path


def block(head, *lines):
    return "\n".join([head + " {", *lines, "}"])


class Dovecot:
    """Use it in a `with`.  `url`, `ca_file` and `login` are for the product; `client()` acts as the staff do.

    folder: where the certificate is kept.
    rights: NO_KEYWORDS, READ_ONLY or None for all.  They bind the staff's client too, but not `deliver`.
    folders: name (as IMAP writes it) -> special use, or None to announce none.
    introspection_url: the product then logs in by XOAUTH2 or OAUTHBEARER only.  Dovecot posts `token=...` there, and
        expects 200 with {"active": "true", "email": the user}.  Pass a valid token to `client`.
    """

    def __init__(self, folder, rights=None, folders=SPECIAL, introspection_url=None, login=LOGIN):
        self.program, self.login, self.process, self.delivered = program(), login, None, 0
        self.rights, self.folders, self.introspection_url = rights, folders, introspection_url
        self.ca_file, _ = certificate(folder)
        self.key_file = os.path.join(folder, "mail-key.pem")
        # Dovecot does not keep mail as root.
        self.owner = pwd.getpwnam("nobody") if os.getuid() == 0 else pwd.getpwuid(os.getuid())

    def __enter__(self):
        self.home = pathlib.Path(tempfile.mkdtemp(prefix="dovecot-"))
        self.maildir = self.home / "user" / "Maildir"
        try:
            self.home.chmod(0o755)
            self.make_folders(self.home / "user", self.maildir)
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        if self.process is not None:
            self.process.terminate()
            self.process.wait()
        shutil.rmtree(self.home, ignore_errors=True)

    def make_folders(self, *paths):
        for path in paths:
            path.mkdir(exist_ok=True)
            os.chown(path, self.owner.pw_uid, self.owner.pw_gid)

    def written(self, name, *lines):
        (self.home / name).write_text("\n".join(lines) + "\n")
        (self.home / name).chmod(0o644)
        return self.home / name

    def login_settings(self):
        if self.introspection_url is None:
            return [block("passdb", "driver = static", f"args = password={self.login[1]}")]
        path = self.written("oauth2.conf", f"introspection_url = {self.introspection_url}", "introspection_mode = post",
                            "username_attribute = email", "active_attribute = active", "active_value = true")
        return ["auth_mechanisms = xoauth2 oauthbearer", block("passdb", "driver = oauth2", f"args = {path}")]

    def folder_settings(self):
        boxes = [block(f'mailbox "{name}"', "auto = create", f"special_use = {use}")
                 for name, use in self.folders.items() if use is not None]
        lines = [block("namespace inbox", "inbox = yes", *boxes)]
        if self.rights is not None:
            path = self.written("rights", f"* owner {self.rights}")
            lines += ["mail_plugins = acl", block("plugin", f"acl = vfile:{path}")]
        return lines

    def settings(self):
        owner = self.owner
        plain = {"base_dir": self.home / "run", "state_dir": self.home / "state", "log_path": self.home / "log",
                 "protocols": "imap", "listen": "127.0.0.1", "ssl": "required", "ssl_cert": f"<{self.ca_file}",
                 "ssl_key": f"<{self.key_file}", "mail_location": "maildir:~/Maildir", "mail_fsync": "never",
                 "first_valid_uid": 1, "auth_failure_delay": 0, "default_login_user": owner.pw_name,
                 "default_internal_user": owner.pw_name, "default_internal_group": grp.getgrgid(owner.pw_gid).gr_name}
        return [*(f"{key} = {value}" for key, value in plain.items()), *self.login_settings(), *self.folder_settings(),
                block("userdb", "driver = static", f"args = uid={owner.pw_uid} gid={owner.pw_gid} home={self.home}/user"),
                # Without this socket, a refused login does not slow down the next.
                block("service anvil", "chroot =", block("unix_listener anvil-auth-penalty", "mode = 0")),
                block("service imap-login", "chroot =", block("inet_listener imap", "port = 0"),
                      block("inet_listener imaps", f"port = {self.port}"))]

    def start(self):
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            self.port = probe.getsockname()[1]
        self.url = f"imaps://127.0.0.1:{self.port}"
        for name in ("INBOX", *self.folders):
            path = self.path_of(name)
            self.make_folders(path, path / "tmp", path / "new", path / "cur")
        with open(self.home / "log", "a") as log:
            self.process = subprocess.Popen([self.program, "-F", "-c", self.written("dovecot.conf", *self.settings())],
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        wait_until(self.listens, 60, "Dovecot to listen")

    def listens(self):
        expect(self.process.poll() is None, f"Dovecot ended: {self.log()}")
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def log(self):
        return (self.home / "log").read_text()

    def path_of(self, folder):
        return self.maildir if folder == "INBOX" else self.maildir / f".{folder}"

    def deliver(self, raw, folder="INBOX", arrived=None):
        """As a mail server does, without a login.  `arrived` is a Unix time."""
        self.delivered += 1
        name = f"{int(time.time())}.{self.delivered:09}.test"
        draft = self.path_of(folder) / "tmp" / name
        draft.write_bytes(raw)
        os.chown(draft, self.owner.pw_uid, self.owner.pw_gid)
        if arrived is not None:
            os.utime(draft, (arrived, arrived))
        draft.rename(self.path_of(folder) / "new" / name)

    def client(self, token=None):
        """An imaplib client that has logged in.  Use it in a `with`."""
        client = imaplib.IMAP4_SSL("127.0.0.1", self.port, ssl_context=ssl.create_default_context(cafile=self.ca_file))
        if token is None:
            client.login(*self.login)
        else:
            client.authenticate("XOAUTH2", lambda _: f"user={self.login[0]}\1auth=Bearer {token}\1\1".encode())
        return client
