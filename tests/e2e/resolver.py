"""A DNS server on 127.0.0.1 that knows only TXT records."""
import socketserver
import struct
import threading

SERVER_FAILURE, NO_SUCH_NAME = 2, 3


class Handler(socketserver.BaseRequestHandler):
    def handle(self):
        question, sock = self.request
        labels, at = [], 12
        while question[at]:
            labels.append(question[at + 1:at + 1 + question[at]].decode())
            at += 1 + question[at]
        name = ".".join(labels)
        self.server.asked.append(name)
        found = self.server.records.get(name, NO_SUCH_NAME)
        code, texts = (found, []) if isinstance(found, int) else (0, found)
        answer = question[:2] + struct.pack(">5H", 0x8180 | code, 1, len(texts), 0, 0) + question[12:at + 5]
        for text in texts:
            parts = [text[i:i + 20].encode() for i in range(0, len(text), 20)]
            data = b"".join(bytes([len(part)]) + part for part in parts)
            answer += struct.pack(">HHHIH", 0xc00c, 16, 1, 60, len(data)) + data
        sock.sendto(answer, self.client_address)


class Resolver(socketserver.UDPServer):
    """`records` maps a name to its texts, or to an error code.  `asked` lists the names of all questions."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.records, self.asked = {}, []
        self.address = f"127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
