"""Email templates, messages to ticket holders, and webhook endpoints."""

from api_client import Client
from organisation import Organisation
from values import standing
from waiting import wait_for

WORDING = {"subject": "Your evening", "text": "The doors open at seven."}


def templates(organisation: Organisation, caller: Client) -> None:
    caller.call("PATCH /mails", body={"colour": "#8b1a1a"})
    caller.call("POST /mails/{kind}/{language}", "tickets", "en", body=WORDING)
    caller.call("PATCH /mails/{kind}/{language}", "tickets", "en", body={"subject": "Your tickets"})
    caller.call("POST /mails/{kind}/{language}/preview", "tickets", "en", body=WORDING)
    caller.call("POST /mails/{kind}/{language}/test", "tickets", "en", body={"email": organisation.new_email()})
    caller.call("DELETE /mails/{kind}/{language}", "tickets", "en")


def webhooks(organisation: Organisation, caller: Client) -> None:
    details = {"url": organisation.webhook_url, "events": ["orders.*"]}
    endpoint = caller.call("POST /webhook-endpoints", body=details)["endpointId"]
    caller.call("PATCH /webhook-endpoints/{endpoint}", endpoint, body={"events": ["orders.completed"]})
    flow = {"ordering": "order", "perSecond": 50, "maxConnections": 2}
    caller.call("POST /webhook-endpoints/{endpoint}/flow-control", endpoint, body=flow)
    caller.call("POST /webhook-endpoints/{endpoint}/secret", endpoint, body={"endFormer": False})
    caller.call_until("POST /webhook-endpoints/{endpoint}/test", endpoint, pending_status=202)
    deliveries = wait_for("a delivery", lambda: caller.get(f"/webhook-endpoints/{endpoint}/deliveries")["items"])
    caller.call(
        "POST /webhook-endpoints/{endpoint}/deliveries/{delivery}/replay", endpoint, deliveries[0]["deliveryId"]
    )
    caller.call("DELETE /webhook-endpoints/{endpoint}", endpoint)


def messages(organisation: Organisation, caller: Client) -> None:
    showtime = organisation.new_showtime()
    organisation.new_order(showtime, standing(1))
    caller.call("POST /showtimes/{showtime}/messages/preview", showtime, body=WORDING)
    caller.call("POST /showtimes/{showtime}/messages", showtime, body=WORDING)


def notices(organisation: Organisation, caller: Client) -> None:
    caller.call("POST /showtimes/{showtime}/notices", organisation.new_showtime(), body=WORDING)
