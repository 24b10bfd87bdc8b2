"""Check-in by staff and by paired scanners."""

import uuid

from api_client import Client
from organisation import Organisation
from values import in_days, seats


def _scan(**details: object) -> dict[str, object]:
    return {"door": "North", "nonce": uuid.uuid4().hex} | details


def _check_in(organisation: Organisation, caller: Client, showtime: str) -> None:
    first, second = organisation.new_order(showtime, seats(1, 2)).passes()
    caller.call("POST /showtimes/{showtime}/checkins", showtime, body=_scan(code=first["code"]))
    # The response to a second scan names the first door.
    caller.call("POST /showtimes/{showtime}/checkins", showtime, body=_scan(code=first["code"]))
    caller.call("POST /showtimes/{showtime}/checkins", showtime, body=_scan(code=first["code"], action="out"))
    offline = _scan(code=second["code"], offlineAt=in_days(0))
    caller.call("POST /showtimes/{showtime}/checkins/batch", showtime, body={"scans": [offline]})
    caller.attempt("POST /showtimes/{showtime}/checkins", showtime, body=_scan(passId=first["passId"]))


def scanning(organisation: Organisation, caller: Client) -> None:
    _check_in(organisation, caller, organisation.new_showtime())


def scanners(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    pairing = caller.call("POST /showtimes/{showtime}/scanners", showtime, body={"door": "North"})
    _check_in(organisation, caller.as_caller(f"scanner-of-{caller.name}", pairing["key"]), showtime)


def scanner_revocation(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    pairing = organisation.setup.call("POST /showtimes/{showtime}/scanners", showtime, body={"door": "South"})
    caller.call("DELETE /showtimes/{showtime}/scanners/{scanner}", showtime, pairing["scanner"]["scannerId"])
