"""Sells tickets with the calls that every release has."""

from dataclasses import dataclass
from typing import Any

from api_client import Client
from transport import send
from values import in_days, prices, seats, venue


@dataclass(frozen=True)
class Purchase:
    order_id: str
    email: str
    buyer: Client


class Sale:
    def __init__(self, organiser: Client) -> None:
        self.organiser = organiser
        description = send(organiser.address, "GET", "/api/v1/openapi.json", {})
        # The first release has no OpenAPI document.
        self._paths = set(description.json["paths"]) if description.succeeded else set()
        # Nor does it know time zones.
        hall = {name: value for name, value in venue().items() if name != "timeZone"}
        self._venue_id = organiser.call("POST /venues", body=hall, with_key=True)["venueId"]

    def has(self, path: str) -> bool:
        """Whether the release has this path, as OpenAPI writes it."""
        return f"/api/v1{path}" in self._paths

    def new_showtime(self, title: str, days: int) -> Any:
        """Returns the only showtime of a new event. It is on sale, without a queue."""
        event = self.organiser.call("POST /events", body={"title": title}, with_key=True)
        details = {"eventId": event["eventId"], "venueId": self._venue_id, "startsAt": in_days(days)}
        sale = {"method": "passthrough", "opensAt": in_days(0), "preventOrphans": False}
        created = self.organiser.call(
            "POST /showtimes", body=details | {"prices": prices(), "sale": sale}, with_key=True
        )
        return self.organiser.get(f"/showtimes/{created['showtimeId']}")

    def hold(self, showtime: str, *numbers: int) -> tuple[Client, str]:
        """Returns a new guest, and the id of their hold on these seats."""
        anonymous = self.organiser.as_caller("anonymous", None)
        buyer = anonymous.as_caller("guest", anonymous.call("POST /auth/guest")["accessToken"])
        return buyer, buyer.call("POST /showtimes/{showtime}/holds", showtime, body=seats(*numbers))["holdId"]

    def order(self, buyer: Client, hold: str, email: str) -> Purchase:
        return Purchase(buyer.call("POST /orders", body={"holdId": hold, "email": email})["orderId"], email, buyer)

    def pay(self, purchase: Purchase) -> None:
        method = {"type": "card", "token": "tok_ok"}
        purchase.buyer.call("POST /orders/{order}/payments", purchase.order_id, body={"method": method})

    def buy(self, showtime: str, email: str, *numbers: int) -> Purchase:
        purchase = self.order(*self.hold(showtime, *numbers), email)
        self.pay(purchase)
        return purchase
