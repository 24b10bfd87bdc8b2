"""A demo sends email to aiosmtpd and reads bounces from a mock IMAP server, both with XOAUTH2."""

import base64
import email
import email.policy
import http.server
import json
import re
import socketserver
import threading
import urllib.parse
import urllib.request
import uuid

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from support import ProcessTest, free_port, vestibule, wait_for

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
# The mail servers reject the first token, as if it had been revoked.
LOGIN = b"user=tickets\x01auth=Bearer token-2\x01\x01"
REPORT = """To: {sender}
Content-Type: multipart/report; report-type=delivery-status; boundary=b

--b
Content-Type: message/delivery-status

Final-Recipient: rfc822; {address}
Action: failed
Diagnostic-Code: smtp; {why}

--b--
"""


class TokenEndpoint(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.forms.append(dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode())))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"access_token": f"token-{len(self.server.forms)}", "expires_in": 3600}).encode())

    def log_message(self, *args):
        pass


class Imap(socketserver.StreamRequestHandler):
    """Serves the messages in `server.unread`, by UID."""

    def handle(self):
        unread = self.server.unread
        self.wfile.write(b"* OK ready\r\n")
        for line in self.rfile:
            tag, *words = line.decode().split()
            status = "OK"
            match words:
                case ["AUTHENTICATE", "XOAUTH2"]:
                    self.wfile.write(b"+ \r\n")
                    if base64.b64decode(self.rfile.readline()) != LOGIN:
                        self.wfile.write(b"+ e30=\r\n")
                        self.rfile.readline()
                        status = "NO"
                case ["LOGIN", *_]:
                    status = "NO"
                case ["UID", "SEARCH", *_]:
                    self.wfile.write(" ".join(["* SEARCH", *map(str, list(unread))]).encode() + b"\r\n")
                case ["UID", "FETCH", uid, *_]:
                    raw = unread[int(uid)]
                    self.wfile.write(f"* 1 FETCH (UID {uid} BODY[]<0> {{{len(raw)}}}\r\n".encode() + raw + b")\r\n")
                case ["UID", "STORE", uid, *_]:
                    del unread[int(uid)]
            self.wfile.write(f"{tag} {status} done\r\n".encode())


class Smtp:
    def __init__(self):
        self.recipients, self.mails = [], []

    async def auth_XOAUTH2(self, server, args):
        return AuthResult(success=base64.b64decode(args[1]) == LOGIN, handled=False)

    async def handle_RCPT(self, server, session, envelope, address, options):
        if not session.authenticated:
            return "530 5.7.0 Authentication required"
        self.recipients.append(address)
        if address.startswith("nobody"):
            return "550 5.1.1 No such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        message = email.message_from_bytes(envelope.original_content, policy=email.policy.default)
        self.mails.append((envelope.rcpt_tos[0], envelope.mail_from, message))
        return "250 OK"


