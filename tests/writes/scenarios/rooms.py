"""Waiting rooms for other sites."""

from api_client import Client
from organisation import Organisation
from values import in_days

from .buying import wait_until_called

ROOM = {"name": "Shop", "returnUrls": ["https://shop.example/"]}


def rooms(_: Organisation, caller: Client) -> None:
    room = caller.call("POST /rooms", body=ROOM)["roomId"]
    caller.call("PATCH /rooms/{room}", room, body={"name": "Outlet", "admission": {"maxActive": 10}})
    caller.call("POST /rooms/{room}/secret", room, body={"revokePrevious": False})
    caller.call("POST /rooms/{room}/runs", room, body={"method": "fifo", "opensAt": in_days(1)})
    caller.call("DELETE /rooms/{room}", room)


def room_pause(organisation: Organisation, caller: Client) -> None:
    room = organisation.setup.call("POST /rooms", body=ROOM)["roomId"]
    caller.call("POST /rooms/{room}/pause", room)
    caller.call("POST /rooms/{room}/resume", room)


def room_sessions(organisation: Organisation, _: Client) -> None:
    room = organisation.setup.call("POST /rooms", body=ROOM | {"admission": {"ratePerMinute": 60_000}})
    showtime = room["showtimeId"]
    for caller in organisation.staff.values():
        visitor = organisation.new_guest().unrecorded()
        ticket = visitor.call("POST /showtimes/{showtime}/queue/entries", showtime)["ticketId"]
        wait_until_called(visitor, showtime, ticket)
        visitor.call("POST /showtimes/{showtime}/queue/entries/{ticket}/claim", showtime, ticket)
        caller.attempt("DELETE /rooms/{room}/sessions/{ticket}", room["roomId"], ticket)
