"""grpcurl and a stock GraphQL client each buy a ticket through the demo's queue, and the contracts pass their checkers."""

import asyncio
import json
import os
import uuid
from collections import Counter
from pathlib import Path

from gql import Client, GraphQLRequest
from gql.transport.aiohttp import AIOHTTPTransport
from gql.transport.aiohttp_websockets import AIOHTTPWebsocketsTransport
from gql.transport.exceptions import TransportQueryError
from graphql import build_schema
from support import ROOT, ProcessTest, free_port, http_get, run, tool, vestibule, wait_for

SERVICE = "vestibule.api.v1.Ticketing"


class Protocols(ProcessTest):
    def setUp(self):
        self.address = f"127.0.0.1:{free_port()}"
        flags = ["--ephemeral", "--json", "--nodes", "1", "--groups", "1", "--http", self.address, "--cors-origins", "http://shop.example"]
        demo = self.start("demo", vestibule(), "demo", *flags, env={"TMPDIR": self.directory})
        ready = lambda: [line for line in demo.output().splitlines() if "organizerToken" in line and line.endswith("}")]
        sale = json.loads(wait_for("the demo", ready)[0])
        self.showtime, self.organiser = sale["showtimeId"], sale["organizerToken"]

    def test_contracts_pass_the_standard_checkers(self):
        url = f"http://{self.address}"
        (self.directory / "openapi.json").write_text(http_get(f"{url}/api/v1/openapi.json", timeout=60)[1])
        offline = {"REDOCLY_TELEMETRY": "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE": "true"}
        run(tool("redocly"), "lint", "--format", "summary", "openapi.json", cwd=self.directory, env=offline)

        # .ci/tools installs all npm packages into one folder.
        modules = {"NODE_PATH": Path(tool("tsc")).resolve().parents[2]}
        results = json.loads(run(tool("node"), ROOT / "tests/deploy/graphql_audit.js", f"{url}/graphql", env=modules).stdout)
        failed = [it["name"] for it in results if it["status"] != "ok" and not it["name"].startswith("MAY")]
        # An expected failure: version 0.4.0 accepts any content type, and this check does not ask for the new media type.
        self.assertEqual(failed, ["SHOULD respond with 4xx status code if content-type is not supplied on POST requests"])

        query = json.dumps({"query": "{ __typename(" + " ".join(f"a{it}: 1" for it in range(500)) + ") " + "x " * 500 + "}"})
        curl = (tool("curl"), "--silent", "--noproxy", "*")
        self.assertEqual(len(json.loads(run(*curl, "--fail", "--json", query, f"{url}/graphql").stdout)["errors"]), 20)
        preflight = ["-iXOPTIONS", "-HOrigin: http://shop.example", "-HAccess-Control-Request-Method: GET"]
        self.assertIn("traceparent", run(*curl, *preflight, f"{url}/api/v1/events").stdout)

        def violations(root):
            done = run(tool("buf"), "lint", "--error-format", "json", cwd=root / "proto/proto", check=False)
            self.assertEqual(done.returncode, 100, done.stderr)
            return Counter((it["path"], it["message"]) for it in map(json.loads, done.stdout.splitlines()))

        # Released names cannot change, so they are the only exceptions.
        checkout = os.environ.get("VESTIBULE_CHECKOUT", ROOT)
        run("sh", "-c", 'git -C "$0" archive 3fdb85d proto/proto | tar --extract', checkout, cwd=self.directory)
        self.assertEqual(violations(ROOT) - violations(self.directory), Counter())

    def grpcurl(self, method, request, token=None):
        headers = ["-H", f"idempotency-key: {uuid.uuid4()}"]
        headers += ["-H", f"authorization: Bearer {token}"] if token else []
        return [tool("grpcurl"), "-plaintext", *headers, "-d", json.dumps(request), self.address, method]

    def rpc(self, method, token=None, **request):
        return json.loads(run(*self.grpcurl(f"{SERVICE}/{method}", request, token)).stdout)

    def test_grpcurl_buys_a_ticket_through_the_queue(self):
        describe = run(tool("grpcurl"), "-plaintext", self.address, "describe", f"{SERVICE}.JoinQueue").stdout
        self.assertIn("// Joins the queue", describe)
        for service in ("", "serving"):
            self.assertIn('"SERVING"', run(*self.grpcurl("grpc.health.v1.Health/Check", {"service": service})).stdout)
        show = {"showtimeId": self.showtime}
        queue = self.start("queue", *self.grpcurl(f"{SERVICE}/WatchQueue", show))
        seats = self.start("seats", *self.grpcurl(f"{SERVICE}/WatchSeats", show))
        wait_for("the first messages", lambda: "QUEUE_STATE_OPEN" in queue.output() and "snapshot" in seats.output())

        buyer = self.rpc("CreateGuest")["accessToken"]
        early = run(*self.grpcurl(f"{SERVICE}/HoldSeats", show | {"best": {"quantity": 1}}, buyer), check=False)
        self.assertRegex(early.stderr, r"(?s)PermissionDenied.*not_admitted")
        ticket = show | {"ticketId": self.rpc("JoinQueue", buyer, **show)["ticketId"]}
        wait_for("the turn", lambda: self.rpc("GetQueueTicket", buyer, **ticket)["state"] == "TICKET_STATE_CALLED")
        admission = self.rpc("ClaimAdmission", buyer, **ticket)["admissionToken"]
        hold = self.rpc("HoldSeats", admission, **show, best={"quantity": 1})
        seat = hold["seats"][0]["id"]
        order = self.rpc("PlaceOrder", buyer, holdId=hold["holdId"], email="ann@example.org")["orderId"]
        payment = self.rpc("PayOrder", buyer, orderId=order, card={"token": "tok_ok"})
        self.assertEqual(payment["status"], "PAYMENT_STATUS_SUCCEEDED")
        [bought] = self.rpc("ListPasses", buyer, orderId=order)["items"]
        scan = self.rpc("CheckIn", self.organiser, **show, door="North", code=bought["code"], nonce="1")
        self.assertEqual((scan["result"], scan["pass"]["seat"]), ("SCAN_VERDICT_VALID", seat))

        wait_for("the join in the stream", lambda: '"joined": "1"' in queue.output())
        wait_for("the sale in the stream", lambda: f'"sold": [ "{seat}" ]' in " ".join(seats.output().split()))

    def test_graphql_client_buys_a_ticket_through_the_queue(self):
        asyncio.run(asyncio.wait_for(self.buy_with_graphql(), 60))

    async def buy_with_graphql(self):
        transport = AIOHTTPTransport(f"http://{self.address}/graphql")
        async with Client(transport=transport, fetch_schema_from_transport=True) as session:
            checked_in = build_schema((ROOT / "gateway/graphql/schema.graphql").read_text())
            self.assertEqual(checked_in.query_type.fields.keys(), session.client.schema.query_type.fields.keys())

            async def send(token, document):
                headers = {"Idempotency-Key": str(uuid.uuid4())}
                headers |= {"Authorization": f"Bearer {token}"} if token else {}
                [result] = (await session.execute(GraphQLRequest(document), extra_args={"headers": headers})).values()
                return result

            async def mutate(token, field):
                return await send(token, f"mutation {{ {field} }}")

            show = f'showtimeId: "{self.showtime}"'
            buyer = (await mutate(None, "createGuest { accessToken }"))["accessToken"]
            hold_seats = f"holdSeats({show}, input: {{best: {{quantity: 1}}}}) {{ holdId seats {{ label }} }}"
            with self.assertRaises(TransportQueryError) as early:
                await mutate(buyer, hold_seats)
            self.assertEqual(early.exception.errors[0]["extensions"]["code"], "not_admitted")

            ticket = await mutate(buyer, f"joinQueue({show}) {{ ticketId place }}")
            await self.wait_for_turn(buyer, ticket["place"])
            claim = f'claimAdmission({show}, ticketId: "{ticket["ticketId"]}") {{ admissionToken }}'
            hold = await mutate((await mutate(buyer, claim))["admissionToken"], hold_seats)
            place = f'placeOrder(holdId: "{hold["holdId"]}", email: "ann@example.org") {{ orderId }}'
            order = f'orderId: "{(await mutate(buyer, place))["orderId"]}"'
            payment = await mutate(buyer, f'payOrder({order}, method: CARD, cardToken: "tok_ok") {{ status }}')
            self.assertEqual(payment["status"], "SUCCEEDED")
            [bought] = (await send(buyer, f"{{ passes({order}) {{ items {{ code seat {{ label }} }} }} }}"))["items"]
            self.assertEqual([bought["seat"]], hold["seats"])
            self.assertTrue(bought["code"])

    async def wait_for_turn(self, buyer, place):
        transport = AIOHTTPWebsocketsTransport(
            f"ws://{self.address}/graphql",
            subprotocols=["graphql-transport-ws"],
            init_payload={"authorization": f"Bearer {buyer}"},
        )
        watch = GraphQLRequest(
            "subscription($id: ID!) { queue(showtimeId: $id) { cursor } }", variable_values={"id": self.showtime}
        )
        async with Client(transport=transport) as session:
            async for status in session.subscribe(watch):
                if status["queue"]["cursor"] >= place:
                    return
        self.fail("the subscription ended before the buyer's turn")
