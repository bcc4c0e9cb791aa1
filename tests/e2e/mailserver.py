"""A real SMTP server (aiosmtpd) on loopback, which a test can make slow, refuse, or drop the connection.

    with MailServer(folder, tls=True, login=("user", "secret")) as server:
        server.fault = lambda stage, recipient: "550 5.1.1 no such user" if stage == "rcpt" else None
        ...  # send to server.url, trusting server.ca_file
        server.messages[0].recipients, .raw, .parsed

`tls` is False, True (STARTTLS, required) or "smtps". `fault` is called at the stages "mail" (the recipient is None),
"rcpt", "data" (all data has arrived, and is not stored yet) and "stored" (before the answer). It returns None to go on,
a number of seconds or a threading.Event to wait for first, "drop" to close the connection, or the line to answer with.
Connections beyond `connections_max` are turned away.
"""
import asyncio
import email
import email.policy
import functools
import logging
import os
import ssl
import subprocess
import threading
import warnings

import libraries  # noqa: F401
from aiosmtpd import smtp

logging.getLogger("mail.log").setLevel(logging.CRITICAL)
warnings.filterwarnings("ignore", module="aiosmtpd")


def certificate(folder):
    """Makes a certificate for 127.0.0.1; returns its file and a server's TLS context."""
    os.makedirs(folder, exist_ok=True)
    cert, key = os.path.join(folder, "mail-ca.pem"), os.path.join(folder, "mail-key.pem")
    if not os.path.exists(cert):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-days", "3650", "-subj", "/CN=test mail server", "-addext", "subjectAltName=IP:127.0.0.1",
                        "-keyout", key, "-out", cert], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(cert, key)
    return cert, context


class Message:
    def __init__(self, session, envelope):
        self.sender, self.recipients, self.raw = envelope.mail_from, list(envelope.rcpt_tos), envelope.original_content
        self.greeting = session.host_name

    @functools.cached_property
    def parsed(self):
        return email.message_from_bytes(self.raw, policy=email.policy.default)


class Busy(asyncio.Protocol):
    def connection_made(self, transport):
        transport.write(b"421 4.7.0 too many connections\r\n")
        transport.close()


class MailServer:
    """With keep=False it only counts messages, in `count`."""

    def __init__(self, folder, tls=False, login=None, keep=True):
        self.tls, self.login, self.keep = tls, login, keep
        self.ca_file, self._context = certificate(folder) if tls else (None, None)
        self.fault = lambda stage, recipient: None
        self.messages, self.logins, self.count, self.connections = [], [], 0, 0
        self.connections_max = None
        self._sessions = []

    def __enter__(self):
        self._loop = asyncio.new_event_loop()
        self._listener = self._loop.run_until_complete(self._loop.create_server(
            self._session, "127.0.0.1", 0, ssl=self._context if self.tls == "smtps" else None))
        self.port = self._listener.sockets[0].getsockname()[1]
        self.url = f"{'smtps' if self.tls == 'smtps' else 'smtp'}://127.0.0.1:{self.port}"
        self._loop.set_exception_handler(lambda loop, context: None)  # clients are killed on purpose
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._loop.call_soon_threadsafe(self._listener.close)
        self.hang_up()
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def hang_up(self, last_words=None):
        """Closes every open connection, as a server does with idle ones."""
        async def close():
            for session in self._sessions:
                if session.transport is not None and not session.transport.is_closing():
                    if last_words:
                        session.transport.write(last_words.encode() + b"\r\n")
                    session.transport.abort()
            self._sessions.clear()
            await asyncio.sleep(0.01)
        asyncio.run_coroutine_threadsafe(close(), self._loop).result()

    def _session(self):
        self.connections += 1
        if self.connections_max is not None and sum(s.transport is not None for s in self._sessions) >= self.connections_max:
            return Busy()
        starttls = self.tls is True
        session = smtp.SMTP(self, hostname="mail.example.com", loop=self._loop, require_starttls=starttls,
                            tls_context=self._context if starttls else None, auth_require_tls=starttls,
                            auth_required=self.login is not None, authenticator=self._authenticate)
        self._sessions.append(session)
        return session

    def _authenticate(self, _server, _session, _envelope, _mechanism, data):
        self.logins.append((data.login.decode(), data.password.decode()))
        return smtp.AuthResult(success=self.logins[-1] == self.login, handled=False)

    async def _answer(self, server, stage, recipient):
        fault = self.fault(stage, recipient)
        if fault == "drop":
            server.transport.abort()
            return "421 dropped"
        if isinstance(fault, threading.Event):
            while not fault.is_set():
                await asyncio.sleep(0.01)
            return None
        if isinstance(fault, (int, float)):
            await asyncio.sleep(fault)
            return None
        return fault

    async def handle_MAIL(self, server, _session, envelope, address, _options):
        answer = await self._answer(server, "mail", None)
        if answer is None:
            envelope.mail_from = address
        return answer or "250 2.1.0 OK"

    async def handle_RCPT(self, server, _session, envelope, address, _options):
        answer = await self._answer(server, "rcpt", address)
        if answer is None:
            envelope.rcpt_tos.append(address)
        return answer or "250 2.1.5 OK"

    async def handle_DATA(self, server, session, envelope):
        answer = await self._answer(server, "data", envelope.rcpt_tos[0])
        if answer is not None:
            return answer
        self.count += 1
        if self.keep:
            self.messages.append(Message(session, envelope))
        return await self._answer(server, "stored", envelope.rcpt_tos[0]) or f"250 2.0.0 OK: queued as Q{self.count}"
