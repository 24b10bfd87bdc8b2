"""Chromium queues for the sample shop and buys there, over HTTPS behind each proxy, with short sessions."""

import json
import os
import time

from guard_support import Browser, GuardTest, is_listening
from support import free_port, run, tool, wait_for

SESSION_SECONDS = 20


class Checkout(GuardTest):
    scheme = "https"
    settings = {"admission": {"maxActive": 5, "sessionSeconds": SESSION_SECONDS}, "sessionTotalSeconds": 600}

    def setUp(self):
        super().setUp()
        certificate = "req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.example"
        run(tool("openssl"), *certificate.split(), "-addext", "subjectAltName=DNS:shop.example", cwd=self.directory)
        port = free_port()
        self.start("driver", tool("chromedriver"), f"--port={port}")
        wait_for("chromedriver", lambda: is_listening(port))
        args = ["--headless=new", "--disable-gpu", "--disable-quic", "--disable-component-update", "--no-proxy-server"]
        args += ["--host-resolver-rules=MAP *.example 127.0.0.1, MAP * ~NOTFOUND", *["--no-sandbox"] * (os.geteuid() == 0)]
        options = {"args": args, "prefs": {"download.default_directory": str(self.directory)}}
        self.driver = f"http://127.0.0.1:{port}/session"
        session = self.drive("", capabilities={"alwaysMatch": {"acceptInsecureCerts": True, "goog:chromeOptions": options}})
        self.driver += "/" + session["sessionId"]
        self.addCleanup(Browser().send, self.driver, "DELETE")

    def drive(self, path, **body):
        return json.loads(Browser().send(self.driver + path, "POST", json.dumps(body)).text)["value"]

    def evaluate(self, script):
        return self.drive("/execute/sync", script=f"const one = (it) => document.querySelector(it); return {script}", args=[])

    def expect(self, script, value):
        try:
            wait_for(script, lambda: self.evaluate(script) == value, interval=0.3)
        except AssertionError:
            self.assertEqual(self.evaluate(script), value, self.evaluate("[location.href, document.body.innerText]"))

    def queue_in_two_tabs(self):
        self.assertEqual(self.call("POST", f"/rooms/{self.room['roomId']}/pause").status, 200)
        tabs = {self.drive("/window/new")["handle"]: f"{self.site}/sale/product?id={it}&q=a%2Fb#/size/{it}" for it in (1, 2)}
        for handle, url in tabs.items():
            self.drive("/window", handle=handle)
            self.drive("/url", url=url)
            self.expect("one('main')?.dataset.stand", "paused")
        return tabs

    def expect_return(self, tabs):
        for handle, url in tabs.items():
            self.drive("/window", handle=handle)
            self.expect("location.href", url)
        return url

    def buy(self):
        tabs = self.queue_in_two_tabs()
        self.call("POST", f"/rooms/{self.room['roomId']}/resume")
        url, first_end = self.expect_return(tabs), time.monotonic() + SESSION_SECONDS

        def add_to_basket():
            self.evaluate("one('#add').value = '', one('#add').click()")
            self.expect("one('#add').value", "200")
            return time.monotonic() > first_end

        wait_for("the end of the first session", add_to_basket, interval=2)
        self.evaluate("one('iframe').src += '?2'")
        self.expect("one('iframe').contentDocument?.title", "Frame2")
        self.evaluate("one('#terms').click()")
        wait_for("the download", (self.directory / "terms.txt").exists)
        self.expect("location.href", url)
        self.evaluate("one('#pay').click()")
        self.expect("document.title", "Bank")
        self.evaluate("one('button').click()")
        self.expect("document.title", "POST result=approved")

    def test_nginx(self):
        self.start_nginx()
        self.buy()

    def test_caddy(self):
        self.start_caddy()
        self.buy()

    def test_traefik(self):
        self.start_traefik()
        self.buy()

    def test_off_switch_releases_waiting_visitors(self):
        self.start_nginx()
        tabs = self.queue_in_two_tabs()
        self.call("PATCH", f"/rooms/{self.room['roomId']}", {"enabled": False})
        self.expect_return(tabs)