class Email(ProcessTest):
    def serve(self, server):
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server.server_address[1]

    def start_demo(self):
        self.smtp, smtp_port, self.uid = Smtp(), free_port(), 0
        controller = Controller(self.smtp, hostname="127.0.0.1", port=smtp_port, auth_require_tls=False)
        controller.start()
        self.addCleanup(controller.stop)
        self.tokens = http.server.ThreadingHTTPServer(("127.0.0.1", 0), TokenEndpoint)
        self.imap = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Imap)
        self.tokens.forms, self.imap.unread = [], {}
        login = {"host": "127.0.0.1", "security": "none", "user": "tickets"}
        tables = {
            "mail": login | {"port": smtp_port, "from": "tickets@example.org", "bounces_to": "back@example.org"},
            "bounces": login | {"port": self.serve(self.imap)},
            "mail_oauth": {"token_url": f"http://127.0.0.1:{self.serve(self.tokens)}/", "client_id": "a", "client_secret": "b"},
        }
        lines = ["bounces_every_seconds = 1"]
        for name, table in tables.items():
            lines += [f"[{name}]", *(f"{key} = {json.dumps(value)}" for key, value in table.items())]
        (self.directory / "relay.toml").write_text("\n".join(lines))

        flags = ["--data", "data", "--http", f"127.0.0.1:{free_port()}", "--relay", "relay.toml", "--json"]
        demo = self.start("demo", vestibule(), "demo", *flags)
        ready = json.loads(wait_for("the demo", lambda: re.search(r'(?m)^\{.*"organizerToken".*\}$', demo.output()), 120)[0])
        self.url, self.staff = ready["url"], ready["organizerToken"]

        seats = [{"seat_number": str(n), "seat_guid": str(n), "position": {"x": 25 * n, "y": 0}, "category": "A"} for n in range(1, 9)]
        origin = {"x": 0, "y": 0}
        zone = {"name": "Stalls", "position": origin, "areas": [], "rows": [{"position": origin, "row_number": "1", "seats": seats}]}
        plan = {"name": "Hall", "categories": [{"name": "A"}], "size": {"width": 900, "height": 600}, "zones": [zone]}
        showtime = {
            "venueId": self.call("/venues", {"name": "Großes Haus", "city": "Köln", "country": "DE", "plan": plan})["venueId"],
            "eventId": self.call("/events", {"title": "Hamlet"})["eventId"],
            "startsAt": "2099-01-01T19:00:00Z",
            "prices": {"A": {"amount": 0, "currency": "EUR"}},
            "sale": {"method": "passthrough", "opensAt": "2020-01-01T00:00:00Z"},
        }
        self.showtime = f"/showtimes/{self.call('/showtimes', showtime)['showtimeId']}"

    def call(self, path, body=None, token=None):
        headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
        headers["Authorization"] = f"Bearer {token or self.staff}"
        data = None if body is None else json.dumps(body).encode()
        with OPENER.open(urllib.request.Request(f"{self.url}/api/v1{path}", data, headers), timeout=30) as response:
            return json.loads(response.read() or "null")

    def buy(self, address):
        guest = self.call("/auth/guest", {})["accessToken"]
        hold = self.call(f"{self.showtime}/holds", {"best": {"quantity": 1}}, guest)["holdId"]
        return self.call("/orders", {"holdId": hold, "email": address, "name": "Ann"}, guest)["orderId"]

    def mails_to(self, address, count):
        """Waits for this many emails, and returns them as pairs of envelope sender and message."""
        found = lambda: [(sender, message) for to, sender, message in self.smtp.mails if to == address]
        wait_for(f"{count} emails to {address}", lambda: len(found()) >= count)
        return found()

    def bounce(self, sender, address, why):
        self.uid += 1
        self.imap.unread[self.uid] = REPORT.format(sender=sender, address=address, why=why).replace("\n", "\r\n").encode()
        wait_for("the bounce to be read", lambda: not self.imap.unread)

    def bounces(self, order):
        return [item["reason"] for item in self.call(f"/orders/{order}/bounces")["items"]]

    def test_email_is_standard_and_respects_bounces_and_unsubscriptions(self):
        self.start_demo()
        names = ["ann", "ann", "full", "gone", "nobody", "typo"]
        orders = {name: self.buy(f"{name}@example.org") for name in names}
        with self.subTest("tickets"):
            self.check_tickets([message for _, message in self.mails_to("ann@example.org", 2)])
            grant = {"grant_type": "client_credentials", "client_id": "a", "client_secret": "b"}
            self.assertEqual(self.tokens.forms, [grant] * 2)

        [(full, _)], [(gone, _)] = self.mails_to("full@example.org", 1), self.mails_to("gone@example.org", 1)
        self.mails_to("typo@example.org", 1)
        self.call("/mails/tickets/en/test", {"email": "typo@example.org"})
        [_, (without_order, _)] = self.mails_to("typo@example.org", 2)
        self.bounce(full, "full@example.org", "552 5.2.2 Mailbox full")
        self.bounce(gone, "gone@example.org", "550 5.1.1 User unknown")
        self.bounce(without_order, "typo@example.org", "550 5.1.1 User unknown")
        # A tag cannot suppress another address.
        for sender in gone, without_order:
            self.bounce(sender, "ann@example.org", "550 5.1.1 User unknown")
        wait_for("the rejected recipient", lambda: self.bounces(orders["nobody"]))

        self.call(f"{self.showtime}/messages", {"subject": "Coats", "text": "Bring one."})
        for name in "gone", "nobody", "typo":
            wait_for(f"{name} to be skipped", lambda: "not sent" in "".join(self.bounces(orders[name])))
        self.mails_to("full@example.org", 2)
        _, message = self.mails_to("ann@example.org", 4)[-1]
        counts = [self.smtp.recipients.count(f"{name}@example.org") for name in ("gone", "nobody", "typo")]
        self.assertEqual(counts, [1, 1, 2])

        self.assertEqual(message["List-Unsubscribe-Post"], "List-Unsubscribe=One-Click")
        link = message["List-Unsubscribe"].strip("<>")
        with OPENER.open(link, b"List-Unsubscribe=One-Click", timeout=30) as response:
            self.assertEqual((response.status, response.url), (200, link))
        with OPENER.open(link, timeout=30) as response:
            self.assertIn("You’ve unsubscribed", response.read().decode())

    def check_tickets(self, messages):
        ids = set()
        for message in messages:
            parts = {part.get_content_type(): part for part in message.walk()}
            content_id, calendar = parts["image/png"]["Content-ID"].strip("<>"), parts["text/calendar"]
            ids.add(content_id)
            self.assertIn(f'src="cid:{content_id}"', parts["text/html"].get_content())
            self.assertEqual(calendar.get_params()[1:], [("charset", "utf-8")])
            self.assertNotIn("METHOD:", calendar.get_content())
            self.assertRegex(calendar.get_content(), r"(?s)DTEND:20990101T210000Z.*Großes Haus")
            self.assertIsNone(message["List-Unsubscribe"])
        self.assertEqual(len(ids), 2)
