"""The new organisation in which the scenarios run: its staff, its API keys, and the things that scenarios need."""

from dataclasses import dataclass
from itertools import count
from typing import Any

from api_client import Client
from demo_mailbox import Mailbox
from demo_process import Demo
from values import PASSWORD, SHOP_URL, authenticator, in_days, prices, venue

NAME = "Replay Theatre"
LESSER_ROLES = ["door", "staff", "finance", "organizer"]
# The scope `team` is never granted to a key.
KEY_SCOPES = "shows door orders money reports sales post audit privacy buyers openid scan counter room-sessions"


@dataclass(frozen=True)
class Account:
    client: Client
    email: str
    user_id: str
    refresh_token: str


@dataclass(frozen=True)
class Order:
    id: str
    buyer: Client

    def passes(self) -> list[Any]:
        return [it for it in self.buyer.get(f"/orders/{self.id}/passes")["items"] if it["state"] == "valid"]

    def pass_ids(self) -> list[str]:
        return [it["passId"] for it in self.passes()]


class Organisation:
    def __init__(self, demo: Demo, anonymous: Client, webhook_url: str) -> None:
        self.demo = demo
        self.anonymous = anonymous
        self.webhook_url = webhook_url
        self.mailbox = Mailbox(demo.http_address)
        self._numbers = count(1)
        self.operator = anonymous.as_caller("operator", demo.ctl_token("--admin"))
        self.id: str = self.operator.call("POST /admin/organisations", body={"name": NAME})["organisationId"]

        founder = self.new_account()
        invitation = {"email": founder.email, "role": "admin"}
        self.operator.call("POST /admin/organisations/{organisation}/invitations", self.id, body=invitation)
        admin = self._join(founder, "admin")
        # Prepares what a scenario's own caller may not create.
        self.setup = admin.unrecorded()
        self.staff = {"admin": admin}
        for role in LESSER_ROLES:
            self.staff[role] = self._join(self.invite(role), role)
        for scope in KEY_SCOPES.split():
            key = {"name": scope, "scopes": [scope], "expiresAt": in_days(1)}
            redirect = {"redirectUris": [SHOP_URL]} if scope == "openid" else {}
            response = admin.attempt("POST /api-keys", body=key | redirect)
            # A release refuses the scopes that later ones added.
            if response.succeeded:
                self.staff[f"key:{scope}"] = anonymous.as_caller(f"key:{scope}", response.json["key"])

        bank_account = {"accountHolder": NAME, "iban": "DE89370400440532013000", "email": "office@example.org"}
        self.setup.call("PATCH /seller", body=bank_account)
        tax = {"seller": NAME, "address": "1 High Street\nUlm", "prefix": "RT", "rate": "7"}
        self.setup.call("POST /tax", body=tax)
        self.venue_id: str = self.setup.call("POST /venues", body=venue())["venueId"]
        self._event_id = self.new_event()

    def new_email(self) -> str:
        return f"person{next(self._numbers)}@example.org"

    def new_guest(self) -> Client:
        token = self.anonymous.unrecorded().call("POST /auth/guest")["accessToken"]
        return self.anonymous.as_caller("guest", token)

    def new_account(self) -> Account:
        """Returns a signed-in account with a confirmed address."""
        email = self.new_email()
        registration = {"email": email, "password": PASSWORD, "name": "Ann"}
        session = self.anonymous.unrecorded().call("POST /auth/register", body=registration)
        client = self.anonymous.as_caller("account", session["accessToken"])
        token = self.mailbox.take_token(email, "/account/confirm")
        client.unrecorded().call("POST /auth/confirm", body={"token": token})
        return Account(client, email, session["user"]["userId"], session["refreshToken"])

    def invite(self, role: str) -> Account:
        account = self.new_account()
        self.setup.call("POST /invitations", body={"email": account.email, "role": role})
        return account

    def accept_invitation(self, account: Account) -> None:
        token = self.mailbox.take_token(account.email, "/invitations")
        account.client.call("POST /account/memberships", body={"token": token})

    def _join(self, account: Account, role: str) -> Client:
        self.accept_invitation(account)
        account.client.call("POST /account/authenticator", body=authenticator())
        refresh = {"refreshToken": account.refresh_token, "organisationId": self.id}
        session = self.anonymous.call("POST /auth/refresh", body=refresh)
        return self.anonymous.as_caller(role, session["accessToken"])

    def new_event(self) -> str:
        return str(self.setup.call("POST /events", body={"title": f"Play {next(self._numbers)}"})["eventId"])

    def new_showtime(self, **sale: object) -> str:
        """Returns a showtime in 30 days that is on sale. By default it has no queue."""
        showtime = {
            "eventId": self._event_id,
            "venueId": self.venue_id,
            # An event cannot start twice at the same time.
            "startsAt": in_days(30 + next(self._numbers) / 1440),
            "prices": prices(),
            "sale": {"method": "passthrough", "opensAt": in_days(0), "preventOrphans": False} | sale,
        }
        return str(self.setup.call("POST /showtimes", body=showtime)["showtimeId"])

    def allow_transfers(self, showtime: str) -> None:
        self.setup.call("POST /showtimes/{showtime}/transfer", showtime, body={"days": 5, "until": in_days(20)})

    def new_order(self, showtime: str, places: object, method: str | None = "card", email: str | None = None) -> Order:
        """Returns a guest's order. It is paid by `card`, awaits a `transfer`, or has no payment."""
        buyer = self.new_guest()
        setup = buyer.unrecorded()
        hold = setup.call("POST /showtimes/{showtime}/holds", showtime, body=places)
        order = setup.call("POST /orders", body={"holdId": hold["holdId"], "email": email or self.new_email()})
        if method:
            payment = {"type": "card", "token": "tok_ok"} if method == "card" else {"type": method}
            setup.call("POST /orders/{order}/payments", order["orderId"], body={"method": payment})
        return Order(order["orderId"], buyer)
