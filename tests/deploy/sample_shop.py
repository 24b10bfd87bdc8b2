"""A shop with what real ones have: a frame, a download, a single-page part, and a payment page on another site."""

import json
from http.server import BaseHTTPRequestHandler
from urllib.parse import parse_qs, urlsplit

PRODUCT = """<title>Shop</title><iframe src="/sale/frame"></iframe>
<a id="terms" href="/sale/terms">Terms</a>
<button id="add" onclick="fetch('/sale/basket', {{method: 'POST'}}).then((it) => this.value = it.status)">Add</button>
<a id="pay" href="http://pay.example:{port}/pay?shop={shop}">Pay</a>"""
PAYMENT = """<title>Bank</title><form method="post" action="https://{shop}/sale/paid"><button name="result" value="approved">OK</button></form>"""


class Shop(BaseHTTPRequestHandler):
    """Other paths than those of the pages get a description of the request."""

    def do_GET(self):
        url, body = urlsplit(self.path), self.rfile.read(int(self.headers["content-length"] or 0)).decode()
        match url.path:
            case "/sale/product":
                self.answer(PRODUCT.format(port=self.server.server_port, shop=self.headers["host"]))
            case "/sale/frame":
                self.answer(f"<title>Frame{url.query}</title>")
            case "/sale/terms":
                self.answer("The terms", "text/plain", "attachment; filename=terms.txt")
            case "/pay":
                self.answer(PAYMENT.format(shop=parse_qs(url.query)["shop"][0]))
            case "/sale/paid":
                self.answer(f"<title>{self.command} {body}</title>")
            case _:
                self.answer(json.dumps({"path": self.path, "body": body, "ticket": self.headers["vestibule-ticket"]}), "application/json")

    do_POST = do_GET

    def answer(self, text, kind="text/html", disposition="inline"):
        self.send_response(200)
        headers = {"Content-Type": kind, "Content-Length": len(text), "Content-Disposition": disposition, "Set-Cookie": "shop=1"}
        for name, value in headers.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass
