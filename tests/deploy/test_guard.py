"""Real proxies with the configurations of deploy/guard, and Queue-it's connector, protect a site on another host."""

import json
import os
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import urlsplit

from guard_support import Browser, GuardTest, is_listening
from support import ROOT, tool, wait_for

PAGE = "/sale/shoes?size=42&q=a%2Fb&mode=status"


class Guard(GuardTest):
    scheme = "http"
    settings = {"admission": {"maxActive": 1}, "autoAdmit": False}

    def queue_two_visitors(self):
        """Returns an admitted visitor, and one who waits."""
        wait_for("the site", lambda: is_listening(self.port) and Browser().send(self.site + PAGE).status != 404)
        ann, bob = Browser(), Browser()
        self.assertEqual(urlsplit(ann.open(f"{self.site}/sale").url).hostname, "tickets.example", ann.page)
        if ann.submit("join").url != f"{self.site}/sale":
            ann.wait_until_called()
            ann.submit("claim")
        self.assertEqual((ann.page.url, ann.page.status), (f"{self.site}/sale", 200))
        bob.open(self.site + PAGE)
        bob.submit("join")
        self.assertEqual(bob.state(), "waiting")
        bob.open(self.site + PAGE)
        self.assertEqual(bob.state(), "waiting", "asking for the page again keeps the place")
        return ann, bob

    def admit(self, visitor):
        visitor.wait_until_called()
        page = visitor.submit("claim")
        self.assertEqual((page.url, page.status), (self.site + PAGE, 200))
        return page

    def check_proxy(self, fails_open):
        self.assertIn(Browser().send(f"{self.site}/sale/..%2Fassets/x", accept="*/*").status, [400, 401])
        app = Browser()
        first, second = (app.send(self.site + PAGE, accept="application/json") for _ in range(2))
        self.assertEqual((first.status, second.text), (200, first.text), "an empty room admits a JSON client at once")
        self.assertEqual(set(app.cookies["shop.example"]), {"__cfwaitingroom", "shop"})
        expiry = f"{datetime.now(UTC) + timedelta(days=1):%FT%TZ}"
        key = json.loads(self.call("POST", "/api-keys", {"name": "Shop", "scopes": ["room-sessions"], "expiresAt": expiry}).text)
        room, headers = f"{self.gateway}/api/v1/rooms/{self.room['roomId']}", {"authorization": f"Bearer {key['key']}"}
        self.assertEqual(Browser().send(room, **headers).status, 403)
        self.assertEqual(Browser().send(f"{room}/sessions/{json.loads(first.text)['ticket']}", "DELETE", **headers).status, 204)

        ann, bob = self.queue_two_visitors()
        ticket = json.loads(ann.page.text)["ticket"]
        self.assertEqual(self.call("DELETE", f"/rooms/{self.room['roomId']}/sessions/{ticket}").status, 204)
        seen = json.loads(self.admit(bob).text)
        self.assertEqual(seen["path"], PAGE)

        posted = bob.send(f"{self.site}/sale/buy", "POST", "a=1", vestibule_ticket="mine")
        self.assertEqual(json.loads(posted.text), {"path": "/sale/buy", "body": "a=1", "ticket": seen["ticket"]})
        self.assertEqual(Browser().send(f"{self.site}/sale/buy", "POST", "a=1").status, 303)
        self.assertEqual(Browser().send(self.site + PAGE, accept="*/*").status, 401)
        self.assertEqual(Browser().send(f"{self.site}/admin").status, 403, "the URL is not in the room's list")

        app = Browser()
        waiting = app.send(self.site + PAGE, accept="application/json")
        self.assertEqual((waiting.status, json.loads(waiting.text)["cfWaitingRoom"]["inWaitingRoom"]), (429, True))
        self.assertEqual(json.loads(Browser().send(room, authorization=f"Bearer {self.token}").text)["waiting"], 1)
        self.call("DELETE", f"/rooms/{self.room['roomId']}/sessions/{seen['ticket']}")
        wait_for("the app's turn", lambda: app.send(self.site + PAGE, accept="application/json").status == 200, 15)

        self.gateway_process.kill()
        posted = Browser().send(self.site + PAGE, "POST", "a=1", vestibule_ticket="mine")
        if fails_open:
            self.assertIn(json.loads(posted.text), [{"path": PAGE, "body": "a=1", "ticket": it} for it in ("none", None)])
        else:
            self.assertGreaterEqual(posted.status, 500)

    def test_nginx(self):
        self.start_nginx()
        self.check_proxy(fails_open=True)

    def test_caddy(self):
        self.start_caddy()
        self.check_proxy(fails_open=True)

    def test_traefik(self):
        self.start_traefik()
        self.check_proxy(fails_open=False)

    def test_queue_it_connector(self):
        # .ci/tools installs all npm packages into one folder.
        modules = Path(os.path.realpath(tool("tsc"))).parents[2]
        room, script = self.room["roomId"], ROOT / "tests/deploy/queue_it_site.js"
        config = f"{self.gateway}/queue-it/status/integrationconfig/secure/{room}"
        self.start("site", tool("node"), script, self.port, config, room, self.room["secret"], env={"NODE_PATH": modules})
        ann, bob = self.queue_two_visitors()

        # This page cancels the session.
        self.assertEqual(ann.open(f"{self.site}/sale/thanks").text, "the shop at /sale/thanks")
        self.assertEqual(self.admit(bob).text, f"the shop at {PAGE}")

        eve = Browser()
        eve.open(f"{self.site}/sale?queueittoken=e_{room}~ts_9999999999~ce_false~q_1~rt_queue~h_00")
        self.assertEqual(eve.state(), "rejected")
        eve.open(f"{self.site}/admin")
        self.assertEqual(eve.state(), "invalid-link")
