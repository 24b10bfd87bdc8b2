"""Members, invitations, API keys and personal data."""

from api_client import Client
from organisation import Organisation
from values import authenticator, in_days, standing


def members(organisation: Organisation, caller: Client) -> None:
    invitation = caller.call("POST /invitations", body={"email": organisation.new_email(), "role": "door"})
    caller.call("DELETE /invitations/{invitation}", invitation["invitationId"])
    key = caller.call("POST /api-keys", body={"name": "Shop", "scopes": ["orders", "money"], "expiresAt": in_days(1)})
    caller.call("POST /api-keys/{key}/confirm", key["keyId"])
    caller.call("DELETE /api-keys/{key}", key["keyId"])

    member = organisation.invite("door")
    organisation.accept_invitation(member)
    member.client.call("POST /account/authenticator", body=authenticator())
    caller.call("PATCH /members/{member}", member.user_id, body={"role": "staff"})
    caller.call("DELETE /members/{member}/sessions", member.user_id)
    caller.call("DELETE /members/{member}/second-factors", member.user_id)
    caller.call("DELETE /members/{member}", member.user_id)

    member = organisation.invite("door")
    organisation.accept_invitation(member)
    member.client.call("DELETE /account/memberships/{organisation}", organisation.id)


def _new_customer(organisation: Organisation) -> dict[str, str]:
    email = organisation.new_email()
    organisation.new_order(organisation.new_showtime(), standing(1), email=email)
    return {"email": email}


def privacy(organisation: Organisation, caller: Client) -> None:
    caller.call("POST /retention", body={"months": 24})
    caller.call("PATCH /retention", body={"months": 36})
    caller.call("POST /erasures", body=_new_customer(organisation))


def data_export(organisation: Organisation, caller: Client) -> None:
    caller.call("POST /address-records/export", body=_new_customer(organisation))
