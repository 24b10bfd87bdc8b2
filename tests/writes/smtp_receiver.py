"""A mail server on loopback that keeps every email in memory."""

import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from email import message_from_bytes, policy
from email.message import EmailMessage
from socketserver import StreamRequestHandler, ThreadingTCPServer
from urllib.parse import urlsplit

from waiting import wait_for


class SmtpReceiver(ThreadingTCPServer):
    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Session)
        self.port = self.socket.getsockname()[1]
        self.emails: list[EmailMessage] = []

    def link(self, recipient: str, pattern: str) -> str:
        """Waits for an email to `recipient` with a link that matches `pattern`, and returns its path and query."""

        def find() -> str | None:
            bodies = [it.get_body(("plain",)) for it in self.emails if recipient in it["To"]]
            urls = [url for body in bodies if body for url in re.findall(r"http://\S+", body.get_content())]
            return next((path for path in map(local_path, urls) if re.match(pattern, path)), None)

        return wait_for(f"an email to {recipient} with a link to {pattern}", find)


def local_path(url: str) -> str:
    return urlsplit(url)._replace(scheme="", netloc="").geturl()


class _Session(StreamRequestHandler):
    server: SmtpReceiver

    def handle(self) -> None:
        self.wfile.write(b"220 ready\r\n")
        for command in self.rfile:
            if command.upper().startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                self.server.emails.append(self._read_email())
            self.wfile.write(b"250 ok\r\n")

    def _read_email(self) -> EmailMessage:
        lines = []
        for line in self.rfile:
            if line == b".\r\n":
                break
            lines.append(line.removeprefix(b"."))
        return message_from_bytes(b"".join(lines), policy=policy.default)


@contextmanager
def receive_emails() -> Iterator[SmtpReceiver]:
    with SmtpReceiver() as receiver:
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        try:
            yield receiver
        finally:
            receiver.shutdown()
