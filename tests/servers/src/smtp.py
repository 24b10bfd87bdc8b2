"""An SMTP server that keeps each mail as a file: the sender, the recipient, and then the message.

Usage: smtp.py DIRECTORY PORT [TLS_PORT USER PASSWORD]
"""

import asyncio
import ssl
import sys
from pathlib import Path

from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword, Session

REFUSALS = {
    "nobody": "550 5.1.1 No such user",
    "busy": "450 4.2.0 Try again later",
    "foreign": "550 5.7.1 Relaying denied",
}


class Keeper:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.count = 0

    async def handle_RCPT(
        self, server: SMTP, session: Session, envelope: Envelope, address: str, options: list[str]
    ) -> str:
        for start, refusal in REFUSALS.items():
            if address.startswith(start):
                return refusal
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: SMTP, session: Session, envelope: Envelope) -> str:
        if envelope.rcpt_tos[0].startswith("picky"):
            return "554 5.6.0 Content refused"
        head = f"{envelope.mail_from}\n{','.join(envelope.rcpt_tos)}\n".encode()
        draft = self.directory / "draft"
        draft.write_bytes(head + (envelope.original_content or b""))
        draft.rename(self.directory / f"{self.count}.mail")
        self.count += 1
        return "250 OK"


async def serve(directory: Path, port: int, secured: list[str]) -> None:
    keeper = Keeper(directory)
    loop = asyncio.get_running_loop()
    if secured:
        tls_port, user, password = secured
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(directory / "certificate.pem", directory / "key.pem")

        def check(server: SMTP, session: Session, envelope: Envelope, mechanism: str, given: LoginPassword) -> AuthResult:
            return AuthResult(success=given == (user.encode(), password.encode()), handled=False)

        def connection(starttls: bool) -> SMTP:
            return SMTP(
                keeper,
                hostname="localhost",
                enable_SMTPUTF8=True,
                tls_context=tls if starttls else None,
                require_starttls=starttls,
                authenticator=check,
                auth_required=True,
                # aiosmtpd does not notice TLS that was there from the first byte.
                auth_require_tls=starttls,
            )

        await loop.create_server(lambda: connection(False), "127.0.0.1", int(tls_port), ssl=tls)
        await loop.create_server(lambda: connection(True), "127.0.0.1", port)
    else:
        await loop.create_server(lambda: SMTP(keeper, hostname="localhost"), "127.0.0.1", port)
    await asyncio.Event().wait()


asyncio.run(serve(Path(sys.argv[1]), int(sys.argv[2]), sys.argv[3:]))
