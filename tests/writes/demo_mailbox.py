"""Reads the tokens of emailed links from the demo's mailbox."""

import html
import re

from transport import send
from waiting import wait_for

INBOX_ROW = re.compile(r'<li><a [^>]*href="/mailbox/([^"/]+)"(.*?)</li>', re.DOTALL)


class Mailbox:
    def __init__(self, address: str) -> None:
        self._address = address
        self._used_tokens: set[str] = set()

    def take_token(self, recipient: str, path: str) -> str:
        """Waits for an email with a link to `path` and a token that was not taken before, and returns that token."""
        link = re.compile(re.escape(path) + r"/([\w-]{20,})")

        def find() -> str | None:
            for email_id, row in INBOX_ROW.findall(self._page("/mailbox")):
                if f">{recipient}" not in row:
                    continue
                for token in link.findall(self._page(f"/mailbox/{email_id}")):
                    if token not in self._used_tokens:
                        return str(token)
            return None

        token = wait_for(f"an email to {recipient} with a link to {path}", find)
        self._used_tokens.add(token)
        return token

    def _page(self, path: str) -> str:
        return html.unescape(send(self._address, "GET", path, {}).content.decode())
