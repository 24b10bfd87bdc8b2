"""Running a sale: its queue, blocks, prices, access and schedule."""

from api_client import Client
from organisation import Organisation
from values import euros, in_days, prices, seats, standing
from waiting import wait_for


def queue_control(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime(method="fifo", opensAt=in_days(1))
    caller.call("POST /showtimes/{showtime}/queue/open", showtime)
    sale = {"admission": {"ratePerMinute": 600, "maxActive": 50}, "holdSeconds": 300, "closesAt": in_days(29)}
    caller.call("PATCH /showtimes/{showtime}/sale", showtime, body=sale)
    caller.call("POST /showtimes/{showtime}/queue/message", showtime, body={"text": "Welcome"})
    caller.call("POST /showtimes/{showtime}/queue/pause", showtime)
    caller.call("POST /showtimes/{showtime}/queue/resume", showtime)
    caller.call("POST /showtimes/{showtime}/queue/close", showtime)


def draw(organisation: Organisation, caller: Client) -> None:
    sale = {"method": "draw", "prequeueAt": in_days(0), "opensAt": in_days(2), "beacon": {"source": "dice", "round": 7}}
    details = {"eventId": organisation.new_event(), "venueId": organisation.venue_id, "startsAt": in_days(30)}
    showtime = caller.call("POST /showtimes", body=details | {"prices": prices(), "sale": sale})["showtimeId"]
    caller.call("POST /showtimes/{showtime}/queue/wait", showtime)
    caller.call("PATCH /showtimes/{showtime}/sale", showtime, body={"opensAt": in_days(0)})
    # The queue accepts the value once it has closed the draw, and then accepts the same value again.
    operation = "POST /showtimes/{showtime}/queue/beacon"
    beacon = {"round": 7, "randomness": "ab" * 32}
    wait_for("the draw to close", lambda: organisation.setup.attempt(operation, showtime, body=beacon).succeeded)
    caller.call(operation, showtime, body=beacon)


def blocks(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    caller.call("PATCH /showtimes/{showtime}/areas", showtime, body={"area": "Floor", "capacity": 90, "keptBack": 5})
    block = seats(1, 2, 3) | {"reason": "Press", "channel": "press"}
    caller.call("POST /showtimes/{showtime}/blocks", showtime, body=block)
    caller.call("POST /showtimes/{showtime}/channels/{channel}/codes", showtime, "press", body={})
    caller.call("DELETE /showtimes/{showtime}/blocks", showtime, body=seats(1))
    caller.call("POST /showtimes/{showtime}/blocks/release", showtime, body=seats(2))


def channel_revocation(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    block = seats(1) | {"reason": "Press", "channel": "press"}
    organisation.setup.call("POST /showtimes/{showtime}/blocks", showtime, body=block)
    caller.call("DELETE /showtimes/{showtime}/channels/{channel}/codes", showtime, "press")


def terms(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime(waitlist=True)
    caller.call("PATCH /showtimes/{showtime}/prices", showtime, body={"prices": prices(seat=2500)})
    version = organisation.setup.get(f"/showtimes/{showtime}/ticket-types")["version"]
    student = {"name": "Student", "condition": "With a card", "prices": {"Stalls": euros(1000)}, "maxPerOrder": 2}
    caller.call("POST /showtimes/{showtime}/ticket-types", showtime, body={"version": version, "items": [student]})
    code = {"code": "SPRING", "percentOff": 10, "maxUses": 5, "endsAt": in_days(10)}
    caller.call("POST /showtimes/{showtime}/promo-codes", showtime, body=code)
    caller.call("POST /showtimes/{showtime}/transfer", showtime, body={"days": 5, "until": in_days(20)})
    caller.call("PATCH /showtimes/{showtime}/transfer", showtime, body={"days": 6})
    caller.call("DELETE /showtimes/{showtime}/transfer", showtime)
    caller.call("PATCH /showtimes/{showtime}/returns", showtime, body={"until": in_days(20), "onlyWithWaitlist": False})
    caller.call("PATCH /showtimes/{showtime}/waitlist", showtime, body={"offerSeconds": 3600, "openEarly": True})


def phases(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime(method="fifo")
    phase = {"name": "General sale", "startsAt": in_days(5), "prices": prices(seat=2500)}
    caller.call("POST /showtimes/{showtime}/phases", showtime, body={"currentName": "Presale", "upcoming": [phase]})
    window = {"from": in_days(30), "until": in_days(31), "categories": ["Stalls", "Standing"]}
    caller.call("POST /showtimes/{showtime}/entry-windows", showtime, body={"items": [window]})


def invitation_codes(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime(method="fifo")
    caller.call("PATCH /showtimes/{showtime}/entry", showtime, body={"admits": "invited"})
    codes = caller.call("POST /showtimes/{showtime}/invitation-codes", showtime, body={"count": 2})["codes"]
    caller.call("POST /showtimes/{showtime}/invitation-codes/withdraw", showtime, body={"codes": codes[:1]})
    organisation.new_guest().call("POST /showtimes/{showtime}/entry", showtime, body={"code": codes[1]})


def rescheduling(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime(closesAt=in_days(29))
    organisation.new_order(showtime, standing(1))
    move = {"startsAt": in_days(40), "reason": "Illness", "alongside": True}
    caller.call("POST /showtimes/{showtime}/move", showtime, body=move)
    # Without orders, the response does not depend on how far the refunds have come.
    caller.call("POST /showtimes/{showtime}/cancel", organisation.new_showtime(), body={"reason": "Illness"})
