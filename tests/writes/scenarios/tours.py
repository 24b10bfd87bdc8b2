"""Tours with their rounds and ballots, and the terms that limit resale."""

from api_client import Client
from organisation import Organisation
from transport import Upload
from values import in_days, prices


def tours(organisation: Organisation, caller: Client) -> None:
    event = organisation.new_event()
    presale = {"name": "Presale", "sale": {"method": "fifo", "opensAt": in_days(1)}, "entry": {"admits": "invited"}}
    tour = caller.call("POST /tours", body={"eventId": event, "maxSeatsPerBuyer": 4, "rounds": [presale]})["tourId"]
    date = {"eventId": event, "venueId": organisation.venue_id, "startsAt": in_days(30), "prices": prices()}
    caller.call("POST /tours/{tour}/showtimes", tour, body=date)
    caller.call("PATCH /tours/{tour}", tour, body={"maxSeatsPerBuyer": 6, "limitByAddress": True})

    ballot = {"name": "Ballot", "ballot": {}, "sale": {"opensAt": in_days(5), "beacon": None}}
    round_id = caller.call("POST /tours/{tour}/rounds", tour, body=ballot)["roundId"]
    caller.call("PATCH /tours/{tour}/rounds/{showtime}", tour, round_id, body={"name": "Fan ballot"})
    caller.call("PATCH /tours/{tour}/rounds/{showtime}/ballot", tour, round_id, body={"turnSeconds": 3600})
    caller.call("POST /tours/{tour}/rounds/{showtime}/ballot/stop-waiting", tour, round_id)
    message = {"to": "everybody", "subject": "News", "text": "We have added a date."}
    caller.call("POST /tours/{tour}/rounds/{showtime}/ballot/messages", tour, round_id, body=message)


def round_removal(organisation: Organisation, caller: Client) -> None:
    rounds = [{"sale": {"method": "fifo", "opensAt": in_days(days)}} for days in (1, 2)]
    tour = organisation.setup.call("POST /tours", body={"eventId": organisation.new_event(), "rounds": rounds})
    caller.call("DELETE /tours/{tour}/rounds/{showtime}", tour["tourId"], tour["rounds"][1]["roundId"])


def pass_terms(organisation: Organisation, caller: Client) -> None:
    terms = {"transfers": "never", "codeHours": 48, "checkNames": True}
    caller.call("PATCH /showtimes/{showtime}/pass-terms", organisation.new_showtime(), body=terms)


def presale_codes(organisation: Organisation, caller: Client) -> None:
    setup = organisation.setup
    showtime = organisation.new_showtime(method="fifo")
    setup.call("PATCH /showtimes/{showtime}/entry", showtime, body={"admits": "invited"})
    caller.call("PATCH /showtimes/{showtime}/shared-code", showtime, body={"code": "FANCLUB2027", "maxOrders": 100})
    code_list = Upload("text/csv", b"Code\nFAN7K2M9XQ\n")
    caller.call("POST /showtimes/{showtime}/invitation-codes/preview", showtime, body=code_list)
    released, revoked = setup.call("POST /showtimes/{showtime}/invitation-codes", showtime, body={"count": 2})["codes"]
    for code in (released, revoked):
        organisation.new_guest().unrecorded().call("POST /showtimes/{showtime}/entry", showtime, body={"code": code})
    caller.call("POST /showtimes/{showtime}/invitation-codes/release", showtime, body={"code": released})
    caller.call("POST /showtimes/{showtime}/invitation-codes/revoke", showtime, body={"code": revoked})
