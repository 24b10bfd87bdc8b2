// The organiser's check-in page. Arrivals and conflicts refresh every two seconds; the pairing form keeps its input.

import { one } from "./dom.js";
import { fetchPage, replaceLiveParts } from "./refresh.js";

const REFRESH_MS = 2000;

async function refresh() {
  if (!document.hidden) {
    const fresh = await fetchPage(location.pathname);
    // If the session has ended, the server sends a page without arrivals.
    const page = fresh?.ok && fresh.page.querySelector("[data-live=arrivals]") ? fresh.page : null;
    if (page) replaceLiveParts(page, ["arrivals", "conflicts"]);
    one("[data-stale]")?.toggleAttribute("hidden", page !== null);
  }
  setTimeout(refresh, REFRESH_MS);
}

// A reload must not submit the pairing form again.
history.replaceState(null, "", location.pathname);
setTimeout(refresh, REFRESH_MS);
