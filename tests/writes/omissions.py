"""The mutating operations that the sequence does not call, with the reasons."""

NEEDS_SEVERAL_NODES = "needs a cluster of several nodes, which would multiply the cost of every call"

OMISSIONS = {
    "POST /admin/nodes": NEEDS_SEVERAL_NODES,
    "DELETE /admin/nodes/{id}": NEEDS_SEVERAL_NODES,
    "POST /admin/nodes/{id}/drain": NEEDS_SEVERAL_NODES,
    "POST /webhooks/payments/{provider}": "needs a Stripe or Mollie account; the sandbox sends no webhooks over HTTP",
    "POST /ledger/unmatched-payments/resolve": "needs a provider's payment that a restore has separated from its order",
}
