"""Help with orders, and sales, voids, exchanges and payouts at the counter."""

from api_client import Client
from organisation import Order, Organisation
from values import SEAT_PRICE, STANDING_PRICE, euros, seats, standing


def _hold(caller: Client, showtime: str, places: object) -> str:
    return str(caller.unrecorded().call("POST /showtimes/{showtime}/counter-holds", showtime, body=places)["holdId"])


def _sell_seats(caller: Client, showtime: str, *numbers: int, method: str = "cash") -> str:
    hold = _hold(caller, showtime, seats(*numbers))
    sale = {"holdId": hold, "expectedTotal": euros(SEAT_PRICE * len(numbers)), "method": method}
    buyer = {"name": "Ann", "email": "ann@example.org"}
    return str(caller.call("POST /showtimes/{showtime}/counter-sales", showtime, body=sale | buyer)["orderId"])


def _pass_ids(organisation: Organisation, order: str) -> list[str]:
    return Order(order, organisation.setup).pass_ids()


def order_support(organisation: Organisation, caller: Client) -> None:
    order = organisation.new_order(organisation.new_showtime(), standing(1)).id
    caller.call("PATCH /orders/{order}", order, body={"email": organisation.new_email(), "name": "Bob"})
    caller.call("POST /orders/{order}/link", order)
    caller.call("POST /orders/{order}/short-link", order)
    caller.call("POST /orders/{order}/resend", order)
    caller.call("POST /orders/{order}/billing-address", order, body={"name": "Bob", "address": "2 Low Street"})


def reissue(organisation: Organisation, caller: Client) -> None:
    caller.call("POST /orders/{order}/reissue", organisation.new_order(organisation.new_showtime(), standing(1)).id)


def counter_sales(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    hold = caller.call("POST /showtimes/{showtime}/counter-holds", showtime, body=seats(1))["holdId"]
    caller.call("PATCH /counter-holds/{hold}", hold, body={"add": standing(1)})
    caller.call("POST /showtimes/{showtime}/counter-quotes", showtime, body={"holdId": hold})
    caller.call("DELETE /counter-holds/{hold}", hold)
    caller.call("POST /orders/{order}/void", _sell_seats(caller, showtime, 1, 2))

    gift = {"holdId": _hold(caller, showtime, seats(3)), "expectedTotal": euros(SEAT_PRICE), "reason": "Press"}
    caller.call("POST /showtimes/{showtime}/complimentary-sales", showtime, body=gift)

    order = _sell_seats(caller, showtime, 4, method="terminal")
    organisation.setup.call("POST /orders/{order}/refunds", order, body={"reason": "Illness"}, with_key=True)
    caller.call("POST /orders/{order}/counter-refunds", order, body={"amount": euros(SEAT_PRICE), "method": "terminal"})


def exchanges(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    for seat, settlement in enumerate(["cash", "refund", "waive"], start=1):
        order = _sell_seats(caller.unrecorded(), showtime, seat)
        exchange = {"passIds": _pass_ids(organisation, order), "holdId": _hold(caller, showtime, standing(1))}
        difference = caller.call("POST /orders/{order}/exchange-quotes", order, body=exchange)["difference"]
        terms = {"expectedDifference": difference, "settlement": settlement}
        caller.attempt("POST /orders/{order}/exchanges", order, body=exchange | terms)


def invoice_payment(organisation: Organisation, caller: Client) -> None:
    order = _sell_seats(caller, organisation.new_showtime(), 1, method="invoice")
    caller.call("POST /orders/{order}/counter-payments", order, body={"amount": euros(SEAT_PRICE), "method": "cash"})


def five_complimentary_tickets(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    hold = _hold(caller, showtime, seats(1, 2, 3, 4, 5))
    gift = {"holdId": hold, "expectedTotal": euros(5 * SEAT_PRICE), "reason": "Press"}
    caller.attempt("POST /showtimes/{showtime}/complimentary-sales", showtime, body=gift)


def void_of_five_tickets(organisation: Organisation, caller: Client) -> None:
    order = _sell_seats(caller.unrecorded(), organisation.new_showtime(), 1, 2, 3, 4, 5)
    caller.attempt("POST /orders/{order}/void", order)


def exchange_above_limit(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    order = _sell_seats(caller.unrecorded(), showtime, 1, 2, 3, 4, 5)
    exchange = {
        "passIds": _pass_ids(organisation, order),
        "holdId": _hold(caller, showtime, standing(1)),
        "expectedDifference": euros(STANDING_PRICE - 5 * SEAT_PRICE),
        "settlement": "cash",
    }
    caller.attempt("POST /orders/{order}/exchanges", order, body=exchange)


def payout_by_other_method(organisation: Organisation, caller: Client) -> None:
    order = _sell_seats(caller.unrecorded(), organisation.new_showtime(), 1, method="terminal")
    organisation.setup.call("POST /orders/{order}/refunds", order, body={"reason": "Illness"}, with_key=True)
    caller.attempt("POST /orders/{order}/counter-refunds", order, body={"amount": euros(SEAT_PRICE), "method": "cash"})
