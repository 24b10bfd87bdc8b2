"""The calls of buyers: guests, accounts, and the customers of an organisation's shop."""

from api_client import Client
from organisation import Order, Organisation
from values import in_days, seats, standing
from waiting import wait_for

ENTRY = "/showtimes/{showtime}/queue/entries/{ticket}"


def wait_until_called(buyer: Client, showtime: str, ticket: str) -> None:
    path = ENTRY.format(showtime=showtime, ticket=ticket)
    wait_for("the queue to call a buyer", lambda: buyer.get(path)["state"] not in ("prequeue", "waiting"))


def _purchase(organisation: Organisation, buyer: Client) -> None:
    setup = organisation.setup
    showtime = organisation.new_showtime(method="fifo", admission={"ratePerMinute": 60_000})
    setup.call("POST /showtimes/{showtime}/promo-codes", showtime, body={"code": "SPRING", "percentOff": 10})
    setup.call("PATCH /showtimes/{showtime}/returns", showtime, body={"until": in_days(20)})

    # While the queue is paused, a new ticket is always waiting.
    setup.call("POST /showtimes/{showtime}/queue/pause", showtime)
    ticket = buyer.call("POST /showtimes/{showtime}/queue/entries", showtime)["ticketId"]
    buyer.call("POST /showtimes/{showtime}/queue/entries", showtime)
    buyer.call(f"POST {ENTRY}/contact", showtime, ticket, body={"email": organisation.new_email()})
    buyer.call(f"POST {ENTRY}/link", showtime, ticket)
    setup.call("POST /showtimes/{showtime}/queue/resume", showtime)
    wait_until_called(buyer, showtime, ticket)
    buyer.call(f"POST {ENTRY}/claim", showtime, ticket)
    admitted = buyer.as_caller(buyer.name, buyer.call(f"POST {ENTRY}/extend", showtime, ticket)["admissionToken"])

    hold = admitted.call("POST /showtimes/{showtime}/holds", showtime, body={"best": {"quantity": 2}})["holdId"]
    buyer.call("DELETE /holds/{hold}", hold)
    hold = admitted.call("POST /showtimes/{showtime}/holds", showtime, body=seats(1, 2))["holdId"]
    admitted.call("PATCH /holds/{hold}", hold, body={"add": standing(1)})
    buyer.call("POST /holds/{hold}/extend", hold)
    total = buyer.call("POST /holds/{hold}/quote", hold, body={"promoCode": "SPRING"})["total"]
    details = {"holdId": hold, "email": organisation.new_email(), "name": "Ann", "externalReference": "cart-1"}
    placed = buyer.call("POST /orders", body=details | {"promoCode": "SPRING", "expectedTotal": total})
    order = Order(placed["orderId"], buyer)
    buyer.call("POST /orders/{order}/payments", order.id, body={"method": {"type": "card", "token": "tok_ok"}})
    buyer.call("POST /orders/{order}/billing-address", order.id, body={"name": "Ann", "address": "2 Low Street"})
    buyer.call("POST /orders/{order}/short-link", order.id)
    buyer.call("POST /orders/{order}/returns", order.id, body={"passIds": order.pass_ids()[:1]})

    showtime = organisation.new_showtime(method="fifo")
    ticket = buyer.unrecorded().call("POST /showtimes/{showtime}/queue/entries", showtime)["ticketId"]
    buyer.call(f"DELETE {ENTRY}", showtime, ticket)


def guest_purchase(organisation: Organisation, anonymous: Client) -> None:
    guest = anonymous.as_caller("guest", anonymous.call("POST /auth/guest")["accessToken"])
    guest.call("POST /auth/guest/renew")
    _purchase(organisation, guest)


def account_purchase(organisation: Organisation, _: Client) -> None:
    _purchase(organisation, organisation.new_account().client)


def shop_purchase(organisation: Organisation, shop: Client) -> None:
    token = shop.call("POST /buyers", body={"subject": "customer-42"})["accessToken"]
    _purchase(organisation, shop.as_caller("shop-buyer", token))


def hosted_payment(organisation: Organisation, anonymous: Client) -> None:
    showtime = organisation.new_showtime()
    organisation.allow_transfers(showtime)
    order = organisation.new_order(showtime, standing(1), method=None)
    payment = order.buyer.call("POST /orders/{order}/payments", order.id, body={"method": {"type": "card"}})
    reference = payment["redirectUrl"].split("?")[0].rsplit("/", 1)[1]
    anonymous.call("POST /sandbox/payments/{reference}", reference, body={"action": "pay"})

    order = organisation.new_order(showtime, standing(1), method=None)
    order.buyer.call("POST /orders/{order}/payments", order.id, body={"method": {"type": "transfer"}})
    order.buyer.call("POST /orders/{order}/cancel", order.id)


def waitlist(organisation: Organisation, _: Client) -> None:
    showtime = organisation.new_showtime(waitlist=True)
    organisation.setup.call("PATCH /showtimes/{showtime}/areas", showtime, body={"area": "Floor", "capacity": 1})
    organisation.new_order(showtime, standing(1))
    buyer = organisation.new_guest()
    wish = {"quantity": 1, "category": "Standing", "email": organisation.new_email()}
    entry = buyer.call("POST /showtimes/{showtime}/waitlist", showtime, body=wish)["entryId"]
    buyer.call("DELETE /showtimes/{showtime}/waitlist/{entry}", showtime, entry)


def pass_transfers(organisation: Organisation, anonymous: Client) -> None:
    order = organisation.new_order(organisation.new_showtime(), seats(1, 2))
    kept, given = order.pass_ids()
    order.buyer.call("POST /passes/{pass}/transfer", kept, body={"email": organisation.new_email()})
    order.buyer.call("DELETE /passes/{pass}/transfer", kept)
    friend = organisation.new_email()
    order.buyer.call("POST /passes/{pass}/transfer", given, body={"email": friend})
    token = {"token": organisation.mailbox.take_token(friend, f"/passes/{given}")}
    anonymous.call("POST /passes/{pass}/accept", given, body=token)
    anonymous.call("POST /passes/{pass}/forward", given, body=token | {"email": organisation.new_email()})
    anonymous.call("POST /passes/{pass}/forward/cancel", given, body=token)


def buyer_reissue(organisation: Organisation, _: Client) -> None:
    order = organisation.new_order(organisation.new_showtime(), standing(1))
    order.buyer.call("POST /orders/{order}/reissue", order.id)
