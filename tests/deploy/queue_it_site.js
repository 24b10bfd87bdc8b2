// A site behind Queue-it's unchanged connector. Arguments: port, URL of the integration configuration, room id, secret.

const { createHmac } = require("node:crypto");
const { createServer } = require("node:http");
const { CancelEventConfig, KnownUser } = require("@queue-it/connector-javascript");

const [port, configUrl, room, secret] = process.argv.slice(2);

function contextOf(request, response, url) {
  const cookies = Object.fromEntries((request.headers.cookie ?? "").split("; ").map((pair) => pair.split("=")));
  return {
    getHttpRequest: () => ({
      getUserAgent: () => request.headers["user-agent"],
      getHeader: (name) => request.headers[name.toLowerCase()] ?? "",
      getAbsoluteUri: () => url.href,
      getUserHostAddress: () => request.socket.remoteAddress,
      getCookieValue: (name) => cookies[name] && decodeURIComponent(cookies[name]),
      getRequestBodyAsString: () => "",
    }),
    getHttpResponse: () => ({
      setCookie: (name, value) => response.setHeader("Set-Cookie", `${name}=${encodeURIComponent(value)}; Path=/`),
    }),
    getCryptoProvider: () => ({ getSha256Hash: (key, text) => createHmac("sha256", key).update(text).digest("hex") }),
    getEnqueueTokenProvider: () => null,
  };
}

async function handle(config, request, response) {
  const url = new URL(request.url, `http://${request.headers.host}`);
  const context = contextOf(request, response, new URL(url));
  const token = url.searchParams.get(KnownUser.QueueITTokenKey);
  url.searchParams.delete(KnownUser.QueueITTokenKey);
  const cancel = new CancelEventConfig([room], JSON.parse(config).Integrations[0].QueueDomain, "", "", true, false, 1);
  const result =
    url.pathname === "/sale/thanks"
      ? KnownUser.cancelRequestByLocalConfig(url.href, token, cancel, room, secret, context)
      : await KnownUser.validateRequestByIntegrationConfig(url.href, token, config, room, secret, context);
  const location = result.doRedirect() ? result.redirectUrl : token && url.href;
  response.writeHead(location ? 302 : 200, location ? { Location: location } : {}).end(`the shop at ${request.url}`);
}

fetch(configUrl)
  .then((response) => response.text())
  .then((config) => createServer((...call) => handle(config, ...call)).listen(Number(port), "127.0.0.1"));
