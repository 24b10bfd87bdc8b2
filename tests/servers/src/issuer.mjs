// A real issuer of OpenID Connect. In place of its pages, the header `x-subject` says who signs in.
import { createServer } from "node:http";

const [folder, port, back] = process.argv.slice(2);
const { default: Provider } = await import(`${folder}/lib/index.js`);

const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: "vestibule", client_secret: "a secret: 100%", redirect_uris: back.split(" ") }],
  claims: { email: ["email", "email_verified"], profile: ["name"] },
  features: { devInteractions: { enabled: false } },
  pkce: { required: () => true },
  // The subject "ann-2" has the address of "ann".
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, name: sub, email: `${sub.split("-")[0]}@example.org`, email_verified: sub !== "unverified" }),
  }),
  async loadExistingGrant({ oidc }) {
    const grant = new provider.Grant({ clientId: oidc.client.clientId, accountId: oidc.session.accountId });
    grant.addOIDCScope("openid email profile");
    await grant.save();
    return grant;
  },
});

const serve = provider.callback();
createServer((request, response) =>
  request.url.startsWith("/interaction/")
    ? provider.interactionFinished(request, response, { login: { accountId: request.headers["x-subject"] } })
    : serve(request, response),
).listen(Number(port), "127.0.0.1");
