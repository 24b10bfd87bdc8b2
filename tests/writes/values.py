"""Values for request bodies."""

import base64
import hmac
import time
from datetime import UTC, datetime, timedelta

PASSWORD = "plums ripen in october"
TOTP_SECRET = base64.b32encode(b"12345678901234567890").decode()
SHOP_URL = "https://shop.example/return"
SEAT_PRICE = 2000
STANDING_PRICE = 1500
STARTED_AT = datetime.now(UTC)


def euros(cents: int) -> dict[str, object]:
    return {"amount": cents, "currency": "EUR"}


def prices(seat: int = SEAT_PRICE) -> dict[str, object]:
    return {"Stalls": euros(seat), "Standing": euros(STANDING_PRICE)}


def standing(quantity: int) -> dict[str, object]:
    return {"area": "Floor", "quantity": quantity}


def seats(*numbers: int) -> dict[str, object]:
    return {"seats": [f"Stalls-A-{number}" for number in numbers]}


def in_days(days: float) -> str:
    return (STARTED_AT + timedelta(days=days)).strftime("%Y-%m-%dT%H:%M:%SZ")


def venue() -> dict[str, object]:
    """Returns a venue with the seats A 1 to A 12 and a standing area."""
    origin = {"x": 0, "y": 0}
    row = [
        {"seat_guid": f"Stalls-A-{n}", "seat_number": str(n), "category": "Stalls", "position": {"x": 50 * n, "y": 0}}
        for n in range(1, 13)
    ]
    zone = {"name": "Stalls", "position": origin, "rows": [{"row_number": "A", "position": origin, "seats": row}]}
    return {
        "name": "Hall",
        "city": "Ulm",
        "country": "DE",
        "timeZone": "UTC",
        "plan": {"name": "Hall", "categories": [{"name": "Stalls"}, {"name": "Standing"}], "zones": [zone]},
        "areas": [{"name": "Floor", "capacity": 100, "category": "Standing"}],
    }


def authenticator() -> dict[str, str]:
    """Returns a TOTP secret with its current code (RFC 6238)."""
    step = int(time.time()) // 30
    digest = hmac.digest(base64.b32decode(TOTP_SECRET), step.to_bytes(8, "big"), "sha1")
    offset = digest[-1] & 0x0F
    number = int.from_bytes(digest[offset : offset + 4], "big") & 0x7FFF_FFFF
    return {"secret": TOTP_SECRET, "code": f"{number % 1_000_000:06}"}
