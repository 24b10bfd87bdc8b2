"""Events, venues, drafts and the seller's profile."""

import struct
import zlib

from api_client import Client
from organisation import Organisation
from transport import Upload
from values import in_days, prices, venue


def _png() -> bytes:
    def chunk(content: bytes) -> bytes:
        return struct.pack(">I", len(content) - 4) + content + struct.pack(">I", zlib.crc32(content))

    header = chunk(b"IHDR" + struct.pack(">IIBBBBB", 100, 100, 8, 0, 0, 0, 0))
    return b"\x89PNG\r\n\x1a\n" + header + chunk(b"IDAT" + zlib.compress(bytes(101 * 100))) + chunk(b"IEND")


def events(_: Organisation, caller: Client) -> None:
    details = {"title": "Hamlet", "description": "A play", "category": "Theatre", "city": "Ulm", "performers": ["Ann"]}
    event = caller.call("POST /events", body=details)["eventId"]
    caller.call("PATCH /events/{event}", event, body={"title": "Macbeth"})
    facts = {"lengthMinutes": 120, "intervalMinutes": 20, "doorsMinutes": 30, "ageMin": 12, "pictureText": "A stage"}
    caller.call("POST /events/{event}/facts", event, body=facts)
    caller.call("PATCH /events/{event}/facts", event, body={"ageMin": 16})
    caller.call("POST /events/{event}/picture", event, body=Upload("image/png", _png()))
    caller.call("DELETE /events/{event}/picture", event)
    caller.call("DELETE /events/{event}", event)


def venues(_: Organisation, caller: Client) -> None:
    seat_list = b"Section,Row,Seat,Category\nStalls,A,1,Stalls\nStalls,A,2,Stalls\n"
    caller.call("POST /venues/preview", body=Upload("text/csv", seat_list))
    venue_id = caller.call("POST /venues", body=venue())["venueId"]
    caller.call("PATCH /venues/{venue}", venue_id, body={"name": "Studio", "address": "1 High Street"})


def venue_corrections(organisation: Organisation, caller: Client) -> None:
    venue_id = organisation.setup.call("POST /venues", body=venue())["venueId"]
    caller.call("POST /venues/{venue}/corrections", venue_id, body={"seats": ["Stalls-A-12"], "remove": True})
    caller.call("POST /venues/{venue}/time-zone", venue_id, body={"timeZone": "Europe/Berlin"})


def drafts(organisation: Organisation, caller: Client) -> None:
    draft = caller.call("POST /showtimes", body={"draft": True, "eventId": organisation.new_event()})["showtimeId"]
    details = {"venueId": organisation.venue_id, "startsAt": in_days(30), "prices": prices()}
    caller.call("PATCH /showtimes/{showtime}", draft, body=details | {"sale": {"opensAt": in_days(1)}})
    showtime = caller.call("POST /showtimes/{showtime}/publish", draft, body={})["showtimeId"]
    copy = caller.call("POST /showtimes/{showtime}/copy", showtime, body={"startsAt": in_days(31)})["showtimeId"]
    caller.call("DELETE /showtimes/{showtime}", copy)
    showtime = caller.call("POST /showtimes", body=details | {"eventId": organisation.new_event()})["showtimeId"]
    caller.call("POST /showtimes/{showtime}/group", showtime, body={"own": False})


def runs(organisation: Organisation, caller: Client) -> None:
    setup = organisation.setup
    details = {"venueId": organisation.venue_id, "startsAt": in_days(30), "prices": prices()}
    details["eventId"] = organisation.new_event()
    draft = setup.call("POST /showtimes", body=details | {"draft": True})["showtimeId"]
    rule = {"weekdays": [1, 2, 3, 4, 5, 6, 7], "lastDay": in_days(31)[:10]}
    caller.call("POST /showtimes/{showtime}/repeat", draft, body=rule)

    details["eventId"] = organisation.new_event()
    source = setup.call("POST /showtimes", body=details)["showtimeId"]
    other = details | {"startsAt": in_days(31), "prices": prices(seat=2500)}
    target = setup.call("POST /showtimes", body=other)["showtimeId"]
    settings = {it["setting"]: it["version"] for it in caller.get(f"/showtimes/{source}/differences")["items"]}
    caller.call(
        "POST /showtimes/{showtime}/copy-settings", source, body={"settings": settings, "showtimeIds": [target]}
    )


def seller(_: Organisation, caller: Client) -> None:
    caller.call("PATCH /seller", body={"phone": "+49 731 1234", "termsUrl": "https://shop.example/terms"})
