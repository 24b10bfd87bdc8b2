"""Checks the requests that the fake providers have logged against the types of Stripe's and Mollie's official SDKs.

Usage: check_requests.py LOG. `just test` writes the log.
"""

import json
import re
import sys
import typing
from typing import Any, Literal, Union, get_args, get_origin
from urllib.parse import parse_qsl

import stripe
from mollie import models
from stripe import params
from stripe.params import checkout
from typing_extensions import get_type_hints, is_typeddict

# One test configures this version to see the fake refuse it.
REFUSED_VERSION = "2025-03-31.basil"
CALLS: dict[str, Any] = {
    "POST v1/checkout/sessions": checkout.SessionCreateParams,
    "GET v1/checkout/sessions": checkout.SessionListParams,
    "GET v1/checkout/sessions/*": checkout.SessionRetrieveParams,
    "POST v1/checkout/sessions/*/expire": checkout.SessionExpireParams,
    "POST v1/refunds": params.RefundCreateParams,
    "GET v1/refunds": params.RefundListParams,
    "GET v1/disputes": params.DisputeListParams,
    "POST v2/payments": models.PaymentRequest,
    "GET v2/payments": models.ListPaymentsRequest,
    "GET v2/payments/*": models.GetPaymentRequest,
    "DELETE v2/payments/*": models.CancelPaymentRequest,
    "POST v2/payments/*/refunds": models.RefundRequest,
    "GET v2/payments/*/refunds": models.ListRefundsRequest,
    "GET v2/payments/*/chargebacks": models.ListChargebacksRequest,
    "GET v2/refunds": models.ListAllRefundsRequest,
    "GET v2/chargebacks": models.ListAllChargebacksRequest,
}


def fits(kind: Any, keys: list[str], value: str) -> bool:
    """Whether a form field, such as `line_items[0][quantity]=1`, is valid for one of Stripe's types."""
    origin, arguments = get_origin(kind), get_args(kind)
    if origin is Union or isinstance(kind, type(int | str)):
        return any(fits(it, keys, value) for it in arguments)
    if not keys:
        return value in arguments if origin is Literal else {str: True, int: value.isdigit(), bool: value in ("true", "false")}.get(kind, False)
    if is_typeddict(kind):
        return fits(get_type_hints(kind, localns={**vars(typing), **vars(sys.modules[kind.__module__]), "StripeContext": str}).get(keys[0]), keys[1:], value)
    return (origin is dict or origin is list and not keys[0].strip("0123456789")) and fits(arguments[-1], keys[1:], value)


def unknown_fields(sent: Any, parsed: Any) -> list[str]:
    """Mollie's models drop the fields that they do not know."""
    if not isinstance(sent, dict):
        return []
    return [name for key, value in sent.items() for name in (unknown_fields(value, parsed[key]) if key in parsed else [key])]


def problems(call: str, path: list[str], query: str, body: str, version: str | None) -> list[str]:
    kind = CALLS.get(call)
    if kind is None:
        return ["the call is unknown"]
    if path[0] == "v1":
        wrong = [key for key, value in parse_qsl(body or query) if not fits(kind, key.replace("]", "").split("["), value)]
        return wrong + ([] if version in (stripe.api_version, REFUSED_VERSION) else [f"the SDK is not for version {version}"])
    sent = json.loads(body) if body else {**dict(parse_qsl(query)), **{"paymentId": it for it in path[2:3]}}
    try:
        return unknown_fields(sent, kind.model_validate(sent).model_dump(by_alias=True))
    except ValueError as error:
        return [str(error)]


def main(log: str) -> int:
    assert problems("POST v1/refunds", ["v1"], "", "amount=x&colour=1", stripe.api_version) == ["amount", "colour"]
    assert problems("GET v2/refunds", ["v2"], "colour=1", "", None) == ["colour"]
    with open(log, encoding="utf-8") as file:
        requests = [json.loads(line) for line in set(file)]
    found: set[str] = set()
    unseen = set(CALLS)
    for method, path, query, body, version in requests:
        call = method + " " + re.sub(r"[^/]*_[^/]*", "*", "/".join(path))
        unseen.discard(call)
        found.update(f"{call}: {it}" for it in problems(call, path, query, body, version))
    found.update(f"{call}: no test sends it" for call in unseen)
    print("\n".join(sorted(found)) or f"{len(requests)} distinct requests match the SDKs")
    return bool(found)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
