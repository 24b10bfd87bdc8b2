#!/usr/bin/env python3
"""Regenerates the screenshots in this folder from an ephemeral demo. Needs Chromium, and chromedriver on PATH."""

import argparse
import base64
import json
import os
import shutil
import signal
import subprocess
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from datetime import date
from pathlib import Path
from typing import IO, Any

FOLDER = Path(__file__).resolve().parent
TIMEOUT_SECONDS = 60
# All requests go to loopback, so proxy settings must not apply.
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def request(method: str, url: str, body: object = None, token: str = "") -> Any:
    headers = {"Content-Type": "application/json"}
    if token:
        headers |= {"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid.uuid4())}
    data = None if body is None else json.dumps(body).encode()
    try:
        with HTTP.open(urllib.request.Request(url, data, headers, method=method), timeout=2 * TIMEOUT_SECONDS) as reply:
            return json.load(reply)
    except urllib.error.HTTPError as error:
        raise SystemExit(f"{method} {url}: {error.read().decode()}") from error


@contextmanager
def running(*command: str) -> Iterator[IO[str]]:
    """Yields a process's output, and stops the process as Ctrl-C would, so that the demo removes its data."""
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        try:
            yield process.stdout
        finally:
            process.send_signal(signal.SIGINT)
            try:
                process.wait(TIMEOUT_SECONDS)
            except subprocess.TimeoutExpired:
                process.kill()


class Browser:
    """A WebDriver session with its own cookies."""

    def __init__(self, driver: str) -> None:
        args = ["--headless=new", "--disable-gpu", "--hide-scrollbars", "--disable-lcd-text", "--no-first-run"]
        args += ["--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-proxy-server"]
        args += ["--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--accept-lang=en-GB"]
        if os.geteuid() == 0:
            args.append("--no-sandbox")
        options = {"goog:chromeOptions": {"args": args}, "timeouts": {"implicit": TIMEOUT_SECONDS * 1000}}
        session = request("POST", f"{driver}/session", {"capabilities": {"alwaysMatch": options}})
        self.url = f"{driver}/session/{session['value']['sessionId']}"

    def close(self) -> None:
        request("DELETE", self.url)

    def post(self, path: str, **body: object) -> Any:
        return request("POST", f"{self.url}/{path}", body)["value"]

    def open(self, url: str, width: int = 1280, height: int = 800) -> None:
        size = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self.post("goog/cdp/execute", cmd="Emulation.setDeviceMetricsOverride", params=size)
        self.post("url", url=url)

    def wait_for(self, selector: str) -> Any:
        return self.post("element", using="css selector", value=selector)

    def click(self, selector: str) -> None:
        self.post("execute/sync", script="arguments[0].click()", args=[self.wait_for(selector)])

    def set(self, selector: str, value: str, field: str = "value") -> None:
        self.post("execute/sync", script=f"arguments[0].{field} = arguments[1]", args=[self.wait_for(selector), value])

    def capture(self, selector: str) -> str:
        """Returns the window as a base64 PNG, once the element exists and canvases have had time to draw."""
        self.wait_for(selector)
        time.sleep(2)
        return str(request("GET", f"{self.url}/screenshot")["value"])

    def capture_down_to(self, selector: str) -> str:
        """Returns the page from its top to the end of an element, scaled down to keep the file small."""
        element = self.wait_for(selector)
        time.sleep(2)
        script = "return [innerWidth, scrollY + arguments[0].getBoundingClientRect().bottom + 8]"
        width, height = self.post("execute/sync", script=script, args=[element])
        params = {"clip": {"x": 0, "y": 0, "width": width, "height": height, "scale": 0.7}, "captureBeyondViewport": True}
        return str(self.post("goog/cdp/execute", cmd="Page.captureScreenshot", params=params)["data"])


def save(name: str, picture: str) -> None:
    size = (FOLDER / f"{name}.png").write_bytes(base64.b64decode(picture))
    print(f"{name}.png: {size // 1024} KiB")


def capture_sale(buyer: Browser, organiser: Browser, url: str, showtime: str) -> None:
    """Captures the dashboard, and combines it with the queue and the seat map for the README."""
    buyer.open(f"{url}/showtimes/{showtime}", 1180, 704)
    buyer.click("form[action$='/join'] button")
    buyer.set("#best [name=quantity]", "3")
    buyer.click("#best [value=find]")
    seats = buyer.capture(".basket .timer")

    # These guests take the remaining admissions, so the next buyer has to wait.
    for _ in range(33):
        token = request("POST", f"{url}/api/v1/auth/guest", {})["accessToken"]
        request("POST", f"{url}/api/v1/showtimes/{showtime}/queue/entries", {}, token)
    request("DELETE", f"{buyer.url}/cookie")
    buyer.open(f"{url}/showtimes/{showtime}", 390, 730)
    buyer.click("form[action$='/join'] button")
    queue = buyer.capture("[data-stand=waiting]")

    organiser.open(f"{url}/organiser/showtimes/{showtime}")
    dashboard = organiser.capture_down_to(".console:has(canvas[width])")
    save("dashboard", dashboard)

    panels = {"Queue": queue, "Seat map": seats, "Dashboard": dashboard}
    page = """<style>
        body { margin: 0; padding: 14px; display: flex; justify-content: space-between; background: #1c1c1c }
        div { color: white; font: bold 22px sans-serif }
        img { display: block; height: 444px; margin-top: 10px; border-radius: 6px }
    </style>"""
    page += "".join(f'<div>{title}<img src="data:image/png;base64,{png}"></div>' for title, png in panels.items())
    buyer.open("about:blank", 1600, 508)
    buyer.set("body", page, "innerHTML")
    save("overview", buyer.capture("img"))


def capture_guide(organiser: Browser, url: str, showtime: str) -> None:
    organiser.open(f"{url}/organiser/showtimes/{showtime}/seats")
    organiser.set("#words", "Stalls R-S")
    organiser.set("#reason", "Press")
    save("held-seats", organiser.capture_down_to(".split"))

    organiser.open(f"{url}/organiser/orders")
    organiser.click("tbody a[href^='/organiser/orders/order_']")
    organiser.click("input[name=seat]")
    save("order", organiser.capture_down_to("section:has(a[href*='link=1'])"))

    organiser.open(f"{url}/organiser/new")
    organiser.set("#title", "The Tempest")
    organiser.set("#date-1", f"{date.today().year + 1}-06-13T19:30")
    organiser.click("main .button.main")
    organiser.click("input[name=house]")
    organiser.click("main .button.main")
    save("new-sale", organiser.capture_down_to("a.main[href$='/prices']"))

    organiser.open(f"{url}/organiser/team")
    organiser.set("form:has([name=role]) input.input", "ann@example.org")
    organiser.click("input[name=role][value=admin]")
    save("team", organiser.capture_down_to("form:has(input[name=role])"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="path of the vestibule binary")
    program = parser.parse_args().program
    if not shutil.which("chromedriver"):
        parser.error("chromedriver is not on PATH: run `apt-get install chromium chromium-driver`")

    with ExitStack() as stack:
        # A single node cannot lose its quorum while Chromium keeps the processor busy.
        options = "--ephemeral --json --http 127.0.0.1:0 --nodes 1 --groups 1"
        options += " --rate-per-minute 120 --max-active 10 --hold-seconds 600"
        demo = json.loads(stack.enter_context(running(program, "demo", *options.split())).readline())
        url, showtime = demo["url"], demo["showtimeId"]
        options = "--buyers 65 --seed 1 --abandon 0% --decline 0% --gone 0% --leave 0% --wait-expiry 0 --json"
        rush = [program, "rush", "--url", url, "--showtime", showtime, *options.split()]
        subprocess.run(rush, check=True, stdout=subprocess.DEVNULL)

        lines = stack.enter_context(running("chromedriver", "--port=0"))
        port = next(line for line in lines if "successfully on port" in line).split()[-1].rstrip(".")
        buyer, organiser = (stack.enter_context(closing(Browser(f"http://127.0.0.1:{port}"))) for _ in range(2))
        organiser.open(demo["signInUrl"])
        organiser.click("form[action^='/sign-in/'] button")
        organiser.wait_for("a[href='/organiser/new']")
        capture_sale(buyer, organiser, url, showtime)
        capture_guide(organiser, url, showtime)


if __name__ == "__main__":
    main()
