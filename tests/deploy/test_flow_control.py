"""A relay sends to a mail server that rejects its password, throttles it, or refuses a message."""

from delivery_support import MailServer, Sale
from support import ProcessTest, wait_for


class FlowControl(ProcessTest):
    def open_sale(self, **options):
        self.sale, self.server = Sale(self.start, self.directory, 100), MailServer(**options)
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)

    def test_wrong_password_is_tried_once_per_pause(self):
        self.open_sale(accepts_login=False)
        self.sale.buy_many(20)
        self.sale.start_relay(self.server.settings())
        logins = self.server.logins
        wait_for("two probes", lambda: len(logins) >= 3)
        self.assertGreater(logins[1] - logins[0], 0.8)
        self.assertGreater(logins[2] - logins[0], 4)

    def test_rate_limit_is_kept_and_tickets_overtake_bulk_email(self):
        self.open_sale(per_second=8)
        self.sale.buy_many(20)
        self.sale.start_relay(self.server.settings("per_second = 8\nmax_connections = 2"))
        accepted = self.server.accepted
        wait_for("the tickets", lambda: len(accepted) == 20)
        self.sale.announce("Parking")
        self.sale.announce("Doors")
        wait_for("the first message", lambda: len(accepted) > 20)
        self.sale.buy("late@example.org")
        wait_for("the late ticket", lambda: any(to == "late@example.org" for _, to, _ in accepted))
        self.assertLess(len(accepted), 55)
        self.assertEqual(self.server.throttled, 0)
        self.assertLessEqual(len(self.server.logins), 2)

    def test_two_relays_share_one_limit(self):
        self.open_sale(per_second=8)
        settings = self.server.settings("per_second = 8")
        relays = [self.sale.start_relay(settings) for _ in range(2)]
        self.sale.buy("first@example.org")
        accepted = self.server.accepted
        wait_for("the election", lambda: sorted(map(bool, self.sale.sent_by_relays("mail"))) == [False, True] and accepted)
        self.sale.buy_many(30)
        self.sale.announce("Parking")
        wait_for("all emails", lambda: len(accepted) == 62)
        self.assertEqual(self.server.throttled, 0)
        relays[self.sale.sent_by_relays("mail").index(62)].stop()
        self.sale.buy("late@example.org")
        wait_for("the other relay", lambda: len(accepted) == 63)

    def test_throttling_costs_no_login(self):
        self.open_sale(per_second=2)
        self.sale.buy_many(6)
        self.sale.start_relay(self.server.settings("max_connections = 1"))
        wait_for("the tickets", lambda: len(self.server.accepted) == 6)
        self.assertLess(self.server.throttled, 6)
        self.assertEqual(len(self.server.logins), 1)

    def test_refused_email_shows_on_the_order_and_blocks_nothing(self):
        self.open_sale()
        self.server.judge = lambda to, _: "554 5.7.1 Message rejected as spam" if to == "ann@example.org" else None
        self.sale.start_relay(self.server.settings())
        path = f"/orders/{self.sale.buy('ann@example.org')}"
        [bounce] = wait_for("the failure", lambda: self.sale.call(f"{path}/bounces", method="GET")["items"])
        self.assertEqual((bounce["email"], bounce["reason"]), ("ann@example.org", "554 5.7.1 Message rejected as spam"))
        self.sale.call(path, {"email": "ann@work.example"}, method="PATCH")
        self.sale.call(f"{path}/resend")
        wait_for("the tickets", lambda: any(to == "ann@work.example" for _, to, _ in self.server.accepted))

    def test_rejection_that_is_retried_shows_on_the_order_once_parked(self):
        self.open_sale()
        self.server.judge = lambda *_: "550 5.7.26 This mail is not accepted"
        self.sale.start_relay(f"park_after_seconds = 1\n{self.server.settings()}")
        path = f"/orders/{self.sale.buy('ann@example.org')}"
        [bounce] = wait_for("the failure", lambda: self.sale.call(f"{path}/bounces", method="GET")["items"])
        self.assertEqual(bounce["reason"], "550 5.7.26 This mail is not accepted")
