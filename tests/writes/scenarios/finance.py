"""Refunds, bank transfers, tax and the settings for money."""

from datetime import UTC, datetime

from api_client import Client
from organisation import Organisation
from transport import Upload
from values import SEAT_PRICE, euros, seats, standing

PAYOUT = b"""\
balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id
txn_1,2027-01-02 10:00:00,eur,50.00,1.00,49.00,charge,ch_1,pi_0
"""


def refunds(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    reason = {"reason": "Illness"}
    order = organisation.new_order(showtime, seats(1, 2))
    caller.call("POST /orders/{order}/sync", order.id)
    caller.call("POST /orders/{order}/refunds", order.id, body=seats(1) | reason, with_key=True)
    order = organisation.new_order(showtime, standing(2))
    caller.call("POST /orders/{order}/pass-refunds", order.id, body={"passIds": order.pass_ids()[:1]} | reason)
    order = organisation.new_order(showtime, standing(1))
    caller.call("POST /refunds", body={"orderIds": [order.id]} | reason)
    caller.call("POST /orders/{order}/cancel", organisation.new_order(showtime, standing(1), method=None).id)
    caller.call("POST /payouts", body=Upload("text/csv", PAYOUT))


def refund_without_key(organisation: Organisation, caller: Client) -> None:
    order = organisation.new_order(organisation.new_showtime(), standing(1))
    caller.attempt("POST /orders/{order}/refunds", order.id, body={"amount": euros(500), "reason": "Late start"})


def _pay_by_transfer(organisation: Organisation, caller: Client) -> tuple[str, str]:
    """Returns the ids of an order and of the bank transfer that paid it."""
    showtime = organisation.new_showtime()
    organisation.allow_transfers(showtime)
    order = organisation.new_order(showtime, seats(1), method="transfer").id
    caller.call("POST /orders/{order}/transfers", order, body={"amount": euros(SEAT_PRICE), "note": "Statement 1"})
    transactions = organisation.setup.get(f"/orders/{order}/transactions")["items"]
    return order, [it["paymentId"] for it in transactions if it["movedAt"]][-1]


def _pay_back(organisation: Organisation, caller: Client, order: str) -> None:
    refund = {"amount": euros(500), "reason": "Late start"}
    organisation.setup.call("POST /orders/{order}/refunds", order, body=refund, with_key=True)
    caller.call("POST /orders/{order}/own-refunds", order, body={"amount": euros(500), "way": "transfer"})


def bank_transfers(organisation: Organisation, caller: Client) -> None:
    order, payment = _pay_by_transfer(organisation, caller)
    caller.call("POST /orders/{order}/reversals", order, body={"paymentId": payment, "reason": "Wrong order"})
    reference = organisation.setup.get(f"/orders/{order}/transactions")["transfer"]["reference"]
    today = datetime.now(UTC).date()
    statement = f"Date,Amount,Currency,Reference,Name\n{today},20.00,EUR,{reference},Ann\n"
    statement += f"{today},-5.00,EUR,Fees,Bank\n"
    caller.call("POST /statements", body=Upload("text/csv", statement.encode()))
    order, _ = _pay_by_transfer(organisation, caller.unrecorded())
    _pay_back(organisation, caller, order)


def unmatched_credits(organisation: Organisation, caller: Client) -> None:
    statement = f"Date,Amount,Currency,Reference,Name\n{datetime.now(UTC).date()},75.00,EUR,Rent,Ann\n"
    imported = organisation.setup.call("POST /statements", body=Upload("text/csv", statement.encode()))
    selected = [{"lineId": imported["items"][0]["lineId"]}]
    caller.call("POST /unmatched-credits/actions", body={"action": "dismiss", "credits": selected})


def write_off(organisation: Organisation, caller: Client) -> None:
    order, payment = _pay_by_transfer(organisation, organisation.setup)
    _pay_back(organisation, organisation.setup, order)
    caller.attempt("POST /orders/{order}/reversals", order, body={"paymentId": payment, "recalled": True})
    caller.call("POST /orders/{order}/write-offs", order, body={"amount": euros(500), "reason": "Goodwill"})


def tax(organisation: Organisation, caller: Client) -> None:
    terms = {"seller": "Theatre Ltd", "address": "1 High Street\nUlm", "taxId": "DE123456789", "prefix": "RT"}
    caller.call("POST /tax", body=terms | {"rate": "7"})
    caller.call("PATCH /showtimes/{showtime}/tax", organisation.new_showtime(), body={"rate": "19"})


def settings(_: Organisation, caller: Client) -> None:
    caller.attempt("PATCH /seller", body={"accountHolder": "Theatre Ltd", "iban": "DE02120300000000202051"})
    caller.attempt("PATCH /refund-settings", body={"requireIdempotencyKey": True})
    caller.call("PATCH /counter-settings", body={"limit": 500})
