"""The calls of the cluster's operators."""

from api_client import Client
from organisation import NAME, Organisation
from values import authenticator, in_days


def ctl_token(organisation: Organisation, anonymous: Client) -> None:
    """An organiser's token from `vestibule ctl token` belongs to no member."""
    caller = anonymous.as_caller("ctl-token", organisation.demo.ctl_token("--organisation", NAME))
    caller.call("POST /events", body={"title": "Encore"})
    caller.call("POST /api-keys", body={"name": "Shop", "scopes": ["sales", "money"], "expiresAt": in_days(1)})
    caller.call("POST /invitations", body={"email": organisation.new_email(), "role": "admin"})
    caller.call("PATCH /seller", body={"accountHolder": NAME, "iban": "DE89370400440532013000"})
    caller.call("PATCH /retention", body={"months": 48})


def administration(organisation: Organisation, _: Client) -> None:
    operator = organisation.operator
    other = operator.call("POST /admin/organisations", body={"name": "Other Theatre"})["organisationId"]
    operator.call("PATCH /admin/organisations/{organisation}", other, body={"name": "Old Theatre", "closed": True})
    account = organisation.new_account()
    account.client.unrecorded().call("POST /account/authenticator", body=authenticator())
    operator.call("POST /admin/sign-outs", body={"email": account.email})
    operator.call("POST /admin/second-factor-resets", body={"email": account.email})
    operator.call("DELETE /admin/nodes/{id}/drain", 1)
    operator.call("POST /admin/rebalance")
    operator.call("POST /admin/groups/{id}/transfer", 1, body={"to": 1})
    operator.call("POST /admin/sinks/{sink}/dead-letters", "mail", body={"action": "retry"})
    operator.call("DELETE /admin/sinks/{sink}", "mail")
